// Revisions must follow real time: a request that is made after another one's response must get the same
// revision or a later one, and every change gets its own revision. A violation is detected at the first wrong
// response.

import { describeState, type LiveOf, mapOf, plain, type SavedOf } from "../../base/state.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { MemberId, Revision } from "../../base/ids.ts";
import type { ClientRequest, ClientResponse } from "../../member/io.ts";
import type { SimObserver } from "../sim/simulator.ts";
import { Violation } from "../violation.ts";
import { VIOLATION_REASONS } from "./reasons.ts";

/** A request without a response yet, and the newest revision in any response before it. */
interface OpenRequest {
  readonly member: MemberId;
  readonly newest: Revision;
}

const STATE = describeState({ newest: plain<Revision>(0), asked: mapOf<number, OpenRequest>() });
export type RealTimeOrderState = SavedOf<typeof STATE>;

export class RealTimeOrder implements SimObserver {
  readonly checksRaft = true;
  readonly #state: LiveOf<typeof STATE>;
  #broken: Violation | null = null;

  constructor(from?: RealTimeOrderState) {
    this.#state = STATE.load(from);
  }

  /** The copy does not change with this object. */
  capture(): RealTimeOrderState {
    return STATE.save(this.#state);
  }

  onRequest(requestId: number, member: MemberId, request: ClientRequest): void {
    if (!isOrdered(request)) return;
    this.#state.asked.set(requestId, { member, newest: this.#state.newest });
  }

  onResponse(requestId: number, response: ClientResponse): void {
    const asked = this.#state.asked.get(requestId);
    if (asked === undefined) return;
    this.#state.asked.delete(requestId);
    if (isEtcdError(response)) return;
    const { result, header } = response;
    const revision = "revision" in result ? result.revision : header.revision;
    const changes = result.kind === "put" || (result.kind === "deleteRange" && result.deleted > 0);
    if (revision < asked.newest || (changes && revision === asked.newest)) {
      this.#broken ??= new Violation(
        "linearizable",
        [asked.member],
        VIOLATION_REASONS.staleResponse(asked.member, revision, asked.newest),
      );
    }
    this.#state.newest = Math.max(this.#state.newest, revision);
  }

  /** Called when the member has finished its step, so that the member is not blamed for a wrong response. */
  afterStep(): void {
    if (this.#broken !== null) throw this.#broken;
  }
}

/** Requests with responses that belong to the order of all changes. */
function isOrdered(request: ClientRequest): boolean {
  switch (request.kind) {
    case "put":
    case "deleteRange":
    case "txn":
      return true;
    case "range":
      return !request.serializable && request.revision === 0;
    default:
      return false;
  }
}
