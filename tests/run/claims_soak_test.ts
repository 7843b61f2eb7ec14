// Claims of the lessons and the guide that the scenario language cannot express, checked on etcd.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { CHECKED_RELEASES } from "#core/teaching/lessons/evidence/mod.ts";
import { askMember, request } from "#workers/tools/local_cluster/client/gateway.ts";
import type { LocalCluster, LocalMember } from "#workers/tools/local_cluster/managed/local_cluster.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { waitFor } from "#workers/tools/run/real_cluster.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { EtcdShell, newMachine } from "./etcd_shell.ts";

interface Setting {
  readonly cluster: LocalCluster;
  readonly shell: EtcdShell;
  readonly release: string;
  readonly leader: LocalMember;
  readonly follower: LocalMember;
  readonly log: readonly string[];
}

function claim(
  name: string,
  check: (setting: Setting) => Promise<void>,
  flags: readonly string[] = [],
): void {
  releaseTests(`etcd RELEASE: ${name}`, async ({ program, release }) => {
    const log: string[] = [];
    await using cluster = await startTemporaryCluster(placementOf([3]), {
      etcd: program,
      flags: ["--enable-grpc-gateway=true", ...flags],
      write: (line) => void log.push(line),
    });
    await using shell = new EtcdShell(program);
    const leader = (await cluster.leader())!;
    await check({
      cluster,
      shell,
      release,
      leader,
      follower: cluster.members.find((one) => one !== leader)!,
      log,
    });
  }, [...CHECKED_RELEASES]);
}

const etcdctl = ({ clientUrl }: { clientUrl: string }, words: string) =>
  `etcdctl --endpoints ${clientUrl} ${words}`;
const statusOf = ({ clientUrl }: LocalMember) =>
  askMember<{ raftTerm: string; leader: string }>(clientUrl, "/v3/maintenance/status", {});

async function isolate(cluster: LocalCluster, member: LocalMember): Promise<void> {
  const others = cluster.members.filter((one) => one !== member).map(({ name }) => name as MemberId);
  await cluster.act([{ kind: "partition", groups: [others] }]);
  assert(await waitFor(async () => (await statusOf(member)).leader === undefined));
}

async function startProxy({ cluster, shell }: Setting) {
  const clientUrl = new URL(newMachine("proxy").CLIENT_URL).host;
  const endpoints = cluster.members.map(({ clientUrl }) => new URL(clientUrl).host);
  const job = shell.start(
    `etcd grpc-proxy start --endpoints=${endpoints} --listen-addr=${clientUrl} --advertise-client-url=${clientUrl}`,
  );
  await shell.retry(etcdctl({ clientUrl }, "put x 0"));
  return { clientUrl, job };
}

async function metricOf({ clientUrl }: LocalMember, name: string): Promise<number> {
  return Number(new RegExp(`^${name} (.*)`, "m").exec((await request(`${clientUrl}/metrics`)).content)![1]);
}

claim(
  "an isolated member raises its term only without PreVote, which is on by default since 3.5",
  async ({ cluster, release, leader, follower }) => {
    const { raftTerm } = await statusOf(leader);

    await isolate(cluster, follower);
    await cluster.act([{ kind: "heal" }]);
    assert(await waitFor(async () => (await statusOf(follower)).leader !== undefined));

    assert.equal((await statusOf(follower)).raftTerm === raftTerm, release !== "3.4");
  },
);

claim(
  "the proxy coalesces watches, and moves them from a crashed member, but not from an isolated one",
  async (setting) => {
    const { cluster, shell } = setting, proxy = await startProxy(setting);
    const counts = () =>
      Promise.all(cluster.members.map((one) => metricOf(one, "etcd_debugging_mvcc_watcher_total")));
    const before = await counts();
    const watches = Array.from({ length: 10 }, () => shell.start(etcdctl(proxy, "watch x")));
    let added: number[] = [];
    assert(
      await waitFor(async () => {
        await shell.run(etcdctl(proxy, "put x first"));
        added = (await counts()).map((count, at) => count - before[at]!);
        return watches.every(({ output }) => output.includes("first")) && added.toSorted().join() === "0,0,1";
      }),
      `${added}`,
    );

    const used = cluster.members[added.indexOf(1)]!;
    await isolate(cluster, used);
    await shell.retry(etcdctl(cluster.members[added.indexOf(0)]!, "put x second"));
    // Long enough for the member to close the streams that require a leader, which takes three election
    // timeouts.
    await shell.start(etcdctl(used, "get x --command-timeout 7s")).code;
    assert.doesNotMatch(watches[0]!.output, /second/);
    await cluster.stopMember(used.name, "SIGKILL");
    await shell.retry(etcdctl(proxy, "put x third"));

    await watches[0]!.prints(/second.*third/s);
  },
);

claim("the proxy, like any Go client, keeps sending requests to an isolated member", async (setting) => {
  const { cluster, shell, leader, follower } = setting, proxy = await startProxy(setting);
  await isolate(cluster, follower);

  const codes = [];
  for (let i = 0; i < 9; i++) codes.push(await shell.start(etcdctl(proxy, "put x 1")).code);
  await proxy.job.stop("SIGKILL");

  assert.equal(codes.filter((code) => code !== 0).length, 3, `${codes}`);
  assert.equal((await request(`${follower.clientUrl}/health`)).status, 503);
  await shell.run(etcdctl(leader, "put x 2"));
});

claim(
  "a survivor that is restarted without a quorum does not answer",
  async ({ cluster, shell, follower }) => {
    await Promise.all(cluster.members.map(({ name }) => cluster.stopMember(name, "SIGKILL")));

    cluster.startMember(follower.name);

    for (const words of ["endpoint status", "get x --consistency=s"]) {
      assert.equal(
        await shell.start(etcdctl(follower, words)).code,
        1,
      );
    }
    assert(cluster.isRunning(follower.name));
  },
);

claim("a password login needs a quorum", async ({ cluster, shell, follower }) => {
  for (const words of ["user add root:test", "auth enable"]) await shell.run(etcdctl(follower, words));
  const save = etcdctl(follower, "--user root:test snapshot save snapshot.db");
  await shell.run(save);

  await isolate(cluster, follower);

  assert.notEqual(await shell.start(save).code, 0);
});

claim("a restart ignores the --initial flags", async ({ cluster, shell, follower }) => {
  await cluster.stopMember(follower.name);

  cluster.startMember(follower.name, [
    "--initial-cluster-token=changed",
    `--initial-cluster=${follower.name}=${follower.peerUrl}`,
    "--initial-cluster-state=existing",
  ]);

  assert.equal((await shell.retry(etcdctl(follower, "member list"))).match(/, started,/g)!.length, 3);
});

claim(
  "a first start fails without its own name or URL, and runs in vain with another token",
  async ({ cluster, leader, follower: { name }, log }) => {
    const exitWith = async (...flags: string[]) => {
      await cluster.act([{ kind: "wipe", member: name as MemberId }]);
      cluster.startMember(name, flags);
      assert(await waitFor(() => cluster.exitOf(name) !== null));
      return cluster.exitOf(name)!.tail.join("\n");
    };

    assert.match(
      await exitWith(`--initial-cluster=${leader.name}=${leader.peerUrl}`),
      /couldn't find local name/,
    );
    assert.match(
      await exitWith(`--initial-advertise-peer-urls=${newMachine("").PEER_URL}`),
      /but missing from/,
    );
    cluster.startMember(name, ["--initial-cluster-token=third"]);
    assert(await waitFor(() => log.some((line) => /cluster ID mismatch/.test(line))));
    assert(cluster.isRunning(name));
  },
);

claim(
  "a wiped member that restarts with the state existing passes the bootstrap check, and panics",
  async ({ cluster, follower: { name } }) => {
    await cluster.act([{ kind: "wipe", member: name as MemberId }]);

    cluster.startMember(name, ["--initial-cluster-state=existing"]);

    assert(await waitFor(() => cluster.exitOf(name) !== null));
    assert.match(cluster.exitOf(name)!.cause, /out of range/);
  },
);

claim("etcdctl cannot choose a lease's ID", async ({ shell, leader }) => {
  const id = /lease (\w+) granted/.exec(await shell.run(etcdctl(leader, "lease grant 60")))![1];

  await shell.start(etcdctl(leader, "put x 1 --lease=52")).prints(/lease not found/);
  await shell.run(etcdctl(leader, `put x 1 --lease=${id}`));
});

claim(
  "one key fills the database, and writes resume only after compact, defrag and disarm",
  async ({ cluster, shell, leader }) => {
    const run = (words: string) => shell.run(etcdctl(leader, words));
    const put = async () =>
      (await askMember(
        leader.clientUrl,
        "/v3/kv/put",
        { key: btoa("x"), value: btoa("v".repeat(65_536)) },
        { timeoutMs: 8_000 },
      )).error ?? "ok";
    assert(await waitFor(async () => /space exceeded/.test(await put())));

    await run(`compaction --physical ${JSON.parse(await run("get x --keys-only -w json")).header.revision}`);
    await run("alarm disarm");
    // The files differ in size. If only a follower's is too large, it raises the alarm after the put has succeeded.
    await put();
    assert(await waitFor(async () => /NOSPACE/.test(await run("alarm list"))));
    for (const member of cluster.members) await shell.run(etcdctl(member, "defrag"));
    assert.match(await put(), /space exceeded/);
    await run("alarm disarm");

    assert.equal(await put(), "ok");
  },
  ["--quota-backend-bytes=1048576"],
);
