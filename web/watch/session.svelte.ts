// Connects the parts of Watch to the cluster on the stage, and hands them its frames.
//
// The stage begins vacant. A page acquires it (`Stage`), or calls `startOwnCluster`.

import { createContext, untrack } from "svelte";
import type { DiskImage } from "#core/base/disk.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { Cluster, FirstDisks } from "#workers/browser/cluster.ts";
import type { ClockRecord, ClusterFrame, HostedMember } from "#core/cluster/frame.ts";
import { changedPlan, type ClusterPlan } from "#core/cluster/plan.ts";
import { keepEqual } from "#workers/browser/keep_equal.ts";
import { Questions } from "./what_if/questions.svelte.ts";
import { nextSpeed } from "./player/time_track.ts";
import { AutoPace, calmScale } from "./player/auto_pace.ts";
import { Drawers } from "./drawers/drawers.svelte.ts";
import { FirstRun } from "./intro/first_run.svelte.ts";
import { NewestWrite } from "./stage/newest_write.svelte.ts";
import type { ClientRequests } from "./clients/client_requests.svelte.ts";
import { KeyClient } from "./clients/key_client.svelte.ts";
import { Operator } from "./actions/operator.svelte.ts";
import { Proxy } from "./clients/proxy.svelte.ts";
import { type Connectivity, demandMember, leaderOf, timingOf } from "#core/cluster/reading.ts";
import { reportHostFailure, reportSimulated } from "./hosting_notices.ts";
import type { OwnCluster } from "./own_cluster.ts";
import type { Page } from "../app/page.svelte.ts";
import { NoCluster } from "./player/shown_cluster.ts";
import { type Topology, topologyOf } from "./topology.ts";
import { Ticker } from "./stage/ticker.ts";
import { TimeLine } from "./player/time_line.svelte.ts";
import { type Lane, rootOf, TimeMachine } from "./player/time_machine.svelte.ts";
import { TimeTravel } from "./player/time_travel.svelte.ts";
import { FrameSchedule } from "./frame_schedule.ts";
import { Stage } from "./stage/stage.svelte.ts";
import type { Scope } from "../app/router.svelte.ts";
import { hashOf } from "../app/router.ts";
import type { Story } from "./story/story.ts";
import { Panels, setPanels } from "./panels.svelte.ts";
import { Selection, setSelection } from "./selection.svelte.ts";

/** Starts the visitor's own cluster. */
export type OpenCluster = (onDisksDeleted: () => void) => Promise<OwnCluster>;

/** Above this speed messages are too fast to follow, so links become thicker instead. */
const FLIGHT_SCALE_MAX = 1 / 9;
/**
 * How deep the comparison of two frames goes to reach a member's fields. A member's view is replaced as a
 * whole or kept.
 */
const MEMBER_DEPTH = 3;
/** Number of one-pixel steps of a timer's hand in an election timeout, which is half a turn. */
const HAND_STEPS = 135;
/** Real milliseconds between two pictures of a clock that is too fast to follow. */
const FAST_FRAME_MS = 100;
const FIRST_LEADER_MS_MAX = 20_000;

/** Client requests that remove something, and therefore get an undo point. */
const DESTRUCTIVE_REQUESTS: ReadonlySet<ClientRequest["kind"]> = new Set([
  "deleteRange",
  "compact",
  "leaseRevoke",
  "memberRemove",
]);

export class Session {
  readonly page: Page;
  timeLine: TimeLine = $state.raw(new TimeLine());
  readonly time: TimeTravel;
  readonly stage: Stage;
  readonly selection: Selection = new Selection(this);
  readonly panels: Panels = new Panels(this);
  /** All actions on the cluster. */
  readonly operator: Operator;
  /** Puts and gets of this page for the run on the stage. Late responses from another run are not shown. */
  client: KeyClient = $state.raw(this.#newClient());
  /** The proxy in front of the cluster, for clients that use it. */
  readonly proxy = new Proxy();
  readonly drawers: Drawers;
  /** Questions about the cluster's future. */
  readonly questions = new Questions(this);
  /** The newest client write, which the stage tracks automatically. */
  readonly write: NewestWrite = new NewestWrite(this);
  readonly ticker: Ticker;
  readonly firstRun: FirstRun;

  /** Why the visitor's own cluster does not start. */
  error: Error | null = $state.raw(null);
  story: Story | null = $state.raw(null);
  /** The plan of a new cluster that waits for confirmation, because it replaces this one. */
  proposedPlan: ClusterPlan | null = $state.raw(null);
  autoPace = $state(true);
  /** The frame that components draw. It and everything derived from it change together, at each redraw. */
  frame: ClusterFrame;
  /** The frame that the log matrix draws: it catches up with `frame` ten times a second. */
  logFrame: ClusterFrame;
  /**
   * Parts of the frame that change seldom. They are states, not derived: Svelte checks all that depends on a
   * derived value at each frame, even if it stays equal.
   */
  topology: Topology;
  clock: ClockRecord;
  /** The first view of each member after its disk was read, before any message reached it. */
  firstViews: ReadonlyMap<string, MemberView> = $state.raw(new Map());

  readonly #cluster: TimeMachine;
  readonly #open: OpenCluster | null;
  #opening: Promise<void> | null = null;
  /** Whether the last write failed because the database was full. */
  #isFull = false;
  #newest: ClusterFrame;
  readonly #pace = new AutoPace();
  #isStepping = false;
  #requestCount = 0;
  #hasEntered = false;
  /** The lane that the run on the stage originally branched from. */
  #root: Lane;

  /** Neither a run nor the visitor's own cluster is on the stage. */
  readonly isVacant: boolean = $derived.by(() => this.#cluster.lane.cluster instanceof NoCluster);
  /** The cluster runs elsewhere, and takes no actions. */
  readonly isOnlyWatched: boolean = $derived.by(() =>
    this.frame.reported !== undefined && !this.frame.reported.actions
  );
  readonly members: readonly HostedMember[] = $derived.by(() => this.frame.members);
  readonly connectivity: Connectivity = $derived.by(() => this.topology.connectivity);
  readonly leader: HostedMember | null = $derived.by(() => leaderOf(this.frame));
  /**
   * Messages are drawn at the middle of their link: the visitor prefers reduced motion, or the clock is
   * paused.
   */
  readonly still: boolean = $derived.by(() => this.page.reducedMotion || this.clock.paused);
  readonly tooFast: boolean = $derived.by(() => isTooFast(this));

  /** @param first the cluster of the first lane, or the function that starts it when it is asked for. */
  constructor(page: Page, first: Cluster | OpenCluster, firstVisit = false) {
    const cluster = new TimeMachine(typeof first === "function" ? new NoCluster() : first);
    this.#open = typeof first === "function" ? first : null;
    this.#cluster = cluster;
    this.#root = cluster.lane;
    this.drawers = new Drawers(cluster.lane);
    this.page = page;
    this.ticker = new Ticker(() => cluster.now(), {
      calm: () => this.still,
      idle: () => this.#newest.flights.every(({ kind }) => kind.startsWith("heartbeat")),
      paused: () => this.clock.paused,
      scale: () => this.#newest.clock.scale,
      creepMs: () => {
        const { electionTicks, tickMs } = timingOf(this.#newest);
        return electionTicks * tickMs / HAND_STEPS;
      },
    });
    this.firstRun = new FirstRun(firstVisit);
    this.#newest = cluster.frame;
    this.frame = $state.raw(cluster.frame);
    this.logFrame = $state.raw(cluster.frame);
    this.topology = $state.raw(topologyOf(cluster.frame));
    this.clock = $state.raw(cluster.frame.clock);
    this.time = new TimeTravel(cluster, this);
    this.stage = new Stage(cluster, () => this.#resetTools());
    this.operator = new Operator(cluster, this);
    this.#handleFrame(cluster.frame);
    // Subscribed before components are notified, so that the new frame is already stored.
    cluster.subscribe((frame) => this.#handleFrame(frame));
    this.#notifyComponents();
  }

  /**
   * Asks for the visitor's own cluster, on the first lane. The first call starts it; if that fails, `error`
   * tells why.
   */
  async startOwnCluster(): Promise<void> {
    if (this.#open !== null) await (this.#opening ??= this.#start(this.#open));
  }

  /**
   * For a page without a stage: lets the cluster run. One that starts only now gets some time to elect its
   * leader.
   */
  async ensureRunning(): Promise<void> {
    if (!this.isVacant) return this.stage.wake();
    await this.startOwnCluster();
    this.stage.wake();
    const { promise, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, FIRST_LEADER_MS_MAX);
    const checkForLeader = ({ members }: ClusterFrame) => {
      if (members.some(({ view }) => view?.role === "leader")) resolve();
    };
    const stop = this.#cluster.subscribe(checkForLeader);
    checkForLeader(this.#newest);
    await promise;
    clearTimeout(timer);
    stop();
  }

  /** The current state, which may not have been drawn yet. For commands only: components read `frame`. */
  get newest(): ClusterFrame {
    return this.#newest;
  }

  /** The history of this page's clients on the lane that is on the stage. */
  get clientRequests(): ClientRequests {
    return this.drawers.clientRequests;
  }

  /** How many actions and requests this page has made. */
  get actionCount(): number {
    return this.operator.actionCount + this.#requestCount;
  }

  now(): number {
    return this.#cluster.now();
  }

  /** Called at any input: from then on the page does not perform the first crash by itself. */
  touched(): void {
    this.firstRun.touched();
  }

  // --- the cluster's clients, and its disks

  /** A member's disk as it is now, whether or not the member runs. */
  diskImage(name: string): Promise<DiskImage> {
    return this.#cluster.diskImage(demandMember(this.#newest, name).name);
  }

  /**
   * The file that `etcdctl snapshot save` fetches from a member. Rejects with a plain sentence when the
   * member does not run.
   */
  async snapshotFile(name: string): Promise<Uint8Array<ArrayBuffer>> {
    const { snapshotFile } = await import("./drawers/terminal/snapshot_file.ts");
    return await snapshotFile(this.#cluster, demandMember(this.#newest, name).name);
  }

  /**
   * Sends a request for one of this page's clients, and records it in their history. In the past it begins a
   * branch, like every other action.
   */
  async request(
    client: string,
    at: string | null,
    request: ClientRequest,
    quiet = false,
  ): Promise<ClientResponse> {
    this.touched();
    this.#requestCount += 1;
    const { client: asking } = this;
    await this.#cluster.present();
    if (DESTRUCTIVE_REQUESTS.has(request.kind)) this.operator.markUndoPoint();
    // This client's request has caused the branch, so the client stays on it and shows the response.
    this.client = asking;
    const response = await this.clientRequests.ask(
      client,
      this.proxy.route(client, at, this.#newest),
      request,
      quiet,
    );
    if (request.kind === "put" || request.kind === "txn") this.#warnIfFull(response);
    return response;
  }

  /** Shows a notice when the database becomes full, but not for each further failed write. */
  #warnIfFull(response: ClientResponse): void {
    const isFull = isEtcdError(response) && response.message.endsWith("database space exceeded");
    if (isFull && !this.#isFull) this.page.notice = () => this.page.text.keys.noSpace;
    this.#isFull = isFull;
  }

  /** Sends a request that the page needs for itself. It is not recorded in the clients' history. */
  requestUnrecorded(at: string | null, request: ClientRequest): Promise<ClientResponse> {
    return this.#cluster.request(at, request, true);
  }

  watch(...watched: Parameters<Cluster["watch"]>): () => void {
    return this.#cluster.watch(...watched);
  }

  // --- time

  speed(scale: number): void {
    this.touched();
    this.autoPace = false;
    this.#cluster.speed(scale);
  }

  speedStep(direction: 1 | -1): void {
    this.speed(nextSpeed(this.#newest.clock.scale, direction));
  }

  enableAutoPace(): void {
    this.touched();
    this.autoPace = true;
    this.#cluster.speed(calmScale(this.#newest));
  }

  /** The automatic speed does not fall below this one; 0: no limit. */
  paceAtLeast(scale: number): void {
    this.#pace.minScale = scale;
  }

  pauseClock(): void {
    this.touched();
    this.#cluster.pauseClock();
    this.ticker.touch();
  }

  resumeClock(): void {
    this.touched();
    this.#isStepping = false;
    this.#cluster.resumeClock();
  }

  toggleClock(): void {
    if (this.#newest.clock.paused) this.resumeClock();
    else this.pauseClock();
  }

  /** Lets the clock run until the next notable event. */
  step(): void {
    this.resumeClock();
    this.#isStepping = true;
  }

  /** Proposes a new cluster with this change, for the visitor to confirm. Unconfirmed changes accumulate. */
  proposePlan(change: Partial<ClusterPlan>): void {
    this.touched();
    const { plan, members } = this.#newest;
    // Members may have been added since the cluster began.
    const own = members.length === plan.size ? plan : changedPlan(plan, { size: members.length });
    const asked = changedPlan(this.proposedPlan ?? own, change);
    const isOther = asked.size !== own.size || asked.rules !== own.rules || asked.profile !== own.profile;
    this.proposedPlan = isOther ? asked : null;
  }

  /** Navigates to the playground and replaces the visitor's cluster with a new one of this size. */
  playWith(scope: Scope, size: number, disks?: FirstDisks): void {
    scope.go(hashOf("playground"), (arrived) => {
      this.firstRun.leave();
      const startOver = () => this.operator.startOver(changedPlan(this.#newest.plan, { size }), disks);
      this.page.act(arrived.wait(this.startOwnCluster()).then(startOver));
    });
  }

  /** Replaces the page's own cluster by another. The old meters are kept for comparison. */
  async replaceCluster(begin: () => Promise<void>): Promise<void> {
    const { handle } = this.stage;
    await handle.wait(this.startOwnCluster());
    const last = { size: this.#newest.members.length, meters: this.drawers.measure(this.now()) };
    this.proposedPlan = null;
    await handle.wait(begin());
    this.drawers.reset(last, this.#cluster.frame.members.length);
  }

  /**
   * Called when another run comes on the stage. Menus, requests and reports of the previous run do not apply
   * to it.
   */
  entered(lane: Lane): void {
    this.#hasEntered = true;
    this.proposedPlan = null;
    this.panels.menu = null;
    this.panels.reportOpen = false;
    this.drawers.message = null;
    this.client = this.#newClient();
    this.#isStepping = false;
    // Only a new cluster keeps a starting speed of its own until its first leader.
    if (lane.cluster.archive.length === 0) this.#pace.reset();
    const root = rootOf(lane);
    // A branch has the members and the entries of the run that it left, so the selection stays.
    if (root === this.#root) return;
    if (root.id !== 0) this.firstRun.leave();
    this.#root = root;
    this.selection.clear();
    this.proxy.reset();
    this.firstViews = new Map();
    this.time.compare(null);
  }

  // --- internals

  /** A page does not inherit the tools and panels of the one that had the stage before. */
  #resetTools(): void {
    this.panels.closePopovers();
    this.questions.close();
    this.time.compare(null);
    this.time.stopAt = "never";
    this.time.awaitsConsent = null;
    this.panels.tool = "select";
    this.paceAtLeast(0);
    this.panels.inspectorOpen = false;
  }

  async #start(open: OpenCluster): Promise<void> {
    const onDisksDeleted = (): void => {
      this.#cluster.ownWasReplaced();
      this.page.notice = () => this.page.text.hosting.disksDeleted;
    };
    const opened = await open(onDisksDeleted).catch((cause: Error) => Promise.reject(this.error = cause));
    const { problem, cluster: { frame } } = opened;
    if (problem !== undefined) reportSimulated(this.page, problem);
    const hasReturned = frame.returned !== null;
    if (hasReturned || problem === "otherTab") this.firstRun.phase = "done";
    const wasVacant = this.isVacant;
    this.stage.adopt(opened.cluster);
    if (!wasVacant) return;
    this.panels.reportOpen = hasReturned;
    this.#handleFrame(this.#cluster.frame);
  }

  #newClient(): KeyClient {
    return new KeyClient((at, request) => this.request("you", at, request), () => this.#newest);
  }

  /**
   * Notifies components of new frames: of each one while messages are slow enough to follow, ten times a
   * second when the clock is faster. Then the members need the processor more than the picture does.
   */
  #notifyComponents(): void {
    let timer: ReturnType<typeof setTimeout> | null = null;
    const schedule = new FrameSchedule(() => this.#updateStage(), () => (this.logFrame = this.frame));
    const notify = (): void => {
      timer = null;
      schedule.frameArrived();
    };
    let last: ClusterFrame | null = null;
    this.#cluster.subscribe((frame) => {
      const hasOnlyAged = frame === last && !frame.clock.paused;
      last = frame;
      if (timer !== null || (hasOnlyAged && !this.#showsPassingTime)) return;
      this.ticker.touch();
      if (isTooFast(frame)) timer = setTimeout(notify, FAST_FRAME_MS);
      else notify();
    });
  }

  /** Whether a chart or a countdown may be on the page. Messages and timers move without new frames. */
  get #showsPassingTime(): boolean {
    return this.drawers.open.length > 0 || this.panels.phoneTab === "time" || !this.autoPace;
  }

  #updateStage(): void {
    this.frame = this.#newest;
    this.topology = keepEqual(this.topology, topologyOf(this.#newest));
    if (this.clock.paused) this.ticker.touch();
    this.clock = this.#newest.clock;
  }

  #handleFrame(frame: ClusterFrame): void {
    const before = this.#newest;
    // Members and links that did not change keep their objects, so they are not drawn again. The many events
    // keep theirs anyway.
    this.#newest = keepEqual({ ...before, events: frame.events }, frame, MEMBER_DEPTH);
    // Another run or another set of members is drawn at once, in the stage and the logs alike.
    if (this.#hasEntered || frame.members.length !== before.members.length) {
      this.#hasEntered = false;
      untrack(() => this.#updateStage());
      this.logFrame = this.#newest;
    }
    if (frame.members.length === 0) return;
    // An attached cluster reports too little for invariant checks.
    if (frame.reported !== undefined) return this.timeLine.read(frame.events, this.#cluster.now());
    if (frame.past !== undefined) {
      this.questions.handleFrame(frame, this.#cluster.now());
      return this.time.handlePastFrame(frame);
    }
    this.#recordFirstViews(frame);
    reportHostFailure(this.page, { before, after: frame });
    this.timeLine.take(frame, this.#cluster.now());
    this.firstRun.take(frame);
    this.drawers.handleFrame(this.time.lane, frame);
    const notable = this.time.handleFrame(frame);
    if (notable.some(({ key }) => key === "action")) this.panels.reportOpen = false;
    if (this.#isStepping && notable.length > 0) {
      this.#isStepping = false;
      this.#cluster.pauseClock();
    }
    this.questions.handleFrame(frame, this.#cluster.now());
    if (this.autoPace) {
      // A story leaves a write waiting on purpose, so the clock must not hurry to its timeout.
      const scale = this.#pace.wish(
        frame,
        this.story ? [] : this.clientRequests.operations,
        this.#cluster.now(),
      );
      if (scale !== null) this.#cluster.speed(scale);
    }
  }

  #recordFirstViews(frame: ClusterFrame): void {
    const fresh = frame.members.filter((member) => member.view !== null && !this.firstViews.has(member.name));
    if (fresh.length === 0) return;
    this.firstViews = new Map([
      ...this.firstViews,
      ...fresh.map((member) => [member.name, member.view!] as const),
    ]);
  }
}

/** Whether messages are too fast to follow. */
function isTooFast({ clock }: Pick<ClusterFrame, "clock">): boolean {
  return clock.scale > FLIGHT_SCALE_MAX && !clock.paused;
}

const [getSession, setSessionContext] = createContext<Session>();
export { getSession };

/** Provides the session and its parts to the components below. */
export function setSession(session: Session): Session {
  setSelection(session.selection);
  setPanels(session.panels);
  return setSessionContext(session);
}
