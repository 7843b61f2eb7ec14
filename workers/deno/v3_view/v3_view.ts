// The member as v3 clients see it: without the keys of the v2 store, which etcd keeps apart. Requests are rewritten
// before they are proposed, and responses are filtered. The store and the log know nothing of it, so members of
// all releases apply the same entries alike.

import { ETCD_ERRORS, isEtcdError, otherError } from "#core/base/etcd_error.ts";
import type { MemberPort } from "#core/etcd/api/stream_services.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import { isRead } from "#core/member/clients/request_kinds.ts";
import type { OnResponse } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse, WatchMessage } from "#core/member/io.ts";
import { deleteRangeRequest, type RequestOp } from "#core/member/kv/requests.ts";
import type { Member } from "#core/member/member.ts";
import { reportFailure } from "../net/request_failure.ts";
import { V2_PREFIX } from "./v2_layout.ts";
import { HIDDEN, isHidden } from "./hidden_range.ts";
import { mentionsHidden, writesHidden } from "./split_ops.ts";
import { askSplit } from "./split_request.ts";
import { VisibleEvents } from "./visible_events.ts";

const RESERVED = otherError(
  `etcdserver: keys under ${V2_PREFIX} hold Flotilla's v2 store; change them through the v2 API, or use another prefix`,
  "invalidArgument",
);
const ALL_HIDDEN = deleteRangeRequest(HIDDEN);

interface Parts {
  readonly driver: MemberPort;
  readonly member: Pick<Member, "machine">;
  /** The interval of a watch's progress reports. */
  readonly progressMs: number;
}

export class V3View implements MemberPort {
  readonly #parts: Parts;
  /**
   * The requests that take several of the member's, each with the number of the latest. They have negative numbers,
   * which the member does not use.
   */
  readonly #split = new Map<number, number | null>();
  #splitCount = 0;
  readonly #streams = new Map<number, VisibleEvents>();
  #hasSeenHiddenKeys = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  request(request: ClientRequest, onResponse: OnResponse, credentials?: Credentials): number {
    const { driver } = this.#parts;
    switch (request.kind) {
      case "range":
      case "put":
      case "deleteRange":
      case "txn":
        if (mentionsHidden(request)) return this.#requestVisible(request, onResponse, credentials);
        return driver.request(request, onResponse, credentials);
      case "watch":
        return this.#watch(request, onResponse, credentials);
      case "leaseTimeToLive":
        return driver.request(
          request,
          (answer, last) => onResponse(this.#withVisibleKeys(answer), last),
          credentials,
        );
      default:
        return driver.request(request, onResponse, credentials);
    }
  }

  streamMessage(requestId: number, message: WatchMessage): void {
    this.#streams.get(requestId)?.onMessage(message);
    this.#parts.driver.streamMessage(requestId, message);
  }

  ackResponses(requestId: number, count?: number): void {
    this.#parts.driver.ackResponses(requestId, count);
  }

  cancel(requestId: number): void {
    this.#parts.driver.cancel(this.#split.get(requestId) ?? requestId);
    this.#split.delete(requestId);
    this.#streams.delete(requestId);
  }

  /** Counts deleted keys too, until they are compacted. It stays true, because a watch may still read those. */
  readonly #hasHiddenKeys = (): boolean => {
    // The request itself counts as one.
    return this.#hasSeenHiddenKeys ||= this.#parts.member.machine.kv.keyCountOf(ALL_HIDDEN) > 1;
  };

  #requestVisible(request: RequestOp, onResponse: OnResponse, credentials?: Credentials): number {
    const requestId = -(this.#splitCount += 1);
    this.#split.set(requestId, null);
    const ask = (part: ClientRequest) =>
      new Promise<ClientResponse>((resolve) => {
        if (!this.#split.has(requestId)) return resolve(ETCD_ERRORS.requestCancelled);
        this.#split.set(requestId, this.#parts.driver.request(part, resolve, credentials));
      });
    this.#answer(request, ask).then((answer) => {
      if (this.#split.delete(requestId)) onResponse(answer, true);
    }).catch((error) => {
      reportFailure(error);
      if (this.#split.delete(requestId)) onResponse(otherError("internal error", "internal"), true);
    });
    return requestId;
  }

  async #answer(
    request: RequestOp,
    ask: (part: ClientRequest) => Promise<ClientResponse>,
  ): Promise<ClientResponse> {
    if (writesHidden(request)) return RESERVED;
    // A read can be repeated if the first hidden key arrives meanwhile. A write cannot, so it is always split.
    if (isRead(request) && !this.#hasHiddenKeys()) {
      const answer = await ask(request);
      if (!this.#hasHiddenKeys()) return answer;
    }
    return await askSplit(request, ask);
  }

  #watch(request: ClientRequest, onResponse: OnResponse, credentials?: Credentials): number {
    const { driver, progressMs } = this.#parts;
    const events = new VisibleEvents({
      hasHiddenKeys: this.#hasHiddenKeys,
      progressMs,
      nowMs: () => performance.now(),
    });
    const requestId = driver.request(request, (answer, last) => {
      if (last) this.#streams.delete(requestId);
      if (isEtcdError(answer) || answer.result.kind !== "watch") return onResponse(answer, last);
      const result = events.filter(answer.result);
      if (result === null) driver.ackResponses(requestId);
      else onResponse(result === answer.result ? answer : { ...answer, result }, last);
    }, credentials);
    this.#streams.set(requestId, events);
    return requestId;
  }

  /** v2 keys have no lease, unless a v3 client has attached one at etcd or at an earlier release. */
  #withVisibleKeys(answer: ClientResponse): ClientResponse {
    if (isEtcdError(answer) || answer.result.kind !== "leaseTimeToLive" || !this.#hasHiddenKeys()) {
      return answer;
    }
    const { kv } = this.#parts.member.machine, { result } = answer;
    // Reading the keys of a large response takes long, so the range that they span is checked first.
    const { range } = kv.attachedKeys(result.id);
    if (range !== null && !mentionsHidden(deleteRangeRequest(range))) return answer;
    return { ...answer, result: { ...result, keys: result.keys.filter((key) => !isHidden(key)) } };
  }
}
