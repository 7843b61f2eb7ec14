// The common part of locks and elections, as in etcd's clientv3/concurrency. Each owner has a key under a
// shared prefix, attached to its lease. The keys form a queue in the order of their creation, and the owner
// of the first key has its turn. (session.go and key.go)

import { concatBytes, EMPTY_BYTES, utf8 } from "../../base/bytes.ts";
import { otherError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import {
  type KeyValue,
  type LeaseId,
  prefixEnd,
  type RangeRequest,
  rangeRequest,
  type ResponseOp,
} from "../../member/kv/requests.ts";
import { idToInt64 } from "../../member/wire/integers.ts";
import { type MemberAnswer, resultOf } from "./answers.ts";
import { ask, nextEvents, readPatiently, type RecipePart } from "./recipe.ts";

/** Time to live, in seconds, for an owner without its own lease. (concurrency's defaultSessionTTL) */
export const SESSION_TTL = 60;

/** etcd's error when the watch of a waiting owner ends. */
export const LOST_WATCH = otherError("lost watcher waiting for delete");

/** A lease for a client that has none. It is not renewed. */
export function* grantSession(): RecipePart<LeaseId> {
  const answer = yield* ask({ kind: "leaseGrant", id: "", ttl: SESSION_TTL });
  return resultOf(answer, "leaseGrant").id;
}

/**
 * Waits until no key under the prefix is older than the one created at `revision`. (waitDeletes)
 * @returns false when the watch was lost.
 */
export function* waitForTurn(prefix: Uint8Array, revision: Revision): RecipePart<boolean> {
  const justBefore: RangeRequest = {
    ...firstCreated(prefix),
    sortOrder: "descend",
    maxCreateRevision: revision - 1,
  };
  for (;;) {
    const answer = yield* readPatiently(justBefore);
    const { kvs, revision: readRevision } = resultOf(answer, "range");
    if (!kvs[0]) return true;
    // Each owner watches only the key before its own, so that a deletion wakes one owner and not all.
    yield { kind: "watch", key: kvs[0].key, rangeEnd: EMPTY_BYTES, startRevision: readRevision + 1 };
    for (let isGone = false; !isGone;) {
      const update = yield* nextEvents();
      if (!update) return false;
      isGone = update.events.some((event) => event.kind === "delete");
    }
  }
}

/**
 * Reads an owner's key after its wait. A lease that has expired meanwhile has taken the key with it, and the
 * owners behind it no longer wait for it.
 * @returns null if the key that was created at `revision` is gone.
 */
export function* confirmTurn(key: Uint8Array, revision: Revision): RecipePart<MemberAnswer | null> {
  const answer = yield* readPatiently(rangeRequest({ key }));
  const [own] = resultOf(answer, "range").kvs;
  return own?.createRevision === revision ? answer : null;
}

/** All keys of a lock or election begin with its name and a slash. */
export function prefixOf(name: Uint8Array): Uint8Array {
  return concatBytes([name, utf8("/")]);
}

/** An owner's key: the prefix and its lease in hex, as Go prints it. */
export function keyOf(prefix: Uint8Array, lease: LeaseId): Uint8Array {
  return concatBytes([prefix, utf8(idToInt64(lease).toString(16))]);
}

/** A range request for the first key that was created under the prefix. */
export function firstCreated(prefix: Uint8Array): RangeRequest {
  return rangeRequest({
    key: prefix,
    rangeEnd: prefixEnd(prefix),
    limit: 1,
    sortTarget: "create",
    sortOrder: "ascend",
  });
}

/** The first pair of a range inside a transaction. */
export function firstOf(response: ResponseOp | undefined): KeyValue | undefined {
  return response?.kind === "range" ? response.kvs[0] : undefined;
}
