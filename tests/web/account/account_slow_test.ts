// "What happened" is true, complete and in order on simulated clusters and on the simulated tab's workers.

import assert from "node:assert/strict";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";
import { planOfSeed, visit } from "../../support/account/random_visit.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";

/** In the run of seed 83, candidates of one term have different configurations. */
const SEEDS = IS_LONG_FORM ? Array.from({ length: 120 }, (_, at) => at + 1) : [2, 83];

for (const seed of SEEDS) {
  Deno.test(`the account of a simulated cluster agrees with its clients, disks and members, seed ${seed}`, async () => {
    using tab = new SimulatedTab(seed);
    const limits = { snapshotCount: 6, catchUpEntries: 1 };
    const plan = { ...planOfSeed(seed), behaviour: BEHAVIOUR, ...(seed % 2 === 0 && { limits }) } as const;
    const cluster = new SimulatedCluster((listener) => new SimRun({ plan }, listener));
    cluster.speed(1 / 2);

    const { faults, text } = await tab.loop.settle(visit(cluster, { seed, stepCount: 30 }));

    assert(faults.length === 0, [text, ...faults].join("\n"));
    // The page saves the present without a replay.
    const replayed = await cluster.branchAt(cluster.now());
    assert.deepEqual(fileOf(cluster.presentRun(cluster.now())), fileOf(replayed));
    assert.equal(cluster.presentRun(replayed.nowMs - 1), null);
  });

  Deno.test(`the account of live workers agrees with them too, before and after a reload, seed ${seed}`, async () => {
    using tab = new SimulatedTab(seed);

    for (const stepCount of [25, 6]) {
      await tab.load(planOfSeed(seed));
      tab.host.speed([1, 1 / 4][seed % 2]!);
      const { faults, text } = await tab.loop.settle(
        visit(tab.host, { seed: seed + stepCount * 1000, stepCount }),
      );

      assert(faults.length === 0, [text, ...faults].join("\n"));
    }
  });
}

Deno.test("a live member that missed more than the leader keeps is told to have got a snapshot", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  tab.host.speed(1);

  const { faults, claims } = await tab.loop.settle(
    visit(tab.host, { seed: 1, stepCount: 3, floodCount: 1_050 }),
  );

  assert.deepEqual(faults, []);
  assert(claims.includes("snapshot"));
});
