// Follows the live view's advice on broken clusters. The commands are typed on a machine that runs another
// cluster at etcdctl's default address, which none of them may touch.

import assert from "node:assert/strict";
import { shortId } from "#core/base/ids.ts";
import { NO_MEMBER } from "#core/member/replication/alarms.ts";
import { Drill } from "../core/drill.ts";
import { addressAt, readIncident } from "../core/incident.ts";
import { AttachedDrill } from "./attached_drill.ts";

const namesOf = (count: number) => Array.from({ length: count }, (_, at) => `infra${at + 1}`);

function attached(count: number, lines: string, settings = ""): AttachedDrill {
  const text = `machines ${namesOf(count).join(" ")}\n${settings}\nspare staging\nclients 2 writes 2 reads
    staging$ systemctl start etcd\nwait 2 s\nstaging$ etcdctl put kept 1\nstaging$ etcdctl put kept 2\n${lines}`;
  return new AttachedDrill(new Drill(readIncident(text), "2026-01-31"), "staging");
}

/** @param values what the key `discount` is on each member, after a restore from different files. */
function damaged(values: readonly number[], settings = "flags all --experimental-corrupt-check-time=30s") {
  const names = namesOf(values.length);
  const cluster = names.map((name, at) => `${name}=http://${addressAt(at)}:2380`).join(",");
  const lines = [
    ...names.map((name) => `${name}$ systemctl stop etcd; rm -rf data`),
    ...names.flatMap((name, at) => [
      `${name}$ etcdctl --endpoints=${addressAt(names.length)}:2379 snapshot save same.db`,
      `${name}$ etcdctl snapshot restore same.db --data-dir data --name ${name} --initial-cluster ${name}=http://${
        addressAt(at)
      }:2380 --initial-advertise-peer-urls http://${addressAt(at)}:2380; systemctl start etcd; sleep 2`,
      `${name}$ etcdctl put discount ${
        values[at]
      }; etcdctl snapshot save own.db; systemctl stop etcd; rm -rf data`,
      `${name}$ etcdctl snapshot restore own.db --data-dir data --name ${name} --initial-cluster ${cluster} --initial-advertise-peer-urls http://${
        addressAt(at)
      }:2380`,
    ]),
    ...names.map((name) => `${name}$ systemctl start etcd`),
    "wait 4 s\nclients begin\nwait 3 s",
  ];
  return attached(values.length, lines.join("\n"), settings);
}

const memberOn = ({ drill }: AttachedDrill, name: string) => drill.site.machine(name)!.etcd!.member;

function letLead(at: AttachedDrill, name: string): void {
  const all = at.situation().working.map(({ endpoint }) => endpoint);
  const member = memberOn(at, name);
  if (!member.leads) at.type("staging", `etcdctl --endpoints=${all} move-leader ${shortId(member.id)}`);
}

/**
 * Asserts that writes succeed, no acknowledged write is lost, these members agree, and the other cluster is
 * untouched.
 */
function assertHealthy(at: AttachedDrill, running: readonly string[]): void {
  const { drill } = at;
  drill.runFor(70_000);
  const last = drill.clients.tallies.slice(-8, -1);
  assert.ok(
    last.every((one) => one.writesAnswered > 0 && one.writesLost + one.readsLost === 0),
    at.transcript,
  );
  assert.equal(drill.clients.gone().length, 0);
  assert.deepEqual(at.situation().working.map(({ name }) => name), running, at.transcript);
  const stores = running.map((name) => memberOn(at, name).machine.kv);
  const revision = Math.min(...stores.map((kv) => kv.revision));
  assert.equal(
    new Set(stores.map((kv) => JSON.stringify(kv.hashKv(revision)).match(/"hash":\d+/)![0])).size,
    1,
  );
  at.type("staging", "etcdctl get kept --rev=2");
}

function valuesOf(at: AttachedDrill): string {
  return at.situation().working.map(({ endpoint }) => {
    at.type("staging", `etcdctl --endpoints=${endpoint} get discount --print-value-only`);
    return at.drill.lines.at(-1)!.text;
  }).join(" ");
}

const named = ({ steps }: AttachedDrill, kind: string) =>
  steps.flatMap((step) => step.kind === kind && "name" in step ? [step.name] : []);

for (const leader of ["infra3", "infra1"]) {
  Deno.test(`infra3 is damaged and ${leader} leads: infra3 alone is replaced`, async () => {
    const at = damaged([10, 10, 90]);
    letLead(at, leader);
    at.drill.runFor(30_000);

    assert.deepEqual(await at.follow(), []);

    assert.deepEqual(named(at, "remove"), ["infra3"]);
    assertHealthy(at, namesOf(3));
    assert.equal(valuesOf(at), "10 10 10");
  });
}

Deno.test("an alarm about no member, as etcd 3.4 raises it, leads to the damaged one", async () => {
  const at = damaged([90, 10, 10], "");
  const alarm = { kind: "alarm", action: "activate", member: NO_MEMBER, alarm: "corrupt" } as const;
  at.drill.site.machine("infra2")!.etcd!.ask(alarm, () => {});
  at.drill.runFor(1_000);

  assert.deepEqual(await at.follow(), []);

  assertHealthy(at, namesOf(3));
  assert.equal(valuesOf(at), "10 10 10");
});

Deno.test("with a second member down, two copies disagree: nothing is removed until it is back", async () => {
  const at = damaged([10, 10, 90]);
  letLead(at, "infra3");
  at.drill.runFor(30_000);
  at.type("infra1", "systemctl stop etcd");

  const [duty] = await at.follow({ canBringBack: false });
  assert.deepEqual([duty!.kind, named(at, "remove")], ["corruptNoMajority", []]);
  assert.deepEqual(named(at, "saveSnapshot"), ["infra2", "infra3"]);
  await at.follow();

  assertHealthy(at, namesOf(3));
  assert.equal(valuesOf(at), "10 10 10");
});

Deno.test("of five members one is damaged and leads, and one is gone: the three that agree go on", async () => {
  const at = damaged([10, 10, 90, 10, 10]);
  letLead(at, "infra3");
  at.drill.runFor(30_000);
  at.type("infra5", "systemctl stop etcd");

  const [duty] = await at.follow({ canBringBack: false });

  assert.partialDeepStrictEqual(duty, { kind: "replace", steps: [{ kind: "bringBack", names: ["infra5"] }] });
  assertHealthy(at, ["infra1", "infra2", "infra4"]);
  assert.equal(valuesOf(at), "10 10 10");
});

Deno.test("three different copies are saved, and all members stay", async () => {
  const at = damaged([10, 20, 30]);
  at.drill.runFor(30_000);

  const [duty] = await at.follow();

  assert.equal(duty!.kind, "corruptNoMajority");
  assert.deepEqual(named(at, "saveSnapshot"), namesOf(3));
  assert.equal(valuesOf(at), "10 20 30");
});

const QUOTA = "flags all --quota-backend-bytes=4194304";
const FULL = "clients begin\nfill to the quota\nwait 20 s";

for (const [how, canBringBack] of [["is brought back first", true], ["is gone", false]] as const) {
  Deno.test(`a full database, and a member that is down and ${how}`, async () => {
    const at = attached(3, `${FULL}\ninfra2$ systemctl stop etcd\nwait 4 s`, QUOTA);
    const leader = at.situation().working.find(({ id }) => id === at.situation().leader)!.name;

    assert.deepEqual(
      (await at.follow({ canBringBack })).map(({ kind }) => kind),
      canBringBack ? [] : ["down"],
    );

    assert.equal(at.steps[0]!.kind, "bringBack");
    assert.equal(named(at, "defragment").at(-1), leader);
    assertHealthy(at, canBringBack ? namesOf(3) : ["infra1", "infra3"]);
  });
}

Deno.test("a database that is nearly full is emptied without a failed request", async () => {
  const raise =
    "sed -i s/4194304/4600000/ etcd.service; systemctl daemon-reload; systemctl restart etcd; sleep 3";
  const raised = namesOf(3).map((name) => `${name}$ ${raise}\n`).join("");
  const at = attached(3, `fill to the quota\n${raised}clients begin`, QUOTA);
  assert.equal((await at.duties())[0]!.kind, "nearlyFull");

  assert.deepEqual(await at.follow(), []);

  assertHealthy(at, namesOf(3));
  assert.equal(at.drill.troubleAtMs, null);
});

for (const count of [1, 3]) {
  Deno.test(`a member that was added to ${count} starts, and serves clients at its own address`, async () => {
    const add = `etcdctl member add x --peer-urls=http://${addressAt(count)}:2380`;
    const at = attached(
      count,
      `clients begin\nwait 6 s\ninfra1$ ${add}\nwait 5 s`,
      `spare infra${count + 1}`,
    );

    assert.deepEqual(await at.follow(), []);

    assertHealthy(at, namesOf(count + 1));
    assert.deepEqual(at.situation().members.at(-1)!.clientUrls, [`http://${addressAt(count)}:2379`]);
  });
}

Deno.test("a slow leader hands over to a member with a fast disk", async () => {
  const at = attached(5, "clients begin");
  letLead(at, "infra1");
  for (const name of ["infra1", "infra2"]) {
    const machine = at.drill.site.machine(name)!;
    machine.diskSpeed = { ...machine.diskSpeed, syncMs: 120 };
  }

  assert.deepEqual(await at.follow(), []);

  assert.deepEqual(named(at, "moveLeader"), ["infra3"]);
  assertHealthy(at, namesOf(5));
});
