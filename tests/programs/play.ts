// Runs programs on real client libraries against three members, injects one fault, and reports what the programs
// end up with. Their streams are at the fault's first victim.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { Etcd3 } from "etcd3";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { DEBIAN_PYTHON } from "../support/programs.ts";
import { withBench } from "../support/tools.ts";

const HERE = import.meta.dirname;
const OUTCOME = /^seen (?<seen>\{.*\})$/m;
const HEAL = () => [{ kind: "heal" }];
const each = (kind) => (victims) => victims.map((member) => ({ kind, member }));
const links = (toAction) => (victims, all) =>
  victims.flatMap((victim) =>
    all.filter((other) => other !== victim).map((other) => toAction(victim, other))
  );

/** How each fault begins and ends. A stop is no action of the cluster. */
export const FAULTS = {
  isolate: [links((a, b) => ({ kind: "cutBoth", a, b })), HEAL],
  deafen: [links((to, from) => ({ kind: "cut", from, to })), HEAL],
  mute: [links((from, to) => ({ kind: "cut", from, to })), HEAL],
  crash: [each("crash"), each("restart")],
  stop: [each("stop"), each("restart")],
  pause: [each("pause"), each("resume")],
};

/** @returns the command that starts the Go programs. */
export async function buildGoPrograms(bench, source = `${HERE}/go/main.go`) {
  const program = `${bench.root}/programs`;
  // The compiler is faster if it collects garbage less often, and a first build compiles all of gRPC.
  const env = { GOPATH: "/usr/share/gocode", GO111MODULE: "off", GOPROXY: "off", GOFLAGS: "", GOGC: "800" };
  const { code, output } = await bench.run("go", ["build", "-o", program, source], env).ended;
  assert.equal(code, 0, output);
  return [program];
}

export const ETCD3_PROGRAMS = ["node", `${HERE}/etcd3_programs.mjs`];
export const ETCD3GW_PROGRAMS = [DEBIAN_PYTHON, `${HERE}/etcd3gw_programs.py`];

/**
 * @param libraries the command of each library's programs, by the prefix of its keys.
 * @param target "leader", "follower", or "followers" for a lost quorum.
 * @param lastsMs by default, until a lease that is not renewed has expired.
 * @returns for each library, its services' keys and what its programs have seen.
 */
export async function play({ etcd = null, libraries, fault, target, ttl, electionMs, lastsMs }) {
  const timing = [`--heartbeat-interval=${electionMs / 10}`, `--election-timeout=${electionMs}`];
  const flags = [...timing, "--enable-grpc-gateway=true"];
  await using cluster = await startTemporaryCluster(placementOf([3]), { etcd, flags });
  const outcomes = {};
  await withBench(async (bench) => {
    const { victims, others } = await pickVictims(cluster, target);
    const endpoints = [...victims, ...others].map(({ clientUrl }) => clientUrl);
    const admin = new Etcd3({ hosts: others[0].clientUrl });
    bench.keep({ kill: () => Promise.resolve(admin.close()) });
    const running = Object.entries(libraries).map(([name, [command, ...args]]) => {
      const programs = new MemberProcess(
        command,
        [...args, String(ttl), ...endpoints],
        {},
        { stdin: "piped" },
      );
      return [name, bench.keep(programs)];
    });
    await Promise.all(running.map(([, programs]) => programs.printed(/^ready$/m)));

    const endFault = await beginFault(cluster, { fault, victims });
    if (lastsMs === undefined) await outliveLeases(admin, ttl);
    else await sleep(lastsMs);
    await endFault();
    // It may be repeated, and must still make one event.
    await untilDone(() =>
      admin.if("/config", "Create", "==", 0).then(admin.put("/config").value("1")).commit()
    );
    await outliveLeases(admin, ttl);

    for (const [name, programs] of running) {
      await programs.stdin.getWriter().write(Uint8Array.of(10));
      await programs.printed(OUTCOME);
      const registered = await untilDone(() => admin.getAll().prefix(`/${name}/services/`).count());
      const locks = name === "etcd3gw" ? "/locks/" : `/${name}/lock`;
      const queued = await untilDone(() => admin.getAll().prefix(locks).count());
      outcomes[name] = { registered, queued, ...JSON.parse(OUTCOME.exec(programs.output).groups.seen) };
    }
  });
  return outcomes;
}

export async function pickVictims(cluster, target) {
  const leader = await eventually("a leader", () => cluster.leader());
  const followers = cluster.members.filter((member) => member !== leader);
  const victims = { leader: [leader], follower: [followers[0]], followers }[target];
  return { victims, others: cluster.members.filter((member) => !victims.includes(member)) };
}

/** @returns a function that ends the fault. */
export async function beginFault(cluster, { fault, victims }) {
  const names = (members) => members.map(({ name }) => name);
  const [begin, end] = FAULTS[fault].map((actionsOf) => actionsOf(names(victims), names(cluster.members)));
  if (fault === "stop") await Promise.all(victims.map(({ name }) => cluster.stopMember(name)));
  else await cluster.act(begin);
  return () => cluster.act(end);
}

/** Resolves when every lease that is not renewed from now on has expired. */
export async function outliveLeases(admin, ttl) {
  const { ID } = await untilDone(() => admin.leaseClient.leaseGrant({ TTL: ttl + 1 }));
  await eventually("a lease's expiry", async () => {
    const { TTL } = await untilDone(() => admin.leaseClient.leaseTimeToLive({ ID }));
    return TTL === "-1" || null;
  });
}

/** A request that was forwarded to a deposed leader has no response for many seconds, so it is given up. */
export function untilDone(request) {
  return eventually(
    "a response",
    () => Promise.race([request().then((done) => done, () => null), sleep(1000, null)]),
  );
}
