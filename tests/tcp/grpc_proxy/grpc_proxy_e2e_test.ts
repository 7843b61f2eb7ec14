// Long-running calls through the grpc-proxy: watches, keep-alives, locks, elections and snapshots of the real
// etcdctl, in a namespace; then with users, and over TLS on both sides.

import assert from "node:assert/strict";
import { Etcd3 } from "etcd3";
import { utf8 } from "#core/base/bytes.ts";
import { create, fromBinary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { KV, WatchRequestSchema, WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import type { GrpcChannel, GrpcListener } from "#workers/deno/client/grpc_channel.ts";
import { Namespace } from "#workers/deno/grpc_proxy/namespace.ts";
import { WatchService } from "#workers/deno/grpc_proxy/watch_service.ts";
import { Authority } from "../credentials/certificates.ts";
import { etcdctl, EtcdctlSession, etcdctlTest, tryEtcdctl } from "../../support/etcdctl.ts";
import {
  eventually,
  freePorts,
  type MemberProcess,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, type Bench, SHORT_TIMER_FLAGS, toolTest, withBench } from "../../support/tools.ts";
import { withCluster } from "../../support/test_cluster.ts";

async function startProxy(bench: Bench, port: number, ...flags: readonly string[]): Promise<MemberProcess> {
  const proxy = bench.member([
    ...["grpc-proxy", "start", `--listen-addr=127.0.0.1:${port}`, `--advertise-client-url=127.0.0.1:${port}`],
    ...flags,
  ]);
  await proxy.printed(/ready to proxy client requests/);
  return proxy;
}

Deno.test("the grpc-proxy forwards requests of up to --max-send-bytes", async () => {
  await withCluster(freePorts(1), { extra: ["--max-request-bytes", "4000000"] }, async (cluster) => {
    await withBench(async (bench) => {
      const [[proxyPort, largeLimitPort]] = freePorts(1) as [[number, number]];
      const put = (port: number) =>
        withClient(
          `127.0.0.1:${port}`,
          (client) => client.call(KV.method.put, { key: utf8("k"), value: new Uint8Array(3_000_000) }),
        );

      await startProxy(bench, proxyPort, `--endpoints=${cluster.endpoint(0)}`);
      await startProxy(
        bench,
        largeLimitPort,
        `--endpoints=${cluster.endpoint(0)}`,
        "--max-send-bytes=4000000",
      );

      await assert.rejects(put(proxyPort), /received message larger than max/);
      assert.equal((await put(largeLimitPort)).header?.revision, 2n);
    });
  });
});

etcdctlTest("watches, leases, locks, elections and snapshots go through the grpc-proxy", async () => {
  await withCluster(freePorts(1), { extra: SHORT_TIMER_FLAGS }, async (cluster) => {
    await withBench(async (bench) => {
      const [[port, metricsPort]] = freePorts(1) as [[number, number]], direct = cluster.endpoint(0);
      const own = `http://127.0.0.1:${metricsPort}`;
      await startProxy(bench, port, `--endpoints=${direct}`, "--namespace=team/", `--metrics-addr=${own}`);
      const proxyAddress = `127.0.0.1:${port}`;
      await etcdctl(proxyAddress, "put", "a/1", "old");
      await etcdctl(direct, "put", "a/1", "not the team's");

      // Three watch from now on, one also from a past revision, one without deletions.
      const watch = (...flags: readonly string[]) =>
        new EtcdctlSession(proxyAddress, ["watch", "a/", "--prefix", ...flags]);
      const present = [watch(), watch(), watch()], past = watch("--rev", "1", "--prev-kv");
      await past.printed(/PUT\na\/1\nold\n/);
      await eventually("all watches", async () => {
        await etcdctl(proxyAddress, "put", "a/2", "are you there?");
        return present.every(({ output }) => output !== "") || null;
      });
      await etcdctl(proxyAddress, "put", "a/2", "new");
      await etcdctl(direct, "put", "a/2", "not the team's");
      await etcdctl(proxyAddress, "del", "a/2");
      for (const one of present) await one.printed(/PUT\na\/2\nnew\nDELETE\na\/2\n\n$/);
      await past.printed(/PUT\na\/2\nare you there\?\na\/2\nnew\nDELETE\na\/2\nnew\na\/2\n\n$/);
      for (const one of [...present, past]) {
        assert.doesNotMatch(one.output, /not the team's|team\//);
        await one.end();
      }
      // Four watches of one range: the ones that began later have joined the others.
      await eventually("the cluster's count of watches", async () => {
        const metrics = await (await fetch(`http://${direct}/metrics`)).text();
        return /grpc_code="Canceled",grpc_method="Watch",[^}]*\} 2\n/.test(metrics) || null;
      });

      // The metrics are those of a member: a proxy has none that dashboards use.
      for (const url of [`http://${proxyAddress}`, own]) {
        const figures = await (await fetch(`${url}/metrics`)).text();
        assert.match(figures, /^etcd_server_has_leader 1$/m);
      }

      const lease = /^lease ([0-9a-f]+) /.exec(await etcdctl(proxyAddress, "lease", "grant", "2"))![1]!;
      await etcdctl(proxyAddress, "put", "leased", "v", "--lease", lease);
      const keeper = new EtcdctlSession(proxyAddress, ["lease", "keep-alive", lease]);
      await keeper.printed(/(keepalived with TTL\(2\)\n.*){5}/s);
      assert.match(
        await etcdctl(proxyAddress, "lease", "timetolive", lease, "--keys"),
        /attached keys\(\[leased\]\)/,
      );
      await keeper.end();

      // The second in line gets the lock when the first releases it.
      const first = new EtcdctlSession(proxyAddress, ["lock", "door"]);
      await first.printed(/^door\/[0-9a-f]+\n/);
      const second = new EtcdctlSession(proxyAddress, ["lock", "door"]);
      assert.match(
        await etcdctl(direct, "get", "team/door/", "--prefix", "--keys-only"),
        /^team\/door\/[0-9a-f]+\n/,
      );
      await first.end();
      await second.printed(/^door\/[0-9a-f]+\n/);
      await second.end();
      const candidate = new EtcdctlSession(proxyAddress, ["elect", "post", "ann"]);
      await candidate.printed(/^post\/[0-9a-f]+\nann\n/);
      const observer = new EtcdctlSession(proxyAddress, ["elect", "-l", "post"]);
      await observer.printed(/^post\/[0-9a-f]+\nann\n/);
      await observer.end();
      await candidate.end();

      const file = `${bench.root}/backup.db`;
      await etcdctl(proxyAddress, "snapshot", "save", file);
      const { totalKey } = JSON.parse(await etcdctl(proxyAddress, "snapshot", "status", file, "-w", "json"));
      assert(totalKey > 0);
    });
  });
});

etcdctlTest(
  "a watch through the grpc-proxy goes on at a member that it has synced, and misses nothing",
  async () => {
    await withCluster(freePorts(3), {}, async (cluster) => {
      await withBench(async (bench) => {
        const [[port]] = freePorts(1) as [[number, number]];
        const flags = [`--endpoints=${cluster.endpoint(0)}`, "--endpoints-auto-sync-interval=100ms"];
        const proxy = await startProxy(bench, port, ...flags);
        // Not etcdctl: it requires a leader, so the proxy would leave the reconnecting to it.
        const client = new Etcd3({ hosts: `127.0.0.1:${port}` }), seen: string[] = [];
        using _client = { [Symbol.dispose]: () => client.close() };
        const watcher = await client.watch().key("k").create();
        watcher.on("put", ({ value }) => seen.push(`${value}`)).on(
          "disconnected",
          () => seen.push("disconnected"),
        );
        const put = (value: string) =>
          etcdctl(cluster.endpoint(1), "--command-timeout=1s", "put", "k", value);
        await eventually("the first put", () => put("before"));
        await eventually("its event", async () => seen.length > 0 || null);
        await proxy.printed(new RegExp(`the endpoints are now .*${cluster.endpoint(2)}`));

        Deno.kill(proxy.pid, "SIGSTOP");
        await cluster.processes[0]!.kill();
        await eventually("a put that the proxy cannot see", () => put("meanwhile"));
        Deno.kill(proxy.pid, "SIGCONT");
        await eventually("a later event", () => put("after").then(() => seen.includes("after") || null));

        await watcher.cancel();
        assert.deepEqual([...new Set(seen)], ["before", "meanwhile", "after"]);
      });
    });
  },
);

toolTest(
  ["etcdctl", "openssl"],
  "user permissions are enforced through a grpc-proxy with TLS",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca"), own = await authority.sign("member");
      const [portPair, [port]] = freePorts(2) as [[number, number], [number, number]];
      const secure = baseMemberFlags(
        bench,
        "secure",
        portPair,
        "--initial-cluster",
        `secure=http://127.0.0.1:${portPair[1]}`,
      )
        .map((flag) => flag.replace(`http://127.0.0.1:${portPair[0]}`, `https://127.0.0.1:${portPair[0]}`));
      await bench.member([...secure, ...SHORT_TIMER_FLAGS, "--cert-file", own.cert, "--key-file", own.key])
        .ready();
      await startProxy(
        bench,
        port,
        ...[`--endpoints=127.0.0.1:${portPair[0]}`, `--cacert=${authority.file}`, "--auto-tls"],
        `--data-dir=${bench.root}/proxy`,
      );
      const as = (user: string, ...args: readonly string[]) => [
        ...["--insecure-skip-tls-verify", "--insecure-transport=false", "--command-timeout=5s"],
        ...(user === "" ? [] : ["--user", `${user}:pw`]),
        ...args,
      ];
      const proxyAddress = `https://127.0.0.1:${port}`;
      const run = (user: string, ...args: readonly string[]) => etcdctl(proxyAddress, ...as(user, ...args));
      for (const user of ["root", "ann"]) await run("", "user", "add", `${user}:pw`);
      await run("", "user", "grant-role", "root", "root");
      await run("", "role", "add", "reader");
      await run("", "role", "grant-permission", "reader", "--prefix=true", "read", "ann/");
      await run("", "user", "grant-role", "ann", "reader");
      await run("", "auth", "enable");

      assert.equal(await run("root", "put", "secret", "x"), "OK\n");
      // What root may read, and has just received, is not in a cache that serves other users.
      assert.equal(await run("root", "get", "secret", "--consistency=s"), "secret\nx\n");
      for (const user of ["ann", ""]) {
        const refused = await tryEtcdctl(proxyAddress, ...as(user, "get", "secret", "--consistency=s"));
        assert.match(refused.stderr, user === "" ? /user name is empty/ : /permission denied/);
      }
      const rootWatch = new EtcdctlSession(proxyAddress, as("root", "watch", "", "--prefix"));
      await eventually("root's watch", async () => {
        await run("root", "put", "secret", "y");
        return /PUT\nsecret\ny\n/.test(rootWatch.output) || null;
      });
      // A watch of the same keys, also from now on, that must not be shared with the first.
      const denied = new EtcdctlSession(proxyAddress, as("ann", "watch", "", "--prefix"));
      await denied.printed(/watch is canceled by the server/);
      const annWatch = new EtcdctlSession(proxyAddress, as("ann", "watch", "ann/", "--prefix", "--rev=1"));
      await run("root", "put", "ann/1", "for ann");
      await annWatch.printed(/^PUT\nann\/1\nfor ann\n$/);
      await rootWatch.printed(/PUT\nann\/1\nfor ann\n/);
      for (const watch of [rootWatch, annWatch, denied]) await watch.end();

      assert.equal(
        (await tryEtcdctl(proxyAddress, ...as("ann", "snapshot", "save", `${bench.root}/x`))).code === 0,
        false,
      );
      await run("root", "snapshot", "save", `${bench.root}/backup`);

      const invalid = await bench.member(["grpc-proxy", "start", "--cacert=/nowhere"]).ended;
      const named = await bench.member(["grpc-proxy", "start", `--cert=${own.cert}`, `--key=${own.key}`])
        .ended;
      assert.match(
        named.output,
        /^error: cert has non empty Common Name \(member\), given .*; use a certificate/,
      );
      assert.match(
        invalid.output,
        /^error: cannot use \/nowhere \(--cacert\): .*; name a file in PEM form/,
      );
    });
  },
);

Deno.test("a watch that is cancelled before the cluster has created it does not hold up the next one", () => {
  const upstream: GrpcListener[] = [], responses: string[] = [];
  const channel: Pick<GrpcChannel, "open"> = {
    open(_path, listener) {
      upstream.push(listener);
      return { send() {}, end() {}, cancel() {}, hold() {}, resume() {} };
    },
  };
  const [, method] = new WatchService(channel as GrpcChannel, new Namespace(utf8(""))).method;
  const call = method.open({
    send(response) {
      const { watchId, canceled } = fromBinary(WatchResponseSchema, response.toBytes());
      responses.push(`${watchId} ${canceled ? "cancelled" : "created"}`);
    },
    end() {},
  }, new Map());
  assert("receive" in call);
  const sendRequest = (requestUnion: MessageInitShape<typeof WatchRequestSchema>["requestUnion"]) =>
    call.receive(toBinary(WatchRequestSchema, create(WatchRequestSchema, { requestUnion: requestUnion! })));

  sendRequest({ case: "createRequest", value: { key: utf8("a"), watchId: 5n } });
  sendRequest({ case: "cancelRequest", value: { watchId: 5n } });
  sendRequest({ case: "createRequest", value: { key: utf8("b"), watchId: 6n } });
  for (let i = 0; i < 2; i++) {
    const created = create(WatchResponseSchema, { header: { revision: 7n }, created: true });
    upstream[i]!.onMessage(toBinary(WatchResponseSchema, created));
  }

  assert.deepEqual(responses, ["5 created", "5 cancelled", "6 created"]);
});
