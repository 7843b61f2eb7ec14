// Lesson conditions about bootstrapping a cluster. condition_table.ts describes each one.

import type { LessonMoment } from "../lesson_events.ts";
import { type ConditionMonitor, eventOfKind, when } from "./parts.ts";

export function* started([method, count]: readonly string[]): ConditionMonitor {
  const names = new Map<string, Set<string>>();
  for (;;) {
    const moment: LessonMoment = yield `${
      Math.max(0, ...[...names.values()].map(({ size }) => size))
    }/${count}`;
    const start = eventOfKind(moment, "start");
    if (!start || start.method !== method || start.clusterId === "") continue;
    if (start.result !== "waits" && start.result !== "quorum") continue;
    names.set(start.clusterId, (names.get(start.clusterId) ?? new Set()).add(start.name));
    if (start.result === "quorum" && start.runningCount >= Number(count)) return;
  }
}

export const refusal = when((moment, words) => {
  const start = eventOfKind(moment, "start");
  const isError = start?.result === "refused" || start?.result === "stranger";
  return isError && start!.output.some((line) => line.includes(words.join(" ")));
});

export function* startedAfterFix([count]: readonly string[]): ConditionMonitor {
  const refused = new Set<string>();
  const mismatched = new Set<string>();
  const fixed = new Set<string>();
  while (fixed.size < Number(count)) {
    const moment: LessonMoment = yield `${fixed.size}/${count}`;
    const start = eventOfKind(moment, "start");
    if (!start) continue;
    if (start.result === "refused") refused.add(start.name);
    // Its corrected flags count even after a cluster ID mismatch ("stranger"), which may be the fault of a
    // member that started earlier.
    else if (refused.has(start.name)) fixed.add(start.name);
    else if (start.result === "stranger") mismatched.add(start.name);
    else if (mismatched.has(start.name)) fixed.add(start.name);
  }
}

export const flagsIgnored = when((moment) => {
  const start = eventOfKind(moment, "start");
  return start?.result === "restarted" && start.ignoredFlags.length > 0;
});

export const startResult = when((moment, [result, era]) => {
  const start = eventOfKind(moment, "start");
  return start?.result === result && (era === undefined || start!.era === era);
});

export function* clustersFound([count]: readonly string[]): ConditionMonitor {
  const ids = new Set<string>();
  while (ids.size < Number(count)) {
    const moment: LessonMoment = yield `${ids.size}/${count}`;
    const start = eventOfKind(moment, "start");
    if (start?.method === "discovery" && start.result === "quorum") ids.add(start.clusterId);
  }
}
