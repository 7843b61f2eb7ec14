// Records client requests and responses. This history is the input of the checker in linearizability.ts.

import { type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import type { MemberId } from "../../base/ids.ts";
import type { ClientRequest, ClientResponse } from "../../member/io.ts";

/**
 * The outcome of a request as its client knows it. "ok": it was applied as the response shows. "failed": it
 * was certainly not applied. "unknown": it may have been applied, may still be, or never will be. "waiting":
 * there is no response yet.
 */
export type OperationOutcome = "ok" | "failed" | "unknown" | "waiting";

export interface ClientOperation {
  /** The number of the request within the run. */
  readonly requestId: number;
  /** The member that got the request. */
  readonly member: MemberId;
  readonly request: ClientRequest;
  readonly invokedAtMs: number;
  readonly returnedAtMs: number | null;
  /** Positions in the order of all requests and responses, because several can fall into one millisecond. */
  readonly invokedAt: number;
  readonly returnedAt: number | null;
  readonly response: ClientResponse | null;
  readonly outcome: OperationOutcome;
}

export interface ClientHistoryState {
  readonly operations: readonly ClientOperation[];
  readonly nextPlace: number;
}

/** Collects the operations of a run in the order of their requests. */
export class ClientHistory {
  readonly #operations: ClientOperation[];
  readonly #places = new Map<number, number>();
  #nextPlace: number;

  constructor(from?: ClientHistoryState) {
    this.#operations = from ? [...from.operations] : [];
    this.#nextPlace = from?.nextPlace ?? 0;
    this.#operations.forEach(({ requestId }, place) => this.#places.set(requestId, place));
  }

  capture(): ClientHistoryState {
    return { operations: [...this.#operations], nextPlace: this.#nextPlace };
  }

  get operations(): readonly ClientOperation[] {
    return this.#operations;
  }

  operation(requestId: number): ClientOperation | null {
    return this.#operations[this.#places.get(requestId) ?? -1] ?? null;
  }

  /** Records a request. Each request number is used once. */
  invoked(asked: { requestId: number; member: MemberId; request: ClientRequest; atMs: number }): void {
    const { requestId, member, request, atMs } = asked;
    this.#places.set(requestId, this.#operations.length);
    this.#operations.push({
      requestId,
      member,
      request,
      invokedAtMs: atMs,
      returnedAtMs: null,
      invokedAt: this.#nextPlace++,
      returnedAt: null,
      response: null,
      outcome: "waiting",
    });
  }

  /** Records a response. A response to a request outside this history is ignored. */
  returned(requestId: number, response: ClientResponse, atMs: number): void {
    const place = this.#places.get(requestId);
    if (place === undefined || this.#operations[place]!.outcome !== "waiting") return;
    const operation = this.#operations[place]!;
    this.#operations[place] = {
      ...operation,
      returnedAtMs: atMs,
      returnedAt: this.#nextPlace++,
      response,
      outcome: isEtcdError(response) ? outcomeOfError(response) : "ok",
    };
  }
}

/** Errors that are certain refusals although their gRPC code usually leaves the outcome open. */
const CERTAIN_MESSAGES = new Set([
  "connection refused",
  "etcdserver: not leader",
  "etcdserver: no leader",
  "etcdserver: rpc not supported for learner",
]);

/**
 * Whether the request was certainly not applied after this error, or may have been. (The rule of gRPC and
 * etcd for safe retries)
 */
export function outcomeOfError({ code, message }: EtcdError): "failed" | "unknown" {
  if (CERTAIN_MESSAGES.has(message)) return "failed";
  switch (code) {
    case "unavailable":
    case "unknown":
    case "cancelled":
    case "deadlineExceeded":
    case "aborted":
    case "internal":
    case "dataLoss":
      return "unknown";
    default:
      return "failed";
  }
}
