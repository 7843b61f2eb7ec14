// Log entries with a write of keys, which are the most frequent ones: an InternalRaftRequest with a put, a
// deletion or a transaction, and a header. The bytes are those of the schema, which serves all other entries
// (request_codec.ts) and would be slower. Every member reads each entry, some of them repeatedly.
//
// A transaction may have a hundred thousand operations in nested ones. It is read and written in steps.

import { type AuthInfo, NO_USER } from "../auth/requests.ts";
import { concatBytes, fromUtf8, utf8 } from "../../base/bytes.ts";
import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import { SharedBuffer } from "../../base/shared_buffer.ts";
import { Pace, runToEnd, type Steps } from "../../base/steps.ts";
import type { Compare, DeleteRangeRequest, PutRequest, RequestOp, TxnRequest } from "../kv/requests.ts";
import { fieldHead, tagOf } from "./large_message.ts";
import { type Malformed, malformedBy, MalformedBytes } from "./malformed.ts";
import {
  readCompare,
  readDeleteRange,
  readPut,
  readRange,
  writeBytes,
  writeCompare,
  writeDeleteRange,
  writePut,
  writePutOptions,
  writeRange,
} from "./op_codec.ts";
import { ProtoReader, ProtoWriter } from "./proto_cursor.ts";

type Write = PutRequest | DeleteRangeRequest | TxnRequest;

export interface WriteCommand {
  readonly kind: "command";
  readonly id: string;
  readonly request: Write;
  /** Left out without a user. */
  readonly auth?: AuthInfo;
}

// Fields of InternalRaftRequest.
const PUT = 4;
const DELETE_RANGE = 5;
const TXN = 6;
const HEADER = 100;
const TXN_TAG = tagOf(TXN);
/** Fields of RequestOp. */
const OP_FIELDS = { range: 1, put: 2, deleteRange: 3 } as const;
const OP_TXN = 4;

/** A larger value is not copied from one buffer to the next. */
const LARGE_BYTES = 64 * 1024;
/** A transaction of more bytes may have so many operations that it is read in steps. */
export const LONG_BYTES = 32 * 1024;
/** A large transaction with fewer operations, none of them nested, is large only because of its values. */
const FEW_OPS_MAX = 128;
/** Operations that are read or written in a step: a few milliseconds. */
const STEP_OPS = 4_096;
/** Transactions that are nested deeper are refused. */
export const NESTED_DEPTH_MAX = 49;
const NO_ID = "0".repeat(16);
const AT_ONCE = new Pace(Infinity);

const writer = new ProtoWriter();
/** The log keeps thousands of entries in memory. */
const ENTRIES = new SharedBuffer();

/**
 * The data of an entry that proposes `request`.
 * @param id 16 hex digits, not all zero.
 */
export function encodeWrite(id: string, request: Write, auth: AuthInfo = NO_USER): Uint8Array {
  if (request.kind === "put" && request.value.length >= LARGE_BYTES) return encodeLargePut(id, request, auth);
  const written = request.kind === "txn" ? writtenTxns.get(request) : undefined;
  if (written !== undefined) return concatBytes([written, headerOf(id, auth)]);
  writer.begin();
  if (request.kind === "txn") runToEnd(writeTxn(writer, TXN, request, AT_ONCE));
  else writeOp(writer, request.kind === "put" ? PUT : DELETE_RANGE, request);
  writeHeader(id, auth);
  return writer.finish(ENTRIES);
}

/** The message that a client sends. */
export function encodeRequest(request: RequestOp): Uint8Array {
  writer.begin();
  if (request.kind === "txn") runToEnd(writeTxnFields(writer, request, AT_ONCE));
  else writeOpFields(writer, request);
  return writer.finish();
}

/** The same bytes as for a small one, in a buffer that is allocated once, and with one copy of the value. */
function encodeLargePut(id: string, put: PutRequest, auth: AuthInfo): Uint8Array {
  writer.begin();
  writeBytes(writer, 1, put.key);
  const key = writer.finish();
  writer.begin();
  writePutOptions(writer, put);
  const options = writer.finish();
  const valueHead = fieldHead(2, put.value.length);
  const putHead = fieldHead(PUT, key.length + valueHead.length + put.value.length + options.length);
  return concatBytes([putHead, key, valueHead, put.value, options, headerOf(id, auth)]);
}

function headerOf(id: string, auth: AuthInfo): Uint8Array {
  writer.begin();
  writeHeader(id, auth);
  return writer.finish();
}

function writeHeader(id: string, { username, revision }: AuthInfo): void {
  const header = writer.open(HEADER);
  writer.id(1, id);
  if (username !== "") writer.bytes(2, utf8(username));
  if (revision > 0) writer.number(3, revision);
  writer.close(header);
}

/** Transactions that `writeLongTxn` has encoded in advance. */
const writtenTxns = new WeakMap<TxnRequest, Uint8Array>();

/**
 * Writes a long transaction in steps, so that `encodeWrite` has little to do. A host calls this before its
 * member gets one.
 */
export function* writeLongTxn(request: TxnRequest): Steps<void> {
  const ownWriter = new ProtoWriter().begin();
  yield* writeTxn(ownWriter, TXN, request, new Pace(STEP_OPS));
  writtenTxns.set(request, ownWriter.finish());
}

function* writeTxn(writer: ProtoWriter, field: number, request: TxnRequest, pace: Pace): Steps<void> {
  const start = writer.open(field);
  yield* writeTxnFields(writer, request, pace);
  writer.close(start);
}

function* writeTxnFields(
  writer: ProtoWriter,
  { compare, success, failure }: TxnRequest,
  pace: Pace,
): Steps<void> {
  for (const one of compare) {
    const compareStart = writer.open(1);
    writeCompare(writer, one);
    writer.close(compareStart);
    if (pace.spend(1)) yield* pace.rest();
  }
  for (let branch = 2; branch <= 3; branch++) {
    for (const op of branch === 2 ? success : failure) {
      const opStart = writer.open(branch);
      if (op.kind === "txn") yield* writeTxn(writer, OP_TXN, op, pace);
      else writeOp(writer, OP_FIELDS[op.kind], op);
      writer.close(opStart);
      if (pace.spend(1)) yield* pace.rest();
    }
  }
}

function writeOp(writer: ProtoWriter, field: number, op: Exclude<RequestOp, TxnRequest>): void {
  const start = writer.open(field);
  writeOpFields(writer, op);
  writer.close(start);
}

function writeOpFields(writer: ProtoWriter, op: Exclude<RequestOp, TxnRequest>): void {
  if (op.kind === "put") writePut(writer, op);
  else if (op.kind === "deleteRange") writeDeleteRange(writer, op);
  else writeRange(writer, op);
}

/**
 * The write in an entry's data, which shares the data's memory. Null for any other content, and where other
 * fields stand before the write.
 * @throws MalformedBytes
 */
export function decodeWrite(data: Uint8Array): WriteCommand | null {
  if (data[0] === TXN_TAG) return runToEnd(readTxnEntry(data, AT_ONCE));
  const read = data[0] === tagOf(PUT) ? readPut : data[0] === tagOf(DELETE_RANGE) ? readDeleteRange : null;
  if (read === null) return null;
  const reader = new ProtoReader(data);
  reader.next();
  return commandOf(reader.nested<Write>(read), reader);
}

/** Whether an entry holds a transaction that may have very many operations. */
export function isLongTxnEntry(data: Uint8Array): boolean {
  return data.length > LONG_BYTES && data[0] === TXN_TAG && hasManyOps(data, true);
}

/** The same for a transaction in a client's message. */
export function isLongTxn(message: Uint8Array): boolean {
  return message.length > LONG_BYTES && hasManyOps(message, false);
}

function hasManyOps(bytes: Uint8Array, isEntry: boolean): boolean {
  try {
    const reader = new ProtoReader(bytes);
    if (isEntry) {
      reader.next();
      reader.enter();
    }
    for (let left = FEW_OPS_MAX; reader.next(); left--) {
      if (left === 0 || reader.view()[0] === tagOf(OP_TXN)) return true;
    }
    return false;
  } catch (error) {
    if (error instanceof MalformedBytes) return false;
    throw error;
  }
}

/** Like `decodeWrite`, for a long transaction. Null also when it is malformed. */
export function* decodeLongTxn(data: Uint8Array): Steps<WriteCommand | null> {
  try {
    return yield* readTxnEntry(data, new Pace(STEP_OPS));
  } catch (error) {
    malformedBy(error);
    return null;
  }
}

/** The id alone of an entry with a long transaction. */
export function idOfLongTxn(data: Uint8Array): string | null {
  const reader = new ProtoReader(data);
  reader.next();
  // The transaction stands before the header with the id.
  reader.skip();
  return readHeader(reader)?.id ?? null;
}

function* readTxnEntry(data: Uint8Array, pace: Pace): Steps<WriteCommand | null> {
  const reader = new ProtoReader(data);
  reader.next();
  const end = reader.enter();
  const request = yield* readTxnInSteps(reader, pace, 0);
  if (isEtcdError(request)) throw new MalformedBytes(request.message);
  reader.leave(end);
  return commandOf(request, reader);
}

/** A client's transaction, or the error for one that is invalid whatever keys it has. */
export function readTxn(reader: ProtoReader): TxnRequest | EtcdError {
  return runToEnd(readTxnInSteps(reader, AT_ONCE, 0));
}

/** The same for a long transaction. */
export function* readLongTxn(message: Uint8Array): Steps<TxnRequest | EtcdError | Malformed> {
  try {
    return yield* readTxnInSteps(new ProtoReader(message), new Pace(STEP_OPS), 0);
  } catch (error) {
    return malformedBy(error);
  }
}

function* readTxnInSteps(reader: ProtoReader, pace: Pace, depth: number): Steps<TxnRequest | EtcdError> {
  if (depth > NESTED_DEPTH_MAX) throw new MalformedBytes("transactions are nested too deeply");
  const compare: Compare[] = [], success: RequestOp[] = [], failure: RequestOp[] = [];
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) {
      const one = reader.nested(readCompare);
      if ("code" in one) return one;
      compare.push(one);
    } else if (field <= 3) {
      const end = reader.enter();
      let op: RequestOp | EtcdError = ETCD_ERRORS.keyNotFound;
      while (reader.next()) {
        if (reader.field === OP_TXN) {
          const txnEnd = reader.enter();
          op = yield* readTxnInSteps(reader, pace, depth + 1);
          if (isEtcdError(op)) return op;
          reader.leave(txnEnd);
        } else op = readOp(reader) ?? op;
      }
      if (isEtcdError(op)) return op;
      reader.leave(end);
      (field === 2 ? success : failure).push(op);
    } else reader.skip(); // a field of a later release
    if (pace.spend(1)) yield* pace.rest();
  }
  return { kind: "txn", compare, success, failure };
}

/** Null for a field of a newer release. */
function readOp(reader: ProtoReader): RequestOp | null {
  switch (reader.field) {
    case OP_FIELDS.range:
      return reader.nested(readRange);
    case OP_FIELDS.put:
      return reader.nested(readPut);
    case OP_FIELDS.deleteRange:
      return reader.nested(readDeleteRange);
    default:
      reader.skip();
      return null;
  }
}

/** Null unless a header follows, and nothing else. */
function commandOf(request: Write, reader: ProtoReader): WriteCommand | null {
  const header = readHeader(reader);
  if (header === null || reader.next()) return null;
  const { id, username, revision } = header;
  return username === ""
    ? { kind: "command", id, request }
    : { kind: "command", id, request, auth: { username, revision } };
}

function readHeader(reader: ProtoReader): Header | null {
  return reader.next() && reader.field === HEADER ? reader.nested(headerIn) : null;
}

interface Header extends AuthInfo {
  readonly id: string;
}

function headerIn(reader: ProtoReader): Header {
  let id = NO_ID, username = "", revision = 0;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) id = reader.id(false);
    else if (field === 2) username = fromUtf8(reader.view());
    else if (field === 3) revision = reader.signed();
    else reader.skip(); // a field of a later release
  }
  if (username.includes("\ufffd")) throw new MalformedBytes("a user's name is not text");
  return { id, username, revision };
}
