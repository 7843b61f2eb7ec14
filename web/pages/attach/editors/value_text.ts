// Converts a value to the text of the editor, and back. Whatever the reader leaves alone keeps its bytes.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { parsedJson } from "#core/base/json.ts";
import { bytesOfKeyText, isPlainText, keyText } from "#core/base/printed_key.ts";

/** How a text stands for a value. */
export type Notation =
  /** A text area has only "\n", whatever it was given. */
  | { readonly kind: "text"; readonly lineBreak: "\n" | "\r\n" }
  /** JSON on one line, with `space` after each comma and colon, and then `end`. It is shown indented. */
  | { readonly kind: "json"; readonly space: "" | " "; readonly end: "" | "\n" }
  /** \x01 is one byte. */
  | { readonly kind: "bytes" };

export const AS_TYPED: Notation = { kind: "text", lineBreak: "\n" };
/** A string, a sign, or a number or literal. Tokens are never parsed, which would round 2^63 and drop "1.0". */
const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]|[^\s"{}[\],:]+/g;
const INDENT_DEPTH_MAX = 16;
const [LINE_FEED, CARRIAGE_RETURN, TAB] = [0x0a, 0x0d, 0x09];

export function textOfValue(value: Uint8Array): { readonly text: string; readonly notation: Notation } {
  const stored = fromUtf8(value);
  const lineBreak = stored.includes("\r") ? "\r\n" : "\n";
  const text = stored.replaceAll("\r\n", "\n");
  const hasEqualBreaks = !text.includes("\r") && text.replaceAll("\n", lineBreak) === stored;
  const spaced = value.map((byte) => [LINE_FEED, CARRIAGE_RETURN, TAB].includes(byte) ? 0x20 : byte);
  if (!hasEqualBreaks || !isPlainText(spaced)) {
    return { text: keyText(value).replaceAll("\\x0a", "\n"), notation: { kind: "bytes" } };
  }
  const tokens = /^[{[]/.test(stored) ? jsonTokens(stored) : null;
  const end = stored.endsWith("\n") ? "\n" : "";
  const space = (["", " "] as const).find((one) =>
    tokens !== null && onOneLine(tokens, one) + end === stored
  );
  // JSON with any other spacing is shown as it is, since that could not be restored.
  return space === undefined
    ? { text, notation: { kind: "text", lineBreak } }
    : { text: indented(tokens!), notation: { kind: "json", space, end } };
}

/** Null if the text should be JSON, and is not: then the indentation cannot be told from what was typed. */
export function valueOfText(text: string, notation: Notation): Uint8Array | null {
  switch (notation.kind) {
    case "text":
      return utf8(text.replaceAll("\n", notation.lineBreak));
    case "bytes":
      return bytesOfKeyText(text);
    case "json": {
      const tokens = jsonTokens(text);
      return tokens && utf8(onOneLine(tokens, notation.space) + notation.end);
    }
  }
}

function jsonTokens(text: string): readonly string[] | null {
  return parsedJson(text) === undefined ? null : text.match(JSON_TOKEN);
}

function onOneLine(tokens: readonly string[], space: string): string {
  return tokens.map((token) => token === "," || token === ":" ? token + space : token).join("");
}

function indented(tokens: readonly string[]): string {
  let depth = 0;
  return tokens.map((token, at) => {
    const before = tokens[at - 1];
    const isFirst = before === "{" || before === "[";
    const isEnd = token === "}" || token === "]";
    depth += Number(isFirst) - Number(isEnd);
    const startsLine = isFirst !== isEnd || before === ",";
    if (startsLine) return `\n${"  ".repeat(Math.min(depth, INDENT_DEPTH_MAX))}${token}`;
    return before === ":" ? ` ${token}` : token;
  }).join("");
}
