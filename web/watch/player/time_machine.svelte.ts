// Several runs on one page: the live cluster, branches of it, and runs opened from links. The page draws the
// run on the stage and acts on it as if it were the only one. Looking at the past puts a moment of it on the
// stage. An action there begins a branch in the simulator, and the original run stays as it was.
//
// While the stage shows the past, the cluster's clock is paused; it continues when the visitor returns to the
// present. Otherwise the visitor would have to follow a running present at the same time.

import type { DiskImage } from "#core/base/disk.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import {
  type ClusterCommand,
  type FrameFate,
  needsSimulator,
  type TimedAction,
} from "#core/cluster/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame.ts";
import type { Press } from "#core/cluster/operator_event.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { Cluster, FirstDisks, PastSpan } from "#workers/browser/cluster.ts";
import { Failure } from "#core/base/reason.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { abortable } from "#web/kit/abortable.ts";

/**
 * The owner of a cluster that the page did not start itself: a lesson. It replaces and branches its cluster.
 */
export interface StageOwner {
  /** Called when the visitor asks for another cluster in its place. */
  startOver(plan: ClusterPlan): void;
  /**
   * Makes a cluster for a branch.
   * @param run the state at the moment where the branch leaves `parent`.
   */
  carry(run: SimRun, parent: Cluster): Cluster;
}

/**
 * One run. A live cluster that starts over gets a new lane, so that data stored by lane never belongs to
 * another run.
 */
export interface Lane {
  readonly id: number;
  /** Its name in `flotilla.run()`: "A", "B", "C" … The page numbers its runs, because sites have letters. */
  readonly letter: string;
  readonly cluster: Cluster;
  readonly stageOwner: StageOwner | null;
  /** The lane it branched from, and when; null for a lane that is not a branch. */
  readonly parent: Lane | null;
  readonly branchedAtMs: number;
  /** Where its own record begins: near `branchedAtMs`, on one of the simulator's whole milliseconds. */
  readonly startMs: number;
}

/** Tolerance in virtual milliseconds for finding a message on a branch, which rounds the time of arrival. */
const LANDS_WITHIN_MS = 1.5;
/**
 * Beyond this many lanes, the oldest is closed, preferably one without branches. The first lane stays.
 * A closed lane remains the `parent` of its branches, because it holds their past.
 */
const LANE_COUNT_MAX = 6;

export class TimeMachine implements Cluster {
  lanes: readonly Lane[] = $state.raw([]);
  lane: Lane = $state.raw(null as unknown as Lane);
  /** Virtual time of the past moment on the stage; null for the present. */
  lookingAtMs: number | null = $state(null);
  /** Called when another lane has come on the stage, before subscribers receive its first frame. */
  onEnter: (lane: Lane) => void = () => {};
  /** Called when the own cluster has started over. Another page may have the stage by then. */
  onRenew: (cluster: Cluster) => void = (cluster) => this.adopt(cluster);
  /** The lane that is shown beside the one on the stage. */
  beside: Lane | null = $state.raw(null);
  /** Aborted when the stage gets a new owner, which cancels pending branches. */
  signal: AbortSignal = new AbortController().signal;

  /** Paused runs of a page that the visitor may return to. */
  #parked: readonly Lane[] = [];
  readonly #subscribers = new Set<(frame: ClusterFrame) => void>();
  #unsubscribe: () => void = () => {};
  #past: ClusterFrame | null = null;
  /** Seeks can finish out of order: only the result of the newest is shown. */
  #seekNumber = 0;
  #ranBefore = false;
  /** Aborted when the own cluster is replaced, which cancels pending branches. */
  #generation = new AbortController();
  #pendingBranch: { readonly done: Promise<void>; readonly signal: AbortSignal } | null = null;

  constructor(cluster: Cluster) {
    this.#enter(this.#add(cluster));
  }

  get kind(): "live" | "run" {
    return this.lane.cluster.kind;
  }

  /** The owner of the root of the current run. It also applies to branches that the owner did not create. */
  get stageOwner(): StageOwner | null {
    return rootOf(this.lane).stageOwner;
  }

  get span(): PastSpan | null {
    const own = this.lane.cluster.span;
    const root = rootOf(this.lane).cluster.span;
    return own === null ? null : { fromMs: root?.fromMs ?? own.fromMs, toMs: own.toMs };
  }

  get archive(): readonly ClusterEvent[] {
    return this.lane.cluster.archive;
  }

  actionsSince(ms: number): Promise<readonly TimedAction[]> {
    return this.lane.cluster.actionsSince(ms);
  }

  get frame(): ClusterFrame {
    return this.#past ?? this.lane.cluster.frame;
  }

  now(): number {
    return this.lookingAtMs ?? this.lane.cluster.now();
  }

  subscribe(onFrame: (frame: ClusterFrame) => void): () => void {
    this.#subscribers.add(onFrame);
    return () => this.#subscribers.delete(onFrame);
  }

  close(): void {
    for (const { cluster } of this.lanes) cluster.close();
  }

  // --- Time

  /**
   * Puts a moment of the past on the stage. Rejects with a plain sentence when that moment is not available.
   */
  async lookAt(ms: number): Promise<void> {
    const { span } = this;
    if (span === null) return;
    const atMs = Math.min(Math.max(ms, span.fromMs), span.toMs);
    if (this.lookingAtMs === null) {
      this.#ranBefore = !this.lane.cluster.frame.clock.paused;
      this.lane.cluster.pauseClock();
    }
    this.lookingAtMs = atMs;
    const seek = ++this.#seekNumber;
    let frame: ClusterFrame;
    try {
      frame = await this.frameAt(atMs);
    } catch (error) {
      if (seek === this.#seekNumber) this.#revertSeek();
      throw error;
    }
    if (seek !== this.#seekNumber) return;
    this.#past = frame;
    this.#notify();
  }

  /** After a failed seek, returns the playhead to the moment that is still shown. */
  #revertSeek(): void {
    if (this.#past?.past === undefined) this.lookNow();
    else this.lookingAtMs = this.#past.past.atMs;
  }

  /** Returns to the present. The clock continues if it was running before. */
  lookNow(): void {
    if (this.lookingAtMs === null) return;
    this.#seekNumber += 1;
    this.lookingAtMs = null;
    this.#past = null;
    if (this.#ranBefore) this.lane.cluster.resumeClock();
    this.#notify();
  }

  async frameAt(ms: number): Promise<ClusterFrame> {
    return await frameOf(this.lane, ms);
  }

  async branchAt(ms: number): Promise<SimRun> {
    return await laneAt(this.lane, ms).cluster.branchAt(ms);
  }

  /**
   * Branches from the run on the stage. The new branch takes the stage.
   * @param whenMs by default the moment shown, which may be the present.
   * @param isExact the branch begins at this very moment, even if live members are past it, and its clock is
   * paused.
   */
  async branch(whenMs = this.now(), isExact = false): Promise<void> {
    const done: Promise<void> = this.#makeBranch(whenMs, isExact).finally(() => {
      if (this.#pendingBranch?.done === done) this.#pendingBranch = null;
    });
    this.#pendingBranch = { done, signal: this.signal };
    await done;
  }

  /** The branch that is being made for the stage's current holder. */
  get branching(): Promise<void> | null {
    return this.#pendingBranch?.signal === this.signal ? this.#pendingBranch.done : null;
  }

  async #makeBranch(whenMs: number, isExact: boolean): Promise<void> {
    const parent = laneAt(this.lane, whenMs);
    const atMs = isExact ? whenMs : Math.min(whenMs, this.lane.cluster.span?.toMs ?? whenMs);
    const scale = this.lane.cluster.frame.clock.scale;
    const { members } = this.frame;
    // The present of a live cluster includes what its workers did ahead of the page's clock.
    const isPresent = !isExact && this.lookingAtMs === null && atMs > parent.cluster.now() - 1;
    // Do not await the import first, or a running cluster would move past `atMs` in the meantime.
    const [run, { SimCluster }] = await abortable(
      abortable(
        Promise.all([parent.cluster.branchAt(atMs, isExact), import("./run_modules.ts")]),
        this.#generation.signal,
      ),
      this.signal,
    );
    // Another branch may have taken the stage meanwhile, and must not run on unseen.
    for (const { cluster } of [parent, this.lane]) cluster.pauseClock();
    const startMs = run.nowMs;
    const before = eventsBefore(run, parent, isPresent ? Infinity : atMs);
    const cluster = parent.stageOwner?.carry(run, parent.cluster) ??
      new SimCluster((listener) => run.branch(listener), before, members);
    cluster.speed(scale);
    if (isExact) cluster.pauseClock();
    this.#enter(this.#add(cluster, { stageOwner: parent.stageOwner, parent, branchedAtMs: atMs, startMs }));
  }

  /** Opens a scripted continuation of the current moment as a branch, ready to play. */
  async openFuture(run: SimRun): Promise<void> {
    const parent = laneAt(this.lane, this.now());
    const { members, clock: { scale } } = this.frame;
    const { SimCluster } = await abortable(import("./run_modules.ts"), this.signal);
    this.lane.cluster.pauseClock();
    const before = eventsBefore(run, parent, run.nowMs);
    const cluster = new SimCluster((listener) => run.copy(listener), before, members);
    cluster.speed(scale);
    this.#enter(this.#add(cluster, { parent, branchedAtMs: run.nowMs, startMs: run.nowMs }));
  }

  /** Puts another run on the stage and pauses the previous one. */
  show(lane: Lane): void {
    if (lane === this.lane && this.lookingAtMs === null) return;
    this.lane.cluster.pauseClock();
    this.#enter(lane);
  }

  /** Gives the first lane a new cluster. It waits, paused, while another run is on the stage. */
  adopt(cluster: Cluster): Lane {
    const first = this.lanes[0]!;
    const next = { ...first, cluster };
    this.lanes = this.lanes.with(0, next);
    if (this.lane === first) this.#enter(next);
    else cluster.pauseClock();
    return next;
  }

  /** Closes a run that is no longer needed, unless it is on the stage or has branches. */
  drop(gone: Lane): void {
    const isNeeded = gone === this.lane || gone.id === 0 ||
      this.lanes.some((lane) => openParentOf(lane, this.lanes) === gone);
    if (isNeeded || !this.lanes.includes(gone)) return;
    if (this.beside === gone) this.beside = null;
    this.lanes = this.lanes.filter((lane) => lane !== gone);
    gone.cluster.close();
  }

  /** Sets runs aside that are not on the stage, and closes those that were set aside before. */
  park(lanes: readonly Lane[]): void {
    for (const { cluster } of this.#parked) cluster.close();
    this.#parked = lanes;
    this.lanes = this.lanes.filter((lane) => !lanes.includes(lane));
  }

  /** Brings the parked runs back, with `lane` on the stage. */
  unpark(lane: Lane): void {
    this.lanes = [...this.lanes, ...this.#parked];
    this.#parked = [];
    this.show(lane);
    this.#evict(lane);
  }

  /** Puts a cluster on the stage, on a new lane. Pages call `StageHandle.open` instead. */
  host(cluster: Cluster, stageOwner: StageOwner | null): Lane {
    this.lane.cluster.pauseClock();
    const lane = this.#add(cluster, { stageOwner });
    this.#enter(lane);
    return lane;
  }

  /** Whether this run is on the stage, at its present. */
  isOnStage(lane: Lane): boolean {
    return this.lane === lane && this.lookingAtMs === null;
  }

  /**
   * Whether this moment of a run is in the past of the run on the stage: in the run itself, or before it
   * branched off.
   */
  isBehind({ lane, atMs }: { readonly lane: Lane; readonly atMs: number }): boolean {
    let untilMs = Infinity;
    for (let own: Lane | null = this.lane; own !== null; own = own.parent) {
      if (own === lane) return atMs <= untilMs;
      untilMs = own.branchedAtMs;
    }
    return false;
  }

  #add(cluster: Cluster, of: Partial<Omit<Lane, "id" | "letter" | "cluster">> = {}): Lane {
    const id = Math.max(-1, ...[...this.lanes, ...this.#parked].map(({ id }) => id)) + 1;
    const letter = String.fromCharCode(65 + id % 26);
    const lane = { id, letter, cluster, stageOwner: null, parent: null, branchedAtMs: 0, startMs: 0, ...of };
    this.lanes = [...this.lanes, lane];
    this.#evict(lane);
    return lane;
  }

  /** @param next is about to take the stage. */
  #evict(next: Lane): void {
    const hasBranches = (lane: Lane) => this.lanes.some((other) => openParentOf(other, this.lanes) === lane);
    while (this.lanes.length > LANE_COUNT_MAX) {
      const hidden = this.lanes.filter((lane) =>
        lane.id !== 0 && ![next, this.lane, this.beside].includes(lane)
      );
      const gone = hidden.find((lane) => !hasBranches(lane)) ?? hidden.find(({ parent }) => parent !== null);
      if (gone === undefined) return;
      this.lanes = this.lanes.filter((lane) => lane !== gone);
      gone.cluster.close();
    }
  }

  #enter(lane: Lane): void {
    this.#unsubscribe();
    this.#seekNumber += 1;
    this.lookingAtMs = null;
    this.#past = null;
    this.lane = lane;
    if (this.beside === lane) this.beside = null;
    this.#unsubscribe = lane.cluster.subscribe(() => {
      if (this.#past === null && this.lookingAtMs === null) this.#notify();
    });
    this.onEnter(lane);
    this.#notify();
  }

  #notify(): void {
    const { frame } = this;
    for (const onFrame of this.#subscribers) onFrame(frame);
  }

  /** The cluster that actions apply to. An action in the past begins a branch first. */
  async present(): Promise<Cluster> {
    if (this.lookingAtMs !== null) await this.#branchOnce();
    await this.branching;
    return this.lane.cluster;
  }

  /**
   * Concurrent actions share the pending branch, so cutting five links, or acting during an undo, creates
   * only one.
   */
  async #branchOnce(atMs = this.now(), isExact = false): Promise<void> {
    await (this.branching ?? this.branch(atMs, isExact));
  }

  // --- Actions

  async act(command: ClusterCommand, press?: Press): Promise<void> {
    await this.#branchIfSimulatorOnly(command);
    const cluster = await this.present();
    await cluster.act(command, press);
  }

  /**
   * Commands that need the simulator begin a branch at the present moment, because workers cannot carry them
   * out.
   */
  async #branchIfSimulatorOnly(command: ClusterCommand): Promise<void> {
    if (this.lookingAtMs === null && this.kind === "live" && needsSimulator(command)) {
      await this.#branchOnce();
    }
  }

  /**
   * Decides what happens to one message that is in flight, or just was: then a branch begins before its
   * arrival.
   */
  async steer(flight: Flight, fate: FrameFate): Promise<void> {
    const nowMs = this.now();
    const isOnItsWay = flight.held === true || nowMs < flight.deliverAtMs;
    const branches = !isOnItsWay || this.lookingAtMs !== null || this.kind === "live";
    if (branches) {
      // The record of a live cluster may have the message arrive a little earlier than the page expected.
      const middleMs = (flight.sentAtMs + flight.deliverAtMs) / 2;
      const flyingAtMs = Math.min(Math.max(nowMs, flight.sentAtMs), middleMs);
      await this.#branchOnce(flight.held === true ? nowMs : flyingAtMs, true);
    }
    try {
      await this.#steerHere(flight, fate);
    } finally {
      if (branches) this.lane.cluster.resumeClock();
    }
  }

  async #steerHere(flight: Flight, fate: FrameFate): Promise<void> {
    // The branch numbers its messages anew, so the message is found by sender, receiver, kind and time of
    // arrival.
    const same = this.lane.cluster.frame.flights.find((other) =>
      other.messageId === flight.messageId ||
      (other.from === flight.from && other.to === flight.to && other.kind === flight.kind &&
        Math.abs(other.deliverAtMs - flight.deliverAtMs) <= LANDS_WITHIN_MS)
    );
    const order = Number(same?.messageId.split("/").at(-1));
    if (same === undefined || !Number.isInteger(order)) {
      throw new Failure(REASONS.messageGone());
    }
    await this.lane.cluster.act({ kind: "frame", order, from: same.from, to: same.to, fate });
  }

  async request(at: string | null, request: ClientRequest, quiet?: boolean): Promise<ClientResponse> {
    return await (await this.present()).request(at, request, quiet);
  }

  watch(...watched: Parameters<Cluster["watch"]>): () => void {
    return this.lane.cluster.watch(...watched);
  }

  async diskImage(name: string): Promise<DiskImage> {
    if (this.lookingAtMs === null) return await this.lane.cluster.diskImage(name);
    const run = await this.branchAt(this.lookingAtMs);
    return run.sim.member(run.sim.idOf(name)).disk.image();
  }

  speed(scale: number): void {
    this.lane.cluster.speed(scale);
  }

  pauseClock(): void {
    this.lane.cluster.pauseClock();
  }

  /** In the past: returns to the present and lets it run. */
  resumeClock(): void {
    if (this.lookingAtMs !== null) {
      this.#ranBefore = true;
      return this.lookNow();
    }
    this.lane.cluster.resumeClock();
  }

  async startOver(plan: ClusterPlan, disks?: FirstDisks): Promise<void> {
    await this.#renew((first) => first.startOver(plan, disks));
  }

  get canTakeBack(): boolean {
    return this.lanes[0]!.cluster.canTakeBack ?? false;
  }

  async takeBack(): Promise<void> {
    await this.#renew(async (first) => await first.takeBack?.());
  }

  /**
   * Replaces the page's own cluster. All other lanes are closed, because they belong to the old cluster, and
   * the new cluster gets a new lane.
   */
  async #renew(begin: (first: Cluster) => Promise<void>): Promise<void> {
    this.lookNow();
    const first = this.lanes[0]!;
    this.#closeLanes(this.lanes.slice(1));
    await begin(first.cluster);
    first.cluster.resumeClock();
    this.onRenew(first.cluster);
  }

  /** Called when the own cluster has started over by itself. Its branches go, and other pages' runs stay. */
  ownWasReplaced(): void {
    const first = this.lanes[0]!;
    this.#closeLanes(this.lanes.filter((lane) => lane !== first && rootOf(lane) === first));
    this.onRenew(first.cluster);
  }

  #closeLanes(gone: readonly Lane[]): void {
    this.#generation.abort();
    this.#generation = new AbortController();
    for (const { cluster } of gone) cluster.close();
    this.lanes = this.lanes.filter((lane) => !gone.includes(lane));
    this.beside = null;
    if (gone.includes(this.lane)) this.#enter(this.lanes[0]!);
  }
}

/** The events that a branch inherits. One that arrived after the fork has a number that the branch will use. */
function eventsBefore(run: SimRun, parent: Lane, untilMs: number): readonly ClusterEvent[] {
  return parent.cluster.archive.filter(({ atMs, number }) => atMs <= untilMs && number <= run.eventNumber);
}

/** The run that a lane originally branched from. */
export function rootOf(lane: Lane): Lane {
  return lane.parent === null ? lane : rootOf(lane.parent);
}

/** The nearest run that a lane descends from, among those that are still open. */
export function openParentOf({ parent }: Lane, open: readonly Lane[]): Lane | null {
  return parent === null || open.includes(parent) ? parent : openParentOf(parent, open);
}

/** The lane that has recorded a moment: a branch has no record of the time before it began. */
function laneAt(lane: Lane, ms: number): Lane {
  return lane.parent !== null && ms < lane.startMs ? laneAt(lane.parent, ms) : lane;
}

export async function frameOf(lane: Lane, ms: number): Promise<ClusterFrame> {
  return await laneAt(lane, ms).cluster.frameAt(ms);
}
