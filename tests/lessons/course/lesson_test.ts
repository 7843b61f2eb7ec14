// The engine of the lessons: valid lesson files, the answers to predictions, and the order of a lesson's
// phases.

import assert from "node:assert/strict";
import {
  gradePrediction,
  type Lesson,
  LessonRun,
  parseScenario,
  type Prediction,
  readGlossary,
  readLesson,
  ScenarioRunner,
} from "#core/teaching/lessons/mod.ts";

const GLOSSARY = readGlossary(`## leader
- en: leader
- zh: 领导者
- en means: Leads.
- zh means: 带头。
`).glossary;

const FILES = {
  "lesson.txt": `part: agreement
minutes: 5

step one
predict who choice A B = B by up
done up: new-leader-after-crash

step two
done down: role candidate
`,
  "en.md": `---
title: a test
question: Who leads?
---

## one: The first

The leader is about to go.

### ask who
Who is next?
- A: Nobody
- B: Somebody

### do
- up: Crash it

### hint
Press X.

### answer who
- A: Somebody is.
- B: Yes.

### takeaway
It goes on.

### after
So it goes.

## two: The second

### do
- down: See a candidate

### hint
Wait.

### takeaway
Twice.

### after
Done.
`,
  "zh.md": `---
title: 测试
question: 谁带头？
---

## one: 第一步

领导者要走了。领导者走了以后呢？

### ask who
下一个是谁？
- A: 没有
- B: 有

### do
- up: 让它崩溃

### hint
按 X。

### answer who
- A: 有的。
- B: 对。

### takeaway
要点。

### after
就是这样。

## two: 第二步

### do
- down: 看到一个要票的

### hint
等一等。

### takeaway
要点。

### after
完。
`,
  "scenario.txt": "# step one\ncluster members=3 seed=3\n----\n\nrun until=leader\n----\n",
  "solution.txt":
    "# step one\n# goal up\ncrash leader\n----\n\nrun until=new-leader\n----\n\n# step two\n# goal down\nrestart n1\n----\n\ncrash leader\n----\n\nrun until=new-leader\n----\n",
};

function lesson(): Lesson {
  const { lesson, problems } = readLesson("01-test", FILES, GLOSSARY);
  assert.deepEqual(problems, []);
  return lesson!;
}

function play(runner: ScenarioRunner, text: string): void {
  for (const { command } of parseScenario(text)) runner.run(command);
}

function problemsOf(changes: Partial<typeof FILES>): string[] {
  return readLesson("01-test", { ...FILES, ...changes }, GLOSSARY).problems.map(
    ({ file, line, message }) => `${file}:${line}: ${message}`,
  );
}

Deno.test("a lesson proceeds from question to prediction, experiment and verdict, and to the next step", () => {
  const one = lesson();
  const run = new LessonRun(one);
  const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });

  assert.equal(run.phase, "asking");
  play(runner, one.steps[0]!.setUp);
  assert(!run.commit("who", ["C"]), "there is no C");
  assert(run.commit("who", ["A"]));
  assert(!run.commit("who", ["B"]), "a prediction is made once");
  assert.equal(run.phase, "running");
  assert(!run.next(), "nothing is decided yet");
  play(runner, one.steps[0]!.solution);
  run.endGoal();

  assert.equal(run.phase, "revealed");
  const [reveal] = run.reveals();
  assert.deepEqual(
    { said: reveal!.said, right: reveal!.right, judgement: reveal!.judgement },
    { said: ["A"], right: ["B"], judgement: { right: false, answers: ["A"] } },
  );
  assert.equal(reveal!.decidedAt, run.checklist()[0]!.decidedAt);
  assert(reveal!.decidedAt! > 0);
  assert(run.next());
  assert.equal(run.phase, "running", "the second step asks nothing");
  play(runner, one.steps[1]!.solution);
  run.endGoal();
  assert(run.next());
  assert.equal(run.phase, "done");
});

Deno.test("events before the prediction do not meet its conditions", () => {
  const one = lesson();
  const run = new LessonRun(one);
  const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });
  play(runner, one.steps[0]!.setUp + "\n" + one.steps[0]!.solution);

  run.commit("who", ["B"]);

  assert.deepEqual(run.checklist().map(({ met }) => met), [false]);
});

Deno.test("progress is restored as it was saved, and is discarded when it no longer fits the lesson", () => {
  const one = lesson();
  const run = new LessonRun(one);
  const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });
  play(runner, one.steps[0]!.setUp);
  run.commit("who", ["B"]);
  play(runner, one.steps[0]!.solution);
  run.endGoal();
  const kept = structuredClone(run.progress());

  assert.deepEqual(new LessonRun(one, kept).reveals(), run.reveals());
  assert.equal(new LessonRun(one, { ...kept, step: 9, stepId: "gone" }).phase, "asking");
  assert.equal(new LessonRun(one, { ...kept, slug: "other" }).phase, "asking");
  assert.equal(new LessonRun(one, { ...kept, said: { who: ["Z"] } }).phase, "asking");
});

Deno.test("saved progress for a replaced question does not reveal the new question's answer", () => {
  const run = new LessonRun(lesson(), {
    slug: lesson().slug,
    step: 0,
    revealed: true,
    said: { formerly: ["A"] },
    decidedAt: {},
  });

  run.commit("who", ["B"]);

  assert.equal(run.phase, "running");
});

Deno.test("a reset discards the met conditions and keeps the prediction", () => {
  const one = lesson();
  const run = new LessonRun(one);
  const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });
  play(runner, one.steps[0]!.setUp);
  run.commit("who", ["B"]);
  play(runner, one.steps[0]!.solution);
  run.endGoal();

  run.reset();

  assert.equal(run.phase, "running");
  assert.deepEqual(run.checklist().map(({ met }) => met), [false]);
});

Deno.test("the last button stays while the experiment has not shown the answer", () => {
  const run = new LessonRun(lesson());
  run.commit("who", ["A"]);

  run.endGoal();

  assert.deepEqual([run.phase, run.goal?.id, run.hasStrayed], ["running", "up", true]);
});

Deno.test("every kind of prediction has its own answers for wrong choices", () => {
  const of = (kind: Prediction["kind"], options: string[], right: (string | number)[]): Prediction => ({
    id: "p",
    kind,
    options,
    right,
    decidedBy: null,
  });
  const ticks = of("ticks", ["a", "b", "c"], ["a", "b"]);
  const order = of("order", ["a", "b", "c"], ["b", "a", "c"]);
  const number = of("number", [], [2]);

  assert.deepEqual(gradePrediction(ticks, ["b", "a"], []), { right: true, answers: ["right"] });
  assert.deepEqual(gradePrediction(ticks, ["b", "c"], []), { right: false, answers: ["a", "c"] });
  assert.deepEqual(gradePrediction(order, ["b", "c", "a"], []), { right: false, answers: ["c"] });
  assert.deepEqual(gradePrediction(number, [3], ["3"]).answers, ["3"]);
  assert.deepEqual(gradePrediction(number, [4], ["3"]).answers, ["above"]);
  assert.deepEqual(gradePrediction(number, [1], []).answers, ["below"]);
});

Deno.test("in Chinese a term's first use includes the English word, and later uses do not", () => {
  const [paragraph] = lesson().steps[0]!.texts.zh.before;

  assert.deepEqual(paragraph, {
    kind: "paragraph",
    text: [{ kind: "term", term: "leader", text: "领导者" }, "（leader）要走了。领导者走了以后呢？"],
  });
});

Deno.test("a term in bold is a glossary term at its first use, and plain bold text afterwards", () => {
  const zh = FILES["zh.md"].replace(
    "领导者要走了。领导者走了以后呢？",
    "**领导者**要走了。**领导者**呢？**没有领导者**。",
  );

  const { lesson } = readLesson("01-test", { ...FILES, "zh.md": zh }, GLOSSARY);

  assert.deepEqual(lesson!.steps[0]!.texts.zh.before, [{
    kind: "paragraph",
    text: [
      { kind: "term", term: "leader", text: "领导者" },
      "（leader）",
      "要走了。",
      { kind: "strong", text: "领导者" },
      "呢？",
      { kind: "strong", text: "没有领导者" },
      "。",
    ],
  }]);
});

Deno.test("each error in a lesson is reported with file and line", () => {
  const en = FILES["en.md"];
  const long = Array.from({ length: 150 }, () => "word").join(" ");
  const cases: readonly (readonly [Partial<typeof FILES>, RegExp])[] = [
    [
      { "lesson.txt": FILES["lesson.txt"].replace("role candidate", "rol candidate") },
      /^lesson\.txt:9: there is no condition "rol"; did you mean role\?$/,
    ],
    [
      { "lesson.txt": FILES["lesson.txt"].replace("= B by up", "= B by upp") },
      /^lesson\.txt:5: no condition .* upp$/,
    ],
    [
      {
        "solution.txt": FILES["solution.txt"].replace("run until=new", "# goal wait\nrun until=new"),
        "en.md": FILES["en.md"].replace("- up: Crash it", "- up: Crash it\n- wait: Wait"),
      },
      /^en\.md:16: the action up has no sentence under ### meanwhile$/,
    ],
    [{ "lesson.txt": FILES["lesson.txt"].replace("= B", "= C") }, /^lesson\.txt:5: "C" is no answer/],
    [{ "en.md": en.replace("- A: Somebody is.\n", "") }, /^en\.md:21: no answer of who for A$/],
    [{ "en.md": en.replace("### takeaway\nIt goes on.\n", "") }, /^en\.md:6: step one has no ### takeaway$/],
    [{ "en.md": en.replace("- up:", "- upp:") }, /^en\.md:15: no goal for up$/],
    [
      { "en.md": en.replace("### after", "### evidence\n- infra1: Here.\n### after") },
      /expected members such as/,
    ],
    [
      { "en.md": en.replace("### after", "### evidence\n- n1: Here.\n### after") },
      /^zh.* must point at "n1"/,
    ],
    [{ "solution.txt": FILES["solution.txt"].replace("# goal up\n", "") }, /step one must begin with # goal/],
    [
      { "solution.txt": FILES["solution.txt"].replace("restart n1", "cluster") },
      /step two replaces its cluster/,
    ],
    [{ "en.md": en.replace("Press X.", "Ask the NAS.") }, /^en\.md:19: "NAS" is not in the glossary/],
    [
      { "en.md": en.replace("The leader is", `${long} is`) },
      /^en\.md:6: step one has \d+ words, 140 at most$/,
    ],
    [{ "en.md": en.replace("So it goes.", "See [here](x).") }, /^en\.md:\d+: lessons have no links/],
    [{ "en.md": en.replace("So it goes.", "So **it goes.") }, /^en\.md:\d+: a mark stays open/],
    [
      { "zh.md": FILES["zh.md"].slice(0, FILES["zh.md"].indexOf("## two")) },
      /^zh\.md:1: step two has no words in zh\.md$/,
    ],
    [
      { "solution.txt": FILES["solution.txt"].replace("# step two", "# step three") },
      /^solution\.txt:9: lesson\.txt has no step three$/,
    ],
    [
      { "solution.txt": FILES["solution.txt"].replace("crash leader\n----", "crash leader\nrun") },
      /^solution\.txt:4: expected ---- after the command "crash leader"$/,
    ],
  ];
  for (const [changes, expected] of cases) {
    const problems = problemsOf(changes);
    assert(problems.some((problem) => expected.test(problem)), `${expected}: ${problems.join("\n")}`);
  }
});

Deno.test("each error in a lesson's plan is reported with its line", () => {
  const plan = FILES["lesson.txt"];
  const cases: readonly (readonly [was: string, becomes: string, message: string])[] = [
    ["part: agreement", "part: cooking", "1: expected part: one of "],
    ["part: agreement", "step early", "1: expected part:"],
    ["minutes: 5", "minutes: few", "2: expected minutes: as a whole number"],
    ["minutes: 5", "done early: role candidate", '2: "done" before the first step'],
    ["step one", "step One", "4: expected step <id>, in small letters"],
    ["step two", "step one", "8: there are two steps one"],
    ["step two", "stepp two", '8: "stepp" is not understood; did you mean step?'],
    ["= B by up", "", "5: expected predict <id> "],
    ["choice A B = B", "choice A = A", "5: a question needs at least two options"],
    ["done up:", "done up", "6: expected done <id>: <condition>"],
  ];
  for (const [was, becomes, message] of cases) {
    const problems = problemsOf({ "lesson.txt": plan.replace(was, becomes) });
    assert(
      problems.some((problem) => problem.startsWith(`lesson.txt:${message}`)),
      `${message}: ${problems.join("\n")}`,
    );
  }
  assert(problemsOf({ "lesson.txt": "" }).includes("lesson.txt:1: expected at least one step"));
});

Deno.test("each error in a lesson's text is reported with its line, and a list item includes its continuation lines", () => {
  const en = FILES["en.md"];
  const first = en.split("\n").indexOf("The leader is about to go.") + 1;
  assert(first > 0);
  const cases: readonly (readonly [was: string, becomes: string, message: string])[] = [
    [
      "## one: The first",
      "Hello.\n\n## one: The first",
      `${first - 2}: expected ## <step>: <title> before the first words`,
    ],
    [
      "## one: The first",
      "## ten: The first",
      `${first - 2}: expected ## <step>: <title>, with a step of lesson.txt`,
    ],
    ["The leader is about to go.", "> said", `${first}: ">" is not among the marks that lessons know`],
    [
      "The leader is about to go.",
      "| a | b |\n| - | - |\n| 1 |",
      `${first + 2}: a row of 1 cells in a table of 2`,
    ],
  ];
  for (const [was, becomes, message] of cases) {
    const problems = problemsOf({ "en.md": en.replace(was, becomes) });
    assert(
      problems.some((problem) => problem.startsWith(`en.md:${message}`)),
      `${message}: ${problems.join("\n")}`,
    );
  }

  const list = "- the leader\n  goes\n- nobody stays";
  const { lesson, problems } = readLesson("01-test", {
    ...FILES,
    "en.md": en.replace("The leader is about to go.", list),
  }, GLOSSARY);
  assert.deepEqual(problems, []);
  const [block] = lesson!.steps[0]!.texts.en.before;
  assert(block?.kind === "list");
  assert.deepEqual(
    block.items.map((item) => item.map((part) => typeof part === "string" ? part : part.text).join("")),
    [
      "the leader goes",
      "nobody stays",
    ],
  );
});

Deno.test("a missing file is reported by name", () => {
  const { "zh.md": _, ...rest } = FILES;

  const { lesson, problems } = readLesson("01-test", rest, GLOSSARY);

  assert.equal(lesson, null);
  assert.deepEqual(problems, [{ file: "zh.md", line: 1, message: "01-test has no zh.md" }]);
});
