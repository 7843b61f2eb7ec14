// A behaviour is a version number of a member's logic. Every new cluster gets the newest, on every host (a browser
// tab, the simulator or the server). A saved run is replayed from its inputs, and a later fix would change its
// course. So it names the behaviour that it was made with, and its members lack the later fixes.
//
// core/cluster/README.md lists the behaviours, and CONTRIBUTING.md shows how to add one.

import { FROZEN_BEHAVIOURS, type FrozenBehaviour } from "./frozen_behaviours.ts";

/** The newest behaviour. */
export const BEHAVIOUR = 7;

/** Each fix, with the first behaviour that has it. */
const FIXES = {
  /**
   * A follower gets a snapshot of the leader's present state, as in etcd, and not the one on its disk. So the
   * log in memory holds only what a peer may still lack, and a start applies the older entries as it reads them.
   */
  sendsPresentState: 3,
  /** The leader keeps the entries that a follower needs after its snapshot, and repeats probes without entries. */
  toleratesSlowLinks: 3,
  /** No snapshot is taken while another is being written. */
  snapshotsWaitForDisk: 3,
  /** A snapshot that does not fit on the disk is discarded, and the member keeps running. */
  survivesTightDisk: 3,
  /** The entries in memory are limited by `catchUpBytes`. */
  limitsLogBytes: 3,
  /** Forwarded proposals wait while no leader can accept them. */
  keepsForwarded: 3,
  /**
   * A member publishes its URLs only once it has applied a leader's entry. Peers can then tell that a published
   * member without such an entry has lost its data.
   */
  publishesAfterEntry: 3,
  /** Compacted history is removed in small steps between other work. */
  compactsInBackground: 3,
  /** Reading a member's state for display does not finish its compaction. */
  viewsChangeNothing: 3,
  /** A defragmentation replaces the log on disk by a snapshot. */
  defragmentsDisk: 3,
  /**
   * The database's size depends on the applied entries, and not on how far a compaction has come.
   * `compact --physical` waits for the compaction, and a defragmentation for the member to catch up.
   */
  sizeFollowsLog: 3,
  /** A watch gets no progress report until the store has reached its start revision. */
  withholdsEarlyProgress: 3,
  /**
   * The size limit of a watch response counts all its bytes, and only a single revision may exceed it. Its header
   * carries the revision up to which the watch is complete, rather than the store's revision.
   */
  packsWatchResponses: 4,
  /** A watch skips the history of other keys through the key index. */
  seeksWatchedKeys: 4,
  /** A compaction keeps its history for the watches that were up to date, and does not wait for them. */
  keepsWatchedHistory: 4,
  /** A read round restarts as soon as the term changes, rather than after an election timeout. */
  restartsReadsInNewTerm: 4,
  /** A membership change is judged by a list that has every change acknowledged before it. */
  judgesByCurrentList: 5,
  /** The history kept for watches holds each change once, and counts only beyond the store's earlier size. */
  keepsChangesOnce: 5,
  /**
   * A membership change is refused if an election comes between its arrival and its proposal, and counts only the
   * peers that were heard in the present term. It keeps its first deadline.
   */
  judgesWithinTerm: 6,
  /** A compaction keeps the deletions of its own revision at every cluster version, and not only from 3.5 on. */
  keepsDeletions: 6,
  /** Streams that require a leader end at the third check without one, and not after three whole timeouts. */
  checksLeaderPeriodically: 7,
  /** A lease query that times out at a member without a leader fails with "no leader". */
  namesMissingLeader: 7,
} as const;

export type Fix = keyof typeof FIXES;

/** A number up to `BEHAVIOUR`, or the name of a fixed set of fixes that only old runs have. */
export type MemberBehaviour = number | FrozenBehaviour;

/** Whether this member replays a run from before the fix. Only such members take the old path. */
export function predates({ behaviour }: { readonly behaviour: MemberBehaviour }, fix: Fix): boolean {
  if (typeof behaviour !== "string") {
    const firstBehaviourWithFix = FIXES[fix];
    return behaviour < firstBehaviourWithFix;
  }
  const fixes: readonly Fix[] = FROZEN_BEHAVIOURS[behaviour];
  return !fixes.includes(fix);
}
