// The responses of one gRPC call, for a caller that awaits them one by one.

import { type EtcdError, otherError } from "#core/base/etcd_error.ts";
import { errorText } from "#core/base/refusal.ts";
import type { WireCall } from "#core/etcd/ctl/grpc_calls.ts";
import { DEADLINE } from "#core/etcd/ctl/step.ts";
import { later } from "../net/later.ts";
import { type GrpcCall, type GrpcChannel, REQUIRE_LEADER } from "./grpc_channel.ts";
import type { Header } from "../http2/header_map.ts";

/** The end of a call is an error, whose code may be "ok". */
export type Received<Answer> = { readonly kind: "answer"; readonly answer: Answer } | EtcdError;

export const TIMED_OUT = otherError(DEADLINE, "deadlineExceeded");
/** A timer keeps its call in memory, also after the call has ended. */
const TIMER_MS_MAX = 5_000;

export class Responses<Answer> {
  readonly #call: GrpcCall;
  /** Callers handle a response synchronously, so this holds no more than one read from the socket. */
  readonly #queue: Received<Answer>[] = [];
  #wake = () => {};
  #wakesAtMs = Infinity;

  constructor(
    channel: GrpcChannel,
    { path, message, read, isStream, requireLeader }: WireCall<Answer>,
    metadata: readonly Header[] = [],
  ) {
    this.#call = channel.open(path, {
      onMessage: (bytes) => {
        try {
          this.#push({ kind: "answer", answer: read(bytes) });
        } catch (error) {
          this.#push(otherError(`grpc: cannot read the response: ${errorText(error)}`, "internal"));
        }
      },
      onStatus: (code, why) => this.#push(otherError(why, code)),
    }, requireLeader ? [...metadata, REQUIRE_LEADER] : metadata);
    this.#call.send(message);
    if (!isStream) this.#call.end();
  }

  /** @param deadlineMs on the clock of `performance.now()`, which a change of the system's time does not move. */
  async next(deadlineMs: number): Promise<Received<Answer>> {
    while (this.#queue.length === 0 && performance.now() < deadlineMs) {
      this.#wakeBy(deadlineMs);
      await new Promise<void>((resolve) => this.#wake = resolve);
    }
    return this.#queue.shift() ?? TIMED_OUT;
  }

  /** The first response, after which the call ends. */
  async only(deadlineMs: number): Promise<Received<Answer>> {
    const received = await this.next(deadlineMs);
    this.cancel();
    return received;
  }

  cancel(): void {
    this.#call.cancel();
  }

  /** An earlier timer serves too, because `next` then waits again. */
  #wakeBy(deadlineMs: number): void {
    if (this.#wakesAtMs <= deadlineMs) return;
    this.#wakesAtMs = deadlineMs;
    later(Math.max(0, Math.min(deadlineMs - performance.now(), TIMER_MS_MAX)), () => {
      this.#wakesAtMs = Infinity;
      this.#wake();
    });
  }

  #push(received: Received<Answer>): void {
    this.#queue.push(received);
    this.#wake();
  }
}
