// Tests the features that clients newer than 3.4 use: HTTP endpoints over HTTP/2, WebSockets, and the calls
// added in 3.5.

import assert from "node:assert/strict";
import tls from "node:tls";
import type { DescMethod } from "@bufbuild/protobuf";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { memberIdOf } from "#core/base/ids.ts";
import type { MemberDriver } from "#core/member/driver.ts";
import type { ReleaseName } from "#core/member/release.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import {
  Auth,
  type DowngradeRequest_DowngradeAction,
  KV,
  Lease,
  Maintenance,
} from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { ApiHost } from "#workers/deno/api/api_host.ts";
import { GrpcCallCounts } from "#workers/deno/grpc/grpc_call_counts.ts";
import { nextStep } from "#workers/deno/cluster_version.ts";
import {
  eventually,
  freePorts,
  MemberProcess,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";

Deno.test("a member serves today's clients: HTTP/2 before HTTP/1.1, WebSockets, and the calls of 3.5", async (t) => {
  await withBench(async (bench) => {
    const [[securePort, peerPort], [plainPort]] = freePorts(2) as [[number, number], [number, number]];
    const secure = `https://127.0.0.1:${securePort}`, plain = `http://127.0.0.1:${plainPort}`;
    const member = bench.member([
      ...baseMemberFlags(bench, "solo", [securePort, peerPort]),
      ...["--initial-cluster", `solo=http://127.0.0.1:${peerPort}`, "--auto-tls"],
      ...["--listen-client-urls", `${secure},${plain}`, "--etcd-release", "3.5"],
    ]);
    await member.printed(/ready to serve client requests/);
    await member.printed(/"enabled capabilities for version","cluster-version":"3\.5"/);
    const endpoint = `127.0.0.1:${plainPort}`;

    await t.step("over TLS, a client that offers both protocols gets HTTP/2", async () => {
      assert.equal(await agreedProtocol(securePort, ["http/1.1", "h2"]), "h2");
      assert.equal(await agreedProtocol(securePort, ["http/1.1"]), "http/1.1");
    });

    await t.step("pages and the JSON gateway are served over HTTP/2 too", async () => {
      const curl = async (path: string, ...args: string[]) => {
        const all = ["-sk", "-m", "10", "-w", " %{http_version} %{http_code}", ...args, `${secure}${path}`];
        return (await new MemberProcess("curl", all).ended).output;
      };
      const headerless = (text: string) => text.replace(/"header":\{[^}]*\},?/, "");

      assert.equal(await curl("/health"), '{"health":"true","reason":""} 2 200');
      assert.equal(await curl("/nothing"), "404 page not found\n 2 404");
      assert.match(await curl("/v3/kv/put", "-d", '{"key":"aw==","value":"MQ=="}'), /^\{"header".* 2 200$/);
      const read = headerless(await curl("/v3/kv/range", "-d", '{"key":"aw==","keys_only":true}'));
      assert.match(read, /^\{"kvs":\[\{"key":"aw==".* 2 200$/);
      const why = '\\"leader\\" field must be provided';
      const refusal = `{"error":"${why}","code":2,"message":"${why}"} 2 500`;
      assert.equal(await curl("/v3/election/resign", "-d", "{}"), refusal);
      const watch = new MemberProcess("curl", [
        "-skN",
        "-d",
        '{"create_request":{"key":"aw=="}}',
        `${secure}/v3/watch`,
      ]);
      await watch.printed(/"created":true\}\}\n/);
      await watch.kill();
    });

    await t.step("a watch runs over a WebSocket", async () => {
      const socket = new WebSocket(`${plain.replace("http", "ws")}/v3/watch`);
      const messages: string[] = [], received = Promise.withResolvers<void>();
      socket.onmessage = ({ data }) => {
        messages.push(String(data));
        if (messages.length === 1) void putKey(endpoint, "ws", "x".repeat(70_000));
        else received.resolve();
      };
      socket.onerror = (event) => received.reject(new Error((event as ErrorEvent).message));
      socket.onopen = () => socket.send('{"create_request":{"key":"d3M="}}');
      await received.promise;
      const closed = new Promise((resolve) => socket.onclose = resolve);
      socket.close();
      await closed;

      assert.match(messages[0]!, /^\{"result":\{.*"created":true\}\}$/);
      assert.equal(JSON.parse(messages[1]!).result.events[0].kv.value.length, 4 * Math.ceil(70_000 / 3));
    });

    await t.step("a request to upgrade to another protocol is ignored", async () => {
      const curl = new MemberProcess("curl", [
        "-s",
        "--http2",
        "-d",
        '{"key":"d3M=","count_only":true}',
        `${plain}/v3/kv/range`,
      ]);
      assert.match((await curl.ended).output, /"count":"1"/);
    });

    await t.step("status, downgrade and auth status have the answers of 3.5", async () => {
      await withClient(endpoint, async (client) => {
        await eventually("the cluster's version", async () => {
          const { storageVersion } = await client.call(Maintenance.method.status, {});
          return storageVersion === "3.5.0" || null;
        });
        const status = await client.call(Maintenance.method.status, {});
        assert.deepEqual([status.version, status.dbSizeQuota], ["3.5.30", 2n ** 31n]);
        const hash = await client.call(Maintenance.method.hashKV, {});
        assert.equal(hash.hashRevision, hash.header!.revision);

        const { enabled, authRevision } = await client.call(Auth.method.authStatus, {});
        assert.deepEqual([enabled, authRevision], [false, 1n]);

        const downgrade = async (action: DowngradeRequest_DowngradeAction, version = "") => {
          return await client.call(Maintenance.method.downgrade, { action, version }).then(
            (answer) => answer.version,
            (error) => error.message.replace("etcdserver: ", ""),
          );
        };
        assert.equal(await downgrade(0, "3.3"), "invalid downgrade target version");
        assert.equal(await downgrade(0, "x"), "wrong downgrade target version format");
        assert.equal(await downgrade(2), "no inflight downgrade job");
        assert.equal(await downgrade(0, "3.4"), "3.5.0");
        assert.equal(await downgrade(1, "3.4.0"), "3.5.0");
        assert.equal(await downgrade(1, "3.4"), "cluster has a downgrade job in progress");
        assert.deepEqual(
          (await client.call(Maintenance.method.status, {})).downgradeInfo?.targetVersion,
          "3.4.0",
        );
        // What a member of etcd asks before it joins.
        const isInProgress = async () =>
          await (await fetch(`http://127.0.0.1:${peerPort}/downgrade/enabled`)).text();
        assert.equal(await isInProgress(), "true");
        assert.equal(await downgrade(2), "3.5.0");
        assert.equal(await isInProgress(), "false");
      });
    });
  });
});

Deno.test("the cluster's version follows the oldest member, and falls only for a downgrade", () => {
  const next = (
    present: string | null,
    versions: (string | null)[],
    downgrade: string | null = null,
    mayFall = false,
  ) => {
    const step = nextStep({ present, versions, downgrade, mayFall });
    return step && (step.kind === "downgrade" ? "downgrade is over" : step.version);
  };

  assert.equal(next(null, ["3.5.16", "3.5.1"]), "3.5.0");
  assert.equal(next(null, ["3.5.16", null]), null);
  const late = { present: null, isLate: true, downgrade: null, mayFall: false };
  assert.deepEqual(nextStep({ ...late, versions: ["3.5.16", null] }), {
    kind: "clusterVersion",
    version: "3.0.0",
  });
  assert.equal(next("3.4.0", ["3.5.16", "3.4.23"]), null);
  assert.equal(next("3.4.0", ["3.5.16", null]), null);
  assert.equal(next("3.4.0", ["3.5.16", "3.6.1"]), "3.5.0");
  assert.equal(next("3.9.0", ["3.10.0"]), "3.10.0");
  assert.equal(next("3.5.0", ["3.5.16", "3.4.23"]), null);
  assert.equal(next("3.5.0", ["3.5.16", "3.4.23"], "3.4.0"), "3.4.0");
  assert.equal(next("3.5.0", ["3.5.16", "3.4.23"], null, true), "3.4.0");
  assert.equal(next("3.5.0", ["3.5.16", null], null, true), null);
  assert.equal(next("3.4.0", ["3.5.16", "3.4.23"], "3.4.0"), "downgrade is over");
  assert.equal(next("3.7.0", ["3.7.1", "3.7.1"], "3.6.0"), "3.6.0");
  assert.equal(next("3.7.0", ["3.7.1", null], "3.6.0"), null);
  assert.equal(next("3.6.0", ["3.7.1", "3.7.1"], "3.6.0"), null);
  assert.equal(next("3.6.0", ["3.7.1", "3.6.14"], "3.6.0"), null);
  assert.equal(next("3.6.0", ["3.6.14", "3.6.14"], "3.6.0"), "downgrade is over");
  assert.equal(next("3.6.0", ["3.7.1", "3.7.1"]), "3.7.0", "after a cancelled downgrade");
});

async function putKey(endpoint: string, key: string, value: string): Promise<void> {
  await withClient(endpoint, async (client) => {
    await client.call(KV.method.put, { key: utf8(key), value: utf8(value) });
    assert.equal(fromUtf8((await client.call(KV.method.range, { key: utf8(key) })).kvs[0]!.key), key);
  });
}

function agreedProtocol(port: number, ALPNProtocols: string[]): Promise<string | false | null> {
  return new Promise((resolve, reject) => {
    const socket = tls.connect({ host: "127.0.0.1", port, rejectUnauthorized: false, ALPNProtocols }, () => {
      resolve(socket.alpnProtocol);
      socket.destroy();
    });
    socket.on("error", reject);
  });
}

Deno.test("a 3.5 learner serves snapshots, but no other streaming call", () => {
  const openedBy = (release: ReleaseName) => {
    const host = new ApiHost({
      driver: {} as MemberDriver,
      port: {} as MemberDriver,
      clients: { follow: (port) => port },
      member: { isLearner: true, leader: memberIdOf(2), machine: new StateMachine() },
      callCounts: new GrpcCallCounts(),
      bcryptCost: 4,
      tokens: null,
      hasPeersOfEtcd34: () => false,
      release,
    });
    const client = { requireLeader: false, credentials: undefined };
    const opens = (method: DescMethod) =>
      !("kind" in host.open(host.calls.get(pathOf(method))!, { send() {}, end() {} }, client));
    return [Maintenance.method.snapshot, Lease.method.leaseKeepAlive].map(opens);
  };

  assert.deepEqual(openedBy("3.4"), [false, false]);
  assert.deepEqual(openedBy("3.5"), [true, false]);
});
