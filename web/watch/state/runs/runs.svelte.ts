// The runs of one page: the live cluster, branches of it, and runs opened from links. One of them is on the
// stage, and another may be shown beside it. visitor_work.ts determines which may be closed.

import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { Cluster, FirstDisks } from "#workers/browser/cluster.ts";
import { abortable } from "#web/base/abortable.ts";
import {
  type Lane,
  laneAt,
  openParentOf,
  OWN_ADDRESS,
  rootOf,
  type StageOwner,
} from "#web/watch/model/lane.ts";
import type { Divergence, divergenceOf } from "./divergence.ts";
import { holdsWork, pressesOf, slotOf, surplusLane } from "./visitor_work.ts";
import { Emitter } from "../emitter.ts";

export interface BranchPoint extends Pick<ClusterFrame, "members"> {
  readonly atMs: number;
  /** The branch begins at this very moment, even if live members are past it. */
  readonly isExact: boolean;
  /** The state to begin with, if the moment alone does not say it. */
  readonly from?: SimRun | undefined;
  /** The playhead of the run on the stage. */
  readonly pastMs: number | null;
  /** The press that the branch undoes, if it is an undo. */
  readonly undoes?: number | undefined;
  /** Asked when the branch is ready, since the visitor can pause meanwhile. */
  isPaused(): boolean;
}

interface FormerRuns {
  readonly own: Lane;
  /** Its branches, and the runs that were opened beside it. */
  readonly others: readonly Lane[];
  /** The one that was on the stage, and the `signal` of that time. */
  readonly shown: Lane;
  readonly signal: AbortSignal;
}

export class Runs {
  lanes: readonly Lane[] = $state.raw([]);
  lane: Lane = $state.raw(null as unknown as Lane);
  /** The first lane has a new cluster. Another page may have the stage by then. */
  readonly ownReplaced = new Emitter<Lane>();
  /** The lane that is shown beside the one on the stage. */
  beside: Lane | null = $state.raw(null);
  /** That lane runs another implementation. It differs at once, so there is no point of divergence. */
  besideIsOther = $state(false);
  /** The first event in which the two differ. */
  divergence: Divergence | null = $state.raw(null);
  /** Aborted when the stage gets a new owner, which cancels pending branches. */
  signal: AbortSignal = new AbortController().signal;

  /** The presses that the visitor has undone, and has not returned to since. */
  readonly undone = new Set<number>();
  /** A run with the visitor's work has been closed to make room. */
  readonly evicted = new Emitter<Lane>();

  /** Paused runs of a page that the visitor may return to. */
  #parked: readonly Lane[] = [];
  /** The runs that starting over has replaced. They wait, paused, for as long as that can be undone. */
  #former: FormerRuns | null = null;
  readonly #onEnter: (lane: Lane) => void;
  /** Aborted when the own cluster is replaced, which cancels pending branches. */
  #generation = new AbortController();

  constructor(cluster: Cluster, onEnter: (lane: Lane) => void) {
    this.lane = this.#add(cluster, { address: OWN_ADDRESS });
    this.#onEnter = onEnter;
  }

  /** The owner of the root of the current run. It also applies to branches that the owner did not create. */
  get stageOwner(): StageOwner | null {
    return rootOf(this.lane).stageOwner;
  }

  handTo(signal: AbortSignal): void {
    this.signal = signal;
  }

  compare(lane: Lane | null, isOther = false): void {
    this.beside = lane;
    this.besideIsOther = lane !== null && isOther;
    this.divergence = null;
  }

  /** @param find comes with the view of the comparison, which loads on demand. */
  findDivergence(find: typeof divergenceOf): void {
    if (this.beside === null || this.besideIsOther) return;
    this.divergence ??= find(this.lane.cluster, this.beside.cluster);
  }

  /** Branches from the run on the stage. The branch takes the stage. */
  async branch({ atMs, members, isExact, from, pastMs, undoes, isPaused }: BranchPoint): Promise<void> {
    const left = undoes === undefined ? { lane: this.lane, pastMs } : this.lane.left;
    const parent = laneAt(this.lane, atMs);
    const { scale } = this.lane.cluster.frame.clock;
    // Do not await the import first, or a running cluster would move past `atMs` in the meantime.
    const [run, { SimulatedCluster, inheritedEvents }] = await abortable(
      abortable(
        Promise.all([from ?? parent.cluster.branchAt(atMs, isExact), import("./run_modules.ts")]),
        this.#generation.signal,
      ),
      this.signal,
    );
    const pauses = isPaused();
    // Another branch may have taken the stage meanwhile, and must not run on unseen.
    for (const { cluster } of [parent, this.lane]) cluster.pauseClock();
    const startMs = run.nowMs;
    const before = inheritedEvents(run, parent.cluster, Math.max(atMs, startMs));
    const cluster = parent.stageOwner?.carry(run, parent.cluster) ??
      new SimulatedCluster((listener) => run.branch(listener), before, members);
    cluster.speed(scale);
    if (pauses) cluster.pauseClock();
    if (undoes !== undefined) this.undone.add(undoes);
    const { stageOwner, address } = parent;
    this.#enter(this.#add(cluster, { stageOwner, address, parent, left, branchedAtMs: atMs, startMs }));
  }

  /** Opens a scripted continuation of the current moment as a branch, ready to play. */
  async openFuture(run: SimRun, { members, past, clock: { scale } }: ClusterFrame): Promise<void> {
    const parent = laneAt(this.lane, run.nowMs);
    const { SimulatedCluster, inheritedEvents } = await abortable(import("./run_modules.ts"), this.signal);
    this.lane.cluster.pauseClock();
    const before = inheritedEvents(run, parent.cluster, run.nowMs);
    const cluster = new SimulatedCluster((listener) => run.copy(listener), before, members);
    cluster.speed(scale);
    const left = { lane: this.lane, pastMs: past?.atMs ?? null };
    const place = { address: parent.address, parent, left, branchedAtMs: run.nowMs, startMs: run.nowMs };
    this.#enter(this.#add(cluster, place));
  }

  /** Puts another run on the stage and pauses the previous one. */
  show(lane: Lane): void {
    this.lane.cluster.pauseClock();
    for (const press of pressesOf(lane)) this.undone.delete(press);
    this.#enter(lane);
  }

  /** Undoes a branch's only action: restores the previous run, and closes the branch. */
  returnTo(left: Lane, undonePress: number): void {
    const branch = this.lane;
    this.undone.add(undonePress);
    this.show(left);
    this.drop(branch);
  }

  /**
   * Gives the first lane a new cluster. It waits, paused, while another run is on the stage.
   * @param next the lane that this cluster had before, if it is coming back.
   */
  replaceOwn(cluster: Cluster, next: Lane = { ...this.lanes[0]!, cluster }): void {
    const first = this.lanes[0]!;
    this.lanes = this.lanes.with(0, next);
    if (this.lane === first) this.#enter(next);
    else cluster.pauseClock();
    this.ownReplaced.emit(next);
  }

  /** Closes a run that is no longer needed, unless it is on the stage, has branches or holds the visitor's work. */
  drop(gone: Lane): void {
    const isNeeded = gone === this.lane || gone.id === 0 || holdsWork(gone, this) ||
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
  }

  /** Puts a cluster on the stage, on a new lane. Pages call `StageHandle.open` instead. */
  open(cluster: Cluster, holder: Pick<Lane, "stageOwner" | "address">): Lane {
    this.lane.cluster.pauseClock();
    const lane = this.#add(cluster, holder);
    this.#enter(lane);
    return lane;
  }

  #add(cluster: Cluster, of: Partial<Omit<Lane, "id" | "letter" | "cluster">> = {}): Lane {
    // Branches of the own cluster are closed before the former lanes return, so they can reuse those IDs.
    const isOwnBranch = of.parent != null && rootOf(of.parent).id === 0;
    const former = isOwnBranch ? [] : this.#former?.others ?? [];
    const id = Math.max(-1, ...[...this.lanes, ...this.#parked, ...former].map(({ id }) => id)) + 1;
    const letter = String.fromCharCode(65 + id % 26);
    const unbranched = { parent: null, left: null, branchedAtMs: 0, startMs: 0 };
    const lane = { id, letter, cluster, stageOwner: null, address: null, ...unbranched, ...of };
    this.lanes = [...this.lanes, lane];
    return lane;
  }

  #evict(): void {
    for (let gone = surplusLane(this); gone !== null; gone = surplusLane(this)) {
      if (holdsWork(gone, this)) this.evicted.emit(gone);
      this.lanes = this.lanes.filter((lane) => lane !== gone);
      gone.cluster.close();
    }
  }

  #enter(lane: Lane): void {
    this.lane = lane;
    if (this.beside === lane) this.beside = null;
    this.#evict();
    this.divergence = null;
    this.#onEnter(lane);
  }

  /**
   * Replaces the page's own cluster, which gets a new lane. The other lanes close with the old one, apart from
   * links that are not on the stage.
   */
  async startOver(plan: ClusterPlan, disks?: FirstDisks): Promise<void> {
    const { lane: shown, signal } = this;
    const { cluster } = this.lanes[0]!;
    const others = this.#lanesToReplace;
    this.#removeLanes(others);
    try {
      await cluster.startOver(plan, disks);
    } catch (error) {
      this.#bringBack({ own: this.lanes[0]!, others, shown, signal });
      throw error;
    }
    this.#closeFormer();
    this.#former = { own: this.lanes[0]!, others, shown, signal };
    if (!this.canTakeBack) this.#closeFormer();
    cluster.resumeClock();
    this.replaceOwn(cluster);
  }

  get #lanesToReplace(): readonly Lane[] {
    return this.lanes.slice(1).filter((lane) =>
      slotOf(lane) !== "link" || rootOf(lane) === rootOf(this.lane)
    );
  }

  get canTakeBack(): boolean {
    return this.lanes[0]!.cluster.canTakeBack ?? false;
  }

  /** Whether `takeBack` would close a run in which the visitor has worked since. */
  get hasWorkSinceStartOver(): boolean {
    return [this.lanes[0]!, ...this.#lanesToReplace].some((lane) =>
      pressesOf(lane).some((press) => !this.undone.has(press))
    );
  }

  /** Undoes `startOver`: the old cluster and its lanes return, with all their chapters. */
  async takeBack(): Promise<void> {
    const { cluster } = this.lanes[0]!;
    this.#closeLanes(this.#lanesToReplace);
    await cluster.takeBack?.();
    const former = this.#former;
    this.#former = null;
    cluster.resumeClock();
    this.replaceOwn(cluster, former?.own);
    if (former !== null) this.#bringBack(former);
  }

  /** Called when the own cluster has started over by itself. Its branches go, and other pages' runs stay. */
  ownWasReplaced(): void {
    const first = this.lanes[0]!;
    this.#closeFormer();
    this.#closeLanes(this.lanes.filter((lane) => lane !== first && rootOf(lane) === first));
    this.replaceOwn(first.cluster);
  }

  #bringBack({ own, others, shown, signal }: FormerRuns): void {
    // Outside Watch, a run that a page has opened closes when that page releases the stage.
    const kept = others.filter((lane) =>
      rootOf(lane).id === 0 ? rootOf(lane) === own : lane.address !== null || signal === this.signal
    );
    for (const lane of others) if (!kept.includes(lane)) lane.cluster.close();
    this.lanes = [...this.lanes, ...kept];
    if (this.lane !== own || !kept.includes(shown)) return;
    this.show(shown);
    shown.cluster.resumeClock();
  }

  #closeFormer(): void {
    for (const { cluster } of this.#former?.others ?? []) cluster.close();
    this.#former = null;
  }

  #closeLanes(gone: readonly Lane[]): void {
    this.#removeLanes(gone);
    for (const { cluster } of gone) cluster.close();
  }

  #removeLanes(gone: readonly Lane[]): void {
    this.#generation.abort();
    this.#generation = new AbortController();
    for (const { cluster } of gone) cluster.pauseClock();
    this.lanes = this.lanes.filter((lane) => !gone.includes(lane));
    this.beside = null;
    if (gone.includes(this.lane)) this.#enter(this.lanes[0]!);
  }
}
