// Tests the lessons' addresses, follow-up links, translations and saved progress.

import assert from "node:assert/strict";
import { lessonFiles, readCourse } from "#lessons/course.ts";
import { type Lesson, LessonRun } from "#core/teaching/lessons/mod.ts";
import { embedStepOf, lessonHash, lessonNamed, lessonNameOf } from "#web/addresses/lessons.ts";
import { followMovedSteps } from "#web/pages/lessons/released_progress.ts";
import { asRecord } from "#web/pages/lessons/lesson_record.ts";
import { nextPages } from "#web/pages/lessons/next_pages.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { learnZh } from "#web/pages/lessons/zh.ts";
import { zh } from "#web/text/zh.ts";
import RELEASED_PROGRESS from "./released_progress.json" with { type: "json" };

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

Deno.test("both languages of the learn page have the same texts", () => {
  const shape = (value: unknown): unknown =>
    typeof value === "object" && value !== null
      ? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, shape(part)]))
      : typeof value;
  assert.deepEqual(shape(learnZh), shape(learnEn));
});

Deno.test("every lesson has an address of its own, and an unknown address opens none", () => {
  const names = lessons.map(lessonNameOf);
  assert.equal(new Set(names).size, lessons.length);
  assert.equal(lessonHash(lessonCalled("tolerance"), "half"), "#/learn/tolerance/half");
  assert.equal(lessonNamed(lessons, "4"), null);
  assert.equal(lessonNamed(lessons, "null"), null);
});

Deno.test("every lesson has follow-up links, and every part ends with a challenge or an exercise", () => {
  const after = (lesson: Lesson) => nextPages(lesson, lessons).map(({ name }) => name);
  for (const lesson of lessons) {
    assert.ok(after(lesson).length > 0, lesson.slug);
    for (const name of after(lesson)) assert.ok(learnEn.ways[name] && learnZh.ways[name], name);
  }
  const numbered = lessons.filter(({ number }) => number !== null);
  for (const lesson of numbered) {
    if (numbered.findLast(({ part }) => part === lesson.part) !== lesson) continue;
    const onward = ["longest-outage", "no-leader", "gallery", "write"];
    assert.ok(after(lesson).some((name) => onward.includes(name)), `${lesson.slug} ends its part`);
  }
});

Deno.test("stored progress of another version, or any other data, is ignored", () => {
  const good = {
    progress: { slug: "a", step: 0, revealed: false, said: { q: ["A"] }, decidedAt: {} },
    done: false,
  };
  assert.deepEqual(asRecord(good, "a"), good);
  for (
    const bad of [
      null,
      7,
      {},
      { ...good, done: 1 },
      { ...good, progress: { ...good.progress, slug: "b" } },
      { ...good, progress: { ...good.progress, said: { q: "A" } } },
    ]
  ) assert.equal(asRecord(bad, "a"), null);
});

/** The steps in the order by which releases without step IDs stored progress. */
const RELEASED_STEPS = {
  "meet-the-crew": "crash back write",
  "election": "crash split prevote",
  "commit": "quorum ends",
  "tolerance": "stairs revive",
  "stale-leader": "two write etcd",
  "crash": "power tab snapshot wipe",
  "static-start": "flags broken again",
  "discovery": "today dns token",
  "membership": "two learner replace",
  "proxy": "crowd kill",
  "leases": "expire leader replay race",
  "shared-member": "refuse shared lose",
  "figure-8": "elected majority replaced own",
  "linearizable": "points swapped unanswered old-leader",
  "two-majorities": "jump one joint leave",
  "exactly-once": "twice saved snapshot",
  "two-sites": "larger force even split",
  "tie-breaker": "third far learner witness",
  "moving-members": "shrink move replace",
  "database-growth": "history compact defrag",
  "slow-disk": "follower needed leader",
  "real-thing": "install local grow machines",
};

/** What the page makes of one stored record: its own lesson, and the lesson that its step has moved to. */
function reopened(progress: { slug: string }): readonly LessonRun[] {
  const records = new Map([[progress.slug, asRecord({ progress, done: false }, progress.slug)!]]);
  followMovedSteps(records);
  return [...records].map(([slug, record]) =>
    new LessonRun(lessons.find((one) => one.slug === slug)!, record.progress)
  );
}

Deno.test("progress that was stored by position opens the same step", () => {
  for (const [name, ids] of Object.entries(RELEASED_STEPS)) {
    const stored = { slug: lessonCalled(name).slug, revealed: false, said: {}, decidedAt: {} };

    const opened = [...ids.split(" "), "end"].map((_, step) => reopened({ ...stored, step }).at(-1)!);

    assert.equal(opened.map((run) => run.step?.id ?? run.phase).join(" "), `${ids} done`);
  }
});

Deno.test("progress by position keeps its answers", () => {
  const stored = { slug: "18-two-majorities", step: 1, revealed: true, said: { one: ["B"] } };

  const [run] = reopened({ ...stored, decidedAt: { none: 0 } });

  assert.deepEqual(run!.reveals().map(({ judgement }) => judgement.right), [true]);
});

Deno.test("an embed that names no step keeps its released one", () => {
  for (const [name, ids] of Object.entries(RELEASED_STEPS)) {
    assert.equal(embedStepOf(lessonCalled(name)), ids.split(" ")[0], name);
  }
});

Deno.test("progress at a moved step continues with the next step of its lesson", () => {
  const stored = {
    slug: "04-tolerance",
    step: 1,
    revealed: true,
    said: { read: ["B"] },
    decidedAt: { read: 9 },
  };

  for (const progress of [stored, { ...stored, stepId: "revive" }]) {
    const [own] = reopened(progress);
    assert.deepEqual([own!.step?.id, own!.phase], ["half", "asking"]);
  }
});

Deno.test("progress that a release stored opens its step, or follows it to its new lesson", () => {
  const continuesAt: Record<string, string> = { "03-commit": "lose", "20-two-sites": "three" };
  for (const progress of RELEASED_PROGRESS) {
    const { slug, stepId } = progress;

    const [own, moved] = reopened(progress);

    const resumed = (moved ?? own)!;
    assert.deepEqual([resumed.step?.id ?? "", resumed.phase], [stepId, stepId === "" ? "done" : "revealed"]);
    if (moved) assert.deepEqual([own!.step!.id, own!.progress().said], [continuesAt[slug], {}]);
  }
});

Deno.test("progress at a step that is now a goal, or under “Go deeper”, opens that step", () => {
  const stored = [
    ["02-election", "prevote", { returns: ["B"] }, "28-prevote"],
    ["02-election", "trial", { term: ["2"] }, "28-prevote"],
    ["03-commit", "lose", {}, "03-commit"],
    ["03-commit", "keep", {}, "03-commit"],
    ["08-stale-leader", "two", { read: ["B"] }, "08-stale-leader"],
    ["04-tolerance", "stairs", { smallest: ["5"] }, "04-tolerance"],
    ["20-two-sites", "larger", { stops: ["large"] }, "20-two-sites"],
  ];
  for (const [slug, stepId, said, opened] of stored) {
    for (const revealed of [false, true]) {
      const progress = { slug, step: 3, stepId, revealed, said, decidedAt: {} };

      const run = reopened(progress).at(-1)!;

      assert.deepEqual([run.lesson.slug, run.step!.id], [opened, stepId]);
      assert.equal(run.phase, revealed ? "revealed" : "running");
    }
  }
});

Deno.test("progress in a merged lesson continues at its step, and never replaces other progress", () => {
  const old = {
    progress: {
      slug: "05-odd-sizes",
      step: 0,
      stepId: "four",
      revealed: false,
      said: { four: ["B"] },
      decidedAt: {},
    },
    done: false,
  };
  const finished = { progress: { ...old.progress, slug: "04-tolerance", step: 2, stepId: "" }, done: true };
  const [alone, both] = [[old], [old, finished]].map((records) =>
    new Map(records.map((one) => [one.progress.slug, one]))
  );

  followMovedSteps(alone!);
  followMovedSteps(both!);

  const run = new LessonRun(lessonCalled("tolerance"), alone!.get("04-tolerance")!.progress);
  assert.deepEqual([run.step?.id, run.progress().said], ["four", { four: ["B"] }]);
  assert.deepEqual([...both!.values()], [old, finished]);
});

Deno.test("a page that a Chinese lesson names is in the navigation", () => {
  const named = lessons.flatMap(({ slug }) =>
    lessonFiles(slug)["zh.md"]!.match(/(?<=“)[^”]+(?=”页)|(?<=\[)[^\]]+(?=\]\([^)]*\)页)/g) ?? []
  );

  assert.ok(named.length > 0);
  assert.deepEqual(named.filter((name) => !Object.values(zh.nav.main).includes(name)), []);
});
