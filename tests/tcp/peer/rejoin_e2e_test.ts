// A member removed and added again, over and over, under load: no acknowledged write is lost. The suite removes
// the leader once; fifty rounds run by
//
//   deno task rejoin            or: deno test -A tests/tcp/peer/rejoin_e2e_test.ts -- --rounds 50

import assert from "node:assert/strict";
import { Cluster } from "#core/member/wire/gen/rpc_pb.ts";
import type { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import { defineCommand, readArguments } from "#workers/tools/cli/tool.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { leaderOf } from "../leader.ts";
import { assertEqualHashes, assertNoWritesLost, WRITERS, Writers } from "../write_load.ts";
import { type TestCluster, withCluster } from "../../support/test_cluster.ts";
import { SHORT_TIMER_FLAGS } from "../../support/tools.ts";

const ROUNDS = roundsWanted() ?? 1;
/** So few that a joining member is sent a snapshot, not only entries. */
const SNAPSHOT_OFTEN = ["--snapshot-count=100", "--snapshot-catchup-entries=50"];
const ENOUGH_FOR_A_SNAPSHOT = 160;

Deno.test("a member is removed and added again under load, and nothing is lost", async () => {
  await withCluster(freePorts(3), { extra: [...SHORT_TIMER_FLAGS, ...SNAPSHOT_OFTEN] }, async (cluster) => {
    const writers = new Writers(cluster, 30);
    writers.start();
    const ids = new Set<bigint>(), first = await leaderOf(cluster);
    for (let round = 0; round < ROUNDS; round++) {
      const at = (first + round) % 3;
      ids.add(await leave(cluster, at));
      await writers.acknowledge(ENOUGH_FOR_A_SNAPSHOT);
      await rejoin(cluster, at);
    }
    await writers.stop();

    await assertNoWritesLost(cluster, writers.acknowledged);
    await assertEqualHashes(cluster);
    assert.equal(ids.size, ROUNDS, "each round has a new member id");
    assert(writers.acknowledged.size > ROUNDS * WRITERS, `only ${writers.acknowledged.size} writes`);
    console.log(`${ROUNDS} rounds, ${writers.acknowledged.size} acknowledged writes, none lost`);
  });
});

/**
 * Removes the member, waits for its end and empties its disk.
 * @returns the id that it had.
 */
async function leave(cluster: TestCluster, at: number): Promise<bigint> {
  const spec = cluster.specs[at]!;
  const registered = await listMembers(cluster, at);
  const id = registered.find(({ name }) => name === spec.name)!.ID;
  // Repeated when an answer was lost, or when the cluster refused because some members are not connected yet.
  await eventually("the removal", async () => {
    await askOther(cluster, at, (client) => client.call(Cluster.method.memberRemove, { ID: id })).catch(
      () => {},
    );
    return (await listMembers(cluster, at)).every((member) => member.ID !== id) || null;
  });
  const { output } = await cluster.processes[at]!.ended;
  assert.match(output, /permanently removed from the cluster/);
  Deno.removeSync(spec.dataDir, { recursive: true });
  return id;
}

async function rejoin(cluster: TestCluster, at: number): Promise<void> {
  const spec = cluster.specs[at]!;
  const peerUrl = `http://127.0.0.1:${spec.peerPort}`;
  await eventually("the addition", async () => {
    await askOther(cluster, at, (client) => client.call(Cluster.method.memberAdd, { peerURLs: [peerUrl] }))
      .catch(
        () => {},
      );
    return (await listMembers(cluster, at)).some(({ peerURLs }) => peerURLs.includes(peerUrl)) || null;
  });
  cluster.specs[at] = { ...spec, state: "existing" };
  await cluster.launch(at).ready();
}

/** The members of the cluster, as a member other than `except` lists them. */
async function listMembers(cluster: TestCluster, except: number) {
  return await eventually("the list of members", async () => {
    const { members } = await askOther(
      cluster,
      except,
      (client) => client.call(Cluster.method.memberList, {}),
    );
    return members;
  });
}

function askOther<T>(
  cluster: TestCluster,
  except: number,
  ask: (client: GrpcClient) => Promise<T>,
): Promise<T> {
  return withClient(cluster.endpoint((except + 1) % 3), ask);
}

function roundsWanted(): number | null {
  return readArguments(defineCommand({
    name: "./flotilla rejoin",
    usage: ["[FLAGS]"],
    about: "Removes a member and adds it again, under load.",
    flags: { rounds: { value: "N", range: [1, 100_000], help: "how many times" } },
  })).flags.rounds;
}
