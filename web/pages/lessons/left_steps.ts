// How the reader left each step while this page was open, so that Back returns to the same screen.

import type { Lesson } from "#core/teaching/lessons/mod.ts";
import type { Turn } from "#core/teaching/lessons/course/attempt.ts";
import type { LessonView } from "./lesson_view.ts";

export interface LeftStep {
  readonly said: LessonView["said"];
  readonly goalCount: number;
  readonly turns: readonly Turn[];
  readonly isExample: boolean;
}

const byLesson = new Map<string, Map<number, LeftStep>>();

/** By the index of the step. */
export function leftStepsOf({ slug }: Lesson): Map<number, LeftStep> {
  if (!byLesson.has(slug)) byLesson.set(slug, new Map());
  return byLesson.get(slug)!;
}

export function asLeft(
  { phase, step, said, reachedCount, attempt }: LessonView,
  isExample: boolean,
): LeftStep {
  const goalCount = phase === "revealed" ? step!.goals.length : reachedCount;
  return { said, goalCount, turns: attempt?.turns ?? [], isExample };
}
