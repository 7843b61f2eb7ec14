// A new etcd member receives a snapshot from a Flotilla leader. Migrating back to etcd depends on this.

import assert from "node:assert/strict";
import net from "node:net";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { releaseTests } from "../../support/etcd_releases.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, withBench } from "../../support/tools.ts";
import { putMany } from "../write_load.ts";

/** More than the 5,000 entries that a log keeps from before its snapshot. */
const PUT_COUNT = 5_600;
type Ports = [client: number, peer: number];

// etcd keeps the first file that it got for an index. If that has no database, it ends with `failed to find a
// bucket "key"`.
releaseTests("the first snapshot for a new member of etcd RELEASE is one that it can use", async (etcd) => {
  await withBench(async (bench) => {
    const [ours, theirs, [proxyPort]] = freePorts(3) as [Ports, Ports, Ports];
    const leader = bench.member([
      ...singleMemberFlags(bench, "m0", ours),
      ...etcd.ourFlags,
      "--snapshot-count=5400",
    ]);
    await leader.printed(/ready to serve/);
    const [endpoint, peer] = [`127.0.0.1:${ours[0]}`, `http://127.0.0.1:${proxyPort}`];
    await putMany(endpoint, PUT_COUNT);
    await withClient(endpoint, async (client) => {
      for (let i = 0; i < 20; i++) await client.call(KV.method.put, { key: utf8("after the snapshot") });
    });

    bench.keep(proxyWithoutStreams(proxyPort, theirs[1]));
    await etcdctl(endpoint, "member", "add", "m1", "--learner", "--peer-urls", peer);
    const cluster = `m0=http://127.0.0.1:${ours[1]},m1=${peer}`;
    const joining = bench.run(
      etcd.program,
      [
        ...baseMemberFlags(
          bench,
          "m1",
          theirs,
          "--initial-cluster",
          cluster,
          "--initial-cluster-state=existing",
        ),
        `--initial-advertise-peer-urls=${peer}`,
      ],
    );
    await joining.printed(/ready to serve client requests/);

    const sent = () => [...leader.output.matchAll(/snapshot \[index: (\d+)|"snapshot-index":(\d+),"remote/g)];
    await eventually("the leader's line about the snapshot", async () => sent()[0] ?? null);
    assert.equal(sent().length, 1, leader.output);
    assert.ok(
      Number(sent()[0]![1] ?? sent()[0]![2]) > PUT_COUNT + 20,
      "the snapshot is older than the member",
    );
    const last = `k${PUT_COUNT - 1}`;
    assert.equal(await etcdctl(`127.0.0.1:${theirs[0]}`, "get", last, "--consistency=s"), `${last}\n\n`);
  });
});

/**
 * A leader learns whether a peer is etcd or Flotilla from the stream that it dials. This proxy refuses that
 * stream until a snapshot has passed, as a newly started member would.
 */
function proxyWithoutStreams(port: number, targetPort: number): { kill(): Promise<void> } {
  const sockets: net.Socket[] = [];
  let hasPassed = false;
  const server = net.createServer((near) => {
    sockets.push(near.on("error", () => {}));
    near.on("data", (bytes) => hasPassed ||= bytes.includes("POST /raft/snapshot"));
    near.once("data", (head) => {
      if (!hasPassed && head.includes("GET /raft/stream")) return near.destroy();
      const far = net.connect(targetPort, "127.0.0.1").on("error", () => near.destroy());
      sockets.push(far);
      far.write(head);
      near.pipe(far).pipe(near);
    });
  }).listen(port, "127.0.0.1");
  return {
    kill: () => {
      for (const socket of sockets) socket.destroy();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}
