// The steps that draw a cluster, each with a run of its own that no page has touched.

import {
  clusterBeginsAt,
  type Lesson,
  parseScenario,
  type ScenarioRunner,
} from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonNameOf } from "#web/addresses/lessons.ts";
import { tableOf } from "#web/pages/lessons/lesson_table.ts";

export const DRAWN_STEPS = readCourse().lessons.flatMap((lesson) =>
  lesson.steps.map((step, index) => ({ lesson, step, index, name: `${lessonNameOf(lesson)}/${step.id}` }))
    .filter(({ step, index }) => step.moves !== null || tableOf(lesson, index) === null)
);

/** Plays all that comes before the step's first press. */
export function setUp(runner: ScenarioRunner, lesson: Lesson, index: number): ScenarioRunner {
  const earlier = lesson.steps.slice(clusterBeginsAt(lesson, index), index);
  const texts = [...earlier.flatMap(({ setUp, solution }) => [setUp, solution]), lesson.steps[index].setUp];
  for (const { command } of texts.flatMap((text) => parseScenario(text))) runner.run(command);
  return runner;
}
