// The live cluster's lifecycle in seeded orders, and its deadlines, in a simulated tab.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { PROGRESS, RecordStore } from "#workers/browser/record_store.ts";
import { JobWorker } from "#workers/jobs/job_worker.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { SimulatedTab } from "../../support/simulated_tab/tab.ts";

/** The seed tells the clusters of one test apart. */
const planOf = (seed: number, size = 3): ClusterPlan => ({ size, profile: "teaching", rules: "etcd", seed });

Deno.test("after overlapping operations, a reload brings back what was shown, and no worker is left over", async () => {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 600 : 10); seed++) {
    await shuffle(seed, outcomes).catch((cause) => Promise.reject(new Error(`seed ${seed}`, { cause })));
  }

  for (const outcome of ["startOver", "takeBack", "crash", "restart", "wipe", "add", "read", "refused"]) {
    assert(outcomes.has(outcome), `no seed had the outcome "${outcome}"`);
  }
});

async function shuffle(seed: number, outcomes: Set<string>): Promise<void> {
  using tab = new SimulatedTab(seed);
  const { loop } = tab, prng = new Prng(seed);
  /** The last acknowledged key of each cluster. */
  const acknowledged = new Map<number, string>();
  const actOn = (kind: "crash" | "restart" | "wipe") => () => {
    const { members } = tab.host.frame;
    const stopped = members.find(({ state }) => kind !== "crash" && state === "stopped");
    return tab.host.act({ kind, member: (stopped ?? prng.pick(members)).id });
  };
  const operations = {
    startOver: () => tab.host.startOver(planOf(prng.nextUint32(), prng.between(1, 4))),
    takeBack: () => tab.host.takeBack(),
    crash: actOn("crash"),
    restart: actOn("restart"),
    wipe: actOn("wipe"),
    add: () => tab.host.act({ kind: "add", learner: true }),
    put: async () => {
      const cluster = tab.host.frame.plan.seed, key = `k${loop.nowMs}`;
      if (await tab.put(key)) acknowledged.set(cluster, key);
    },
  };
  await tab.load({ size: prng.pick([1, 3]) });
  await tab.untilLed();
  await loop.settle(operations.put());
  let pending: Promise<unknown>[] = [];
  for (let step = 0; step < 14; step++) {
    const [name, operation] = prng.pick(Object.entries(operations));
    tab.host.speed(1);
    pending.push(
      tab.inPage(operation).then(() => outcomes.add(name), (error: Error) => {
        if (/being replaced/.test(error.message)) outcomes.add("refused");
        if (error.name !== "Error") throw error;
      }),
    );
    if (prng.chance(700)) await loop.pass(prng.below(prng.pick([5, 60, 600])));
    if (prng.chance(60)) {
      pending = [];
      await tab.load();
    }
  }
  await loop.settle(Promise.all(pending));
  await tab.untilStarted();
  await loop.pass(500);
  await loop.settle(operations.put().catch(() => {}));
  const shown = picture(tab);
  assertWorkersMatch(tab);

  await tab.load();

  assert.deepEqual({ ...picture(tab), members: picture(tab).members.slice(0, shown.members.length) }, shown);
  await tab.untilStarted();
  await loop.pass(1_000);
  assertWorkersMatch(tab);
  const disks = (await tab.storage.factory.databases()).flatMap(({ name }) => name!.split("/")[1] ?? []);
  assert(new Set(disks).size <= 1, "the disks of an old cluster remain");
  // A wiped member that no peer refuses starts empty, as in etcd, and may lose writes.
  if (tab.host.frame.hasLostDisk) return;
  for (const [cluster, key] of acknowledged) {
    const isThere = await loop.settle(tab.has(key));
    if (isThere === null) return;
    assert.equal(isThere, cluster === shown.plan.seed, key);
    if (isThere) outcomes.add("read");
  }
}

/** A reload restarts stopped members, which may then commit a pending addition at the end of this list. */
function picture({ host: { frame: { plan, members } } }: SimulatedTab) {
  return { plan, members: members.map(({ id, name, wiped }) => ({ id, name, wiped })) };
}

function assertWorkersMatch({ host, workers }: SimulatedTab): void {
  const running = host.frame.members.filter(({ state }) => state === "running").map(({ name }) => name);
  const members = workers.filter((name) => name !== "historian");
  assert.deepEqual(members, running.sort());
  // A cluster that can be taken back keeps its history.
  assert(workers.length - members.length <= (host.canTakeBack ? 2 : 1), `${workers}`);
  assert.deepEqual(host.frame.members.filter(({ why }) => /worker|disk|broke/.test(why?.kind ?? "")), []);
}

/** Runs a test on three members that have acknowledged the key "k". */
function tabTest(name: string, run: (tab: SimulatedTab) => Promise<void>): void {
  Deno.test(name, async () => {
    using tab = new SimulatedTab(1);
    await tab.load();
    await tab.untilLed();
    assert(await tab.loop.settle(tab.put("k")));
    await run(tab);
  });
}

tabTest("overlapping start overs and undos take effect in the order of their calls", async (tab) => {
  const { host, loop } = tab;

  await loop.settle(Promise.all([host.startOver(planOf(2)), host.takeBack()]));
  await tab.untilLed();
  assert(await loop.settle(tab.has("k")));
  await loop.settle(Promise.all([host.startOver(planOf(3)), host.startOver(planOf(4)), host.takeBack()]));
  await tab.untilLed();

  assertWorkersMatch(tab);
  await tab.load();
  assert.equal(tab.host.frame.plan.seed, 3);
});

tabTest("every write asks the browser to flush it to the disk", async ({ storage }) => {
  assert.deepEqual([...storage.durabilities], ["strict"]);
});

tabTest("a request goes to the leader of the newest term", async (tab) => {
  const { host, loop } = tab;
  // Without CheckQuorum, a leader that is cut off keeps its role.
  await loop.settle(host.startOver({ ...planOf(2), rules: "textbook" }));
  await tab.untilLed();
  const leaders = () => host.frame.members.filter(({ view }) => view?.role === "leader");
  const a = leaders()[0]!.id;
  for (const { id: b } of host.frame.members) if (a !== b) await host.act({ kind: "cutBoth", a, b });
  await loop.until("a second leader", () => leaders().length === 2);

  assert(await loop.settle(tab.put("k")));
});

for (const fault of ["fails", "is silent"]) {
  tabTest(
    `if the storage ${fault} during a start over, the old cluster runs on and stays stored`,
    async (tab) => {
      const { host, loop, storage } = tab;
      const resume = fault === "fails" ? null : storage.silence();
      if (fault === "fails") storage.failing = "flotilla";

      await assert.rejects(
        loop.settle(host.startOver(planOf(2))),
        /cannot start: the browser's storage (failed|is not)/,
      );
      resume?.();

      await tab.untilLed();
      assert(await loop.settle(tab.put("later")));
      await tab.load();
      await tab.untilLed();
      assert(await loop.settle(tab.has("later")));
    },
  );
}

tabTest("when the site's data is cleared, a new cluster starts and is stored", async (tab) => {
  const { host, loop, storage } = tab;

  await storage.clear();
  await loop.settle(new Promise<void>((resolve) => host.onDisksDeleted = resolve));

  await tab.untilLed();
  assert.deepEqual([await loop.settle(tab.has("k")), host.canTakeBack], [false, false]);
  assert(await loop.settle(tab.put("later")));
  await tab.load();
  await tab.untilLed();
  assert(await loop.settle(tab.has("later")));
});

tabTest("a member whose disk alone was deleted never returns under its ID", async (tab) => {
  const { host, loop, storage: { factory } } = tab;
  const first = () => tab.host.frame.members[0]!;
  await loop.pass(200);
  await loop.settle(host.act({ kind: "crash", member: first().id }));
  factory.deleteDatabase((await factory.databases()).find(({ name }) => name!.endsWith("/infra1"))!.name!);

  await host.act({ kind: "restart", member: first().id });
  await loop.pass(1_000);

  assert.match(first().why?.text ?? "", /The browser deleted its disk/);
  await tab.load();
  assert.equal(first().state, "refused");
});

tabTest("every wait on a silent storage ends with that reason", async (tab) => {
  const { host, loop, storage } = tab, silent = /the browser's storage is not responding/;
  const member = host.frame.members.find(({ view }) => view?.role !== "leader")!.id;
  await loop.settle(host.act({ kind: "crash", member }));
  const progress = new RecordStore(PROGRESS);
  await loop.settle(progress.readAll());
  storage.silence();
  tab.put("stuck").catch(() => {});
  await loop.pass(100);
  host.pauseClock();

  await assert.rejects(loop.settle(host.diskImage("infra1")), silent);
  await assert.rejects(loop.settle(host.act({ kind: "wipe", member })), silent);
  await assert.rejects(loop.settle(progress.update("lesson", () => ({}))), silent);
  await assert.rejects(loop.settle(new RecordStore(PROGRESS).readAll()), silent);
  for (const { id, why } of host.frame.members) if (id !== member) assert.match(why?.text ?? "", silent);
  await assert.rejects(tab.load(), /storageSilent/);
});

tabTest("every wait on a silent worker ends with that reason, and a later attempt succeeds", async (tab) => {
  const { host, loop, stalled } = tab, silent = /the worker did not respond within 30 seconds/;
  stalled.add("historian").add("infra1").add("job");
  await loop.settle(host.startOver(planOf(2)));
  await loop.pass(500);
  host.pauseClock();
  const job = new JobWorker<{ work(): void }>(() => new Worker("", { name: "job" }));

  await assert.rejects(loop.settle(host.frameAt(host.now())), silent);
  await assert.rejects(loop.settle(job.run((api) => api.work())), { kind: "notLoaded" });
  assert.match(host.frame.members[0]!.why?.text ?? "", silent);

  stalled.clear();
  await host.act({ kind: "restart", member: host.frame.members[0]!.id });
  await loop.pass(31_000);
  assert.equal(host.frame.members[0]!.state, "running");
  assert.equal((await loop.settle(host.frameAt(host.now()))).past?.agrees, true);
});

tabTest(
  "a start over ends a pending question to the old cluster's history",
  async ({ host, loop, stalled }) => {
    stalled.add("historian");
    const ended = assert.rejects(host.frameAt(host.now()), /this cluster was closed/);

    await loop.settle(Promise.all([host.startOver(planOf(2)), ended]));
  },
);

tabTest("a second wipe during a start on an empty disk leaves the member wiped", async ({ host, loop }) => {
  const { id: member } = host.frame.members[0]!;
  for (const { id } of host.frame.members) await loop.settle(host.act({ kind: "crash", member: id }));
  await loop.settle(host.act({ kind: "wipe", member }));

  const start = host.act({ kind: "restart", member });
  await loop.pass(0.05);
  await loop.settle(host.act({ kind: "crash", member }));
  await loop.settle(Promise.all([host.act({ kind: "wipe", member }), start]));

  assert.deepEqual([host.frame.members[0]!.state, host.frame.members[0]!.wiped], ["stopped", true]);
});
