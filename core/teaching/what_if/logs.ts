// Reasons about the voters' logs: which members can win an election, and which entries every future leader
// must have.

import { majorityOf } from "../../member/raft/quorum.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";

export interface VoterLog {
  readonly id: MemberId;
  readonly lastIndex: LogIndex;
  readonly lastTerm: Term;
  /** Entries up to here survive a crash. */
  readonly durableIndex: LogIndex;
  /** The term of an entry; null when there is none, or when a snapshot has it. */
  termAt(index: LogIndex): Term | null;
  /** All entries up to here are in a snapshot, and so committed. */
  readonly snapshotIndex: LogIndex;
}

export function hasEntry(log: VoterLog, { index, term }: LogPosition): boolean {
  const own = log.termAt(index);
  return own === null ? index <= log.snapshotIndex : own === term;
}

/** The voter's log is no more up to date than the candidate's. (§5.4.1) */
export function wouldVote(voter: VoterLog, candidate: VoterLog): boolean {
  return voter.lastTerm < candidate.lastTerm ||
    (voter.lastTerm === candidate.lastTerm && voter.lastIndex <= candidate.lastIndex);
}

export interface Candidacy {
  readonly candidate: VoterLog;
  /** All that would vote for it, itself included. */
  readonly voters: readonly VoterLog[];
}

/** The members that can win an election as the logs are now. */
export function winners(logs: readonly VoterLog[]): readonly Candidacy[] {
  return logs.flatMap((candidate) => {
    const voters = logs.filter((voter) => wouldVote(voter, candidate));
    return voters.length >= majorityOf(logs.length) ? [{ candidate, voters }] : [];
  });
}

/**
 * Finds an anchor, which proves that `entry` cannot be lost. It is that entry or a later one in the same log,
 * such that every majority includes a member with it on disk, and no log without it ends in a higher term. A
 * candidate that lacks it can therefore never win.
 */
export function findAnchor(logs: readonly VoterLog[], entry: LogPosition): LogPosition | null {
  const needed = logs.length - majorityOf(logs.length) + 1;
  const seen = new Set<string>();
  for (const log of logs) {
    if (!hasEntry(log, entry)) continue;
    for (let index = entry.index; index <= log.durableIndex; index++) {
      const term = log.termAt(index) ?? entry.term;
      const key = `${index} ${term}`;
      if (seen.has(key)) continue;
      seen.add(key);
      const anchor = { index, term };
      const isOnDisk = (other: VoterLog): boolean => hasEntry(other, anchor) && other.durableIndex >= index;
      if (logs.filter(isOnDisk).length < needed) continue;
      if (logs.every((other) => hasEntry(other, anchor) || other.lastTerm <= term)) return anchor;
    }
  }
  return null;
}
