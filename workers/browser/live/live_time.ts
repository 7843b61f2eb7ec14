/// <reference lib="dom" />
// Runs a live cluster's clock: it tells the workers of each change, steps a paused cluster, and dates the actions.

import type { ClusterEvent } from "#core/cluster/events.ts";
import { TIMING } from "#core/cluster/plan.ts";
import { AutoSpeed } from "./auto_speed.ts";
import { ClockPacer } from "./clock_pacer.ts";
import type { MemberSet } from "./member_set.ts";
import { EventLog } from "../event_log.ts";
import { LiveMemory } from "./live_memory.ts";
import { type ClockNotice, LeadingClock } from "../virtual_clock.ts";
import type { FramePublisher } from "./frame_publisher.ts";
import type { ProfileName } from "#core/cluster/plan.ts";

/** The time and the past of one cluster. Starting over sets them aside, and undoing that brings them back. */
export interface LiveRun {
  readonly clock: LeadingClock;
  readonly autoSpeed: AutoSpeed;
  readonly pacer: ClockPacer;
  readonly eventLog: EventLog;
  readonly memory: LiveMemory;
}

/** Clients that send without a pause would keep a cluster of one site busy for ever. */
const DRAIN_ROUNDS_MAX = 12;

export class LiveTime {
  #run: LiveRun;
  readonly #memberSet: MemberSet;
  readonly #frames: FramePublisher;
  readonly #crashing: () => Promise<unknown> | null;
  #heldActionMs: number | null = null;

  constructor(
    profile: ProfileName,
    parts: {
      readonly memberSet: MemberSet;
      readonly frames: FramePublisher;
      crashing(): Promise<unknown> | null;
    },
  ) {
    this.#memberSet = parts.memberSet;
    this.#frames = parts.frames;
    this.#crashing = parts.crashing;
    this.#run = this.newRun(profile);
    document.addEventListener("visibilitychange", this.#onVisibility);
  }

  get run(): LiveRun {
    return this.#run;
  }

  get clock(): LeadingClock {
    return this.#run.clock;
  }

  switchTo(run: LiveRun): void {
    this.#run = run;
    this.#heldActionMs = null;
  }

  close(): void {
    document.removeEventListener("visibilitychange", this.#onVisibility);
  }

  newRun(profile: ProfileName): LiveRun {
    const autoSpeed = new AutoSpeed(profile, 0);
    const clock = new LeadingClock(autoSpeed.scale);
    const pacer = new ClockPacer({
      clock,
      timing: TIMING[profile],
      workers: () => this.#memberSet.all,
      onNotice: (notice) => this.#extendClock(notice),
      onHangingChanged: () => this.#frames.changed(),
    });
    return { clock, autoSpeed, pacer, eventLog: new EventLog(), memory: new LiveMemory() };
  }

  async advance(limitMs: number): Promise<void> {
    await this.#memberSet.started();
    const timersMs = await this.drain();
    const dueMs = [...timersMs, ...this.run.eventLog.flights.map(({ deliverAtMs }) => deliverAtMs)];
    const nextMs = Math.min(limitMs, this.clock.horizonMs, ...dueMs.filter((ms) => ms > this.clock.now()));
    this.send(this.clock.skipTo(nextMs));
    this.run.pacer.update();
    await this.drain();
  }

  /** Brings the paused clock and all workers to one time. Resolves with the times of their next timers. */
  async drain(): Promise<readonly number[]> {
    await this.#crashing();
    for (let round = 1; this.clock.record.paused; round++) {
      const { flights } = this.run.eventLog, atMs = this.clock.now();
      const timersMs = await Promise.all(this.#memberSet.all.map((handle) => handle.drain()));
      this.send(this.clock.skipTo(this.latestMs));
      // Within a site, a message arrives in the millisecond in which it is sent.
      const isQuiet = this.clock.now() === atMs && this.run.eventLog.flights === flights;
      if (this.run.eventLog.expire(this.clock.now())) this.#frames.changed();
      if (isQuiet || round === DRAIN_ROUNDS_MAX) return timersMs;
    }
    return [];
  }

  /** Call this in each animation frame. It returns the real time until the next one is due; null while paused. */
  onAnimationFrame(): number | null {
    const { notice, late } = this.clock.frame(), { pacer, eventLog } = this.run;
    if (late) this.change(notice, "resumeClock", "late");
    else if (notice !== null) {
      this.#memberSet.send((control) => control.setClock(notice));
      this.#frames.repeat();
    }
    pacer.update();
    this.#memberSet.reportUntil(eventLog.newestMs);
    if (eventLog.expire(this.clock.now())) this.#frames.changed();
    return this.clock.restMs(eventLog.flights.map(({ deliverAtMs }) => deliverAtMs));
  }

  change(notice: ClockNotice | null, verb: string, ...names: readonly string[]): void {
    if (notice === null) return;
    this.send(notice);
    this.report({ kind: "operator", verb, names });
  }

  send(notice: ClockNotice | null): void {
    if (notice === null) return;
    this.#memberSet.send((control) => control.setClock(notice));
    this.#frames.changed();
  }

  /** Workers' clocks can be ahead of the page's, or behind. An action still follows its past and precedes its effects. */
  report(event: ClusterEvent["event"]): void {
    const atMs = this.actionMs;
    this.run.eventLog.addEvent(atMs, null, event);
    this.#memberSet.reportUntil(atMs);
    this.run.eventLog.settle(this.#memberSet.reportedUntilMs);
    this.#frames.changed();
  }

  /** An action and the change that it makes share one time, even if the clock passes a millisecond between them. */
  get actionMs(): number {
    return this.#heldActionMs ?? this.holdActionMs(this.latestMs);
  }

  holdActionMs(atMs: number): number {
    if (this.#heldActionMs === null) queueMicrotask(() => this.#heldActionMs = null);
    this.#heldActionMs = atMs;
    return atMs;
  }

  /** The latest millisecond that the page or a worker has reached. */
  get latestMs(): number {
    const viewsMs = this.#memberSet.all.map(({ viewAtMs }) => viewAtMs);
    return Math.max(Math.floor(this.clock.now()), this.run.eventLog.newestMs, ...viewsMs);
  }

  /** A new horizon alone changes nothing that is drawn. */
  #extendClock(notice: ClockNotice): void {
    this.#memberSet.send((control) => control.setClock(notice));
    this.#frames.noteClock(notice.record);
  }

  readonly #onVisibility = (): void => {
    if (document.hidden) this.change(this.clock.pause("hidden"), "pauseClock", "hidden");
    else if (this.clock.record.pausedBecause === "hidden") {
      this.change(this.clock.resume(), "resumeClock", "hidden");
    }
  };
}
