// The router and the stage under seeded orderings of navigations and of late or failed work.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { isAbortError } from "#web/base/abortable.ts";
import { type AddressBar, type LoadedPage, Router, type Scope } from "#web/app/router.svelte.ts";
import { hashOf, type Place } from "#web/addresses/place.ts";
import { StageLock } from "#web/watch/state/stage_lock.svelte.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import type { StageOwner } from "#web/watch/model/lane.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import "#web/watch/state/runs/run_modules.ts";
import { PLAIN_STATE, stubGlobals } from "../../support/stub_globals.ts";

// These classes use `$state` only to notify components: they have no derived values and no effects.
const $state = PLAIN_STATE;

const HOME = "#/";
const RESULTS = "#/crashes";
const DOT = "#/crashes?crash=1";
const WITH_RUN = ["#/run?n=5", "#/run?n=7", "#/learn/a/1", "#/learn/a/2", "#/learn/b/1"];
const ADDRESSES = [HOME, "#/setup", "#/lab", "#/moments/x", ...WITH_RUN];
const addressOf = ({ pageName, query, path }: Place) => hashOf(pageName, query, path);
/** The name of the cluster that belongs to an address. The steps of a lesson share one. */
const clusterAt = (hash: string) => WITH_RUN.includes(hash) ? hash.replace(/\/\d$/, "") : "own";

type FakeCluster = Cluster & { readonly name: string; isClosed: boolean };

/** A tab whose downloads, events and clusters finish only when the test says so. */
class Tab implements AddressBar {
  readonly tasks: ((succeeds: boolean) => void)[] = [];
  readonly clusters: FakeCluster[] = [];
  readonly player = new Player(this.newCluster("own"));
  readonly stage = new StageLock(this.player);
  readonly router: Router;
  readonly #owners = new Map<string, StageOwner>();
  #hash = HOME;
  #onChange = () => {};

  constructor() {
    this.router = new Router(this);
    void this.router.start((place) => this.later().then(() => this.#page(place)));
  }

  get hash(): string {
    return this.#hash;
  }
  set hash(hash: string) {
    if (hash !== this.#hash) this.tasks.push(() => this.#onChange());
    this.#hash = hash;
  }
  rewrite(hash: string): void {
    this.#hash = hash;
  }
  listen(onChange: () => void): void {
    this.#onChange = onChange;
  }

  get onStage(): FakeCluster {
    return this.player.lane.cluster as FakeCluster;
  }

  later(): Promise<void> {
    return new Promise((resolve, reject) =>
      this.tasks.push((succeeds) => succeeds ? resolve() : reject("offline"))
    );
  }

  async finish(index: number, succeeds = true): Promise<void> {
    this.tasks.splice(index, 1)[0]!(succeeds);
    for (let turn = 0; turn < 12; turn++) await null;
  }

  async visit(hash: string): Promise<void> {
    this.hash = hash;
    while (this.tasks.length > 0) await this.finish(0);
  }

  newCluster(name: string): FakeCluster {
    const clock = { paused: false, scale: 1 };
    const cluster = {
      name,
      isClosed: false,
      archive: [],
      frame: { clock, members: [] },
      now: () => 0,
      subscribe: () => () => {},
      speed: () => {},
      pauseClock: () => clock.paused = true,
      resumeClock: () => clock.paused = false,
      branchAt: () => this.later(),
      startOver: () => this.later(),
      close: () => cluster.isClosed = true,
    } as unknown as FakeCluster;
    this.clusters.push(cluster);
    return cluster;
  }

  #page(place: Place): LoadedPage {
    const name = clusterAt(addressOf(place));
    const enter = ({ signal, replace }: Scope) => {
      if (place.query.has("crash")) return void this.stage.borrow(signal, DOT).open(this.newCluster(DOT));
      if (place.path[0] === "crashes") return this.stage.keep(signal);
      if (place.pageName === "playground") this.stage.showOwn(signal);
      if (place.pageName === "moments") replace("#/run?n=5");
      if (name === "own") return;
      if (place.pageName === "learn" && !this.#owners.has(name)) {
        this.#owners.set(name, { startOver: () => {}, carry: () => this.newCluster(name) });
      }
      if (this.stage.resumeLink(signal, name)) return;
      const handle = place.pageName === "run"
        ? this.stage.acquireForLink(signal, name)
        : this.stage.acquire(signal, this.#owners.get(name));
      handle.setOverlay({ laneName: () => name });
      if (this.onStage.name !== name) handle.open(this.newCluster(name));
    };
    return { component: () => ({}), props: { hash: addressOf(place) }, enter };
  }
}

/** Starts work for the page on screen that may finish after the visitor has left. */
function startWork(tab: Tab, prng: Prng): Promise<unknown> {
  const { router: { scope }, stage: { handle }, onStage: { name } } = tab;
  if (prng.chance(300)) {
    return tab.later().then(() => {
      const [before, hasLeft] = [tab.hash, tab.router.scope !== scope || tab.hash !== addressOf(scope.place)];
      scope.go("#/lab");
      assert.equal(tab.hash, hasLeft ? before : "#/lab");
    });
  }
  if (name !== "own") return tab.later().then(() => handle.open(tab.newCluster(name)));
  return scope.place.pageName === "playground" ? tab.player.runs.startOver({} as never) : Promise.resolve();
}

function assertConsistent({ router: { shown, place }, onStage, player, stage, clusters }: Tab): void {
  if (shown === null) return;
  const hasFailed = "error" in shown;
  const name = hasFailed ? "own" : clusterAt(addressOf(place));
  if (hasFailed) assert.equal(shown.error, "offline");
  else assert.equal(shown.props!["hash"], addressOf(place));
  assert.equal(onStage.name, name);
  assert.equal(onStage.isClosed, false);
  assert.equal(stage.overlay.laneName?.(player.lane) ?? "own", name);
  const isVisible = !hasFailed && (name !== "own" || place.pageName === "playground");
  const open = clusters.filter(({ isClosed }) => !isClosed);
  assert.deepEqual(open.filter(({ frame }) => !frame.clock.paused), isVisible ? [onStage] : []);
  const others = new Set(open.map((one) => one.name).filter((one) => one !== name && one !== "own"));
  assert.match([...others].join(), /^(#\/learn\/\w)?$/, "only the last lesson's runs are kept");
}

Deno.test("page and cluster match the address after any ordering of navigations and completions", async () => {
  using _globals = stubGlobals({ $state });
  for (let seed = 1; seed <= 3_000; seed++) {
    const [prng, tab] = [new Prng(seed), new Tab()];
    const errors: unknown[] = [];
    try {
      await tab.visit(HOME);
      for (let step = 0; step < 40 || tab.tasks.length > 0; step++) {
        const draw = step < 40 ? prng.below(10) : 9;
        if (draw < 2) tab.hash = prng.pick(ADDRESSES);
        else if (draw < 3) startWork(tab, prng).catch((error) => errors.push(error));
        else if (tab.tasks.length > 0) await tab.finish(prng.below(tab.tasks.length), prng.chance(850));
        assertConsistent(tab);
      }
      assert.equal(addressOf(tab.router.place), tab.hash);
      assert.equal(tab.router.isLoading, false);
      assert.deepEqual(errors.filter((error) => error !== "offline" && !isAbortError(error)), []);
    } catch (cause) {
      throw new Error(`seed ${seed}`, { cause });
    }
  }
});

Deno.test("a lesson keeps its cluster across steps and across a visit to another page", async () => {
  using _globals = stubGlobals({ $state });
  const tab = new Tab();
  await tab.visit("#/learn/a/1");
  const { onStage } = tab;

  for (const hash of ["#/learn/a/2", "#/run?n=7", HOME, "#/learn/a/2"]) await tab.visit(hash);

  assert.equal(tab.onStage, onStage);
});

Deno.test("the hundred crashes give a run back to its own page, and leave none behind for any other", async () => {
  using _globals = stubGlobals({ $state });
  const starts = [HOME, "#/run?n=5", "#/learn/a/1"];

  for (const from of starts) {
    for (const detour of [[RESULTS], [DOT], [RESULTS, DOT, RESULTS], [DOT, `${DOT}0`]]) {
      for (const to of [...starts, "#/run?n=7", "#/setup"]) {
        const tab = new Tab();
        for (const hash of [HOME, from]) await tab.visit(hash);
        const { onStage } = tab;

        for (const hash of [...detour, to]) await tab.visit(hash);

        assertConsistent(tab);
        if (to === from) assert.equal(tab.onStage, onStage, `${from} ${detour}`);
      }
    }
  }
});

Deno.test("a branch that is ready after its page was left does not take the stage", async () => {
  using _globals = stubGlobals({ $state });
  const tab = new Tab();
  await tab.visit("#/learn/a/1");
  const branching = tab.player.branch();
  const finishBranch = tab.tasks.pop()!;

  await tab.visit("#/run?n=7");
  finishBranch(true);

  await assert.rejects(branching, { name: "AbortError" });
  assertConsistent(tab);
});

Deno.test("what a page hands to the next is dropped if the visitor goes elsewhere first", async () => {
  using _globals = stubGlobals({ $state });
  const tab = new Tab();
  await tab.visit("#/setup");
  const arrivals: string[] = [];

  tab.router.scope.go(HOME, () => arrivals.push("abandoned"));
  for (const hash of ["#/lab", HOME, "#/setup"]) await tab.visit(hash);
  tab.router.scope.go(HOME, () => arrivals.push("followed"));
  await tab.visit(HOME);

  assert.deepEqual(arrivals, ["followed"]);
});
