// Passes client requests to a simulated member, and its responses back. A slot is the member's place in the
// simulator, which outlasts its crashes. Each request has two numbers, and this translates between them: `requestId`
// is unique in the whole run, and `driverRequestId` comes from the event loop (driver) of the running member.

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

  /** Continues the open requests of a member that was restored from a saved state of the simulator. */
  adopt(driver: MemberDriver): void {
    for (const [driverRequestId, requestId] of this.#facts.requests) {
      const ids = { driverRequestId, requestId };
      driver.adopt(driverRequestId, (response, last) => this.#answer(ids, response, last));
    }
  }

  ask(driver: MemberDriver, { requestId, request }: SimEvent & { kind: "request" }): void {
    // The driver can respond before it has returned the request's number.
    let driverRequestId = 0;
    let hasLastResponse = false;
    driverRequestId = driver.request(request, (response, last) => {
      hasLastResponse = last;
      this.#answer({ driverRequestId, requestId }, response, last);
    });
    if (!hasLastResponse) this.#facts.requests.set(driverRequestId, requestId);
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
    this.#fail(requestId, CONNECTION_REFUSED);
  }

  /** The requests without a response, including those that arrived while the member was paused. */
  get waiting(): readonly number[] {
    const { requests, held } = this.#facts;
    const heldIds = held.filter((event) => event.kind === "request").map(({ requestId }) => requestId);
    return [...requests.values(), ...heldIds];
  }

  /** These clients lose their connection. The result of their requests stays unknown. */
  disconnect(requestIds: readonly number[]): void {
    for (const requestId of requestIds) this.#fail(requestId, ETCD_ERRORS.timeoutDueToConnectionLost);
  }

  /** Ends a request with an error as its last response. */
  #fail(requestId: number, error: EtcdError): void {
    this.#host.onResponse(requestId, error, true);
  }

  /** @param last false while a stream has more responses. */
  #answer(ids: RequestIds, response: ClientResponse, last: boolean): void {
    if (last) this.#facts.requests.delete(ids.driverRequestId);
    this.#host.onResponse(ids.requestId, response, last);
  }
}
