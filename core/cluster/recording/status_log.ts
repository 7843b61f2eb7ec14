// The part of a live cluster's past that no journal has: which members ran, and which links were cut.

import type { MemberId } from "#core/base/ids.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { type ClusterEvent, eventsUntil } from "../events.ts";
import type { ClusterFrame, HostedMember } from "../frame/frame.ts";
import type { ForkOptions, PastMoment } from "./member_history.ts";

const STATUS_COUNT_MAX = 2_000;

export interface MemberStatus extends Omit<HostedMember, "view" | "viewAtMs"> {
  /** Where the log on a stopped member's disk ends. Its last write may have finished after the crash. */
  readonly durableIndex?: number;
}

/** The state of members and links from this time on. */
export interface ClusterStatus {
  readonly atMs: number;
  readonly members: readonly MemberStatus[];
  readonly links: Pick<ForkOptions, "cuts" | "troubles" | "layout">;
}

interface FrameParts {
  readonly moment: PastMoment;
  readonly now: ClusterFrame;
  readonly archive: readonly ClusterEvent[];
}

export class StatusLog {
  /** The time by which all initial members had started; null until then. */
  startedMs: number | null = null;
  /** False once the oldest statuses have been dropped. */
  isWhole = true;
  readonly #statuses: (ClusterStatus & { readonly startingSinceMs: ReadonlyMap<MemberId, number> })[] = [];

  add(status: ClusterStatus): void {
    const { atMs, members } = status, before = this.#statuses.at(-1)?.startingSinceMs;
    const starting = members.filter(({ state }) => state === "starting");
    if (members.length > 0 && starting.length === 0) this.startedMs ??= atMs;
    const startingSinceMs = new Map(starting.map(({ id }) => [id, before?.get(id) ?? atMs]));
    if (this.#statuses.push({ ...status, startingSinceMs }) <= STATUS_COUNT_MAX) return;
    this.#statuses.splice(0, STATUS_COUNT_MAX / 4);
    this.isWhole = false;
  }

  at(ms: number) {
    return this.#statuses.findLast(({ atMs }) => atMs <= ms);
  }

  until(ms: number): readonly ClusterStatus[] {
    return this.#statuses.filter(({ atMs }) => atMs <= ms);
  }

  /** Null when the moment is too long ago. */
  frameAt(ms: number, { moment, now, archive }: FrameParts): ClusterFrame | null {
    const status = this.at(ms);
    if (status === undefined) return null;
    const members = status.members.map(({ durableIndex, ...member }): HostedMember => {
      const past = moment.members.find(({ id }) => id === member.id);
      if (past === undefined || member.wiped) return { ...member, view: null, viewAtMs: status.atMs };
      // A member that was starting at that time is shown as running from its first step on.
      const hasStarted = past.sinceMs >= (status.startingSinceMs.get(member.id) ?? Infinity);
      const view = durableIndex === undefined ? past.view : withLogUntil(past.view, durableIndex);
      return { ...member, state: hasStarted ? "running" : member.state, view, viewAtMs: past.viewAtMs };
    });
    const { cuts, troubles, layout } = status.links;
    return {
      ...now,
      clock: { ...now.clock, virtualOriginMs: ms, paused: true, pausedBecause: null },
      members,
      flights: moment.flights,
      cuts,
      troubles,
      layout,
      events: eventsUntil(archive, ms),
      past: { atMs: ms, agrees: moment.agrees },
    };
  }

  /** @param roster all members that the cluster ever had. */
  forkOptions(ms: number, { plan, roster }: Pick<ForkOptions, "plan" | "roster">): ForkOptions | null {
    const status = this.at(ms);
    if (status === undefined) return null;
    const { members, startingSinceMs, links } = status;
    // The first members must have read their disks. One that is added later can start in the branch instead.
    const states = members.map((member) =>
      startingSinceMs.get(member.id)! < (this.startedMs ?? Infinity)
        ? { ...member, state: "running" as const }
        : member
    );
    const known = roster.filter(({ info }) => states.some(({ id }) => id === info.id));
    return { ...links, plan, roster: known, states, startingSinceMs };
  }
}

/** Leaves out the view, which the journals can rebuild. */
export function statusOf({ view, viewAtMs: _, ...member }: HostedMember): MemberStatus {
  return member.state === "stopped" && view !== null
    ? { ...member, durableIndex: view.durableIndex }
    : member;
}

function withLogUntil(view: MemberView, lastIndex: number): MemberView {
  const log = view.log.filter(({ index }) => index <= lastIndex)
    .map((cell) => ({ ...cell, safety: cell.index <= view.commit ? "committed" as const : "disk" as const }));
  return { ...view, log, lastIndex, durableIndex: lastIndex };
}
