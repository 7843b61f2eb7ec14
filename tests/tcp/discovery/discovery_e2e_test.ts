// Bootstrapping through a discovery service, as in the tutorials: our members through our service, through
// real etcd and through Debian's etcd-discovery; real etcd through ours; and services that are down, full, or
// return invalid answers.

import assert from "node:assert/strict";
import denoJson from "../../../deno.json" with { type: "json" };
import { etcdctl, etcdctlTest } from "../../support/etcdctl.ts";
import { eventually, freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, type Bench, singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";

const TOKEN = "6c007a14875d53d9bf0ef5a6fc0257c817f0fb83";

etcdctlTest(
  "three members bootstrap by discovery, a fourth becomes a proxy, and a fifth without that fallback exits",
  async () => {
    await withBench(async (bench) => {
      const [service, ...portPairs] = freePorts(6) as [[number, number], ...[number, number][]];
      await bench.member(singleMemberFlags(bench, "service", service)).ready();
      const token = `http://127.0.0.1:${service[0]}/v2/keys/discovery/${TOKEN}`;
      const put = await fetch(`${token}/_config/size`, {
        method: "PUT",
        body: new URLSearchParams({ value: "3" }),
      });
      assert.equal(put.status, 201);
      await put.body?.cancel();

      // One of the three is configured by its environment, as the tutorial also shows.
      const members = portPairs.slice(0, 3).map((ports, i) => {
        const flags = baseMemberFlags(bench, `etcd${i}`, ports);
        return i === 2
          ? bench.member(flags, { ETCD_DISCOVERY: token })
          : bench.member([...flags, "--discovery", token]);
      });
      await Promise.all(members.map((member) => member.ready()));
      const proxy = bench.member(baseMemberFlags(bench, "extra", portPairs[3]!, "-discovery", token));
      await proxy.printed(/discovery cluster full, falling back to proxy[^]*started listening/);
      const leaving = bench.member(
        baseMemberFlags(bench, "late", portPairs[4]!, "--discovery", token, "--discovery-fallback", "exit"),
      );

      const all = await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list");
      assert.deepEqual(all.trim().split("\n").map((row) => row.split(", ").slice(1, 3)).sort(), [
        ["started", "etcd0"],
        ["started", "etcd1"],
        ["started", "etcd2"],
      ]);
      // The proxy serves like any member, gRPC and HTTP.
      const proxyAddress = `127.0.0.1:${portPairs[3]![0]}`;
      assert.equal(await etcdctl(proxyAddress, "put", "/foo", "bar"), "OK\n");
      assert.equal(await etcdctl(`127.0.0.1:${portPairs[2]![0]}`, "get", "/foo"), "/foo\nbar\n");
      assert.equal(await (await fetch(`http://${proxyAddress}/health`)).text(), '{"health":"true"}');
      const { code, output } = await leaving.ended;
      assert.equal(code, 1);
      assert.match(
        output,
        /^error: failed to join discovery cluster \(discovery: cluster is full\); .*use a new/m,
      );

      // A restart needs neither the service nor the flag; the proxy has also stored its configuration.
      await Promise.all([members[0]!.kill(), proxy.kill()]);
      const again = bench.member(
        baseMemberFlags(bench, "etcd0", portPairs[0]!, "--discovery", "http://127.0.0.1:1/t"),
      );
      await again.ready();
      assert.match(again.output, /discovery token ignored since a cluster has already been initialized/);
      await bench.member(
        baseMemberFlags(bench, "extra", portPairs[3]!, "--discovery", "http://127.0.0.1:1/t"),
      )
        .printed(
          /started listening/,
        );
      assert.equal(await etcdctl(proxyAddress, "get", "/foo"), "/foo\nbar\n");
    });
  },
);

toolTest(
  ["etcd", "etcdctl"],
  "members find each other by a v3 discovery service, which is any etcd cluster",
  async () => {
    await withBench(async (bench) => {
      const [service, ...portPairs] = freePorts(4) as [[number, number], ...[number, number][]];
      await bench.run("etcd", singleMemberFlags(bench, "service", service)).printed(
        /ready to serve client requests/,
      );
      const endpoint = `127.0.0.1:${service[0]}`;
      await etcdctl(endpoint, "put", `/_etcd/registry/${TOKEN}/_config/size`, "2");
      const start = ([i, ports]: readonly [number, [number, number]]) =>
        bench.member([
          ...baseMemberFlags(bench, `m${i}`, ports),
          ...["--discovery-token", TOKEN, "--discovery-endpoints", endpoint],
        ]);

      await Promise.all([...portPairs.entries()].slice(0, 2).map((portPair) => start(portPair).ready()));
      const late = await start([2, portPairs[2]!]).ended;

      const list = await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list");
      assert.deepEqual(list.match(/started, m\d/g)?.sort(), ["started, m0", "started, m1"]);
      assert.equal(late.code, 1);
      assert.match(late.output, /^error: failed to join discovery cluster \(discovery: cluster is full\)/m);
    });
  },
);

toolTest(["etcd", "etcdctl"], "real etcd members bootstrap through our discovery service", async () => {
  await withBench(async (bench) => {
    const [backend, [servicePort], ...portPairs] = freePorts(4) as [
      [number, number],
      [number, number],
      ...[number, number][],
    ];
    await bench.member(singleMemberFlags(bench, "keeper", backend)).ready();
    await startService(bench, backend[0], servicePort);
    const made = await fetch(`http://127.0.0.1:${servicePort}/new?size=2`);
    const token = await made.text();
    assert.match(token, new RegExp(`^http://127\\.0\\.0\\.1:${servicePort}/[0-9a-f]{32}$`));

    const etcds = portPairs.map((ports, i) => {
      return bench.run("etcd", baseMemberFlags(bench, `etcd${i}`, ports, "--discovery", token));
    });
    await Promise.all(etcds.map((etcd) => etcd.ready()));

    const list = await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list");
    assert.equal(list.match(/started, etcd/g)?.length, 2, list);
    // What the token holds now is what a third member would receive.
    const { node } = await (await fetch(token)).json();
    assert.equal(node.nodes.length, 2);
  });
});

toolTest(["etcd", "etcdctl"], "our members bootstrap through real etcd's v2 keys, by its ids", async () => {
  await withBench(async (bench) => {
    const [service, ...portPairs] = freePorts(3) as [[number, number], ...[number, number][]];
    await startRealService(bench, service);
    const token = `http://127.0.0.1:${service[0]}/v2/keys/discovery/${TOKEN}`;
    await setSize(token, 2);

    await bootstrapTwo(bench, token, portPairs);

    // They registered under the same ids that etcd would compute.
    const { node } = await (await fetch(token)).json() as { node: { nodes: { key: string }[] } };
    const registered = node.nodes.map(({ key }) => key.slice(key.lastIndexOf("/") + 1)).sort();
    const list = await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list");
    assert.deepEqual(list.trim().split("\n").map((row) => row.split(", ")[0]!).sort(), registered);
  });
});

toolTest(
  ["etcd", "etcdctl", "discovery.etcd.io"],
  "our members bootstrap through Debian's etcd-discovery",
  async () => {
    await withBench(async (bench) => {
      const [backend, [servicePort], ...portPairs] = freePorts(4) as [
        [number, number],
        [number, number],
        ...[number, number][],
      ];
      await startRealService(bench, backend);
      const service = bench.run("discovery.etcd.io", [
        `--etcd=http://127.0.0.1:${backend[0]}`,
        `--host=http://127.0.0.1:${servicePort}`,
        `--addr=127.0.0.1:${servicePort}`,
      ]);
      await service.printed(/discovery serving on/);
      const token = await eventually("a token", async () => {
        return await (await fetch(`http://127.0.0.1:${servicePort}/new?size=2`)).text();
      });

      await bootstrapTwo(bench, token, portPairs);
    });
  },
);

Deno.test("our service answers with a clear error when its member is gone or a size is invalid", async () => {
  await withBench(async (bench) => {
    const [[gone], [servicePort]] = freePorts(2) as [[number, number], [number, number]];
    const service = await startService(bench, gone, servicePort);
    const ask = async (path: string) => {
      const answer = await fetch(`http://127.0.0.1:${servicePort}${path}`);
      return `${answer.status} ${(await answer.text()).trim()}`;
    };

    assert.match(await ask("/new"), /^503 Unable to generate token: the cluster cannot be reached$/);
    await service.printed(/127\.0\.0\.1:\d+ made no token: [^{]*refused/);
    assert.match(await ask("/new?size=banana"), /^400 size "banana": must be a whole number from 1 to 1000$/);
    assert.match(await ask("/health"), /^503/);
    assert.match(await ask("/nothing/here"), /^404/);
  });
});

interface BrokenService {
  readonly name: string;
  readonly answer: (path: string) => Response;
  readonly message: RegExp;
}

const asJson = (value: unknown, status = 200) => Response.json(value, { status });
const size = (value: string) => asJson({ action: "get", node: { key: "/_config/size", value } });

const BROKEN_SERVICES: readonly BrokenService[] = [
  {
    name: "does not know the token",
    answer: () => asJson({ errorCode: 100, message: "Key not found", cause: "/t", index: 1 }, 404),
    message: /\(discovery: size key not found\); .*make a new token/,
  },
  {
    name: "has a non-numeric cluster size",
    answer: () => size("many"),
    message: /\(discovery: size key is bad \("many"\)\); .*make a new token/,
  },
  {
    name: "is a web page",
    answer: () => new Response("<html>welcome</html>"),
    message: /\(discovery: bad discovery endpoint \(status 200, and no JSON\)\)/,
  },
  {
    name: "has members without URLs",
    answer: (path) => {
      const nodes = [{ key: "/t/1", value: "rm -rf", createdIndex: 1 }];
      return path.endsWith("size") ? size("1") : asJson({ action: "get", node: { dir: true, nodes } });
    },
    message: /\(discovery: invalid URL \("rm -rf"\)\)/,
  },
  {
    name: "has two members with one name",
    answer: (path) => {
      const nodes = ["1", "2"].map((port, i) => ({
        key: `/t/${port}`,
        value: `a=http://127.0.0.1:${port}`,
        createdIndex: i,
      }));
      return path.endsWith("size") ? size("2") : asJson({ action: "get", node: { dir: true, nodes } });
    },
    message: /\(discovery: found duplicate name\).*give each member a --name of its own/,
  },
];

for (const { name, answer, message } of BROKEN_SERVICES) {
  Deno.test(`a discovery service that ${name} causes a clear one-line error`, async () => {
    await withBench(async (bench) => {
      const server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen: () => {} }, (request) => {
        return answer(new URL(request.url).pathname);
      });
      const [portPair] = freePorts(1) as [[number, number]];
      const token = `http://127.0.0.1:${server.addr.port}/t`;

      const { code, output } = await bench.member(
        baseMemberFlags(bench, "infra1", portPair, "--discovery", token, "--discovery-fallback", "exit"),
      ).ended;
      await server.shutdown();

      assert.equal(code, 1, output);
      assert.match(output.trim().split("\n").at(-1)!, message);
      assert.throws(() => Deno.statSync(`${bench.root}/infra1`), Deno.errors.NotFound, "nothing is written");
    });
  });
}

Deno.test("a member waits for a service that is down or slow, and joins when it is available", async () => {
  await withBench(async (bench) => {
    const [service, portPair, other, patientPorts] = freePorts(4);
    // A server that accepts every request and answers none.
    const mute = Deno.listen({ hostname: "127.0.0.1", port: other[1] });
    bench.keep({ kill: async () => mute.close() });
    const slow = `http://127.0.0.1:${other[1]}/v2/keys/discovery/${TOKEN}`;
    const patient = bench.member(baseMemberFlags(bench, "patient", patientPorts, "--discovery", slow));
    const token = `http://127.0.0.1:${service[0]}/v2/keys/discovery/${TOKEN}`;
    // The token is created, and then the service stops.
    const first = await bench.member(singleMemberFlags(bench, "service", service)).ready();
    await setSize(token, 1);
    await first.kill();
    const early = bench.member(baseMemberFlags(bench, "infra1", portPair, "--discovery", token));
    await early.printed(/error connecting to http:\/\/127\.0\.0\.1:\d+, retrying in 2s \(/);
    await bench.member(singleMemberFlags(bench, "service", service)).ready();

    await early.ready();

    // A start on the same disk is a restart; a start on another disk under the same token is a member that
    // has lost its disk.
    await early.kill();
    Deno.removeSync(`${bench.root}/infra1`, { recursive: true });
    const { output } = await bench.member(baseMemberFlags(bench, "infra1", portPair, "--discovery", token))
      .ended;
    assert.match(output, /\(discovery: found duplicate id\): member [0-9a-f]+ has previously registered/);
    await patient.printed(/error connecting to .*, retrying in 2s \(no answer within 5000 ms\)/);
  });
});

async function startService(bench: Bench, etcdPort: number, port: number): Promise<MemberProcess> {
  // The task's own command: `deno task` itself would not forward SIGKILL.
  const service = bench.run(Deno.execPath(), [
    ...denoJson.tasks.discovery.command.split(" ").slice(1),
    "start",
    "--etcd",
    `http://127.0.0.1:${etcdPort}`,
    "--addr",
    `127.0.0.1:${port}`,
  ]);
  await service.printed(/discovery serving on/);
  return service;
}

async function startRealService(bench: Bench, ports: readonly [number, number]): Promise<void> {
  await bench.run("etcd", [...singleMemberFlags(bench, "service", ports), "--enable-v2"]).ready();
}

async function setSize(token: string, value: number): Promise<void> {
  const answer = await fetch(`${token}/_config/size`, {
    method: "PUT",
    body: new URLSearchParams({ value: String(value) }),
  });
  assert.equal(answer.status, 201, await answer.text());
}

async function bootstrapTwo(
  bench: Bench,
  token: string,
  portPairs: readonly [number, number][],
): Promise<void> {
  const members = portPairs.slice(0, 2).map((ports, i) => {
    return bench.member(baseMemberFlags(bench, `infra${i + 1}`, ports, "--discovery", token));
  });
  await Promise.all(members.map((member) => member.ready()));
  const [a, b] = portPairs as [[number, number], [number, number]];
  assert.equal(await etcdctl(`127.0.0.1:${a[0]}`, "put", "found", "each other"), "OK\n");
  assert.equal(await etcdctl(`127.0.0.1:${b[0]}`, "get", "found"), "found\neach other\n");
}
