// Plays a whole lesson in the simulator as a reader that gives each right answer, presses each button and
// continues. It reports whether each condition is false before and true after, and whether every command
// gives the expected text.

import type { Lesson } from "./lesson.ts";
import { LessonRun } from "./lesson_run.ts";
import { type PlayedStep, playScenario } from "../play.ts";
import { ScenarioRunner } from "../scenario_runner.ts";
import type { RunFactory } from "../script_cluster.ts";

export interface PlayedLessonStep {
  readonly id: string;
  readonly setUp: readonly PlayedStep[];
  readonly solution: readonly PlayedStep[];
  /** Conditions that the set-up alone makes true: the reader would have nothing to do. */
  readonly metBefore: readonly string[];
  /** Conditions that the solution leaves false although they could become true. */
  readonly unmet: readonly string[];
  /** Conditions that became true although they are marked as impossible. */
  readonly impossibleMet: readonly string[];
  /** The event that decides each prediction; null where only the text can decide it. */
  readonly decidedAt: Readonly<Record<string, number | null>>;
}

/**
 * @param carry creates the run of each cluster; by default a simulator.
 * @throws ScenarioError when a command cannot be parsed or a rule of Raft was broken.
 */
export function playLesson(
  lesson: Lesson,
  carry?: RunFactory,
): readonly PlayedLessonStep[] {
  const run = new LessonRun(lesson);
  const runner = new ScenarioRunner({
    onMoment: (moment) => run.observe(moment),
    ...(carry ? { carry } : {}),
  });
  return lesson.steps.map((step, place): PlayedLessonStep => {
    run.goTo(place);
    const setUp = playScenario(step.setUp, `${lesson.slug}/scenario.txt ${step.id}`, runner);
    for (const { id, right } of step.predictions) run.commit(id, right);
    const metBefore = run.checklist().filter(({ met }) => met).map(({ id }) => id);
    const solution = playScenario(step.solution, `${lesson.slug}/solution.txt ${step.id}`, runner);
    step.goals.forEach(() => run.endGoal());
    const checklist = run.checklist();
    return {
      id: step.id,
      setUp,
      solution,
      metBefore,
      unmet: checklist.filter(({ met, impossible }) => !met && !impossible)
        .map(({ id }) => id),
      impossibleMet: checklist.filter(({ met, impossible }) => met && impossible).map(({ id }) => id),
      decidedAt: Object.fromEntries(
        run.reveals().map(({ prediction, decidedAt }) => [prediction, decidedAt]),
      ),
    };
  });
}
