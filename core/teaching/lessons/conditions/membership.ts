// Lesson conditions about membership changes. condition_table.ts describes each one.

import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { isQuorum } from "#core/member/raft/quorum.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { leaderIn, type LessonMoment, memberIn, type MemberNow } from "../lesson_events.ts";
import { completedOperation, type ConditionMonitor, isOk, until, when, workingLeader } from "./parts.ts";

/** Tracks the members that have been added but not yet started. */
function trackUnstartedMembers(): (
  moment: LessonMoment,
) => ReadonlyMap<MemberId, { readonly learner: boolean }> {
  const waiting = new Map<MemberId, { readonly learner: boolean }>();
  return (moment) => {
    if (moment.what.kind === "cluster") waiting.clear();
    const answer = completedOperation(moment);
    if (answer?.response && !isEtcdError(answer.response) && answer.request.kind === "memberAdd") {
      const { result } = answer.response;
      if (result.kind === "members" && result.changed) {
        waiting.set(result.changed.id, { learner: result.changed.isLearner });
      }
    }
    for (const member of moment.cluster?.members ?? []) {
      if (member.state === "running") waiting.delete(member.id);
    }
    return waiting;
  };
}

export function* addedAndStuck(): ConditionMonitor {
  const additions = trackUnstartedMembers();
  yield* until((moment) => {
    const isWaiting = [...additions(moment).values()].some(({ learner }) => !learner);
    return isWaiting && moment.cluster !== null && leaderIn(moment.cluster) === null;
  });
}

const CHANGES: Readonly<Record<string, ClientRequest["kind"]>> = {
  add: "memberAdd",
  remove: "memberRemove",
  promote: "memberPromote",
  voters: "voters",
};

export const refusedChange = when((moment, [kind, ...words]) => {
  const answer = completedOperation(moment);
  return answer !== null && answer.request.kind === CHANGES[kind!] && answer.response !== null &&
    isEtcdError(answer.response) && answer.response.message.includes(words.join(" "));
});

export const acceptedChange = when((moment, [kind]) => {
  const answer = completedOperation(moment);
  return answer !== null && answer.request.kind === CHANGES[kind!] && isOk(answer);
});

export function* replaced(): ConditionMonitor {
  let removed: MemberId | null = null;
  const additions = trackUnstartedMembers();
  let added: MemberId | null = null;
  for (;;) {
    const moment: LessonMoment = yield `${+(removed !== null) + +(added !== null)}/3`;
    const { cluster } = moment;
    if (!cluster) continue;
    if (moment.what.kind === "cluster") removed = added = null;
    const hadWaiting = additions(moment);
    const answer = completedOperation(moment);
    if (answer && isOk(answer) && answer.request.kind === "memberRemove") {
      const { member } = answer.request;
      // Already missing from the list, or listed and not running: in both cases it was down when it was
      // removed.
      if (memberIn(cluster, member)?.state !== "running") removed = member;
    }
    if (removed !== null) { for (const id of hadWaiting.keys()) added = id; }
    if (!workingLeader(cluster)) removed = added = null;
    if (
      added !== null && memberIn(cluster, added)?.state === "running" && memberIn(cluster, added)!.applied > 0
    ) return;
  }
}

// --- Configuration changes under the Raft paper's rules

export const twoMajorities = when(({ cluster }) => {
  const members = cluster?.members ?? [];
  const contradicts = (one: MemberNow, other: MemberNow) => {
    if (one.role === "leader" && other.role === "leader" && one.term === other.term) return true;
    const term = one.termAt(one.commit);
    const mustHaveIt = other.commit >= one.commit || (other.role === "leader" && other.term > one.term);
    return term !== null && mustHaveIt && other.firstIndex <= one.commit && other.termAt(one.commit) !== term;
  };
  return members.some((one) => members.some((other) => one !== other && contradicts(one, other)));
});

export const jointWaits = when(({ cluster }) => {
  const leader = cluster && leaderIn(cluster);
  if (!leader || leader.oldVoters.length === 0 || leader.commit === leader.lastIndex) return false;
  const holderCount = (ids: readonly MemberId[]) =>
    cluster.members.filter(({ id, durableIndex }) => ids.includes(id) && durableIndex > leader.commit).length;
  return holderCount(leader.oldVoters) === leader.oldVoters.length &&
    !isQuorum(holderCount(leader.voters), leader.voters.length);
});

export const ledByNewConfig = when(({ cluster }, [names]) => {
  const leader = cluster && leaderIn(cluster);
  if (!leader || leader.oldVoters.length > 0 || !leader.voters.includes(leader.id)) return false;
  return cluster.members.filter(({ id }) => leader.voters.includes(id)).map(({ name }) => name).join() ===
    names;
});
