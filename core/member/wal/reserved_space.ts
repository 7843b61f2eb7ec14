// A host may reserve space at the end of the log: zeros that later records replace. After a crash they are
// still there.

import type { DiskFiles } from "../../base/disk.ts";
import { FileWindow } from "./file_window.ts";
import { RECORD_HEADER_BYTES, recordBytes } from "./record.ts";

/** The size of a segment without the zeros behind its last record. */
export function usedBytes(files: DiskFiles, segment: string): number {
  const view = new FileWindow(files, segment), { sizeBytes } = view;
  const isZeroFrom = (at: number) => isAllZero(files.read(segment, at, sizeBytes));
  // A record may end in zeros, too, so only the records show where they begin.
  if (!isZeroFrom(Math.max(0, sizeBytes - RECORD_HEADER_BYTES))) return sizeBytes;
  let at = 0;
  while (at < sizeBytes) {
    const header = view.recordAt(at);
    if (header === null) break;
    at += recordBytes(header.bodyBytes);
  }
  return at < sizeBytes && isZeroFrom(at) ? at : sizeBytes;
}

/** A plain loop, because `every` makes a call for each byte of the reserved space. */
function isAllZero(bytes: Uint8Array): boolean {
  for (let at = 0; at < bytes.length; at++) if (bytes[at] !== 0) return false;
  return true;
}
