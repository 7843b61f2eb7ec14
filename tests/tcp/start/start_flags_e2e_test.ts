// What the real command makes of the flags and variables that people bring, and which release it emulates.

import assert from "node:assert/strict";
import { lookup } from "node:dns/promises";
import http from "node:http";
import { text } from "node:stream/consumers";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { retryRequest } from "../../local_cluster/terminal.ts";
import { baseMemberFlags, LINUX, singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";

const urlAt = (port: number) => `http://127.0.0.1:${port}`;
const versionAt = async (port: number) =>
  (await askMember<{ etcdserver: string }>(urlAt(port), "/version", undefined, { timeoutMs: 60_000 }))
    .etcdserver;

Deno.test("the advice for two of a member's own URLs at one port names the other flag", () =>
  withBench(async (bench) => {
    const ports = freePorts(1)[0]!, [client, peer] = ports.map(urlAt);

    for (
      const [urls, advice] of [
        [`${client},http://localhost:${ports[0]}`, /overlaps with this member's own .*keep only one/],
        [peer, /own \S+ \(--listen-peer-urls\); give each/],
      ] as const
    ) {
      const member = bench.member(baseMemberFlags(bench, "n1", ports, `--listen-client-urls=${urls}`));
      await member.printed(/error: .*\n|ready to serve/);
      assert.match(member.output, advice);
      assert.notEqual((await member.ended).code, 0);
    }
  }));

Deno.test("newer logging flags need no release, and a misspelt variable gets a warning", () =>
  withBench(async (bench) => {
    const flags = singleMemberFlags(bench, "a", freePorts(1)[0]!), file = `${bench.root}/log`;

    for (const more of [["--log-format=json"], [`--log-outputs=${file},stderr`, "--enable-log-rotation"]]) {
      const member = await bench.member([...flags, ...more], { ETCD_INITAL_CLUSTER: "x" }).ready();
      const messages = (await member.kill()).output.trim().split("\n").map((line) => JSON.parse(line).msg);
      assert.match(messages[0], /ETCD_INITAL_CLUSTER; did you mean ETCD_INITIAL_CLUSTER\?/);
    }
    assert.match(Deno.readTextFileSync(file), /--enable-log-rotation has no effect/);
  }));

toolTest(
  [LINUX],
  "a member serves a socket with an absolute path, and resolves its own host name",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(1)[0]!, socketPath = `${bench.root}/client.sock`;
      // Only a resolver knows that this spelling is the same host.
      assert.equal((await lookup("LocalHost", 4)).address, "127.0.0.1");
      const flags = [
        `--listen-client-urls=unix://${socketPath}`,
        `--initial-cluster=a=http://LocalHost:${ports[1]}`,
      ];

      await bench.member(baseMemberFlags(bench, "a", ports, ...flags)).ready();

      const answer = await new Promise<string>((resolve) =>
        http.get({ socketPath, path: "/health", agent: false }, (response) => resolve(text(response)))
      );
      assert.equal(answer, '{"health":"true"}');
    }),
);

Deno.test("the ID of a member's data outlasts a crash and its start file, but not the data", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    const dataAtStart = async () => {
      const member = await bench.member(singleMemberFlags(bench, "a", ports)).ready();
      const { data } = await askMember<{ data: { member: string; id: string } }>(urlAt(ports[0]), "/version");
      await member.kill("SIGKILL");
      return data;
    };

    const first = await dataAtStart();
    const restarted = await dataAtStart();
    Deno.removeSync(`${bench.root}/a/member/start.json`);
    const withoutFlags = await dataAtStart();
    Deno.removeSync(`${bench.root}/a`, { recursive: true });
    const second = await dataAtStart();

    assert.deepEqual([restarted, withoutFlags], [first, first]);
    assert.equal(second.member, first.member);
    assert.notEqual(second.id, first.id);
  }));

Deno.test("a data directory remembers its release, and a joining member adopts its cluster's", () =>
  withBench(async (bench) => {
    const [first, second] = freePorts(2) as [[number, number], [number, number]];
    const flags = singleMemberFlags(bench, "a", first), file = `${bench.root}/a/member/flotilla.json`;
    const run = async (...more: string[]) => {
      const member = await bench.member([...flags, ...more]).ready();
      return { version: await versionAt(first[0]), ...await member.kill("SIGTERM") };
    };
    const founder = await bench.member([...flags, "--etcd-release=3.5"]).ready();
    // A member can be ready before the cluster's version is in its log.
    await founder.printed(/initial cluster version/);
    await founder.kill("SIGTERM");
    assert.equal((await run()).version, "3.5.30");
    Deno.writeTextFileSync(file, "{");
    assert.match((await bench.member(flags).ended).output, /flotilla.json is damaged.*--etcd-release/);
    // Flotilla 0.2 wrote the same directory without this file.
    Deno.removeSync(file);
    assert.match(
      (await run()).output,
      /emulates etcd 3.4 in a cluster of version 3.5; .* --etcd-release 3.5/,
    );
    await run("--etcd-release=3.5");

    await bench.member(flags).ready();
    await retryRequest(urlAt(first[0]), "/v3/cluster/member/add", {
      peerURLs: [urlAt(second[1])],
      isLearner: true,
    });
    const joining = baseMemberFlags(
      bench,
      "b",
      second,
      "--initial-cluster-state=existing",
      `--initial-cluster=a=http://localhost:${first[1]},b=${urlAt(second[1])}`,
    );
    for (const why of [/like the cluster that this member joins/, /as at this member's last start/]) {
      const member = await bench.member(joining).ready();
      assert.equal(await versionAt(second[0]), "3.5.30");
      assert.match((await member.kill("SIGTERM")).output, why);
    }
  }));
