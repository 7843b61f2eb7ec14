// "Align timers" makes the next election a tie.

import assert from "node:assert/strict";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { alignedTimers } from "#web/watch/state/operator/timers.ts";
import { frameOf, newRun } from "../stage/staged_runs.ts";

/** @returns whether all followers campaigned at the same moment. */
function ties(plan: { seed: number; profile: string; rules: string }, size: number, waitMs: number): boolean {
  const run = newRun([size], plan);
  run.advanceTo(5_000 + 7 * plan.seed);
  for (const action of alignedTimers(frameOf(run))) run.act(action as ClusterAction);
  run.advanceTo(run.nowMs + waitMs);
  const crashedAtMs = run.nowMs;
  run.act({ kind: "crash", member: run.sim.leader()! });
  run.advanceTo(run.nowMs + 2_000);

  const timeouts = run.events.filter(({ atMs, event }) =>
    atMs > crashedAtMs && event.kind === "role" && event.facts?.cause.kind === "timer"
  );
  return timeouts.filter(({ atMs }) => atMs === timeouts[0]!.atMs).length === size - 1;
}

for (const [profile, rules] of [["etcd", "textbook"], ["teaching", "etcd"]]) {
  Deno.test(`aligned timers run out together, with ${profile} timing and ${rules} rules`, () => {
    const seeds = Array.from({ length: 20 }, (_, at) => at + 1);

    const failed = seeds.filter((seed) => !ties({ seed, profile, rules }, seed % 2 ? 3 : 5, 150 + seed));
    const atOnce = seeds.filter((seed) => ties({ seed, profile, rules }, 3, 0));

    assert.deepEqual(failed, []);
    // Heartbeats that were already on their way can arrive around a tick.
    assert(atOnce.length >= 18, `${atOnce.length} of 20`);
  });
}

Deno.test("a run that aligns ticks replays to its hash", () => {
  const run = newRun([3]);
  run.act({ kind: "pin", member: run.sim.ids[0]!, deadlineTicks: 9, gesture: "align" });

  for (const action of alignedTimers(frameOf(run))) run.act(action as ClusterAction);
  run.act({ kind: "crash", member: run.sim.leader()! });
  run.advanceTo(2_000);

  assert.equal(openRun(readRunText(runFileToText(fileOf(run))).file).agrees, true);
});
