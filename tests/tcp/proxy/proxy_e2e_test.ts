// Proxies for a cluster: the tutorials' reverse proxy (--proxy), the gateway and the grpc-proxy; Flotilla's
// in front of Flotilla and real etcd's in front of Flotilla.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { etcdctl, EtcdctlSession, etcdctlTest, etcdctlWithInput, tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, type Bench, SHORT_TIMER_FLAGS, toolTest, withBench } from "../../support/tools.ts";
import { type TestCluster, withCluster } from "../../support/test_cluster.ts";

etcdctlTest("a proxy node, a grpc-proxy and a gateway pass requests on, whichever member stops", async () => {
  await withClusterAndBench(3, async (cluster, bench) => {
    const grpcProxy = await checkGrpcProxy(cluster, bench), proxyNode = await checkProxyNode(cluster, bench);
    await checkGateway(cluster, bench);

    for (const at of [0, 1]) {
      await cluster.processes[at]!.kill();
      // A request forwarded to a leader that died is lost, as with real etcd; the next one succeeds.
      await eventually("a put through the remaining members", () => {
        return etcdctl(grpcProxy, "--command-timeout=1s", "put", "during", String(at));
      });
      // A v2 read returns what one member has applied; a member that has just restarted may still be reading
      // its log.
      await eventually("the key at whichever member answers", async () => {
        return await statusOf(`http://${proxyNode}/v2/keys/x`) === 200 || null;
      });
      assert.equal(await etcdctl(proxyNode, "get", "/foo"), "/foo\nbar\n");
      if (at === 0) await cluster.launch(at).ready();
    }
    assert.equal(await (await fetch(`http://${grpcProxy}/health`)).text(), '{"health":"true"}');
  });
});

/**
 * It passes HTTP and gRPC on, and can be readonly.
 * @returns its address.
 */
async function checkProxyNode(cluster: TestCluster, bench: Bench): Promise<string> {
  const [on, readonly] = freePorts(2) as [[number, number], [number, number]];
  const initialCluster = cluster.specs[0]!.initialCluster;
  const start = async (name: string, ports: [number, number], mode: string) => {
    // deno-fmt-ignore
    const proxy = bench.member([
        "--name", name, "--data-dir", `${bench.root}/${name}`, "--proxy", mode,
        "--listen-client-urls", `http://127.0.0.1:${ports[0]}`, "--initial-cluster", initialCluster,
        "--proxy-failure-wait", "200", "--proxy-refresh-interval", "300",
      ]);
    await proxy.printed(/started listening on client requests/);
    return proxy;
  };
  await start("door", on, "on");
  await start("window", readonly, "readonly");
  const proxyAddress = `127.0.0.1:${on[0]}`, readonlyAddress = `127.0.0.1:${readonly[0]}`;

  assert.equal(await etcdctl(proxyAddress, "put", "/foo", "bar"), "OK\n");
  assert.equal(await etcdctl(readonlyAddress, "get", "/foo"), "/foo\nbar\n");
  const refused = await tryEtcdctl(readonlyAddress, "put", "/foo", "baz");
  assert.match(refused.stderr, /this proxy is readonly/);
  const put = { method: "PUT", body: new URLSearchParams({ value: "1" }) };
  assert.equal(await statusOf(`http://${proxyAddress}/v2/keys/x`, put), 201);
  assert.equal(await statusOf(`http://${readonlyAddress}/v2/keys/x`, put), 501);
  assert.equal(await statusOf(`http://${readonlyAddress}/v2/keys/x`), 200);
  const own = await (await fetch(`http://${proxyAddress}/v2/config/local/proxy`)).json();
  assert.deepEqual(own.endpoints.sort(), cluster.endpoints.map((endpoint) => `http://${endpoint}`).sort());
  return proxyAddress;
}

etcdctlTest(
  "a proxy uses TLS with both clients and members, including members with unverified certificates",
  async () => {
    await withBench(async (bench) => {
      const [member, [on], [readonly]] = freePorts(3) as [
        [number, number],
        [number, number],
        [number, number],
      ];
      const secure = (port: number) => `https://127.0.0.1:${port}`;
      const initialCluster = `solo=${secure(member[1])}`;
      const tls = ["--auto-tls", "--peer-auto-tls"];
      // deno-fmt-ignore
      await bench.member([
      "--name", "solo", "--data-dir", `${bench.root}/solo`, "--initial-cluster", initialCluster, ...tls, ...SHORT_TIMER_FLAGS,
      ...["--listen-client-urls", "--advertise-client-urls"].flatMap((flag) => [flag, secure(member[0])]),
      ...["--listen-peer-urls", "--initial-advertise-peer-urls"].flatMap((flag) => [flag, secure(member[1])]),
    ]).ready();
      for (const [mode, port] of [["on", on], ["readonly", readonly]] as const) {
        // deno-fmt-ignore
        const proxy = bench.member([
        "--data-dir", `${bench.root}/${mode}`, "--proxy", mode, "--listen-client-urls", secure(port),
        "--initial-cluster", initialCluster, ...tls,
      ]);
        await proxy.printed(/httpproxy: endpoints found[^]*started listening/);
      }
      const ctl = ["--insecure-transport=false", "--insecure-skip-tls-verify"];

      assert.equal(await etcdctl(secure(on), ...ctl, "put", "a", "b"), "OK\n");
      assert.equal(await etcdctl(secure(readonly), ...ctl, "get", "a"), "a\nb\n");
      const curl = new Deno.Command("curl", { args: ["-sk", `${secure(on)}/health`], stdin: "null" });
      assert.equal(new TextDecoder().decode((await curl.output()).stdout), '{"health":"true"}');
    });
  },
);

Deno.test("a proxy whose cluster is unavailable answers 503, and finds the cluster when it returns", async () => {
  await withBench(async (bench) => {
    const [member, [proxyPort]] = freePorts(2) as [[number, number], [number, number]];
    const cluster = `late=http://127.0.0.1:${member[1]}`;
    // deno-fmt-ignore
    const proxy = bench.member([
      "--data-dir", `${bench.root}/door`, "--proxy", "on", "--proxy-refresh-interval", "100",
      "--listen-client-urls", `http://127.0.0.1:${proxyPort}`, "--initial-cluster", cluster,
    ]);
    await proxy.printed(/could not retrieve cluster information[^]*started listening/);
    assert.equal(await statusOf(`http://127.0.0.1:${proxyPort}/health`), 503);

    // The file in which it stores the members for its next start cannot be written.
    Deno.mkdirSync(`${bench.root}/door/proxy/cluster.bak`);
    await bench.member(baseMemberFlags(bench, "late", member, "--initial-cluster", cluster)).ready();
    await proxy.printed(/could not keep the peer urls[^]*endpoints found/);

    assert.equal(await statusOf(`http://127.0.0.1:${proxyPort}/health`), 200);
    // This header is about the connection to the proxy. If it is forwarded, it can end the process.
    assert.equal(
      await statusOf(`http://127.0.0.1:${proxyPort}/health`, { headers: { Trailer: "X" } }),
      200,
    );
    // A member refuses the directory of a proxy, and a proxy that of a member.
    Deno.mkdirSync(`${bench.root}/door/member`);
    await proxy.kill();
    const both = await bench.member(["--data-dir", `${bench.root}/door`]).ended;
    assert.match(both.output, /^error: invalid datadir .*\. Both member and proxy directories exist\./);
  });
});

/**
 * The tutorial's put, namespaces and cached reads.
 * @returns its address.
 */
async function checkGrpcProxy(cluster: TestCluster, bench: Bench): Promise<string> {
  const [[plain], [named]] = freePorts(2) as [[number, number], [number, number]];
  const endpoints = cluster.endpoints.join(",");
  const start = async (port: number, ...more: string[]) => {
    // deno-fmt-ignore
    const proxy = bench.member([
        "grpc-proxy", "start", `--endpoints=${endpoints}`, `--listen-addr=127.0.0.1:${port}`,
        `--advertise-client-url=127.0.0.1:${port}`, ...more,
      ]);
    await proxy.printed(/ready to proxy client requests/);
  };
  await start(plain);
  await start(named, "--namespace", "team/");
  const proxyAddress = `127.0.0.1:${plain}`, team = `127.0.0.1:${named}`;

  // The tutorial: put at the proxy, get at another member.
  assert.equal(await etcdctl(`http://${proxyAddress}`, "put", "/foo", "bar"), "OK\n");
  const got = await etcdctl(`http://${cluster.endpoint(1)}`, "--prefix", "--keys-only=false", "get", "/");
  assert.equal(got, "/foo\nbar\n");

  // Keys of the namespace have no prefix inside it, and have the prefix outside.
  assert.equal(await etcdctl(team, "put", "a", "1"), "OK\n");
  assert.equal(await etcdctl(team, "put", "b", "2"), "OK\n");
  assert.equal(await etcdctl(team, "get", "", "--from-key"), "a\n1\nb\n2\n");
  assert.equal(await etcdctl(proxyAddress, "get", "team/", "--prefix"), "team/a\n1\nteam/b\n2\n");
  const txn = 'value("a") = "1"\n\nput c 3\nget a\n\nput d 4\n\n';
  assert.equal(await etcdctlWithInput(team, txn, "txn"), "SUCCESS\n\nOK\n\na\n1\n");
  assert.equal(await etcdctl(team, "del", "", "--from-key", "--prev-kv"), "3\na\n1\nb\n2\nc\n3\n");
  assert.equal(await etcdctl(proxyAddress, "get", "/", "--prefix"), "/foo\nbar\n");

  // A serializable read is answered from the cache, until this proxy writes in its range.
  const read = { key: utf8("/foo"), serializable: true };
  await withClient(proxyAddress, async (client) => {
    const first = await client.call(KV.method.range, read);
    await etcdctl(cluster.endpoint(0), "put", "elsewhere", "1");
    const again = await client.call(KV.method.range, read);
    assert.equal(again.header!.revision, first.header!.revision);
    await client.call(KV.method.put, { key: utf8("/foo"), value: utf8("new") });
    const after = await client.call(KV.method.range, read);
    assert.equal(new TextDecoder().decode(after.kvs[0]!.value), "new");
  });

  // It lists only itself, so that clients stay connected to it.
  assert.match(
    await etcdctl(proxyAddress, "member", "list"),
    new RegExp(`, started, .*, , ${proxyAddress}, false\n$`),
  );
  return proxyAddress;
}

/** It forwards TCP traffic unchanged. */
async function checkGateway(cluster: TestCluster, bench: Bench): Promise<void> {
  const [[port]] = freePorts(1) as [[number, number]];
  const [[dead]] = freePorts(1) as [[number, number]];
  // deno-fmt-ignore
  const gateway = bench.member([
      "gateway", `--listen-addr=127.0.0.1:${port}`, "start",
      `--endpoints=127.0.0.1:${dead},${cluster.endpoint(0)}`,
    ]);
  await gateway.printed(/ready to proxy client requests/);

  assert.equal(await etcdctl(`127.0.0.1:${port}`, "put", "a", "b"), "OK\n");
  assert.equal(await statusOf(`http://127.0.0.1:${port}/health`), 200);

  const self = await bench.member([
    "gateway",
    "start",
    `--listen-addr=127.0.0.1:${port}`,
    `--endpoints=127.0.0.1:${port}`,
  ]).ended;
  assert.match(self.output, /^error: an endpoint should not resolve to the gateway listen addr/);
  const invalid = await bench.member(["grpc-proxy", "start", "--endpoints=nowhere"]).ended;
  assert.match(invalid.output, /^error: endpoint "nowhere": .*write it as 127.0.0.1:2379/);
  assert.match((await bench.member(["grpc-proxy", "begin"]).ended).output, /unknown command "begin"/);
}

toolTest(
  ["etcd", "etcdctl"],
  "real etcd's own grpc-proxy and gateway work with our members",
  async () => {
    await withClusterAndBench(1, async (cluster, bench) => {
      const [[proxy], [gateway]] = freePorts(2) as [[number, number], [number, number]];
      // deno-fmt-ignore
      const started = bench.run("etcd", [
      "grpc-proxy", "start", `--endpoints=${cluster.endpoint(0)}`, `--listen-addr=127.0.0.1:${proxy}`,
      `--advertise-client-url=127.0.0.1:${proxy}`, `--data-dir=${bench.root}/proxy`,
    ]);
      await started.printed(/started gRPC proxy/);
      const gatewayProcess = bench.run("etcd", [
        "gateway",
        "start",
        `--endpoints=${cluster.endpoint(0)}`,
        `--listen-addr=127.0.0.1:${gateway}`,
      ]);
      await gatewayProcess.printed(/ready to proxy client requests/);

      assert.equal(await etcdctl(`127.0.0.1:${proxy}`, "put", "/foo", "bar"), "OK\n");
      assert.equal(await etcdctl(cluster.endpoint(0), "get", "/foo"), "/foo\nbar\n");
      assert.equal(await etcdctl(`127.0.0.1:${gateway}`, "get", "/foo"), "/foo\nbar\n");

      // Long-running calls pass through it, too: two watches of one range, which it merges into one, a lease,
      // a lock.
      const proxyAddress = `127.0.0.1:${proxy}`;
      const watches = [1, 2].map(() =>
        new EtcdctlSession(proxyAddress, ["watch", "/", "--prefix", "--rev=1"])
      );
      for (const watch of watches) await watch.printed(/^PUT\n\/foo\nbar\n$/);
      await etcdctl(cluster.endpoint(0), "del", "/foo");
      for (const watch of watches) await watch.printed(/DELETE\n\/foo\n\n$/);
      const lease = /^lease ([0-9a-f]+) /.exec(await etcdctl(proxyAddress, "lease", "grant", "60"))![1]!;
      assert.match(
        await etcdctl(proxyAddress, "lease", "keep-alive", "--once", lease),
        /keepalived with TTL\(60\)/,
      );
      const lock = new EtcdctlSession(proxyAddress, ["lock", "door"]);
      await lock.printed(/^door\/[0-9a-f]+\n/);
      for (const session of [...watches, lock]) await session.end();
    });
  },
);

async function withClusterAndBench(
  size: number,
  body: (cluster: TestCluster, bench: Bench) => Promise<void>,
): Promise<void> {
  await withCluster(
    freePorts(size),
    {},
    (cluster) => withBench((bench) => body(cluster, bench)),
  );
}

async function statusOf(url: string, init: RequestInit = {}): Promise<number> {
  const answer = await fetch(url, init);
  await answer.body?.cancel();
  return answer.status;
}
