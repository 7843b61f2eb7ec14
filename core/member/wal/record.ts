// One record of the write-ahead log: a 32-byte header, a body, and zeros up to the next multiple of 8. All
// numbers are little-endian.
//
//        0        1        2        3        4        5        6        7
//     +--------+--------+--------+--------+--------+--------+--------+--------+
//   0 | body bytes                        | header check of the record before |
//     +-----------------------------------+--------------------------+--------+
//   8 | index                                                        | kind   |
//     +--------------------------------------------------------------+--------+
//  16 | term                                                         | write  |
//     +-----------------------------------+--------------------------+--------+
//  24 | body check                        | header check (bytes 0 to 27)      |
//     +-----------------------------------+-----------------------------------+
//  32 | body, then zeros up to a multiple of 8                                |
//     +-----------------------------------------------------------------------+
//
// Two checks (CRC-32C) answer two questions. The header's own check makes the header valid by itself. So a
// record with a damaged body still has the index and term that were lost, and its length still leads to the
// next record. Each header also has the check of the header before. The headers form a chain, which shows a
// missing record, or one from another place, even when the record itself is valid. "write" shows which
// records were written together: bit 7 marks the last record of a write, and the other bits count writes
// modulo 128.

import { assert, violated } from "../../base/assert.ts";
import { crc32c, crc32cOfPart } from "../../base/crc32c.ts";
import type { LogIndex, Term } from "../../base/ids.ts";
import { readUint32, readUint56, writeUint32, writeUint56 } from "../../base/little_endian.ts";
import { SharedBuffer } from "../../base/shared_buffer.ts";

export const RECORD_HEADER_BYTES = 32;
/** The largest body. A header with a larger length is invalid. */
export const BODY_BYTES_MAX = 64 * 1024 * 1024;
/** Write numbers count modulo this. */
export const WRITE_NUMBER_COUNT = 128;

const LAST_OF_WRITE = 0x80;

export type RecordKind =
  | "segmentHead"
  | "entryNormal"
  | "hardState"
  | "snapshotMark"
  | "entryConfChangeV1"
  | "entryConfChangeV2";

/** A kind's index in this list is its byte on disk. 0 is not a kind, so zeros are never a valid record. */
const KINDS: readonly (RecordKind | null)[] = [
  null,
  "segmentHead",
  "entryNormal",
  "hardState",
  "snapshotMark",
  "entryConfChangeV1",
  "entryConfChangeV2",
];
const KIND_BYTES = new Map(KINDS.map((kind, byte) => [kind, byte]));

export interface RecordHeader {
  readonly bodyBytes: number;
  /** Header check of the record before, also across segments; 0 for a member's first record. */
  readonly previousCheck: number;
  /** Entry and mark: their index. Hard state: the commit index. Segment head: the first index. */
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: RecordKind;
  /** The write that the record belongs to, modulo `WRITE_NUMBER_COUNT`. */
  readonly writeNumber: number;
  readonly lastOfWrite: boolean;
  readonly bodyCheck: number;
  readonly headerCheck: number;
}

/** The content of a record. The rest of its header follows from its position. */
export interface RecordContent {
  readonly kind: RecordKind;
  readonly index: LogIndex;
  readonly term: Term;
  readonly body: Uint8Array;
}

/** One field as a page shows it: its position in the header or body, and its value. */
export interface RecordField {
  readonly name: string;
  readonly offsetBytes: number;
  readonly sizeBytes: number;
  readonly meaning: string;
}

export const HEADER_FIELDS: readonly RecordField[] = [
  { name: "body bytes", offsetBytes: 0, sizeBytes: 4, meaning: "length of the body, without its padding" },
  {
    name: "previous check",
    offsetBytes: 4,
    sizeBytes: 4,
    meaning: "header check of the record before: the chain",
  },
  { name: "index", offsetBytes: 8, sizeBytes: 7, meaning: "the log index this record is about" },
  {
    name: "kind",
    offsetBytes: 15,
    sizeBytes: 1,
    meaning: "1 head, 2 entry, 3 hard state, 4 mark, 5 and 6 conf change",
  },
  { name: "term", offsetBytes: 16, sizeBytes: 7, meaning: "the term this record is about" },
  {
    name: "write",
    offsetBytes: 23,
    sizeBytes: 1,
    meaning: "bit 7: last record of its write; the rest: the write's number",
  },
  { name: "body check", offsetBytes: 24, sizeBytes: 4, meaning: "CRC-32C of the body" },
  { name: "header check", offsetBytes: 28, sizeBytes: 4, meaning: "CRC-32C of the 28 bytes before it" },
];

/** Fields of a body, counted from its first byte. An entry's body is its data, which the proposer defines. */
export const BODY_FIELDS: Readonly<Record<RecordKind, readonly RecordField[]>> = {
  segmentHead: [
    { name: "magic", offsetBytes: 0, sizeBytes: 4, meaning: '"FWAL"' },
    { name: "version", offsetBytes: 4, sizeBytes: 4, meaning: "version of the format" },
    {
      name: "cluster id",
      offsetBytes: 8,
      sizeBytes: 8,
      meaning: "the cluster this log belongs to, as printed",
    },
    { name: "member id", offsetBytes: 16, sizeBytes: 8, meaning: "the member that writes it, as printed" },
    { name: "sequence", offsetBytes: 24, sizeBytes: 8, meaning: "the segment's number, counted from 0" },
  ],
  hardState: [
    {
      name: "vote",
      offsetBytes: 0,
      sizeBytes: 8,
      meaning: "the member that got the vote in this term; zeros: none",
    },
  ],
  snapshotMark: [
    {
      name: "replaces log",
      offsetBytes: 0,
      sizeBytes: 4,
      meaning: "1: came from the leader, the log before it is void",
    },
    {
      name: "file check",
      offsetBytes: 4,
      sizeBytes: 4,
      meaning: "header check of the snapshot file it vouches for",
    },
  ],
  entryNormal: [],
  entryConfChangeV1: [],
  entryConfChangeV2: [],
};

assert(RECORD_HEADER_BYTES % 8 === 0, "a header must keep records 8-byte aligned");
for (const fields of [HEADER_FIELDS, ...Object.values(BODY_FIELDS)]) {
  let at = 0;
  for (const field of fields) {
    assert(field.offsetBytes === at, `field ${field.name} stands at ${field.offsetBytes}, not at ${at}`);
    at += field.sizeBytes;
  }
  assert(fields !== HEADER_FIELDS || at === RECORD_HEADER_BYTES, `header fields fill ${at} bytes`);
}

/** Size on disk of a record with a body of `bodyBytes`, including padding. */
export function recordBytes(bodyBytes: number): number {
  return RECORD_HEADER_BYTES + Math.ceil(bodyBytes / 8) * 8;
}

/** Most writes are short, and allocating a buffer takes longer than filling it. */
const WRITES = new SharedBuffer();

/**
 * Encodes the records of one write as the bytes of one append. The last one is flagged.
 * @param place the check that the first record continues from, and the number of this write.
 * @returns the bytes, and the check for the next record.
 */
export function encodeWrite(
  records: readonly RecordContent[],
  place: { readonly previousCheck: number; readonly writeNumber: number },
): { bytes: Uint8Array; lastCheck: number } {
  let sizeBytes = 0;
  for (const { body } of records) sizeBytes += recordBytes(body.length);
  const bytes = WRITES.room(sizeBytes);

  let check = place.previousCheck;
  let at = 0;
  for (let i = 0; i < records.length; i++) {
    const { kind, index, term, body } = records[i]!;
    if (body.length > BODY_BYTES_MAX) violated(`a record body of ${body.length} bytes`);
    if (!(Number.isSafeInteger(index) && index >= 0)) violated(`index ${index}`);
    if (!(Number.isSafeInteger(term) && term >= 0)) violated(`term ${term}`);
    writeUint32(bytes, at, body.length);
    writeUint32(bytes, at + 4, check);
    writeUint56(bytes, at + 8, index);
    bytes[at + 15] = KIND_BYTES.get(kind)!;
    writeUint56(bytes, at + 16, term);
    bytes[at + 23] = place.writeNumber | (i === records.length - 1 ? LAST_OF_WRITE : 0);
    writeUint32(bytes, at + 24, crc32c(body));
    check = crc32cOfPart(bytes, at, at + 28);
    writeUint32(bytes, at + 28, check);
    bytes.set(body, at + RECORD_HEADER_BYTES);
    at += recordBytes(body.length);
  }
  return { bytes, lastCheck: check };
}

/**
 * The header at `offsetBytes`, or null when there is no valid one: too few bytes, a wrong check, or a value
 * that this version never writes. It does not check the body.
 */
export function decodeHeader(bytes: Uint8Array, offsetBytes: number): RecordHeader | null {
  if (offsetBytes + RECORD_HEADER_BYTES > bytes.length) return null;
  // The cheap checks come first, because recovery calls this at every eighth byte after a damaged record.
  const kind = KINDS[bytes[offsetBytes + 15]!] ?? null;
  if (kind === null) return null;
  const bodyBytes = readUint32(bytes, offsetBytes);
  if (bodyBytes > BODY_BYTES_MAX) return null;
  const headerCheck = readUint32(bytes, offsetBytes + 28);
  if (crc32cOfPart(bytes, offsetBytes, offsetBytes + 28) !== headerCheck) return null;
  const index = readUint56(bytes, offsetBytes + 8);
  const term = readUint56(bytes, offsetBytes + 16);
  if (!Number.isSafeInteger(index) || !Number.isSafeInteger(term)) return null;
  const write = bytes[offsetBytes + 23]!;
  return {
    bodyBytes,
    previousCheck: readUint32(bytes, offsetBytes + 4),
    index,
    term,
    kind,
    writeNumber: write & (WRITE_NUMBER_COUNT - 1),
    lastOfWrite: (write & LAST_OF_WRITE) !== 0,
    bodyCheck: readUint32(bytes, offsetBytes + 24),
    headerCheck,
  };
}

/**
 * The body after a valid header, as a view. Null when it is cut or changed, or when its padding is not zero.
 */
export function decodeBody(bytes: Uint8Array, offsetBytes: number, header: RecordHeader): Uint8Array | null {
  return isBodyWhole(bytes, offsetBytes, header) ? bodyOf(bytes, offsetBytes, header) : null;
}

export function isBodyWhole(bytes: Uint8Array, offsetBytes: number, header: RecordHeader): boolean {
  const start = offsetBytes + RECORD_HEADER_BYTES;
  const end = start + header.bodyBytes;
  const padEnd = offsetBytes + recordBytes(header.bodyBytes);
  if (padEnd > bytes.length) return false;
  for (let at = end; at < padEnd; at++) if (bytes[at] !== 0) return false;
  return crc32cOfPart(bytes, start, end) === header.bodyCheck;
}

/** The body of a whole record, as a view. */
export function bodyOf(bytes: Uint8Array, offsetBytes: number, { bodyBytes }: RecordHeader): Uint8Array {
  const start = offsetBytes + RECORD_HEADER_BYTES;
  return bytes.subarray(start, start + bodyBytes);
}

/** A part of a segment as a page shows it. */
export interface RecordView {
  readonly offsetBytes: number;
  /** Existing bytes, including padding. */
  readonly sizeBytes: number;
  /** Bytes that the header announces and the file does not have. */
  readonly missingBytes: number;
  /** "unreadable" has no valid header and reaches to the end of the file. */
  readonly state: "whole" | "cut" | "bodyDamaged" | "unreadable";
  readonly header: RecordHeader | null;
  /** The existing part of the body. */
  readonly body: Uint8Array;
}

/**
 * The records in a segment's bytes, in order, covering every byte. For display only: recovery alone decides
 * whether a record is valid in its place (chain, write, segment).
 */
export function listRecords(bytes: Uint8Array): RecordView[] {
  const views: RecordView[] = [];
  for (let at = 0; at < bytes.length;) {
    const header = decodeHeader(bytes, at);
    const promised = header === null ? Infinity : recordBytes(header.bodyBytes);
    const sizeBytes = Math.min(promised, bytes.length - at);
    const bodyStart = at + RECORD_HEADER_BYTES;
    views.push({
      offsetBytes: at,
      sizeBytes,
      missingBytes: header === null ? 0 : promised - sizeBytes,
      state: header === null
        ? "unreadable"
        : promised > sizeBytes
        ? "cut"
        : decodeBody(bytes, at, header) === null
        ? "bodyDamaged"
        : "whole",
      header,
      body: bytes.subarray(bodyStart, bodyStart + (header?.bodyBytes ?? 0)),
    });
    at += sizeBytes;
  }
  return views;
}
