// Encodes and decodes KV requests and transaction parts in protobuf, both from clients and in the log.
// Unknown fields are skipped.

import { EMPTY_BYTES } from "../../base/bytes.ts";
import { type EtcdError, otherError } from "../../base/etcd_error.ts";
import type {
  Compare,
  CompareResult,
  CompareTarget,
  DeleteRangeRequest,
  LeaseId,
  PutRequest,
  RangeRequest,
  SortOrder,
  SortTarget,
} from "../kv/requests.ts";
import type { ProtoReader, ProtoWriter } from "./proto_cursor.ts";

// Fields of Compare. The value to compare with has one field for each target, beginning with this one for
// versions.
const COMPARED_VERSION = 4;
const COMPARE_RANGE_END = 64;
const NO_LEASE = "0".repeat(16);

// An index is the number in the schema.
const RESULTS: readonly CompareResult[] = ["equal", "greater", "less", "notEqual"];
const TARGETS: readonly CompareTarget["kind"][] = ["version", "create", "mod", "value", "lease"];
const ORDERS: readonly SortOrder[] = ["none", "ascend", "descend"];
const SORT_TARGETS: readonly SortTarget[] = ["key", "version", "create", "mod", "value"];

// Protobuf has no field for empty bytes, zero and false.

export function writeBytes(writer: ProtoWriter, field: number, value: Uint8Array): void {
  if (value.length > 0) writer.bytes(field, value);
}

export function writeNumber(writer: ProtoWriter, field: number, value: number): void {
  if (value !== 0) writer.signed(field, value);
}

export function writeFlag(writer: ProtoWriter, field: number, value: boolean): void {
  if (value) writer.bool(field, true);
}

export function writeLease(writer: ProtoWriter, field: number, lease: LeaseId): void {
  if (lease !== "" && lease !== NO_LEASE) writer.id(field, lease);
}

export function writePut(writer: ProtoWriter, put: PutRequest): void {
  writeBytes(writer, 1, put.key);
  writeBytes(writer, 2, put.value);
  writePutOptions(writer, put);
}

/** The fields after the value. */
export function writePutOptions(writer: ProtoWriter, put: PutRequest): void {
  writeLease(writer, 3, put.lease);
  writeFlag(writer, 4, put.prevKv);
  writeFlag(writer, 5, put.ignoreValue);
  writeFlag(writer, 6, put.ignoreLease);
}

export function readPut(reader: ProtoReader): PutRequest {
  let key: Uint8Array = EMPTY_BYTES, value: Uint8Array = EMPTY_BYTES, lease = "";
  let prevKv = false, ignoreValue = false, ignoreLease = false;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) key = reader.view();
    else if (field === 2) value = reader.view();
    else if (field === 3) lease = readLease(reader);
    else if (field === 4) prevKv = reader.bool();
    else if (field === 5) ignoreValue = reader.bool();
    else if (field === 6) ignoreLease = reader.bool();
    else reader.skip(); // a field of a later release
  }
  return { kind: "put", key, value, lease, prevKv, ignoreValue, ignoreLease };
}

export function readLease(reader: ProtoReader): LeaseId {
  const id = reader.id();
  return id === NO_LEASE ? "" : id;
}

export function writeDeleteRange(writer: ProtoWriter, { key, rangeEnd, prevKv }: DeleteRangeRequest): void {
  writeBytes(writer, 1, key);
  writeBytes(writer, 2, rangeEnd);
  writeFlag(writer, 3, prevKv);
}

export function readDeleteRange(reader: ProtoReader): DeleteRangeRequest {
  let key: Uint8Array = EMPTY_BYTES, rangeEnd: Uint8Array = EMPTY_BYTES, prevKv = false;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) key = reader.view();
    else if (field === 2) rangeEnd = reader.view();
    else if (field === 3) prevKv = reader.bool();
    else reader.skip(); // a field of a later release
  }
  return { kind: "deleteRange", key, rangeEnd, prevKv };
}

export function writeRange(writer: ProtoWriter, range: RangeRequest): void {
  writeBytes(writer, 1, range.key);
  writeBytes(writer, 2, range.rangeEnd);
  writeNumber(writer, 3, range.limit);
  writeNumber(writer, 4, range.revision);
  writeNumber(writer, 5, ORDERS.indexOf(range.sortOrder));
  writeNumber(writer, 6, SORT_TARGETS.indexOf(range.sortTarget));
  writeFlag(writer, 7, range.serializable);
  writeFlag(writer, 8, range.keysOnly);
  writeFlag(writer, 9, range.countOnly);
  writeNumber(writer, 10, range.minModRevision);
  writeNumber(writer, 11, range.maxModRevision);
  writeNumber(writer, 12, range.minCreateRevision);
  writeNumber(writer, 13, range.maxCreateRevision);
}

/** The last field of RangeRequest. */
const RANGE_FIELD_MAX = 13;
const ZEROS: readonly number[] = new Array<number>(RANGE_FIELD_MAX + 1).fill(0);

/** As in etcd, an unknown sort order means no sorting, and an unknown target means the key. */
export function readRange(reader: ProtoReader): RangeRequest {
  let key: Uint8Array = EMPTY_BYTES, rangeEnd: Uint8Array = EMPTY_BYTES;
  // By field. Most ranges have none of them.
  let numbers: number[] | null = null;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) key = reader.view();
    else if (field === 2) rangeEnd = reader.view();
    else if (field > RANGE_FIELD_MAX) reader.skip();
    else {
      numbers ??= [...ZEROS];
      numbers[field] = reader.signed();
    }
  }
  const given = numbers ?? ZEROS;
  const sortOrder = ORDERS[given[5]!];
  return {
    kind: "range",
    key,
    rangeEnd,
    limit: Math.max(0, given[3]!),
    revision: given[4]!,
    sortOrder: sortOrder ?? "none",
    sortTarget: (sortOrder && SORT_TARGETS[given[6]!]) ?? "key",
    serializable: given[7] !== 0,
    keysOnly: given[8] !== 0,
    countOnly: given[9] !== 0,
    minModRevision: given[10]!,
    maxModRevision: given[11]!,
    minCreateRevision: given[12]!,
    maxCreateRevision: given[13]!,
  };
}

export function writeCompare(writer: ProtoWriter, { target, result, key, rangeEnd }: Compare): void {
  const targetNumber = TARGETS.indexOf(target.kind);
  writeNumber(writer, 1, RESULTS.indexOf(result));
  writeNumber(writer, 2, targetNumber);
  writeBytes(writer, 3, key);
  // Written also when it is zero or empty.
  const field = COMPARED_VERSION + targetNumber;
  if (target.kind === "value") writer.bytes(field, target.value);
  else if (target.kind === "lease") writer.id(field, target.value === "" ? NO_LEASE : target.value);
  else writer.signed(field, target.value);
  writeBytes(writer, COMPARE_RANGE_END, rangeEnd);
}

export function readCompare(reader: ProtoReader): Compare | EtcdError {
  let resultNumber = 0, targetNumber = 0, given: CompareTarget | null = null;
  let key: Uint8Array = EMPTY_BYTES, rangeEnd: Uint8Array = EMPTY_BYTES;
  while (reader.next()) {
    const { field } = reader;
    const kind = TARGETS[field - COMPARED_VERSION];
    if (field === 1) resultNumber = reader.signed();
    else if (field === 2) targetNumber = reader.signed();
    else if (field === 3) key = reader.view();
    else if (field === COMPARE_RANGE_END) rangeEnd = reader.view();
    else if (kind !== undefined) given = readTarget(reader, kind);
    else reader.skip(); // a field of a later release
  }
  const result = RESULTS[resultNumber], kind = TARGETS[targetNumber];
  if (result === undefined) return invalid(`unknown compare result ${resultNumber}`);
  if (kind === undefined) return invalid(`unknown compare target ${targetNumber}`);
  // A missing value, or one of another kind than the target, counts as the target's zero value, as in etcd.
  return { target: given?.kind === kind ? given : zeroOf(kind), result, key, rangeEnd };
}

function readTarget(reader: ProtoReader, kind: CompareTarget["kind"]): CompareTarget {
  if (kind === "value") return { kind, value: reader.view() };
  if (kind === "lease") return { kind, value: readLease(reader) };
  return { kind, value: reader.signed() };
}

function zeroOf(kind: CompareTarget["kind"]): CompareTarget {
  if (kind === "value") return { kind, value: EMPTY_BYTES };
  return kind === "lease" ? { kind, value: "" } : { kind, value: 0 };
}

function invalid(what: string): EtcdError {
  return otherError(`etcdserver: ${what}`, "invalidArgument");
}
