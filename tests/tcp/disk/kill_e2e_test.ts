// SIGKILL may lose nothing that was acknowledged. The leader is killed again and again under writes, and once
// it returns with an empty disk.

import assert from "node:assert/strict";
import { Cluster } from "#core/member/wire/gen/rpc_pb.ts";
import { newStartId } from "#workers/deno/member_host.ts";
import { leaderOf } from "../leader.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { assertEqualHashes, assertNoWritesLost, WRITERS, Writers } from "../write_load.ts";
import { withCluster } from "../../support/test_cluster.ts";
import { SHORT_TIMER_FLAGS } from "../../support/tools.ts";

const KILLS = 8;
/** Only a kill needs writes in flight. At full speed, the writers would take a core while a member starts. */
const CALM_PAUSE_MS = 100;

Deno.test(`the leader is killed ${KILLS} times under writes and no acknowledged write is lost`, async () => {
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
  });
});

Deno.test("a leader that is asked to stop transfers its leadership first", async () => {
  await withCluster(freePorts(3), {}, async (cluster) => {
    const leader = await leaderOf(cluster);

    const { code, output } = await cluster.processes[leader]!.kill("SIGTERM");

    assert.equal(code, 0);
    assert.match(output, /received SIGTERM, stopping\n.*stepped down at term/);
    const successor = await leaderOf(cluster, leader);
    await cluster.processes[successor]!.printed(/became leader/);
  });
});

Deno.test("a member whose disk was wiped is refused until it is removed and added again", async () => {
  await withCluster(freePorts(3), { extra: SHORT_TIMER_FLAGS }, async (cluster) => {
    const writers = new Writers(cluster);
    writers.start();
    await writers.acknowledge(200);
    const victim = await leaderOf(cluster);
    const spec = cluster.specs[victim]!;
    await cluster.processes[victim]!.kill();
    writers.pauseMs = CALM_PAUSE_MS;
    Deno.removeSync(spec.dataDir, { recursive: true });

    // It starts as if nothing had happened: the others still have its progress.
    const wipedMember = cluster.launch(victim);
    await wipedMember.printed(/has already been bootstrapped/);
    const refused = await wipedMember.ended;
    assert.equal(refused.code, 1, refused.output);
    assert.match(
      refused.output,
      /^error: member [0-9a-f]+ has already been bootstrapped.*member remove.*member add \S+ --peer-urls=\S+\n$/,
    );
    assert.throws(() => Deno.statSync(spec.dataDir), Deno.errors.NotFound);

    // The procedure that the message names.
    const other = await leaderOf(cluster, victim);
    const id = BigInt("0x" + /member ([0-9a-f]+)/.exec(refused.output)![1]!);
    const peerUrl = `http://127.0.0.1:${spec.peerPort}`;
    await eventually("removal", () => {
      return withClient(
        cluster.endpoint(other),
        (client) => client.call(Cluster.method.memberRemove, { ID: id }),
      );
    });
    await eventually("addition", () => {
      return withClient(
        cluster.endpoint(other),
        (client) => client.call(Cluster.method.memberAdd, { peerURLs: [peerUrl] }),
      );
    });
    cluster.specs[victim] = { ...spec, state: "existing" };
    await cluster.launch(victim).ready();
    await writers.stop();

    await assertNoWritesLost(cluster, writers.acknowledged);
    await assertEqualHashes(cluster);
  });
});

Deno.test("two starts get different ids even if the clock shows the same time", () => {
  const ids = Array.from({ length: 1_000 }, newStartId);

  assert.equal(new Set(ids).size, ids.length);
  assert(ids.every((id) => Number.isSafeInteger(id) && id >= 0));
});
