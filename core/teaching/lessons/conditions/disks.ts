// Lesson conditions about disks: torn writes, log recovery, snapshots and wiped members.
// condition_table.ts describes each one.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { LessonMoment, MemberNow } from "../lesson_events.ts";
import {
  completedOperation,
  type ConditionMonitor,
  eventOfKind,
  operatorAction,
  until,
  when,
} from "./parts.ts";

/** A member's last observed state before it stopped. */
type LastState = Pick<MemberNow, "term" | "votedFor" | "durableIndex" | "lastIndex">;

/** The returned function detects a restart, and gives the member's state before and after it. */
function trackRestarts(): (
  moment: LessonMoment,
) => { readonly before: LastState; readonly after: MemberNow } | null {
  const lastStates = new Map<MemberId, LastState>();
  const down = new Set<MemberId>();
  return ({ cluster, what }) => {
    if (what.kind === "cluster") lastStates.clear();
    let found: { readonly before: LastState; readonly after: MemberNow } | null = null;
    for (const member of cluster?.members ?? []) {
      if (member.state === "stopped" || member.state === "refused") down.add(member.id);
      if (member.state !== "running") continue;
      const before = lastStates.get(member.id);
      if (down.delete(member.id) && before) found = { before, after: member };
      lastStates.set(member.id, member);
    }
    return found;
  };
}

export function* tornTail(): ConditionMonitor {
  const restarted = trackRestarts();
  yield* until((moment) => {
    const found = restarted(moment);
    if (!found) return false;
    const { before, after } = found;
    return after.term === before.term && after.votedFor === before.votedFor &&
      after.lastIndex >= before.durableIndex && after.lastIndex < before.lastIndex;
  });
}

export const keptLog = when((moment) => {
  const event = eventOfKind(moment, "trace")?.event;
  return event?.kind === "recovered" && event.entryCount > 0;
});

export const snapshotInstalled = when((moment) => {
  const event = eventOfKind(moment, "trace")?.event;
  return event?.kind === "snapshot" && event.what === "installed";
});

export function* wipedRefused(): ConditionMonitor {
  const wiped = new Set<MemberId>();
  yield* until((moment) => {
    const act = operatorAction(moment);
    if (act?.kind === "wipe") wiped.add(act.member);
    return moment.cluster?.members.some(({ id, state }) => state === "refused" && wiped.has(id)) ?? false;
  });
}

export const readMisses = when((moment, [key]) => {
  const { request, response } = completedOperation(moment) ?? {};
  return request?.kind === "range" && !request.serializable && fromUtf8(request.key) === key &&
    response?.kind === "ok" && response.result.kind === "range" && response.result.kvs.length === 0;
});
