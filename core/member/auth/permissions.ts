// Checks which permissions a request on keys needs. (etcdserver/apply_auth.go)

import { compareBytes, EMPTY_BYTES } from "../../base/bytes.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { KvStore } from "../kv/kv_store.ts";
import type { AttachedKeys } from "../kv/lease_store.ts";
import {
  type KvWriteRequest,
  type LeaseId,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from "../kv/requests.ts";
import type { AuthStore } from "./auth_store.ts";
import type { AuthInfo, Permission } from "./requests.ts";

/**
 * Returns the error if this user may not make the request, or null.
 *
 * @param isCommitted true for a log entry. A committed transaction gets only the checks of etcd 3.4.23,
 * because all members must reach the same result, even when they replay an old log. The other checks run
 * before it is proposed.
 */
export function refusalOfKeys(
  auth: AuthStore,
  info: AuthInfo,
  request: RangeRequest | KvWriteRequest,
  leaseKeys: (lease: LeaseId) => AttachedKeys,
  isCommitted = false,
): EtcdError | null {
  if (!auth.enabled) return null;
  switch (request.kind) {
    case "range":
    case "deleteRange":
    case "put":
      return refusalOfOp({ auth, info, leaseKeys }, request);
    case "txn":
      return refusalOfTxn({ auth, info, leaseKeys }, isCommitted ? committedPart(request) : request);
    case "leaseRevoke":
      return refusalOfLease(auth, info, leaseKeys(request.id));
    case "leaseGrant":
    case "compact":
      return null;
  }
}

/** The error if this user may not see which keys a lease has, or null. Call this with authentication on. */
export function refusalOfLeaseKeys(
  auth: AuthStore,
  info: AuthInfo,
  attached: AttachedKeys,
): EtcdError | null {
  if (info.username === "") return ETCD_ERRORS.userEmpty;
  return refusalOfAll(attached, (key, rangeEnd) => auth.refusalOfRead(info, key, rangeEnd));
}

/** Listing leases needs read permission for every key that has one. */
export function refusalOfLeaseList(
  auth: AuthStore,
  info: AuthInfo,
  store: Pick<KvStore, "leases" | "attachedKeys">,
): EtcdError | null {
  if (auth.refusalOfAdmin(info) === null) return null;
  return firstRefusal(store.leases(), ({ id }) => refusalOfLeaseKeys(auth, info, store.attachedKeys(id)));
}

/** Whether a permission covers any key. etcd refuses to grant the others since 3.4.25. */
export function isValidRange({ key, rangeEnd }: Permission): boolean {
  const isOpenEnded = rangeEnd.length === 1 && rangeEnd[0] === 0;
  return key.length > 0 && (rangeEnd.length === 0 || isOpenEnded || compareBytes(key, rangeEnd) < 0);
}

function refusalOfLease(auth: AuthStore, info: AuthInfo, attached: AttachedKeys): EtcdError | null {
  return refusalOfAll(attached, (key, rangeEnd) => auth.refusalOfWrite(info, key, rangeEnd));
}

/**
 * Checks the enclosing range first. Most users have permission for all of it, which avoids a check per key.
 */
function refusalOfAll(
  attached: AttachedKeys,
  refusalOf: (key: Uint8Array, rangeEnd: Uint8Array) => EtcdError | null,
): EtcdError | null {
  const { range } = attached;
  if (range === null || refusalOf(range.key, range.rangeEnd) === null) return null;
  return firstRefusal(attached.keys, (key) => refusalOf(key, EMPTY_BYTES));
}

interface Requester {
  readonly auth: AuthStore;
  readonly info: AuthInfo;
  readonly leaseKeys: (lease: LeaseId) => AttachedKeys;
}

function refusalOfTxn(requester: Requester, txn: TxnRequest): EtcdError | null {
  const { auth, info } = requester;
  return firstRefusal(txn.compare, ({ key, rangeEnd }) => auth.refusalOfRead(info, key, rangeEnd)) ??
    firstRefusal([...txn.success, ...txn.failure], (op) => refusalOfOp(requester, op));
}

function refusalOfOp(requester: Requester, op: RequestOp): EtcdError | null {
  const { auth, info, leaseKeys } = requester;
  switch (op.kind) {
    case "range":
      return auth.refusalOfRead(info, op.key, op.rangeEnd);
    case "put":
      return auth.refusalOfWrite(info, op.key, EMPTY_BYTES) ??
        // Without write permission for the keys that the lease has already, the user could not revoke it
        // either.
        (refusalOfLease(auth, info, leaseKeys(op.lease))) ??
        (op.prevKv ? auth.refusalOfRead(info, op.key, EMPTY_BYTES) : null);
    case "deleteRange":
      return (op.prevKv ? auth.refusalOfRead(info, op.key, op.rangeEnd) : null) ??
        auth.refusalOfWrite(info, op.key, op.rangeEnd);
    case "txn":
      return refusalOfTxn(requester, op);
  }
}

/**
 * The part of a transaction that is checked at apply time: no nested transactions, and no `prevKv` or lease
 * in puts.
 */
function committedPart(txn: TxnRequest): TxnRequest {
  if (!needsCheckBeforeLog(txn)) return txn;
  const plain = (op: RequestOp): readonly RequestOp[] =>
    op.kind === "txn" ? [] : op.kind === "put" ? [{ ...op, prevKv: false, lease: "" }] : [op];
  return { ...txn, success: txn.success.flatMap(plain), failure: txn.failure.flatMap(plain) };
}

/** Whether it needs permissions that are not checked once it is in the log. (CVE-2026-44283) */
export function needsCheckBeforeLog({ success, failure }: TxnRequest): boolean {
  const needsMore = (op: RequestOp) =>
    op.kind === "txn" || (op.kind === "put" && (op.prevKv || op.lease !== ""));
  return success.some(needsMore) || failure.some(needsMore);
}

function firstRefusal<T>(items: readonly T[], refusalOf: (item: T) => EtcdError | null): EtcdError | null {
  for (const item of items) {
    const refusal = refusalOf(item);
    if (refusal !== null) return refusal;
  }
  return null;
}
