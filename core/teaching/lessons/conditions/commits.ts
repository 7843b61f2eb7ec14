// Lesson conditions about committing entries and about cluster size. condition_table.ts describes each
// one.

import type { LogIndex, MemberId, Term } from "#core/base/ids.ts";
import { leaderIn, type LessonMoment } from "../lesson_events.ts";
import { isLeaderCrash, trackLeader } from "./elections.ts";
import {
  completedOperation,
  type ConditionMonitor,
  eventOfKind,
  isOk,
  isWrite,
  until,
  when,
} from "./parts.ts";

/**
 * An entry must stay uncommitted this long for the reader to see it wait. An ordinary write commits sooner.
 */
const WATCHED_MS = 100;

export function* commitWatched([disks]: readonly string[]): ConditionMonitor {
  const wanted = Number(disks);
  /** When each uncommitted entry reached the wanted number of disks, keyed by cluster, index and term. */
  const uncommittedSince = new Map<string, number>();
  let isCommitted = false;
  for (;;) {
    const moment: LessonMoment = yield isCommitted || uncommittedSince.size > 0 ? "1/2" : undefined;
    const { cluster, atMs } = moment;
    const leader = cluster && leaderIn(cluster);
    if (!cluster || !leader) continue;
    const operation = completedOperation(moment);
    // A response follows its commit, so this one may acknowledge the entry that was just committed.
    if (isCommitted && operation && isOk(operation) && isWrite(operation.request)) return;
    for (let index = leader.commit + 1; index <= leader.lastIndex; index++) {
      const term = leader.termAt(index);
      const count =
        cluster.members.filter((member) =>
          member.state === "running" && member.durableIndex >= index && member.termAt(index) === term
        ).length;
      const key = `${cluster.number}/${index}/${term}`;
      if (count === wanted && !uncommittedSince.has(key)) {
        uncommittedSince.set(key, atMs);
      }
    }
    for (const [key, sinceMs] of uncommittedSince) {
      const [number, index, term] = key.split("/").map(Number);
      if (number === cluster.number && leader.commit < index!) continue;
      uncommittedSince.delete(key);
      isCommitted ||= number === cluster.number && leader.termAt(index!) === term &&
        atMs - sinceMs >= WATCHED_MS;
    }
  }
}

export const writeVia = when((moment, [role]) => {
  const write = completedOperation(moment);
  const member = moment.cluster?.members.find(({ id }) => id === write?.member);
  return write !== null && isWrite(write.request) && isOk(write) && member?.role === role;
});

export function* openEntryEnds([wanted]: readonly string[]): ConditionMonitor {
  const previousLeader = trackLeader();
  /** In the current run: the newest uncommitted entry of the leader when it crashed. */
  let open: { cluster: number; index: LogIndex; term: Term } | null = null;
  let tail: { commit: LogIndex; last: LogIndex; lastTerm: Term | null; id: MemberId } | null = null;
  for (;;) {
    const moment: LessonMoment = yield;
    const led = previousLeader(moment);
    const { cluster } = moment;
    if (!cluster) continue;
    if (
      isLeaderCrash(moment, led) && tail?.id === led && tail!.last > tail!.commit && tail!.lastTerm !== null
    ) {
      open = { cluster: cluster.number, index: tail!.last, term: tail!.lastTerm };
    }
    const leader = leaderIn(cluster);
    if (leader) {
      const { id, commit, lastIndex: last } = leader;
      tail = { id, commit, last, lastTerm: leader.termAt(last) };
    }
    if (!open || open.cluster !== cluster.number || !leader || leader.commit < open.index) continue;
    const end = leader.termAt(open.index) === open.term ? "kept" : "replaced";
    // Until it is overwritten, the entry is still on some disk.
    const isOnDisk = cluster.members.some((member) =>
      (member.state === "running" || member.state === "paused") && member.termAt(open!.index) === open!.term
    );
    if (end === "replaced" && isOnDisk) continue;
    if (end === wanted) return;
    open = null;
  }
}

export function* openEntryErased(): ConditionMonitor {
  const holderIn = ({ cluster }: LessonMoment) =>
    cluster && leaderIn(cluster) === null
      ? cluster.members.find(({ lastIndex, commit }) => lastIndex > commit)
      : undefined;
  const start = yield* until((moment) => holderIn(moment) !== undefined);
  const holder = holderIn(start)!;
  const index = holder.lastIndex;
  const term = holder.termAt(index);
  /** A stopped member cannot show its log, so it counts as it was last seen. */
  const seenWithout = new Set<MemberId>();
  while (seenWithout.size < start.cluster!.members.length) {
    const { cluster }: LessonMoment = yield undefined;
    for (const member of cluster?.members.filter(({ state }) => state === "running") ?? []) {
      if (member.termAt(index) === term) seenWithout.delete(member.id);
      else seenWithout.add(member.id);
    }
  }
}

export const years = when((moment, [size, hours, percent]) => {
  const run = eventOfKind(moment, "years");
  if (!run || run.size !== Number(size) || run.hours < Number(hours)) return false;
  return Math.abs(run.measuredDown - run.formulaDown) <= (run.formulaDown * Number(percent)) / 100;
});

export const writeFails = when((moment) => {
  const write = completedOperation(moment);
  return write !== null && isWrite(write.request) && !isOk(write);
});

export const fallsBehind = when((moment, [size]) => {
  const run = eventOfKind(moment, "load");
  return run?.size === Number(size) && !run.isKeepingUp;
});
