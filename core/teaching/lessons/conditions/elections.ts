// Lesson conditions about elections, split votes and PreVote. condition_table.ts describes each one.

import type { MemberId, Term } from "#core/base/ids.ts";
import {
  type ClusterNow,
  haveQuorum,
  leaderIn,
  type LessonMoment,
  memberIn,
  sidesOf,
} from "../lesson_events.ts";
import { type ConditionMonitor, eventOfKind, operatorAction, until, when, workingLeader } from "./parts.ts";

export const role = when((moment, [wanted]) => {
  const event = eventOfKind(moment, "trace")?.event;
  return event?.kind === "role" && event.role === wanted;
});

/** Whether this event is the crash of the given leader. */
export function isLeaderCrash(moment: LessonMoment, leaderId: MemberId | null): boolean {
  const act = operatorAction(moment);
  return act?.kind === "crash" && act.member === leaderId;
}

/**
 * The returned function tells who was the leader before each event. It remembers a crashed leader until
 * another is elected, because the errors of that leader's clients arrive before the crash event.
 */
export function trackLeader(): (moment: LessonMoment) => MemberId | null {
  let leaderId: MemberId | null = null;
  return ({ cluster, what }) => {
    const before = what.kind === "cluster" ? null : leaderId;
    if (!cluster) return before;
    const leader = leaderIn(cluster);
    const isDown = leaderId !== null && memberIn(cluster, leaderId)?.state !== "running";
    if (leader || !isDown || what.kind === "cluster") leaderId = leader?.id ?? null;
    return before;
  };
}

export function* newLeaderAfterCrash(): ConditionMonitor {
  const previousLeader = trackLeader();
  let crash = yield;
  while (!isLeaderCrash(crash, previousLeader(crash))) crash = yield;
  const { number } = crash.cluster!;
  yield* until((moment) => moment.cluster?.number === number && leaderIn(moment.cluster) !== null);
}

export const splitVote = when(({ cluster }) => {
  const running = cluster?.members.filter(({ state }) => state === "running") ?? [];
  if (running.some(({ term, votedFor }) => votedFor === null || term !== running[0]!.term)) return false;
  const camps = [...Map.groupBy(running, ({ votedFor }) => votedFor).values()];
  return camps.length > 1 && !camps.some((camp) => haveQuorum(cluster!, camp));
});

export function* electedUnder(rules: readonly string[]): ConditionMonitor {
  const missing = new Set(rules);
  const previousLeader = trackLeader();
  let crashedCluster = 0;
  while (missing.size > 0) {
    const moment: LessonMoment = yield `${rules.length - missing.size}/${rules.length}`;
    const led = previousLeader(moment);
    const { cluster } = moment;
    if (!cluster) continue;
    if (isLeaderCrash(moment, led)) crashedCluster = cluster.number;
    else if (crashedCluster === cluster.number && leaderIn(cluster)) missing.delete(cluster.rules);
  }
}

/** Isolated members whose election timeout has fired. */
function campaigningAlone(cluster: ClusterNow): readonly MemberId[] {
  return sidesOf(cluster).filter((side) => side.length === 1).flatMap(([member]) => {
    const isCampaigning = member!.role === "candidate" || member!.role === "preCandidate";
    return member!.state === "running" && isCampaigning ? [member!.id] : [];
  });
}

export function* returnedUnder(rules: readonly string[]): ConditionMonitor {
  const missing = new Set(rules);
  let alone: readonly MemberId[] = [];
  /** Set when an isolated member reconnects, with the leader at that time. */
  let back = null as { cluster: number; atMs: number; leader: MemberId; term: Term } | null;
  while (missing.size > 0) {
    const { cluster, atMs }: LessonMoment = yield undefined;
    if (!cluster) continue;
    if (back?.cluster !== cluster.number) {
      const leader = workingLeader(cluster);
      const now = campaigningAlone(cluster);
      const isBack = alone.some((id) => !now.includes(id) && memberIn(cluster, id)?.state === "running");
      alone = now;
      if (isBack && leader !== null) {
        back = { cluster: cluster.number, atMs, leader: leader.id, term: leader.term };
      }
      continue;
    }
    const leader = memberIn(cluster, back.leader);
    const isKept = leader?.role === "leader" && leader.term === back.term;
    // With PreVote, the leader should survive. Waiting one election timeout confirms that it has.
    const isDecided = cluster.rules === "textbook" ? !isKept : atMs - back.atMs >= cluster.electionMs;
    if (isDecided && (cluster.rules === "textbook") !== isKept) missing.delete(cluster.rules);
    if (isDecided) back = null;
  }
}
