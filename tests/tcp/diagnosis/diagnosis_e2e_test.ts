// One of three real members makes one mistake after another. Both sides name each, and following the printed advice
// gives a working cluster. The seed picks that member and the order of the starts; `-- --seed N` tries another.
// tests/diagnosis has the wording of all advice, and follows it on modelled members.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { toolTest, withBench } from "../../support/tools.ts";
import { Authority } from "../credentials/certificates.ts";
import { HandCluster, type HandMember, listOf } from "./hand_cluster.ts";

let nextSeed = 1000 * (Deno.args.includes("--seed") ? Number(Deno.args[Deno.args.indexOf("--seed") + 1]) : 1);

function clusterTest(name: string, play: (cluster: HandCluster) => Promise<void>, scheme = "http"): void {
  const seed = nextSeed++;
  toolTest(scheme === "https" ? ["openssl"] : [], name, () =>
    withBench(async (bench) => {
      const cluster = new HandCluster(bench, new Prng(seed), scheme);
      await play(cluster);
      await cluster.assertWorks();
    }));
}

function tlsTest(name: string, play: (cluster: HandCluster, authority: Authority) => Promise<void>): void {
  clusterTest(name, async (cluster) => {
    const authority = await Authority.create(cluster.bench.root, "ca");
    for (const { name, flags } of cluster.members) {
      const { cert, key } = await authority.sign(name);
      Object.assign(flags, {
        "peer-cert-file": cert,
        "peer-key-file": key,
        "peer-trusted-ca-file": authority.file,
      });
    }
    await play(cluster, authority);
  }, "https");
}

async function wipe(member: HandMember): Promise<void> {
  await member.stop();
  Deno.removeSync(member.flags["data-dir"]!, { recursive: true });
}

function assertNoneAccused({ members }: HandCluster): void {
  assert.deepEqual(
    members.flatMap(({ lines }) => lines).filter(({ mistake, msg }) =>
      mistake || /diagnosis failed/.test(msg)
    ),
    [],
  );
}

/** Starts one member at a time, each when the first has asked for it. */
async function startSlowly(cluster: HandCluster): Promise<void> {
  const [first, ...rest] = cluster.shuffled(),
    [second, third] = cluster.members.filter((one) => rest.includes(one));
  await first!.start();
  const advice = await first!.says("waiting");
  assert.equal(
    advice,
    `${first!.name} is waiting for a majority: 1 of 3 members is up, and 2 are needed. Start ${
      second!.name
    } or ${third!.name}.`,
  );
  await cluster.follow(advice);
  await first!.says("majority");
  // "healthy" only closes a problem that was reported, and a member that starts promptly is none.
  await first!.says("notStarted", new RegExp(third!.name));
  await third!.start();
  await first!.says("healthy");
  assertNoneAccused(cluster);
}

clusterTest("a founder with another token or member list, stored data, or swapped ports", async (cluster) => {
  const { odd, others } = cluster;
  await cluster.start(others);

  await odd.start({ "initial-cluster-token": "theirs" });
  await odd.says("otherToken", new RegExp(`Stop ${odd.name}`));
  await others[0].says("otherToken", /Stop/);
  await odd.process.printed(/cluster ID mismatch/);
  // Correcting the flag alone does not cure it.
  await odd.start();
  await odd.says("storedData", /cluster ID of an earlier start/);
  await wipe(odd);

  await odd.start({ "initial-cluster": listOf([odd, others[0]]) });
  await others[1].says("otherList", new RegExp(`Stop ${odd.name}`));
  await odd.says("otherList", /Stop/);
  await wipe(odd);

  delete odd.flags["initial-cluster"];
  await odd.start();
  await odd.says("unknownCaller");
  odd.flags["initial-cluster"] = listOf(cluster.members);
  await odd.start();
  await others[0].says("otherList", /data from an earlier cluster/);
  await cluster.follow(await odd.says("storedData"));
  await others[0].says("healthy");

  Object.assign(odd.flags, { "listen-client-urls": odd.peerUrl, "listen-peer-urls": odd.clientUrl });
  await odd.start();
  await others[0].process.printed(/client port/);
  await cluster.follow(await odd.says("portsSwapped"));
});

clusterTest("a joiner that is not added, not started, or not told to join", async (cluster) => {
  const { odd, others } = cluster;
  for (const { flags } of others) flags["initial-cluster"] = listOf(others);
  await cluster.start(others);
  for (const { process } of others) await process.ready();

  await odd.start();
  await others[0].says("unknownCaller");
  await odd.says("otherList", /member add/);
  await wipe(odd);

  await cluster.changeMembers("add", { peerURLs: [odd.peerUrl] });
  await others[0].says("neverStarted");
  await odd.start({
    "initial-cluster-state": "existing",
    "initial-cluster": `${listOf([odd])},x=${others[0].clientUrl}`,
  });
  assert.match((await odd.process.ended).output, /x's peer URL, \S+ leads to a client port/);

  await odd.start();
  await others[0].says("newInsteadOfExisting", new RegExp(`Stop ${odd.name}`));
  await cluster.follow(await odd.says("newInsteadOfExisting"));
});

clusterTest("slow starts, outdated flags and a lost majority are no mistakes", async (cluster) => {
  const { odd, others: [frozen, survivor] } = cluster;
  await startSlowly(cluster);

  Deno.kill(frozen.process.pid, "SIGSTOP");
  await odd.stop();
  await survivor.says("silent", new RegExp(`${frozen.name} does not answer`));
  odd.flags["initial-cluster"] = listOf([odd, survivor]);
  await cluster.follow(await survivor.says("majorityLost", new RegExp(`Start ${odd.name}\\.`)));
  await survivor.says("majority");
  Deno.kill(frozen.process.pid, "SIGCONT");
  await cluster.assertWorks();

  assertNoneAccused(cluster);
});

clusterTest("a member that changes its peer URL to https, is wiped, or is removed", async (cluster) => {
  const { odd, others } = cluster, first = { ...odd.flags }, secure = odd.peerUrl.replace("http", "https");
  await cluster.start();
  await cluster.assertWorks();

  for (const [name, value] of Object.entries(first)) odd.flags[name] = value.replace(odd.peerUrl, secure);
  await odd.start({ "peer-auto-tls": "true" });
  await others[0].says("speaksTls");
  await cluster.follow(await odd.says("storedUrl"));
  await cluster.assertWorks();
  Object.assign(odd.flags, first);

  await wipe(odd);
  await others[0].says("notStarted", /its data is gone for good/);
  await odd.start();
  await odd.process.ended;
  await cluster.follow(odd.lines.at(-1)!.msg);
  await cluster.assertWorks();

  const { header } = await askMember(odd.clientUrl, "/v3/maintenance/status", {}, { timeoutMs: 30_000 });
  await cluster.changeMembers("remove", { ID: header!.member_id });
  await cluster.follow(await odd.says("removed"));
});

toolTest(["etcd"], "another token, among members that are etcd", () =>
  withBench(async (bench) => {
    const cluster = new HandCluster(bench, new Prng(1));
    for (const { flags: { "log-format": _, ...flags } } of cluster.others) {
      bench.run("etcd", Object.entries(flags).map(([name, value]) => `--${name}=${value}`));
    }
    cluster.odd.flags["initial-cluster-token"] = "theirs";

    await cluster.odd.start();
    await cluster.follow(await cluster.odd.says("otherToken", /Stop/));

    await cluster.assertWorks();
  }));

const BAD_CERTIFICATES = [
  [{ days: -1 }, /expired at .* Issue a new one/],
  [{ extensions: "subjectAltName=IP:127.0.0.9" }, /subjectAltName includes 127\.0\.0\.1/],
  [{ extensions: "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth" }, /lacks clientAuth/],
  [null, /unknown authority, .*CN=other/],
] as const;

tlsTest(
  "over TLS, healthy starts are accused of nothing, unlike plain HTTP and each kind of bad certificate",
  async (cluster, authority) => {
    const { odd, others, bench } = cluster;
    await startSlowly(cluster);

    odd.flags["listen-peer-urls"] = odd.peerUrl.replace("https", "http");
    await odd.start();
    await others[0].says("speaksHttp");
    await cluster.follow(await odd.says("listensElsewhere"));
    await cluster.assertWorks();

    for (const [options, reason] of BAD_CERTIFICATES) {
      const signer = options ? authority : await Authority.create(bench.root, "other");
      const bad = await signer.sign("bad", options ?? {});
      await odd.stop();
      Deno.copyFileSync(bad.cert, odd.flags["peer-cert-file"]!);
      Deno.copyFileSync(bad.key, odd.flags["peer-key-file"]!);
      await odd.start();
      await odd.process.printed(new RegExp(`"caller":"diagnosis".*${reason.source}`));
      await others[0].process.printed(reason);
      // The advice names no restart: members read a renewed certificate by themselves.
      await authority.sign(odd.name);
      await odd.says("healthy");
    }
  },
);
