// The verdicts about a student's function.

import assert from "node:assert/strict";
import { runToEnd } from "#core/base/steps.ts";
import { writeEn } from "../web/en.ts";
import { checkRule } from "../core/check_rule.ts";
import type { RuleCode } from "#core/cluster/student_code.ts";
import { installHost } from "../core/host/install.ts";
import { isSolved, mergePassed, type SolutionVerdict } from "../core/verdict.ts";
import {
  codeIn,
  openRun,
  readRunText,
  type RunFile,
  runFileToText,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { readRunQuery, runQuery } from "#workers/share/run_link.ts";
import { openSandbox } from "../jobs/sandbox/quickjs_sandbox.ts";

installHost(await openSandbox());

function verdictOn(source: string, runsMax?: number, rule: Partial<RuleCode> = {}): SolutionVerdict {
  const code: RuleCode = { kind: "rule", decision: "vote", functionName: "mayVote", source, ...rule };
  // Run as the first of two workers, which skips the model check.
  return runToEnd(checkRule(code, { runsMax, parts: 2 }));
}

Deno.test("voting twice yields a counterexample that fails again on replay", () => {
  const verdict = verdictOn("function mayVote(votedFor, candidate) {\n  return true;\n}");
  assert(verdict.kind === "breaks");
  const reading = readRunText(verdict.run);
  assert(reading.kind === "run");
  const opening = openRun(reading.file);
  assert(opening.kind === "open");
  opening.run.advanceTo(Math.ceil(verdict.atMs) + 1);

  assert.equal(verdict.promise, "oneLeaderPerTerm");
  assert.equal(verdict.call?.line, 2);
  assert.deepEqual([verdict.call.returned, verdict.call.expected], [true, false]);
  assert.equal(opening.run.violation?.invariant, "oneLeaderPerTerm");
});

Deno.test("a differently written correct rule passes", () => {
  const verdict = verdictOn("const mayVote = (mine, other) => [null, other].includes(mine);", 5);

  assert.equal(verdict.kind, "held");
});

Deno.test("rejecting a repeated vote request is safe but does not solve the task", () => {
  const verdict = verdictOn("const mayVote = (mine) => mine === null;", 5);

  assert.deepEqual([verdict.kind, isSolved(verdict)], ["held", false]);
  assert.ok(isSolved(verdictOn("const mayVote = (mine, other) => !mine || mine === other;", 5)));
});

Deno.test("reports a harmless difference from the reference", () => {
  const source = "const commitUpTo = (leaderCommit, compared) => Math.min(leaderCommit, compared + 1);";
  const verdict = verdictOn(source, 5, { decision: "followerCommit", functionName: "commitUpTo" });

  assert(verdict.kind === "held");
  assert.deepEqual([verdict.differs?.returned, verdict.differs?.expected], [4, 3]);
});

Deno.test("reports a wrong return type with its line and arguments", () => {
  const verdict = verdictOn("function mayVote(votedFor) {\n\n  return votedFor;\n}");

  assert(verdict.kind === "fails");
  assert.deepEqual([verdict.reason, verdict.line, verdict.expected], ["wrongValue", 3, "boolean"]);
  assert.deepEqual(verdict.call?.arguments[0], { name: "votedFor", value: null });
});

Deno.test("a file and a link carry a run's code", async () => {
  const code = {
    kind: "rule",
    decision: "vote",
    functionName: "f",
    source: "const f = () => true;",
  } as const;
  const plan = { size: 3, profile: "teaching", rules: "textbook", seed: 1 } as const;
  const file: RunFile = {
    plan: { ...plan, learner: code },
    actions: [],
    from: null,
    eventsBefore: 0,
    at: null,
  };
  const linked = await readRunQuery(await runQuery(file));
  const spoilt = runFileToText(file).replace('"vote"', '"nothing"');

  const whole = { kind: "whole", source: "", stage: 2 } as const;
  const written = readRunText(runFileToText({ ...file, plan: { ...plan, learner: whole } }));

  assert.deepEqual(written.kind === "run" && codeIn(written.file), whole);
  assert(linked.kind === "run");
  assert.deepEqual(codeIn(linked.file), code);
  assert.equal(readRunText(spoilt).kind, "broken");
});

Deno.test("a pass says so if the time limit has skipped a random run, on any worker", () => {
  const source = "const mayVote = (mine, other) => [null, other].includes(mine);";
  const code: RuleCode = { kind: "rule", decision: "vote", functionName: "mayVote", source };
  // The second of three workers plays only random runs. With none to play, it skips none.
  const [whole, cut] = [1, 2].map((runsMax) =>
    runToEnd(checkRule(code, { part: 1, parts: 3, runsMax, isEnough: () => true }))
  );
  assert(whole?.kind === "held" && cut?.kind === "held");

  assert.doesNotMatch(writeEn.heldNote(mergePassed([whole, whole]), "9 s"), /cut short/);
  assert.match(writeEn.heldNote(mergePassed([whole, cut]), "0 s"), /^The search was cut short(?!.*0 s)/);
});
