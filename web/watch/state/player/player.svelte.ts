// The player of the run on the stage, which works like that of a live stream: one recording, and one playhead.
// While the playhead is in the past, the cluster waits. Looking never changes the run: an action in the past
// begins a branch in the simulator.

import type { DiskImage } from "#core/base/disk.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { type ClusterCommand, type FrameFate, needsSimulator } from "#core/cluster/actions/actions.ts";
import { type ClusterEvent, isAction } from "#core/cluster/events.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import type { Press } from "#core/cluster/actions/operator_event.ts";
import type { Cluster, PastSpan } from "#workers/browser/cluster.ts";
import { demandMember, timingOf } from "#core/cluster/frame/reading.ts";
import { type AskedRequest, AutoPace, calmScale } from "./auto_pace.ts";
import { Playhead } from "./playhead.svelte.ts";
import { frameOf, type Lane, laneAt, rootOf } from "#web/watch/model/lane.ts";
import { type BranchPoint, Runs } from "../runs/runs.svelte.ts";
import { silenceEndMs } from "#web/watch/model/silences.ts";
import { steering } from "./steering.ts";
import { changesSince } from "#web/watch/model/steps.ts";
import { isInteresting } from "../runs/time_events.ts";
import { timeLineOf } from "#web/watch/model/timeline.ts";
import { Emitter } from "../emitter.ts";
import { requestsIn } from "#web/watch/model/recorded_requests.ts";

/** The last two are in the past. "settling": paused, but the workers are still stopping or taking a step. */
export type PlayerState = "playing" | "settling" | "paused" | "rewound" | "replaying";

/** A step gives up after this many election timeouts without a change. Every timer has run out by then. */
const STEP_TIMEOUTS_MAX = 2.5;
/** A held key repeats faster than workers can step. */
const WAITING_STEPS_MAX = 8;

export class Player {
  readonly runs: Readonly<Runs>;
  readonly pace: Readonly<AutoPace> = new AutoPace();
  isAutoSpeed = $state(true);
  /** How the last step ended, until the run plays again. */
  lastStep: "change" | "nothing" | null = $state(null);
  /** The chapter that was opened last, until the next action. Several can begin at one moment. */
  chapterId: number | null = $state(null);
  /** Another run has come on the stage. Subscribers have not received its first frame yet. */
  readonly entered = new Emitter<Lane>();
  /** That run has no history in common with the previous one. */
  readonly rootChanged = new Emitter<Lane>();
  /** One of the player's controls was used. */
  readonly controlled = new Emitter();

  readonly #playhead = new Playhead({
    frameAt: (ms) => frameOf(this.lane, ms),
    scale: () => this.lane.cluster.frame.clock.scale,
    onChange: () => this.notify(),
  });
  readonly #changed = new Emitter();
  #root: Lane | null = null;
  #unsubscribe: () => void = () => {};
  /** In the past: whether "Now" and a new branch play on. */
  #playsOn = false;
  /** The clock is paused only for `whileStill`. */
  #isHeld = false;
  #settlingCount = 0;
  #isSettling = $state(false);
  /** The steps that were asked for since another control was used. */
  #steps = { done: Promise.resolve(), count: 0 };
  #pendingBranch: { readonly done: Promise<void>; readonly signal: AbortSignal } | null = null;

  constructor(cluster: Cluster) {
    this.runs = new Runs(cluster, (lane) => this.#enter(lane));
    this.#enter(this.lane);
  }

  get state(): PlayerState {
    if (this.isPast) return this.#playhead.isMoving ? "replaying" : "rewound";
    if (!this.lane.cluster.frame.clock.paused) return "playing";
    return this.#isSettling ? "settling" : "paused";
  }

  /** Whether the visitor wants the run to play, even if it waits at the moment. */
  get isMeantToPlay(): boolean {
    return this.isPast ? this.#playsOn : this.#isHeld || this.state === "playing";
  }

  get lane(): Lane {
    return this.runs.lane;
  }

  get kind(): Cluster["kind"] {
    return this.lane.cluster.kind;
  }

  /** The playhead's time; null at the end of the recording. */
  get pastMs(): number | null {
    return this.#playhead.atMs;
  }

  /** The time of `frame` if that is of the past. It follows `pastMs` once that frame has been rebuilt. */
  get framePastMs(): number | null {
    return this.#playhead.frameMs;
  }

  get isPast(): boolean {
    return this.pastMs !== null;
  }

  get span(): PastSpan | null {
    const own = this.lane.cluster.span;
    const root = rootOf(this.lane).cluster.span;
    return own === null ? null : { fromMs: root?.fromMs ?? own.fromMs, toMs: own.toMs };
  }

  get archive(): readonly ClusterEvent[] {
    return this.lane.cluster.archive;
  }

  get frame(): ClusterFrame {
    return this.#playhead.frame ?? this.lane.cluster.frame;
  }

  now(): number {
    return this.#playhead.now() ?? this.lane.cluster.now();
  }

  /** Whether this run is on the stage, at its present. */
  isOnStage(lane: Lane): boolean {
    return this.lane === lane && !this.isPast;
  }

  subscribe(onFrame: (frame: ClusterFrame) => void): () => void {
    return this.#changed.on(() => onFrame(this.frame));
  }

  /** Leaves out the past, and a cluster that runs elsewhere, which reports too little to be checked or stored. */
  subscribeToPresent(onFrame: (frame: ClusterFrame) => void): () => void {
    return this.subscribe((frame) => runsHere(frame) && frame.past === undefined && onFrame(frame));
  }

  /** Hands the current frame to all subscribers. */
  notify(): void {
    this.#changed.emit();
  }

  // --- Controls

  /** Plays on from the playhead, and carries on live at the end of the recording. "auto" skips silences. */
  async play(): Promise<void> {
    this.#takeControl();
    this.#playsOn = true;
    if (!this.isPast) return this.resume();
    const endMs = this.span!.toMs;
    const skipTo = (ms: number) =>
      this.isAutoSpeed
        ? silenceEndMs(
          { stepsMs: timeLineOf(this.lane).stepsMs, endMs, calmScale: calmScale(this.frame) },
          ms,
        )
        : null;
    if (await this.#playhead.playTo(endMs, skipTo)) this.resume();
  }

  /** Plays the past up to a moment, and pauses there. */
  async playTo(ms: number): Promise<void> {
    this.#takeControl();
    if (this.isPast && await this.#playhead.playTo(ms)) await this.#playhead.seek(ms);
  }

  /** Skips the set-up before the first leader, unless an action came earlier or the run has nothing else. */
  async playFromStart(): Promise<void> {
    const firstLeaderMs = timeLineOf(this.lane).spans[0]?.fromMs ?? Infinity;
    const firstActionMs = this.archive.find(isAction)?.atMs ?? -Infinity;
    await this.seek(firstLeaderMs < firstActionMs ? Math.ceil(firstLeaderMs) : -Infinity);
    await this.play();
  }

  pause(): void {
    this.#takeControl();
    // If the exact moment cannot be rebuilt, the one before it stays on the stage.
    this.#stop().catch(() => {});
  }

  /** Pauses, and describes the latest step. */
  pauseOnStep(): void {
    this.pause();
    this.lastStep = "change";
  }

  /** Pauses at a moment, and describes its step. A recorded run is played up to a moment that is still ahead. */
  async pauseAt(ms: number, chapterId = this.chapterId): Promise<void> {
    this.chapterId = chapterId;
    this.#takeControl();
    const steps = this.#steps, { cluster } = this.lane;
    await this.#stop();
    if (this.#steps !== steps || this.span === null) return;
    this.lastStep = "change";
    if (ms < Math.floor(this.span.toMs)) return await this.#seek(ms);
    this.#leavePast();
    for (let beforeMs = -1; cluster.hasFuture && beforeMs < cluster.now() && cluster.now() < ms;) {
      beforeMs = cluster.now();
      await cluster.advance?.(ms);
    }
    this.notify();
  }

  /** The chapter of an action is the current one, even if the one that was opened has the same moment. */
  leaveChapter(): void {
    this.chapterId = null;
  }

  async toggle(): Promise<void> {
    if (this.state === "playing" || this.state === "replaying") this.pause();
    else await this.play();
  }

  /** Moves to the next or the previous visible change. With `isMajor`, to a notable one. */
  step(direction: 1 | -1, isMajor = false): Promise<void> {
    const steps = this.#steps;
    if (steps.count >= WAITING_STEPS_MAX) return steps.done;
    this.controlled.emit();
    steps.count += 1;
    const done = steps.done.then(() =>
      this.#step({ direction, isMajor, isWanted: () => this.#steps === steps })
    );
    steps.done = done.catch(() => {}).then(() => void (steps.count -= 1));
    return this.#settle(done);
  }

  /** Rejects with a plain sentence when the moment is not available. */
  async seek(ms: number): Promise<void> {
    this.#takeControl();
    await this.#seek(ms);
  }

  /** Jumps to the present, which plays on unless the visitor has paused. */
  goLive(): void {
    this.#takeControl();
    this.#leavePast();
  }

  /** Jumps to the present, and plays. */
  resume(): void {
    this.goLive();
    this.lastStep = null;
    this.lane.cluster.resumeClock();
  }

  /** Puts a run on the stage, at its present. */
  show(lane: Lane): void {
    if (!this.isOnStage(lane)) this.runs.show(lane);
  }

  /** @param scale virtual seconds per real second. */
  setSpeed(scale: number | "auto"): void {
    this.controlled.emit();
    this.isAutoSpeed = scale === "auto";
    this.#setScale(scale === "auto" ? calmScale(this.frame) : scale);
  }

  /** Lets the automatic speed follow what is happening. Call it with each frame. */
  adjustSpeed(
    history: { readonly operations: readonly AskedRequest[] },
    { isIntro = false, isStory = false } = {},
  ): void {
    const { frame } = this;
    if (!this.isAutoSpeed || !runsHere(frame)) return;
    const requests = frame.past ? requestsIn(frame) : history.operations;
    // A story leaves a write waiting on purpose, so the clock must not hurry to its timeout.
    const scale = this.pace.wish(frame, isStory ? [] : requests, this.now(), isIntro);
    if (scale !== null) this.#setScale(scale);
  }

  /**
   * Begins a branch, by default at the playhead. It plays unless the visitor has paused.
   * @param isExact the branch begins at this very moment, even if live members are past it, and is paused.
   */
  async branch(
    whenMs = this.now(),
    isExact = false,
    undo: Pick<BranchPoint, "from" | "undoes"> = {},
  ): Promise<void> {
    const { lane: { cluster }, frame: { members }, pastMs } = this;
    const isPaused = () => isExact || !this.isMeantToPlay;
    const atMs = isExact ? whenMs : Math.min(whenMs, cluster.span?.toMs ?? whenMs);
    this.#takeControl();
    if (this.#playhead.isMoving) this.#playhead.seek(whenMs).catch(() => {});
    const done: Promise<void> = this.whileStill(() =>
      this.runs.branch({ atMs, members, isExact, pastMs, ...undo, isPaused })
    )
      .finally(() => {
        if (this.#pendingBranch?.done === done) this.#pendingBranch = null;
      });
    this.#pendingBranch = { done, signal: this.runs.signal };
    await done;
  }

  /** Holds live members for the time of some work. A copy of running ones would have steps whose events it lacks. */
  async whileStill<T>(work: () => Promise<T>): Promise<T> {
    const { lane } = this;
    if (this.kind !== "live" || this.state !== "playing") return await work();
    this.#isHeld = true;
    lane.cluster.pauseClock();
    try {
      return await work();
    } finally {
      if (this.#isHeld && this.isOnStage(lane)) lane.cluster.resumeClock();
      this.#isHeld = false;
    }
  }

  /** The branch that is being made for the stage's current holder. */
  get branching(): Promise<void> | null {
    return this.#pendingBranch?.signal === this.runs.signal ? this.#pendingBranch.done : null;
  }

  /** A simulated copy of the run at this moment, which does not come on the stage. */
  async branchAt(ms: number): Promise<SimRun> {
    return await laneAt(this.lane, ms).cluster.branchAt(ms);
  }

  /** The cluster that actions apply to. An action in the past begins a branch first. */
  async present(): Promise<Cluster> {
    // A cluster that runs elsewhere has only its present.
    if (this.frame.reported) this.resume();
    if (this.pastMs !== null) this.#beginBranch();
    await this.branching;
    if (this.lastStep === "nothing") this.lastStep = "change";
    return this.lane.cluster;
  }

  /**
   * Concurrent actions share the pending branch, so cutting five links, or acting during an undo, creates
   * only one. They all wait for `branching`, which reports a failure and lets them go on in their order.
   */
  #beginBranch(atMs = this.now(), isExact = false): void {
    if (this.branching === null) this.branch(atMs, isExact).catch(() => {});
  }

  // --- Actions

  async act(command: ClusterCommand, press?: Press): Promise<void> {
    if (this.kind === "live" && needsSimulator(command)) this.#beginBranch();
    const cluster = await this.present();
    await cluster.act(command, press);
  }

  /**
   * Decides what happens to one message that is in flight, or just was: then a branch begins before its
   * arrival.
   */
  async steer(flight: Flight, fate: FrameFate, press?: Press): Promise<void> {
    const nowMs = this.now(), wasPlaying = this.isMeantToPlay;
    const isOnItsWay = flight.held === true || nowMs < flight.deliverAtMs;
    const branches = !isOnItsWay || this.pastMs !== null || this.kind === "live";
    if (branches) {
      // The record of a live cluster may have the message arrive a little earlier than the page expected.
      const middleMs = (flight.sentAtMs + flight.deliverAtMs) / 2;
      const flyingAtMs = Math.min(Math.max(nowMs, flight.sentAtMs), middleMs);
      this.#beginBranch(flight.held === true ? nowMs : flyingAtMs, true);
      await this.branching;
    }
    try {
      await this.lane.cluster.act(steering(flight, fate, this.lane.cluster.frame), press);
    } finally {
      if (branches && wasPlaying) this.lane.cluster.resumeClock();
    }
  }

  async request(at: string | null, request: ClientRequest): Promise<ClientResponse> {
    return await (await this.present()).request(at, request);
  }

  watch(...watched: Parameters<Cluster["watch"]>): () => void {
    return this.lane.cluster.watch(...watched);
  }

  /** A member's disk as it is now, whether or not the member runs. */
  async diskImage(name: string): Promise<DiskImage> {
    demandMember(this.frame, name);
    if (this.pastMs === null) return await this.lane.cluster.diskImage(name);
    const run = await this.branchAt(this.pastMs);
    return run.sim.member(run.sim.idOf(name)).disk.image();
  }

  // --- Internals

  /** Cancels the steps that are under way. */
  #takeControl(): void {
    this.#steps = { done: Promise.resolve(), count: 0 };
    this.controlled.emit();
  }

  async #stop(): Promise<void> {
    this.#playsOn = this.#isHeld = false;
    this.lane.cluster.pauseClock();
    if (this.#playhead.isMoving) await this.#playhead.seek(this.now());
    else if (!this.isPast && this.lane.cluster.drain) await this.#settle(this.lane.cluster.drain());
  }

  async #settle(work: Promise<void>): Promise<void> {
    this.#settlingCount += 1;
    this.#isSettling = true;
    await work.finally(() => this.#isSettling = --this.#settlingCount > 0);
  }

  async #step(
    { direction, isMajor, isWanted }: { direction: 1 | -1; isMajor: boolean; isWanted(): boolean },
  ): Promise<void> {
    if (isWanted()) await this.#stop();
    const { lane: { cluster }, span } = this;
    if (!isWanted() || span === null) return;
    // Our members act on whole milliseconds. An imported log has finer times.
    const [down, up] = cluster.advance ? [Math.floor, Math.ceil] : [Number, Number];
    const fromMs = down(this.now());
    const stepsSince = (ms: number) =>
      [...changesSince(cluster, ms)].filter((one) => !isMajor || isInteresting(one)).map(({ atMs }) =>
        up(atMs)
      );
    const nextMs = () => stepsSince(fromMs).findLast((ms) => ms > fromMs);
    if (direction === -1 || this.isPast) {
      const toMs = direction === 1 ? nextMs() ?? Infinity : stepsSince(span.fromMs).find((ms) => ms < fromMs);
      const hasMoved = direction === -1 || fromMs < down(span.toMs);
      if (toMs === undefined) return;
      this.lastStep = toMs === Infinity ? "nothing" : "change";
      if (toMs < down(span.toMs)) return await this.#seek(toMs);
      this.#leavePast();
      if (hasMoved) return;
    }
    const { electionTicks, tickMs } = timingOf(this.frame);
    const limitMs = fromMs + Math.ceil(STEP_TIMEOUTS_MAX * electionTicks * tickMs);
    for (let beforeMs = -1; isWanted() && !nextMs() && beforeMs < cluster.now() && cluster.now() < limitMs;) {
      beforeMs = cluster.now();
      await cluster.advance?.(limitMs);
    }
    if (!isWanted()) return;
    this.lastStep = nextMs() ? "change" : "nothing";
    this.notify();
  }

  async #seek(ms: number): Promise<void> {
    const { span, lane: { cluster } } = this;
    if (span === null) return;
    this.#playsOn = this.isMeantToPlay;
    cluster.pauseClock();
    if (!this.isPast) void cluster.drain?.();
    try {
      await this.#playhead.seek(Math.min(Math.max(ms, span.fromMs), span.toMs));
    } catch (error) {
      if (!this.isPast && this.#playsOn) cluster.resumeClock();
      throw error;
    }
  }

  #leavePast(): void {
    if (!this.isPast) return;
    this.#playhead.clear();
    if (this.#playsOn) this.lane.cluster.resumeClock();
    this.notify();
  }

  #setScale(scale: number): void {
    const before = this.lane.cluster.frame.clock.scale;
    this.lane.cluster.speed(scale);
    if (this.lane.cluster.frame.clock.scale !== before) this.#playhead.refresh();
  }

  #enter(lane: Lane): void {
    this.#unsubscribe();
    this.#playhead.clear();
    this.#steps = { done: Promise.resolve(), count: 0 };
    if (lane.parent === null) this.lastStep = null;
    // Only a new cluster keeps a starting speed of its own until its first leader.
    if (lane.cluster.archive.length === 0) this.pace.reset();
    this.#unsubscribe = lane.cluster.subscribe(() => this.isPast || this.notify());
    this.entered.emit(lane);
    const isOtherRoot = rootOf(lane) !== this.#root;
    this.#root = rootOf(lane);
    if (isOtherRoot) this.rootChanged.emit(this.#root);
    this.notify();
  }
}

function runsHere({ members, reported }: ClusterFrame): boolean {
  return members.length > 0 && reported === undefined;
}
