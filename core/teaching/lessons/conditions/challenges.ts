// Win conditions of the challenges, such as an outage while a majority is running. condition_table.ts
// describes each one.

import type { Term } from "#core/base/ids.ts";
import { haveQuorum, type LessonMoment, sidesOf } from "../lesson_events.ts";
import { completedOperation, type ConditionMonitor, isOk, isWrite, workingLeader } from "./parts.ts";

export function* downWithMajority([timeouts]: readonly string[]): ConditionMonitor {
  let since = null as { atMs: number; cluster: number } | null;
  let failed = false;
  for (;;) {
    const moment: LessonMoment = yield since === null ? undefined : failed ? "2/3" : "1/3";
    const { cluster, atMs } = moment;
    if (!cluster) continue;
    const running = cluster.members.filter(({ state }) => state === "running");
    const write = completedOperation(moment);
    const works = (write !== null && isWrite(write.request) && isOk(write)) ||
      workingLeader(cluster) !== null;
    if (!haveQuorum(cluster, running) || works) {
      since = null;
      failed = false;
      continue;
    }
    if (since?.cluster !== cluster.number) since = { atMs, cluster: cluster.number };
    if (write !== null && isWrite(write.request) && !isOk(write)) failed = true;
    if (failed && atMs - since.atMs >= Number(timeouts) * cluster.electionMs) return;
  }
}

export function* outageByOneCut([milliseconds]: readonly string[]): ConditionMonitor {
  let since = null as { atMs: number; shape: string } | null;
  for (;;) {
    const { cluster, atMs }: LessonMoment = yield undefined;
    if (!cluster) continue;
    const sides = sidesOf(cluster);
    const shape = `${cluster.number} ${sides.map((side) => side.map(({ name }) => name).join()).join("|")}`;
    const isTwoWayPartition = sides.length === 2 && cluster.rules === "etcd" &&
      cluster.members.every(({ state }) => state === "running");
    if (!isTwoWayPartition || (since && since.shape !== shape)) since = null;
    if (!isTwoWayPartition) continue;
    if (workingLeader(cluster)) {
      if (since && atMs - since.atMs >= Number(milliseconds)) return;
      since = null;
    } else since ??= { atMs, shape };
  }
}

export function* committedGone(): ConditionMonitor {
  const committed = new Map<string, Term>();
  let clusterNumber = 0;
  for (;;) {
    const { cluster }: LessonMoment = yield undefined;
    if (!cluster) continue;
    if (cluster.number !== clusterNumber) committed.clear();
    clusterNumber = cluster.number;
    for (const member of cluster.members) {
      if (member.state !== "running") continue;
      for (let index = Math.max(1, member.firstIndex); index <= member.commit; index++) {
        const term = member.termAt(index);
        if (term === null) continue;
        const known = committed.get(`${index}`);
        if (known !== undefined && known !== term) return;
        committed.set(`${index}`, term);
      }
    }
  }
}
