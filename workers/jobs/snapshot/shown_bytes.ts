// Formats a snapshot's keys and values for the page, so that different bytes look different.

import { toHex } from "#core/base/bytes.ts";
import { visible } from "#core/etcd/flags/stray_characters.ts";
import type { ShownBytes } from "./snapshot_protocol.ts";

const BYTE_ORDER_MARK = /^\ufeff/;
/** A space that is first, last or follows another. */
const HIDDEN_SPACE = /^ | $|(?<= ) /g;

/** Quotes and escapes a key with characters that a reader could not see or tell apart. */
export function formatKey(bytes: Uint8Array, bytesMax = Infinity): ShownBytes {
  const shown = formatBytes(bytes, bytesMax), { text } = shown;
  // "e" with a combining accent looks like "é".
  const marks = text === text.normalize() ? null : /[^ -~]/g;
  const escaped = (plain: string) => {
    const spelt = visible(plain).replace(HIDDEN_SPACE, codeOf);
    return marks === null ? spelt : spelt.replace(marks, codeOf);
  };
  if (escaped(text) === text && !text.startsWith('"')) return shown;
  return { ...shown, text: `"${escaped(text.replace(/["\\]/g, "\\$&"))}"` };
}

export function formatValue(
  bytes: Uint8Array,
  { bytesMax = Infinity, lineCountMax = Infinity } = {},
): ShownBytes {
  const shown = formatBytes(bytes, bytesMax);
  const lines = shown.text.replace(BYTE_ORDER_MARK, codeOf).split(/(?<=\n)/);
  if (lines.length <= lineCountMax) return { ...shown, text: lines.join("") };
  return { ...shown, text: lines.slice(0, lineCountMax).join(""), isCut: true };
}

function codeOf(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/**
 * Formats bytes as text if they are UTF-8 with no control characters except line breaks and tabs, otherwise
 * as hex.
 */
export function formatBytes(bytes: Uint8Array, max: number): ShownBytes {
  const isCut = bytes.length > max;
  const part = bytes.subarray(0, max);
  // Truncation may split a character, so try dropping up to three trailing bytes.
  const text = decodePrintable(part) ??
    (isCut ? [1, 2, 3].map((less) => decodePrintable(part.subarray(0, max - less))).find(Boolean) : null);
  const isHex = text === null || text === undefined;
  return { text: isHex ? toHex(part) : text, isHex, sizeBytes: bytes.length, isCut };
}

function decodePrintable(bytes: Uint8Array): string | null {
  try {
    const text = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
    // deno-lint-ignore no-control-regex -- control characters are what is looked for
    return /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/.test(text) ? null : text;
  } catch {
    return null;
  }
}
