// Tests exam generation, its export formats, and the `possible` command.

import assert from "node:assert/strict";
import { DIFFICULTIES, generateExam } from "#core/teaching/possible/exam.ts";
import { SHEET_FORMATS, sheetText } from "#core/teaching/possible/exam_files.ts";
import { pictureText } from "#core/teaching/possible/picture.ts";
import { SHEET_EN } from "#core/teaching/possible/sentences_en.ts";
import { SHEET_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { checkPicture } from "#core/teaching/possible/verdict.ts";
import { UsageError } from "#workers/tools/cli/tool.ts";
import { possible } from "#workers/tools/possible/main.ts";

Deno.test("half of a sheet's pictures are possible, none comes twice, and a seed gives the same sheet again", () => {
  for (const difficulty of DIFFICULTIES) {
    const plan = { seed: 7, count: 10, difficulty };
    const questions = generateExam(plan);

    assert.equal(questions.filter(({ verdict }) => verdict.kind === "possible").length, 5);
    assert.equal(new Set(questions.map(({ picture }) => pictureText(picture))).size, 10);
    assert.deepEqual(generateExam(plan), questions);
    assert.notDeepEqual(generateExam({ ...plan, seed: 8 }), questions);
    for (const { picture, verdict } of questions) {
      assert.equal(checkPicture(picture, () => true).kind, verdict.kind);
    }
  }
});

Deno.test("GIFT and Moodle exports contain every answer and escape their text", () => {
  const questions = generateExam({ seed: 3, count: 6, difficulty: "medium" });
  const isTrue = questions.map(({ verdict }) => verdict.kind === "possible");
  const [, gift, moodle] = SHEET_FORMATS.map((format) => sheetText(questions, format, SHEET_EN));

  // GIFT: questions are apart by an empty line, and only unescaped braces hold the answer.
  const parts = gift!.trim().split(/\n\s*\n/);
  assert.deepEqual(
    parts.map((part) => /(?<!\\)\{(TRUE|FALSE)(?:(?<!\\)#(?:\\.|[^\\#{}])*){2}\}$/.exec(part)?.[1]),
    isTrue.map((is) => is ? "TRUE" : "FALSE"),
  );
  const answers = [...moodle!.matchAll(/<answer fraction="(\d+)"[^>]*><text>true<\/text>/g)].map((
    [, grade],
  ) => grade);
  assert.deepEqual(answers, isTrue.map((is) => is ? "100" : "0"));
  const opened = [...moodle!.replace(/<!\[CDATA\[.*?\]\]>/gs, "").matchAll(/<(\/?)([a-z]+)[^>]*>/g)];
  const open: string[] = [];
  for (const [, closes, tag] of opened) {
    if (closes === "") open.push(tag!);
    else assert.equal(open.pop(), tag);
  }
  assert.deepEqual(open, []);
});

Deno.test("solutions follow all questions, in both languages", () => {
  const questions = generateExam({ seed: 3, count: 4, difficulty: "hard" });
  for (const words of [SHEET_EN, SHEET_ZH]) {
    const [asked, solved] = sheetText(questions, "markdown", words).split(`# ${words.solutions}`);
    assert.equal(asked!.split("## ").length, 5);
    assert.equal(solved!.match(/^\*\*\d+\./gm)?.length, 4);
    assert.doesNotMatch(solved!, /undefined|NaN/);
  }
});

Deno.test("the command's exit code tells the answer", () => {
  assert.equal(possible(["1 1 2 / 1 3 / -"]).code, 0);
  assert.equal(possible(["1", "1", "2", "/", "1", "3", "/", "-", "--lang", "zh"]).code, 0);
  assert.equal(possible(["1/2/3"]).code, 1);
  assert.throws(() => possible(["1 x / 2"]), UsageError);
  assert.throws(() => possible(["--exam", "1000"]), UsageError);
  assert.equal(JSON.parse(possible(["1/2/3", "--json"]).lines.join("\n")).nearest.picture, "2 / 2 / 3");
});

Deno.test("--save writes a run in format 5", () => {
  const file = Deno.makeTempFileSync();
  try {
    assert.equal(possible(["1 1 2 / 1 3 / -", "--save", file]).code, 0);
    const text = Deno.readTextFileSync(file);
    assert.equal(JSON.parse(text).plan.rules, "paper");
  } finally {
    Deno.removeSync(file);
  }
});
