// The size of the database, and whether a request still fits into its quota. (etcdserver/quota.go)
//
// etcd keeps its keys in one file. The file grows with use, reuses the space that compaction frees, and
// shrinks only when it is defragmented; the quota applies to the size of the file. Flotilla has no such file,
// but operators compact, defragment and disarm by these numbers. The size is therefore kept as etcd's file
// would have it: the largest size in use since the last defragmentation. A start finds it again by replaying the
// log. A snapshot holds no free space, so a peak from before the snapshot that a member loads is forgotten.

import type { KvStore } from "../kv/kv_store.ts";
import type { RequestOp } from "../kv/requests.ts";
import type { LogRequest } from "../wire/request_codec.ts";

/** etcd's estimates of what a key and a lease cost beside their bytes. */
const KEY_OVERHEAD_BYTES = 256;
const LEASE_OVERHEAD_BYTES = 64;

export class BackendQuota {
  readonly #followsLog: boolean;
  #fileBytes: number;

  /** @param followsLog the member's option `sizeFollowsLog`. */
  constructor(fileBytes = 0, followsLog = false) {
    this.#fileBytes = fileBytes;
    this.#followsLog = followsLog;
  }

  /** Size of the database file. */
  get fileBytes(): number {
    return this.#fileBytes;
  }

  /** The part of the file that is in use. */
  inUseBytes(kv: KvStore): number {
    return this.#followsLog ? kv.sizeBytes : kv.heldBytes;
  }

  /** Call this whenever the store may have grown. */
  onStoreChanged(kv: KvStore): void {
    this.#fileBytes = Math.max(this.#fileBytes, this.inUseBytes(kv));
  }

  /** Call this with the largest size in use among entries that were applied before this object existed. */
  onReplayed(peakBytes: number): void {
    if (this.#followsLog) this.#fileBytes = Math.max(this.#fileBytes, peakBytes);
  }

  /** In etcd, the leader's snapshot replaces the whole file. */
  onStoreReplaced(kv: KvStore): void {
    if (this.#followsLog) this.defragment(kv);
    else this.onStoreChanged(kv);
  }

  defragment(kv: KvStore): void {
    this.#fileBytes = this.inUseBytes(kv);
  }

  /** @param quotaBytes 0 or less: no limit. */
  hasRoomFor(costBytes: number, quotaBytes: number): boolean {
    return quotaBytes <= 0 || costBytes === 0 || this.#fileBytes + costBytes < quotaBytes;
  }
}

/**
 * Bytes that a request may add to the file. 0 for requests that add nothing, such as deletions and
 * compactions.
 * @param countsNested etcd counts the puts of nested transactions only since 3.5.33, 3.6.14 and 3.7.1.
 */
export function costOf(request: LogRequest | RequestOp, countsNested = false): number {
  switch (request.kind) {
    case "put":
      return KEY_OVERHEAD_BYTES + request.key.length + request.value.length;
    case "txn": {
      const [success = 0, failure = 0] = [request.success, request.failure].map((ops) =>
        ops.reduce((sum, op) => sum + (op.kind === "put" || countsNested ? costOf(op, countsNested) : 0), 0)
      );
      return Math.max(success, failure);
    }
    case "leaseGrant":
      return LEASE_OVERHEAD_BYTES;
    default:
      return 0;
  }
}
