// Applies the requests of the replicated log to the store's tables.

import { assert, unreachable } from "../../base/assert.ts";
import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import { Pace, type Steps } from "../../base/steps.ts";
import type { Changes } from "./changes.ts";
import { compactSome } from "./compaction.ts";
import { STEP_KEYS } from "./range_reader.ts";
import type {
  CompactRequest,
  CompactResponse,
  KvWriteRequest,
  KvWriteResponse,
  LeaseGrantRequest,
  LeaseGrantResponse,
  LeaseRevokeRequest,
  LeaseRevokeResponse,
  PutRequest,
  TxnRequest,
} from "./requests.ts";
import { captureTables, type KvTables, restoreTables } from "./tables.ts";
import { countKeys, decideTxn, type KeyOp, mayFailHalfway, performTxn, refusalOfOps } from "./txn.ts";
import { WriteTxn } from "./write_txn.ts";

/**
 * Records that one step of a compaction looks at, and up to a page more, in runs that predate
 * `compactsInBackground`. Their hashes depend on it. A new member sets its own limit.
 */
const OLD_RUNS_STEP_RECORDS = 3_000;

/** A request that reads or changes at least this many keys is applied in steps. */
export const LONG_KEY_COUNT = 4_096;

/** The result of applying a request. */
export interface Applied {
  readonly response: KvWriteResponse | EtcdError;
  /** The changes, all at the store's new revision; null when nothing changed. */
  readonly changes: Changes | null;
}

/** Number of operations by kind. (etcd's mvcc metrics: put_total, …) */
export interface KvFigures {
  putCount: number;
  deleteCount: number;
  rangeCount: number;
  /** Transactions with more than one operation. */
  txnCount: number;
}

/** What a request is applied to. */
export interface Store {
  tables: KvTables;
  figures: KvFigures;
  /** Replaces `OLD_RUNS_STEP_RECORDS`. */
  compactionStepRecords?: number;
}

/** Number of keys that a request reads or changes, up to `LONG_KEY_COUNT`. */
export function keyCountOf({ index, leases, compaction }: KvTables, request: KvWriteRequest): number {
  switch (request.kind) {
    case "deleteRange":
    case "txn":
      return countKeys(index, request, LONG_KEY_COUNT);
    case "leaseRevoke":
      return leases.keysOf(request.id, LONG_KEY_COUNT).length;
    case "compact":
      return compaction !== null ? LONG_KEY_COUNT : 1;
    default:
      return 1;
  }
}

export function* applyRequest(store: Store, request: KvWriteRequest): Steps<Applied> {
  switch (request.kind) {
    case "put":
      return applyPut(store, request);
    case "deleteRange":
      return yield* inTxn(store, (write) => write.deleteRange(request));
    case "txn":
      return yield* applyTxn(store, request);
    case "compact":
      return { response: yield* compact(store, request), changes: null };
    case "leaseGrant":
      return { response: grantLease(store, request), changes: null };
    case "leaseRevoke":
      return yield* revokeLease(store, request);
    default:
      return unreachable(request);
  }
}

export function applyPut(store: Store, request: PutRequest): Applied {
  if (request.lease !== "" && !store.tables.leases.has(request.lease)) {
    return { response: ETCD_ERRORS.leaseNotFound, changes: null };
  }
  const write = new WriteTxn(store.tables);
  const response = write.put(request);
  return { response, changes: finish(store, write, response) };
}

export function* applyTxn(
  store: Store,
  request: TxnRequest,
  pace: Pace = new Pace(STEP_KEYS),
): Steps<Applied> {
  const ops: KeyOp[] = [];
  const decided = yield* decideTxn(store.tables, request, ops, pace);
  const refusal = yield* refusalOfOps(store.tables, ops, pace);
  if (refusal !== null) return { response: refusal, changes: null };

  const before = mayFailHalfway(ops) ? captureTables(store.tables) : null;
  const { response, changes } = yield* inTxn(store, (write) => performTxn(write, decided, pace), pace);
  if (!isEtcdError(response)) return { response: { ...response, revision: store.tables.revision }, changes };
  assert(before !== null, () => `a transaction failed half way: ${response.message}`);
  store.tables = restoreTables(before);
  return { response, changes: null };
}

function* revokeLease(store: Store, request: LeaseRevokeRequest): Steps<Applied> {
  if (!store.tables.leases.has(request.id)) return { response: ETCD_ERRORS.leaseNotFound, changes: null };
  return yield* inTxn(store, function* (write): Steps<LeaseRevokeResponse> {
    yield* write.revokeLease(request.id);
    return { kind: "leaseRevoke", revision: write.revision };
  });
}

/** Runs one write transaction. Its changes, if there are any, become the next revision. */
function* inTxn<T extends KvWriteResponse | EtcdError>(
  store: Store,
  work: (write: WriteTxn) => Steps<T>,
  pace?: Pace,
): Steps<{ response: T; changes: Changes | null }> {
  const write = new WriteTxn(store.tables, pace);
  const response = yield* work(write);
  return { response, changes: finish(store, write, response) };
}

/** @returns the changes, or null when there are none. */
function finish(store: Store, write: WriteTxn, response: KvWriteResponse | EtcdError): Changes | null {
  count(store, write);
  const { changes } = write;
  if (isEtcdError(response) || changes.count === 0) return null;
  store.tables = { ...store.tables, revision: write.revision };
  return changes;
}

function count(store: Store, { counts: { puts, deletes, ranges } }: WriteTxn): void {
  store.figures.putCount += puts;
  store.figures.deleteCount += deletes;
  store.figures.rangeCount += ranges;
  if (puts + deletes + ranges > 1) store.figures.txnCount += 1;
}

/** Clients see the whole effect at once; the history is removed in steps. */
function* compact(store: Store, request: CompactRequest): Steps<CompactResponse | EtcdError> {
  if (request.revision <= store.tables.compactRevision) return ETCD_ERRORS.compacted;
  if (request.revision > store.tables.revision) return ETCD_ERRORS.futureRevision;

  // The history of an earlier compaction goes first.
  while (store.tables.compaction !== null) {
    store.tables = compactOn(store);
    yield;
  }
  const { log } = store.tables;
  const end = Math.min(log.endOf(request.revision), log.newestNumber + 1);
  const deletionsFrom = request.keepsDeletions ? Math.min(log.endOf(request.revision - 1), end) : end;
  const compaction = { next: 0, end, deletionsFrom };
  log.beginCompaction(compaction);
  store.tables = { ...store.tables, compactRevision: request.revision, compaction };
  store.tables = compactOn(store);
  return { kind: "compact", revision: store.tables.revision };
}

function grantLease(store: Store, request: LeaseGrantRequest): LeaseGrantResponse | EtcdError {
  const lease = store.tables.leases.grant(request.id, request.ttl);
  if ("kind" in lease) return lease;
  return { kind: "leaseGrant", revision: store.tables.revision, id: lease.id, ttl: lease.grantedTtl };
}

/** Removes some more of the compacted history. */
export function compactOn({ tables, compactionStepRecords = OLD_RUNS_STEP_RECORDS }: Store): KvTables {
  return compactSome(tables, compactionStepRecords);
}
