// How the page tests' transcripts are shortened, summed up and kept in step with the tests.

import assert from "node:assert/strict";
import { countUsual, Transcript } from "../support/transcript.ts";
import { describeChanges, orphanedTranscripts } from "./rewrite.ts";

Deno.test("every transcript belongs to a file of page tests", () => {
  assert.deepEqual(orphanedTranscripts(), [], "./flotilla test --rewrite removes them");
});

Deno.test("a page test without a transcript fails, and names the command that writes it", () => {
  const transcript = new Transcript("tests/web/new_test.ts", "a new test");

  assert.throws(() => transcript.compare(["Hello"]), /flotilla test tests\/web\/new_test.ts --rewrite/);
});

Deno.test("usual lines are counted, so that a missing one still shows", () => {
  const usual = new Set(["Watch", "Sizing", "Lessons"]);

  assert.deepEqual(countUsual(["Watch", "Sizing", "x=1", "Lessons"], usual), [
    "(2 as usual)",
    "x=1",
    "(1 as usual)",
  ]);
  assert.deepEqual(countUsual(["Watch", "x=1", "Lessons"], usual), ["(1 as usual)", "x=1", "(1 as usual)"]);
});

Deno.test("a line that has changed in many transcripts is listed once", () => {
  const before = new Map([["a", "Crash\nx=1"], ["b", "Crash"], ["c", "same"]]);
  const after = new Map([["a", "Stop\nx=1"], ["b", "Stop"], ["c", "same"]]);

  assert.deepEqual(describeChanges(before, after).slice(0, 3), [
    "   2 × - Crash",
    "   2 × + Stop",
    "Changed transcripts: 2. Distinct lines: 2.",
  ]);
});
