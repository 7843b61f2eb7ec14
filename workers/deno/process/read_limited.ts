// Reads a file that a user named. A wrong one may be huge, or endless like /dev/zero, so its size and its
// first bytes are looked at before the rest.

import { concatBytes } from "#core/base/bytes.ts";
import { fileText } from "#core/base/file_text.ts";
import { readLargeFile } from "../disk/read_large_file.ts";

export const MIB = 1 << 20;

export interface Expected {
  /** For the message: "a scenario". */
  readonly what: string;
  readonly bytesMax: number;
  /**
   * Whether a file that starts like this can be right. If not, only its start is returned, so that the
   * caller's parser says what is wrong.
   */
  readonly mayStartWith?: (start: Uint8Array) => boolean;
}

export class FileTooLarge extends Error {
  readonly code = "EFBIG";
  readonly path: string;

  constructor(path: string, { what, bytesMax }: Expected) {
    super(`too large for ${what}, which has at most ${(bytesMax / MIB).toLocaleString("en")} MiB`);
    this.path = path;
  }
}

/**
 * @param input in place of the file, such as standard input.
 * @throws FileTooLarge, or the file system's error.
 */
export function readLimited(
  path: string,
  expected: Expected,
  input?: Pick<Deno.FsFile, "readSync">,
): Uint8Array<ArrayBuffer> {
  const info = input ? null : Deno.statSync(path);
  // Only this call's error names the folder.
  if (info?.isDirectory) Deno.readFileSync(path);
  using file = input ? null : Deno.openSync(path);
  const read = (bytes: number) => fill(input ?? file!, new Uint8Array(bytes));
  const parts = [read(Math.min(MIB, expected.bytesMax + 1))];
  if (expected.mayStartWith?.(parts[0]!) === false) return parts[0]!;
  if (info?.isFile && info.size > MIB && info.size <= expected.bytesMax) return readLargeFile(path);
  for (let total = parts[0]!.length; Math.max(total, info?.size ?? 0) <= expected.bytesMax;) {
    if (parts.at(-1)!.length < MIB) return concatBytes(parts);
    parts.push(read(MIB));
    total += parts.at(-1)!.length;
  }
  throw new FileTooLarge(path, expected);
}

/** The part of the buffer that the input fills. */
function fill(
  input: Pick<Deno.FsFile, "readSync">,
  buffer: Uint8Array<ArrayBuffer>,
): Uint8Array<ArrayBuffer> {
  let length = 0;
  for (let more; length < buffer.length && (more = input.readSync(buffer.subarray(length))) !== null;) {
    length += more;
  }
  return buffer.subarray(0, length);
}

export function startsLikeJson(start: Uint8Array): boolean {
  return /^\s*[{[]/.test(fileText(start.subarray(0, 1_000)));
}
