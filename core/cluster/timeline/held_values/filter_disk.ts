// Passes a member's disk through a filter. It goes through the records, and not through the log that they give, because
// a WAL also holds the entries that a later leader has replaced.

import { concatBytes, EMPTY_BYTES, toHex } from "#core/base/bytes.ts";
import type { DiskImage } from "#core/base/disk.ts";
import { readUint32 } from "#core/base/little_endian.ts";
import {
  decodeHeader,
  encodeWrite,
  RECORD_HEADER_BYTES,
  recordBytes,
  type RecordContent,
  type RecordHeader,
} from "#core/member/wal/record.ts";
import { decodeMark, markRecord, parseSegmentFile, type WalIdentity } from "#core/member/wal/segment.ts";
import {
  decodeSnapshot,
  encodeSnapshot,
  parseSnapshotFile,
  SNAPSHOT_HEADER_BYTES,
} from "#core/member/wal/snapshot_file.ts";
import { contextOfRead } from "#core/member/wire/logged_read.ts";
import { decodeLogCommand } from "#core/member/wire/request_codec.ts";
import { type Filter, filterEntry, filterSnapshot } from "./filter_writes.ts";

/** What cannot be read is not kept: a file is left out, and a segment's torn or damaged end becomes zeros. */
export function filterDisk(image: DiskImage, filter: Filter): DiskImage {
  const files = new Map<string, Uint8Array>();
  /** A mark names its snapshot file by the file's check. These are the new checks, by the old ones. */
  const fileChecks = new Map<number, number>();
  for (const [name, bytes] of image) {
    const position = parseSnapshotFile(name);
    if (position === null || bytes.length < SNAPSHOT_HEADER_BYTES) continue;
    const identity = {
      clusterId: toHex(bytes.subarray(8, 16)),
      memberId: toHex(bytes.subarray(16, 24)),
    } as WalIdentity;
    const fileCheck = readUint32(bytes, SNAPSHOT_HEADER_BYTES - 4);
    const snapshot = decodeSnapshot(bytes, { ...position, identity, fileCheck });
    if (snapshot === null) {
      filter.unreadable?.();
      continue;
    }
    const file = encodeSnapshot(identity, {
      meta: snapshot.meta,
      data: filterSnapshot(snapshot.data, filter),
    });
    files.set(name, file.bytes);
    fileChecks.set(fileCheck, file.fileCheck);
  }

  function filterRecord(header: RecordHeader, body: Uint8Array): RecordContent {
    if (header.kind === "entryNormal") {
      const isUnreadable = body.length > 0 && decodeLogCommand(body).kind === "malformed" &&
        contextOfRead(body) === null;
      if (isUnreadable) filter.unreadable?.();
      return { ...header, body: isUnreadable ? EMPTY_BYTES : filterEntry(body, filter) };
    }
    const marked = header.kind === "snapshotMark" ? decodeMark(header, body) : null;
    if (marked === null) return { ...header, body };
    const fileCheck = fileChecks.get(marked.mark.fileCheck) ?? 0;
    return markRecord({ ...marked.mark, fileCheck }, marked.replacesLog);
  }

  // The chain of the headers' checks runs through all segments.
  let previousCheck: number | null = null;
  for (const name of [...image.keys()].filter(parseSegmentFile).sort()) {
    const segment = image.get(name)!, writes: Uint8Array[] = [];
    let records: RecordContent[] = [], wholeBytes = 0;
    for (const { header, body, end } of recordsIn(segment, filter)) {
      previousCheck ??= header.previousCheck;
      records.push(filterRecord(header, body));
      if (!header.lastOfWrite) continue;
      const write = encodeWrite(records, { previousCheck, writeNumber: header.writeNumber });
      writes.push(write.bytes);
      previousCheck = write.lastCheck;
      records = [];
      wholeBytes = end;
    }
    files.set(name, concatBytes([...writes, new Uint8Array(segment.length - wholeBytes)]));
  }
  return files;
}

/** Goes on after a damaged header. A torn record never ends a write. */
function* recordsIn(
  segment: Uint8Array,
  filter: Filter,
): Generator<{ header: RecordHeader; body: Uint8Array; end: number }> {
  for (let at = 0; at < segment.length;) {
    const header = decodeHeader(segment, at);
    if (header === null) {
      if (segment.subarray(at, at + 8).some(Boolean)) filter.unreadable?.();
      at += 8;
      continue;
    }
    const body = new Uint8Array(header.bodyBytes), start = at + RECORD_HEADER_BYTES;
    body.set(segment.subarray(start, start + header.bodyBytes));
    at += recordBytes(header.bodyBytes);
    const isTorn = at > segment.length;
    yield { header: isTorn ? { ...header, lastOfWrite: false } : header, body, end: at };
  }
}
