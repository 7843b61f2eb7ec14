// A seeded random walk over what Watch's buttons call, on the simulated tab. It checks the player's rules
// after every press.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { chapterAt, chaptersOf } from "#core/cluster/account/chapters.ts";
import { isClockEvent } from "#core/cluster/events.ts";
import { accountOf } from "#web/watch/model/account_feed.ts";
import { clusterActions } from "#web/watch/drawings/menus/action_table.ts";
import { Operator } from "#web/watch/state/operator/operator.svelte.ts";
import { KeyClient } from "#web/watch/state/clients/key_client.svelte.ts";
import { captionOf } from "#web/watch/model/caption.ts";
import { Player } from "#web/watch/state/player/player.svelte.ts";
import { latestChanges } from "#web/watch/model/steps.ts";
import { en } from "#web/text/en.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";
import { pictureOf, storyOf, throughLink } from "./seen.ts";
import { Presses } from "#web/watch/state/player/presses.ts";

/** A simulated run lags its clock by up to one animation frame, at the speed that it had before. */
const FRAME_MS = 16;
const PRESS_COUNT = 30;
/** The seeds of regression tests draw from this list, so it stays as it is. */
export const BASIC_PRESSES = [
  "pause",
  "pause",
  "step",
  "step",
  "step",
  "stepBack",
  "play",
  "play",
  "play",
  "seek",
  "now",
  "now",
  "speed",
  "write",
  "write",
  "write",
  "fault",
  "fault",
  "repair",
  "repair",
  "undo",
  "share",
  "reload",
] as const;
const PRESSES = [...BASIC_PRESSES, "chapter", "sharePast", "delayWorkers", "startOverAndUndo"] as const;

export async function walk(
  seed: number,
  presses: readonly typeof PRESSES[number][] = PRESSES,
): Promise<void> {
  using tab = new SimulatedTab(seed);
  const visitor = new Visitor(tab, seed), pressed: string[] = [];
  try {
    await visitor.reload();
    for (
      const press of [
        ...Array.from({ length: PRESS_COUNT }, () => visitor.prng.pick(presses)),
        "now",
        "share",
      ]
    ) {
      pressed.push(`${press}(${visitor.player.kind} ${visitor.player.state} ${visitor.ms})`);
      await visitor[press]();
      assert.equal(visitor.player.frame.violation ?? null, null);
    }
  } catch (cause) {
    throw new Error(`seed ${seed}: ${pressed.join(" ")}`, { cause });
  }
}

class Visitor {
  player!: Player;
  readonly prng: Prng;
  readonly #tab: SimulatedTab;
  readonly #seed: number;
  #operator!: Operator;
  #client!: KeyClient;
  /** The pictures of this run that were seen while it was paused, by time. */
  readonly #seen = new Map<number, string[]>();

  constructor(tab: SimulatedTab, seed: number) {
    [this.#tab, this.#seed, this.prng] = [tab, seed, new Prng(seed)];
  }

  get ms(): number {
    return Math.floor(this.player.now());
  }

  async reload(): Promise<void> {
    const seed = this.#seed;
    await this.#tab.load({
      seed,
      size: [3, 3, 5, 3, 2, 3, 1][seed % 7],
      rules: seed % 3 ? "etcd" : "textbook",
    });
    await this.#tab.untilStarted();
    await this.#tab.loop.pass(450);
    this.#seen.clear();
    this.#use(new Player(this.#tab.host));
  }

  /** However long a pause lasts, the story is the same. */
  async pause(): Promise<void> {
    await this.#hold();
    const before = [this.ms, pictureOf(this.player.frame), storyOf(this.player)];
    await this.#tab.loop.pass(4_000);
    assert.deepEqual([this.ms, pictureOf(this.player.frame), storyOf(this.player)], before);
  }

  /** A step moves to the next change, skips none, and has a caption about it. */
  async step(): Promise<void> {
    await this.#hold();
    const { player, ms: fromMs } = this, wasPast = player.isPast;
    await this.#tab.loop.settle(player.step(1));
    assert(this.ms > fromMs, "the step did not move");
    assert(wasPast || player.state === "paused", "a step in the present rewound");
    const skipped = player.archive.filter(({ atMs, event }) =>
      atMs > fromMs && atMs < this.ms && ["role", "voteCast", "appended", "committed"].includes(event.kind)
    );
    assert.deepEqual(skipped, []);
    if (player.lastStep === "nothing") return;
    assert.equal(captionOf(latestChanges(player.lane.cluster, this.ms), player.frame)?.event.atMs, this.ms);
    await this.#hold();
    const here = [this.ms, player.state, pictureOf(player.frame)];
    await this.stepBack();
    if (this.ms !== here[0]) await this.#tab.loop.settle(player.step(1));
    assert.deepEqual(
      [this.ms, player.state, pictureOf(player.frame)],
      here,
      "back and forward do not undo each other",
    );
  }

  async stepBack(): Promise<void> {
    await this.#looking(() => this.player.step(-1));
  }

  /** Play runs on from the playhead at the chosen speed, and never jumps. */
  async play(): Promise<void> {
    const { player, ms: fromMs } = this, realMs = this.prng.pick([100, 200, 600]);
    void player.play();
    await this.#tab.loop.pass(realMs);
    assert(["playing", "replaying"].includes(player.state));
    assert(
      this.ms > fromMs && this.ms <= fromMs + realMs * player.frame.clock.scale + FRAME_MS + 2,
      `played to ${this.ms}`,
    );
  }

  async seek(): Promise<void> {
    const { fromMs, toMs } = this.player.span!;
    await this.#looking(() =>
      this.player.seek(this.prng.between(Math.min(fromMs + 200, Math.floor(toMs)), Math.floor(toMs)))
    );
  }

  /** A chapter pauses at its start, and is then the current one. */
  async chapter(): Promise<void> {
    await this.#hold();
    const { player } = this, chapters = chaptersOf(accountOf(player.lane).sections);
    const chapter = this.prng.pick(chapters), { fromMs, toMs } = player.span!;
    await this.#looking(() => player.pauseAt(Math.ceil(chapter.atMs)));
    assert(["paused", "rewound"].includes(player.state));
    assert.equal(this.ms, Math.floor(Math.min(Math.max(Math.ceil(chapter.atMs), fromMs), toMs)));
    assert.equal(chapters[chapterAt(chapters, player.pastMs ?? toMs, chapter.id)], chapter);
  }

  async sharePast(): Promise<void> {
    await this.chapter();
    await this.share();
  }

  now(): void {
    this.player.goLive();
  }

  speed(): void {
    this.player.setSpeed(this.prng.pick([1, 1 / 2, 1 / 10]));
  }

  async write(): Promise<void> {
    const { name } = this.prng.pick(this.player.frame.members);
    await this.#act(() =>
      this.prng.chance(750) ? this.#client.writeNext(name) : this.#client.readShown(name)
    );
  }

  async fault(): Promise<void> {
    const { frame } = this.player, { id: member } = this.prng.pick(frame.members);
    const rows = clusterActions(frame, en).filter(({ disabledReason }) => disabledReason === null);
    const own = [{ kind: this.prng.pick(["crash", "crash", "crash", "pause", "remove", "promote"]), member }];
    await this.#act(() =>
      this.#operator.act(...rows.length > 0 && this.prng.chance(500) ? this.prng.pick(rows).commands : own)
    );
  }

  async repair(): Promise<void> {
    await this.#act(() =>
      this.player.frame.cuts.length > 0 ? this.#operator.act({ kind: "heal" }) : this.#operator.bringAllBack()
    );
  }

  async undo(): Promise<void> {
    await this.#act(() => this.#operator.undo());
  }

  /** In a cluster without faults, busy workers cause no campaign. */
  async delayWorkers(): Promise<void> {
    const { player } = this, { loop } = this.#tab;
    if (player.kind !== "live") return;
    player.resume();
    player.setSpeed(1);
    this.#forgetFrom(this.ms);
    // Whatever earlier actions have caused is over by then.
    await loop.pass(1_500);
    const { members, cuts } = player.frame, fromMs = this.ms;
    const isSteady = cuts.length === 0 &&
      members.every(({ state, view }) => state === "running" && view!.leader !== null);
    for (const { name } of members) {
      this.#tab.stall(name, 800);
      await loop.pass(1_000);
    }
    const campaigns = player.archive.filter(({ atMs, event }) => atMs > fromMs && event.kind === "role");
    if (isSteady) assert.deepEqual(campaigns, []);
  }

  /** No chapter is lost. */
  async startOverAndUndo(): Promise<void> {
    await this.#hold();
    const { player } = this, { runs, lane } = player, { loop } = this.#tab;
    if (runs.lanes[0]!.cluster.kind !== "live") return;
    const headings = () => accountOf(player.lane).sections.map(({ heading }) => heading);
    const before = headings(), seen = new Map(this.#seen), endMs = Math.floor(player.span!.toMs);
    player.goLive();
    await loop.settle(runs.startOver({ ...player.frame.plan, size: 2 }));
    await loop.pass(this.prng.pick([0, 50, 600]));

    await loop.settle(runs.takeBack());

    await loop.pass(450);
    assert.equal(player.lane, lane);
    assert.deepEqual(headings().slice(0, before.length), before);
    this.#seen.clear();
    for (const [atMs, picture] of seen) if (atMs < endMs) this.#seen.set(atMs, picture);
  }

  /** A moment looks the same live, by seeking, and from a link. The reader may then take over. */
  async share(): Promise<void> {
    await this.#hold();
    const { player, ms } = this, reader = await throughLink(player, this.#tab);
    assert.deepEqual([reader.state, Math.floor(reader.now())], [reader.isPast ? "rewound" : "paused", ms]);
    assert.deepEqual(pictureOf(reader.frame), pictureOf(player.frame));
    assert.deepEqual(storyOf(reader), storyOf(player));
    for (const [atMs, picture] of [...this.#seen].filter(([atMs]) => atMs < ms)) {
      for (const one of [player, reader]) {
        await this.#tab.loop.settle(one.seek(atMs));
        assert.deepEqual([atMs, one === reader, pictureOf(one.frame)], [atMs, one === reader, picture]);
        one.goLive();
      }
    }
    if (this.prng.chance(300)) this.#use(reader);
  }

  #use(player: Player): void {
    const ignore = () => {};
    this.player = player;
    player.setSpeed(1 / 2);
    player.entered.on(() => this.#forgetFrom(this.ms));
    this.#forgetFrom(this.ms);
    this.#client = new KeyClient((at, request) => player.request(at, request), () => player.frame);
    this.#operator = new Operator({ player, page: { report: ignore }, presses: new Presses(player) });
  }

  /** An action never starts a paused clock. */
  async #act(action: () => Promise<unknown>): Promise<void> {
    const { player } = this, wasPaused = player.state === "paused", { left } = player.lane;
    this.#forgetFrom(this.ms);
    action().catch((error) => assert(!(error instanceof TypeError), error));
    await this.#tab.loop.pass(wasPaused ? 400 : this.prng.pick([150, 300]));
    await this.#tab.loop.settle(Promise.allSettled([player.branching]));
    // Undoing a branch's first action returns to the moment at which the other run was left.
    const hasReturned = player.lane === left?.lane && player.state === "rewound";
    if (wasPaused && !hasReturned) assert.equal(player.state, "paused");
  }

  /** Looking never changes the run. */
  async #looking(look: () => Promise<void>): Promise<void> {
    await this.#hold();
    const recorded = () => [
      this.player.lane.id,
      this.player.archive.filter((one) => !isClockEvent(one)).length,
    ];
    const before = recorded();
    await this.#tab.loop.settle(look());
    assert.deepEqual(recorded(), before);
    assert.notEqual(this.player.frame.past?.agrees, false);
  }

  async #hold(): Promise<void> {
    const { player } = this, { loop } = this.#tab;
    player.pause();
    await loop.until(
      "the pause",
      () => player.isPast ? player.frame.past?.atMs === player.pastMs : player.state === "paused",
    );
    if (!player.isPast) this.#seen.set(this.ms, pictureOf(player.frame));
  }

  #forgetFrom(ms: number): void {
    for (const atMs of this.#seen.keys()) if (atMs >= ms) this.#seen.delete(atMs);
  }
}
