/// <reference lib="dom" />
// Runs a scenario on the tab's live cluster: the commands that run in the simulator are passed to the live
// cluster's actions, and the members' reports become the moments that a lesson's conditions check. All time
// limits are in the cluster's own time, not in real time.

import { otherError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClientRequest, ClientResponse, MemberInfo, WatchCreate } from "#core/member/io.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { Journal, ScriptRun, Wait } from "#core/teaching/lessons/mod.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import type { ClusterReader, MemberReader } from "#core/cluster/sim/cluster_reader.ts";
import type { Cluster } from "#workers/browser/cluster.ts";

export class LiveRun implements ScriptRun {
  readonly sim: LiveClusterReader;
  readonly #cluster: Cluster;
  readonly #journal: Journal;
  /** Actions in progress. */
  readonly #pendingActions = new Set<Promise<void>>();
  #refusals: string[] = [];
  #nextRequestId = 1;
  #newestEvent = 0;
  readonly #cancels = new Map<number, () => void>();
  /** Called whenever the state may have changed. */
  readonly #waiters = new Set<() => void>();
  #isClosed = false;

  /** @param cluster is complete, as `plan` describes, and no action was applied to it. */
  constructor(cluster: Cluster, plan: SimSettings, journal: Journal) {
    this.#cluster = cluster;
    this.#journal = journal;
    this.sim = new LiveClusterReader(cluster, plan);
    // Each report is handled by itself: a frame may skip the moment at which a member has just read its disk.
    // The report is in the cluster's frame only after this listener has returned, hence the microtask.
    cluster.listen!(() => queueMicrotask(() => this.#onReport()));
    requestAnimationFrame(this.#onAnimationFrame);
  }

  close(): void {
    this.#isClosed = true;
  }

  // --- Events

  /** Time also passes without reports. */
  readonly #onAnimationFrame = (): void => {
    if (this.#isClosed) return;
    requestAnimationFrame(this.#onAnimationFrame);
    this.#poll();
  };

  /** A report without events can still show a new state, for example an entry that is not committed yet. */
  #onReport(): void {
    if (this.#isClosed) return;
    this.#poll();
    this.#journal.report({ kind: "look" });
  }

  #poll(): void {
    if (this.#isClosed) return;
    const { archive } = this.#cluster;
    // Events are sorted by time and numbered in order of arrival: a late one can be a little before the end.
    const fresh = archive.slice(-FRESH_COUNT_MAX).filter(({ number }) => number > this.#newestEvent);
    this.#newestEvent = Math.max(this.#newestEvent, ...fresh.map(({ number }) => number));
    for (const { number, atMs, member, event } of fresh) {
      if (member !== null && event.kind !== "operator") {
        this.#journal.onTrace({ number, atMs, member, event });
      }
    }
    for (const waiter of [...this.#waiters]) waiter();
  }

  /** Waits until a condition holds, up to a limit in the cluster's own time. */
  wait({ done, limitMs }: Wait): Promise<boolean> {
    const untilMs = this.sim.nowMs + limitMs;
    return new Promise((resolve) => {
      const waiter = (): void => {
        const isDone = done?.() ?? false;
        if (!isDone && this.sim.nowMs < untilMs) return;
        this.#waiters.delete(waiter);
        resolve(isDone || done === null);
      };
      this.#waiters.add(waiter);
      waiter();
    });
  }

  /**
   * Waits until every action so far has had its effect.
   * @returns the refusals, in plain words.
   */
  async settled(): Promise<readonly string[]> {
    await Promise.all(this.#pendingActions);
    const refusals = this.#refusals;
    this.#refusals = [];
    return refusals;
  }

  // --- Actions

  act(action: OperatorAction): string | null {
    this.#await(this.#execute(action).catch((error: Error) => void this.#refusals.push(error.message)));
    if (action.kind === "crash") this.#journal.onCrash(this.sim, action.member);
    this.#journal.acted(action);
    return null;
  }

  #await(doing: Promise<void>): void {
    this.#pendingActions.add(doing);
    doing.then(() => this.#pendingActions.delete(doing));
  }

  async #execute(action: OperatorAction): Promise<void> {
    switch (action.kind) {
      case "restart":
        await this.#cluster.act(action);
        return await this.#started(action.member);
      case "join":
        // The member was created, with an empty disk, when it was added.
        await this.#cluster.act({ kind: "restart", member: action.info.id });
        return await this.#started(action.info.id);
      case "transfer":
        await this.#cluster.act(action);
        await this.wait({ done: () => this.sim.leader() === action.to, limitMs: TRANSFER_MS_MAX });
        return;
      default:
        return await this.#cluster.act(action);
    }
  }

  async #started(member: MemberId): Promise<void> {
    await this.wait({ done: () => this.sim.hosted(member).state !== "starting", limitMs: Infinity });
  }

  request(member: MemberId, request: ClientRequest): number {
    const requestId = this.#nextRequestId++;
    this.#journal.asked(requestId, member, request);
    this.#ask(requestId, member, request);
    return requestId;
  }

  async #ask(requestId: number, member: MemberId, request: ClientRequest): Promise<void> {
    const response = await this.#cluster.request(this.sim.hosted(member).name, request).catch(asError);
    // The member that answered reports its new state a moment later: the answer is passed on together with
    // that report.
    const answeredMs = this.sim.nowMs;
    const isReported = () => {
      const { state, viewAtMs } = this.sim.hosted(member);
      return state !== "running" || viewAtMs >= answeredMs;
    };
    await this.wait({ done: isReported, limitMs: Infinity });
    this.#journal.onResponse(requestId, response, true);
  }

  watch(member: MemberId, create: WatchCreate): number {
    const requestId = this.#nextRequestId++;
    const { promise: created, resolve } = Promise.withResolvers<void>();
    const onResponse = (response: ClientResponse, last: boolean): void => {
      this.#journal.onResponse(requestId, response, last);
      resolve();
    };
    const cancel = this.#cluster.watch(
      this.sim.hosted(member).name,
      create,
      (response) => onResponse(response, false),
      (why) => onResponse(otherError(why.text, "unavailable"), true),
    );
    this.#cancels.set(requestId, cancel);
    // Changes before the member has confirmed the watch are not delivered.
    this.#await(created);
    return requestId;
  }

  cancel(_member: MemberId, requestId: number): void {
    this.#cancels.get(requestId)?.();
  }

  /** The page handles the events of its watches at once. */
  taken(): void {}

  /** Does nothing, because a live cluster advances on its own. */
  runFor(): void {}

  runUntil(): never {
    throw new Error("a live cluster cannot be fast-forwarded: iterate over the command's steps and wait");
  }
}

/** A transfer fails if the new leader has not won by then. */
const TRANSFER_MS_MAX = 1_000;
/** The number of recent events that are searched for new ones: many more than one report brings. */
const FRESH_COUNT_MAX = 5_000;

function asError({ message }: Error): ClientResponse {
  return otherError(message, "unavailable");
}

/** The live cluster as its members last reported it. */
class LiveClusterReader implements ClusterReader {
  readonly plan: SimSettings;
  readonly timing: ClusterReader["timing"];
  readonly #cluster: Cluster;
  /** Members that were removed. */
  readonly #former = new Map<MemberId, HostedMember>();

  constructor(cluster: Cluster, plan: SimSettings) {
    this.#cluster = cluster;
    this.plan = plan;
    this.timing = { timers: plan.timing, current: cluster.frame.timing };
  }

  get nowMs(): number {
    return this.#cluster.now();
  }

  get unixSeconds(): number {
    return Math.floor(Date.now() / 1000);
  }

  get ids(): readonly MemberId[] {
    for (const member of this.#cluster.frame.members) this.#former.set(member.id, member);
    return [...this.#former.keys()].sort();
  }

  readonly network = {
    cuts: () => this.#cluster.frame.cuts.map(({ from, to }) => [from, to] as const),
    isCut: (from: MemberId, to: MemberId) =>
      this.#cluster.frame.cuts.some((cut) => cut.from === from && cut.to === to),
    faults: () => this.#cluster.frame.troubles ?? [],
  };

  diskFault(id: MemberId) {
    return this.hosted(id).disk ?? null;
  }

  hosted(id: MemberId): HostedMember {
    const member = this.#cluster.frame.members.find((each) => each.id === id);
    if (member !== undefined) this.#former.set(id, member);
    return member ?? this.#former.get(id)!;
  }

  member(id: MemberId): MemberReader {
    const { name, state, why } = this.hosted(id);
    const isGone = !this.#cluster.frame.members.some((each) => each.id === id);
    const view = this.view(id);
    const info: MemberInfo = { id, name, peerUrls: [], clientUrls: [], isLearner: view?.role === "learner" };
    return {
      info,
      state: isGone ? "removed" : stateOf(state),
      why: why?.text ?? null,
      refusal: state === "refused" ? why : null,
      member: view && readable(view),
    };
  }

  view(id: MemberId): MemberView | null {
    const { state, view } = this.hosted(id);
    return state === "running" || state === "paused" ? view : null;
  }

  leader(): MemberId | null {
    const leaders = this.#cluster.frame.members.filter(({ state, view }) =>
      state === "running" && view?.role === "leader"
    );
    return leaders.sort((a, b) => b.view!.term - a.view!.term)[0]?.id ?? null;
  }
}

function stateOf(state: HostedMember["state"]): MemberReader["state"] {
  return state === "starting" || state === "elsewhere" ? "stopped" : state;
}

function readable(view: MemberView): NonNullable<MemberReader["member"]> {
  const { term, commit, applied, lastIndex, kvHash, role } = view;
  const read = () => otherError("a member in a worker is asked, not read", "unavailable");
  return { term, commit, applied, lastIndex, kvHash, leads: role === "leader", read };
}
