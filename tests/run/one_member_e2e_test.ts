// The same script gives the same responses, hashes and sizes on all three hosts.

import assert from "node:assert/strict";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { withCluster } from "../support/test_cluster.ts";
import { simulatorHost, tabHost } from "./hosts/in_process.ts";
import { realHost, SCRIPT_FLAGS } from "./hosts/real.ts";
import { assertSameAnswers, playScript } from "./hosts/script.ts";

const SEED = 1;

let simulated: Promise<Map<string, unknown>> | undefined;
const inSimulator = () => simulated ??= playScript(simulatorHost(), SEED);

Deno.test("in the simulator, the script's defragmentation frees its history on every member", async () => {
  const seen = await inSimulator();

  assert(Number(seen.get("compacted").dbSize) > 1_000_000);
  for (const place of [0, 1, 2, 3]) {
    assert(Number(seen.get(`restarted again: member ${place}`).status.dbSize) < 100_000);
  }
});

Deno.test("real members answer the script as simulated ones do", () =>
  withCluster(freePorts(3), { extra: SCRIPT_FLAGS }, async (cluster) => {
    assertSameAnswers(await playScript(realHost(cluster), SEED), await inSimulator());
  }));

Deno.test("a tab's members answer the script as simulated ones do", async () => {
  const expected = await inSimulator();
  using tab = new SimulatedTab(1);
  const host = await tabHost(tab);

  assertSameAnswers(await tab.loop.settle(playScript(host, SEED)), expected);
});
