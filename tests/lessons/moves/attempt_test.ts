// Goals with free moves: how lesson.txt declares them, and single cases that the search also covers.

import assert from "node:assert/strict";
import { readPlan } from "#core/teaching/lessons/mod.ts";
import { logRows } from "#core/teaching/lessons/moves/position.ts";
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

Deno.test("long logs are folded, but never at a log's last entry or last write", () => {
  const goal = new PlayedGoal("commit/keep").take("restart 1");

  for (const member of [2, 3, 2, 3]) goal.take(`campaign ${member}`, "continue");

  assert.deepEqual(logRows(goal.state.position, 13), [null, 14, null, 18]);
});
