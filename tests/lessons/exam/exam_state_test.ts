// Tests the exam's translations and its handling of worker failures.

import assert from "node:assert/strict";
import { examEn } from "#web/pages/lessons/exam/en.ts";
import { examZh } from "#web/pages/lessons/exam/zh.ts";
import { PLAIN_STATE, stubGlobals } from "../../support/stub_globals.ts";

const SEED = 1;

Deno.test("both languages of the exam have the same texts", () => {
  const shape = (texts: object) => Object.entries(texts).map(([key, text]) => [key, typeof text]);
  assert.deepEqual(shape(examZh), shape(examEn));
});

Deno.test("the exam and the log search report a worker failure and can be retried", async () => {
  const workers: EventTarget[] = [];
  const failToLoad = async () => {
    workers.at(-1)!.dispatchEvent(new Event("error"));
    await new Promise((turn) => setTimeout(turn));
  };
  function BrokenWorker() {
    const worker = Object.assign(new EventTarget(), { postMessage: () => {}, terminate: () => {} });
    workers.push(worker);
    return worker;
  }
  using _globals = stubGlobals({ $state: PLAIN_STATE, Worker: BrokenWorker });
  const { Exam } = await import("#web/pages/lessons/exam/exam.svelte.ts");
  const { Drawing } = await import("#web/pages/possible/drawing.svelte.ts");
  const exam = new Exam();
  exam.open(SEED);
  await failToLoad();
  assert.equal(exam.hasFailed, true);
  exam.open(SEED);
  assert.deepEqual([exam.hasFailed, workers.length], [false, 2]);

  const drawing = new Drawing();
  drawing.write(1);
  await failToLoad();
  assert.equal(drawing.hasFailed, true);
  drawing.searchAgain();
  assert.deepEqual([drawing.hasFailed, workers.length], [false, 4]);
});
