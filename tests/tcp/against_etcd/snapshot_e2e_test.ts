// Data moves in both directions: a real etcd serves what `etcdctl snapshot save` takes from a member, and a
// member continues from the data of a real etcd.

import assert from "node:assert/strict";
import { snapshotStatus } from "#core/etcd/snapshot/mod.ts";
import { etcdctl, etcdctlTest, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";

etcdctlTest("a snapshot keeps its keys, revisions and lease on a round trip through etcd", async () => {
  const [source, other] = freePorts(2);
  await withCluster([source!], {}, async (cluster) => {
    const [endpoint] = cluster.endpoints as [string];
    for (let i = 0; i < 20; i++) await etcdctl(endpoint, "put", `k/${i % 7}`, `v${i}`.padEnd(3000, "."));
    await etcdctl(endpoint, "del", "k/3");
    const lease = /lease ([0-9a-f]+)/.exec(await etcdctl(endpoint, "lease", "grant", "3000"))![1]!;
    await etcdctl(endpoint, "put", "leased", "v", "--lease", lease);
    const everything = await etcdctl(endpoint, "get", "", "--prefix", "-w", "fields");

    const file = `${cluster.root}/snapshot.db`;
    await etcdctl(endpoint, "snapshot", "save", file);

    const status = JSON.parse(await etcdctl(endpoint, "snapshot", "status", file, "-w", "json"));
    assert.equal(status.revision, 23);
    assert.deepEqual(statusOf(file), status);
    // A real etcd serves it.
    const [clientPort, peerPort] = other!;
    const client = `http://127.0.0.1:${clientPort}`, peer = `http://127.0.0.1:${peerPort}`;
    const dataDir = `${cluster.root}/etcd`;
    // deno-fmt-ignore
    await etcdctl(endpoint, "snapshot", "restore", file, "--data-dir", dataDir,
      "--initial-cluster", `default=${peer}`, "--initial-advertise-peer-urls", peer);
    // deno-fmt-ignore
    const flags = ["--data-dir", dataDir, "--listen-client-urls", client, "--advertise-client-urls", client,
      "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", `default=${peer}`];
    const etcd = new MemberProcess("etcd", flags);
    try {
      await assertRestored(clientPort, everything, lease);
      await etcdctl(`127.0.0.1:${clientPort}`, "put", "from", "etcd");
      // The data directory of a running etcd is left unchanged.
      const refused = await MemberProcess.withFlags(portsElsewhere(flags)).ended;
      assert.match(refused.output, /holds etcd's data, which cannot be taken over: an etcd runs on it/);
    } finally {
      await etcd.kill();
    }

    // The database of a real etcd, including the data that it stores beside keys, has etcdctl's figures, too.
    const database = `${dataDir}/member/snap/db`;
    assert.deepEqual(
      statusOf(database),
      JSON.parse(await etcdctl(endpoint, "snapshot", "status", database, "-w", "json")),
    );

    // A member continues where etcd was killed, and starts again on the converted data.
    const hash = await etcdctl(endpoint, "get", "k/0", "-w", "json");
    assert.match(hash, /"count":1/);
    for (const isFirst of [true, false]) {
      const member = MemberProcess.withFlags(flags);
      try {
        await member.ready();
        assert.equal(/took over member [0-9a-f]+ of cluster/.test(member.output), isFirst);
        assert.equal(await etcdctl(`127.0.0.1:${clientPort}`, "get", "from"), "from\netcd\n");
        assert.match(
          await etcdctl(`127.0.0.1:${clientPort}`, "lease", "timetolive", lease),
          /granted with TTL\(3000s\)/,
        );
      } finally {
        await member.kill();
      }
    }
    // A crash between the two renames is repaired.
    Deno.mkdirSync(`${dataDir}/flotilla.importing`);
    Deno.renameSync(`${dataDir}/member`, `${dataDir}/flotilla.importing/member`);
    const member = MemberProcess.withFlags(flags);
    try {
      await member.ready();
      assert.equal(await etcdctl(`127.0.0.1:${clientPort}`, "get", "from"), "from\netcd\n");
    } finally {
      await member.kill();
    }
  });
});

/** Flotilla's figures of a file, under the names of etcdctl's JSON. */
function statusOf(file: string): unknown {
  const status = snapshotStatus(Deno.readFileSync(file));
  assert.ok(status.kind === "status", JSON.stringify(status));
  const { hash, revision, totalKeys: totalKey, totalSizeBytes: totalSize } = status;
  return { hash, revision, totalKey, totalSize };
}

async function assertRestored(port: number, everything: string, lease: string): Promise<void> {
  const endpoint = `127.0.0.1:${port}`;
  await eventually(
    "etcd is up",
    async () => (await tryEtcdctl(endpoint, "endpoint", "health")).code === 0 ? true : null,
  );
  const withoutHeader = (text: string) => text.replace(/"(?:ClusterID|MemberID|RaftTerm)" : \d+\n/g, "");
  assert.equal(
    withoutHeader(await etcdctl(endpoint, "get", "", "--prefix", "-w", "fields")),
    withoutHeader(everything),
  );
  assert.match(
    await etcdctl(endpoint, "lease", "timetolive", lease, "--keys"),
    /granted with TTL\(3000s\), .*attached keys\(\[leased\]\)/,
  );
}

/** The same data directory, other ports. */
function portsElsewhere(flags: readonly string[]): string[] {
  return flags.map((flag) => flag.replace(/^http:\/\/127\.0\.0\.1:\d+$/, "http://127.0.0.1:0"));
}
