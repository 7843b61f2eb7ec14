// Splits a command line into words like a shell: blanks separate, quotes group, a backslash escapes the next
// character, and $'\x01' or "$(printf '\001')" is a control character. There are no variables, wildcards or pipes.

import { equalBytes, fromUtf8, utf8 } from "../../base/bytes.ts";

/**
 * A raw byte such as $'\xff' is represented in a word as a lone surrogate, which typed text never contains.
 */
const RAW_BYTE = /[\udc80-\udcff]/u;
const RAW_BYTE_FROM = 0xdc00;
/** The first bytes of UTF-8 characters, by the characters' lengths. */
const LEADING_BITS = [0, 0, 0xc0, 0xe0, 0xf0];
/** A function takes only so many arguments. */
const PIECE_BYTES_MAX = 8_192;
/** Characters that mean themselves, within quotes or not. */
const PLAIN = /[^\\'"$# \t]+/y;
/** As `shellWord` writes it. */
const PRINTF = /^"\$\(printf '([^'%]*)'\)"/;

/** The bytes that a command receives for a word. */
export function bytesOfWord(word: string): Uint8Array {
  if (!hasRawBytes(word)) return utf8(word);
  const bytes = new Uint8Array(3 * word.length);
  let to = 0;
  for (let at = 0; at < word.length; at++) {
    const code = word.codePointAt(at)!;
    const byte = code < 0x80 ? code : rawByteOf(code);
    if (byte !== null) bytes[to++] = byte;
    else to = writeUtf8(bytes, to, isSurrogate(code) ? 0xfffd : code);
    if (code > 0xffff) at += 1;
  }
  return bytes.slice(0, to);
}

/** The byte that a code point of a word represents; null for any other. */
export function rawByteOf(code: number): number | null {
  const byte = code - RAW_BYTE_FROM;
  return byte >= 0x80 && byte <= 0xff ? byte : null;
}

/** @returns the index after the character. */
function writeUtf8(bytes: Uint8Array, start: number, code: number): number {
  const length = utf8Length(code);
  let rest = code;
  for (let more = length - 1; more > 0; more--) {
    bytes[start + more] = 0x80 | rest & 0x3f;
    rest >>= 6;
  }
  bytes[start] = LEADING_BITS[length]! | rest;
  return start + length;
}

/** The inverse of `bytesOfWord`. */
export function wordOfBytes(bytes: Uint8Array): string {
  if (isUtf8(bytes)) return fromUtf8(bytes);
  // A string that grows by single characters keeps an object for each, so this one grows by pieces.
  let word = "";
  for (let at = 0; at < bytes.length;) {
    const end = Math.min(at + PIECE_BYTES_MAX, bytes.length);
    const units = new Array<number>(end - at);
    let count = 0;
    while (at < end) {
      const code = codePointAt(bytes, at);
      if (code === null) units[count++] = RAW_BYTE_FROM + bytes[at]!;
      else if (code <= 0xffff) units[count++] = code;
      else {
        units[count++] = 0xd800 + ((code - 0x10000) >> 10);
        units[count++] = 0xdc00 + (code & 0x3ff);
      }
      at += code === null ? 1 : utf8Length(code);
    }
    units.length = count;
    word += String.fromCharCode.apply(null, units);
  }
  return word;
}

function isUtf8(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length;) {
    const code = codePointAt(bytes, at);
    if (code === null) return false;
    at += utf8Length(code);
  }
  return true;
}

/** Null where the bytes are not UTF-8. (RFC 3629 §3) */
function codePointAt(bytes: Uint8Array, at: number): number | null {
  // The leading ones of a character's first byte count its bytes.
  const first = bytes[at]!, length = Math.clz32(~(first << 24));
  if (length === 0) return first;
  if (length === 1 || length > 4) return null;
  let code = first & (0x7f >> length);
  for (let more = 1; more < length; more++) {
    const byte = bytes[at + more] ?? 0;
    if (byte >> 6 !== 0b10) return null;
    code = code << 6 | byte & 0x3f;
  }
  return utf8Length(code) === length && code <= 0x10ffff && !isSurrogate(code) ? code : null;
}

export function isSurrogate(code: number): boolean {
  return code >= 0xd800 && code <= 0xdfff;
}

function utf8Length(code: number): number {
  return code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
}

export function hasRawBytes(word: string): boolean {
  // A search by code units is many times faster, but also finds the second half of a pair.
  return /[\udc80-\udcff]/.test(word) && RAW_BYTE.test(word);
}

export function withoutRawBytes(word: string): string {
  return word.replace(new RegExp(RAW_BYTE, "gu"), "\ufffd");
}

export type SplitLine =
  | { readonly kind: "words"; readonly words: readonly string[] }
  /** An opened quote is not closed. */
  | { readonly kind: "open"; readonly quote: string };

/**
 * @param line without a newline at its end.
 * @param hasGoStrings whether double quotes enclose Go's escapes, as in the lines that `etcdctl txn` reads.
 */
export function splitWords(line: string, { hasGoStrings = false } = {}): SplitLine {
  const words: string[] = [];
  let word: string | null = null;
  let quote: string | null = null;
  for (let at = 0; at < line.length; at++) {
    const character = line[at]!;
    PLAIN.lastIndex = at;
    if (PLAIN.test(line)) {
      word = (word ?? "") + line.slice(at, PLAIN.lastIndex);
      at = PLAIN.lastIndex - 1;
    } else if (quote !== null) {
      if (character === "\\" && (quote === "$'" || (hasGoStrings && quote === '"'))) {
        const [escape] = ESCAPE.exec(line.slice(at))!;
        at += escape.length - 1;
        word += valueOfEscape(escape);
      } else if (character === quote.at(-1)) quote = null;
      else if (character === "\\" && quote === '"' && '"\\$`'.includes(line[at + 1] ?? " ")) {
        at += 1;
        word += line[at]!;
      } else word += character;
    } else if (character === '"' && PRINTF.test(line.slice(at))) {
      const [whole, format] = PRINTF.exec(line.slice(at))!;
      at += whole.length - 1;
      word = (word ?? "") + asText(unescapeGo(format!));
    } else if (character === "$" && line[at + 1] === "'") {
      at += 1;
      quote = "$'";
      word ??= "";
    } else if (character === "'" || character === '"') {
      quote = character;
      word ??= "";
    } else if (character === " " || character === "\t") {
      if (word !== null) words.push(word);
      word = null;
    } else if (character === "#" && word === null) break;
    else if (character === "\\" && at + 1 < line.length) {
      at += 1;
      word = (word ?? "") + line[at]!;
    } else word = (word ?? "") + character;
  }
  if (quote !== null) return { kind: "open", quote };
  if (word !== null) words.push(word);
  return { kind: "words", words };
}

/** Joins raw bytes into characters, if they are all UTF-8. */
function asText(word: string): string {
  const bytes = bytesOfWord(word), text = fromUtf8(bytes);
  return equalBytes(utf8(text), bytes) ? text : word;
}

/** The word for a Go string literal, given without its quotes. */
export function unescapeGo(text: string): string {
  return text.replace(new RegExp(ESCAPE, "g"), valueOfEscape);
}

/** The escape sequences that Go's strings and the shell's $'…' share. */
const ESCAPE = /\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|[0-3][0-7]{2}|[^]?)/;
const CONTROLS: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

function valueOfEscape(escape: string): string {
  const letter = escape.charAt(1);
  if (escape.length <= 2) return CONTROLS[letter] ?? letter;
  if (letter === "u" || letter === "U") return String.fromCodePoint(parseInt(escape.slice(2), 16));
  const byte = letter === "x" ? parseInt(escape.slice(2), 16) : parseInt(escape.slice(1), 8);
  return String.fromCharCode(byte >= 0x80 ? RAW_BYTE_FROM + byte : byte);
}
