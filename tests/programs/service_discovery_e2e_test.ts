// Runs the example of docs/service-discovery.md by the commands that the guide prints, and takes its member away.

import assert from "node:assert/strict";
import { cpSync, readFileSync } from "node:fs";
import { dirname } from "node:path";
import { Etcd3 } from "etcd3";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { pathOf } from "#workers/command/project.js";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { REFERENCE_ETCD, referenceTest } from "../run/reference_etcd.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { toolTest, withBench } from "../support/tools.ts";
import { beginFault, outliveLeases, pickVictims, untilDone } from "./play.ts";

const EXAMPLE = "docs/examples/service_discovery";
const GUIDE = readFileSync(pathOf("docs/service-discovery.md"), "utf8");
const [NODE, DENO] = GUIDE.split("\n").filter((line) => /^(npm|deno) /.test(line));
const RECOVERY_MS_MAX = 20_000;
const INSTALL_MS_MAX = 180_000;
const TTL_SECONDS = 10;

toolTest(
  ["npm", "timeout"],
  "the example recovers while its member is still cut off, or frozen",
  async () => {
    await Promise.all([
      playExample({ command: NODE, fault: "isolate", target: "follower" }),
      playExample({ command: DENO, fault: "pause", target: "follower" }),
    ]);
  },
);

if (IS_LONG_FORM) {
  referenceTest("the example recovers from every fault, on Flotilla and on etcd", async (test) => {
    const cases = ["isolate", "crash", "stop", "pause"].flatMap((fault) => [
      { command: NODE, fault, target: fault === "isolate" ? "leader" : "follower" },
      { command: DENO, fault, target: fault === "isolate" ? "follower" : "leader" },
    ]);
    cases.push({ command: NODE, fault: "isolate", target: "followers" });
    cases.push({ command: DENO, fault: "crash", target: "followers" });
    for (const one of cases) {
      await test.step(`${one.fault} ${one.target}`, async () => {
        const [ours, theirs] = await Promise.all(
          [null, REFERENCE_ETCD].map((etcd) => playExample({ ...one, etcd })),
        );
        console.log({ ours, theirs });
      });
    }
  });
}

/** @returns how long the recovery took. After a lost quorum, it counts from the end of the fault. */
async function playExample({ command, fault, target, etcd = null }) {
  await using cluster = await startTemporaryCluster(placementOf([3]), { etcd });
  let recoveryMs;
  await withBench(async (bench) => {
    const connect = ({ clientUrl }) => {
      const client = new Etcd3({ hosts: clientUrl });
      bench.keep({ kill: () => Promise.resolve(client.close()) });
      return client;
    };
    const planned = await pickVictims(cluster, target);
    const first = connect(planned.others[0]);
    await untilDone(() => first.put("/services/old").value("10.0.1.20:80").exec());
    const example = startExample(bench, { command, members: [...planned.victims, ...planned.others] });
    await example.printed(routesTo("10.0.1.20:80, 10.0.1.21:80"), INSTALL_MS_MAX);
    // On a slow machine, the gateway may have left its first member already.
    const inUse = cluster.members.filter(({ clientUrl }) => clientUrl === latestOf(example, "gateway").url);
    const victims = target === "followers" ? planned.victims : inUse;
    const admin = connect(cluster.members.find((member) => !victims.includes(member)));

    const endFault = await beginFault(cluster, { fault, victims });
    if (target === "followers") {
      await example.printed(/(?:^service: leaves [^]*){6}/m);
      await endFault();
    }
    const startMs = performance.now();
    await untilDone(() => admin.delete().key("/services/old").exec());
    await untilDone(() => admin.put("/services/new").value("10.0.1.22:80").exec());

    await example.printed(routesTo("10.0.1.21:80, 10.0.1.22:80"));
    await eventually("a registration through a working member", async () => {
      const { url, since } = latestOf(example, "service");
      return (target === "followers" || url !== victims[0].clientUrl) &&
          since.includes("service: registered") || null;
    });
    recoveryMs = Math.round(performance.now() - startMs);
    assert(recoveryMs < RECOVERY_MS_MAX, `${recoveryMs} ms\n${example.output}`);

    const registration = () =>
      eventually("the service's key", async () => (await admin.get("/services/api1").exec()).kvs[0] ?? null);
    const { lease } = await registration();
    await eventually("a new lease", async () => {
      if ((await registration()).lease !== lease) return true;
      await admin.leaseClient.leaseRevoke({ ID: lease });
      return null;
    });
    if (IS_LONG_FORM) await outliveLeases(admin, TTL_SECONDS);
    assert.equal(String((await registration()).value), "10.0.1.21:80");
    await example.printed(routesTo("10.0.1.21:80, 10.0.1.22:80"));
  });
  return recoveryMs;
}

/** The member that a client has turned to last, and all that the example has printed since. */
function latestOf({ output }, client) {
  const since = output.split(`${client}: uses `).at(-1);
  return { url: since.split("\n")[0], since };
}

/** Matches while the gateway's latest list is this one. */
function routesTo(addresses) {
  return new RegExp(`^gateway: routes to ${RegExp.escape(addresses)}$(?![^]*gateway: routes)`, "m");
}

/** Runs it in a copy of a clone's files, so that its packages come from its own package.json. */
function startExample(bench, { command, members }) {
  for (const path of ["package.json", "deno.json", EXAMPLE]) {
    cpSync(pathOf(path), `${bench.root}/${path}`, { recursive: true });
  }
  const example = new MemberProcess("sh", ["-c", `cd "$0" && exec timeout 600 ${command}`, bench.root], {
    ETCDCTL_ENDPOINTS: members.map(({ clientUrl }) => clientUrl).join(),
    PATH: `${dirname(Deno.execPath())}:${Deno.env.get("PATH")}`,
    npm_config_prefer_offline: "true",
  });
  // `timeout` passes this signal on to npm and its children.
  bench.keep({ kill: () => example.kill("SIGTERM") });
  return example;
}
