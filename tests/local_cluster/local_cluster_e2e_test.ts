// `cluster start` with a placement: what it prints, faults from the terminal, and what it leaves behind.

import assert from "node:assert/strict";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { localClusterOf } from "#workers/tools/local_cluster/managed/placed_cluster.ts";
import { checkCommands, shellCommandOf } from "#workers/tools/local_cluster/procfile/procfile.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { has, LINUX, singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { put, Terminal, writes } from "./terminal.ts";

Deno.test("a cluster with sites reports readiness, accepts faults from a terminal, and cleans up on exit", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), { run, ok } = terminal;
    const runner = terminal.start("--sites", "fra=2,ams=1,lon=1L", "--rtt", "fra-ams=4");
    await runner.printed(
      /The cluster is ready[^]*infra4 .* site lon {2}learner[^]*Write to it: .*\nBreak it: .* isolate fra[^]*Watch it: +http/,
    );
    const { members } = await terminal.status();
    const [fra, , ams] = members.map(({ clientUrl }) => clientUrl);
    assert.deepEqual(members.map(({ name, site, running }) => `${name} ${site} ${running}`), [
      "infra1 fra true",
      "infra2 fra true",
      "infra3 ams true",
      "infra4 lon true",
    ]);
    assert.doesNotMatch(runner.output, /on port 5000/);

    assert.match(
      await ok("isolate", "AMS"),
      /^infra3 {2}ams {2}running, cut off from infra1 infra2 infra4$/m,
    );
    await writes(fra);
    assert.ok((await put(ams)).error, "the minority takes no write");
    await ok("heal");
    await writes(ams);

    await ok("delay", "infra3", "fra", "200ms");
    await ok("fail", "etcd2");
    await writes(fra);
    const sentAtMs = performance.now();
    await put(fra);
    assert.ok(performance.now() - sentAtMs >= 400, "the only quorum left is a round trip away");
    assert.match(await ok("recover", "fra"), /^infra2 {2}fra {2}running/m);
    assert.match(
      (await run("cut", "fra", "paris")).output,
      /no site or member "paris"; there are fra, ams, lon, infra1/,
    );

    assert.match(await ok("pause", "ams"), /^infra3 {2}ams {2}paused/m);
    await ok("wait");
    assert.match(
      (await run("status")).output,
      /^\*etcd[12] +http\S+ +infra[12] {2}fra {2}running, leader, \+200 ms to infra3$/m,
    );
    await ok("stop", "lon");
    assert.match(await ok("status"), /^ etcd4 .* stopped, learner$/m);

    // It has no terminal, as under nohup.
    Deno.kill(runner.pid, "SIGHUP");
    assert.match(await ok("status"), /running, leader/);

    const { code, output } = await runner.kill("SIGTERM");
    assert.equal(code, 0);
    assert.doesNotMatch(output, /etcd[1-3] \| .*shutting down/);
    assert.match(output, /\nThe cluster has stopped\. Its data is in cluster-\S+\.flotilla\.\n$/);
    assert.deepEqual(terminal.openPorts(), []);
  }));

Deno.test("another etcd on a member's port is not mistaken for that member", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), { firstPort } = terminal;
    await bench.member(singleMemberFlags(bench, "other", [firstPort, firstPort + 10])).ready();

    const { code, output } = await terminal.start("--members", "1").ended;

    assert.equal(code, 1);
    assert.match(output, new RegExp(`^error: etcd1 failed to start: port ${firstPort} is taken`, "m"));
    assert.deepEqual(terminal.openPorts(), [firstPort, firstPort + 10]);
  }));

Deno.test("a member that fails to start is the last thing on the screen, and the others are stopped", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), folder = `${bench.root}/cluster-2-${terminal.firstPort}.flotilla`;
    Deno.mkdirSync(folder);
    Deno.writeTextFileSync(`${folder}/infra2.etcd`, "not a directory");

    const { code, output } = await terminal.start("--members", "2").ended;

    assert.equal(code, 1);
    assert.match(output, /\nerror: etcd2 failed to start: .*infra2\.etcd.*\n$/);
    assert.deepEqual(terminal.openPorts(), []);
  }));

Deno.test("a cluster without a quorum says what it waits for, and gets ready when it has one", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), runner = terminal.start("infra1");

    await runner.printed(
      /Waiting for the cluster: infra1: .*\(1 of 3 voters running; a quorum is 2\)\nLive view: http/,
    );

    await terminal.ok("start", "infra2");
    await runner.printed(/The cluster is ready/);
  }));

Deno.test("a proxy, the tutorials' variables and a full database do not hold up the start; flags pass through", () =>
  withBench(async (bench) => {
    const proxy = `http://127.0.0.1:${freePortRange(1)}`;
    const env = {
      http_proxy: proxy,
      HTTP_PROXY: proxy,
      no_proxy: "",
      NO_PROXY: "",
      ETCD_NAME: "x",
      ETCD_PRE_VOTE: "false",
    };
    const terminal = new Terminal(bench, env),
      flags = ["--members", "1", "--", "--quota-backend-bytes", "65536"];
    const first = await terminal.ready(...flags);
    assert.match(first.output, /^Flags: .*--logger=zap .*--quota-backend-bytes 65536$/m);
    assert.doesNotMatch(first.output, /--pre-vote/);
    const large = { key: btoa("x"), value: btoa("x".repeat(100_000)) };
    await eventually("the alarm", async () => {
      await callMember(terminal.url(1), "/v3/kv/put", large);
      return (await callMember<{ alarms: [] }>(terminal.url(1), "/v3/maintenance/alarm", {})).alarms ?? null;
    });
    await first.kill("SIGINT");

    assert.match((await terminal.ready(...flags)).output, /The NOSPACE alarm is active/);
  }));

toolTest(
  [LINUX],
  "the members end when their runner is killed, even while they are paused",
  () =>
    withBench(async (bench) => {
      const terminal = new Terminal(bench), launcher = await terminal.ready("--members", "1");
      await terminal.ok("pause", "infra1");

      Deno.kill(terminal.processes().find(({ command }) => command.includes("/cluster.mjs"))!.pid, "SIGKILL");

      await launcher.ended;
      await terminal.assertNothingLeft();
    }),
);

releaseTests("etcd RELEASE: a refused flag and a second learner are explained", async ({ program: etcd }) => {
  const start = (flags: string[], learners = 0) =>
    startTemporaryCluster(placementOf([{ voters: 1, learners }]), { etcd, flags });
  await assert.rejects(start(["--bogus"]), /etcd1 failed to start: flag provided but not defined: -bogus$/);
  await assert.rejects(
    start(["--election-timeout=1"]),
    /failed to start: .*--election-timeout\[1ms\] should be/,
  );
  await assert.rejects(start(["-name", "a"]), /--name cannot be the same for all members/);
  await assert.rejects(start([], 2), /2 learners need etcd 3\.6 or later/);
}, ["3.4", "3.5"]);

releaseTests(
  "etcd RELEASE: round trips inside a site apply, also to forwarded lease requests",
  async ({ program: etcd }) => {
    await using cluster = await startTemporaryCluster(placementOf([2], () => 200), { etcd });
    const leader = await cluster.leader(),
      { clientUrl } = cluster.members.find((member) => member !== leader)!;
    const paths = [
      "/v3/lease/grant",
      ...(has("ss") || has("lsof") ? Array(2).fill("/v3/lease/keepalive") : []),
    ];
    for (const path of paths) {
      const sentAtMs = performance.now(), body = { ID: 7, ...(path.endsWith("grant") && { TTL: 600 }) };
      assert.equal((await callMember(clientUrl, path, body, { timeoutMs: 30_000 })).error, undefined);
      assert.ok(performance.now() - sentAtMs >= 195, `${path} takes at least one round trip`);
    }
  },
  ["3.5"],
);

toolTest(
  ["etcd"],
  "with --etcd, the command starts etcd without its JSON gateway, unless a flag asks for it",
  async () => {
    for (const [flags, status] of [[[], 404], [["--", "--enable-grpc-gateway=true"], 200]]) {
      await withBench(async (bench) => {
        const terminal = new Terminal(bench);
        await terminal.ready("--members", "1", "--etcd", "etcd", ...flags);

        await writes(terminal.url(1));
        const response = await fetch(`${terminal.url(1)}/v3/maintenance/status`, {
          method: "POST",
          body: "{}",
        });

        assert.equal(response.status, status, await response.text());
      });
    }
  },
);

Deno.test("a restart that comes after Ctrl-C starts no process", () =>
  withBench(async (bench) => {
    const cluster = localClusterOf(placementOf([1]), {
      etcd: null,
      firstPort: freePortRange(3),
      folder: bench.root,
      flags: [],
      write: () => {},
      isColoured: false,
    });
    bench.keep({ kill: () => cluster.close() });
    await cluster.close();

    await assert.rejects(cluster.act([{ kind: "restart", member: "infra1" }]), /shutting down/);

    assert.equal(cluster.runner.isRunning("etcd1"), false);
  }));

Deno.test("without sh, Deno's shell runs the lines of a Procfile, with etcd as a member", async () => {
  const line = "ETCD_NAME='a b' etcd --version";
  const [program, ...args] = shellCommandOf(line, "no-such-shell");

  const { stdout } = await new Deno.Command(program!, { args }).output();

  assert.match(new TextDecoder().decode(stdout), /^etcd Version: 3\./);
  assert.equal(
    checkCommands(
      "Procfile",
      { kind: "procfile", entries: [{ name: "a", command: line, line: 1 }] },
      "no-such-shell",
    ),
    null,
  );
});

// A member publishes its URLs at a tick after it has begun to serve, so slow ticks widen that gap.
Deno.test("once a cluster is ready, each member lists the client URLs of all", async () => {
  const flags = ["--heartbeat-interval=1000", "--election-timeout=5000"];
  await using cluster = await startTemporaryCluster(placementOf([3]), { flags });

  const lists = await Promise.all(
    cluster.members.map(({ clientUrl }) => callMember(clientUrl, "/v3/cluster/member/list", {})),
  );

  const all = cluster.members.map(({ clientUrl }) => clientUrl).sort();
  for (const { members } of lists) {
    assert.deepEqual(members.flatMap(({ clientURLs = [] }) => clientURLs).sort(), all);
  }
});
