// Saved progress, and the step that it names in a lesson that may have changed since.

import type { Lesson, PredictionAnswer } from "./lesson.ts";

/** The state that is stored between two visits: plain data. Conditions that were partly met start again. */
export interface LessonProgress {
  readonly slug: string;
  readonly step: number;
  /** Empty at the end of the lesson. Without it, `step` counts. */
  readonly stepId?: string;
  readonly revealed: boolean;
  readonly said: Readonly<Record<string, PredictionAnswer>>;
  readonly decidedAt: Readonly<Record<string, number>>;
}

/** The index of the saved step; null if the lesson has no such step. */
export function savedStepIndex({ steps }: Lesson, { step, stepId }: LessonProgress): number | null {
  const ids = [...steps.map(({ id }) => id), ""];
  const index = stepId === undefined ? step : ids.indexOf(stepId);
  return index in ids ? index : null;
}
