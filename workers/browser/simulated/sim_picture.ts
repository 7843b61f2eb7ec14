// Makes the frames of a replayable run: its members, and the messages in flight or lost.

import type { MemberId } from "#core/base/ids.ts";
import { HELD_AT_MS, type PlannedEvent } from "#core/cluster/sim/event_queue.ts";
import { withLogOnDisk } from "#core/member/view/stopped_view.ts";
import { type LastView, lastViewOf, viewOnDisk } from "#core/cluster/timeline/last_view.ts";
import type { RunEvent, SimRun } from "#core/cluster/timeline/run.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame, Flight, HostedMember } from "#core/cluster/frame/frame.ts";
import type { LinkCut } from "#core/cluster/network/links.ts";
import { shownAs } from "#core/member/membership/peer_probe.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";
import { summarize } from "#core/cluster/frame/message_summary.ts";
import { placeOfName } from "#core/cluster/identity.ts";
import { type ListedMember, newcomers, nextMember } from "#core/cluster/member_list.ts";
import { REASONS } from "#core/cluster/reasons.ts";

/** A stopped message is shown for as long as its flight would have taken. */
const STOPPED_MS = 12;
/** A past moment is replayed from this long before it, to see its messages leave. */
const LOOKBACK_MS = 120;

interface FrameSent {
  readonly from: MemberId;
  readonly to: MemberId;
  readonly atMs: number;
  readonly isLost: boolean;
}

export class SimPicture {
  readonly #sentAtMs = new WeakMap<Uint8Array, number>();
  #stopped: Flight[] = [];
  /** Each member's last view while it ran; null when there is none. */
  readonly #lastView = new Map<MemberId, LastView | null>();
  /** The newest event at the last frame of the present. */
  #shownEventNumber = 0;
  readonly #readFromDisk = new WeakSet<LastView>();
  /** The members as they were shown where the run began. */
  readonly #shownBefore: readonly HostedMember[];

  constructor(shownBefore: readonly HostedMember[] = []) {
    this.#shownBefore = shownBefore;
  }

  /**
   * The frame of the run's current time.
   * @param pastOf for a moment of the past: the run that has all events before it.
   */
  of(
    run: SimRun,
    { events, clock, pastOf = null }: {
      readonly events: readonly ClusterEvent[];
      readonly clock: ClusterFrame["clock"];
      readonly pastOf?: SimRun | null;
    },
  ): ClusterFrame {
    const isPresent = pastOf === null;
    const { timing: { tickMs }, clockDriftPerMille } = run.sim.plan;
    // With random clock drift, no member's clock is shown as faulty.
    const hasRandomDrift = clockDriftPerMille > 0;
    const gone = run.sim.ids.filter((id) => isGone(run, id));
    const planned = run.sim.planned();
    const members = run.sim.ids.filter((id) => !gone.includes(id)).map((id): HostedMember => {
      const { info, state, why, refusal, member, wiped, hasTightDisk } = run.sim.member(id);
      const diskFault = run.sim.diskFault(id);
      const tickEveryMs = run.sim.tickEveryMs(id);
      const seen = member === null
        ? this.#onDisk(id, run, this.#lastSeen(id, run, pastOf))
        : { view: member.view(), viewAtMs: run.nowMs };
      if (isPresent) this.#lastView.set(id, seen);
      // The last view of a stopped member shows what its disk holds. A wiped disk holds nothing of it.
      const shown = seen === null || wiped ? { view: null, viewAtMs: run.nowMs } : seen;
      const tick = planned.find(({ event }) => event.kind === "tick" && event.member === id);
      return {
        name: info.name,
        id,
        state: state === "removed" ? "stopped" : state,
        why: state === "removed" || why === REASONS.removed().text ? REASONS.removed() : refusal,
        ...shown,
        ...(tick && { nextTickAtMs: tick.atMs }),
        ...(diskFault === null ? {} : { disk: diskFault }),
        ...(hasRandomDrift || tickEveryMs === tickMs ? {} : { tickEveryMs }),
        ...(wiped ? { wiped } : {}),
        ...(hasTightDisk && { hasTightDisk }),
        ...(hasDamagedDisk(run, id) && { hasDamagedDisk: true }),
      };
    });
    if (isPresent) this.#shownEventNumber = run.eventNumber;
    const waiting = newcomersIn(run, members);
    for (const { info: { id, name } } of waiting) {
      members.push({
        name,
        id,
        state: "stopped",
        why: REASONS.notStarted(),
        view: null,
        viewAtMs: run.nowMs,
      });
    }
    members.sort((a, b) => (a.name < b.name ? -1 : 1));
    const cuts = run.sim.network.cuts().map(([from, to]): LinkCut => ({ from, to }));
    this.#stopped = this.#stopped.filter(({ deliverAtMs }) => deliverAtMs > run.nowMs);
    return {
      plan: run.plan,
      clock,
      members,
      flights: [...this.flightsOf(run, planned), ...this.#stopped],
      cuts,
      troubles: run.sim.network.faults(),
      timing: run.sim.timing.current,
      ...(run.sim.network.layout !== undefined && { layout: run.sim.network.layout }),
      ...(run.sim.forced.length > 0 && { forced: run.sim.forced }),
      ...(run.sim.restartedEmpty.length > 0 && { hasLostDisk: true }),
      ...(run.from?.isUnverified && { isUnverified: true }),
      former: gone.map((id) => ({ id, name: run.sim.member(id).info.name })),
      nextName: nextMember([...placesIn(run), ...waiting])?.name ?? null,
      events,
      returned: null,
      run: { eventNumber: run.eventNumber, hash: run.hash },
      checkCount: run.checkCount,
      violation: run.violation,
    };
  }

  /** The frame of the earlier moment at which `clock` stands. */
  pastOf(run: SimRun, { events, clock }: Pick<ClusterFrame, "events" | "clock">): ClusterFrame {
    const ms = Math.min(Math.floor(clock.virtualOriginMs), run.nowMs);
    const picture = new SimPicture(this.#shownBefore);
    const past = run.at(ms - LOOKBACK_MS - longestDelayMs(run), {
      onSend: (from, to, frame, atMs, isLost) => picture.sent(frame, { from, to, atMs, isLost }),
    });
    past.advanceTo(ms);
    return picture.of(past, { events, clock, pastOf: run });
  }

  /** Takes over the messages that were in flight when the run was opened. */
  inherit(run: SimRun, flights: readonly Flight[]): void {
    const left = new Set(flights);
    for (const { event, atMs } of run.sim.planned()) {
      if (event.kind !== "frame") continue;
      const same = [...left].find(({ from, to, deliverAtMs }) =>
        from === event.from && to === event.to && deliverAtMs === atMs
      );
      if (same && left.delete(same)) this.#sentAtMs.set(event.frame.bytes, same.sentAtMs);
    }
    this.#stopped = [...left].filter(({ dropped, held }) => dropped && !held);
  }

  /** The last view of a stopped member, with the log on its disk. Each disk is read once. */
  #onDisk(id: MemberId, run: SimRun, seen: LastView | null): LastView | null {
    if (seen === null || this.#readFromDisk.has(seen)) return seen;
    const shown = { ...seen, view: withLogOnDisk(seen.view, run.sim.member(id).disk.image()) };
    this.#readFromDisk.add(shown);
    return shown;
  }

  /**
   * The member's last view. The run can begin after the member has stopped, and a past moment must not use a
   * later view.
   */
  #lastSeen(id: MemberId, run: SimRun, pastOf: SimRun | null): LastView | null {
    const known = pastOf === null ? this.#lastView.get(id) : undefined;
    if (known !== undefined && !this.#hasUnseenEvents(id, run)) return known;
    const last = lastViewOf(pastOf ?? run, id, run.nowMs) ?? known;
    if (last !== undefined) return last;
    const before = this.#shownBefore.find((member) => member.id === id);
    return before?.view ? { view: before.view, viewAtMs: before.viewAtMs } : viewOnDisk(run, id);
  }

  /** At a high speed, a member can win an election and crash between two frames. */
  #hasUnseenEvents(id: MemberId, { events }: SimRun): boolean {
    const isUnseen = ({ number }: RunEvent) => number > this.#shownEventNumber;
    const newest = events.findLast((one) => one.member === id || !isUnseen(one));
    return newest !== undefined && isUnseen(newest);
  }

  flightsOf(run: SimRun, planned: readonly PlannedEvent[]): readonly Flight[] {
    return planned.flatMap(({ event, atMs, order }): Flight[] => {
      if (event.kind !== "frame") return [];
      const flight = flightOf(
        event.from,
        event.to,
        event.frame.bytes,
        this.#sentAtMs.get(event.frame.bytes) ?? Math.min(run.nowMs, atMs - STOPPED_MS),
      );
      if (flight === null) return [];
      // A member that was added and not started has no process, so messages to it are lost.
      const target = run.sim.ids.includes(event.to) ? run.sim.member(event.to).state : "stopped";
      const dropped = run.sim.network.isCut(event.from, event.to) ||
        (target !== "running" && target !== "paused");
      // The number in the queue is unique, whichever member sent the message and whenever this page began to
      // show the run.
      const messageId = `${event.from}/${order}`;
      if (atMs < HELD_AT_MS) return [{ ...flight, messageId, deliverAtMs: atMs, dropped }];
      // Drawn halfway for as long as it is held.
      const deliverAtMs = run.nowMs + Math.max(1, run.nowMs - flight.sentAtMs);
      return [{ ...flight, messageId, deliverAtMs, dropped, held: true }];
    });
  }

  /**
   * Records a sent frame.
   * @returns its flight if it is lost, because the run's queue never has that one.
   */
  sent(frame: Uint8Array, { from, to, atMs, isLost }: FrameSent): Flight | null {
    this.#sentAtMs.set(frame, atMs);
    const flight = isLost ? flightOf(from, to, frame, atMs) : null;
    if (flight === null) return null;
    // A replay gives the message the same ID.
    const order = this.#stopped.length - this.#stopped.findLastIndex(({ sentAtMs }) => sentAtMs !== atMs);
    const messageId = `${from}/stopped/${atMs}.${order}`;
    const stopped = { ...flight, messageId, deliverAtMs: atMs + STOPPED_MS, dropped: true };
    this.#stopped.push(stopped);
    return stopped;
  }
}

/** The places of all members that the cluster ever had: 0 for infra1. */
export function placesIn({ sim }: SimRun): readonly Pick<ListedMember, "place" | "info">[] {
  return sim.ids.map((id) => {
    const { info } = sim.member(id);
    return { info, place: placeOfName(info.name) ?? -1 };
  });
}

/**
 * Members that were added and have not started yet, according to the one that has applied the most entries.
 */
export function newcomersIn(run: SimRun, members: readonly HostedMember[]): readonly ListedMember[] {
  const views = members.flatMap(({ view }) => view ?? []);
  if (views.length === 0) return [];
  const newest = views.reduce((best, view) => view.applied > best.applied ? view : best);
  return newcomers(newest.members, placesIn(run));
}

function flightOf(
  from: MemberId,
  to: MemberId,
  frame: Uint8Array,
  sentAtMs: number,
): Omit<Flight, "messageId" | "deliverAtMs" | "dropped"> | null {
  const message = decodeMessage(frame);
  if (message.kind === "malformed") return null;
  const { kind, reject } = shownAs(message);
  return { kind, from, to, sentAtMs, reject, summary: summarize(message), sizeBytes: frame.length };
}

/** The longest one-way delay that a change of timing has set in this run; 0 without any. */
function longestDelayMs({ from, actions }: SimRun): number {
  const changes = [
    from?.timing,
    ...actions.flatMap(({ action }) => action.kind === "timing" ? action.settings : []),
  ];
  return Math.ceil(Math.max(...changes.map((change) => change?.roundTripMs ?? 0)) / 2);
}

/** The simulator also counts a wipe as permanent damage. After one, only the run's actions distinguish the two. */
function hasDamagedDisk(run: SimRun, id: MemberId): boolean {
  const { damaged, wiped } = run.sim.member(id);
  if (!damaged || wiped) return false;
  if (!run.sim.restartedEmpty.includes(id)) return true;
  const done = run.actions.slice(0, run.actions.length - run.aheadCount);
  const last = done.findLast(({ action }) =>
    (action.kind === "corruptDisk" || action.kind === "wipe") && action.member === id
  );
  return last?.action.kind === "corruptDisk";
}

/** Whether the member was removed and has stopped. */
function isGone(run: SimRun, id: MemberId): boolean {
  const { state } = run.sim.member(id);
  if (state === "removed") return true;
  // The members that a forced restart has dropped can come back as a cluster of their own.
  if (run.sim.forced.length > 0) return false;
  const leader = run.sim.leader();
  return (state === "stopped" || state === "refused") && leader !== null &&
    run.sim.member(leader).member!.isRemoved(id);
}
