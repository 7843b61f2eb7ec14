// Tests the links and texts of the revision sheet and the exam.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { MOMENTS } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { drawCases } from "#core/teaching/lessons/exam/cases.ts";
import { readCourse } from "#lessons/course.ts";
import { caseWords } from "#web/pages/lessons/exam/case_words.ts";
import { lessonNamed, stepIndexOf } from "#web/addresses/lessons.ts";
import { POINT_RUNS, SHEET_RUNS, SHEET_SLUG } from "#web/addresses/revise.ts";
import { yourTurnHash } from "#web/addresses/your_turn.ts";
import { SECTIONS } from "#web/pages/setup/sections.ts";
import { examEn } from "#web/pages/lessons/exam/en.ts";
import { examZh } from "#web/pages/lessons/exam/zh.ts";
import { reviseEn } from "#web/pages/lessons/revise/en.ts";
import { reviseZh } from "#web/pages/lessons/revise/zh.ts";

const { lessons } = readCourse();

Deno.test("each link of a lesson, of the sheet and of a full answer leads somewhere", () => {
  const exercises = [...Deno.readDirSync(new URL("../../../extras/write_raft/content", import.meta.url))];
  const incidents = [...Deno.readDirSync(new URL("../../../extras/incidents/content", import.meta.url))];
  const exists = ([pageName, name, step]: readonly string[]): boolean => {
    if (pageName === "moments") return MOMENTS.some(({ slug }) => slug === name);
    if (pageName === "possible" || pageName!.startsWith("lab?sites=")) return true;
    if (pageName === "watch") return name === "timing";
    if (pageName === "lab") return /^(fit|fast)($|\?sites=)/.test(name!);
    if (pageName === "setup") return name === undefined || SECTIONS.some((section) => section === name);
    if (pageName === "incidents") return incidents.some((folder) => folder.name === name);
    if (pageName === "gallery") return brokenRuleOf(name!) !== null;
    if (pageName === "write") return exercises.some((folder) => folder.name.slice(3) === name);
    const lesson = lessonNamed(lessons, name!);
    return name === SHEET_SLUG || `#/learn/${name}/${step}` === yourTurnHash() ||
      (lesson !== null && (step === undefined || stepIndexOf(lesson, step) !== null));
  };

  const links = [...JSON.stringify([lessons, SHEET_RUNS, POINT_RUNS]).matchAll(/"#\/([^"]*)"/g)].map((
    [, path],
  ) => path!);

  assert.ok(links.length > 40);
  assert.deepEqual(links.filter((path) => !exists(path.split("/"))), []);
});

Deno.test("model answers have three points, and exam cases have complete sentences, in both languages", () => {
  for (const { topics } of [reviseEn, reviseZh]) {
    assert.ok(Object.values(topics).every((topic) => !("points" in topic) || topic.points.length === 3));
  }
  const prng = new Prng(1);
  for (const one of Array.from({ length: 30 }, () => drawCases(prng)).flat()) {
    const words = [caseWords(one, examEn, "en"), caseWords(one, examZh, "zh")].flatMap(Object.values);
    for (const sentence of words) assert.match(sentence, /^(?!.*(undefined|null|NaN))\S.*[.?。？]$/);
  }
});
