// Lesson conditions about a full database and slow disks. condition_table.ts describes each one.

import type { LessonMoment } from "../lesson_events.ts";
import { completedOperation, type ConditionMonitor, isOk, isWrite, until, when } from "./parts.ts";

export const noSpace = when(isRefusedForSpace);

export function* noSpaceAfter([kind]: readonly string[]): ConditionMonitor {
  yield* until((moment) =>
    completedOperation(moment)?.request.kind === kind && isOk(completedOperation(moment)!)
  );
  yield* until(isRefusedForSpace);
}

export const writeTakes = when((moment, [comparison, limitMs]) => {
  const write = completedOperation(moment);
  if (write === null || !isWrite(write.request) || !isOk(write)) return false;
  return (write.returnedAtMs! - write.invokedAtMs < Number(limitMs)) === (comparison === "under");
});

function isRefusedForSpace(moment: LessonMoment): boolean {
  const response = completedOperation(moment)?.response;
  return response?.kind === "error" && response.message.endsWith("database space exceeded");
}
