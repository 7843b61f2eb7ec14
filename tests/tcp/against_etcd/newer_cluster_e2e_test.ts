// A member must not write to a cluster that is newer than its own release, because etcd 3.7 panics on entries
// in an older format.

import assert from "node:assert/strict";
import http from "node:http";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { releaseTests } from "../../support/etcd_releases.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { baseMemberFlags, type Bench, withBench } from "../../support/tools.ts";

const OWN = "1", OTHER = "2";

/** Answers as the peer port of a member of a running cluster, which has added the member at `ownPort`. */
function startFakePeer(clusterVersion: string, port: number, ownPort: number): Promise<AsyncDisposable> {
  const members = [
    { id: OTHER, peerURLs: [`http://127.0.0.1:${port}`], name: "other", clientURLs: ["http://127.0.0.1:1"] },
    { id: OWN, peerURLs: [`http://127.0.0.1:${ownPort}`], name: "" },
  ];
  const pages: Record<string, unknown> = {
    "/members": members,
    "/version": { etcdserver: "3.9.2", etcdcluster: clusterVersion, storage: clusterVersion },
  };
  const server = http.createServer((request, response) => {
    const page = pages[request.url!];
    response.writeHead(page ? 200 : 404, { "X-Etcd-Cluster-ID": "ab" }).end(JSON.stringify(page ?? ""));
  });
  return new Promise((resolve) => {
    const close = () => new Promise<void>((closed) => void server.close(() => closed()));
    server.listen(port, "127.0.0.1", () => resolve({ [Symbol.asyncDispose]: close }));
  });
}

Deno.test("a member does not join a cluster of a later version than its own", async () => {
  await withBench(async (bench) => {
    const [ports, [, theirPort]] = freePorts(2) as [[number, number], [number, number]];
    const cluster = `other=http://127.0.0.1:${theirPort},m=http://127.0.0.1:${ports[1]}`;
    const flags = ["--initial-cluster", cluster, "--initial-cluster-state", "existing", "--etcd-release=3.4"];
    for (
      const [version, remedy] of Object.entries({
        "3.5.0": /-release 3\.5/,
        "3.7.0": /-release 3\.7/,
        "3.9.0": /no later release/,
      })
    ) {
      await using _peer = await startFakePeer(version, theirPort, ports[1]);

      const { code, output } = await bench.member(baseMemberFlags(bench, "m", ports, ...flags)).ended;

      assert.equal(code, 1);
      assert.match(output, /incompatible with current running cluster: its version 3\.[579]\.0 is later/);
      assert.match(output, remedy);
    }
  });
});

/** Flags for three members of a new cluster. */
function newCluster(bench: Bench) {
  const portPairs = freePorts(3);
  const cluster = portPairs.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
  const flagsOf = (at: number) =>
    baseMemberFlags(bench, `m${at}`, portPairs[at]!, "--initial-cluster", cluster);
  return { seats: portPairs, flagsOf };
}

Deno.test("a new member of release 3.4 exits when it dials etcd 3.7, and again after a restart", async () => {
  await withBench(async (bench) => {
    const { seats: portPairs, flagsOf } = newCluster(bench);
    const etcd = http.createServer((request, response) => {
      if (!request.url!.startsWith("/raft/stream/")) return response.writeHead(404).end();
      response.writeHead(200, { "X-Server-Version": "3.7.1" }).flushHeaders();
    }).listen(portPairs[1]![1], "127.0.0.1");
    bench.keep({ kill: () => new Promise((closed) => etcd.close(closed)) });

    for (const start of ["first", "second"]) {
      const member = bench.member(flagsOf(0));
      await member.printed(/runs etcd 3\.7\.1, .* release 3\.4; start it with --etcd-release 3\.7/);
      assert.equal((await member.ended).code, 1, start);
    }
  });
});

Deno.test("a new member of release 3.5 exits when etcd 3.7 calls it, but not when Flotilla as 3.7 does", async () => {
  await withBench(async (bench) => {
    const { seats: portPairs, flagsOf } = newCluster(bench), url = `http://127.0.0.1:${portPairs[0]![1]}`;
    const member = bench.member([...flagsOf(0), "--etcd-release=3.5"]);
    const cluster = await eventually("its peer port", async () => {
      const answer = await fetch(`${url}/members`);
      await answer.bytes();
      return answer.headers.get("X-Etcd-Cluster-ID");
    });
    const call = async (agent: string) => {
      const headers = { "User-Agent": agent, "X-Server-Version": "3.7.1", "X-Etcd-Cluster-ID": cluster };
      return await (await fetch(`${url}/raft/stream/message/9`, { headers })).text();
    };

    assert.match(await call("Deno"), /sender 9 is not a known member/);
    assert.match(await call("Go-http-client/1.1"), /incompatible version/);
    assert.equal((await member.ended).code, 1);
  });
});

// Until the third member answers, an etcd that leads sets the cluster version to 3.0.
releaseTests(
  "a member that starts a cluster with etcd RELEASE, before the third, does not crash it",
  async (etcd) => {
    await withBench(async (bench) => {
      const { seats: portPairs, flagsOf } = newCluster(bench);
      const first = bench.run(etcd.program, [
        ...flagsOf(0),
        "--heartbeat-interval=20",
        "--election-timeout=200",
      ]);
      const slow = ["--election-timeout=5000", "--initial-election-tick-advance=false"];
      await bench.member([...flagsOf(1), ...etcd.ourFlags, ...slow]).printed(/ready to serve/);
      assert.match(first.output, /cluster version.*3\.0/);

      await bench.run(etcd.program, flagsOf(2)).printed(/ready to serve client requests/);

      assert.equal(await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "put", "k", "v"), "OK\n");
    });
  },
  ["3.5", "3.6", "3.7"],
);
