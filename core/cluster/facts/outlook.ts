// What the facts of a cluster imply for its future: campaigns, electable members and tolerated failures.

import type { MemberId } from "../../base/ids.ts";
import { choices } from "../../base/subsets.ts";
import {
  canCommit,
  type ClusterFacts,
  hasVote,
  isOpen,
  isQuorumFor,
  leadersIn,
  type MemberFacts,
  usableVoters,
  workingLeaderIn,
} from "./cluster_facts.ts";

/**
 * The members whose election timer can run out, or that a candidate's higher term reaches. With CheckQuorum these are
 * all members, because a leader without responses steps down. Otherwise its heartbeats reset its followers' timers
 * for ever.
 */
export function campaignersIn(facts: ClusterFacts): readonly MemberFacts[] {
  // A leader with a full disk stops at its next write, and its heartbeats end.
  const running = facts.members.filter(({ isUp, leads, hasFullDisk }) => isUp && !(leads && hasFullDisk));
  if (!facts.isTextbook) return running;
  const free = new Set<MemberFacts>();
  const isHeld = (one: MemberFacts) =>
    one.leads || !hasVote(facts, one) ||
    running.some((other) =>
      other.leads && !free.has(other) && (other.term ?? 0) >= (one.term ?? 0) &&
      isOpen(facts, other.id, one.id)
    );
  const isReached = (one: MemberFacts) => [...free].some(({ id }) => isOpen(facts, id, one.id));
  for (let count = -1; count !== free.size;) {
    count = free.size;
    for (const one of running) if (!isHeld(one) || isReached(one)) free.add(one);
  }
  return running.filter((one) => free.has(one));
}

/** Whether a quorum within this member's reach would vote for it: none has a newer log. (Paper §5.4.1) */
export function hasVotes(facts: ClusterFacts, own: MemberFacts): boolean {
  const granting = usableVoters(facts, own).filter((voter) => !isAhead(voter.logEnd, own.logEnd));
  return granting.length > 0 && isQuorumFor(facts, own, granting);
}

/** An entry that only a snapshot has is committed, so its index decides. */
function isAhead(a: MemberFacts["logEnd"], b: MemberFacts["logEnd"]): boolean {
  if (a === undefined || b === undefined) return false;
  return a.term !== null && b.term !== null && a.term !== b.term ? a.term > b.term : a.index > b.index;
}

/** The leader that can commit or, without one, the electable member with the most voters; null without a quorum. */
export function bestLeaderIn(facts: ClusterFacts): MemberFacts | null {
  const reach = (one: MemberFacts) => usableVoters(facts, one).length;
  return workingLeaderIn(facts) ??
    campaignersIn(facts).filter((one) => hasVotes(facts, one)).sort((a, b) => reach(b) - reach(a))[0] ?? null;
}

/** Whether each heartbeat that can reach a member surely does so before its shortest election timeout. */
export function hasSteadyHeartbeats(facts: ClusterFacts, leader: MemberFacts): boolean {
  const { members, timing, troubles = [] } = facts;
  const isLossy = troubles.some(({ from, to, lossPerMille }) =>
    (from === leader.id || to === leader.id) && lossPerMille > 0 && lossPerMille < 1000
  );
  if (timing === undefined || timing.lossPerMille > 0 || isLossy) return false;
  const { heartbeatTicks, electionTicks: [shortest] } = timing;
  // One tick of a timeout can pass right after a heartbeat, and another allows for a delay that varies.
  const tickMsOf = (one: MemberFacts) => one.tickMs ?? facts.tickMs ?? 1;
  return members.every((one) =>
    !one.isUp || heartbeatTicks * tickMsOf(leader) <= (shortest - 2) * tickMsOf(one)
  );
}

/** Whether this leader can commit, and no election will replace it unless something else happens. */
export function keepsLeading(facts: ClusterFacts, id: MemberId): boolean {
  const leader = leadersIn(facts).find((one) => one.id === id);
  if (leader === undefined || !canCommit(facts, id) || !hasSteadyHeartbeats(facts, leader)) return false;
  if (facts.isTextbook) return !campaignersIn(facts).includes(leader);
  // Its followers ignore candidates, but a member in a later term rejects its heartbeats.
  return !facts.members.some((one) =>
    one.isUp && (one.term ?? 0) > (leader.term ?? 0) && isOpen(facts, id, one.id)
  );
}

/** How many members can fail before the quorum is lost. */
export interface FailureMargin {
  /** Any group of this many running voters can stop, and the quorum stays. */
  readonly count: number;
  /** The voters whose failure alone would lose the quorum. */
  readonly vital: readonly MemberId[];
}

export function failureMarginIn(facts: ClusterFacts): FailureMargin {
  const up = facts.members.filter((one) => one.isUp && hasVote(facts, one)).map(({ id }) => id);
  // This runs for up to 256 groups, so it keeps only the faults that matter, and stops at the first leader.
  const troubles = facts.troubles?.filter(({ lossPerMille }) => lossPerMille >= 1000);
  const isLostWithout = (ids: readonly MemberId[]) => {
    const rest = withStopped({ ...facts, troubles }, ids);
    return workingLeaderIn(rest) === null && !campaignersIn(rest).some((one) => hasVotes(rest, one));
  };
  if (isLostWithout([])) return { count: 0, vital: [] };
  const vital = up.filter((id) => isLostWithout([id]));
  if (vital.length > 0) return { count: 0, vital };
  const groupsOf = areVotersAlike({ ...facts, troubles })
    ? (size: number) => [up.slice(0, size)]
    : (size: number) => choices(up, size);
  let count = 1;
  while (count < up.length && !groupsOf(count + 1).some(isLostWithout)) count += 1;
  return { count, vital };
}

/** Whether only the number of running voters decides: among connected ones, that with the newest log always wins. */
function areVotersAlike({ members, config, cuts, troubles = [], isTextbook }: ClusterFacts): boolean {
  const running = members.filter(({ isUp }) => isUp), configs = running.map((one) => one.config ?? config);
  return cuts.length + troubles.length === 0 && !isTextbook &&
    !running.some(({ hasFullDisk }) => hasFullDisk) &&
    configs.every((one) =>
      one?.votersOutgoing.length === 0 && one.voters.join() === configs[0]!.voters.join()
    );
}

export function withStopped(facts: ClusterFacts, ids: readonly MemberId[]): ClusterFacts {
  return {
    ...facts,
    members: facts.members.map((one) => ids.includes(one.id) ? { id: one.id, isUp: false } : one),
  };
}
