// Builds a replayable run step by step: it acts, waits for the expected result, and throws when the result
// does not come. The outcome is only a plan and timed actions, so a scripted moment is a run like any other.

import { type MemberId } from "#core/base/ids.ts";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { SimMemberState } from "../../sim/simulator.ts";
import type { ClusterPlan } from "../../plan.ts";
import type { ClusterAction } from "../../actions/actions.ts";
import { type RunEvent, SimRun } from "../run.ts";
import { stillToPublish } from "../../verification/convergence.ts";

/** A step did not have the expected result: the core now behaves differently. */
export class BuildError extends Error {
  override name = "BuildError";
}

/** Virtual milliseconds after which a wait fails. */
const WAIT_MS_MAX = 20_000;
/** Longer than any frame's flight in the teaching profile. */
const IN_FLIGHT_MS_MAX = 20;
/** Election deadline of a held timer: it never runs out in a scripted run. */
const HELD_TICKS = 50_000;

export class RunBuilder {
  readonly run: SimRun;
  /** The times at which the acts of a scenario begin. */
  readonly actStartsMs: number[] = [];
  #momentMs: number | null = null;
  /** Members with held timers. The run's actions list each held timer as a `pin`. */
  #held: ReadonlySet<number> = new Set();

  /** @param start a new run's plan, or a run to go on with. */
  constructor(start: ClusterPlan | SimRun) {
    this.run = start instanceof SimRun ? start : new SimRun({ plan: start });
  }

  /** The member infra`number`, counted from 1. */
  id(number: number): MemberId {
    return this.run.sim.idOf(`infra${number}`);
  }

  /**
   * The view of member infra`number`.
   * @throws BuildError when it does not run.
   */
  view(number: number): MemberView {
    const view = this.run.sim.view(this.id(number));
    if (view === null) throw new BuildError(`infra${number} does not run`);
    return view;
  }

  /** The numbers of all members, without removed ones. */
  get all(): readonly number[] {
    const { sim } = this.run;
    const members = sim.ids.map((id) => sim.member(id)).filter(({ state }) => state !== "removed");
    return members.map(({ info }) => Number(info.name.slice("infra".length))).sort((a, b) => a - b);
  }

  /** All numbers except these. */
  others(...numbers: readonly number[]): readonly number[] {
    return this.all.filter((number) => !numbers.includes(number));
  }

  act(action: ClusterAction): void {
    const why = this.run.act(action);
    if (why !== null) throw new BuildError(`${action.kind} at ${this.run.nowMs} ms: ${why.text}`);
  }

  /** Lets virtual time pass. */
  wait(ms: number): void {
    const untilMs = this.run.nowMs + ms;
    while (this.run.nowMs < untilMs) this.#tick();
  }

  /**
   * Lets time pass in steps of a millisecond, at least one, until `holds` returns true.
   * @throws BuildError when it never does.
   */
  until(what: string, holds: () => boolean): void {
    const limitMs = this.run.nowMs + WAIT_MS_MAX;
    do {
      if (this.run.nowMs >= limitMs || this.run.violation !== null) {
        throw new BuildError(`waited in vain: ${what}`);
      }
      this.#tick();
    } while (!holds());
  }

  /** Waits for a new event of member infra`number` that matches. */
  untilEvent(what: string, number: number, matches: (event: RunEvent["event"]) => boolean): void {
    const after = this.run.eventNumber;
    const id = this.id(number);
    const isNew = (one: RunEvent) => one.number > after && one.member === id && matches(one.event);
    this.until(what, () => this.run.events.some(isNew));
  }

  /** Holds the election timers of these members and releases all others. */
  hold(numbers: readonly number[]): void {
    const were = this.#held;
    this.#held = new Set(numbers);
    for (const number of were) if (!this.#held.has(number)) this.#releaseTimer(number);
    this.#pinHeld();
  }

  /** Releases all held timers. */
  release(): void {
    this.hold([]);
  }

  /** The member's election timer runs out now. */
  elect(number: number): void {
    this.act({ kind: "elect", member: this.id(number) });
  }

  crash(number: number): void {
    this.act({ kind: "crash", member: this.id(number) });
  }

  restart(number: number): void {
    this.act({ kind: "restart", member: this.id(number) });
    this.#pinHeld();
  }

  /** Crashes the member, waits until its messages on cut links are lost, and then heals every link. */
  leave(number: number): void {
    this.crash(number);
    this.wait(IN_FLIGHT_MS_MAX);
    this.heal();
  }

  /** Drops all messages from one member to the others. */
  mute(from: number, to: readonly number[]): void {
    for (const other of to) this.act({ kind: "cut", from: this.id(from), to: this.id(other) });
  }

  unmute(from: number, to: readonly number[]): void {
    for (const other of to) this.act({ kind: "mend", from: this.id(from), to: this.id(other) });
  }

  /** Only members of the same group exchange messages. */
  partition(...groups: readonly (readonly number[])[]): void {
    this.act({ kind: "partition", groups: groups.map((group) => group.map((number) => this.id(number))) });
  }

  heal(): void {
    this.act({ kind: "heal" });
  }

  put(number: number, key: string, value: string): void {
    const request = putRequest({ key: utf8(key), value: utf8(value) });
    this.act({ kind: "request", member: this.id(number), request });
  }

  read(number: number, key: string, serializable: boolean): void {
    const request = rangeRequest({ key: utf8(key), serializable });
    this.act({ kind: "request", member: this.id(number), request });
  }

  /** Under the paper's literal rules: asks the leader to make these members the voters. */
  voters(leader: number, numbers: readonly number[]): void {
    const request = { kind: "voters", voters: numbers.map((number) => this.id(number)) } as const;
    this.act({ kind: "request", member: this.id(leader), request });
  }

  state(number: number): SimMemberState {
    return this.run.sim.member(this.id(number)).state;
  }

  leads(number: number): boolean {
    return this.run.sim.member(this.id(number)).member?.leads ?? false;
  }

  /**
   * Makes this member leader, and waits until all others have applied its whole log. No other member's timer
   * runs out first.
   */
  settle(number: number): void {
    this.hold(this.others(number));
    if (!this.leads(number)) {
      this.until("a first log", () => this.run.sim.member(this.id(number)).member !== null);
      this.elect(number);
    }
    this.until(`infra${number} leads`, () => this.leads(number));
    this.waitForConvergence();
  }

  /** Waits until all running members have applied equal logs and have published their names. */
  waitForConvergence(): void {
    this.until("all logs level", () => {
      const views = this.run.sim.views();
      const lasts = new Set(views.map(({ lastIndex }) => lastIndex));
      const leader = views.find(({ role }) => role === "leader");
      if (lasts.size > 1 || leader === undefined) return false;
      const running = leader.members.filter(({ id }) => views.some((view) => view.id === id));
      return leader.members.every(({ name }) => name !== "") &&
        stillToPublish(this.run.sim, running).length === 0 &&
        views.every(({ applied, lastIndex }) => applied === lastIndex);
    });
  }

  /** Begins an act: the actions from here to the next act are one chapter. */
  beginAct(): void {
    this.actStartsMs.push(this.run.nowMs);
  }

  /** Marks the moment at which the page opens the run. Later steps are still ahead then. */
  moment({ earlierMs = 0 } = {}): void {
    this.#momentMs = this.run.nowMs - earlierMs;
    // Later actions must come after the moment, so that a run opened there does not include them yet.
    this.#tick();
  }

  /** The run at its moment, with the later actions still ahead. */
  build(): SimRun {
    if (this.#momentMs === null) throw new BuildError("the story has no moment");
    return this.run.at(this.#momentMs);
  }

  #tick(): void {
    this.run.advanceTo(this.run.nowMs + 1);
    this.#pinHeld();
  }

  /** An election resets a timer and draws a new deadline, so held timers are pinned again. */
  #pinHeld(): void {
    for (const number of this.#held) {
      if (!this.#isWaiting(number) || this.view(number).timer.deadlineTicks >= HELD_TICKS) continue;
      this.act({ kind: "pin", member: this.id(number), deadlineTicks: HELD_TICKS });
    }
  }

  /** A released timer runs out after a usual time since its last reset, and lower numbers first. */
  #releaseTimer(number: number): void {
    if (!this.#isWaiting(number)) return;
    const { electionTicks, elapsedTicks } = this.view(number).timer;
    const deadlineTicks = Math.max(electionTicks, elapsedTicks) + number;
    this.act({ kind: "pin", member: this.id(number), deadlineTicks });
  }

  #isWaiting(number: number): boolean {
    return this.state(number) === "running" && !this.leads(number);
  }
}
