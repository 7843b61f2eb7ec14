// Each step of the bootstrap lessons ends on a picture that shows its answer.

import assert from "node:assert/strict";
import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import {
  LessonRun,
  parseScenario,
  plainText,
  ScenarioRunner,
  type StartsView,
} from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { startEn } from "#web/pages/lessons/start/en.ts";
import { captionOf, flagRowsOf, groupsOf } from "#web/pages/lessons/start/scene.ts";

const { lessons } = readCourse(["10-static-start", "11-discovery"]);

/** Each step, with its picture at the question and after each press, until the explanation appears. */
const played = lessons.flatMap((lesson) => {
  const run = new LessonRun(lesson);
  const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });
  return lesson.steps.map((step, at) => {
    run.goTo(at);
    for (const { command } of parseScenario(step.setUp)) runner.run(command);
    const views = [runner.starts.view()];
    for (const { id, right } of step.predictions) run.commit(id, right);
    while (run.goal !== null && !run.hasStrayed) {
      run.beginGoal();
      for (const command of run.goal.commands) runner.run(command);
      run.endGoal();
      views.push(runner.starts.view());
    }
    return { step, views, phase: run.phase };
  });
});

/** The boxes of the picture, and the number of entries above them. */
function sketch({ machines, source }: StartsView): string {
  const boxes = groupsOf(machines).map((group) =>
    `${group.letter ?? ""}[${group.machines.map(({ state }) => state).join(" ")}]`
  );
  return `${source.slots.filter(Boolean).length} listed: ${boxes.join(" ")}`;
}

const APART = "3 listed: A[leader follower] B[waiting]";
const EXPECTED: Record<string, { answer: string; presses: string[]; caption: string; marked?: string[] }> = {
  flags: {
    answer: "After the second start",
    presses: ["3 listed: A[waiting ready ready]", "3 listed: A[leader follower ready]"],
    caption: "etcd0 is the leader.",
  },
  address: {
    answer: "It exits with an error",
    presses: ["3 listed: A[leader follower refused]"],
    caption: "etcd2 has exited.",
    marked: ["10.0.1.99:2380"],
  },
  broken: {
    answer: "It runs, but on its own",
    presses: [APART],
    caption: "There are 2 separate clusters.",
    marked: ["staging"],
  },
  again: {
    answer: "It runs, but on its own",
    presses: ["3 listed: A[leader follower] B[stopped]", APART],
    caption: "There are 2 separate clusters.",
    marked: ["Cluster B"],
  },
  repair: {
    answer: "It joins the other two",
    presses: ["3 listed: A[leader follower ready]", "3 listed: A[leader follower follower]"],
    caption: "etcd0 is the leader.",
  },
  slots: {
    answer: "After the third start",
    presses: [
      "1 listed: [registered ready ready]",
      "2 listed: [registered registered ready]",
      "3 listed: A[leader follower follower]",
    ],
    caption: "etcd0 is the leader.",
  },
  today: {
    answer: "It exits with an error",
    presses: ["3 listed: A[leader follower stopped] [refused]"],
    caption: "etcd3 has exited.",
  },
  dns: {
    answer: "It exits with an error",
    presses: ["2 listed: [ready ready refused]"],
    caption: "etcd2 has exited.",
  },
  record: {
    answer: "After the second start",
    presses: [
      "3 listed: [ready ready refused]",
      "3 listed: A[ready ready waiting]",
      "3 listed: A[ready follower leader]",
    ],
    caption: "etcd2 is the leader.",
  },
  token: {
    answer: "It runs as a proxy",
    presses: ["3 listed: A[leader follower follower] [proxy]"],
    caption: "etcd3 runs as a proxy.",
  },
};

for (const { step, views, phase } of played) {
  Deno.test(`${step.id}: the picture shows the answer when the explanation appears`, () => {
    const { id, right } = step.predictions[0]!, last = views.at(-1)!;
    const cells = flagRowsOf(last, step, startEn).flatMap((row) => row.cells);

    assert.equal(phase, "revealed");
    assert.deepEqual(
      {
        answer: plainText(step.texts.en.predictions[id]!.options[right[0]!]!),
        presses: views.slice(1).map(sketch),
        caption: captionOf(last, startEn.caption),
        marked: cells.filter(({ differs }) => differs).map(({ value }) => value),
      },
      { marked: [], ...EXPECTED[step.id] },
    );
  });
}

Deno.test("the stored cluster is hidden until the restart has shown that it matters", () => {
  const { step, views } = played.find(({ step }) => step.id === "again")!;

  const shown = views.map((view) => flagRowsOf(view, step, startEn).some(({ flag }) => flag === "data-dir"));

  assert.deepEqual(shown, [false, false, true]);
});

Deno.test("every line that a member logs in a lesson is translated, and has no hexadecimal ID", () => {
  const lines = played.flatMap(({ views }) => views).flatMap(({ machines }) => machines).flatMap(({ log }) =>
    log
  );

  assert(lines.length > 0);
  for (const sentence of lines.flatMap(({ sentences, advice }) => [...sentences, ...advice])) {
    assert.match(inChinese([sentence]), /。$/);
    assert.doesNotMatch(sentence.text, /[0-9a-f]{12}/);
  }
});
