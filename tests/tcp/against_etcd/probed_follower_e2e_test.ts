// A follower counts only the peers that it has heard in its term. It asks an etcd follower with a stale pre-vote.

import assert from "node:assert/strict";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { releaseTests } from "../../support/etcd_releases.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";

releaseTests(
  "after a hand-over, a follower accepts a change that needs its etcd RELEASE peer",
  ({ program }) =>
    withBench(async (bench) => {
      const ports = freePorts(3), urls = ports.map(([client]) => `http://127.0.0.1:${client}`);
      const list = ports.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
      // No election but the hand-overs is likely to happen.
      const flags = (at: number) =>
        baseMemberFlags(bench, `m${at}`, ports[at], "--initial-cluster", list, "--election-timeout=5000");
      await Promise.all(
        [bench.member(flags(0)), bench.member(flags(1)), bench.run(program, flags(2))].map((one) =>
          one.ready()
        ),
      );
      const call = (at: number, path: string, body = {}) =>
        callMember(urls[at], `/v3/${path}`, body, { timeoutMs: 30_000 });
      for (const next of [2, 1]) {
        const targetID = (await call(next, "maintenance/status")).header.member_id;
        await eventually("the hand-over", async () => {
          await Promise.all([0, 1, 2].map((at) => call(at, "maintenance/transfer-leadership", { targetID })));
          return (await call(0, "maintenance/status")).leader === targetID || null;
        });
      }

      // A busy machine can make a connection look silent for a moment.
      const { members } = await eventually("the addition", async () => {
        const added = await call(0, "cluster/member/add", {
          peerURLs: ["http://127.0.0.1:1"],
          isLearner: true,
        });
        if (added.error) throw new Error(added.error);
        return added;
      });

      assert.equal(members.length, 4);
    }),
  ["3.4", "3.5"],
);
