// SIGKILL may lose nothing that was acknowledged. The leader is killed again and again under writes, and at the
// end a member returns with an empty disk.

import assert from "node:assert/strict";
import { newStartId } from "#workers/deno/member_host.ts";
import { leaderOf } from "../leader.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { assertEqualHashes, assertNoWritesLost, WRITERS, Writers } from "../write_load.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { withCluster } from "../../support/test_cluster.ts";
import { SHORT_TIMER_FLAGS } from "../../support/tools.ts";

const KILLS = IS_LONG_FORM ? 8 : 2;
/** Only a kill needs writes in flight. At full speed, the writers would take a core while a member starts. */
const CALM_PAUSE_MS = 100;

Deno.test(`the leader is killed ${KILLS} times under writes and no acknowledged write is lost`, async (t) => {
  await withCluster(freePorts(3), { extra: SHORT_TIMER_FLAGS }, async (cluster) => {
    const writers = new Writers(cluster);
    writers.start();
    for (let kill = 0; kill < KILLS; kill++) {
      writers.pauseMs = 0;
      await writers.acknowledge(10 * WRITERS);
      const victim = await leaderOf(cluster);

      await cluster.processes[victim]!.kill();

      const successor = await eventually("a new leader", async () => {
        const at = await leaderOf(cluster, victim);
        return at === victim ? null : at;
      });
      assert.notEqual(successor, victim);
      await writers.acknowledge(2 * WRITERS);
      writers.pauseMs = CALM_PAUSE_MS;
      const back = await cluster.launch(victim).ready();
      assert.match(back.output, /read [1-9]\d* entries from the log/);
    }
    await writers.stop();

    await assertNoWritesLost(cluster, writers.acknowledged);
    await assertEqualHashes(cluster);
    assert(writers.acknowledged.size > KILLS * WRITERS, `only ${writers.acknowledged.size} writes`);

    await t.step("a member whose disk was wiped is refused, and writes nothing", async () => {
      const { dataDir } = cluster.specs[0]!;
      await cluster.processes[0]!.kill();
      Deno.removeSync(dataDir, { recursive: true });

      const wiped = cluster.launch(0);

      await wiped.printed(/has already been bootstrapped/);
      const { code, output } = await wiped.ended;
      assert.equal(code, 1, output);
      assert.match(
        output,
        /^error: member [0-9a-f]+ has already been bootstrapped.*member remove.*member add \S+ --peer-urls=\S+\n$/,
      );
      assert.throws(() => Deno.statSync(dataDir), Deno.errors.NotFound);
    });
  });
});

Deno.test("two starts get different ids even if the clock shows the same time", () => {
  const ids = Array.from({ length: 1_000 }, newStartId);

  assert.equal(new Set(ids).size, ids.length);
  assert(ids.every((id) => Number.isSafeInteger(id) && id >= 0));
});
