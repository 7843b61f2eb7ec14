// Parses JSON text with 64-bit integers. Go writes and reads them as JSON numbers, which JSON.parse would
// round. Since protobuf's JSON accepts 64-bit integers as strings too, long numbers are quoted before
// parsing.

import type { JsonValue } from "@bufbuild/protobuf";

/** An integer with more digits than a double can always hold. */
const LONG_INTEGER = /-?\b\d{16,}\b(?![.eE])/g;

/**
 * Like JSON.parse, except that integers of 16 digits and more become strings.
 * @throws SyntaxError when the text is not JSON.
 */
export function parseJsonExactly(text: string): JsonValue {
  return JSON.parse(withQuotedIntegers(text));
}

function withQuotedIntegers(text: string): string {
  let quoted = "", copied = 0;
  for (let at = 0; at < text.length;) {
    const quote = text.indexOf('"', at), end = quote < 0 ? text.length : quote;
    // Strings may be long, and are not looked at.
    if (end - at >= 16) {
      const changed = text.slice(at, end).replace(LONG_INTEGER, '"$&"');
      if (changed.length !== end - at) {
        quoted += text.slice(copied, at) + changed;
        copied = end;
      }
    }
    at = quote < 0 ? end : endOfString(text, quote + 1);
  }
  return copied === 0 ? text : quoted + text.slice(copied);
}

/**
 * The index after a string's closing quote.
 * @param start after its first one.
 */
export function endOfString(text: string, start: number): number {
  for (let at = start;;) {
    const quote = text.indexOf('"', at);
    if (quote < 0) return text.length;
    let first = quote;
    while (first > at && text[first - 1] === "\\") first -= 1;
    at = quote + 1;
    if ((quote - first) % 2 === 0) return at;
  }
}
