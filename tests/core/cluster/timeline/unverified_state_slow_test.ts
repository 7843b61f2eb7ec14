// An undamaged cluster from a file is compared with the same cluster from memory, under the same faults.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { PUT } from "#tests/run/samples/requests.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

function drawFault(run: SimRun, prng: Prng): readonly ClusterAction[] {
  const { ids } = run.sim;
  const member = prng.pick(ids);
  const crash = { kind: "crash", member } as const;
  const restart = { kind: "restart", member } as const;
  const rot = { kind: "corruptDisk", member, how: "rot", draw: prng.below(1_000) } as const;
  if (prng.chance(60)) {
    const kind = prng.pick(["wipe", "force", "restoreSnapshot", "restoreDisk"] as const);
    return [crash, { kind, member, keep: true }, restart];
  }
  return prng.pick<ClusterAction[]>([
    [crash, restart],
    [crash, rot, restart],
    [crash, rot, restart, crash, restart],
    [{ kind: "slowDisk", member, delayMs: 40 }],
    [{ kind: "elect", member }],
    [{ kind: "leap", member, ticks: 30 }],
    [{ kind: "partition", groups: [[member], ids.filter((id) => id !== member)] }],
    [{ kind: "heal" }],
  ]);
}

function playFaults(run: SimRun, seed: number, count: number): void {
  const prng = new Prng(seed);
  for (let step = 0; step < count && run.violation === null; step++) {
    for (const action of drawFault(run, prng)) if (run.violation === null) run.act(action);
    run.advanceTo(run.nowMs + prng.below(400));
    if (run.violation === null) run.act({ kind: "request", member: prng.pick(run.sim.ids), request: PUT });
    run.advanceTo(run.nowMs + prng.below(30));
  }
}

Deno.test("an undamaged cluster from a file ends as it would have without the file", () => {
  let failureCount = 0;
  for (let seed = 0; seed < (IS_LONG_FORM ? 150 : 60); seed++) {
    const rules = seed % 2 === 0 ? "etcd" : "textbook";
    const plan = { size: 3, profile: "teaching", rules, seed, behaviour: BEHAVIOUR } as const;
    const start = new SimRun({ plan });
    start.advanceTo(600);
    playFaults(start, seed, seed % 5);
    if (start.violation !== null) continue;
    const file = { plan, from: start.sim.capture(), actions: [], eventsBefore: 0, at: null };
    // As in a branch of a live cluster, corruption can reach the last write, which recovery then drops as torn.
    for (const { disk } of file.from.slots) disk.newest.clear();
    const reading = readRunText(runFileToText(file));
    assert(reading.kind === "run", `seed ${seed}`);
    const fromMemory = new SimRun(file);
    const fromFile = new SimRun(reading.file);

    for (const run of [fromMemory, fromFile]) playFaults(run, seed + 1, 5);

    assert.equal(fromFile.hash, fromMemory.hash, `seed ${seed}`);
    assert.equal(fromFile.violation?.atMs, fromMemory.violation?.atMs, `seed ${seed}`);
    if (fromFile.violation === null) continue;
    assert.match(fromFile.violation.message, /a corrupted disk may have lost a write/);
    failureCount += 1;
  }
  assert(failureCount > 0);
});
