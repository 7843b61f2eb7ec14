// The course meets its readers in their own words, and then keeps to one term for each thing.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { textIn } from "#web/palette/documents.ts";

const { lessons } = readCourse();
const lessonOf = (name: string) => lessons.find(({ slug }) => slug.endsWith(name))!;

Deno.test("members are introduced as nodes, and the lesson on size concludes with an odd number", () => {
  const introduction = lessonOf("meet-the-crew").steps[0]!.texts;
  const conclusion = lessonOf("tolerance").texts;

  assert.match(textIn(introduction.en.before), /node/);
  assert.match(textIn(introduction.zh.before), /节点/);
  assert.match(textIn(conclusion.en.answer), /odd/);
  assert.match(textIn(conclusion.zh.answer), /奇数/);
});

Deno.test("the Chinese lessons have one term for latency, for failover and for each role", () => {
  const text = textIn(lessons.flatMap((lesson) => [lesson, ...lesson.steps]).map(({ texts }) => texts.zh));

  assert.equal(text.match(/延迟|往返时间|故障切换|领导人|追随者|候选人|投票者/g), null);
});
