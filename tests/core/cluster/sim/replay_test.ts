// One seed gives one run. The trace hash identifies a run. Anything that makes it differ (a Map iterated in
// another order, a float, the system clock) breaks time travel, shared links and every recorded seed.

import assert from "node:assert/strict";
import { drawHuntPlan, Hunt, runHunt } from "#core/cluster/verification/hunt.ts";

const SEEDS = [3, 14, 25, 54, 77, 143];

Deno.test("the same seed gives the same trace", () => {
  for (const seed of SEEDS.slice(0, 3)) {
    const first = runHunt(seed);
    const second = runHunt(seed);

    assert.equal(second.traceHash, first.traceHash, `seed ${seed}`);
    assert.equal(second.eventCount, first.eventCount);
  }
});

Deno.test("different seeds give different traces", () => {
  const hashes = new Set(SEEDS.map((seed) => {
    const hunt = new Hunt(drawHuntPlan(seed));
    hunt.turns.runFor(2_000);
    return hunt.sim.traceHash;
  }));

  assert.equal(hashes.size, SEEDS.length);
});

Deno.test("a run continues from a keyframe exactly as the original does", () => {
  for (const seed of SEEDS) {
    const plan = drawHuntPlan(seed);
    const whole = new Hunt(plan);
    whole.turns.runFor(plan.stormMs);
    whole.calmDown();

    // Irregular times on purpose: writes and frames in flight, requests waiting, members stopped.
    for (const atMs of [1, 1_777, 4_444]) {
      const first = new Hunt(plan);
      first.turns.runFor(atMs);
      const keyframe = first.capture();
      // The original cluster continues: none of its changes may appear in the copy.
      first.turns.runFor(500);
      const second = new Hunt(plan, { from: keyframe });
      second.turns.runFor(plan.stormMs - atMs);
      second.calmDown();

      assert.equal(second.sim.traceHash, whole.sim.traceHash, `seed ${seed} from ${atMs} ms`);
    }
  }
});
