// The size of the database, and whether a request still fits into its quota. (etcdserver/quota.go)
//
// etcd keeps its keys in one file. The file grows with use, reuses the space that compaction frees, and
// shrinks only when it is defragmented; the quota applies to the size of the file. Flotilla has no such file,
// but operators compact, defragment and disarm by these numbers. The size is therefore kept as etcd's file
// would have it: the largest size in use since the last defragmentation. A start finds it again by replaying the
// log. A snapshot holds no free space, so a peak from before the snapshot that a member loads is forgotten.

import type { KvStore } from "../kv/kv_store.ts";
import type { RequestOp } from "../kv/requests.ts";
import { predates } from "../behaviour.ts";
import type { MemberOptions } from "../options.ts";
import type { LogRequest } from "../wire/request_codec.ts";

/** etcd's estimates of what a key and a lease cost beside their bytes. */
const KEY_OVERHEAD_BYTES = 256;
const LEASE_OVERHEAD_BYTES = 64;

export class BackendQuota {
  /** Only in old runs: compacted history counts until it is removed. */
  readonly #countsHistory: boolean;
  #fileBytes: number;

  constructor(options: Pick<MemberOptions, "behaviour">, fileBytes: number) {
    this.#fileBytes = fileBytes;
    this.#countsHistory = predates(options, "sizeFollowsLog");
  }

  /** Size of the database file. */
  get fileBytes(): number {
    return this.#fileBytes;
  }

  /** The part of the file that is in use. */
  inUseBytes(kv: KvStore): number {
    return this.#countsHistory ? kv.heldBytes : kv.sizeBytes;
  }

  /** Call this whenever the store may have grown. */
  onStoreChanged(kv: KvStore): void {
    this.growTo(this.inUseBytes(kv));
  }

  /** Call this with the largest size in use among entries that were applied before this object existed. */
  onReplayed(peakBytes: number): void {
    if (!this.#countsHistory) this.growTo(peakBytes);
  }

  /** In etcd, the leader's snapshot replaces the whole file. */
  onStoreReplaced(kv: KvStore): void {
    if (this.#countsHistory) this.onStoreChanged(kv);
    else this.defragment(kv);
  }

  growTo(bytes: number): void {
    this.#fileBytes = Math.max(this.#fileBytes, bytes);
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
