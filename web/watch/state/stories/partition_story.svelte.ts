// "Cause a partition": six steps on the cluster that is on the stage. Each step plays until its outcome is
// reached, however the elections go, and then stops the clock. Any other action ends the story, because its
// texts might then be wrong.

import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { quorumIn } from "#core/cluster/frame/quorum.ts";
import { isUp, memberByName, workingLeader } from "#core/cluster/frame/reading.ts";
import { SHOWN_KEY } from "#core/member/view/view.ts";
import { abortable } from "#web/base/abortable.ts";
import { STORY_STEPS, type StoryFacts } from "#web/watch/model/story_facts.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Presses } from "../player/presses.ts";
import type { Clients } from "../clients/clients.svelte.ts";
import type { Operator } from "../operator/operator.svelte.ts";

/** The first write only sets the scene, so it plays this fast. */
const OPENING_SCALE = 1 / 12;

export interface StoryDeps {
  readonly player: Readonly<Player>;
  readonly presses: Pick<Presses, "count">;
  readonly clients: Pick<Clients, "own">;
  readonly operator: Readonly<Operator>;
}

export default class PartitionStory {
  isOver = $state(false);
  /** False while the clock is stopped for the reader. */
  isPlaying = $state(true);
  /** The index of the next step; -1 while the scene is set. */
  at = $state(-1);
  facts: StoryFacts = $state({ old: "", next: "", needed: 0, size: 0, first: "", lost: "", kept: "" });

  /** The time at which each step waited for the reader. */
  readonly #moments: number[] = [];
  readonly #deps: StoryDeps;
  readonly #ended = new AbortController();
  /** How many actions and requests the page has made, if all since the start were the story's. */
  #actionCount: number;

  /** @param scope ends the story when it is aborted. */
  constructor(deps: StoryDeps, scope: AbortSignal) {
    this.#deps = deps;
    this.#actionCount = deps.presses.count;
    const { player } = deps, { lane } = player;
    const { signal } = this.#ended;
    signal.addEventListener(
      "abort",
      player.subscribe(() => {
        const hasResumed = !this.isPlaying && !lane.cluster.frame.clock.paused;
        if (hasResumed || player.lane !== lane) this.#close();
        else if (deps.presses.count > this.#actionCount) this.end();
      }),
    );
    scope.addEventListener("abort", () => this.#close(), { signal });
  }

  start(): Promise<void> {
    return this.#play(() => this.#open());
  }

  async advance(): Promise<void> {
    const step = STORY_STEPS[this.at]!;
    if (this.isPlaying) return;
    if (this.at < this.#moments.length - 1) await this.#replay();
    else if (step === "done") this.end();
    else await this.#play(() => this.#perform(step));
  }

  /** Shows the step before. Advancing from there replays what happened. */
  async back(): Promise<void> {
    if (!this.isPlaying && this.at > 0) await this.#deps.player.seek(this.#moments[--this.at]!);
  }

  async #replay(): Promise<void> {
    const { player } = this.#deps;
    this.isPlaying = true;
    try {
      await player.seek(this.#moments[this.at]!);
      await player.playTo(this.#moments[this.at + 1]!);
    } finally {
      this.isPlaying = false;
    }
    if (++this.at === this.#moments.length - 1) player.goLive();
  }

  /** Leaves the run as it is, free to play. */
  end(): void {
    this.#close();
    this.#deps.player.resume();
  }

  #close(): void {
    if (this.isOver) return;
    this.isOver = true;
    this.#ended.abort();
    this.#deps.player.pace.setMinScale(0);
  }

  async #play(step: () => Promise<unknown>): Promise<void> {
    this.isPlaying = true;
    this.#deps.player.goLive();
    this.#deps.player.setSpeed("auto");
    try {
      const { player } = this.#deps, { cluster } = player.lane;
      // Each step begins in a millisecond of its own, so that Back can show the moment before it.
      if (this.at >= 0) await abortable(cluster.advance!(Math.floor(cluster.now()) + 1), this.#ended.signal);
      await abortable(step(), this.#ended.signal);
      player.pause();
      await cluster.drain?.();
      this.#moments.push(cluster.now());
    } catch (error) {
      this.#close();
      throw error;
    }
    this.at += 1;
    this.isPlaying = false;
  }

  async #open(): Promise<void> {
    const { player } = this.#deps;
    player.pace.setMinScale(OPENING_SCALE);
    await this.#until((frame) => frame.members.every(isUp) && settledLeader(frame) !== null);
    const first = await this.#write(workingLeader(player.frame)!.name);
    await this.#until((frame) => allHave(frame, first) && settledLeader(frame) !== null);
    player.pace.setMinScale(0);
    const { needed, voterCount: size } = quorumIn(player.frame);
    Object.assign(this.facts, { old: workingLeader(player.frame)!.name, needed, size, first });
  }

  async #perform(step: Exclude<typeof STORY_STEPS[number], "done">): Promise<unknown> {
    const { operator, clients: { own: client }, player: { frame: newest } } = this.#deps;
    const facts = this.facts;
    const oldView = (frame: ClusterFrame) => memberByName(frame, facts.old)!.view!;
    switch (step) {
      case "cut":
        // The clock stays stopped, so the leader cannot step down before the reader has written to it.
        return await this.#own(() => operator.actOnLeader("isolate"));
      case "writeOld":
        facts.lost = `${client.nextValue(newest)}`;
        // This write can only time out, after the story.
        this.#write(facts.old).catch(() => {});
        return await this.#until((frame) => oldView(frame).durableIndex > oldView(newest).lastIndex);
      case "elect":
        await this.#until((frame) => settledLeader(frame) !== null);
        return facts.next = workingLeader(this.#deps.player.frame)!.name;
      case "writeNew":
        facts.kept = `${client.nextValue(newest)}`;
        return await this.#write(facts.next);
      case "read":
        this.#deps.player.resume();
        await this.#own(() => client.get(SHOWN_KEY, { at: facts.next }));
        return await this.#own(() => client.get(SHOWN_KEY, { at: facts.old, serializable: true }));
      case "heal":
        await this.#own(() => operator.act({ kind: "heal" }));
        return await this.#until((frame) => allHave(frame, facts.kept));
    }
  }

  async #write(at: string): Promise<string> {
    const { clients: { own: client }, player: { frame: newest } } = this.#deps;
    const value = `${client.nextValue(newest)}`;
    this.#deps.player.resume();
    await this.#own(() => client.put(SHOWN_KEY, value, at));
    return value;
  }

  #own<T>(action: () => Promise<T>): Promise<T> {
    this.#actionCount += 1;
    return abortable(action(), this.#ended.signal);
  }

  /** Runs the clock until the present meets a condition. */
  async #until(isMet: (frame: ClusterFrame) => boolean): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const stop = this.#deps.player.subscribe((frame) =>
      frame.past === undefined && isMet(frame) && resolve()
    );
    this.#deps.player.resume();
    await abortable(promise, this.#ended.signal).finally(stop);
  }
}

/** A leader with a quorum that has committed its whole log. */
function settledLeader(frame: ClusterFrame): HostedMember | null {
  const leader = workingLeader(frame);
  return leader !== null && leader.view!.commit === leader.view!.lastIndex ? leader : null;
}

function allHave({ members }: ClusterFrame, value: string): boolean {
  return members.every(({ view }) => view?.shownValue === value);
}
