// Branches a recorded live run at each of its events, as "rewind, then act" does. Correct Raft violates
// nothing, so any violation is the page's own mistake.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { FrameInvariants } from "#core/cluster/verification/frame_invariants.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { MemberRuntime } from "#workers/browser/live/member_runtime.ts";

for (let seed = 1; seed <= (IS_LONG_FORM ? 40 : 1); seed++) {
  Deno.test(`a branch at any event of a live run has no violation and no exception, seed ${seed}`, async () => {
    using tab = new SimulatedTab(seed);
    const prng = new Prng(seed);
    await record(tab, prng);
    const { archive, span } = tab.host;
    const moments = new Set(archive.map(({ atMs }) => atMs).filter((atMs) => atMs >= span!.startedMs!));
    assert(moments.size > 30, `only ${moments.size} moments`);
    assert(
      archive.some(({ number }, at) => number < (archive[at - 1]?.number ?? 0)),
      "no event was overtaken",
    );

    const player = new Player(tab.host);
    for (const atMs of moments) {
      await branchAndAct(tab, { player, atMs, prng }).catch((cause) => {
        throw new Error(`the branch at ${atMs} ms`, { cause });
      });
    }
  });
}

Deno.test("of two branches that are made at once, only the one on the stage runs", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  await tab.untilLed();
  const player = new Player(tab.host);

  await tab.loop.settle(Promise.all([player.branch(), player.branch()]));

  assert.deepEqual(player.runs.lanes.map(({ cluster }) => cluster.frame.clock.paused), [true, true, false]);
});

Deno.test("at the moment of its restart, a crashed leader does not lead again, in the past or a branch", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  await tab.untilLed();
  const { host, loop } = tab;
  const { id: member } = host.frame.members.find(({ view }) => view?.role === "leader")!;
  await loop.settle(host.act({ kind: "crash", member }));
  await loop.pass(50);
  await loop.settle(host.act({ kind: "restart", member }));
  await loop.pass(500);
  const { atMs } = host.archive.findLast((each) =>
    each.member === member && each.event.kind === "recovered"
  )!;
  const stateAt = async (ms: number) =>
    (await loop.settle(host.frameAt(ms))).members.find(({ id }) => id === member)!.state;

  assert.deepEqual([await stateAt(atMs - 1), await stateAt(atMs)], ["starting", "running"]);
  const { sim } = await loop.settle(host.branchAt(atMs - 1));
  assert.equal(sim.view(member).role, "follower");
});

Deno.test("a member whose worker starts ahead of a paused clock has not started at that moment", async () => {
  using tab = new SimulatedTab(1);
  await tab.load();
  await tab.untilLed();
  const { host, loop } = tab;
  const { id } = host.frame.members.find(({ view }) => view?.role === "leader")!;
  await loop.settle(host.act({ kind: "crash", member: id }));
  await loop.settle(host.act({ kind: "restart", member: id }));
  await loop.pass(1);
  // The worker hears of the pause only after its first report.
  const { setClock } = MemberRuntime.prototype;
  using _ = { [Symbol.dispose]: () => MemberRuntime.prototype.setClock = setClock };
  MemberRuntime.prototype.setClock = function (notice) {
    loop.after(200, () => setClock.call(this, notice));
  };
  host.pauseClock();
  await loop.pass(300);

  const { sim } = await loop.settle(host.branchAt(host.now(), true));

  assert.equal(sim.view(id).role, "follower");
});

Deno.test("a branch that has to start the historian has the whole disk of a crashed member", async () => {
  for (let seed = 1; seed <= (IS_LONG_FORM ? 12 : 4); seed++) {
    using tab = new SimulatedTab(seed);
    await tab.load({ size: seed % 2 === 0 ? 1 : 3 });
    await tab.untilLed();
    const { host, loop } = tab;
    assert(await loop.settle(tab.put("x")));
    await loop.pass(100);
    const { id: member, view } = host.frame.members[0]!;
    await loop.settle(host.act({ kind: "crash", member }));
    assert(!tab.workers.includes("historian"));

    const run = await loop.settle(host.branchAt(host.now()));

    run.act({ kind: "restart", member });
    assert.equal(run.sim.view(member).lastIndex, view!.lastIndex, `seed ${seed}`);
  }
});

/** Writes, faults and membership changes, some of them while the clock is paused or changes its speed. */
async function record(tab: SimulatedTab, prng: Prng): Promise<void> {
  await tab.load({
    size: prng.pick([3, 3, 5]),
    rules: prng.pick(["etcd", "textbook"] as const),
    seed: prng.below(99),
  });
  await tab.untilLed();
  const { host, loop } = tab, checker = new FrameInvariants();
  const stop = host.subscribe((frame) => checker.takeFrame(frame));
  for (let step = 0; step < (IS_LONG_FORM ? 14 : 6); step++) {
    const { members } = host.frame, { id: member, state } = prng.pick(members);
    const other = prng.pick(members.filter(({ id }) => id !== member)).id;
    const actions = [
      () => host.act({ kind: "crash", member }),
      () => host.act({ kind: "crash", member }).then(() => host.act({ kind: "restart", member })),
      () => host.act({ kind: "pause", member }),
      () => host.act({ kind: "elect", member }),
      () => host.act({ kind: "cutBoth", a: member, b: other }),
      () => host.act({ kind: "heal" }),
      () => host.act({ kind: "slowDisk", member, delayMs: 40 }),
      () => host.act({ kind: "add", learner: prng.chance(500) }),
      () => host.act({ kind: "transfer", to: member }),
    ];
    tab.put(`k${step}`).catch(() => {});
    await loop.pass(prng.below(40));
    host.speed(prng.pick([1, 1, 0.2]));
    if (prng.chance(200)) host.pauseClock();
    const repair = () => host.act({ kind: state === "paused" ? "resume" : "restart", member });
    (state === "running" ? prng.pick(actions) : repair)().catch(() => {});
    await loop.pass(prng.below(300));
    host.resumeClock();
  }
  host.pauseClock();
  await loop.pass(500);
  stop();
  assert.equal(checker.violation, null);
}

async function branchAndAct(
  { loop }: SimulatedTab,
  { player, atMs, prng }: { readonly player: Player; readonly atMs: number; readonly prng: Prng },
): Promise<void> {
  player.show(player.runs.lanes[0]!);
  await loop.settle(player.seek(atMs));
  assert(player.frame.past?.agrees, "the replay differs from the recording");
  const inherited = player.archive.filter((event) => event.atMs <= player.now());
  const starting = player.frame.members.filter(({ state }) => state === "starting").map(({ id }) => id);
  const branch = await loop.settle(player.present());
  assert.deepEqual(branch.archive.slice(0, inherited.length), inherited);
  // A member that was starting starts in the branch, without a second announcement.
  const added = branch.archive.slice(inherited.length);
  assert.deepEqual(added.filter(({ member, event }) => !starting.includes(member) && !event.isAnnounced), []);
  const checker = new FrameInvariants();
  checker.takeFrame(branch.frame);
  branch.subscribe((frame) => checker.takeFrame(frame));

  // Newest first: an added member is listed only while some member remembers the addition.
  const { id: victim } = prng.pick(branch.frame.members), crashesAll = prng.chance(300);
  for (const { id: member, state } of branch.frame.members.toReversed()) {
    const isUp = state === "running" || state === "paused",
      crashes = isUp && (crashesAll || member === victim);
    if (crashes) await player.act({ kind: "crash", member });
    if (crashes || !isUp) await player.act({ kind: "restart", member });
  }
  player.setSpeed(6);
  await loop.pass(100);

  assert.deepEqual([branch.frame.violation, checker.violation], [null, null]);
  assert.equal(new Set(branch.archive.map(({ number }) => number)).size, branch.archive.length);
  await loop.settle(player.seek(atMs));
}
