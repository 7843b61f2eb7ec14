// The functions of the time bar: seek, step, stop at events, branch, share. `TimeMachine` holds the runs
// themselves.

import type { ShownInvariant } from "#core/cluster/verification/view_invariants.ts";
import { FrameInvariants } from "#core/cluster/verification/frame_invariants.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame.ts";
import { hashOf, inLanguage } from "#web/app/router.ts";
import { describeIn, EventDescriber, isNotable } from "#core/cluster/sentences/event_describer.ts";
import type { Description } from "#core/cluster/sentences/sentences.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { Ticker } from "../stage/ticker.ts";
import { type Divergence, divergenceOf, isInteresting, isStop } from "./time_events.ts";
import { TimeLine } from "./time_line.svelte.ts";
import type { Lane, TimeMachine } from "./time_machine.svelte.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Reason } from "#core/base/reason.ts";
import { copyText } from "#web/kit/clipboard.ts";

export const STOP_NAMES = [
  "never",
  "candidate",
  "leader",
  "commit",
  "overwritten",
  "snapshot",
  "stopped",
  "violation",
] as const;
export type StopName = typeof STOP_NAMES[number];

/** The result of sharing, shown beside the button. */
export type Shared =
  /** `holds`: the run up to this moment, or the cluster at this moment alone. */
  | {
    readonly kind: "link";
    readonly holds: "run" | "moment";
    readonly copied: boolean;
    readonly url: string;
  }
  /** `holds`: a run that replays exactly, or a live session that the simulator runs again. */
  | { readonly kind: "file"; readonly holds: "run" | "replay" }
  | null;

/** The results of the invariant checks, for `InvariantStrip`. */
export interface InvariantStatus {
  readonly checkCount: number;
  readonly broken: {
    readonly invariant: ShownInvariant | "assertion" | string;
    readonly members: readonly MemberId[];
    readonly index: number | null;
    readonly message: string;
    readonly reason?: Reason;
    readonly eventNumber: number;
    readonly atMs: number;
  } | null;
}

/** The parts of the session that time travel needs. */
export interface TimeSession {
  readonly page: Page;
  readonly frame: ClusterFrame;
  readonly ticker: Ticker;
  /** The time line of the run on the stage, which the time bar shows. */
  timeLine: TimeLine;
  touched(): void;
  pauseClock(): void;
  /** Lets the clock run to the next event. */
  step(): void;
  /** Called when another run has come on the stage. */
  entered(lane: Lane): void;
}

export class TimeTravel {
  readonly machine: TimeMachine;
  readonly #session: TimeSession;
  readonly #lines = new WeakMap<Lane, TimeLine>();
  readonly #checkers = new WeakMap<Lane, FrameInvariants>();
  /** The event under the playhead; null in the present. */
  event: ClusterEvent | null = $state.raw(null);
  /** What that event was, for as long as the past is shown. */
  description: Description | null = $state.raw(null);
  /** A run from a link or a file that holds code. It plays only after the visitor has allowed it. */
  awaitsConsent: RunFile | null = $state.raw(null);
  stopAt: StopName = $state("never");
  shared: Shared = $state.raw(null);
  proof: InvariantStatus = $state.raw({ checkCount: 0, broken: null });
  /** The lane's first event that the lane beside it does not have. */
  parting: Divergence | null = $state.raw(null);
  /** The run beside this one has another algorithm. */
  besideIsOther: boolean = $state(false);
  #lastEventNumber = $state(0);
  #describer = new EventDescriber();

  constructor(machine: TimeMachine, session: TimeSession) {
    this.machine = machine;
    this.#session = session;
    this.#lines.set(machine.lane, session.timeLine);
    if (machine.lane.cluster.archive.length > 0) {
      session.timeLine.read(machine.lane.cluster.archive, machine.now());
    }
    machine.onEnter = (lane) => this.#entered(lane);
  }

  get lane(): Lane {
    return this.machine.lane;
  }

  get isPast(): boolean {
    return this.machine.lookingAtMs !== null;
  }

  /** Number of the newest event before the moment on the stage. */
  get eventNumber(): number {
    const { frame } = this.#session;
    return frame.run?.eventNumber ?? this.event?.number ?? this.#lastEventNumber;
  }

  /** Hash that identifies the run up to this moment; null for a live cluster. */
  get hash(): string | null {
    return this.#session.frame.run?.hash ?? null;
  }

  /** Takes every frame of the present. @returns the notable ones among its new events. */
  handleFrame(frame: ClusterFrame): readonly Description[] {
    const fresh = frame.events.filter(({ number }) => number > this.#lastEventNumber);
    const notable = fresh.map((event) => this.#describer.describe(event, frame)).filter(isNotable);
    this.#checkInvariants(frame);
    if (this.#hitsBreakpoint(fresh, notable)) {
      const { stopAt } = this;
      const { page } = this.#session;
      this.#session.pauseClock();
      page.notice = () => page.text.runs.stoppedAt(page.text.runs.stops[stopAt]);
    }
    if (fresh.length > 0 && this.parting === null && this.machine.beside !== null && !this.besideIsOther) {
      this.parting = divergenceOf(this.lane, this.machine.beside);
    }
    for (const { number } of fresh) this.#lastEventNumber = Math.max(this.#lastEventNumber, number);
    return notable;
  }

  /** Called when a moment of the past has come on the stage. */
  handlePastFrame(frame: ClusterFrame): void {
    const event = frame.events.findLast(isStop);
    // One step of a member has several events, of which the last is often the least telling.
    const step = frame.events.filter((one) => isStop(one) && event!.atMs - one.atMs < 0.5).map((one) =>
      describeIn(frame, one)
    );
    this.description = step.findLast(isNotable) ?? step.at(-1) ?? null;
    this.event = event ?? null;
    this.#session.ticker.touch();
  }

  // --- Moving

  seek(ms: number): void {
    this.#session.touched();
    this.#session.page.act(this.machine.lookAt(ms));
  }

  now(): void {
    this.event = null;
    this.machine.lookNow();
  }

  /** Moves by one event, or to the next event that has a mark. After the newest event comes the present. */
  step(direction: 1 | -1, interesting = false): void {
    const isWanted = interesting ? isInteresting : isStop;
    const stops = this.machine.archive.filter(isWanted);
    const atMs = this.machine.now();
    // Events at the same moment are one step, because the picture is the same for all of them.
    const target = direction === 1
      ? stops.find((event) => event.atMs > atMs)
      : stops.findLast((event) => event.atMs < (this.isPast ? atMs : atMs - 0.001));
    if (target !== undefined) return this.seek(target.atMs);
    if (direction === 1) {
      if (this.isPast) this.now();
      else this.#session.step();
    }
  }

  branch(): void {
    this.#session.page.act(this.machine.branch());
  }

  show(lane: Lane): void {
    this.machine.show(lane);
  }

  /**
   * Shows another lane beside the one on the stage; null removes it.
   *
   * @param isOther the lane runs a different implementation. It diverges at once, so no divergence point is
   * shown.
   */
  compare(lane: Lane | null, isOther = false): void {
    this.machine.beside = lane;
    this.besideIsOther = lane !== null && isOther;
    this.parting = lane === null || isOther ? null : divergenceOf(this.lane, lane);
  }

  // --- Sharing

  /**
   * Copies a link to this exact moment: with the run up to it if that is short enough, otherwise with the
   * state of the cluster. If neither fits into a link, the moment is saved as a file.
   */
  async share(): Promise<void> {
    const { fileOf } = await loadRunModules();
    const run = await this.machine.branchAt(this.machine.now());
    const link = await this.linkTo(run);
    if (link === null) return await this.#save(fileOf(run), "run");
    this.shared = { kind: "link", copied: await copyText(link.url), ...link };
  }

  /**
   * Returns a link to a run's current moment (by default, the run on the stage), or null if it is too large
   * for a link.
   */
  async linkTo(run?: SimRun): Promise<{ readonly url: string; readonly holds: "run" | "moment" } | null> {
    const { shortestQuery } = await loadRunModules();
    const address = (query: URLSearchParams): string => {
      const url = new URL(location.pathname, location.href);
      url.hash = hashOf("run", query);
      return inLanguage(url, this.#session.page.language);
    };
    const link = await shortestQuery(
      run ?? await this.machine.branchAt(this.machine.now()),
      (query) => address(query).length,
    );
    return link && { url: address(link.query), holds: link.holds };
  }

  /** Saves the whole session as a file, so that it can be examined later. */
  async download(): Promise<void> {
    const { fileOf } = await loadRunModules();
    const session = this.machine.kind === "live" ? await this.#replayed().catch(() => null) : null;
    if (session !== null) return await this.#save(session, "replay");
    await this.#save(fileOf(await this.machine.branchAt(this.machine.now())), "run");
  }

  async #save(file: RunFile, holds: "run" | "replay"): Promise<void> {
    const { runFileToText } = await loadRunModules();
    const name = `flotilla-${file.plan.seed.toString(16)}-${file.at?.eventNumber ?? 0}.json`;
    saveFile(name, "application/json", runFileToText(file));
    this.shared = { kind: "file", holds };
  }

  /** Runs a live session again in the simulator, from its first leader on, with all actions. */
  async #replayed(): Promise<RunFile | null> {
    const { fileOf, replayLive } = await loadRunModules();
    const { archive, lane: { cluster: { span } } } = this.machine;
    const led = archive.find(({ event }) => event.kind === "role" && event.role === "leader");
    const { plan, from, eventsBefore, nowMs } = await this.machine.branchAt(
      Math.ceil(Math.max(span?.fromMs ?? 0, span?.startedMs ?? 0, led?.atMs ?? 0)),
    );
    const actions = await this.machine.actionsSince(nowMs);
    const run = replayLive({ plan, from, eventsBefore }, actions, this.machine.now());
    return run && fileOf(run);
  }

  // --- Internals

  #entered(lane: Lane): void {
    let line = this.#lines.get(lane);
    if (line === undefined) {
      line = new TimeLine();
      line.read(lane.cluster.archive, lane.cluster.now());
      this.#lines.set(lane, line);
    }
    const newest = lane.cluster.archive.reduce((most, { number }) => Math.max(most, number), 0);
    this.#lastEventNumber = newest;
    this.#session.timeLine = line;
    this.#describer = new EventDescriber(lane.cluster.frame);
    this.event = null;
    this.shared = null;
    this.proof = { checkCount: 0, broken: null };
    if (this.machine.beside !== null && !this.besideIsOther) {
      this.parting = divergenceOf(lane, this.machine.beside);
    } else if (lane.parent !== null) this.parting = null;
    this.#session.entered(lane);
  }

  #hitsBreakpoint(fresh: readonly ClusterEvent[], notable: readonly Description[]): boolean {
    const has = (isMeant: (event: ClusterEvent["event"]) => boolean) =>
      fresh.some(({ event }) => isMeant(event));
    switch (this.stopAt) {
      case "never":
      // A violation always pauses the clock, in `#checkInvariants`.
      case "violation":
        return false;
      case "candidate":
        return has((event) =>
          event.kind === "role" && (event.role === "candidate" || event.role === "preCandidate")
        );
      case "leader":
        return has((event) => event.kind === "role" && event.role === "leader");
      case "commit":
        return notable.some(({ key }) => key === "write.committed");
      case "overwritten":
      case "snapshot":
        return has((event) => event.kind === this.stopAt);
      case "stopped":
        return has((event) =>
          event.kind === "stopped" || (event.kind === "operator" && event.verb === "crash")
        );
    }
  }

  #checkInvariants(frame: ClusterFrame): void {
    const { lane } = this;
    let checker = this.#checkers.get(lane);
    if (checker === undefined) this.#checkers.set(lane, checker = new FrameInvariants());
    checker.takeFrame(frame);
    // With a rule removed from the core, these checks do not apply: the invariant that the rule protects and
    // the simulator's own checkers find the violation. A forced restart ends all checks.
    const isCorrectRaft = frame.plan.broken === undefined && frame.plan.learner === undefined;
    const seen = isCorrectRaft && !frame.forced && !frame.hasLostDisk ? checker.violation : null;
    const reported = frame.violation ?? null;
    const checkCount = frame.checkCount ?? checker.checkCount;
    const eventNumber = this.proof.broken?.eventNumber ?? frame.events[frame.events.length - 1]?.number ?? 0;
    const broken = reported !== null
      ? { ...reported, index: null }
      : seen !== null
      ? { ...seen, eventNumber, atMs: this.proof.broken?.atMs ?? lane.cluster.now() }
      : null;
    if (checkCount === this.proof.checkCount && (broken === null) === (this.proof.broken === null)) return;
    if (broken !== null && this.proof.broken === null) this.#session.pauseClock();
    this.proof = { checkCount, broken };
  }
}

function loadRunModules(): Promise<typeof import("./run_modules.ts")> {
  return import("./run_modules.ts");
}
