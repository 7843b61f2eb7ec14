// Which peers a server counts as connected when it judges a membership change.

import assert from "node:assert/strict";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { type TestCluster, withCluster } from "../../support/test_cluster.ts";
import { LINUX, toolTest } from "../../support/tools.ts";
import { leaderOf } from "../leader.ts";

const UNHEALTHY = "etcdserver: unhealthy cluster";
let learnerCount = 0;

/** Adds a learner at one member, and removes it at another. @returns the first error. */
async function addAndRemove(
  cluster: TestCluster,
  addAt: number,
  removeAt = addAt,
): Promise<string | undefined> {
  const ask = (at: number, verb: string, body: object) =>
    askMember(`http://${cluster.endpoint(at)}`, `/v3/cluster/member/${verb}`, body, { timeoutMs: 60_000 });
  // Nothing listens at this loopback address.
  const peerURLs = [`http://127.0.0.${2 + learnerCount++ % 250}:${cluster.specs[0]!.peerPort}`];
  const added = await ask(addAt, "add", { peerURLs, isLearner: true });
  return added.error ?? (await ask(removeAt, "remove", { ID: added.member.ID })).error;
}

toolTest(
  [LINUX],
  "a silent peer prevents an addition, and a member's own pause does not",
  () =>
    withCluster(freePorts(3), {}, async (cluster) => {
      const leader = await leaderOf(cluster), asked = (leader + 1) % 3, paused = (leader + 2) % 3;
      const { pid } = cluster.processes[paused]!;
      await eventually(
        "all connections",
        async () => await addAndRemove(cluster, asked) === undefined || null,
      );
      for (const [addAt, removeAt] of [[leader, asked], [asked, paused], [paused, leader], [paused, asked]]) {
        assert.equal(await addAndRemove(cluster, addAt, removeAt), undefined);
      }

      Deno.kill(pid, "SIGSTOP");
      // It finds this request before its peers' heartbeats.
      const afterPause = addAndRemove(cluster, paused);
      await eventually("a refusal", async () => await addAndRemove(cluster, asked) === UNHEALTHY || null);

      assert.doesNotMatch(
        cluster.processes[asked]!.output,
        /is not reachable: silent/,
        "its connection is open",
      );
      Deno.kill(pid, "SIGCONT");
      assert.equal(await afterPause, undefined);
    }),
);
