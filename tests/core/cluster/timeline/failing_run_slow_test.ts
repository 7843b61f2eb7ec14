// The page can show every run that the hunter finds: the hunted run and the page's run have the same events,
// and a saved file opens at the failure.

import assert from "node:assert/strict";
import { drawBrokenPlan } from "#core/cluster/verification/gallery.ts";
import { drawHuntPlan, type HuntResult, runHunt } from "#core/cluster/verification/hunt.ts";
import { BROKEN_RULES, type BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { failingRun, smallestRun } from "#core/cluster/timeline/failing_run.ts";
import { planOf, settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { BROKEN_SEEDS, huntBroken } from "#tests/simulator/broken_seeds.ts";

function saveAndReopen(run: SimRun): SimRun {
  const reading = readRunText(runFileToText(fileOf(run)));
  assert(reading.kind === "run", JSON.stringify(reading));
  const opening = openRun(reading.file);
  assert(opening.kind === "open" && opening.agrees, JSON.stringify(opening));
  return opening.run;
}

function findFailureWithout(key: BrokenRuleKey): HuntResult {
  return huntBroken(key, BROKEN_SEEDS[key].seed, 1) ?? huntBroken(key)!;
}

Deno.test("every cluster that the bug hunter generates can be opened as a run on the page", () => {
  for (let seed = 1; seed <= 500; seed++) {
    const { cluster } = drawHuntPlan(seed);
    assert.deepEqual(settingsOf(planOf(cluster)), cluster, `seed ${seed}`);
  }
  for (const { key } of BROKEN_RULES) {
    const { cluster } = drawBrokenPlan(key, 1);
    assert.deepEqual(settingsOf(planOf(cluster)), cluster, key);
  }
});

Deno.test("the actions of a hunt, replayed as a run of the page, give the same trace", () => {
  for (const seed of [2, 5, 8, 13, 24, 40]) {
    const hunted = runHunt(seed);
    const run = new SimRun({ plan: planOf(drawHuntPlan(seed).cluster), actions: hunted.deeds });

    run.advanceTo(hunted.virtualMs);

    assert.equal(run.hash, hunted.traceHash, `seed ${seed}`);
    assert.equal(run.sim.eventCount, hunted.eventCount, `seed ${seed}`);
    assert.equal(run.violation, null);
  }
});

Deno.test("a saved failing run opens at the event where the bug hunter reported the failure", () => {
  for (const key of ["oneVotePerTerm", "readAsksQuorum", "snapshotBeforeCut"] as const) {
    const found = findFailureWithout(key);

    const run = saveAndReopen(failingRun(drawBrokenPlan(key, found.seed), found));

    assert.equal(run.violation?.invariant, found.failure!.invariant);
    assert.equal(run.violation.atMs, found.failure!.atMs);
    assert.equal(run.sim.eventCount, found.failure!.atEvent);
    assert.equal(run.hash, found.traceHash);
  }
});

Deno.test("a failure that only the hunter can detect is stored in the file, and dropped after an earlier action", () => {
  const found = findFailureWithout("askBeforeTerm");
  const run = saveAndReopen(failingRun(drawBrokenPlan("askBeforeTerm", found.seed), found));

  const before = run.at(found.failure!.atMs - 100);
  const again = before.copy();
  again.advanceTo(found.failure!.atMs + 100);
  before.act({ kind: "heal" });
  before.advanceTo(found.failure!.atMs + 100);

  assert.equal(run.violation?.invariant, "leadershipStays");
  assert.equal(run.violation.atMs, found.failure!.atMs);
  assert.equal(again.violation?.message, run.violation.message);
  assert.equal(before.violation, null, "a different action clears the recorded failure");
});

Deno.test("a failing run is shrunk, saved, and reopened at a violation of the same invariant", () => {
  const found = findFailureWithout("higherTermEndsLeadership");

  const small = smallestRun(drawBrokenPlan("higherTermEndsLeadership", found.seed), found);
  const run = saveAndReopen(small);

  assert(small.actions.length < found.deeds.length / 3, `${small.actions.length} of ${found.deeds.length}`);
  assert.deepEqual(run.violation, small.violation);
  assert.equal(run.violation?.invariant, found.failure!.invariant);
  assert.equal(run.eventNumber, run.violation.eventNumber);
});
