// A failure that cannot be repeated must name its cause at the end of the log.

import assert from "node:assert/strict";
import { withBench } from "../support/tools.ts";
import { errorsIn, failedFiles } from "./test_output.ts";

const TESTS = `
Deno.test("passes", () => {});
Deno.test("throws", () => { throw new Error("thrown"); });
Deno.test("leaves a promise", async () => {
  Promise.reject(new Error("dangling"));
  await new Promise((resume) => setTimeout(resume, 60_000));
});
Deno.test("never starts", () => {});`;

Deno.test("the summary names an uncaught error and the test during which it happened", () =>
  withBench(async (bench) => {
    const file = `${bench.root}/some_test.js`;
    Deno.writeTextFileSync(file, TESTS);
    const { output } = await bench.run(Deno.execPath(), ["test", "--no-config", file], { NO_COLOR: "1" })
      .ended;

    const errors = errorsIn(output).map((error) => error.split("\n", 2).map((line) => line.trim()));

    assert.deepEqual(errors, [
      ["throws", "error: Error: thrown"],
      ['an uncaught error during "leaves a promise"', "error: (in promise) Error: dangling"],
    ]);
  }));

Deno.test("the command to run a job again has every file that failed, also with a generated test name", () => {
  const own = "tests/runner/watch_test.ts";
  const files = [own, "tests/player/undo_test.ts"];
  const againAfter = (...failures) =>
    failedFiles(files, `\n FAILURES \n\n${failures.join("\n")}\n\nFAILED | 1 passed | 2 failed (1s)`);
  const ownFailure = `any name => ./${own}:1:1`;

  assert.deepEqual(againAfter(ownFailure), [own]);
  assert.deepEqual(againAfter(ownFailure, "built at run time => ./tests/support/in_process.ts:1:1"), files);
});
