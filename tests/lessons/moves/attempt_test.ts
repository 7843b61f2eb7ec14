// Goals with free moves: how lesson.txt declares them, and single cases that the search also covers.

import assert from "node:assert/strict";
import { readPlan } from "#core/teaching/lessons/mod.ts";
import { PlayedGoal } from "./played_goal.ts";

function problemsOf(...lines: string[]): string {
  const problems = [];
  readPlan(["part: agreement", "minutes: 1", "step one", ...lines].join("\n"), problems);
  return problems.map(({ message }) => message).join("\n");
}

Deno.test("a step with moves needs known moves, no prediction, and a condition that has hints", () => {
  const done = "done stale: stale-read";

  assert.equal(problemsOf("moves isolate write", done), "");
  assert.match(problemsOf("moves isolat", done), /no move "isolat".*isolate/);
  assert.match(problemsOf("moves write", "predict one number = 1", done), /cannot ask for a prediction/);
  assert.match(problemsOf("moves write", "done one: split-vote"), /one of these conditions/);
});

Deno.test("a leader's empty entry is drawn where it makes a voter refuse a log with the write", () => {
  const goal = new PlayedGoal("commit/lose").take("crash 2", "campaign 3", "continue", "crash 3");

  goal.take("restart 2", "campaign 2");

  assert.deepEqual(goal.drawnLogs().map(({ cells }) => cells.at(-1).term), [2, 2, 3, 3, 3]);
  assert.ok(goal.caption().includes("infra4 and infra5 refused: infra2’s log ends in a lower term."));
});

Deno.test("long logs are folded, but the write to erase and the newest entry stay in view", () => {
  const goal = new PlayedGoal("commit/keep").take("restart 1");

  for (const member of [2, 3, 2, 3]) goal.take(`campaign ${member}`, "continue");

  const drawn = goal.drawnLogs(4)[0].cells.map(({ index, label }) => `${index} ${label ?? "fold"}`);
  assert.deepEqual(drawn, ["13 x=1", "14 y=2", "17 fold", "18 no-op"]);
});

Deno.test("only the fault that its conclusion describes solves the longest outage", () => {
  const name = "longest-outage/only";
  const moves = new PlayedGoal(name).state.offers.map(({ move }) => move);

  const solving = moves.filter((move) => new PlayedGoal(name, [move]).state.stage === "reached");

  assert.deepEqual(solving, [{ verb: "drop-incoming", target: "infra1" }]);
});
