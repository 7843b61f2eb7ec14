// A busy machine slows a live cluster's clock, and causes nothing.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { HANG_SECONDS } from "#workers/browser/deadline.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";

const isCampaign = ({ event }: ClusterEvent) => event.kind === "role" && /andidate/.test(event.role);
const isCrash = ({ event }: ClusterEvent) => event.kind === "operator" && event.verb === "crash";

/** A cluster at full speed whose members all follow one leader. */
async function steadyTab(seed: number, plan = {}): Promise<SimulatedTab> {
  const tab = new SimulatedTab(seed);
  await tab.load({ seed, ...plan });
  await tab.untilLed();
  await tab.loop.settle(tab.put("k"));
  await tab.loop.until("all members", () => tab.host.frame.members.every(({ view }) => view!.keyCount === 1));
  return tab;
}

function campaignsSince({ host }: SimulatedTab, fromMs: number): ClusterEvent[] {
  return host.archive.filter((one) => one.atMs > fromMs && isCampaign(one));
}

async function runFor({ host, loop }: SimulatedTab, ms: number): Promise<void> {
  const untilMs = host.now() + ms;
  await loop.until(`${ms} ms of the cluster's time`, () => host.now() >= untilMs);
}

Deno.test("no member campaigns, however its workers, their reports, the page and the storage are delayed", async () => {
  for (let seed = 1; seed <= (IS_LONG_FORM ? 300 : 6); seed++) {
    const plan = { size: [3, 5, 2][seed % 3], rules: seed % 2 ? "etcd" : "textbook" };
    using tab = await steadyTab(seed, plan);
    const { host, loop, storage } = tab, prng = new Prng(seed), fromMs = host.now();

    for (let round = 0; round < 40; round++) {
      const { name } = prng.chance(500) ? leaderOf(host.frame)! : prng.pick(host.frame.members);
      const delayMs = prng.pick([50, 100, 200, 800, 2_000]);
      prng.pick([
        () => tab.stall(name, delayMs),
        () => tab.stall(name, delayMs),
        () => tab.delayReports(name, prng.pick([0, 0, 100])),
        () => loop.page.stalledUntilMs = Math.max(loop.page.stalledUntilMs, loop.nowMs + delayMs),
        () => loop.after(delayMs, storage.silence(), loop.browser),
        () => tab.put(`k${round}`),
      ])();
      await runFor(tab, prng.pick([1, 20, 100]));
    }

    assert.deepEqual(campaignsSince(tab, fromMs), [], `seed ${seed}`);
  }
});

Deno.test("the clock does not wait for a paused leader, which is replaced", async () => {
  using tab = await steadyTab(1);
  const { id } = leaderOf(tab.host.frame)!;

  await tab.host.act({ kind: "pause", member: id });

  await tab.loop.until("another leader", () => (leaderOf(tab.host.frame)?.id ?? id) !== id);
});

Deno.test("the clock does not wait for a worker that is starting", async () => {
  using tab = new SimulatedTab(1);
  tab.stalled.add("infra3");
  await tab.load();

  await tab.loop.until("a leader", () => leaderOf(tab.host.frame) !== null);

  assert.equal(tab.host.frame.members[2]!.state, "starting");
});

for (const [how, busyMs] of [["confirms late", 2_000], ["never confirms", 60_000]] as const) {
  Deno.test(`the crash of a worker that ${how} does not hold the clock, and precedes its election`, async () => {
    using tab = await steadyTab(1);
    const { host, loop } = tab, { id, name } = leaderOf(host.frame)!, fromMs = host.now();
    tab.stall(name, busyMs);

    await loop.settle(host.act({ kind: "crash", member: id }));

    const events = host.archive.filter(({ atMs }) => atMs >= Math.floor(fromMs));
    assert(events.findIndex(isCampaign) > events.findIndex(isCrash));
    const crashMs = events.find(isCrash)!.atMs;
    const then = await loop.settle(host.frameAt(crashMs));
    assert.equal(then.members.find((member) => member.id === id)!.state, "stopped");
  });
}

Deno.test("a worker is said to hang after the limit, and no longer once it responds", async () => {
  using tab = await steadyTab(1);
  const { host, loop } = tab, { id, name } = host.frame.members[1]!, fromMs = host.now();

  tab.stall(name, (HANG_SECONDS + 2) * 1_000);
  await loop.pass((HANG_SECONDS - 1) * 1_000);
  assert.equal(host.frame.hanging, undefined);
  await loop.pass(2_000);
  assert.deepEqual(host.frame.hanging, [id]);
  assert(host.now() - fromMs < 150, `the clock ran for ${host.now() - fromMs} ms`);

  await runFor(tab, 1_000);
  assert.equal(host.frame.hanging, undefined);
  assert.deepEqual(campaignsSince(tab, fromMs), []);
});
