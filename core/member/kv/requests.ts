// The requests and responses of the key-value store: etcd's KV and Lease messages (etcdserverpb/rpc.proto)
// without their wire form.
//
// Bytes are shared and not copied, so neither callers nor the store may change them.

import { EMPTY_BYTES } from "../../base/bytes.ts";
import type { Revision } from "../../base/ids.ts";

/** A lease's id as 16 lowercase hex digits (the int64's two's complement); "" for no lease. */
export type LeaseId = string;

/** The range end for every key from `key` on. An empty range end means the single key. */
export const FROM_KEY_END: Uint8Array = new Uint8Array([0]);

/** One version of one key. (mvccpb.KeyValue) */
export interface KeyValue {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The revision that last created the key. */
  readonly createRevision: Revision;
  /** The revision that wrote this version. */
  readonly modRevision: Revision;
  /** 1 after the key's creation, +1 with each put. A deletion resets it. */
  readonly version: number;
  readonly lease: LeaseId;
}

export type SortOrder = "none" | "ascend" | "descend";
export type SortTarget = "key" | "version" | "create" | "mod" | "value";

export interface RangeRequest {
  readonly kind: "range";
  readonly key: Uint8Array;
  /** Exclusive. Empty: the single key. `FROM_KEY_END`: every key from `key` on. */
  readonly rangeEnd: Uint8Array;
  /** Largest number of pairs in the response; 0 for all. */
  readonly limit: number;
  /** The revision to read at; 0 or less for the present one. */
  readonly revision: Revision;
  readonly sortOrder: SortOrder;
  readonly sortTarget: SortTarget;
  /** Answered from the member's own state, without asking the cluster. */
  readonly serializable: boolean;
  readonly keysOnly: boolean;
  readonly countOnly: boolean;
  /**
   * These four exclude pairs from the response, but not from `count`. 0 for no bound; both ends are
   * inclusive.
   */
  readonly minModRevision: Revision;
  readonly maxModRevision: Revision;
  readonly minCreateRevision: Revision;
  readonly maxCreateRevision: Revision;
}

export interface PutRequest {
  readonly kind: "put";
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly lease: LeaseId;
  readonly prevKv: boolean;
  /** Keep the key's present value; the key must exist. */
  readonly ignoreValue: boolean;
  /** Keep the key's present lease; the key must exist. */
  readonly ignoreLease: boolean;
}

export interface DeleteRangeRequest {
  readonly kind: "deleteRange";
  readonly key: Uint8Array;
  /** As in `RangeRequest`. */
  readonly rangeEnd: Uint8Array;
  readonly prevKv: boolean;
}

export type CompareTarget =
  | { readonly kind: "version" | "create" | "mod"; readonly value: number }
  | { readonly kind: "value"; readonly value: Uint8Array }
  | { readonly kind: "lease"; readonly value: LeaseId };

export type CompareResult = "equal" | "greater" | "less" | "notEqual";

/** True when every key of the range satisfies "key's target `result` value". */
export interface Compare {
  readonly target: CompareTarget;
  readonly result: CompareResult;
  readonly key: Uint8Array;
  /** As in `RangeRequest`. */
  readonly rangeEnd: Uint8Array;
}

export type RequestOp = RangeRequest | PutRequest | DeleteRangeRequest | TxnRequest;

export interface TxnRequest {
  readonly kind: "txn";
  readonly compare: readonly Compare[];
  readonly success: readonly RequestOp[];
  readonly failure: readonly RequestOp[];
}

export interface CompactRequest {
  readonly kind: "compact";
  readonly revision: Revision;
  /** Respond only after the space is freed. This store always does. */
  readonly physical: boolean;
  /**
   * Deletions at this revision itself stay, so that a watch which begins there gets them. (etcd since 3.5.16)
   * It is not sent: each member sets it when it applies the entry.
   */
  readonly keepsDeletions?: boolean;
}

export interface LeaseGrantRequest {
  readonly kind: "leaseGrant";
  /** Chosen by the client, or by its member before consensus; never "" here. */
  readonly id: LeaseId;
  /** Seconds to live. The client's member raises it to the minimum before consensus. */
  readonly ttl: number;
}

export interface LeaseRevokeRequest {
  readonly kind: "leaseRevoke";
  readonly id: LeaseId;
}

/** The requests that go through the log and change the store. */
export type KvWriteRequest =
  | PutRequest
  | DeleteRangeRequest
  | TxnRequest
  | CompactRequest
  | LeaseGrantRequest
  | LeaseRevokeRequest;

/** In every response, `revision` is what etcd sets in the header of that (sub-)response. */
export interface RangeResponse {
  readonly kind: "range";
  readonly revision: Revision;
  readonly kvs: readonly KeyValue[];
  /** True when `limit` excluded pairs. */
  readonly more: boolean;
  /** Number of keys in the range at that revision, independent of `limit` and the min/max bounds. */
  readonly count: number;
}

export interface PutResponse {
  readonly kind: "put";
  readonly revision: Revision;
  /** The previous pair, if it was requested and exists. */
  readonly prevKv: KeyValue | null;
}

export interface DeleteRangeResponse {
  readonly kind: "deleteRange";
  readonly revision: Revision;
  readonly deleted: number;
  /** The previous pairs, if they were requested. */
  readonly prevKvs: readonly KeyValue[];
}

export type ResponseOp = RangeResponse | PutResponse | DeleteRangeResponse | TxnResponse;

export interface TxnResponse {
  readonly kind: "txn";
  /** etcd leaves the header of a nested transaction empty: then it is 0. */
  readonly revision: Revision;
  readonly succeeded: boolean;
  /** One for each operation of the chosen branch, in order. */
  readonly responses: readonly ResponseOp[];
}

export interface CompactResponse {
  readonly kind: "compact";
  readonly revision: Revision;
}

export interface LeaseGrantResponse {
  readonly kind: "leaseGrant";
  readonly revision: Revision;
  readonly id: LeaseId;
  /** Seconds granted. */
  readonly ttl: number;
}

export interface LeaseRevokeResponse {
  readonly kind: "leaseRevoke";
  readonly revision: Revision;
}

export type KvWriteResponse =
  | PutResponse
  | DeleteRangeResponse
  | TxnResponse
  | CompactResponse
  | LeaseGrantResponse
  | LeaseRevokeResponse;

/**
 * One change, as a watch reports it. For a deletion, `kv` has only the key and the revision of the deletion.
 * (mvccpb.Event)
 */
export interface KvEvent {
  readonly kind: "put" | "delete";
  readonly kv: KeyValue;
}

type WithKey<T extends { readonly key: Uint8Array }> = Partial<Omit<T, "kind">> & {
  readonly key: Uint8Array;
};

/** A range request for one key at the present revision, with these `fields` changed. */
export function rangeRequest(fields: WithKey<RangeRequest>): RangeRequest {
  // A spread after the defaults would be shorter, but takes several times as long.
  return {
    kind: "range",
    key: fields.key,
    rangeEnd: fields.rangeEnd ?? EMPTY_BYTES,
    limit: fields.limit ?? 0,
    revision: fields.revision ?? 0,
    sortOrder: fields.sortOrder ?? "none",
    sortTarget: fields.sortTarget ?? "key",
    serializable: fields.serializable ?? false,
    keysOnly: fields.keysOnly ?? false,
    countOnly: fields.countOnly ?? false,
    minModRevision: fields.minModRevision ?? 0,
    maxModRevision: fields.maxModRevision ?? 0,
    minCreateRevision: fields.minCreateRevision ?? 0,
    maxCreateRevision: fields.maxCreateRevision ?? 0,
  };
}

/** A put of an empty value, with these `fields` changed. */
export function putRequest(fields: WithKey<PutRequest>): PutRequest {
  return {
    kind: "put",
    key: fields.key,
    value: fields.value ?? EMPTY_BYTES,
    lease: fields.lease ?? "",
    prevKv: fields.prevKv ?? false,
    ignoreValue: fields.ignoreValue ?? false,
    ignoreLease: fields.ignoreLease ?? false,
  };
}

/** A deletion of one key, with these `fields` changed. */
export function deleteRangeRequest(fields: WithKey<DeleteRangeRequest>): DeleteRangeRequest {
  return { kind: "deleteRange", rangeEnd: EMPTY_BYTES, prevKv: false, ...fields };
}

/** A transaction. Missing lists are empty. */
export function txnRequest(fields: Partial<Omit<TxnRequest, "kind">>): TxnRequest {
  return { kind: "txn", compare: [], success: [], failure: [], ...fields };
}

/** A comparison of one key for equality, with these `fields` changed. */
export function compare(
  fields: Partial<Compare> & { readonly key: Uint8Array; readonly target: CompareTarget },
): Compare {
  return { result: "equal", rangeEnd: EMPTY_BYTES, ...fields };
}

/**
 * True when the transaction can be answered without the log. A nested one never counts as read-only.
 * (etcdserver: isTxnReadonly)
 */
export function isReadOnlyTxn(txn: TxnRequest): boolean {
  return txn.success.every((op) => op.kind === "range") && txn.failure.every((op) => op.kind === "range");
}

/** True when a read-only transaction may be answered from the member's own state. (isTxnSerializable) */
export function isSerializableTxn(txn: TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every((op) => op.kind === "range" && op.serializable);
}

/** The exclusive end of the range of all keys that start with `prefix`. (clientv3.GetPrefixRangeEnd) */
export function prefixEnd(prefix: Uint8Array): Uint8Array {
  // Scripts are not type-checked, and a string would silently select every later key.
  if (typeof prefix === "string") throw new TypeError("prefixEnd needs bytes: use utf8(prefix)");
  for (let i = prefix.length - 1; i >= 0; i--) {
    if (prefix[i]! === 0xff) continue;
    const end = prefix.slice(0, i + 1);
    end[i] = prefix[i]! + 1;
    return end;
  }
  // No key sorts after those with a prefix of 0xff bytes only, and every key has the empty prefix.
  return FROM_KEY_END;
}
