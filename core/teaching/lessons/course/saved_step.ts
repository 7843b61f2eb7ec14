// Saved progress, and the step that it names in a lesson that may have changed since.

import type { Lesson, PredictionAnswer } from "./lesson.ts";
import { MOVED_STEPS } from "./merged_lessons.ts";

/** The state that is stored between two visits: plain data. Conditions that were partly met start again. */
export interface LessonProgress {
  readonly slug: string;
  readonly step: number;
  /** Empty at the end of the lesson. Older releases stored only the index. */
  readonly stepId?: string;
  readonly revealed: boolean;
  readonly said: Readonly<Record<string, PredictionAnswer>>;
  readonly decidedAt: Readonly<Record<string, number>>;
}

/** The index of the saved step; null if the lesson has no such step. */
export function savedStepIndex(lesson: Lesson, progress: LessonProgress): number | null {
  const id = savedStepId(lesson, progress);
  const moved = MOVED_STEPS.find(({ from, into }) => from === lesson.slug && into.step === id);
  const index = [...lesson.steps.map(({ id }) => id), ""].indexOf(moved?.next ?? id);
  return index < 0 ? null : index;
}

export function savedStepId({ steps, was }: Lesson, { step, stepId }: LessonProgress): string {
  const positions = was.length > 0 ? was : steps.filter(({ isInserted }) => !isInserted).map(({ id }) => id);
  return stepId ?? [...positions, ""][step] ?? "?";
}
