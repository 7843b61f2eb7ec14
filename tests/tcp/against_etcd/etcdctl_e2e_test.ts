// The TCP members as etcd's own command line tool sees them: the first tutorial's cluster, command by
// command.

import assert from "node:assert/strict";
import { etcdctl, etcdctlTest, etcdctlWithInput, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, fixedPorts, freePorts } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";

/** The tutorial's own ports: ids are hashes of the peer URLs, so these must be its very URLs. */
const TUTORIAL_PORTS = [[2379, 12380], [22379, 22380], [32379, 32380]] as const;

const TUTORIAL_TABLE = `
+------------------+---------+--------+------------------------+------------------------+------------+
|        ID        | STATUS  |  NAME  |       PEER ADDRS       |      CLIENT ADDRS      | IS LEARNER |
+------------------+---------+--------+------------------------+------------------------+------------+
| 8211f1d0f64f3269 | started | infra1 | http://127.0.0.1:12380 |  http://127.0.0.1:2379 |      false |
| 91bc3c398fb3c146 | started | infra2 | http://127.0.0.1:22380 | http://127.0.0.1:22379 |      false |
| fd422379fda50e48 | started | infra3 | http://127.0.0.1:32380 | http://127.0.0.1:32379 |      false |
+------------------+---------+--------+------------------------+------------------------+------------+
`.trimStart();

etcdctlTest("the tutorial's three members serve the real etcdctl", async () => {
  await fixedPorts(...TUTORIAL_PORTS.flat());
  await withCluster(TUTORIAL_PORTS, {}, async (cluster) => {
    const one = cluster.endpoint(0);
    const all = cluster.endpoints.join(",");

    // Each member shows the same table, id for id.
    for (const endpoint of cluster.endpoints) {
      assert.equal(await etcdctl(endpoint, "member", "list", "-w", "table"), TUTORIAL_TABLE);
    }

    // put, get, del, through different members.
    assert.equal(await etcdctl(one, "put", "/foo", "bar"), "OK\n");
    assert.equal(await etcdctl(cluster.endpoint(1), "get", "/foo"), "/foo\nbar\n");
    assert.equal(
      await etcdctl(cluster.endpoint(2), "--prefix", "--keys-only=false", "get", "/"),
      "/foo\nbar\n",
    );
    assert.equal(await etcdctl(cluster.endpoint(2), "put", "/foo", "baz", "--prev-kv"), "OK\n/foo\nbar\n");
    assert.equal(await etcdctl(one, "del", "/foo"), "1\n");
    assert.equal(await etcdctl(one, "get", "/foo"), "");

    // A transaction, both ways.
    const txn = 'value("/count") = "1"\n\nput /count 2\n\nput /count 1\nget /count\n\n';
    assert.equal(await etcdctlWithInput(one, txn, "txn"), "FAILURE\n\nOK\n\n/count\n1\n");
    assert.equal(await etcdctlWithInput(one, txn, "txn"), "SUCCESS\n\nOK\n");

    // A value far larger than any window that the client grants at once.
    const large = "0123456789".repeat(100_000);
    assert.equal(await etcdctlWithInput(one, large, "put", "/large"), "OK\n");
    assert.equal(await etcdctl(one, "get", "/large", "--print-value-only"), large + "\n");

    // Compaction, and the answer for a compacted revision.
    assert.equal(await etcdctl(one, "compaction", "5"), "compacted revision 5\n");
    const past = await tryEtcdctl(one, "get", "/count", "--rev", "3");
    assert.match(past.stderr, /etcdserver: mvcc: required revision has been compacted/);

    // The cluster's state: one leader, all members healthy, all with the same data.
    const status = await etcdctl(all, "endpoint", "status");
    assert.equal(status.trim().split("\n").filter((row) => row.split(", ")[4] === "true").length, 1, status);
    assert(status.includes("127.0.0.1:2379, 8211f1d0f64f3269, 3.4.23"), status);
    const health = await tryEtcdctl(all, "endpoint", "health");
    assert.equal((health.stdout + health.stderr).match(/is healthy/g)?.length, 3, health.stderr);
    const hashes = await eventually("equal hashes", async () => {
      const rows = (await etcdctl(all, "endpoint", "hashkv")).trim().split("\n").map((row) =>
        row.split(", ")[1]!
      );
      return new Set(rows).size === 1 ? rows : null;
    });
    assert.equal(hashes.length, 3);

    // The leadership is transferred.
    const leaderRow = status.split("\n").find((row) => row.split(", ")[4] === "true")!;
    const successor = status.split("\n").find((row) => row.split(", ")[4] === "false")!.split(", ")[1]!;
    const moved = await etcdctl(leaderRow.split(", ")[0]!, "move-leader", successor);
    assert.match(moved, /Leadership transferred from [0-9a-f]+ to [0-9a-f]+/);

    // Defragmentation and alarms answer as on a healthy store.
    assert.match(await etcdctl(one, "defrag"), /Finished defragmenting etcd member/);
    assert.equal(await etcdctl(one, "alarm", "list"), "");
  });
});

etcdctlTest(
  "etcdctl check datascale writes ten thousand keys and reports memory usage",
  async () => {
    await withCluster(freePorts(1), {}, async ({ endpoints: [endpoint] }) => {
      const text = await etcdctl(endpoint!, "check", "datascale", "--load", "s");
      assert.match(text, /PASS: Approximate system memory used : [\d.]+ MB\./);
      assert.equal(await etcdctl(endpoint!, "get", "/etcdctl-check-datascale/", "--prefix", "--limit=1"), "");
    });
  },
);

// etcdctl writes for a minute, whatever load is set: only on demand.
//   deno test -A tests/tcp/against_etcd/etcdctl_e2e_test.ts -- --check-perf
if (Deno.args.includes("--check-perf")) {
  etcdctlTest("etcdctl check perf passes", async () => {
    await withCluster(freePorts(3), {}, async ({ endpoints }) => {
      const { stdout, code } = await tryEtcdctl(endpoints.join(), "check", "perf", "--load", "s");
      assert.match(stdout, /PASS: Throughput is 1\d\d writes\/s[^]*\nPASS\n$/);
      assert.equal(code, 0);
    });
  });
}
