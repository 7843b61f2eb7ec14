// Go's text formats, as far as etcdctl's output needs them: quoted strings, durations, sizes, integers.

import { fromUtf8, utf8 } from "../../base/bytes.ts";
import { isSurrogate, rawByteOf } from "./words.ts";

const HEX_ESCAPES = Array.from({ length: 256 }, (_, byte) => `\\x${byte.toString(16).padStart(2, "0")}`);
/** What `quoted` writes for a byte that it escapes. */
const ESCAPES = Object.assign([...HEX_ESCAPES], { 9: "\\t", 10: "\\n", 13: "\\r", 34: '\\"', 92: "\\\\" });

/** A quoted string with Go's escapes. (fmt %q) */
export function quoted(text: string): string {
  const pieces = ['"'];
  let plainFrom = 0;
  for (let at = 0; at < text.length; at++) {
    const code = text.codePointAt(at)!;
    if (code > 0xffff) at += 1;
    const escape = escapeOf(code);
    if (escape === null) continue;
    if (plainFrom < at) pieces.push(text.slice(plainFrom, at));
    pieces.push(escape);
    plainFrom = at + 1;
  }
  pieces.push(text.slice(plainFrom), '"');
  return pieces.join("");
}

/** Null for a character that stands for itself. */
function escapeOf(code: number): string | null {
  if (code < 0x20 || code === 0x22 || code === 0x5c || code === 0x7f) return ESCAPES[code]!;
  if (!isSurrogate(code)) return null;
  const byte = rawByteOf(code);
  return byte === null ? hexEscaped(utf8("\ufffd")) : HEX_ESCAPES[byte]!;
}

/** @param ms zero or more. (time.Duration's String) */
export function duration(ms: number): string {
  const nanos = Math.round(ms * 1e6);
  if (nanos === 0) return "0s";
  if (nanos < 1_000) return `${nanos}ns`;
  if (nanos < 1_000_000) return `${nanos / 1e3}µs`;
  if (nanos < 1_000_000_000) return `${nanos / 1e6}ms`;
  const seconds = nanos / 1e9;
  const minutes = Math.floor(seconds / 60);
  const rest = `${Number((seconds - minutes * 60).toFixed(9))}s`;
  return minutes === 0
    ? rest
    : minutes < 60
    ? `${minutes}m${rest}`
    : `${Math.floor(minutes / 60)}h${minutes % 60}m${rest}`;
}

const SIZES = ["B", "kB", "MB", "GB", "TB"];

/** Sizes like "20 kB". (go-humanize's Bytes) */
export function humanBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`;
  const step = Math.min(Math.floor(Math.log10(bytes) / 3), SIZES.length - 1);
  const value = Math.floor((bytes / 1000 ** step) * 10 + 0.5) / 10;
  return `${value < 10 ? value.toFixed(1) : halfToEven(value)} ${SIZES[step]}`;
}

/** Rounds to the nearest whole number, and a half to the even one, like Go's printf. */
function halfToEven(value: number): number {
  const floor = Math.floor(value);
  return value - floor === 0.5 ? floor + (floor % 2) : Math.round(value);
}

/** Every byte as "\xNN", for --hex. */
export function hexEscaped(bytes: Uint8Array): string {
  const text = new Uint8Array(4 * bytes.length);
  for (let at = 0; at < bytes.length; at++) {
    const escape = HEX_ESCAPES[bytes[at]!]!;
    for (let unit = 0; unit < 4; unit++) text[4 * at + unit] = escape.charCodeAt(unit);
  }
  return fromUtf8(text);
}

/**
 * An integer, or the error text of strconv.
 * @param bits size of the type, including its sign.
 */
export function parseInteger(
  text: string,
  { base, signed }: { base: 10 | 16; signed: boolean },
): bigint | string {
  const call = signed ? "ParseInt" : "ParseUint";
  const digits = base === 16 ? /^[0-9a-f]+$/i : /^[0-9]+$/;
  const negative = signed && text.startsWith("-");
  const body = signed && /^[+-]/.test(text) ? text.slice(1) : text;
  if (!digits.test(body)) return `strconv.${call}: parsing ${quoted(text)}: invalid syntax`;
  const size = BigInt(base === 16 ? `0x${body}` : body);
  const value = negative ? -size : size;
  const [low, high] = signed ? [-(2n ** 63n), 2n ** 63n - 1n] : [0n, 2n ** 64n - 1n];
  return value < low || value > high ? `strconv.${call}: parsing ${quoted(text)}: value out of range` : value;
}
