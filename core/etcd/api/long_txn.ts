// Decodes very large transactions incrementally. With nesting, one request can hold hundreds of thousands of
// operations, so the host decodes, validates and encodes it for the log in steps, before the member gets it.

import { type JsonObject, type JsonValue, toBinary } from "@bufbuild/protobuf";
import type { EtcdError } from "../../base/etcd_error.ts";
import { Pace, type Steps, withoutSteps } from "../../base/steps.ts";
import { findOverlaps } from "../../member/kv/kv_checks.ts";
import type { Compare, RequestOp, TxnRequest } from "../../member/kv/requests.ts";
import { TxnRequestSchema } from "../../member/wire/gen/rpc_pb.ts";
import { messageFromJson } from "../../member/wire/json_reading.ts";
import type { Malformed } from "../../member/wire/malformed.ts";
import { ProtoReader } from "../../member/wire/proto_cursor.ts";
import {
  isLongTxn,
  NESTED_DEPTH_MAX,
  readLongTxn,
  readTxn,
  writeLongTxn,
} from "../../member/wire/write_codec.ts";
import type { DecodedRequest } from "./unary_method.ts";

/** JSON operations decoded per step, which takes a few milliseconds. */
const STEP_OPS = 512;
/** Operations are decoded in batches of this size, for speed. */
const BATCH_OPS = 64;

/** Null for a transaction with few operations. */
export function readTxnInSteps(bytes: Uint8Array): Steps<DecodedRequest> | null {
  return isLongTxn(bytes) ? prepared(readLongTxn(bytes)) : null;
}

/**
 * Decodes a JSON transaction in steps.
 * @param readAtOnce the fallback for invalid input, which produces the error.
 */
export function* readTxnJsonInSteps(
  json: JsonValue,
  readAtOnce: () => DecodedRequest,
): Steps<DecodedRequest> {
  const request = yield* txnFromJson(json, new Pace(STEP_OPS), 0);
  return request === null ? readAtOnce() : yield* prepared(withoutSteps(request));
}

function* prepared(reading: Steps<TxnRequest | EtcdError | Malformed>): Steps<DecodedRequest> {
  const request = yield* reading;
  if (request.kind === "malformed") return request;
  if (request.kind === "txn") {
    yield* findOverlaps(request);
    yield* writeLongTxn(request);
  }
  return { kind: "read", request };
}

/** Null for anything but a valid transaction. */
function* txnFromJson(json: JsonValue, pace: Pace, depth: number): Steps<TxnRequest | null> {
  if (!isObject(json) || depth > NESTED_DEPTH_MAX) return null;
  const compare: Compare[] = [], success: RequestOp[] = [], failure: RequestOp[] = [];
  for (const branch of ["compare", "success", "failure"] as const) {
    const items = json[branch] ?? [];
    if (!Array.isArray(items)) return null;
    for (let at = 0; at < items.length;) {
      const nested = nestedIn(items[at]!);
      if (nested !== null && branch !== "compare") {
        const txn = yield* txnFromJson(nested, pace, depth + 1);
        if (txn === null) return null;
        (branch === "success" ? success : failure).push(txn);
        at += 1;
      } else {
        const from = at++;
        while (at < items.length && at < from + BATCH_OPS && nestedIn(items[at]!) === null) at += 1;
        const run = batchFromJson({ [branch]: items.slice(from, at) });
        if (run === null) return null;
        compare.push(...run.compare);
        success.push(...run.success);
        failure.push(...run.failure);
        pace.spend(at - from);
      }
      if (pace.spend(1)) yield* pace.rest();
    }
  }
  return { kind: "txn", compare, success, failure };
}

function isObject(json: JsonValue): json is JsonObject {
  return typeof json === "object" && json !== null && !Array.isArray(json);
}

/** Returns the nested transaction if the operation consists of one, otherwise null. */
function nestedIn(op: JsonValue): JsonValue | null {
  if (!isObject(op)) return null;
  const nested = op["request_txn"] ?? op["requestTxn"] ?? null;
  return nested !== null && Object.keys(op).length === 1 ? nested : null;
}

function batchFromJson(json: JsonObject): TxnRequest | null {
  try {
    const message = toBinary(TxnRequestSchema, messageFromJson(TxnRequestSchema, json));
    const run = readTxn(new ProtoReader(message));
    return run.kind === "txn" ? run : null;
  } catch {
    // The caller decodes the whole request again to get the error message.
    return null;
  }
}
