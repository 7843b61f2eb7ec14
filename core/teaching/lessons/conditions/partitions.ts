// Lesson conditions about partitions, stale reads and stale leaders. condition_table.ts describes each
// one.

import { toHex } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { type LessonMoment, memberIn, sidesOf } from "../lesson_events.ts";
import {
  completedOperation,
  type ConditionMonitor,
  eventOfKind,
  hasPartitionSizes,
  isOk,
  isWrite,
  until,
  when,
  workingLeader,
} from "./parts.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";

export const partitioned = when(({ cluster }, [word]) =>
  cluster !== null && hasPartitionSizes(word!, cluster)
);

export function* writesFailOnBothSides(): ConditionMonitor {
  let clusterNumber = 0;
  const failed = new Set<string>();
  for (;;) {
    const moment: LessonMoment = yield `${failed.size}/2`;
    const { cluster } = moment;
    if (!cluster) continue;
    const sides = sidesOf(cluster);
    if (cluster.number !== clusterNumber || sides.length !== 2) failed.clear();
    clusterNumber = cluster.number;
    const write = completedOperation(moment);
    if (sides.length !== 2 || !write || !isWrite(write.request) || isOk(write)) continue;
    failed.add(sides.find((side) => side.some(({ id }) => id === write.member))?.[0]?.id ?? "");
    if (failed.size === 2) return;
  }
}

export function* healed(): ConditionMonitor {
  let partitionedCluster = 0;
  for (;;) {
    const moment: LessonMoment = yield undefined;
    const { cluster } = moment;
    if (!cluster) continue;
    if (sidesOf(cluster).length > 1) partitionedCluster = cluster.number;
    else if (partitionedCluster === cluster.number && workingLeader(cluster)) {
      const leaders = cluster.members.filter(({ role, state }) => role === "leader" && state === "running");
      if (leaders.length === 1) return;
    }
  }
}

export const writeDuringPartition = when((moment, [word]) => {
  const write = completedOperation(moment);
  return write !== null && isWrite(write.request) && isOk(write) && moment.cluster !== null &&
    hasPartitionSizes(word!, moment.cluster);
});

/** Met when a serializable read misses a write that was acknowledged before the read began. */
export function* staleRead(): ConditionMonitor {
  const written = new Map<string, { readonly revision: number; readonly at: number }>();
  yield* until((moment) => {
    const { request, response, invokedAt, returnedAt } = completedOperation(moment) ?? {};
    if (moment.what.kind === "cluster") written.clear();
    if (!request || !response || isEtcdError(response)) return false;
    const { result } = response;
    if (request.kind === "put" && result.kind === "put") {
      written.set(toHex(request.key), { revision: result.revision, at: returnedAt! });
    }
    if (request.kind !== "range" || !request.serializable || result.kind !== "range") return false;
    const newer = written.get(toHex(request.key));
    return newer !== undefined && newer.at < invokedAt! && newer.revision > result.revision;
  });
}

export const readRefused = when((moment) => {
  const read = completedOperation(moment);
  return read !== null && read.request.kind === "range" && !read.request.serializable && !isOk(read) &&
    moment.cluster !== null && sidesOf(moment.cluster).length > 1;
});

/** Met when a write to the minority has failed and its entry has been overwritten, in either order. */
export function* minorityWriteLost(): ConditionMonitor {
  /** Writes sent to members of the current cluster that cannot reach a quorum. */
  let writes = { cluster: 0, asked: new Set<number>(), hasFailed: false, isReplaced: false };
  while (!(writes.hasFailed && writes.isReplaced)) {
    const moment: LessonMoment = yield undefined;
    const { cluster } = moment;
    if (!cluster) continue;
    if (cluster.number !== writes.cluster) {
      writes = { cluster: cluster.number, asked: new Set(), hasFailed: false, isReplaced: false };
    }
    const asked = eventOfKind(moment, "asked")?.operation;
    const member = asked && isWrite(asked.request) ? memberIn(cluster, asked.member) : null;
    if (member && !reachesQuorum(cluster.facts, member.id)) writes.asked.add(asked!.requestId);
    const answer = completedOperation(moment);
    writes.hasFailed ||= answer !== null && writes.asked.has(answer.requestId) && !isOk(answer);
    writes.isReplaced ||= writes.asked.size > 0 && eventOfKind(moment, "trace")?.event.kind === "overwritten";
  }
}

export function* steppedDownUnder([rules]: readonly string[]): ConditionMonitor {
  let leaderId: MemberId | null = null;
  for (;;) {
    const moment: LessonMoment = yield undefined;
    const { cluster } = moment;
    if (!cluster || cluster.rules !== rules) continue;
    const was = leaderId === null ? null : memberIn(cluster, leaderId);
    const isPartitioned = sidesOf(cluster).length > 1;
    if (
      was && isPartitioned && was.state === "running" && was.role !== "leader" &&
      !reachesQuorum(cluster.facts, was.id)
    ) {
      return;
    }
    const minorityLeader = cluster.members.find((one) =>
      one.role === "leader" && !reachesQuorum(cluster.facts, one.id)
    );
    if (minorityLeader && isPartitioned) leaderId = minorityLeader.id;
  }
}

export const stillLeadsUnder = when(({ cluster }, [rules]) => {
  if (!cluster || cluster.rules !== rules) return false;
  const leaders = cluster.members.filter(({ role, state }) => role === "leader" && state === "running");
  return leaders.length >= 2 && new Set(leaders.map(({ term }) => term)).size === leaders.length;
});
