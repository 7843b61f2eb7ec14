// Real members that hold the last copy of some keys.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import type { MemberInfo } from "#core/member/io.ts";
import { fetchMembers } from "#workers/deno/peer/ask_peer.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { Prng } from "#core/base/prng.ts";
import { retryRequest } from "../local_cluster/terminal.ts";
import { etcdctl } from "../support/etcdctl.ts";
import { toolTest, withBench } from "../support/tools.ts";
import { HandCluster, type HandMember, listOf } from "../tcp/diagnosis/hand_cluster.ts";
import { playMishaps } from "./histories.ts";
import { RealSite } from "./real_site.ts";

const put = ({ clientUrl }: HandMember, key: string) =>
  retryRequest(clientUrl, "/v3/kv/put", { key: btoa(key) });

/** Resolves when the odd member is the only one with the key "old". */
async function loseTwoDisks(cluster: HandCluster, signal: "SIGKILL" | "SIGSTOP"): Promise<void> {
  await cluster.start();
  await cluster.odd.process.ready();
  await put(cluster.odd, "old");
  Deno.kill(cluster.odd.process.pid, signal);
  for (const member of cluster.others) {
    await member.stop();
    Deno.removeSync(member.flags["data-dir"]!, { recursive: true });
  }
}

async function assertStopsWithItsKey({ odd }: HandCluster): Promise<void> {
  assert.match(await odd.says("otherHistory", /for new advice/), /last copy/);
  assert.equal((await odd.process.ended).code, 1);
  await odd.start({ "force-new-cluster": "true" });
  await odd.process.ready();
  const everything = { key: btoa("\0"), range_end: btoa("\0") };
  const { kvs } = await askMember<{ kvs: { key: string }[] }>(odd.clientUrl, "/v3/kv/range", everything, {
    timeoutMs: 30_000,
  });
  assert.deepEqual(kvs?.map(({ key }) => atob(key)), ["old"]);
}

Deno.test("a member that was frozen while its cluster was founded again stops when it wakes", () =>
  withBench(async (bench) => {
    const cluster = new HandCluster(bench, new Prng(1));
    await loseTwoDisks(cluster, "SIGSTOP");
    await cluster.start(cluster.others);
    for (const key of ["a", "b", "c"]) await put(cluster.others[0], key);

    Deno.kill(cluster.odd.process.pid, "SIGCONT");

    await assertStopsWithItsKey(cluster);
  }));

toolTest(
  ["etcd"],
  "a member does not join an empty cluster that etcd members have founded again",
  () =>
    withBench(async (bench) => {
      const cluster = new HandCluster(bench, new Prng(2));
      await loseTwoDisks(cluster, "SIGKILL");
      const others = cluster.others.map(({ flags: { "log-format": _, ...flags } }) =>
        bench.run("etcd", Object.entries(flags).map(([name, value]) => `--${name}=${value}`))
      );
      for (const other of others) await other.printed(/ready to serve/);

      await cluster.odd.start();

      await assertStopsWithItsKey(cluster);
    }),
);

Deno.test("--force-new-cluster that was left on is refused, until one start has been without it", () =>
  withBench(async (bench) => {
    const cluster = new HandCluster(bench, new Prng(3)), { odd, others: [added] } = cluster;
    const force = { "force-new-cluster": "true" };
    await odd.start();
    await odd.says("waiting");
    await odd.start(force);
    await retryRequest(odd.clientUrl, "/v3/cluster/member/add", {
      peerURLs: [added.peerUrl],
      isLearner: true,
    });
    await odd.says("forceLeftOn");

    await odd.start(force);
    const { code, output } = await odd.process.ended;
    await odd.start();
    await odd.start(force);

    assert.equal(code, 1);
    assert.match(output, /--force-new-cluster is still set from the last start/);
    assert.match(odd.process.output, /forced a new cluster/);
  }));

Deno.test("two members that were both forced say that they are separate clusters", () =>
  withBench(async (bench) => {
    const { others } = new HandCluster(bench, new Prng(5));
    for (const member of others) {
      await member.start();
      await member.says("waiting");
      await member.stop();
    }

    for (const member of others) {
      await member.start({ "force-new-cluster": "true" });
      await member.process.ready();
    }

    assert.match(await others[1].says("fork"), /separate clusters.*member add/);
  }));

Deno.test("a member on an older copy of its disk says what that holds, and its advice brings it back", () =>
  withBench(async (bench) => {
    const cluster = new HandCluster(bench, new Prng(6)), { odd } = cluster;
    const dataDir = odd.flags["data-dir"]!;
    // Only a leader that stays remembers what the member has acknowledged.
    await cluster.start(cluster.others);
    await put(cluster.others[0], "first");
    await odd.start();
    await put(odd, "old");
    await odd.stop();
    cpSync(dataDir, `${dataDir}.copy`, { recursive: true });
    await odd.start();
    for (const key of ["new", "newer"]) await put(odd, key);
    await odd.stop();
    Deno.removeSync(dataDir, { recursive: true });
    Deno.renameSync(`${dataDir}.copy`, dataDir);

    await odd.start();
    const advice = await odd.says("lostLog");

    assert.match(advice, /has all of \S+ writes.*rename \S+ \(\d keys?/);
    assert.equal((await odd.process.ended).code, 1);
    await cluster.follow(advice);
    await cluster.assertWorks();
  }));

Deno.test("a removed member says so although all its peers were replaced too", () =>
  withBench(async (bench) => {
    const cluster = new HandCluster(bench, new Prng(7)), { odd, others: [host, added] } = cluster;
    const at = (url: string) => ({ "listen-peer-urls": url, "initial-advertise-peer-urls": url });
    const firstList = `${listOf([odd])},${host.name}=${added.peerUrl}`;
    odd.flags["initial-cluster"] = firstList;
    await odd.start();
    await host.start({ ...at(added.peerUrl), "initial-cluster": firstList });
    await put(odd, "old");
    await odd.stop();
    // The only peer moves, and a new member takes its address.
    await host.start({ "force-new-cluster": "true", "initial-cluster": listOf([host]) });
    await put(host, "new");
    const [{ id }] = (await fetchMembers([host.peerUrl], null, 30_000))!.members as [MemberInfo];
    await cluster.changeMembers("update", { ID: String(BigInt(`0x${id}`)), peerURLs: [host.peerUrl] });
    await cluster.changeMembers("add", { peerURLs: [added.peerUrl] });
    await added.start({ "initial-cluster": listOf([host, added]), "initial-cluster-state": "existing" });
    await put(added, "newer");

    await odd.start();

    assert.match(await odd.says("removed"), /has all of \S+ writes.*member add/);
    assert.equal((await odd.process.ended).code, 1);
  }));

toolTest(
  ["etcdctl"],
  "a member counts its last write after a clean stop, and knows its peers by name after etcdctl's restore",
  () =>
    withBench(async (bench) => {
      const { odd } = new HandCluster(bench, new Prng(4)), file = `${bench.root}/backup.db`;
      const alone = { "initial-cluster": listOf([odd]), "data-dir": `${bench.root}/earlier` };
      await odd.start(alone);
      await odd.process.ready();
      await put(odd, "acknowledged");
      await odd.process.kill("SIGTERM");
      await odd.start(alone);
      await odd.process.ready();
      assert.match(odd.process.output, /holds 1 key at revision \d+; its log ends/);

      await etcdctl(odd.clientUrl, "snapshot", "save", file);
      const flags = Object.entries(odd.flags).filter(([name]) => /^(name|data-dir|initial-)/.test(name));
      await etcdctl(
        odd.clientUrl,
        "snapshot",
        "restore",
        file,
        ...flags.map((flag) => `--${flag.join("=")}`),
      );

      await odd.start();

      assert.match(await odd.says("waiting"), /Start infra\d or infra\d\./);
    }),
);

Deno.test("real members' advice keeps every write after a reinstallation", () =>
  withBench(async (bench) => {
    const { taken } = await playMishaps(new RealSite(bench), new Prng(4), ["reinstall"]);

    assert(taken.has("recover"));
  }));
