// The other ways of starting that the tutorials show: variables instead of flags, and the operator's options when a
// quorum is lost.

import assert from "node:assert/strict";
import { etcdctl, etcdctlTest } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { withBench } from "../../support/tools.ts";
import { withCluster } from "../../support/test_cluster.ts";

etcdctlTest(
  "the Chinese tutorial's cluster starts with single-dash flags and variables, and may risk its quorum",
  async () => {
    await withBench(async (bench) => {
      const portPairs = freePorts(3);
      const cluster = portPairs.map(([, peer], i) => `etcd${i}=http://127.0.0.1:${peer}`).join(",");
      const members = portPairs.map(([client, peer], i) => {
        const url = `http://127.0.0.1:${client}`, peerUrl = `http://127.0.0.1:${peer}`;
        // deno-fmt-ignore
        return bench.member([
        "-name", `etcd${i}`, "-data-dir", `${bench.root}/etcd${i}`,
        "-initial-advertise-peer-urls", peerUrl, "-listen-peer-urls", peerUrl,
        "-listen-client-urls", url, "-advertise-client-urls", url, "-strict-reconfig-check=false",
      ], {
        ETCD_INITIAL_CLUSTER: cluster,
        ETCD_INITIAL_CLUSTER_STATE: "new",
        ETCD_INITIAL_CLUSTER_TOKEN: "my-etcd-cluster",
      });
      });
      await Promise.all(members.map((member) => member.ready()));

      const list = await etcdctl(`127.0.0.1:${portPairs[2]![0]}`, "member", "list");
      assert.equal(list.match(/started, etcd\d/g)?.length, 3);

      // Three have started; a sixth member makes the quorum four, which the strict check would not allow.
      for (const [at, [, peer]] of freePorts(3).entries()) {
        await etcdctl(
          `127.0.0.1:${portPairs[0]![0]}`,
          "member",
          "add",
          `x${at}`,
          `--peer-urls=http://127.0.0.1:${peer}`,
        );
      }
    });
  },
);

// tests/diagnosis/last_copy_e2e_test.ts lets such a cluster grow again, and a removed member return.
etcdctlTest("--force-new-cluster makes the last member a cluster of its own", async () => {
  await withCluster(freePorts(3), {}, async (cluster) => {
    for (let i = 0; i < 20; i++) await etcdctl(cluster.endpoint(i % 3), "put", `key${i}`, `value${i}`);
    const ids = (await etcdctl(cluster.endpoint(2), "member", "list")).match(/^[0-9a-f]+/gm)!;
    await eventually("the third member to catch up", async () => {
      const got = await etcdctl(cluster.endpoint(2), "get", "key19", "--consistency=s");
      return got === "" ? null : got;
    });
    await Promise.all(cluster.processes.map((process) => process!.kill()));

    const spec = cluster.specs[2]!;
    cluster.specs[2] = { ...spec, extra: [...spec.extra ?? [], "--force-new-cluster"] };
    const alone = await cluster.launch(2).ready();

    assert.match(alone.output, /forced a new cluster of this member alone: removed [0-9a-f]+, [0-9a-f]+/);
    const list = await etcdctl(cluster.endpoint(2), "member", "list");
    assert.match(list, /^[0-9a-f]+, started, infra3, [^\n]*\n$/);
    assert(ids.includes(/^[0-9a-f]+/.exec(list)![0]), "the same member");
    const keys = await etcdctl(cluster.endpoint(2), "get", "key", "--prefix", "--keys-only");
    assert.equal(keys.match(/^key/gm)?.length, 20);

    // Once is enough: a second start with the flag changes nothing.
    await cluster.processes[2]!.kill();
    const twice = await cluster.launch(2).ready();
    assert.doesNotMatch(twice.output, /forced a new cluster/);
  });
});
