// The recent events and the messages in flight. It merges the batches of many workers into one bounded,
// ordered list.

import type { MemberId } from "#core/base/ids.ts";
import { FOLLOW_UP } from "#core/cluster/actions/operator_event.ts";
import { type ClusterEvent, EVENT_COUNT_MAX, isClockEvent } from "#core/cluster/events.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";

/** Events kept for the player. When there are more, the oldest quarter is dropped. */
export const ARCHIVE_COUNT_MAX = 40_000;
const FLIGHT_COUNT_MAX = 2_000;

const OLD_ROLE_COUNT_MAX = 1_000;

/** What is known of the events that an archive has dropped to make room. */
export interface DroppedEvents {
  readonly untilMs?: number;
  /** Changes of role stay longer: under load, the other events fill an archive in a few seconds. */
  readonly roles: readonly ClusterEvent[];
}

const dropped = new WeakMap<readonly ClusterEvent[], DroppedEvents>();
/** The first event of each archive's newest action. An older action, such as a load, can have later events. */
const lastActions = new WeakMap<readonly ClusterEvent[], ClusterEvent>();
const actions = new WeakMap<readonly ClusterEvent[], Set<number>>();

export class EventLog {
  #events: ClusterEvent[] = [];
  readonly #archive: ClusterEvent[] = [];
  #flights: Flight[] = [];
  #nextNumber = 1;
  #settledMs = -Infinity;

  get events(): readonly ClusterEvent[] {
    return this.#events;
  }

  /** Every event that is kept, by time. The list grows in place, so it is for lookups and not for frames. */
  get archive(): readonly ClusterEvent[] {
    return this.#archive;
  }

  get flights(): readonly Flight[] {
    return this.#flights;
  }

  get newestMs(): number {
    return this.#archive.at(-1)?.atMs ?? 0;
  }

  /** The events up to this time have their final order: a further one is inserted after them. */
  get settledMs(): number {
    return this.#settledMs;
  }

  /**
   * Call this when no event before this time is missing.
   * @returns whether more events are settled than before.
   */
  settle(untilMs: number): boolean {
    const before = this.#settledMs;
    this.#settledMs = Math.max(before, Math.min(untilMs, this.newestMs));
    return this.#settledMs > before;
  }

  /**
   * Batches can overtake each other by some milliseconds, so an event is inserted by its time. Its number
   * gives the order in which the page received it.
   */
  addEvent(
    reportedMs: number,
    member: MemberId | null,
    event: ClusterEvent["event"],
    notes?: Pick<ClusterEvent, "deliveries">,
  ): void {
    const atMs = Math.max(reportedMs, this.#settledMs);
    let place = this.#events.length;
    while (place > 0 && this.#events[place - 1]!.atMs > atMs) place -= 1;
    // Make a new list, because the old one can be in a frame that is still drawn.
    const entry: ClusterEvent = { number: this.#nextNumber++, atMs, member, event, ...notes };
    this.#events = this.#events.toSpliced(place, 0, entry);
    keepByTime(this.#archive, entry);
    if (this.#events.length > EVENT_COUNT_MAX) this.#events = this.#events.slice(-EVENT_COUNT_MAX);
  }

  addFlights(flights: readonly Flight[]): void {
    if (flights.length > 0) this.#flights = [...this.#flights, ...flights].slice(-FLIGHT_COUNT_MAX);
  }

  /** Marks messages that were lost after they were reported. */
  markLost(messageIds: readonly string[]): void {
    if (messageIds.length === 0) return;
    const lost = new Set(messageIds);
    this.#flights = this.#flights.map((flight) =>
      lost.has(flight.messageId) ? { ...flight, dropped: true } : flight
    );
  }

  /** Removes delivered messages. True when there were any. */
  expire(nowMs: number): boolean {
    const count = this.#flights.length;
    if (this.#flights.some(({ deliverAtMs }) => deliverAtMs <= nowMs)) {
      this.#flights = this.#flights.filter(({ deliverAtMs }) => deliverAtMs > nowMs);
    }
    return this.#flights.length < count;
  }
}

/** Inserts an event by its time, which is nearly always at the end. */
export function keepByTime(archive: ClusterEvent[], event: ClusterEvent): void {
  if (archive.length === 0) {
    dropped.delete(archive);
    lastActions.delete(archive);
    actions.set(archive, new Set());
  }
  const action = actionIdOf(event);
  if (action !== null) actions.get(archive)?.add(action);
  const last = lastActions.get(archive);
  if ((pressIdOf(event) ?? 0) > (last ? pressIdOf(last)! : 0)) lastActions.set(archive, event);
  let place = archive.length;
  while (place > 0 && archive[place - 1]!.atMs > event.atMs) place -= 1;
  archive.splice(place, 0, event);
  if (archive.length <= ARCHIVE_COUNT_MAX) return;
  const gone = archive.splice(0, ARCHIVE_COUNT_MAX / 4);
  const roles = [...droppedFrom(archive).roles, ...gone.filter(({ event }) => event.kind === "role")];
  dropped.set(archive, { untilMs: gone.at(-1)!.atMs, roles: roles.slice(-OLD_ROLE_COUNT_MAX) });
}

export function droppedFrom(archive: readonly ClusterEvent[]): DroppedEvents {
  return dropped.get(archive) ?? { roles: [] };
}

/** The first event of the visitor's newest action, while it is kept: a load must not be undone in part. */
export function lastActionIn(archive: readonly ClusterEvent[]): ClusterEvent | null {
  const last = lastActions.get(archive);
  const { untilMs = -Infinity } = droppedFrom(archive);
  return last !== undefined && last.atMs > untilMs ? last : null;
}

/**
 * Every action in an archive, also those that it has dropped. The visitor's have the numbers of their presses,
 * and those of a script or a recording negative ones. A branch has the same numbers for the same actions.
 */
export function actionsIn(archive: readonly ClusterEvent[]): ReadonlySet<number> {
  return actions.get(archive) ?? new Set();
}

function actionIdOf(one: ClusterEvent): number | null {
  if (!one.isScripted) return pressIdOf(one);
  const action = one.event.kind === "operator" ? one.event : one.cause;
  const endsAction = action !== undefined && !isClockEvent(one) && action.press?.isLast !== false;
  return endsAction ? -one.number : null;
}

/** The press that an event belongs to, if this visitor made it. */
export function pressIdOf({ event, cause, isScripted }: ClusterEvent): number | null {
  const press = event.kind === "operator" ? event.press : cause?.press;
  return press === undefined || press.id === FOLLOW_UP.id || isScripted ? null : press.id;
}
