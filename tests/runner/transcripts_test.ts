// How the page tests' transcripts are shortened, summed up and kept in step with the tests.

import assert from "node:assert/strict";
import { withoutClockReadings } from "../support/clock_readings.ts";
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

Deno.test("times and counts of events are masked, in both languages", () => {
  const masked = {
    "0.574 s of cluster time · event 202": "# s of cluster time · event #",
    "集群时间 1.8 秒 · 事件 315": "集群时间 # 秒 · 事件 #",
    "[2 You wrote x=7.] | 0.57 s | Committed in 27 ms, once 2 of 3 disks had it.":
      "[2 You wrote x=7.] | # s | Committed in # ms, once 2 of 3 disks had it.",
    "infra2 won term 3, after 234 ms without a leader.": "infra2 won term 3, after # without a leader.",
    "infra2 tried 11 times in 2.4 s to start an election": "infra2 tried # to start an election",
    "此前 141 毫秒没有可用的领导者": "此前 #没有可用的领导者",
    "[0.761 s] | infra2 | 22:13:20": "[# s] | infra2 | #",
    "Seed | 7c1f | d07275 | [6 invariants hold over 382 checks]":
      "Seed | 7c1f | # | [6 invariants hold over # checks]",
  };

  for (const [line, expected] of Object.entries(masked)) assert.equal(withoutClockReadings(line), expected);
});

Deno.test("terms, votes, settings and Sizing's estimates are not masked", () => {
  const lines = [
    "infra2 won term 3 with 2 of 3 votes.",
    "Any one member | 1.5 ms | 3–5 ms | 1.2–2.4 s | 1.5 s",
    "writes take 12 ms | 写入耗时 12 毫秒",
    "[2 infra1's disk takes 50 ms longer for each write.]",
    "1 invariant violated at event 88",
  ];

  assert.deepEqual(lines.map(withoutClockReadings), lines);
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
