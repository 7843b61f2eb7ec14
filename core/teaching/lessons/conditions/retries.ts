// Lesson conditions about client retries and duplicate writes. condition_table.ts describes each one.

import { fromUtf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { LessonMoment } from "../lesson_events.ts";
import { completedOperation, type ConditionMonitor, eventOfKind, until, when } from "./parts.ts";

function resultOf(moment: LessonMoment) {
  const response = completedOperation(moment)?.response;
  return response && !isEtcdError(response) ? response.result : null;
}

/** The key's version if this event is a response to a read of it; otherwise null. */
function versionRead(moment: LessonMoment, key: string): number | null {
  const result = resultOf(moment);
  return result?.kind === "range" ? result.kvs.find((kv) => fromUtf8(kv.key) === key)?.version ?? null : null;
}

function isRepeat(moment: LessonMoment): boolean {
  const result = resultOf(moment);
  return result?.kind === "txn" && !result.succeeded;
}

export const writtenTwice = when((moment, [key]) => (versionRead(moment, key!) ?? 0) >= 2);

export function* servedOnce([key]: readonly string[]): ConditionMonitor {
  yield* until(isRepeat);
  yield* until((moment) => versionRead(moment, key!) === 1);
}

export function* repeatAfterSnapshot(): ConditionMonitor {
  const restored = new Set<MemberId>();
  yield* until((moment) => {
    const trace = eventOfKind(moment, "trace");
    if (trace?.event.kind === "snapshot" && trace.event.what === "installed") restored.add(trace.member);
    return isRepeat(moment) && restored.has(completedOperation(moment)!.member);
  });
}
