// The fault search on links with a bandwidth: members must catch up while writes go on.

import assert from "node:assert/strict";
import { drawHuntPlan, Hunt, runHunt } from "../../core/cluster/verification/hunt.ts";
import { planOf } from "../../core/cluster/sim/sim_settings.ts";
import { SimRun } from "../../core/cluster/timeline/run.ts";
import {
  fileOf,
  openRun,
  readRunText,
  runFileToText,
} from "../../core/cluster/timeline/saved_runs/run_file.ts";
import { LogRetention } from "#core/member/replication/log_retention.ts";

const SEEDS = [119, 143];

Deno.test("a follower behind a slow link catches up while writes go on", () => {
  for (const seed of SEEDS) assert.equal(runHunt(seed).failure, null, `seed ${seed}`);
});

Deno.test("a burst of heartbeat replies does not fill a slow link with copies of one large append", () => {
  assert.equal(runHunt(1247).failure, null);
});

Deno.test("the search finds a leader that compacts its log past the snapshot that it is sending", () => {
  const { onSendingSnapshot } = LogRetention.prototype;
  LogRetention.prototype.onSendingSnapshot = () => {};

  try {
    for (const seed of SEEDS) {
      const { failure } = runHunt(seed);

      assert.match(
        failure?.message ?? "",
        /of writes without faults: infra\d has applied \d+ of \d+ entries/,
      );
    }
  } finally {
    LogRetention.prototype.onSendingSnapshot = onSendingSnapshot;
  }
});

Deno.test("a run with a bandwidth replays from its file and from a keyframe", () => {
  const plan = drawHuntPlan(63), hunted = runHunt(63);
  const run = new SimRun({ plan: planOf(plan.cluster), actions: hunted.deeds });
  run.advanceTo(hunted.virtualMs);
  const first = new Hunt(plan);
  first.turns.runFor(3_000);

  const text = runFileToText(fileOf(run)), reading = readRunText(text);
  const continued = runHunt(63, plan, { from: first.capture() });

  assert(reading.kind === "run");
  const opening = openRun(reading.file);
  assert.equal(opening.kind === "open" && opening.run.hash, hunted.traceHash);
  assert.equal(continued.traceHash, hunted.traceHash);
});
