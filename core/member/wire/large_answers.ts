// The responses that may be large: ranges, deletions with previous pairs, transactions with such operations,
// leases and their keys, and the events of a watch.

import type { JsonObject, JsonValue, MessageInitShape } from "@bufbuild/protobuf";
import { copyInto, newBytes } from "../../base/bytes.ts";
import { Pace, type Steps } from "../../base/steps.ts";
import { keyBytesOf } from "../kv/key_text.ts";
import { type LeaseKeysAnswer, storedKeysOf } from "../kv/lease_reader.ts";
import type { KvRecord } from "../kv/record.ts";
import { varint64Size, writeVarint, writeVarint64 } from "../kv/record_codec.ts";
import type { DeleteRangeResponse, LeaseId, RangeResponse, ResponseOp, TxnResponse } from "../kv/requests.ts";
import { eventBodySize, eventPairSize, type StoredEvents } from "../kv/stored_events.ts";
import { type StoredPairs, storedPairsOf } from "../kv/stored_pairs.ts";
import {
  DeleteRangeResponseSchema,
  LeaseLeasesResponseSchema,
  LeaseTimeToLiveResponseSchema,
  RangeResponseSchema,
  RangeStreamResponseSchema,
  ResponseOpSchema,
  TxnResponseSchema,
} from "./gen/rpc_pb.ts";
import { leaseToWire } from "./integers.ts";
import { responseOpToWire, type WireHeader } from "./kv_messages.ts";
import {
  fieldHead,
  type ItemList,
  type LargeField,
  type LargeMessage,
  lengthDelimitedSize,
  smallFields,
  tagOf,
} from "./large_message.ts";

/** Null for a small response. */
export function largeRange(response: RangeResponse, header: () => WireHeader): LargeMessage | null {
  const pairs = storedPairsOf(response);
  if (pairs === null) return null;
  const { more, count } = response;
  return [
    smallFields(RangeResponseSchema, { header: header() }),
    { kind: "items", name: "kvs", items: pairItems(pairs, RangeResponseSchema.field.kvs.number) },
    smallFields(RangeResponseSchema, { more, count: BigInt(count) }),
  ];
}

/**
 * A message of RangeStream with the pairs from `from` to before `to`, which take `sizeBytes`, and these other
 * fields.
 */
export function largeRangeChunk(
  pairs: StoredPairs,
  { from, to, sizeBytes }: { readonly from: number; readonly to: number; readonly sizeBytes: number },
  { header, ...counts }: { readonly header?: WireHeader; readonly more?: boolean; readonly count?: bigint },
): LargeMessage {
  const all = pairItems(pairs, RangeResponseSchema.field.kvs.number);
  const items: ItemList = {
    count: to - from,
    sizeBytes,
    sizeOf: (index) => all.sizeOf(from + index),
    write: (index, into, at) => all.write(from + index, into, at),
    stored: (index) => all.stored!(from + index),
    json: (index) => all.json(from + index),
  };
  const { number, name } = RangeStreamResponseSchema.field.rangeResponse;
  const message: LargeMessage = [
    smallFields(RangeResponseSchema, { header }),
    { kind: "items", name: "kvs", items },
    smallFields(RangeResponseSchema, counts),
  ];
  return [{ kind: "message", number, name, message }];
}

/** Null for a small response. */
export function largeDeleteRange(
  response: DeleteRangeResponse,
  header: () => WireHeader,
): LargeMessage | null {
  const pairs = storedPairsOf(response);
  if (pairs === null) return null;
  return [
    smallFields(DeleteRangeResponseSchema, { header: header(), deleted: BigInt(response.deleted) }),
    {
      kind: "items",
      name: "prev_kvs",
      items: pairItems(pairs, DeleteRangeResponseSchema.field.prevKvs.number),
    },
  ];
}

/** The answer to a transaction with more operations is made in steps. */
const FEW_OPS_MAX = 1_000;
/** The work budget of a step: a few milliseconds. */
const STEP_WORK = 4_096;
/** Encoding an operation's response costs as much as reusing this many cached ones. */
const ENCODING_WORK = 4;

/** Null for a response with few parts and without large ones in it. */
export function largeTxn(response: TxnResponse, header: () => WireHeader): Steps<LargeMessage> | null {
  return opsLeft(response, FEW_OPS_MAX) >= 0 ? null : new TxnAnswer().message(response, header());
}

/** Negative when there are more than `max` operations, or large responses. */
function opsLeft({ responses }: TxnResponse, max: number): number {
  let left = max - responses.length;
  for (const response of responses) {
    if (left < 0) break;
    if (response.kind === "txn") left = opsLeft(response, left);
    else if (response.kind !== "put" && storedPairsOf(response) !== null) left = -1;
  }
  return left;
}

class TxnAnswer {
  readonly #pace = new Pace(STEP_WORK);
  /** Most responses without pairs are equal, and so are the first fields of most nested transactions. */
  readonly #known = new Map<string, LargeMessage>();

  *message(response: TxnResponse, header: WireHeader): Steps<LargeMessage> {
    const { succeeded, responses } = response;
    const head = smallFields(TxnResponseSchema, { header, succeeded });
    return yield* this.#withResponses([head], responses);
  }

  *#withResponses(head: LargeMessage, responses: readonly ResponseOp[]): Steps<LargeMessage> {
    if (responses.length === 0) return head;
    const { number, name } = TxnResponseSchema.field.responses;
    const messages: LargeMessage[] = [];
    for (const response of responses) {
      messages.push(response.kind === "txn" ? yield* this.#nested(response) : this.#keyOp(response));
      if (this.#pace.spend(1)) yield* this.#pace.rest();
    }
    return [...head, { kind: "messages", number, name, messages }];
  }

  *#nested({ revision, succeeded, responses }: TxnResponse): Steps<LargeMessage> {
    const { number, name } = ResponseOpSchema.field.responseTxn;
    const head = this.#once(
      `txn ${revision} ${succeeded}`,
      () => [smallFields(TxnResponseSchema, { header: { revision: BigInt(revision) }, succeeded })],
    );
    return [{ kind: "message", number, name, message: yield* this.#withResponses(head, responses) }];
  }

  #keyOp(response: Exclude<ResponseOp, TxnResponse>): LargeMessage {
    const large = largeOp(response);
    if (large !== null) return large;
    const { kind, revision } = response;
    const small = () => [smallFields(ResponseOpSchema, responseOpToWire(response))];
    if (kind === "put" && response.prevKv === null) return this.#once(`put ${revision}`, small);
    if (kind === "deleteRange" && response.prevKvs.length === 0) {
      return this.#once(`deleteRange ${revision} ${response.deleted}`, small);
    }
    this.#pace.spend(ENCODING_WORK);
    return small();
  }

  #once(key: string, make: () => LargeMessage): LargeMessage {
    let known = this.#known.get(key);
    if (known === undefined) this.#known.set(key, known = make());
    return known;
  }
}

/** Null for a small response. */
function largeOp(response: Exclude<ResponseOp, TxnResponse>): LargeMessage | null {
  if (response.kind === "put") return null;
  const { responseRange, responseDeleteRange } = ResponseOpSchema.field;
  const header = () => ({ revision: BigInt(response.revision) });
  const { number, name } = response.kind === "range" ? responseRange : responseDeleteRange;
  const message = response.kind === "range"
    ? largeRange(response, header)
    : largeDeleteRange(response, header);
  return message && [{ kind: "message", number, name, message }];
}

/** Pairs as items of a repeated field. */
function pairItems(pairs: StoredPairs, field: number): ItemList {
  const { keysOnly } = pairs;
  return {
    count: pairs.count,
    sizeBytes: pairs.sizeBytes,
    sizeOf: (index) => lengthDelimitedSize(pairs.at(index).sizeBytes(keysOnly)),
    write: (index, into, at) => writePair(pairs.at(index), into, { at, field, keysOnly }),
    stored: (index) => keysOnly ? null : storedPair(pairs.at(index), field),
    json: (index) => pairJson(pairs.at(index), keysOnly),
  };
}

/** Lists of more leases are written in pieces. */
const SMALL_LIST_MAX = 1_000;
/** Tag of LeaseStatus.ID. */
const LEASE_ID = 1 << 3;

/** Null for a small response. */
export function largeLeases(ids: readonly LeaseId[], header: WireHeader): Steps<LargeMessage> | null {
  if (ids.length <= SMALL_LIST_MAX) return null;
  const { number, name } = LeaseLeasesResponseSchema.field.leases;
  return withItems(smallFields(LeaseLeasesResponseSchema, { header }), name, ids, {
    sizeOf: (id) => lengthDelimitedSize(1 + varint64Size(id)),
    write: (id, into, at) => {
      into[at] = tagOf(number);
      const start = writeVarint(into, at + 1, 1 + varint64Size(id));
      into[start] = LEASE_ID;
      return writeVarint64(into, start + 1, id);
    },
    json: (id) => ({ ID: String(leaseToWire(id)) }),
  });
}

/** The response with these other fields; null for a small one. */
export function largeLeaseKeys(
  response: LeaseKeysAnswer,
  fields: MessageInitShape<typeof LeaseTimeToLiveResponseSchema>,
): Steps<LargeMessage> | null {
  const keys = storedKeysOf(response);
  if (keys === null) return null;
  const { number, name } = LeaseTimeToLiveResponseSchema.field.keys;
  return withItems(smallFields(LeaseTimeToLiveResponseSchema, fields), name, keys, {
    sizeOf: (key) => lengthDelimitedSize(key.length),
    write: (key, into, at) => {
      into[at] = tagOf(number);
      return copyInto(into, writeVarint(into, at + 1, key.length), keyBytesOf(key));
    },
    json: (key) => keyBytesOf(key).toBase64(),
  });
}

/** Measures the items in steps. */
function* withItems<T>(head: LargeField, name: string, list: readonly T[], how: {
  readonly sizeOf: (item: T) => number;
  readonly write: (item: T, into: Uint8Array, at: number) => number;
  readonly json: (item: T) => JsonValue;
}): Steps<LargeMessage> {
  const pace = new Pace(STEP_WORK);
  let sizeBytes = 0;
  for (const item of list) {
    sizeBytes += how.sizeOf(item);
    if (pace.spend(1)) yield* pace.rest();
  }
  const items: ItemList = {
    count: list.length,
    sizeBytes,
    sizeOf: (index) => how.sizeOf(list[index]!),
    write: (index, into, at) => how.write(list[index]!, into, at),
    json: (index) => how.json(list[index]!),
  };
  return [head, { kind: "items", name, items }];
}

interface PairPlace {
  readonly at: number;
  readonly field: number;
  readonly keysOnly?: boolean;
}

function writePair(record: KvRecord, into: Uint8Array, { at, field, keysOnly = false }: PairPlace): number {
  into[at] = tagOf(field);
  return record.copyInto(into, writeVarint(into, at + 1, record.sizeBytes(keysOnly)), keysOnly);
}

function storedPair({ bytes, start, end }: KvRecord, field: number): Uint8Array[] {
  return [fieldHead(field, end - start), bytes.subarray(start, end)];
}

/** As protobuf's library writes it: without zeros, and with 64-bit integers as strings. */
function pairJson(record: KvRecord, keysOnly = false): JsonObject {
  const { key, value, createRevision, modRevision, version, lease } = record.kvOf(keysOnly);
  return {
    ...(key.length > 0 && { key: key.toBase64() }),
    ...(createRevision > 0 && { create_revision: String(createRevision) }),
    ...(modRevision > 0 && { mod_revision: String(modRevision) }),
    ...(version > 0 && { version: String(version) }),
    ...(value.length > 0 && { value: value.toBase64() }),
    ...(lease !== "" && { lease: leaseText(lease) }),
  };
}

let lastLease = { id: "", text: "" };

/** Many pairs in a row may have the same lease. */
function leaseText(id: LeaseId): string {
  if (id !== lastLease.id) lastLease = { id, text: String(leaseToWire(id)) };
  return lastLease.text;
}

/** Fields of mvccpb.Event, and of mvccpb.KeyValue. */
const EVENT = { type: 1, kv: 2, prevKv: 3 } as const;
const MOD_REVISION = 3;
const DELETE = 1;

/** Events as items of a repeated field. */
export function eventItems(events: StoredEvents, field: number): ItemList {
  return {
    count: events.count,
    sizeBytes: events.sizeBytes,
    sizeOf: (index) => {
      const { record, previous } = events.at(index);
      return lengthDelimitedSize(eventBodySize(record, previous));
    },
    write: (index, into, start) => {
      const { record, previous } = events.at(index);
      into[start] = tagOf(field);
      const at = writeChange(record, into, writeVarint(into, start + 1, eventBodySize(record, previous)));
      return previous === null ? at : writePair(previous, into, { at, field: EVENT.prevKv });
    },
    stored: (index) => {
      const { record, previous } = events.at(index);
      return [
        fieldHead(field, eventBodySize(record, previous)),
        ...(record.isDeletion ? [deletionBytes(record)] : storedPair(record, EVENT.kv)),
        ...(previous === null ? [] : storedPair(previous, EVENT.prevKv)),
      ];
    },
    json: (index) => {
      const { record, previous } = events.at(index);
      return {
        ...(record.isDeletion && { type: "DELETE" }),
        kv: pairJson(record),
        ...(previous !== null && { prev_kv: pairJson(previous) }),
      };
    },
  };
}

/** Writes an event's kind and its pair. */
function writeChange(record: KvRecord, into: Uint8Array, start: number): number {
  let at = start;
  if (record.isDeletion) {
    into[at++] = EVENT.type << 3;
    into[at++] = DELETE;
  }
  into[at] = tagOf(EVENT.kv);
  at = record.copyInto(into, writeVarint(into, at + 1, eventPairSize(record)));
  if (!record.isDeletion) return at;
  into[at] = MOD_REVISION << 3;
  return writeVarint(into, at + 1, record.modRevision);
}

function deletionBytes(record: KvRecord): Uint8Array {
  const bytes = newBytes(eventBodySize(record, null));
  writeChange(record, bytes, 0);
  return bytes;
}
