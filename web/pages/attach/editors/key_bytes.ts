// Converts between etcd's base64 and text that a reader can read and type.

import { base64Decode, base64Encode } from "@bufbuild/protobuf/wire";
import { compareBytes, utf8 } from "#core/base/bytes.ts";
import { escapedByte } from "#core/base/shell_word.ts";
import { beginning, bytesOfKeyText, keyText, valueText } from "#core/base/printed_key.ts";
import { prefixEnd as prefixEndBytes } from "#core/member/kv/requests.ts";

/** A space that is first, last or follows another, any other kind of space, and characters without a width. */
const EASILY_MISSED = /^ | $|(?<= ) |[^\S ]|\p{Default_Ignorable_Code_Point}/gu;
const NOT_ASCII = /[^ -~]/gu;

/** Formats a key as text, so that different keys look different. `encodeKey` reverses this unless the text was truncated. */
export function shownKey(base64: string, lengthMax = 200): string {
  return shown(base64, lengthMax, distinctText);
}

export function shownValue(base64: string, lengthMax = 200): string {
  return shown(base64, lengthMax, valueText);
}

/** The key that is typed, in base64: \x01 is one byte of it. */
export function encodeKey(text: string): string {
  return base64Encode(bytesOfKeyText(text));
}

/** The end of the range of all keys that start with `prefix`, as etcd counts; "\0" is the end of all keys. */
export function prefixEnd(prefix: string): string {
  return base64Encode(prefixEndBytes(bytesOfKeyText(prefix)));
}

/** The key that a range over a prefix starts with; all keys start at "\0". */
export function prefixStart(prefix: string): string {
  return prefix === "" ? btoa("\0") : encodeKey(prefix);
}

/** Byte by byte, as etcd sorts. */
export function compareKeys(a: string, b: string): number {
  return compareBytes(bytesOf(a), bytesOf(b));
}

/** A copy of the first bytes, in base64. A slice would keep the whole string in memory. */
export function firstBytes(base64: string, count: number): string {
  return base64Encode(bytesOf(base64, count));
}

/** Decodes little more than `countMax` bytes. */
export function bytesOf(base64: string, countMax = Infinity): Uint8Array {
  try {
    return base64Decode(base64.slice(0, 4 * Math.ceil(countMax / 3)));
  } catch {
    return new Uint8Array(0);
  }
}

function distinctText(key: Uint8Array): string {
  const asBytes = (character: string) => [...utf8(character)].map(escapedByte).join("");
  const text = keyText(key).replace(EASILY_MISSED, asBytes);
  // "e" with a combining accent looks like "é".
  return text === text.normalize() ? text : text.replace(NOT_ASCII, asBytes);
}

function shown(base64: string, lengthMax: number, decode: (bytes: Uint8Array) => string): string {
  const bytes = bytesOf(base64, lengthMax + 1);
  return bytes.length <= lengthMax ? decode(bytes) : `${decode(beginning(bytes, lengthMax))}…`;
}
