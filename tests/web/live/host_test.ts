// `ClusterHost`, the page's interface to its live cluster, on the simulated tab.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";

const memberOf = ({ host }: SimulatedTab, id: string) => host.frame.members.find((one) => one.id === id)!;

/** Waits until every member has applied a write, and returns the leader and a follower. */
async function settled(tab: SimulatedTab) {
  await tab.untilLed();
  assert(await tab.loop.settle(tab.put("k")));
  await tab.loop.until("all members", () => tab.host.frame.members.every(({ view }) => view!.keyCount === 1));
  const leader = leaderOf(tab.host.frame)!;
  return { leader, follower: tab.host.frame.members.find(({ id }) => id !== leader.id)! };
}

Deno.test("a first visit has the tutorial's ids, also after a reload before anything was written", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();

  await tab.load();

  await tab.loop.until("teaching speed", () => tab.host.frame.clock.scale === 1 / 80);
  const { members, returned } = tab.host.frame;
  assert.deepEqual(
    members.map(({ name, id }) => [name, id]),
    [["infra1", "8211f1d0f64f3269"], ["infra2", "91bc3c398fb3c146"], ["infra3", "fd422379fda50e48"]],
  );
  assert.equal(leaderOf(tab.host.frame)!.view!.clusterId, "ef37ad9dc622a7c4");
  assert.equal(returned, null);
});

Deno.test("a member that is stopped before its worker starts gets none", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  const { id, name } = tab.host.frame.members[2]!;
  assert(!tab.workers.includes(name));

  await tab.loop.settle(tab.host.act({ kind: "crash", member: id }));

  await tab.untilLed();
  assert.equal(memberOf(tab, id).state, "stopped");
  assert(!tab.workers.includes(name));
});

Deno.test("a paused leader handles nothing until it is resumed, and a crashed one keeps its last view", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  const { host, loop } = tab, { id, name } = (await settled(tab)).leader;
  const viewOf = (member: string) => memberOf(tab, member).view!;

  // Its disk completes a write during the pause.
  tab.put("in flight").catch(() => {});
  await loop.settle(host.act({ kind: "pause", member: id }));
  await loop.until("another leader", () => (leaderOf(host.frame)?.id ?? id) !== id);

  assert.equal(memberOf(tab, id).state, "paused");
  assert.deepEqual([viewOf(id).role, viewOf(id).disk.writeInFlight], ["leader", true]);
  await assert.rejects(
    loop.settle(host.request(name, putRequest({ key: utf8("k"), value: utf8("v") }))),
    /is paused/,
  );
  await loop.settle(host.act({ kind: "resume", member: id }));
  await loop.until("its step down", () => viewOf(id).role === "follower");

  const { term } = viewOf(id);
  await loop.settle(host.act({ kind: "crash", member: id }));
  assert(await loop.settle(tab.put("later")));
  assert.deepEqual([memberOf(tab, id).state, viewOf(id).term], ["stopped", term]);
});

for (const [rules, wins] of [["textbook", true], ["etcd", false]] as const) {
  Deno.test(`by the ${rules} rules, an early election timer ${wins ? "wins" : "changes no term"}`, async () => {
    using tab = new SimulatedTab(1);
    await tab.load({ rules });
    const { host, loop } = tab, { leader, follower } = await settled(tab), fromMs = host.now();
    // By number, not by time: a worker's clock can be behind the page's.
    const last = host.archive.at(-1)!.number;

    await loop.settle(host.act({ kind: "elect", member: follower.id }));
    await loop.until("its campaign's end", () => host.now() > fromMs + 500);

    const roles = host.archive.flatMap(({ number, member, event }) =>
      number > last && member === follower.id && event.kind === "role" ? [event.role] : []
    );
    assert.deepEqual(roles, wins ? ["candidate", "leader"] : ["preCandidate", "follower"]);
    assert.equal(leaderOf(host.frame)!.view!.term, leader.view!.term + Number(wins));
  });
}

Deno.test("starting over can be undone, and leaves the disks of at most one old cluster", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  await settled(tab);
  const { host, loop } = tab;
  const databases = async () => (await tab.storage.factory.databases()).map(({ name }) => name!).sort();
  const first = await databases();
  const startOver = async (seed: number) => {
    const ofGallery = { rules: "paper", broken: "readAsksQuorum", limits: { snapshotCount: 5 } } as const;
    await loop.settle(host.startOver({ size: 5, profile: "etcd", seed, ...ofGallery }));
    await tab.untilLed();
  };

  await startOver(3);
  const { members, returned, plan } = host.frame;
  // The broken rule stays with the gallery's run.
  assert.deepEqual(plan, { size: 5, profile: "etcd", rules: "textbook", seed: 3, behaviour: BEHAVIOUR });
  assert.deepEqual([members.length, returned, await loop.settle(tab.has("k"))], [5, null, false]);
  assert.equal((await databases()).length, first.length + 5, "the old disks wait");

  await loop.settle(host.takeBack());
  await tab.untilLed();
  assert.deepEqual([host.frame.members.length, await loop.settle(tab.has("k"))], [3, true]);
  assert.deepEqual(await databases(), first);
  await assert.rejects(loop.settle(host.takeBack()), /no longer exist/);

  await startOver(4);
  await startOver(5);
  const kept = await databases();
  assert.equal(kept.length, 1 + 5 + 5);
  assert.deepEqual(kept.filter((name) => first.includes(name)), ["flotilla"]);
});
