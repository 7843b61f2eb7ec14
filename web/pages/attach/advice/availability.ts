// What to do about members that are down, cut off or not receiving entries.

import type { Reason } from "#core/base/reason.ts";
import { countVoters, hasMajority, type Voter } from "#core/etcd/diagnosis/majority.ts";
import { SAY } from "#core/etcd/diagnosis/sentences.ts";
import { isHealthUnknown } from "../connection/attached_nodes.ts";
import type { HexId } from "../connection/responses.ts";
import { laggingVoters, type Rounds } from "./catching_up.ts";
import { type AnsweringMember, appliedIndex, isAnswering, labelsOf, type Situation } from "./situation.ts";
import { type Advice, stepsToReach } from "./steps.ts";

/**
 * Members are polled at different moments, so a smaller difference between their applied indexes means
 * nothing.
 */
const LAG_ENTRIES_MIN = 100;
/** A member whose applied index has not moved for this long is not catching up. */
const STALLED_MS = 3_000;

/** Each responding member's applied index, and how long the member has been stuck there. */
export type AppliedHistory = ReadonlyMap<HexId, { readonly applied: number; readonly forMs: number }>;

/** @param elapsedMs the time since `before` was computed. */
export function appliedHistory(
  situation: Situation,
  before: AppliedHistory | undefined,
  elapsedMs: number,
): AppliedHistory {
  const leader = situation.working.find(({ id }) => id === situation.leader);
  return new Map(
    situation.members.filter(isAnswering).map((member) => {
      const applied = appliedIndex(member), last = before?.get(member.id);
      // In an idle cluster no index moves, so the time counts only while the member is behind.
      const isStuck = last?.applied === applied && leader !== undefined && applied < appliedIndex(leader);
      return [member.id, { applied, forMs: isStuck ? last.forMs + elapsedMs : 0 }];
    }),
  );
}

/**
 * Finds members that report the right leader but are far behind and not catching up. A partitioned learner
 * keeps reporting its last leader.
 */
export function stalledMembers(
  situation: Situation,
  history: AppliedHistory | undefined,
): readonly AnsweringMember[] {
  const leader = situation.working.find(({ id }) => id === situation.leader);
  if (leader === undefined) return [];
  return situation.members.filter(isAnswering).filter((member) =>
    member.status.leader === leader.id && appliedIndex(leader) - appliedIndex(member) >= LAG_ENTRIES_MIN &&
    (history === undefined || (history.get(member.id)?.forMs ?? 0) >= STALLED_MS)
  );
}

export function availabilityAdvice(
  situation: Situation,
  { applied: history, rounds }: { readonly applied?: AppliedHistory; readonly rounds?: Rounds },
): readonly Advice[] {
  const { members, leader, working, absent, quorum } = situation;
  const answering = members.filter(isAnswering);
  if (answering.length === 0) return [];
  if (leader === null) {
    return [{
      kind: "noLeader",
      quorum,
      diagnosis: lackOfMajority(situation),
      steps: stepsToReach(situation, absent),
    }];
  }

  const duties: Advice[] = [];
  const silent = members.filter(({ state }) => state === "silent");
  if (silent.length > 0) {
    const unasked = absent.filter(isHealthUnknown);
    const surplus = working.length + unasked.length - quorum;
    const laggingCount = laggingVoters(situation, rounds).length;
    // During an election, voters respond without following a leader.
    const respondingCount =
      [...working, ...absent].filter((one) => isAnswering(one) || isHealthUnknown(one)).length;
    const tolerated = Math.min(respondingCount - quorum, Math.max(0, surplus - laggingCount));
    const spare = silent.every(({ isLearner }) => isLearner) ? null : tolerated;
    duties.push({ kind: "down", names: labelsOf(silent), spare, steps: stepsToReach(situation, silent) });
  }
  const cutOff = [
    // A member that has given up on a silent leader may be the first to have noticed its crash.
    ...answering.filter(({ status }) => status.leader === null && !silent.some(({ id }) => id === leader)),
    ...stalledMembers(situation, history),
  ];
  if (cutOff.length > 0) {
    duties.push({ kind: "cutOff", names: labelsOf(cutOff), steps: stepsToReach(situation, cutOff) });
  }
  return duties;
}

/** Empty if a majority answers, or if the page has not heard from every voter that might. */
function lackOfMajority({ members }: Situation): readonly Reason[] {
  const voting = members.filter(({ isLearner }) => !isLearner);
  // A browser cannot tell a stopped member from one that it cannot reach.
  const voters = voting.map((one): Voter => ({
    name: one.label,
    state: isAnswering(one) ? "up" : "unreachable",
  }));
  return hasMajority(voters) || voting.some(isHealthUnknown) ? [] : [SAY.clusterWaits(countVoters(voters))];
}
