// The clients of a simulated member. A run numbers its requests across all members, and a driver numbers those of
// one start, so this translates between the two.

import { ETCD_ERRORS, type EtcdError, otherError } from "../../base/etcd_error.ts";
import type { MemberDriver } from "../../member/driver.ts";
import type { ClientResponse } from "../../member/io.ts";
import type { SimEvent } from "./event_queue.ts";
import type { SlotFacts, SlotHost } from "./slot_state.ts";

/** The error when no member listens at the address: the request was certainly not carried out. */
export const CONNECTION_REFUSED: EtcdError = otherError("connection refused", "unavailable");

interface RequestIds {
  readonly driverRequestId: number;
  readonly requestId: number;
}

export class SlotClients {
  readonly #host: SlotHost;
  readonly #facts: SlotFacts;

  constructor(host: SlotHost, facts: SlotFacts) {
    this.#host = host;
    this.#facts = facts;
  }

  /** Continues the requests of a member that was restored from a keyframe. */
  adopt(driver: MemberDriver): void {
    for (const [driverRequestId, requestId] of this.#facts.requests) {
      driver.adopt(
        driverRequestId,
        (response, last) => this.#answer({ driverRequestId, requestId }, response, last),
      );
    }
  }

  ask(driver: MemberDriver, { requestId, request }: SimEvent & { kind: "request" }): void {
    // The driver can respond before it has returned the request's number.
    let driverRequestId = 0;
    let isOver = false;
    driverRequestId = driver.request(request, (response, last) => {
      isOver = last;
      this.#answer({ driverRequestId, requestId }, response, last);
    });
    if (!isOver) this.#facts.requests.set(driverRequestId, requestId);
  }

  /** A client sends a message on its stream ("say"), has read some responses ("taken"), or gives up. */
  onStreamEvent(driver: MemberDriver, event: SimEvent & { kind: "say" | "taken" | "cancel" }): void {
    const { requests } = this.#facts;
    for (const [driverRequestId, requestId] of requests) {
      if (requestId !== event.requestId) continue;
      if (event.kind === "say") return driver.streamMessage(driverRequestId, event.message);
      if (event.kind === "taken") return driver.ackResponses(driverRequestId, event.count);
      requests.delete(driverRequestId);
      return driver.cancel(driverRequestId);
    }
  }

  /** Answers a request to a member that does not run. */
  refuse(requestId: number): void {
    this.#host.onResponse(requestId, CONNECTION_REFUSED, true);
  }

  /** The requests without a response, including those that arrived while the member was paused. */
  get waiting(): readonly number[] {
    const { requests, held } = this.#facts;
    const heldIds = held.filter((event) => event.kind === "request").map(({ requestId }) => requestId);
    return [...requests.values(), ...heldIds];
  }

  /** These clients lose their connection. The result of their requests stays unknown. */
  disconnect(requestIds: readonly number[]): void {
    for (const requestId of requestIds) {
      this.#host.onResponse(requestId, ETCD_ERRORS.timeoutDueToConnectionLost, true);
    }
  }

  #answer(ids: RequestIds, response: ClientResponse, last: boolean): void {
    if (last) this.#facts.requests.delete(ids.driverRequestId);
    this.#host.onResponse(ids.requestId, response, last);
  }
}
