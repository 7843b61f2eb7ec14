// Lesson conditions about site failures, leader placement and forced restarts. condition_table.ts
// describes each one.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { type ClusterNow, leaderIn, type LessonMoment, memberIn, type MemberNow } from "../lesson_events.ts";
import { completedOperation, type ConditionMonitor, isOk, isWrite, when, workingLeader } from "./parts.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";

export function isSiteDown({ members }: ClusterNow, site: string): boolean {
  const own = members.filter((member) => member.site === site);
  return own.length > 0 && own.every(({ state }) => state === "stopped");
}

function hasCutLink({ members, isCut }: ClusterNow, site: string): boolean {
  const far = members.filter((member) => member.site !== site);
  return members.filter((member) => member.site === site)
    .some(({ id }) => far.some((other) => isCut(id, other.id) || isCut(other.id, id)));
}

function isWritten(moment: LessonMoment): boolean {
  const answer = completedOperation(moment);
  return answer !== null && isWrite(answer.request) && isOk(answer);
}

export const writeWithout = when((moment, [site]) => isWritten(moment) && isSiteDown(moment.cluster!, site!));

export const stopsWithout = when(({ cluster }, [site]) =>
  cluster !== null && isSiteDown(cluster, site!) && leaderIn(cluster) === null &&
  !cluster.members.some((member) => reachesQuorum(cluster.facts, member.id))
);

export const leaderAt = when(({ cluster }, [site]) =>
  cluster !== null && workingLeader(cluster)?.site === site
);

export const readGives = when((moment, [key, value]) => {
  const { request, response } = completedOperation(moment) ?? {};
  if (request?.kind !== "range" || request.serializable || !response || isEtcdError(response)) return false;
  return response.result.kind === "range" &&
    response.result.kvs.some((kv) => fromUtf8(kv.key) === key && fromUtf8(kv.value) === value);
});

export function* splitBrain(): ConditionMonitor {
  /** The members that have acknowledged a write. */
  const writers = new Set<string>();
  for (;;) {
    const moment: LessonMoment = yield writers.size > 0 ? "1/2" : undefined;
    if (!isWritten(moment)) continue;
    const { members } = moment.cluster!;
    const { id, voters } = memberIn(moment.cluster!, completedOperation(moment)!.member)!;
    const isApart = (other: MemberNow) => !voters.includes(other.id) || !other.voters.includes(id);
    if (members.some((other) => writers.has(other.id) && other.state === "running" && isApart(other))) return;
    writers.add(id);
  }
}

export const shutOut = when(({ cluster }, [site]) => {
  const own = cluster?.members.filter((member) => member.site === site) ?? [];
  return own.some(({ state }) => state === "stopped") && !own.some(({ role }) => role === "leader") &&
    !hasCutLink(cluster!, site!);
});
