// Inside the store, keys are strings with one character for each byte. Byte order and string order are the
// same, comparing strings is fast, and strings can be map keys. In requests and responses, keys are bytes.

import { EMPTY_BYTES, newBytes } from "../../base/bytes.ts";

/** A key, one character (U+0000 to U+00FF) per byte. */
export type KeyText = string;

/** Sorts after every key: a character that stands for no byte. */
export const AFTER_ALL_KEYS: KeyText = "\u0100";

// Function.prototype.apply puts its arguments on the stack, which has a limited size.
const APPLY_BYTES_MAX = 4096;

export function keyTextOf(bytes: Uint8Array): KeyText {
  if (bytes.length <= APPLY_BYTES_MAX) return String.fromCharCode.apply(null, bytes as unknown as number[]);
  let text = "";
  for (let at = 0; at < bytes.length; at += APPLY_BYTES_MAX) {
    text += keyTextOf(bytes.subarray(at, at + APPLY_BYTES_MAX));
  }
  return text;
}

export function keyBytesOf(text: KeyText): Uint8Array {
  if (text.length === 0) return EMPTY_BYTES;
  const bytes = newBytes(text.length);
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** Keys from `from` on and before `end`. */
export interface KeySpan {
  readonly from: KeyText;
  readonly end: KeyText;
}

/**
 * The keys of a request's `key` and `rangeEnd`: one key when `rangeEnd` is empty, every key from `key` on
 * when it is the single byte 0, else the keys before `rangeEnd`. These are none when `rangeEnd` sorts before
 * `key`.
 */
export function keySpanOf(key: Uint8Array, rangeEnd: Uint8Array): KeySpan {
  const from = keyTextOf(key);
  // No other key sorts between a key and the same key with a zero byte added.
  if (rangeEnd.length === 0) return { from, end: from + "\0" };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { from, end: AFTER_ALL_KEYS };
  return { from, end: keyTextOf(rangeEnd) };
}

export function isSingleKey({ from, end }: KeySpan): boolean {
  return end.length === from.length + 1 && end.endsWith("\0") && end.startsWith(from);
}

export function spanHolds(span: KeySpan, key: KeyText): boolean {
  return span.from <= key && key < span.end;
}
