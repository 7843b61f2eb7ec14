// Splits a command line into words like a shell: blanks separate, quotes group, a backslash escapes the next
// character, and $'\x01' or "$(printf '\001')" is a control character. There are no variables, wildcards or pipes.

import { equalBytes, fromUtf8, utf8 } from "../../base/bytes.ts";

/**
 * A raw byte such as $'\xff' is represented in a word as a lone surrogate, which typed text never contains.
 */
const RAW_BYTE = /([\udc80-\udcff])/u;
const RAW_BYTE_FROM = 0xdc00;
/** Characters that mean themselves, within quotes or not. */
const PLAIN = /[^\\'"$# \t]+/y;
/** As `shellWord` writes it. */
const PRINTF = /^"\$\(printf '([^'%]*)'\)"/;

/** The bytes that a command receives for a word. */
export function bytesOfWord(word: string): Uint8Array {
  if (!RAW_BYTE.test(word)) return utf8(word);
  // The encoder writes U+FFFD, three bytes, for each raw byte.
  const bytes = utf8(word);
  let from = 0, to = 0;
  for (const character of word) {
    const code = character.codePointAt(0)!, end = from + utf8Length(code);
    if (code >= RAW_BYTE_FROM + 0x80 && code <= RAW_BYTE_FROM + 0xff) bytes[to++] = code - RAW_BYTE_FROM;
    else while (from < end) bytes[to++] = bytes[from++]!;
    from = end;
  }
  return bytes.slice(0, to);
}

/** The inverse of `bytesOfWord`. */
export function wordOfBytes(bytes: Uint8Array): string {
  const text = fromUtf8(bytes);
  if (!text.includes("\ufffd")) return text;
  let word = "";
  for (let at = 0; at < bytes.length;) {
    const code = codePointAt(bytes, at);
    word += String.fromCodePoint(code ?? RAW_BYTE_FROM + bytes[at]!);
    at += code === null ? 1 : utf8Length(code);
  }
  return word;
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
  const isSurrogate = code >= 0xd800 && code <= 0xdfff;
  return utf8Length(code) === length && code <= 0x10ffff && !isSurrogate ? code : null;
}

function utf8Length(code: number): number {
  return code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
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
