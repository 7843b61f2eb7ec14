// Checks the final exam's answers against the Raft paper's rules, over many seeds.

import assert from "node:assert/strict";
import { ask } from "#core/teaching/what_if/ask.ts";
import { closingExam, clusterOf, type ExamItem } from "#core/teaching/lessons/exam/closing_exam.ts";
import { TOPICS } from "#core/teaching/lessons/exam/topics.ts";
import type { Terms } from "#core/teaching/possible/picture.ts";
import { readCourse } from "#lessons/course.ts";

const SEEDS = Array.from({ length: 12 }, (_, at) => at + 1);
const exams = SEEDS.map(closingExam);
const futures = exams.flat().flatMap((item) => item.kind === "future" ? [item] : []);

/** Whether the voter's log is no newer than the candidate's. (§5.4.1) */
function grants(voter: Terms, candidate: Terms): boolean {
  const [own, other] = [voter.at(-1) ?? 0, candidate.at(-1) ?? 0];
  return own < other || (own === other && voter.length <= candidate.length);
}

function canWin(logs: readonly Terms[], candidate: Terms): boolean {
  return logs.filter((voter) => grants(voter, candidate)).length * 2 > logs.length;
}

Deno.test("the seed determines the exam", () => {
  assert.deepEqual(closingExam(3), exams[2]);
  assert.notDeepEqual(exams[0], exams[1]);
});

Deno.test("every exam has nineteen questions, and about half of the yes-or-no answers are yes", () => {
  assert.deepEqual(exams.map(({ length }) => length), SEEDS.map(() => 19));
  const isYes = (item: ExamItem) =>
    item.kind !== "picture" ? item.answer === "yes" : item.verdict.kind === "possible";
  const yesOrNo = exams.flat().filter(({ kind }) => kind !== "sizing");
  const share = yesOrNo.filter(isYes).length / yesOrNo.length;
  assert.ok(share > 0.35 && share < 0.65, `${share}`);
});

Deno.test("every exam asks about the lesson of each topic", () => {
  for (const exam of exams) {
    assert.deepEqual(Object.values(TOPICS).filter((slug) => !exam.some(({ lesson }) => lesson === slug)), []);
  }
});

Deno.test("each question names a lesson of the course", () => {
  const slugs = readCourse().lessons.map(({ slug }) => slug);
  const strangers = exams.flat().filter(({ lesson }) => !slugs.includes(lesson));
  assert.deepEqual(strangers, []);
});

Deno.test("who can lead next, and what can be lost, follows from the logs as in the paper", () => {
  for (const { picture: { logs }, question, answer, members } of futures) {
    if (question.kind === "lead") {
      const own = logs[members.indexOf(question.member)]!;
      assert.equal(answer === "yes", canWin(logs, own), JSON.stringify(logs));
    }
    if (question.kind === "lost") {
      const lacks = (log: Terms) => log[question.index - 1] !== question.term;
      const canGo = logs.some((log) => lacks(log) && canWin(logs, log));
      assert.equal(answer === "yes", canGo, `${JSON.stringify(logs)} ${JSON.stringify(question)}`);
    }
  }
});

Deno.test("the run that explains an answer has the picture's logs and gives the same answer", () => {
  for (const { picture, acts, question, answer, members } of futures.slice(0, 14)) {
    const run = clusterOf(picture, acts);

    const logs = members.map((id) => run.sim.view(id)?.log.map(({ term }) => term) ?? null);
    assert.deepEqual(logs, picture.logs.map((log, at) => picture.stopped.includes(at) ? null : log));
    assert.equal(ask(run, question).answer, answer);
  }
});
