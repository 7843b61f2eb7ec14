// The fault search with defragmentations, tight disks and forwarded proposals that wait.

import assert from "node:assert/strict";
import { planOf } from "#core/cluster/sim/sim_settings.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { drawHuntPlan, Hunt, runHunt } from "#core/cluster/verification/hunt.ts";

const TIGHT_SEED = 243;
const FORWARDING_SEED = 180;

Deno.test("a run with a defragmentation on a tight disk replays from its file", () => {
  const outcomes = new Set<string>();
  const onTrace = ({ event }) => event.kind === "responded" && outcomes.add(event.outcome);
  const hunted = runHunt(TIGHT_SEED, undefined, { observers: [{ onTrace }] });
  const run = new SimRun({ plan: planOf(drawHuntPlan(TIGHT_SEED).cluster), actions: hunted.deeds });
  run.advanceTo(hunted.virtualMs);

  const text = runFileToText(fileOf(run)), reading = readRunText(text);

  assert.equal(hunted.failure, null);
  assert.match([...outcomes].join(), /no space left on device/);
  assert(text.includes('"kind":"tightenDisk"') && reading.kind === "run");
  const opening = openRun(reading.file);
  assert.equal(opening.kind === "open" && opening.run.hash, hunted.traceHash);
});

Deno.test("a keyframe keeps the forwarded proposals that wait for a leader", () => {
  const plan = drawHuntPlan(FORWARDING_SEED), hunt = new Hunt(plan);
  const waits = ({ sim }: Hunt) =>
    JSON.stringify(sim.capture(), (_, one) => ArrayBuffer.isView(one) ? 0 : one).includes('"buffered":[');
  while (!waits(hunt) && hunt.sim.nowMs < plan.stormMs) hunt.turns.runFor(20);

  assert.ok(waits(new Hunt(plan, { from: hunt.capture() })));
});
