// The buttons of a step: which actions count as pressing one, and the order of a question's options.

import assert from "node:assert/strict";
import {
  LessonRun,
  parseCommand,
  parseScenario,
  RecordedRun,
  ScenarioRunner,
  shuffledOptions,
} from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";

const { lessons } = readCourse();

/** Presses a step's buttons up to `goal`, and then performs `actions` as a reader's own. */
function attempt(path: string, actions: string): { counts: boolean; hasStrayed: boolean } {
  const [name, stepId, goal] = path.split("/");
  const lesson = lessonNamed(lessons, name!)!;
  const run = new LessonRun(lesson);
  let [isReaders, counts] = [false, false];
  const runner = new ScenarioRunner({
    carry: RecordedRun.carry,
    onMoment: (moment) => {
      if (isReaders && run.recognise(moment)) counts = true;
      run.observe(moment);
    },
  });
  run.goTo(lesson.steps.findIndex(({ id }) => id === stepId));
  for (const { command } of parseScenario(run.step!.setUp)) runner.run(command);
  for (const { id, right } of run.step!.predictions) run.commit(id, right);
  while (run.goal!.id !== goal) {
    run.goal!.commands.forEach((command) => runner.run(command));
    run.endGoal();
  }
  isReaders = true;
  for (const action of actions.split("; ")) runner.run(parseCommand(action));
  return { counts, hasStrayed: run.hasStrayed };
}

const SAME = { counts: true, hasStrayed: false };
const SIMILAR = { counts: true, hasStrayed: true };
const OTHER = { counts: false, hasStrayed: true };

for (
  const [path, actions, expected] of [
    ["meet-the-crew/crash/crash", "crash n1", SAME],
    ["meet-the-crew/crash/crash", "crash n2", OTHER],
    ["tolerance/half/cut", "cut n1 n3; cut n1 n4; cut n2 n3; cut n2 n4", SAME],
    ["tolerance/half/cut", "partition n1 | n2,n3,n4", OTHER],
    ["tolerance/half/left", "put y 1 at=n1 nowait", SIMILAR],
    ["tolerance/half/left", "put x 3 at=n4 nowait", OTHER],
    ["forced-recovery/split/heal", "heal", SAME],
    ["forced-recovery/force/force", "force-new-cluster n4", SAME],
    ["forced-recovery/force/force", "force-new-cluster n5", OTHER],
    ["forced-recovery/force/read", "get x at=n4", SAME],
    ["tie-breaker/learner/fail", "crash n2; crash n1", SAME],
    ["tie-breaker/learner/fail", "site fail B", OTHER],
    ["tie-breaker/learner/promote", "member promote n5", SAME],
    ["slow-disk/leader/move", "transfer n3", SAME],
    ["stale-leader/linear/read", "get x serializable at=n1 nowait; get x at=n3 nowait", OTHER],
  ] as const
) {
  Deno.test(`${path}: "${actions}" ${expected.counts ? "counts" : "does not count"}`, () => {
    assert.deepEqual(attempt(path, actions), expected);
  });
}

const predictions = lessons.flatMap(({ steps }) => steps.flatMap((step) => step.predictions));
const SEEDS = Array.from({ length: 300 }, (_, seed) => seed);

Deno.test("the right option comes in each position about equally often", () => {
  for (const question of predictions.filter(({ kind, isScale }) => kind === "choice" && !isScale)) {
    const places = SEEDS.map((seed) => shuffledOptions(question, seed).indexOf(`${question.right[0]}`));

    for (const place of question.options.keys()) {
      const share = places.filter((one) => one === place).length / SEEDS.length;
      assert(Math.abs(share - 1 / question.options.length) < 0.12, `${question.id}: ${share} at ${place}`);
    }
  }
});

Deno.test("an order never starts solved", () => {
  for (const question of predictions.filter(({ kind }) => kind === "order")) {
    for (const seed of SEEDS) assert.notDeepEqual(shuffledOptions(question, seed), question.right);
  }
});

Deno.test("a common term is linked in the first lesson only", () => {
  const linking = lessons.filter(({ steps }) =>
    JSON.stringify(steps.map(({ texts }) => texts.en)).includes('"term":"cluster"')
  );

  assert.deepEqual(linking.map(({ slug }) => slug), ["01-meet-the-crew"]);
});
