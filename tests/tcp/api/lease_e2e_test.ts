// Leases over TCP: only the leader measures their time, so another member forwards each request to it.

import assert from "node:assert/strict";
import { etcdctl, EtcdctlSession, etcdctlTest, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { type TestCluster, withCluster } from "../../support/test_cluster.ts";

etcdctlTest(
  "leases work through every member, and a renewed one outlives its TTL and the leader",
  () =>
    withCluster(freePorts(3), {}, async (cluster) => {
      await useThroughEachMember(cluster);
      await renewThroughFailover(cluster);
    }),
);

async function useThroughEachMember(cluster: TestCluster): Promise<void> {
  const all = cluster.endpoints;
  const follower = await eventually("a follower", async () => {
    const rows = (await etcdctl(all.join(","), "endpoint", "status")).trim().split("\n");
    return rows.find((row) => row.split(", ")[4] === "false")?.split(", ")[0] ?? null;
  });

  const granted = await etcdctl(follower, "lease", "grant", "60");
  const id = /^lease ([0-9a-f]+) granted with TTL\(60s\)/.exec(granted)![1]!;
  assert.equal(await etcdctl(follower, "put", "leased", "v", "--lease", id), "OK\n");

  for (const endpoint of all) {
    assert.equal(
      await etcdctl(endpoint, "lease", "keep-alive", "--once", id),
      `lease ${id} keepalived with TTL(60)\n`,
    );
    assert.match(
      await etcdctl(endpoint, "lease", "timetolive", id, "--keys"),
      new RegExp(
        `^lease ${id} granted with TTL\\(60s\\), remaining\\(\\d+s\\), attached keys\\(\\[leased\\]\\)`,
      ),
    );
    assert.equal(await etcdctl(endpoint, "lease", "list"), `found 1 leases\n${id}\n`);
  }

  assert.equal(await etcdctl(follower, "lease", "revoke", id), `lease ${id} revoked\n`);
  assert.equal(await etcdctl(follower, "get", "leased"), "");
  assert.match(await etcdctl(follower, "lease", "timetolive", id), /already expired/);
  const late = await tryEtcdctl(follower, "put", "k", "v", "--lease", id);
  assert.match(late.stderr, /etcdserver: requested lease not found/);
  const gone = await tryEtcdctl(follower, "lease", "keep-alive", "--once", id);
  assert.match(gone.stdout + gone.stderr, /expired or revoked|requested lease not found/);
}

/** The lease that is not renewed expires with its key. */
async function renewThroughFailover(cluster: TestCluster): Promise<void> {
  const all = cluster.endpoints.join(",");
  const grant = async () => /^lease ([0-9a-f]+) granted/.exec(await etcdctl(all, "lease", "grant", "4"))![1]!;
  const kept = await grant();
  const keeper = new EtcdctlSession(all, ["lease", "keep-alive", kept]);
  await keeper.printed(/keepalived with TTL\(4\)/);
  await etcdctl(all, "put", "kept", "v", "--lease", kept);
  await etcdctl(all, "put", "left", "v", "--lease", await grant());
  const watch = new EtcdctlSession(all, ["watch", "", "--prefix", "--rev", "1"]);

  const leader = (await etcdctl(all, "endpoint", "status")).trim().split("\n")
    .findIndex((row) => row.split(", ")[4] === "true");
  await cluster.processes[leader]!.kill();

  await watch.printed(/DELETE\nleft\n/);
  assert.doesNotMatch(watch.output, /DELETE\nkept/);
  const survivors = cluster.endpoints.filter((_, at) => at !== leader).join(",");
  assert.equal(await etcdctl(survivors, "get", "kept"), "kept\nv\n");
  await keeper.end();
  await watch.printed(/DELETE\nkept\n/);
  await watch.end();
}
