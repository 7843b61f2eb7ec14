// A question is answered with the cluster's own timing. tests/core/cluster/facts plays the answers.

import assert from "node:assert/strict";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { ask } from "#core/teaching/what_if/ask.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";

function runWith(settings, rules = "etcd"): SimRun {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules, seed: 1, behaviour: BEHAVIOUR } });
  run.advanceTo(2_000);
  assert.equal(run.act({ kind: "timing", settings }), null);
  run.advanceTo(2_100);
  return run;
}

/** The answer about the leader's stop, or about a follower's election. */
function said(run: SimRun, kind: "stop" | "lead"): string {
  const leader = run.sim.leader(),
    member = kind === "stop" ? leader : run.sim.ids.find((id) => id !== leader);
  const question = { kind, member }, answer = ask(run, question);
  const [english, chinese] = [ANSWERS_EN, ANSWERS_ZH].map((words) =>
    [words.short, words.reason].map((phrase) =>
      phrase(answer, question, (id) => run.sim.member(id).info.name)
    ).join(" ")
  );
  assert.doesNotMatch(english + chinese, /undefined|NaN/);
  return `${answer.answer}: ${english}`;
}

Deno.test("with equal timeouts the search gives up, and says so", () => {
  const run = runWith({ electionTicks: [6, 6] }, "textbook");

  assert.match(said(run, "stop"), /^undecided: A quorum remains.* in 0 of 5 trials/);
  assert.match(said(run, "lead"), /^undecided: It has the votes/);
});

Deno.test("votes that take longer than the longest timeout elect no member", () => {
  const run = runWith({ roundTripMs: 800 });

  assert.match(said(run, "stop"), /^no: Votes arrive too late.* 330 ms/);
  assert.match(said(run, "lead"), /^no: Votes arrive too late/);
});

Deno.test("a slow network that elects keeps its yes, also where only the longer timeouts suffice", () => {
  assert.match(said(runWith({ roundTripMs: 1_000, electionTicks: [60, 120] }), "stop"), /^yes/);
  assert.match(said(runWith({ roundTripMs: 240 }), "lead"), /^yes.*needs luck/);
});

Deno.test("a stop whose outcome depends on luck is not called safe", () => {
  assert.match(
    said(runWith({ lossPerMille: 400 }), "stop"),
    /^undecided: It depends on luck.* in [1-4] of 5 trials/,
  );
});

Deno.test("with equal timeouts, it is luck whether a stop breaks the tie, also in the instant of the change", () => {
  const run = new SimRun({
    plan: { size: 3, profile: "teaching", rules: "etcd", seed: 0x7c1f, behaviour: BEHAVIOUR },
  });
  run.advanceTo(1_500);
  run.act({ kind: "timing", settings: { electionTicks: [6, 6] } });

  assert.match(said(run, "stop"), /^undecided: It depends on luck/);
});
