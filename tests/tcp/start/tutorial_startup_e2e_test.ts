// The other ways of starting that the tutorials show: variables instead of flags, joining with the output of
// `member add`, restarts with other initial-* flags, and the operator's options when a quorum is lost.

import assert from "node:assert/strict";
import { etcdctl, etcdctlTest, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, withBench } from "../../support/tools.ts";
import { withCluster } from "../../support/test_cluster.ts";

etcdctlTest(
  "the Chinese tutorial's cluster starts with single-dash flags and environment variables",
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
        "-listen-client-urls", url, "-advertise-client-urls", url,
      ], {
        ETCD_INITIAL_CLUSTER: cluster,
        ETCD_INITIAL_CLUSTER_STATE: "new",
        ETCD_INITIAL_CLUSTER_TOKEN: "my-etcd-cluster",
      });
      });
      await Promise.all(members.map((member) => member.ready()));

      const list = await etcdctl(`127.0.0.1:${portPairs[2]![0]}`, "member", "list");
      assert.equal(list.match(/started, etcd\d/g)?.length, 3);

      // Started again with other initial flags, it keeps its identity, and reports that it ignores them.
      await members[0]!.kill();
      const again = await bench.member([
        ...baseMemberFlags(
          bench,
          "etcd0",
          portPairs[0]!,
          "--initial-cluster",
          `etcd0=http://127.0.0.1:${portPairs[0]![1]}`,
        ),
        "--initial-cluster-token=another",
        "--initial-cluster-state=existing",
      ]).ready();
      assert.match(
        again.output,
        /--initial-cluster, --initial-cluster-state, --initial-cluster-token ignored/,
      );
      await eventually("the list as it was", async () => {
        return await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list") === list || null;
      });
    });
  },
);

etcdctlTest("a member joins with nothing but the variables that member add prints", async () => {
  const [joining, ...portPairs] = freePorts(4) as [[number, number], ...[number, number][]];
  await withCluster(portPairs, {}, async (cluster) => {
    await withBench(async (bench) => {
      const peerUrl = `http://127.0.0.1:${joining[1]}`;
      const text = await etcdctl(cluster.endpoint(0), "member", "add", "infra4", `--peer-urls=${peerUrl}`);
      const env = Object.fromEntries([...text.matchAll(/^(ETCD_\w+)="(.*)"$/gm)].map(([, k, v]) => [k!, v!]));
      assert.deepEqual(Object.keys(env), [
        "ETCD_NAME",
        "ETCD_INITIAL_CLUSTER",
        "ETCD_INITIAL_ADVERTISE_PEER_URLS",
        "ETCD_INITIAL_CLUSTER_STATE",
      ]);

      // deno-fmt-ignore
      const member = bench.member([
        "--data-dir", `${bench.root}/infra4`, "--listen-peer-urls", peerUrl,
        "--listen-client-urls", `http://127.0.0.1:${joining[0]}`,
        "--advertise-client-urls", `http://127.0.0.1:${joining[0]}`,
      ], env);
      await member.ready();

      assert.equal(await etcdctl(`127.0.0.1:${joining[0]}`, "put", "from", "the fourth"), "OK\n");

      // One added member may be missing. Until it starts, it is not connected, and no other member can be
      // added.
      const add = (name: string, url: string) =>
        tryEtcdctl(cluster.endpoint(0), "member", "add", name, `--peer-urls=${url}`);
      assert.equal((await add("infra5", "http://127.0.0.1:1")).code, 0);
      assert.match((await add("infra6", "http://127.0.0.1:2")).stderr, /etcdserver: unhealthy cluster/);
    });
  });
});

etcdctlTest("--strict-reconfig-check=false lets an operator risk the quorum", async () => {
  await withCluster(freePorts(3), { extra: ["--strict-reconfig-check=false"] }, async (cluster) => {
    const add = (name: string, port: number) => {
      return tryEtcdctl(cluster.endpoint(0), "member", "add", name, `--peer-urls=http://127.0.0.1:${port}`);
    };
    // Three have started; a sixth member makes the quorum four, which the check would not allow.
    for (const port of [1, 2, 3]) assert.equal((await add(`x${port}`, port)).code, 0);
  });
});

etcdctlTest("--force-new-cluster makes the last member a cluster of its own, which grows again", async () => {
  const ports = freePorts(4);
  const joining = ports[3]!;
  await withCluster(ports.slice(0, 3), {}, async (cluster) => {
    await withBench(async (bench) => {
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

      // Once is enough: a second start with the flag changes nothing, nor does one without it.
      await cluster.processes[2]!.kill();
      const twice = await cluster.launch(2).ready();
      assert.doesNotMatch(twice.output, /forced a new cluster/);
      await cluster.processes[2]!.kill();
      cluster.specs[2] = spec;
      await cluster.launch(2).ready();

      // The cluster can grow again.
      const peerUrl = `http://127.0.0.1:${joining[1]}`;
      await etcdctl(cluster.endpoint(2), "member", "add", "infra4", `--peer-urls=${peerUrl}`);
      const all = `infra3=http://127.0.0.1:${spec.peerPort},infra4=${peerUrl}`;
      await bench.member([
        ...baseMemberFlags(
          bench,
          "infra4",
          joining,
          "--initial-cluster",
          all,
          "--initial-cluster-state=existing",
        ),
      ]).ready();
      assert.equal(await etcdctl(`127.0.0.1:${joining[0]}`, "get", "key7"), "key7\nvalue7\n");

      // The removed members cannot return: they are no longer in the cluster's list.
      const removedMember = cluster.launch(0);
      await removedMember.printed(/permanently removed from the cluster|is not reachable: answered 410/);
    });
  });
});

etcdctlTest("a single member starts with only its name and no cluster flags", async () => {
  await withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    // baseMemberFlags has no --initial-cluster: it is this member's own.
    await bench.member(baseMemberFlags(bench, "solo", ports)).ready();
    assert.match(await etcdctl(`127.0.0.1:${ports[0]}`, "member", "list"), /started, solo, /);
    const other = await bench.member(singleMemberFlags(bench, "solo2", ports)).ended;
    assert.match(other.output, /the port is taken/);
  });
});
