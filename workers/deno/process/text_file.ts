// Reads text files in UTF-8 or UTF-16, with or without a byte-order mark, as Windows tools write them. Legacy
// code pages cannot be detected, so invalid UTF-8 outside comments is rejected with its line number.

import { isUtf8 } from "node:buffer";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { MIB, readLimited } from "./read_limited.ts";

export interface TextFile {
  readonly kind: "text";
  /** Its lines end with "\\n", whatever they end with in the file. */
  readonly text: string;
}

/** UTF-16 without a mark is recognized by the zeros of its ASCII characters within this many bytes. */
const SAMPLE_BYTES = 512;
const REPLACEMENT = "\ufffd";

/**
 * Comments begin with "#".
 * @throws when the file cannot be read.
 */
export function readTextFile(path: string): TextFile | Refusal {
  return decodeText(path, readLimited(path, { what: "a configuration file", bytesMax: MIB }));
}

export function decodeText(path: string, bytes: Uint8Array): TextFile | Refusal {
  // The decoder removes a mark, if there is one.
  const text = new TextDecoder(encodingOf(bytes)).decode(bytes).replace(/\r\n?/g, "\n");
  if (!text.includes(REPLACEMENT) || isUtf8(bytes)) return { kind: "text", text };
  const lines = text.split("\n");
  const at = lines.findIndex((line) => line.replace(/(^|\s)#.*$/, "").includes(REPLACEMENT));
  if (at < 0) return { kind: "text", text };
  return refusal(
    `${path}:${at + 1}: ${JSON.stringify(lines[at]!.trim().slice(0, 60))} is not text in UTF-8`,
    "save the file with the encoding UTF-8",
  );
}

function encodingOf(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return "utf-16be";
  const zeros = [0, 0];
  bytes.subarray(0, SAMPLE_BYTES).forEach((byte, at) => {
    if (byte === 0) zeros[at % 2]! += 1;
  });
  const many = Math.min(bytes.length, SAMPLE_BYTES) / 4;
  return zeros[1]! > many ? "utf-16le" : zeros[0]! > many ? "utf-16be" : "utf-8";
}
