// Checks the clients' history for linearizability, key by key. Loaded together with the drawer that shows it.

import { toHex, utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { kvModel, type KvOperation, kvOperations } from "#core/cluster/verification/kv_model.ts";
import { checkLinearizable } from "#core/cluster/verification/linearizability.ts";
import { keyTextOf } from "#core/member/kv/key_text.ts";
import type { KeyValue, RangeResponse, RequestOp } from "#core/member/kv/requests.ts";
import type { ClientRequestRecord } from "./moment.ts";

export type KeyVerdict =
  /** `order`: request ids in one order in which every response is correct. */
  | { readonly kind: "linearizable"; readonly order: readonly number[] }
  | { readonly kind: "violation"; readonly requestId: number; readonly order: readonly number[] }
  /** Only serializable reads violate linearizability. `order` explains all other responses. */
  | { readonly kind: "stale"; readonly reads: readonly StaleRead[]; readonly order: readonly number[] }
  | { readonly kind: "unknown"; readonly why: "middle" | "many" | Unmodelled };

/** What can change a key in ways that the check of one key does not cover. */
type Unmodelled = "txn" | "range" | "lease" | "keptValue";

/** A serializable read that missed a change which a client had already observed before the read began. */
export interface StaleRead {
  readonly read: ClientRequestRecord;
  /** An acknowledged write, or a read of the newer value. */
  readonly missed: ClientRequestRecord;
}

/** Limit of search steps for one key: takes well under one frame. */
const STEPS_MAX = 40_000;
/**
 * Limit of operations checked for one key. With more, the check begins at the earliest read among the newest
 * ones.
 */
const CHECKED_OPERATIONS_MAX = 200;

/** The keys that single-key operations use, newest first. */
export function keysOf(operations: readonly ClientRequestRecord[]): readonly string[] {
  const keys = new Set<string>();
  for (let at = operations.length - 1; at >= 0; at--) {
    const key = keyOf(operations[at]!);
    if (key !== null) keys.add(key);
  }
  return [...keys];
}

/** The single key of a put, a deletion or a read; null for everything else. */
export function keyOf({ request }: ClientRequestRecord): string | null {
  switch (request.kind) {
    case "put":
      return decodeKey(request.key);
    case "range":
    case "deleteRange":
      return request.rangeEnd.length === 0 ? decodeKey(request.key) : null;
    default:
      return null;
  }
}

/**
 * Whether the responses about one key are linearizable.
 * @param operations every operation of the history, in order of invocation.
 * @param baseline the keys before it; "empty" for a cluster that began here, null when unknown.
 */
export function checkKey(
  key: string,
  operations: readonly ClientRequestRecord[],
  baseline: RangeResponse | "empty" | null,
  isCut: boolean,
): KeyVerdict {
  const reads = staleReads(operations.filter((operation) => keyOf(operation) === key));
  const stale = new Set(reads.map(({ read }) => read.requestId));
  // Serializable reads guarantee less, but are checked as if they were linearizable.
  const others = operations.filter(({ requestId }) => !stale.has(requestId)).map((operation) =>
    operation.request.kind === "range"
      ? { ...operation, request: { ...operation.request, serializable: false } }
      : operation
  );
  const verdict = checkOperations(key, others, baseline, isCut);
  if (reads.length === 0 || verdict.kind === "violation") return verdict;
  return { kind: "stale", reads, order: verdict.kind === "linearizable" ? verdict.order : [] };
}

/** @param operations must all use the same key. */
function staleReads(operations: readonly ClientRequestRecord[]): readonly StaleRead[] {
  const answered = operations.filter(({ outcome }) => outcome === "ok");
  const byReturn = answered.toSorted((a, b) => a.returnedAt! - b.returnedAt!);
  let newest: ClientRequestRecord | null = null;
  let at = 0;
  return answered.flatMap((read) => {
    for (; at < byReturn.length && byReturn[at]!.returnedAt! < read.invokedAt; at++) {
      if (observedRevision(byReturn[at]!) > (newest === null ? 0 : observedRevision(newest))) {
        newest = byReturn[at]!;
      }
    }
    const { request } = read;
    const isSerializable = request.kind === "range" && request.serializable && request.revision === 0;
    return isSerializable && newest !== null && revisionOf(read)! < observedRevision(newest)
      ? [{ read, missed: newest }]
      : [];
  });
}

/** The revision of the key's change that an answer shows; 0 when it shows none. */
function observedRevision({ response }: ClientRequestRecord): number {
  const result = response === null || isEtcdError(response) ? null : response.result;
  if (result?.kind === "range") return result.kvs[0]?.modRevision ?? 0;
  return result?.kind === "put" || (result?.kind === "deleteRange" && result.deleted > 0)
    ? result.revision
    : 0;
}

function checkOperations(
  key: string,
  operations: readonly ClientRequestRecord[],
  baseline: RangeResponse | "empty" | null,
  isCut: boolean,
): Exclude<KeyVerdict, { readonly kind: "stale" }> {
  const own = operations.filter((operation) => keyOf(operation) === key);
  const known = baseline === "empty" ? null : baseline?.kvs.find((kv) => decodeKey(kv.key) === key) ?? null;
  const [why] = operations.flatMap(({ request, outcome }) =>
    outcome === "failed" ? [] : unmodelledIn(request, key) ?? []
  );
  if (why !== undefined) return { kind: "unknown", why };
  // Its lease may be older than the history.
  const isLeased = (kv: KeyValue | null | undefined) => Boolean(kv?.lease);
  const results = own.map(({ response }) =>
    response === null || isEtcdError(response) ? null : response.result
  );
  if (isLeased(known) || results.some((result) => result?.kind === "range" && isLeased(result.kvs[0]))) {
    return { kind: "unknown", why: "lease" };
  }
  let start = { state: stateOf(key, known), operations: own as readonly ClientRequestRecord[] };
  if (baseline === null || isCut || own.length > CHECKED_OPERATIONS_MAX) {
    const rebased = rebaseOnRead(key, own);
    if (rebased === null) {
      return { kind: "unknown", why: own.length > CHECKED_OPERATIONS_MAX ? "many" : "middle" };
    }
    start = rebased;
  }
  const checked = kvOperations(start.operations);
  const verdict = checkLinearizable({ ...kvModel, initial: start.state }, checked, STEPS_MAX);
  switch (verdict.kind) {
    case "linearizable":
      return { kind: "linearizable", order: verdict.order.map(idOf) };
    case "violation":
      return {
        kind: "violation",
        requestId: verdict.operation.requestId,
        order: verdict.orderWithout.map(idOf),
      };
    case "unknown":
      return { kind: "unknown", why: "many" };
  }
}

type KeyStates = typeof kvModel.initial;

/**
 * Begins the history at an answered linearizable read. The read returns the key as it was at its revision, so
 * every operation with a response at or before that revision had taken effect, and all other operations still
 * have to be checked.
 */
function rebaseOnRead(
  key: string,
  operations: readonly ClientRequestRecord[],
): { readonly state: KeyStates; readonly operations: readonly ClientRequestRecord[] } | null {
  const earliest = Math.max(0, operations.length - CHECKED_OPERATIONS_MAX);
  const read = operations.find(({ request, response }, at) =>
    at >= earliest && request.kind === "range" && !request.serializable && request.revision === 0 &&
    response !== null && !isEtcdError(response)
  );
  const revision = read === undefined ? null : revisionOf(read);
  if (read === undefined || revision === null) return null;
  const { response } = read;
  if (response === null || isEtcdError(response) || response.result.kind !== "range") return null;
  return {
    state: stateOf(key, response.result.kvs[0] ?? null),
    operations: operations.filter((operation) => {
      const own = revisionOf(operation);
      // A later read must not return to an older state.
      return own === null || own > revision || operation.invokedAt > read.returnedAt!;
    }),
  };
}

function revisionOf({ response }: ClientRequestRecord): number | null {
  if (response === null || isEtcdError(response)) return null;
  return "revision" in response.result ? response.result.revision : null;
}

function stateOf(key: string, kv: KeyValue | null): KeyStates {
  if (kv === null) return new Map();
  const { value, version, modRevision, createRevision } = kv;
  return new Map([[
    toHex(utf8(key)),
    { value: toHex(value), version, mod: modRevision, create: createRevision },
  ]]);
}

/** Null if the request cannot change this key, or the check covers how it does. */
function unmodelledIn(request: ClientRequestRecord["request"], key: string): Unmodelled | null {
  if (request.kind === "txn") return mayWrite(request, key) ? "txn" : null;
  if (request.kind === "deleteRange") {
    return request.rangeEnd.length > 0 && mayWrite(request, key) ? "range" : null;
  }
  if (request.kind !== "put" || !mayWrite(request, key)) return null;
  if (request.lease !== "" || request.ignoreLease) return "lease";
  return request.ignoreValue ? "keptValue" : null;
}

function mayWrite(op: RequestOp, key: string): boolean {
  if (op.kind === "txn") return [...op.success, ...op.failure].some((one) => mayWrite(one, key));
  if (op.kind === "range") return false;
  if (op.kind === "put" || op.rangeEnd.length === 0) return decodeKey(op.key) === key;
  const [text, from, end] = [keyTextOf(utf8(key)), keyTextOf(op.key), keyTextOf(op.rangeEnd)];
  // A key that is no text has lost its bytes, so any range may hold it.
  return key.includes("\ufffd") || (from <= text && (end === "\0" || text < end));
}

const decoder = new TextDecoder();
function decodeKey(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

function idOf({ requestId }: KvOperation): number {
  return requestId;
}
