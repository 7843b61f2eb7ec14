// Tests how a member's inputs are batched into steps.

import assert from "node:assert/strict";
import { setImmediate } from "node:timers/promises";
import { StepSchedule } from "#workers/deno/step_schedule.ts";

/** Runs one step for each input count. Returns how many steps started within the same event loop turn. */
async function steps(schedule, inputCounts) {
  let atOnce = 0;
  for (const inputCount of inputCounts) {
    let isTaken = false;
    schedule.schedule(() => isTaken = true);
    await Promise.resolve();
    if (isTaken) atOnce += 1;
    else await setImmediate();
    assert(isTaken);
    schedule.stepped(inputCount);
  }
  return atOnce;
}

Deno.test("single inputs are handled at once, and inputs that arrive together share a step", async () => {
  const schedule = new StepSchedule();

  assert.equal(await steps(schedule, Array(16).fill(1)), 0);
  assert.equal(await steps(schedule, Array(64).fill(1)), 64);
  assert.equal(
    await steps(schedule, [1, 1, 3, 1]),
    0,
    "it periodically checks whether inputs can be batched",
  );
  assert.equal(await steps(schedule, Array(15).fill(1)), 0);
  assert.equal(await steps(schedule, [1, 2, 2, 3, 1]), 4);
});
