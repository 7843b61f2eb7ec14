// Three real members start with one mistake. Both sides name it, and following the printed advice gives a working
// cluster. The seed picks the member with the mistake and the order of the starts; `-- --seed N` tries another.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { Prng } from "#core/base/prng.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { toolTest, withBench } from "../../support/tools.ts";
import { Authority } from "../credentials/certificates.ts";
import { HandCluster, listOf } from "./hand_cluster.ts";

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

async function startWithoutOdd(cluster: HandCluster): Promise<void> {
  for (const { flags } of cluster.others) flags["initial-cluster"] = listOf(cluster.others);
  await cluster.start(cluster.others);
  for (const { process } of cluster.others) await process.ready();
}

async function runOddAlone({ odd }: HandCluster): Promise<void> {
  await odd.start({ "initial-cluster": listOf([odd]) });
  await odd.process.ready();
  await odd.stop();
}

function assertNoneAccused({ members }: HandCluster): void {
  assert.deepEqual(
    members.flatMap(({ lines }) => lines).filter(({ mistake, msg }) =>
      mistake || /diagnosis failed/.test(msg)
    ),
    [],
  );
}

/** Stops the members that run, and starts one at a time, each when the first has asked for it. */
async function startSlowly(cluster: HandCluster): Promise<void> {
  for (const member of cluster.members) await member.stop();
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

async function restartInTurn(cluster: HandCluster): Promise<void> {
  await cluster.start();
  await cluster.assertWorks();
  assertNoneAccused(cluster);
}

// The short form takes turns: a slow first start here, a slow restart with outdated flags below, and a restart in
// turn over TLS.
clusterTest("healthy starts wait for a majority, and are accused of nothing", async (cluster) => {
  await startSlowly(cluster);
  if (IS_LONG_FORM) { for (const restart of [startSlowly, restartInTurn]) await restart(cluster); }
});

tlsTest("healthy starts and restarts over TLS are accused of nothing", async (cluster) => {
  for (let count = IS_LONG_FORM ? 2 : 1; count > 0; count--) await startSlowly(cluster);
  await restartInTurn(cluster);
});

clusterTest("another token, which correcting the flag alone does not cure", async (cluster) => {
  const { odd, others } = cluster;
  await cluster.start(others);
  await odd.start({ "initial-cluster-token": "theirs" });
  await odd.says("otherToken", new RegExp(`Stop ${odd.name}`));
  const advice = await others[0].says("otherToken", /Stop/);
  await odd.start();
  await odd.says("storedData", /cluster ID of an earlier start/);
  odd.flags["initial-cluster-token"] = "theirs";
  await cluster.follow(advice);
  await others[0].says("healthy");
});

clusterTest("another member list", async (cluster) => {
  const { odd, others } = cluster;
  odd.flags["initial-cluster"] = listOf([odd, others[0]]);
  await cluster.start();
  await others[1].says("otherList", new RegExp(`Stop ${odd.name}`));
  await cluster.follow(await odd.says("otherList", /Stop/));
});

clusterTest("no member list", async (cluster) => {
  delete cluster.odd.flags["initial-cluster"];
  await cluster.start();
  await cluster.odd.says("unknownCaller");
  await cluster.follow(await cluster.others[0].says("otherList", new RegExp(`Stop ${cluster.odd.name}`)));
});

clusterTest("stored data that overrides the flags", async (cluster) => {
  await runOddAlone(cluster);
  await cluster.start();
  await cluster.others[0].says("otherList", /data from an earlier cluster/);
  await cluster.follow(await cluster.odd.says("storedData"));
});

clusterTest("client and peer ports swapped", async (cluster) => {
  const { odd, others } = cluster;
  Object.assign(odd.flags, { "listen-client-urls": odd.peerUrl, "listen-peer-urls": odd.clientUrl });
  await cluster.start();
  await others[0].process.printed(/client port/);
  await cluster.follow(await odd.says("portsSwapped"));
});

clusterTest("new instead of existing", async (cluster) => {
  await startWithoutOdd(cluster);
  await cluster.changeMembers("add", { peerURLs: [cluster.odd.peerUrl] });
  await cluster.odd.start();
  await cluster.others[0].says("newInsteadOfExisting", new RegExp(`Stop ${cluster.odd.name}`));
  await cluster.follow(await cluster.odd.says("newInsteadOfExisting"));
});

clusterTest("joining without member add", async (cluster) => {
  await startWithoutOdd(cluster);
  await cluster.odd.start();
  await cluster.others[0].says("unknownCaller");
  await cluster.follow(await cluster.odd.says("otherList", /member add/));
});

clusterTest("joining on old data", async (cluster) => {
  await Promise.all([startWithoutOdd(cluster), runOddAlone(cluster)]);
  cluster.odd.flags["initial-cluster-state"] = "existing";
  await cluster.odd.start();
  const advice = await cluster.odd.says("storedData");
  await cluster.changeMembers("add", { peerURLs: [cluster.odd.peerUrl] });
  await cluster.follow(advice);
});

clusterTest("added but never started; afterwards, outdated flags are no mistake", async (cluster) => {
  const { odd, others } = cluster;
  await startWithoutOdd(cluster);
  await cluster.changeMembers("add", { peerURLs: [odd.peerUrl] });
  const [advice] = (await others[0].says("neverStarted")).split("If its machine");
  await odd.start({
    "initial-cluster-state": "existing",
    "initial-cluster": `${listOf([odd])},x=${others[0].clientUrl}`,
  });
  assert.match((await odd.process.ended).output, /x's peer URL, \S+ leads to a client port/);
  await cluster.follow(advice!);
  await cluster.assertWorks();
  others[1].flags["initial-cluster"] = listOf(cluster.members);
  await startSlowly(cluster);
  if (IS_LONG_FORM) await restartInTurn(cluster);
});

clusterTest("a removed member, and a wiped one", async (cluster) => {
  const { odd, others } = cluster;
  await cluster.start();
  await cluster.assertWorks();
  await odd.stop();
  Deno.removeSync(odd.flags["data-dir"]!, { recursive: true });
  await others[0].says("notStarted", /its data is gone for good/);
  await odd.start();
  await odd.process.ended;
  await cluster.follow(odd.lines.at(-1)!.msg);
  await cluster.assertWorks();

  const { header } = await askMember(odd.clientUrl, "/v3/maintenance/status", {}, { timeoutMs: 30_000 });
  await cluster.changeMembers("remove", { ID: header!.member_id });
  await cluster.follow(await odd.says("removed"));
});

clusterTest("a majority that is lost later, to one frozen and one stopped member", async (cluster) => {
  const { odd, others: [frozen, survivor] } = cluster;
  await cluster.start();
  await cluster.assertWorks();
  Deno.kill(frozen.process.pid, "SIGSTOP");
  await odd.stop();
  await survivor.says("silent", new RegExp(`${frozen.name} does not answer`));
  await cluster.follow(await survivor.says("majorityLost", new RegExp(`Start ${odd.name}\\.`)));
  await survivor.says("majority");
  Deno.kill(frozen.process.pid, "SIGCONT");
  assertNoneAccused(cluster);
});

clusterTest("a peer URL that was changed to https after the first start", async (cluster) => {
  const { odd, others } = cluster, secure = odd.peerUrl.replace("http", "https");
  await cluster.start();
  await cluster.assertWorks();
  for (const [name, value] of Object.entries(odd.flags)) odd.flags[name] = value.replace(odd.peerUrl, secure);
  await odd.start({ "peer-auto-tls": "true" });
  await others[0].says("speaksTls");
  await cluster.follow(await odd.says("storedUrl"));
});

clusterTest("an older copy of a member's data", async (cluster) => {
  const { odd, others } = cluster, dataDir = odd.flags["data-dir"]!;
  await odd.start();
  await odd.says("waiting");
  await odd.stop();
  cpSync(dataDir, `${dataDir}.copy`, { recursive: true });
  await cluster.start(others);
  await others[0].process.ready();
  await odd.start();
  await cluster.assertWorks();
  await odd.start({ "data-dir": `${dataDir}.copy` });
  // Only a leader that has had its acknowledgements notices, so an election at this moment hides the loss.
  await odd.process.printed(/replaced by an older copy|ready to serve/);
  await odd.start();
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

tlsTest("plain HTTP at an https URL", async (cluster) => {
  const { odd, others } = cluster;
  odd.flags["listen-peer-urls"] = odd.peerUrl.replace("https", "http");
  await cluster.start();
  await others[0].says("speaksHttp");
  await cluster.follow(await odd.says("listensElsewhere"));
});

const BAD_CERTIFICATES = [
  [{ days: -1 }, /expired at .* Issue a new one/],
  [{ extensions: "subjectAltName=IP:127.0.0.9" }, /subjectAltName includes 127\.0\.0\.1/],
  [{ extensions: "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=serverAuth" }, /lacks clientAuth/],
  [null, /unknown authority, .*CN=other/],
] as const;

tlsTest(
  "a peer certificate that has expired, is for another host or for servers only, or is from another authority",
  async (cluster, authority) => {
    const { odd, others, bench } = cluster;
    for (const [at, [options, reason]] of BAD_CERTIFICATES.entries()) {
      const signer = options ? authority : await Authority.create(bench.root, "other");
      const bad = await signer.sign("bad", options ?? {});
      await odd.stop();
      Deno.copyFileSync(bad.cert, odd.flags["peer-cert-file"]!);
      Deno.copyFileSync(bad.key, odd.flags["peer-key-file"]!);
      await cluster.start(at === 0 ? cluster.members : [odd]);
      await odd.process.printed(new RegExp(`"caller":"diagnosis".*${reason.source}`));
      await others[0].process.printed(reason);
      // The advice names no restart: members read a renewed certificate by themselves.
      await authority.sign(odd.name);
      await odd.says("healthy");
    }
  },
);
