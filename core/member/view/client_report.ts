// What a line of a member's live trace says about its clients. Every list has a limit, and what it leaves out is
// counted. Under authentication, a report has the counts alone. Keys have one character for each byte.

import type { LogIndex, Revision } from "../../base/ids.ts";
import type { LeaseEnd } from "../clients/store_observer.ts";
import type { KeySpan, KeyText } from "../kv/key_text.ts";
import type { LeaseId } from "../kv/requests.ts";

export const LISTED_COUNT_MAX = 24;
export const CHANGED_KEYS_MAX = 64;
/** Keys are cut to this length. A watch is listed only if its ends are shorter, so cut keys still compare right. */
export const KEY_BYTES_MAX = 128;

export const ACTIVITIES = ["renewals", "watches", "reads", "writes"] as const;
export type Activity = typeof ACTIVITIES[number];

export interface ClientReport {
  /** That of the member's store. */
  readonly revision: Revision;
  /** Since the member started. */
  readonly requests: Readonly<Record<Activity, RequestCounts>>;
  /** The leases that are renewed through this member, the stuck ones first. */
  readonly leases: readonly RenewedLease[];
  readonly leaseCount: number;
  readonly stuckLeaseCount: number;
  readonly watches: readonly WatchedRange[];
  readonly watchCount: number;
  /** The rest happened since the last line. */
  readonly endedWatches: readonly EndedWatches[];
  readonly endedLeases: readonly EndedLeases[];
  readonly changes: readonly ChangedKey[];
  readonly untoldChangeCount: number;
}

export interface RequestCounts {
  /** Answered, even if with an error that is the request's own fault, such as an unknown lease. */
  readonly served: number;
  /** The member could not serve it. */
  readonly failed: number;
  /** Its client gave up first. */
  readonly abandoned: number;
}

/** A lease's only key, or the common prefix of its keys. A watch's key, or the start of its range. */
export interface KeyName {
  readonly key: KeyText;
  readonly isPrefix: boolean;
}

export interface RenewedLease {
  readonly id: LeaseId;
  /** Null for a lease without keys. */
  readonly name: KeyName | null;
  /** "waiting" and "failed" are stuck. "gone": the client was told that the lease has ended. */
  readonly state: "renewed" | "waiting" | "failed" | "gone";
  /** Since the last successful renewal through this member; null before the first. */
  readonly renewedAgoMs: number | null;
  /** Since the first renewal after that one, and since the latest. */
  readonly stuckForMs: number;
  readonly askedAgoMs: number;
}

/** Equal watches are listed once. */
export interface WatchedRange extends KeySpan {
  readonly count: number;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  /** They have been sent every change up to this revision. */
  readonly position: Revision;
  /** Their client has stopped taking responses. */
  readonly isSlow: boolean;
}

export interface EndedWatches {
  readonly why: "noLeader" | "compacted";
  readonly count: number;
  /** Left out where several ranges are counted together. */
  readonly range?: KeySpan;
}

/** One lease, or several without their names. Only the leader knows how a lease has ended. */
export interface EndedLeases {
  readonly how: LeaseEnd;
  readonly count: number;
  readonly keyCount: number;
  /** The entry of the last revocation. */
  readonly index: LogIndex;
  /** The longest time to live among expired leases, in seconds; 0 if it is not known. */
  readonly ttl: number;
  readonly id?: LeaseId;
  readonly name?: KeyName | null;
}

export interface ChangedKey {
  readonly key: KeyText;
  /** "leased" is a put with a lease. */
  readonly kind: "put" | "leased" | "delete";
  readonly count: number;
  readonly first: Revision;
  readonly last: Revision;
}

export function isStuck({ state }: Pick<RenewedLease, "state">): boolean {
  return state === "waiting" || state === "failed";
}
