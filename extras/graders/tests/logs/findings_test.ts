// Tests the findings of log analysis: no false positives across tests, no unfounded all-clear, and causes
// where visible.

import assert from "node:assert/strict";
import { linesOf } from "../../core/logs/crash_loss.ts";
import { PlayedLog } from "../../core/logs/played_log.ts";
import { checkLog } from "../../jobs/checked_log.ts";
import { paintFor } from "#workers/tools/cli/paint.ts";
import { logReport } from "../../tools/logs/report.ts";
import { WORDS } from "../../tools/logs/words.ts";

/** Analyses a log. Objects are written as lines of JSON. */
function analyze(...lines: readonly (string | object)[]) {
  const text = lines.map((line) => typeof line === "string" ? line : JSON.stringify(line)).join("\n");
  const log = checkLog(new TextEncoder().encode(text));
  assert.ok(log.kind === "log");
  return {
    runs: log.runs,
    rules: log.runs.map(({ contradictions }) => contradictions.map(({ rule }) => rule)),
    report: logReport(log, WORDS.en!, paintFor(false)),
  };
}

const saved = (server: number, term: number, vote: number) => `S${server} Saved State T:${term} VF:${vote}`;
const leads = (server: number, term: number) => `S${server} becomes leader at term ${term}`;
const NEXT_TEST = ["  ... Passed --", "Test (2C): second ..."];

Deno.test("servers that print after the next test's title contradict nothing in that test", () => {
  const applies = (command: number) => `S1 applied command: ${command}, index: 1`;
  const stragglers = {
    "a high term": [saved(2, 13, 0), saved(2, 13, 0), saved(2, 1, 2)],
    "a term that still rises": [saved(2, 13, 0), saved(2, 1, 2), saved(2, 14, 2), saved(2, 2, 1)],
    "a vote in term 1": [saved(2, 1, 0), saved(2, 1, 0), saved(2, 1, 2)],
    "an applied entry": [leads(0, 1), applies(7), leads(1, 1), applies(8)],
  };

  for (const [name, [last, ...next]] of Object.entries(stragglers)) {
    assert.deepEqual(analyze("Test (2C): first ...", last!, ...NEXT_TEST, ...next).rules, [[], []], name);
  }
  const own = [saved(2, 1, 2), saved(2, 2, 2), saved(2, 1, 2)];
  assert.deepEqual(analyze("Test (2C): first ...", saved(2, 2, 0), ...NEXT_TEST, ...own).rules, [
    [],
    ["termsGrow"],
  ]);
});

Deno.test("without titles, a test begins where the servers start together and the terms begin again", () => {
  const start = (count: number) => Array.from({ length: count }, (_, server) => `[${server}] started`);

  assert.deepEqual(analyze(...start(5), leads(2, 1), ...start(3), leads(0, 1)).rules, [[], []]);
  assert.deepEqual(analyze(...start(3), leads(2, 1), ...start(3), leads(0, 2)).rules, [[]]);
  assert.deepEqual(analyze(...start(3), leads(2, 1), ...start(1), leads(0, 1)).rules, [["oneLeaderPerTerm"]]);
});

Deno.test("ignores a killed server's unanswered campaign", () => {
  const restart = ["S1 Started at T:1 LLI:0", saved(1, 1, 0)];

  assert.deepEqual(analyze(saved(1, 1, 0), saved(1, 2, 1), ...restart, saved(1, 2, 2)).rules, [[]]);
  assert.deepEqual(analyze(saved(1, 1, 0), saved(1, 2, 1), ...restart, leads(1, 2)).rules, [[]]);
  assert.deepEqual(analyze(saved(1, 1, 0), saved(1, 2, 1), saved(0, 2, 1), ...restart).rules, [[
    "termsGrow",
  ]]);
});

Deno.test("ignores a late leader line for a term that the server has left", () => {
  assert.deepEqual(analyze(leads(2, 1), saved(1, 3, 1), leads(1, 1)).rules, [[]]);
  assert.deepEqual(analyze(leads(2, 1), "S1 start elect T:3", leads(1, 1)).rules, [[]]);
  assert.deepEqual(analyze(leads(2, 1), saved(1, 1, 1), leads(1, 1)).rules, [["oneLeaderPerTerm"]]);
});

Deno.test("fields between bars are read", () => {
  const line = (server: number) =>
    `14:42:05.509320 VOTE   [S${server} | term=4 | state=Leader | commit=0] becomes LEADER`;

  assert.deepEqual(analyze(line(0), line(1)).rules, [["oneLeaderPerTerm"]]);
});

Deno.test("does not report an unparsed test as free of contradictions", () => {
  const { report } = analyze("Test (2C): first ...", "S0 waits", ...NEXT_TEST, leads(0, 1));

  assert.match(report, /first {2}passed\n {2}Nothing to compare.*\n\n.*second\n {2}No line contradicts/);
});

Deno.test("blames state lost in a crash, and quotes the write, crash and restart", () => {
  const crash = [{ server: 1, stop: true }, { server: 1, start: true }];
  const losses = {
    term: [{ server: 1, term: 4 }, ...crash, { server: 1, term: 3 }],
    vote: [{ server: 1, term: 4, votedFor: 0 }, ...crash, { server: 1, term: 4, votedFor: 2 }],
    entry: [
      { server: 1, term: 1, log: [1], commitIndex: 1 },
      ...crash,
      { server: 1, term: 2, role: "leader", log: [] },
    ],
  };

  for (const [what, lines] of Object.entries(losses)) {
    const { runs: [run], report } = analyze(...lines);
    const first = run!.contradictions[0]!;

    assert.deepEqual([first.loss?.what, linesOf(first).map(({ line }) => line)], [what, [1, 2, 3, 4]]);
    assert.match(report, /must survive a crash\. Was it persisted/);
    assert.doesNotMatch(report, /vote for a candidate/);
    assert.equal(analyze(lines[0]!, lines[3]!).runs[0]!.contradictions[0]!.loss, undefined);
  }
});

Deno.test("a violated invariant comes before the hint about timers, which is omitted for Flotilla's own tests", () => {
  const lines = [
    ...[1, 2, 3, 4, 5].map((term) => ({ server: 0, role: "candidate", term })),
    ...[0, 1].map((server) => ({ server, role: "leader", term: 6 })),
  ];

  assert.match(
    analyze({ test: "TestA" }, ...lines).report,
    /Invariant violated[^]*Elections without a winner/,
  );
  assert.doesNotMatch(analyze({ test: "TestFlotillaCrashes, seed 1" }, ...lines).report, /without a winner/);
});

Deno.test("a saved run's report is shown in place of 'no contradiction'", () => {
  const { runs, report } = analyze({ test: "TestA", report: "The test hangs" }, { server: 0, term: 1 });

  assert.equal(runs[0]!.outcome, "failed");
  assert.match(report, /The test hangs$/);
});

Deno.test("only votes that were granted in the candidate's term are drawn", () => {
  const reply = (from: number) => ({ server: 0, receive: "RequestVoteReply", from });
  const voteCount = (...lines: readonly (string | object)[]) =>
    new PlayedLog(analyze({ server: 0, role: "candidate", term: 5 }, ...lines).runs[0]!.notes)
      .present.members[0]!.view!.votes.length;

  assert.equal(voteCount(reply(1), reply(2)), 0);
  assert.equal(
    voteCount({ server: 1, term: 5, votedFor: 0 }, { server: 2, term: 4, votedFor: 0 }, reply(1), reply(2)),
    2,
  );
  assert.equal(voteCount("S0 <- S1 Got vote", "S0 <- S2 vote not granted"), 2);
});

Deno.test("each row of the table of logs has its indexes", () => {
  const { report } = analyze(
    { server: 2, term: 4, lastIncludedIndex: 9, log: [] },
    { server: 0, role: "leader", term: 4, lastIncludedIndex: 16, log: [3, 3, 4] },
    { server: 1, role: "leader", term: 4, log: [1, 3] },
  );

  assert.match(report, /S0 .* 17–19 +3 3 4\n +S1 .* 1–2 +1 3\n +S2 .* snapshot up to 9/);
});
