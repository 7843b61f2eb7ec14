// Requests that only the leader can answer, on both sides: those that this member has forwarded, and those
// that other members have forwarded to it. Frames may be lost and the leader may change, so a request that is
// safe to repeat is sent again until its client's timeout ends it.

import { describeState, type LiveOf, mapOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import type { MemberId } from "../../base/ids.ts";
import type { PeerRoute } from "../wire/peer_request_codec.ts";

/**
 * Requests of other members that may wait here at once. Those beyond it are dropped, and arrive again later.
 */
const RECEIVED_COUNT_MAX = 5_000;

const NONE: readonly number[] = [];

interface Sending {
  /** The leader that the request was sent to; null while no leader is known. */
  readonly to: MemberId | null;
  readonly atTick: number;
}

const STATE = describeState({
  /** By the number of the client's request, which travels with it. */
  sent: savedAs("asks", mapOf<number, Sending>()),
  /** Where each received request came from, by this member's own number for it. */
  received: savedAs(
    "askers",
    mapOf<number, PeerRoute, SavedRoute>({
      save: ({ requestNumber, ...route }) => ({ ...route, askId: requestNumber }),
      load: ({ askId, ...route }) => ({ ...route, requestNumber: askId }),
    }),
  ),
  /** Counts down, so that it never equals a request number of the host. */
  nextNumber: plain(-1),
});
export type ForwardedRequestsState = SavedOf<typeof STATE>;
type SavedRoute = Omit<PeerRoute, "requestNumber"> & { readonly askId: number };

export class ForwardedRequests {
  readonly #self: { readonly id: MemberId; readonly startId: number };
  readonly #state: LiveOf<typeof STATE>;

  constructor(self: { readonly id: MemberId; readonly startId: number }, from?: ForwardedRequestsState) {
    this.#self = self;
    this.#state = STATE.load(from);
  }

  capture(): ForwardedRequestsState {
    return STATE.save(this.#state);
  }

  // --- Sent to the leader

  /** Adds a request that waits for a leader; `send` records where it went. */
  add(requestId: number): void {
    this.#state.sent.set(requestId, { to: null, atTick: 0 });
  }

  /**
   * Records that the request goes to `leader` now.
   * @returns the route to send it with.
   */
  send(requestId: number, leader: MemberId, tick: number): PeerRoute {
    this.#state.sent.set(requestId, { to: leader, atTick: tick });
    return { from: this.#self.id, to: leader, startId: this.#self.startId, requestNumber: requestId };
  }

  /** The request must be sent again, because its receiver does not lead. */
  markUnsent(requestId: number): void {
    if (this.#state.sent.has(requestId)) this.add(requestId);
  }

  /** False when the request was answered or cancelled before. */
  remove(requestId: number): boolean {
    return this.#state.sent.delete(requestId);
  }

  /** Whether a response belongs to this start of this member and its request still waits. */
  awaits(route: PeerRoute): boolean {
    return route.startId === this.#self.startId && this.#state.sent.has(route.requestNumber);
  }

  /** Requests that no leader has been sent yet. */
  unsent(): readonly number[] {
    if (this.#state.sent.size === 0) return NONE;
    const unsent: number[] = [];
    for (const [requestId, { to }] of this.#state.sent) if (to === null) unsent.push(requestId);
    return unsent;
  }

  /** Requests without a response in time: sent at or before `tick`, or to a member that is not `leader`. */
  overdue(tick: number, leader: MemberId | null): readonly number[] {
    if (this.#state.sent.size === 0) return NONE;
    const overdue: number[] = [];
    for (const [requestId, { to, atTick }] of this.#state.sent) {
      if (to !== null && (atTick <= tick || to !== leader)) overdue.push(requestId);
    }
    return overdue;
  }

  // --- Received from other members

  /** Numbers a received request; null when the same one waits here already, or when too many do. */
  receive({ from, to, startId, requestNumber }: PeerRoute): number | null {
    if (this.#state.received.size >= RECEIVED_COUNT_MAX) return null;
    for (const route of this.#state.received.values()) {
      if (route.from === from && route.startId === startId && route.requestNumber === requestNumber) {
        return null;
      }
    }
    const number = this.#state.nextNumber--;
    this.#state.received.set(number, { from, to, startId, requestNumber });
    return number;
  }

  /** Takes out the route of the response; null when `number` belongs to a client of this member. */
  takeReturnRoute(number: number): PeerRoute | null {
    const route = this.#state.received.get(number);
    if (!route) return null;
    this.#state.received.delete(number);
    return { ...route, from: route.to, to: route.from };
  }
}
