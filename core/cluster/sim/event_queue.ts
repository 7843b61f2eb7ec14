// The event queue in virtual time: earliest event first. Events of the same millisecond come in the order in
// which they were planned. A keyframe includes them as plain data.

import { Heap } from "../../base/heap.ts";
import type { MemberId } from "../../base/ids.ts";
import type { ClientRequest } from "../../member/io.ts";
import { SimFrame } from "./frame.ts";
import type { StreamAction } from "../actions/actions.ts";

/** @param F the representation of a frame: an object while running, bytes when saved. */
export type SimEvent<F = SimFrame> =
  | { readonly kind: "tick"; readonly member: MemberId; readonly start: number }
  /**
   * `start` is the number of the member's start. An event that was planned for an earlier start is dropped.
   */
  | {
    readonly kind: "written";
    readonly member: MemberId;
    readonly start: number;
    readonly writeId: number;
    readonly isDraftDiscarded?: true;
  }
  /** The disk has no space for the write in flight. */
  | { readonly kind: "refusedWrite"; readonly member: MemberId; readonly start: number }
  | { readonly kind: "frame"; readonly from: MemberId; readonly to: MemberId; readonly frame: F }
  /** The transfer of a snapshot has ended. Only links with a bandwidth report this. */
  | {
    readonly kind: "snapshotSent";
    readonly member: MemberId;
    readonly peer: MemberId;
    readonly ok: boolean;
  }
  | {
    readonly kind: "request";
    readonly member: MemberId;
    readonly requestId: number;
    readonly request: ClientRequest;
  }
  | StreamAction;

/** An event as plain data. */
export type SavedEvent = SimEvent<Uint8Array>;

export interface PlannedEvent<E = SimEvent> {
  readonly atMs: number;
  readonly order: number;
  readonly event: E;
}

export interface EventQueueState {
  readonly planned: readonly PlannedEvent<SavedEvent>[];
  readonly nowMs: number;
  readonly nextOrder: number;
}

/** The due time of a held frame: later than the end of any run. */
export const HELD_AT_MS = 2 ** 45;

export class EventQueue {
  #heap = new EventHeap();
  #nowMs = 0;
  #nextOrder = 0;

  static restore(state: EventQueueState): EventQueue {
    const queue = new EventQueue();
    for (const { atMs, order, event } of state.planned) {
      queue.#heap.push({ atMs, order, event: eventOf(event) });
    }
    queue.#nowMs = state.nowMs;
    queue.#nextOrder = state.nextOrder;
    return queue;
  }

  capture(): EventQueueState {
    const planned = this.#heap.items().map(({ atMs, order, event }) => ({
      atMs,
      order,
      event: savedEvent(event),
    }));
    return { planned, nowMs: this.#nowMs, nextOrder: this.#nextOrder };
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  get size(): number {
    return this.#heap.size;
  }

  /** When the next event is due; Infinity when no event is planned. */
  get nextAtMs(): number {
    return this.#heap.peek()?.atMs ?? Infinity;
  }

  /** @param delayMs whole milliseconds from now, >= 0. */
  plan(delayMs: number, event: SimEvent): void {
    this.#heap.push({ atMs: this.#nowMs + delayMs, order: this.#nextOrder++, event });
  }

  /** The event with this number in the queue; null when it was already taken or never planned. */
  find(order: number): PlannedEvent | null {
    return this.#heap.items().find((planned) => planned.order === order) ?? null;
  }

  /** Changes the due time of a planned event, which keeps its number. Null removes the event. */
  move(order: number, atMs: number | null): void {
    const planned = [...this.#heap.items()];
    this.#heap = new EventHeap();
    for (const each of planned) {
      if (each.order !== order) this.#heap.push(each);
      else if (atMs !== null) this.#heap.push({ ...each, atMs });
    }
  }

  /** Moves time to the next event and takes it. */
  take(): PlannedEvent | null {
    const planned = this.#heap.pop();
    if (!planned) return null;
    this.#nowMs = planned.atMs;
    return planned;
  }

  /** Advances time without an event, at most up to the next one. */
  passTo(atMs: number): void {
    this.#nowMs = Math.max(this.#nowMs, Math.min(atMs, this.nextAtMs));
  }

  /** The planned events, in no particular order. For views. */
  planned(): readonly PlannedEvent[] {
    return this.#heap.items();
  }
}

export function savedEvent(event: SimEvent): SavedEvent {
  return event.kind === "frame" ? { ...event, frame: event.frame.bytes } : event;
}

export function eventOf(saved: SavedEvent): SimEvent {
  return saved.kind === "frame" ? { ...saved, frame: SimFrame.ofBytes(saved.frame) } : saved;
}

class EventHeap extends Heap<PlannedEvent> {
  constructor() {
    super(isBefore);
  }

  protected override isBefore(a: PlannedEvent, b: PlannedEvent): boolean {
    return isBefore(a, b);
  }
}

function isBefore(a: PlannedEvent, b: PlannedEvent): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
}
