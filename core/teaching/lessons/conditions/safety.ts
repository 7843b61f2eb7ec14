// Lesson conditions about leader completeness, and about committing entries from earlier terms (Figure 8 of
// the Raft paper). condition_table.ts describes each one.

import type { MemberId } from "#core/base/ids.ts";
import { isQuorum } from "#core/member/raft/quorum.ts";
import { type ClusterNow, leaderIn, type LessonMoment, memberIn, type MemberNow } from "../lesson_events.ts";
import { isLeaderCrash, trackLeader } from "./elections.ts";
import { type ConditionMonitor, eventOfKind, operatorAction } from "./parts.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";

const has = (member: MemberNow, { index, term }: LogPosition): boolean => member.termAt(index) === term;

/** Tracks the latest entry that any member has seen committed. */
function trackLatestCommit(): (cluster: ClusterNow) => LogPosition | null {
  let clusterNumber = 0;
  let newest: LogPosition | null = null;
  return (cluster) => {
    if (cluster.number !== clusterNumber) newest = null;
    clusterNumber = cluster.number;
    for (const { state, commit, termAt } of cluster.members) {
      const term = state === "running" && commit > (newest?.index ?? 0) ? termAt(commit) : null;
      if (term !== null) newest = { index: commit, term };
    }
    return newest;
  };
}

export function* staleCandidateRejected(): ConditionMonitor {
  const previousLeader = trackLeader();
  const newestIn = trackLatestCommit();
  let crashedCluster = 0;
  for (;;) {
    const moment: LessonMoment = yield undefined;
    const led = previousLeader(moment);
    const { cluster } = moment;
    if (!cluster) continue;
    const newest = newestIn(cluster);
    if (isLeaderCrash(moment, led)) crashedCluster = cluster.number;
    const vote = eventOfKind(moment, "trace");
    if (crashedCluster !== cluster.number || newest === null || vote?.event.kind !== "voteCast") continue;
    const [voter, candidate] = [memberIn(cluster, vote.member), memberIn(cluster, vote.event.for)];
    if (vote.event.granted || voter === null || candidate === null) continue;
    if (has(voter, newest) && !has(candidate, newest)) return;
  }
}

export function* survivesLeaderChanges([count]: readonly string[]): ConditionMonitor {
  const newestIn = trackLatestCommit();
  let clusterNumber = 0;
  let lastTerm = 0;
  let leaderCount = 0;
  /** A leader change counts only if the reader has acted since the previous one. */
  let hasReaderActed = false;
  for (;;) {
    const moment: LessonMoment = yield leaderCount === 0 ? undefined : `${leaderCount}/${count}`;
    const { cluster } = moment;
    hasReaderActed ||= operatorAction(moment) !== null;
    const leader = cluster && leaderIn(cluster);
    if (!cluster || !leader) continue;
    const newest = newestIn(cluster);
    if (cluster.number !== clusterNumber) leaderCount = 0;
    else if (leader.term > lastTerm && hasReaderActed && newest !== null && has(leader, newest)) {
      leaderCount += 1;
      hasReaderActed = false;
    }
    [clusterNumber, lastTerm] = [cluster.number, leader.term];
    if (leaderCount === Number(count)) return;
  }
}

/** The leader's entries of earlier terms that are on a majority of disks and not committed. */
function uncommittedOldEntries(cluster: ClusterNow): readonly LogPosition[] {
  const leader = leaderIn(cluster);
  if (leader === null) return [];
  const found: LogPosition[] = [];
  for (let index = leader.commit + 1; index <= leader.lastIndex; index++) {
    const term = leader.termAt(index);
    if (term === null || term >= leader.term) continue;
    const holders = cluster.members.filter((member) =>
      member.state === "running" && member.durableIndex >= index && has(member, { index, term })
    );
    if (isQuorum(holders.length, cluster.members.length)) found.push({ index, term });
  }
  return found;
}

/** An ordinary entry commits sooner than this after it reaches a majority. */
const WAITED_MS = 100;

export function* oldEntryWaits(): ConditionMonitor {
  let since = null as { atMs: number; cluster: number } | null;
  for (;;) {
    const { cluster, atMs }: LessonMoment = yield undefined;
    if (!cluster) continue;
    if (uncommittedOldEntries(cluster).length === 0) since = null;
    else if (since?.cluster !== cluster.number) since = { atMs, cluster: cluster.number };
    if (since !== null && atMs - since.atMs >= WAITED_MS) return;
  }
}

/** Tracks the earlier-term entries that were ever on a majority without being committed, newest last. */
function trackUncommittedOldEntries(): (cluster: ClusterNow) => readonly LogPosition[] {
  let clusterNumber = 0;
  let known: readonly LogPosition[] = [];
  return (cluster) => {
    if (cluster.number !== clusterNumber) known = [];
    clusterNumber = cluster.number;
    const isNew = ({ index, term }: LogPosition) =>
      !known.some((one) => one.index === index && one.term === term);
    const found = uncommittedOldEntries(cluster).filter(isNew);
    if (found.length > 0) known = [...known, ...found].slice(-WAITING_COUNT_MAX);
    return known;
  };
}

const WAITING_COUNT_MAX = 20;

export function* oldEntryReplaced(): ConditionMonitor {
  const oldEntriesSeen = trackUncommittedOldEntries();
  /** Each such entry, with the members that stored it at the previous event. */
  let held: readonly { readonly entry: LogPosition; readonly by: readonly MemberId[] }[] = [];
  for (;;) {
    const moment: LessonMoment = yield undefined;
    const { cluster } = moment;
    if (!cluster) continue;
    const trace = eventOfKind(moment, "trace");
    if (trace?.event.kind === "overwritten") {
      const { first, last } = trace.event;
      const isGone = held.some(({ entry, by }) =>
        first <= entry.index && entry.index <= last && by.includes(trace.member)
      );
      if (isGone) return;
    }
    held = oldEntriesSeen(cluster).map((entry) => ({
      entry,
      by: cluster.members.filter((member) => has(member, entry)).map(({ id }) => id),
    }));
  }
}

export function* oldEntryCommitted(): ConditionMonitor {
  const oldEntriesSeen = trackUncommittedOldEntries();
  for (;;) {
    const { cluster }: LessonMoment = yield undefined;
    const leader = cluster && leaderIn(cluster);
    if (!cluster || !leader) continue;
    if (oldEntriesSeen(cluster).some((entry) => leader.commit > entry.index && has(leader, entry))) return;
  }
}
