// Checks every lesson without a browser: it is complete in both languages, its conditions are false before
// its solution and true after it, and the solution's commands print what is written. `deno task lessons`
// reports the same with file and line.

import assert from "node:assert/strict";
import { ETCD_PRICES } from "#core/teaching/sizing/etcd_prices.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { linkCeilingOf } from "#core/teaching/sizing/model/sizes_compared.ts";
import { readFileSync } from "node:fs";
import {
  answerKeys,
  LessonRun,
  parseCommand,
  parseScenario,
  plainText,
  playLesson,
  readLesson,
  RecordedRun,
  ScenarioRunner,
} from "#core/teaching/lessons/mod.ts";
import { essayQuestions, lessonFiles, LESSONS_FOLDER, readCourse } from "#lessons/course.ts";
import { courseModule } from "#web/build/lessons_plugin.ts";
import { LANGUAGES } from "#core/base/language.ts";
import { differenceText } from "../../scenarios/expectations.ts";

const course = readCourse();

Deno.test("no lesson has a mistake in its files", () => {
  assert.deepEqual(course.problems, []);
});

Deno.test("the path comes first, and newer lessons come after the lesson that they name", () => {
  const numbers = course.lessons.flatMap(({ number }) => number === null ? [] : [number]);

  assert.deepEqual(
    numbers.join(" "),
    "1 2 3 8 4 20 27 29 28 15 16 25 21 22 23 24 26 17 9 19 10 11 12 18 13 14",
  );
});

Deno.test("every lesson answers its own question, in both languages", () => {
  const open = course.lessons.filter(({ part, sizes, texts }) =>
    part !== "challenges" && sizes.length === 0 && !(texts.en.answer && texts.zh.answer)
  );

  assert.deepEqual(open.map(({ slug }) => slug), []);
});

Deno.test("a lesson can come after another one only by its number", () => {
  const files = { ...lessonFiles("04-tolerance") };
  files["lesson.txt"] = files["lesson.txt"]!.replace("minutes:", "after: crash\nminutes:");

  const { problems } = readLesson("04-tolerance", files, course.glossary);

  assert.equal(problems[0]!.message, "expected after: with a lesson's number");
});

Deno.test("the examples of lessons/README.md, pasted into files, make a valid lesson", () => {
  const guide = readFileSync(`${LESSONS_FOLDER}README.md`, "utf8");
  const [plan = "", setUp = "", solution = "", en = "", zh = ""] = [
    ...guide.matchAll(/\n\n```\n([^]*?)^```$/gm),
  ]
    .map(([, block]) => block!);

  const { lesson, problems } = readLesson("15-pasted", {
    "lesson.txt": plan,
    "en.md": en,
    "zh.md": zh,
    "scenario.txt": setUp,
    "solution.txt": solution,
  }, course.glossary);

  assert.deepEqual(problems, []);
  const [step] = playLesson(lesson!);
  assert.deepEqual([step!.metBefore, step!.unmet], [[], []]);
});

Deno.test("a lesson can be checked alone, even while it is incomplete", () => {
  const { lessons, problems } = readCourse(["04-tolerance", "15-begun"]);

  assert.deepEqual(lessons.map(({ slug }) => slug), ["04-tolerance"]);
  assert.equal(problems[0]!.message, "15-begun has no lesson.txt");
});

Deno.test("the lesson about commit has time to show the commit at three of five disks", () => {
  const step = course.lessons.find(({ slug }) => slug === "03-commit")!.steps[0]!;
  const runner = new ScenarioRunner();
  for (const { command } of parseScenario(step.setUp)) runner.run(command);
  const run = (text: string) => runner.run(parseCommand(text));
  const diskCount = () => run("log last=1").split("\n").filter((row) => /^n\d .*[-+*]$/.test(row)).length;

  run("put x 1");

  assert.equal(diskCount(), 3);
  run("run for=100ms");
  assert.equal(diskCount(), 3);
});

for (const lesson of course.lessons) {
  Deno.test(`${lesson.slug}: its solution makes every condition true that was false before`, () => {
    const steps = playLesson(lesson);

    for (const step of steps) {
      assert.deepEqual(step.metBefore, [], `${step.id}: true before anything is done`);
      assert.deepEqual(step.unmet, [], `${step.id}: not made true by the solution`);
      assert.deepEqual(step.impossibleMet, [], `${step.id}: came true although nothing should make it`);
      const difference = differenceText([...step.setUp, ...step.solution], `${lesson.slug} ${step.id}`);
      assert(difference === "", `\n${difference}\n\nread the difference; then: ./flotilla lessons --rewrite`);
    }
  });

  Deno.test(`${lesson.slug}: on a replayable run, as the page plays it, the solution does the same`, () => {
    for (const step of playLesson(lesson, RecordedRun.carry)) {
      assert.deepEqual(step.metBefore, [], `${step.id}: true before anything is done`);
      assert.deepEqual(step.unmet, [], `${step.id}: not made true by the solution`);
      assert.deepEqual(step.impossibleMet, [], `${step.id}: came true although nothing should make it`);
    }
  });

  Deno.test(`${lesson.slug}: the set-up alone, however long it runs, makes no condition true`, () => {
    const run = new LessonRun(lesson);
    const runner = new ScenarioRunner({ onMoment: (moment) => run.observe(moment) });
    for (const [place, step] of lesson.steps.entries()) {
      if (step.setUp === "") continue;
      run.goTo(place);
      for (const { command } of parseScenario(step.setUp)) runner.run(command);
      for (const { id, right } of step.predictions) run.commit(id, right);
      for (const { command } of parseScenario("run for=5s\n----\n")) if (runner.cluster) runner.run(command);

      assert.deepEqual(run.checklist().filter(({ met }) => met), [], step.id);
    }
  });

  Deno.test(`${lesson.slug}: every wrong answer has its own feedback, in both languages`, () => {
    for (const step of lesson.steps) {
      for (const prediction of step.predictions) {
        for (const language of LANGUAGES) {
          const { answers } = step.texts[language].predictions[prediction.id]!;
          const texts = answerKeys(prediction).map((key) => plainText(answers[key]!));

          assert.equal(new Set(texts).size, texts.length, `${step.id} ${prediction.id}: two answers are one`);
        }
      }
    }
  });
}

Deno.test("the texts of the two languages are about equally long", () => {
  for (const lesson of course.lessons) {
    const lengths = LANGUAGES.map((language) =>
      JSON.stringify(lesson.steps.map(({ texts }) => texts[language])).length
    );
    const [english, chinese] = lengths;
    assert(chinese! > english! / 3.5 && chinese! < english!, `${lesson.slug}: ${english} and ${chinese}`);
  }
});

Deno.test("every word, flag and command of the tutorials occurs in both languages", () => {
  const words = [
    ..."Raft node member cluster peer client WAL snapshot proxy leader follower candidate term index".split(
      " ",
    ),
    ..."--name --data-dir --listen-peer-urls --initial-advertise-peer-urls --listen-client-urls".split(" "),
    ..."--advertise-client-urls --initial-cluster --initial-cluster-token --initial-cluster-state".split(" "),
    ..."--heartbeat-interval --election-timeout --keys-only --peer-urls --version goreman Procfile docker"
      .split(" "),
    ...[
      "goreman check",
      "goreman run stop",
      "goreman run start",
      "brew install",
      "yum install",
      "./build",
      "systemd",
    ],
    ..."--snapshot-count --discovery --discovery-srv ETCD_DISCOVERY ETCD_INITIAL_CLUSTER".split(" "),
    ...[
      "member list",
      "member add",
      "member remove",
      "grpc-proxy start",
      "--endpoints",
      "--prefix",
      "_config/size",
    ],
    ...[
      "discovery.etcd.io/new?size=3",
      "--listen-addr",
      "existing",
      "unstarted",
      "heartbeat",
      "election timeout",
    ],
  ];
  for (const language of LANGUAGES) {
    const text =
      course.lessons.map(({ slug }) => readFileSync(`${LESSONS_FOLDER}${slug}/${language}.md`, "utf8"))
        .join("\n") + readFileSync(`${LESSONS_FOLDER}glossary.md`, "utf8");
    const missing = words.filter((word) => !text.toLowerCase().includes(word.toLowerCase()));

    assert.deepEqual(missing, [], language);
  }
});

Deno.test("the lesson about tolerance quotes the prices that were measured on etcd", () => {
  const prices = ETCD_PRICES.filter(({ size }) => size === 3 || size === 5);
  for (const language of LANGUAGES) {
    const text = lessonFiles("04-tolerance")[`${language}.md`]!;

    for (
      const figure of prices.flatMap((
        { sentBytes, putsPerSecond },
      ) => [sentBytes, putsPerSecond])
    ) {
      assert.ok(text.includes(figure.toLocaleString("en")), `${language}: ${figure}`);
    }
    assert.ok(text.includes(linkCeilingOf(describeText("5"))!.toLocaleString("en")), language);
  }
});

Deno.test("the page's module contains the same course", async () => {
  const module: { course: unknown } = await import(
    `data:text/javascript,${encodeURIComponent(await courseModule())}`
  );

  assert.deepEqual(
    module.course,
    JSON.parse(JSON.stringify({ glossary: course.glossary, lessons: course.lessons })),
  );
});

Deno.test("every lesson on sizing links to a section of the guide", () => {
  const anchors = essayQuestions().en.map(({ id }) => id);

  const unlinked = course.lessons.filter(({ part, guide }) =>
    part === "how-many" && !anchors.includes(guide!)
  );

  assert.deepEqual(unlinked.map(({ slug }) => slug), []);
});
