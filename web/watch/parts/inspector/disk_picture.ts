// A member's disk as the inspector draws it: its files in order, and the log's records as cells with their
// contents. This module only displays; recovery decides what a damaged record means
// (core/member/wal/recovery_rules.ts).

import { fromUtf8 } from "#core/base/bytes.ts";
import type { DiskImage } from "#core/base/disk.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import type { MemberInfo } from "#core/member/io.ts";
import {
  BODY_FIELDS,
  HEADER_FIELDS,
  listRecords,
  RECORD_HEADER_BYTES,
  type RecordView,
} from "#core/member/wal/record.ts";
import { decodeEntry, parseSegmentFile } from "#core/member/wal/segment.ts";
import { parseSnapshotFile } from "#core/member/wal/snapshot_file.ts";

export interface RecordCell extends RecordView {
  /** Unique on this disk: file and offset. */
  readonly key: string;
  /** The contents of an entry, as in the log matrix; empty for other records. */
  readonly label: string;
}

export interface SegmentPicture {
  readonly file: string;
  readonly sequence: number;
  readonly sizeBytes: number;
  /** The segment that the member writes to; the others are full. */
  readonly isOpen: boolean;
  readonly records: readonly RecordCell[];
}

export interface SnapshotPicture {
  readonly file: string;
  readonly index: number;
  readonly term: number;
  readonly sizeBytes: number;
}

export interface DiskPicture {
  readonly snapshots: readonly SnapshotPicture[];
  readonly segments: readonly SegmentPicture[];
}

export function pictureOf(image: DiskImage, members: readonly MemberInfo[]): DiskPicture {
  const snapshots: SnapshotPicture[] = [];
  const segments: Omit<SegmentPicture, "isOpen">[] = [];
  for (const [file, bytes] of image) {
    const segment = parseSegmentFile(file);
    const snapshot = parseSnapshotFile(file);
    if (segment !== null) {
      const records = listRecords(bytes).map((record): RecordCell => ({
        ...record,
        key: `${file}:${record.offsetBytes}`,
        label: labelOf(record, members),
      }));
      segments.push({ file, sequence: segment.sequence, sizeBytes: bytes.length, records });
    } else if (snapshot !== null) snapshots.push({ file, ...snapshot, sizeBytes: bytes.length });
  }
  segments.sort((a, b) => a.sequence - b.sequence);
  snapshots.sort((a, b) => a.index - b.index);
  return {
    snapshots,
    segments: segments.map((segment, at) => ({ ...segment, isOpen: at === segments.length - 1 })),
  };
}

/**
 * The record that is selected first: the newest damaged one, else the newest entry, else the newest record.
 */
export function newestRecord({ segments }: DiskPicture): RecordCell | null {
  const records = segments[segments.length - 1]?.records ?? [];
  const damaged = records.findLast(({ state }) => state !== "whole");
  return damaged ?? records.findLast(({ header }) => header?.kind.startsWith("entry") ?? false) ??
    records[records.length - 1] ?? null;
}

function labelOf({ header, body, state }: RecordView, members: readonly MemberInfo[]): string {
  if (header === null || state !== "whole") return "";
  const entry = decodeEntry(header, body);
  return entry === null ? "" : entryLabel(entry, members);
}

/** One field of a record: its first and last byte, counted from the record's first byte, and its value. */
export interface FieldPicture {
  readonly name: string;
  readonly firstByte: number;
  readonly lastByte: number;
  /** Numbers and text are printed as they are; record kinds and the results of checks are translated. */
  readonly value: FieldValue;
}

export type FieldValue =
  | { readonly kind: "plain"; readonly text: string }
  | { readonly kind: "recordKind"; readonly byte: number; readonly name: string }
  | { readonly kind: "write"; readonly number: number; readonly isLast: boolean }
  | { readonly kind: "check"; readonly holds: boolean | null };

/** The fields of a record's header and body; none when the record has no valid header. */
export function fieldsOf(record: RecordCell): readonly FieldPicture[] {
  const { header, state, body } = record;
  if (header === null) return [];
  const values: Readonly<Record<string, FieldValue>> = {
    "body bytes": plain(String(header.bodyBytes)),
    "previous check": plain(hex32(header.previousCheck)),
    index: plain(String(header.index)),
    kind: { kind: "recordKind", byte: KIND_BYTES[header.kind], name: header.kind },
    term: plain(String(header.term)),
    write: { kind: "write", number: header.writeNumber, isLast: header.lastOfWrite },
    "body check": { kind: "check", holds: state === "whole" },
    "header check": { kind: "check", holds: true },
  };
  const head = HEADER_FIELDS.map(({ name, offsetBytes, sizeBytes }): FieldPicture => ({
    name,
    firstByte: offsetBytes,
    lastByte: offsetBytes + sizeBytes - 1,
    value: values[name] ?? plain(""),
  }));
  const inner = BODY_FIELDS[header.kind].map(({ name, offsetBytes, sizeBytes }): FieldPicture => ({
    name,
    firstByte: RECORD_HEADER_BYTES + offsetBytes,
    lastByte: RECORD_HEADER_BYTES + offsetBytes + sizeBytes - 1,
    value: plain(bodyText(name, body.subarray(offsetBytes, offsetBytes + sizeBytes))),
  }));
  if (inner.length > 0 || header.bodyBytes === 0) return [...head, ...inner];
  const data: FieldPicture = {
    name: "data",
    firstByte: RECORD_HEADER_BYTES,
    lastByte: RECORD_HEADER_BYTES + header.bodyBytes - 1,
    value: plain(record.label),
  };
  return [...head, data];
}

/** A row of the hex view: eight bytes of the record, null for bytes beyond the end of the file. */
export interface HexRow {
  readonly offset: number;
  readonly bytes: readonly (number | null)[];
}

/** @param rowsMax limit of rows; the rest of a longer record is left out. */
export function hexRows(bytes: Uint8Array, record: RecordCell, rowsMax: number): readonly HexRow[] {
  const declaredBytes = record.sizeBytes + record.missingBytes;
  const rows: HexRow[] = [];
  for (let offset = 0; offset < declaredBytes && rows.length < rowsMax; offset += 8) {
    const width = Math.min(8, declaredBytes - offset);
    rows.push({
      offset,
      bytes: Array.from(
        { length: width },
        (_, at) => offset + at < record.sizeBytes ? bytes[record.offsetBytes + offset + at] ?? null : null,
      ),
    });
  }
  return rows;
}

const KIND_BYTES = {
  segmentHead: 1,
  entryNormal: 2,
  hardState: 3,
  snapshotMark: 4,
  entryConfChangeV1: 5,
  entryConfChangeV2: 6,
} as const;

function bodyText(name: string, bytes: Uint8Array): string {
  if (name === "magic") return fromUtf8(bytes);
  if (name.endsWith("id") || name === "vote") return [...bytes].map(hexByte).join("");
  const number = [...bytes].reduceRight((sum, byte) => sum * 256 + byte, 0);
  return name === "file check" ? hex32(number) : String(number);
}

export function hexByte(byte: number): string {
  return byte.toString(16).padStart(2, "0");
}

function hex32(value: number): string {
  return value.toString(16).padStart(8, "0");
}

function plain(text: string): FieldValue {
  return { kind: "plain", text };
}
