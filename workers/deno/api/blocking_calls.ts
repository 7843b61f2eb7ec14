// The open calls of the Lock and Election services. Before a clean stop they are cancelled, as in etcd, so that a
// waiter's key does not block its queue after the waiter has got an error.

import { setTimeout as pause } from "node:timers/promises";
import { otherError } from "#core/base/etcd_error.ts";
import type { EtcdCall, MemberCall, MemberPort } from "#core/etcd/api/stream_services.ts";
import type { CallSink, OpenCall } from "#core/member/wire/rpc.ts";

export const CLOSING = otherError("transport is closing", "unavailable");

export class BlockingCalls {
  /** For each call, the function that ends it. */
  readonly #open = new Set<(limit: Promise<unknown>) => Promise<void>>();

  open(method: EtcdCall, context: MemberCall, sink: CallSink): OpenCall {
    let lastResponse: Promise<unknown> | null = null;
    const member = withResponses(context.member, (response) => lastResponse = response);
    const leave = async (limit: Promise<unknown>) => {
      lastResponse = null;
      call.cancel();
      // The client may ask another member at once, and must not lose the key of that second call.
      await Promise.race([lastResponse, limit]);
      if (this.#open.delete(leave)) sink.end(CLOSING);
    };
    this.#open.add(leave);
    const call = method.open(
      { ...context, member },
      {
        send: (response) => sink.send(response),
        end: (error) => {
          this.#open.delete(leave);
          sink.end(error);
        },
      },
    );
    return {
      ...call,
      cancel: () => {
        this.#open.delete(leave);
        call.cancel();
      },
    };
  }

  /** Resolves when the waiters' keys are deleted, or after `limitMs`. */
  async close(limitMs: number): Promise<void> {
    const timer = new AbortController();
    const limit = pause(limitMs, undefined, timer).catch(() => {});
    await Promise.all([...this.#open].map((leave) => leave(limit)));
    timer.abort();
  }
}

/** @param onRequest gets each request's first response, as a promise. */
function withResponses(member: MemberPort, onRequest: (response: Promise<unknown>) => void): MemberPort {
  return {
    request: (request, onResponse) => {
      const { promise, resolve } = Promise.withResolvers<unknown>();
      onRequest(promise);
      return member.request(request, (response, last) => {
        resolve(response);
        onResponse(response, last);
      });
    },
    streamMessage: (requestId, message) => member.streamMessage(requestId, message),
    ackResponses: (requestId, count) => member.ackResponses(requestId, count),
    cancel: (requestId) => member.cancel(requestId),
  };
}
