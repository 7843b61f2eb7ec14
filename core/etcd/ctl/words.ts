// Splits a command line into words like a shell: blanks separate, quotes group, a backslash escapes the next
// character, and $'\x01' or "$(printf '\001')" is a control character. There are no variables, wildcards or pipes.

import { concatBytes, equalBytes, fromUtf8, utf8 } from "../../base/bytes.ts";

/**
 * A raw byte such as $'\xff' is represented in a word as a lone surrogate, which typed text never contains.
 */
const RAW_BYTE = /([\udc80-\udcff])/u;
const RAW_BYTE_FROM = 0xdc00;
/** As `shellWord` writes it. */
const PRINTF = /^"\$\(printf '([^'%]*)'\)"/;

/** The bytes that a command receives for a word. */
export function bytesOfWord(word: string): Uint8Array {
  return concatBytes(
    word.split(RAW_BYTE).map((part, at) =>
      at % 2 === 0 ? utf8(part) : Uint8Array.of(part.charCodeAt(0) - RAW_BYTE_FROM)
    ),
  );
}

/** The inverse of `bytesOfWord`. */
export function wordOfBytes(bytes: Uint8Array): string {
  const text = fromUtf8(bytes);
  if (!text.includes("\ufffd")) return text;
  let word = "";
  for (let at = 0; at < bytes.length;) {
    // The leading ones of a character's first byte count its bytes.
    const part = bytes.subarray(at, at + Math.max(1, Math.clz32(~(bytes[at]! << 24))));
    const character = fromUtf8(part), isValid = equalBytes(utf8(character), part);
    word += isValid ? character : String.fromCharCode(RAW_BYTE_FROM + bytes[at]!);
    at += isValid ? part.length : 1;
  }
  return word;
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
    if (quote !== null) {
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
