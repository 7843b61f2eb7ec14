// Lessons share their controls, so a short test takes only the steps or lessons that bring a new kind.

import type { Lesson, LessonStep } from "#core/teaching/lessons/course/lesson.ts";

/** A filter for steps. It passes each one that has a kind of control that no earlier one had. */
export function newControlFilter(): (step: LessonStep, lesson: Lesson) => boolean {
  const seen = new Set<string>();
  return (step, lesson) => {
    const countBefore = seen.size;
    for (const kind of controlKindsOf(step, lesson)) seen.add(kind);
    return seen.size > countBefore;
  };
}

function controlKindsOf(step: LessonStep, { steps, sizes, slug }: Lesson): readonly string[] {
  const { board, predictions, goals, moves, optional, texts } = step;
  const parts = {
    goals: goals.length,
    moves,
    optional,
    machines: /^machine /m.test(step.setUp),
    sideBySide: sizes.length,
    ownDesign: slug === "27-your-cluster",
    realMembers: slug === "real-thing",
    hint: texts.en.hint.length,
    isLast: step === steps.at(-1),
  };
  return [
    `board ${board?.kind}`,
    ...predictions.map(({ kind }) => `prediction ${kind}`),
    ...Object.entries(parts).filter(([, isThere]) => isThere).map(([name]) => name),
  ];
}
