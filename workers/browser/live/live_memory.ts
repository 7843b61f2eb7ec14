/// <reference lib="dom" />
// The page's side of a live cluster's past. A historian runs in a worker of its own. This class adds what
// only the page has for each moment: which members ran and which links were cut.

import type { Remote } from "comlink";
import type { NetworkState } from "./link_state.ts";
import type { ClusterAction, TimedAction } from "#core/cluster/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame, HostedMember, HostedState } from "#core/cluster/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { ListedMember } from "#core/cluster/member_list.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { EVENT_COUNT_MAX } from "../event_log.ts";
import type { ForkOptions, HistorianControl } from "./historian.ts";
import { HistorianClient } from "./historian_client.ts";
import { Failure, type Reason } from "#core/base/reason.ts";
import { TAB_REASONS } from "../reasons.ts";

/** The state of members and links from this time on. */
interface ClusterStatus {
  readonly atMs: number;
  readonly members: readonly HostedMember[];
  readonly starts: ReadonlyMap<MemberId, LatestStart>;
  readonly links: Pick<NetworkState, "cuts" | "troubles" | "layout">;
}

interface LatestStart {
  /** A journal that begins earlier is of the previous start. */
  readonly askedAtMs: number;
  /** The time of the first report, by the worker's clock, which can be ahead of the page's. */
  readonly reportedAtMs?: number;
}

const STATUS_COUNT_MAX = 2_000;
const ACTION_COUNT_MAX = 5_000;
/** How often the page asks how far back the journals reach, in real milliseconds. */
const SPAN_MS = 5_000;

/** Real milliseconds after which the historian starts even if the members have no leader yet. */
const START_MS_MAX = 5_000;
/** The longest wait for an idle CPU after the first election, before the historian starts. */
const BUSY_MS_MAX = 1_000;

/** States of a member that has a worker. */
const LIVING: ReadonlySet<HostedState> = new Set<HostedState>(["starting", "running", "paused"]);

export class LiveMemory {
  readonly #historian = new HistorianClient();
  #starting: ReturnType<typeof setTimeout> | null = null;
  #hasLeader = false;
  #isClosed = false;
  #statusHistory: ClusterStatus[] = [];
  /** All actions except client requests. */
  #actions: TimedAction[] = [];
  #fromMs: number | null = null;
  #startedMs: number | null = null;
  #spanPollTimer: ReturnType<typeof setInterval> | null = null;

  close(): void {
    this.#isClosed = true;
    if (this.#starting !== null) clearTimeout(this.#starting);
    if (this.#spanPollTimer !== null) clearInterval(this.#spanPollTimer);
    this.#historian.close();
  }

  /** Virtual time of the oldest moment that can be shown; null before there is one. */
  get fromMs(): number | null {
    return this.#fromMs;
  }

  /** Virtual time by which all initial members had started; null until then. */
  get startedMs(): number | null {
    return this.#startedMs;
  }

  /** Client requests are read from the members' journals, which already record them. */
  async actionsSince(ms: number): Promise<readonly TimedAction[]> {
    const requests = await this.#ask((control) => control.requestsSince(ms));
    const others = this.#actions.filter(({ atMs }) => atMs >= ms);
    return [...others, ...requests].sort((a, b) => a.atMs - b.atMs).slice(0, ACTION_COUNT_MAX);
  }

  /** The port on which a member's worker reports a new start and its steps. */
  openJournalPort(member: MemberId): MessagePort {
    const { port1, port2 } = new MessageChannel();
    this.#historian.listen(member, port1);
    this.#starting ??= setTimeout(() => this.#start(), START_MS_MAX);
    return port2;
  }

  /** Starts the historian after the first election. Before it, the members need the CPU more. */
  noteLeader(): void {
    if (this.#hasLeader) return;
    this.#hasLeader = true;
    const start = () => this.#start();
    // Safari lacks requestIdleCallback.
    if ("requestIdleCallback" in globalThis) requestIdleCallback(start, { timeout: BUSY_MS_MAX });
    else setTimeout(start, BUSY_MS_MAX);
  }

  noteState(
    atMs: number,
    members: readonly HostedMember[],
    links: Pick<NetworkState, "cuts" | "troubles" | "layout">,
  ): void {
    if (
      this.#startedMs === null && members.length > 0 && members.every(({ state }) => state !== "starting")
    ) {
      this.#startedMs = atMs;
      this.#fromMs ??= atMs;
    }
    const starts = new Map(this.#statusHistory.at(-1)?.starts);
    for (const { id, state, viewAtMs } of members) {
      const start = starts.get(id) ?? { askedAtMs: atMs };
      if (!LIVING.has(state) && state !== "elsewhere") starts.delete(id);
      else starts.set(id, state === "running" ? { reportedAtMs: viewAtMs, ...start } : start);
    }
    // Drop the views: the journals have them, and here they would take the space of thousands of logs.
    this.#statusHistory.push({
      atMs,
      members: members.map((member) => ({ ...member, view: null })),
      starts,
      links,
    });
    if (this.#statusHistory.length > STATUS_COUNT_MAX) {
      this.#statusHistory = this.#statusHistory.slice(STATUS_COUNT_MAX / 4);
    }
  }

  noteAction(atMs: number, action: ClusterAction): void {
    if (action.kind === "request") return;
    if (this.#actions.length < ACTION_COUNT_MAX) this.#actions.push({ atMs: Math.round(atMs), action });
  }

  async frameAt(ms: number, now: ClusterFrame, archive: readonly ClusterEvent[]): Promise<ClusterFrame> {
    const standing = this.#statusAt(ms);
    const moment = await this.#ask((control) => control.momentAt(ms));
    if (standing === null || moment === null) throw new Failure(TAB_REASONS.tooLongAgo());
    const members = standing.members.map((member): HostedMember => {
      const past = moment.members.find(({ id }) => id === member.id);
      if (past === undefined || member.wiped) return { ...member, view: null };
      // A member that was starting at that time is shown as running from its first step on.
      const hasStarted = past.sinceMs >= (standing.startingSinceMs.get(member.id) ?? Infinity);
      const state = hasStarted ? "running" : member.state;
      return { ...member, state, view: past.view, viewAtMs: past.viewAtMs };
    });
    return {
      ...now,
      clock: { ...now.clock, virtualOriginMs: ms, paused: true, pausedBecause: null },
      members,
      flights: moment.flights,
      cuts: standing.links.cuts,
      troubles: standing.links.troubles,
      layout: standing.links.layout,
      events: eventsUntil(archive, ms),
      past: { atMs: ms, agrees: moment.agrees },
    };
  }

  /** @param roster all members that the cluster ever had. */
  async branchAt(
    ms: number,
    { plan, roster }: { readonly plan: ClusterPlan; readonly roster: readonly ListedMember[] },
    archive: readonly ClusterEvent[],
  ): Promise<SimRun> {
    const standing = this.#statusAt(ms);
    if (standing === null) throw new Failure(TAB_REASONS.tooLongAgo());
    const { members, startingSinceMs, links: { cuts, troubles, layout } } = standing;
    // The first members must have read their disks. One that is added later can start in the branch instead.
    const isEarly = ({ id }: HostedMember) => startingSinceMs.get(id)! < (this.#startedMs ?? Infinity);
    const states = members.map((member) =>
      member.state === "starting" && isEarly(member) ? { ...member, state: "running" as const } : member
    );
    // Load the simulator with the first branch. Pages without a branch do not need it.
    const [{ SimRun }, { stateFromText }] = await Promise.all([
      import("#core/cluster/timeline/run.ts"),
      import("#core/cluster/timeline/saved_runs/state_text.ts"),
    ]);
    const known = roster.filter(({ info }) => states.some(({ id }) => id === info.id));
    const text = await this.#ask<string | Reason | null>((control) =>
      control.forkAt(ms, { plan, roster: known, states, startingSinceMs, cuts, troubles, layout })
    );
    if (text === null) {
      throw new Failure(
        members.some(({ state }) => state === "starting") ? TAB_REASONS.tooEarly() : TAB_REASONS.tooLongAgo(),
      );
    }
    if (typeof text !== "string") throw new Failure(text);
    // Events are numbered by arrival and sorted by time, so the last one need not have the highest number.
    const eventsBefore = archive.reduce(
      (most, { atMs, number }) => atMs <= ms ? Math.max(most, number) : most,
      0,
    );
    const run = new SimRun({ plan, from: stateFromText(text), eventsBefore });
    for (const { id, state } of states) {
      if (state === "starting" && run.sim.member(id).state === "stopped") {
        run.act({ kind: "restart", member: id });
      }
    }
    return run;
  }

  #statusAt(ms: number): ClusterStatus & Required<Pick<ForkOptions, "startingSinceMs">> | null {
    const status = this.#statusHistory.findLast(({ atMs }) => atMs <= ms);
    if (status === undefined) return null;
    const startingSinceMs = new Map<MemberId, number>();
    const members = status.members.map((member): HostedMember => {
      const start = status.starts.get(member.id);
      if (!LIVING.has(member.state) || (start!.reportedAtMs ?? Infinity) <= ms) return member;
      startingSinceMs.set(member.id, start!.askedAtMs);
      return { ...member, state: "starting" };
    });
    return { ...status, members, startingSinceMs };
  }

  /**
   * Asks the historian, after the running members have reported their latest steps. To a historian that has
   * just started, they report all of them.
   */
  async #ask<T>(question: (control: Remote<HistorianControl>) => Promise<T>): Promise<T> {
    return await this.#historian.ask(async (control) => {
      const members = this.#statusHistory.at(-1)?.members ?? [];
      await control.catchUp(members.filter(({ state }) => LIVING.has(state)).map(({ id }) => id));
      return await question(control);
    });
  }

  #start(): void {
    if (this.#isClosed || this.#spanPollTimer !== null) return;
    this.#spanPollTimer = setInterval(() => this.#askSpan(), SPAN_MS);
    // Fast members can have elected their leader before the last member had started.
    this.#askSpan();
  }

  #askSpan(): void {
    this.#ask((control) => control.span()).then((span) => {
      if (span !== null) this.#fromMs = span.fromMs;
    }, () => {});
  }
}

/** The newest events up to a moment, as many as a frame holds. */
export function eventsUntil(archive: readonly ClusterEvent[], ms: number): readonly ClusterEvent[] {
  let end = archive.length;
  while (end > 0 && archive[end - 1]!.atMs > ms) end -= 1;
  return archive.slice(Math.max(0, end - EVENT_COUNT_MAX), end);
}
