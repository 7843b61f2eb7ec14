// Requests without a response so far. Each is found by its request id: the host's number, or a negative one
// of this member for a request that another member forwarded. A proposed request is also found by the id in
// its entry, so that the response can be sent when that entry is applied.

import type { Credentials } from "../auth/requests.ts";
import type { MemberId, Revision, Term } from "../../base/ids.ts";
import { InFlightMap } from "../../base/in_flight_map.ts";
import type { ClientRequest } from "../io.ts";

export interface PendingRequest {
  readonly requestId: number;
  readonly request: ClientRequest;
  /** Null for a client without credentials. */
  readonly credentials: Credentials | null;
  /** The store's revision when the request arrived. */
  readonly revision: Revision;
  /** The tick at which the client gets "request timed out". Its proposal may still be applied later. */
  readonly deadlineTick: number;
  /** Id inside the log entry, 16 hex digits; null for reads. */
  readonly entryId: string | null;
  /**
   * The leader is asked only for the time that a lease has left. Its keys, which are very many, are read
   * here.
   */
  readonly readsKeysHere?: true;
  /** A membership change that waits until this member has caught up. */
  readonly catchesUp?: true;
  /** For such a change: the peers that were connected when it arrived, if the network reports them. */
  readonly connectedPeers?: readonly MemberId[];
  /** For such a change: this member's term and tick when it began to wait. */
  readonly asked?: { readonly term: Term; readonly tick: number };
  /** For such a change: the member has caught up, and waits to hear from more peers. */
  readonly awaitsPeers?: true;
}

export type IncomingRequest = Omit<PendingRequest, "revision" | "deadlineTick" | "entryId">;

const NONE: readonly PendingRequest[] = [];

export class PendingRequests {
  readonly #byRequestId = new InFlightMap<number, PendingRequest>();
  readonly #byEntryId = new InFlightMap<string, number>();

  static restore(state: readonly PendingRequest[]): PendingRequests {
    const pending = new PendingRequests();
    for (const request of state) pending.add(request);
    return pending;
  }

  /** In order of arrival. */
  capture(): readonly PendingRequest[] {
    return [...this.#byRequestId.values()];
  }

  get proposedCount(): number {
    return this.#byEntryId.size;
  }

  /** A request that is pending already keeps its place, so it must keep its deadline too. */
  add(pending: PendingRequest): void {
    this.#byRequestId.set(pending.requestId, pending);
    if (pending.entryId !== null) this.#byEntryId.set(pending.entryId, pending.requestId);
  }

  get(requestId: number): PendingRequest | undefined {
    return this.#byRequestId.get(requestId);
  }

  /**
   * Takes out the request of an applied entry; undefined when it came from another member, or has timed out.
   */
  takeByEntryId(entryId: string): PendingRequest | undefined {
    const requestId = this.#byEntryId.get(entryId);
    return requestId === undefined ? undefined : this.take(requestId);
  }

  take(requestId: number): PendingRequest | undefined {
    const pending = this.#byRequestId.get(requestId);
    if (!pending) return undefined;
    this.#byRequestId.delete(requestId);
    if (pending.entryId !== null) this.#byEntryId.delete(pending.entryId);
    return pending;
  }

  /** Takes out every request that has reached its deadline, oldest first. */
  takeExpired(tick: number): readonly PendingRequest[] {
    if (this.#byRequestId.size === 0) return NONE;
    const expired: PendingRequest[] = [];
    for (const pending of this.#byRequestId.values()) {
      // Every request has the same timeout, so the map is in order of deadline.
      if (pending.deadlineTick > tick) break;
      expired.push(pending);
    }
    for (const pending of expired) this.take(pending.requestId);
    return expired;
  }
}
