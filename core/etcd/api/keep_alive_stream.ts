// The LeaseKeepAlive stream: each message renews a lease, and each response has its new time to live, in the
// same order.

import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import { Queue } from "../../base/queue.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import type { ClientResponse } from "../../member/io.ts";
import { int64ToId, leaseToWire } from "../../member/wire/integers.ts";
import { Lease } from "../../member/wire/gen/rpc_pb.ts";
import { call, type CallMethod } from "../../member/wire/rpc.ts";
import { headerOf, type MemberAnswer, resultOf } from "./answers.ts";
import type { MemberCall } from "./member_port.ts";

/**
 * Limit on a stream's keep-alives whose responses are not sent yet. A client may renew all its leases at
 * once.
 */
const PENDING_COUNT_MAX = 65_536;
/**
 * Limit on a stream's concurrent requests to the member. The rest are queued, so other clients are not
 * starved.
 */
const IN_FLIGHT_COUNT_MAX = 512;

export const LEASE_KEEP_ALIVE: CallMethod<MemberCall> = call(
  Lease.method.leaseKeepAlive,
  ({ member, requireLeader }: MemberCall, reply) => {
    /** Keep-alives that have not been submitted to the member yet. */
    const waiting = new Queue<LeaseId>();
    /**
     * Oldest first. The requests run together, so that they share the member's read rounds, and are answered
     * in order.
     */
    const inFlight = new Queue<{ requestId: number; response: ClientResponse | null }>();
    let unackedCount = 0;
    let isHalfClosed = false;

    const end = (error: EtcdError | null) => {
      waiting.clear();
      for (const { requestId, response } of inFlight.clear()) if (!response) member.cancel(requestId);
      reply.end(error);
    };
    const ask = (id: LeaseId) => {
      const asked = { requestId: 0, response: null as ClientResponse | null };
      inFlight.push(asked);
      const renewal = { kind: "leaseKeepAlive", id, ...(requireLeader && { requireLeader }) } as const;
      asked.requestId = member.request(renewal, (response) => {
        asked.response = response;
        respondInOrder();
      });
    };
    const respondInOrder = () => {
      while (inFlight.peek()?.response) {
        const { response } = inFlight.shift()!;
        if (isEtcdError(response!)) return end(response);
        unackedCount += 1;
        reply.send(responseOf(response!));
      }
      if (inFlight.length === 0) {
        while (waiting.length > 0 && inFlight.length < IN_FLIGHT_COUNT_MAX) ask(waiting.shift()!);
      }
      if (isHalfClosed && inFlight.length === 0) end(null);
    };
    return {
      take: ({ ID }) => {
        if (waiting.length + inFlight.length + unackedCount >= PENDING_COUNT_MAX) {
          return end(ETCD_ERRORS.tooManyRequests);
        }
        const id = int64ToId(ID);
        if (waiting.length > 0 || inFlight.length >= IN_FLIGHT_COUNT_MAX) waiting.push(id);
        else ask(id);
      },
      halfClose: () => {
        isHalfClosed = true;
        respondInOrder();
      },
      cancel: () => {
        waiting.clear();
        for (const { requestId } of inFlight.clear()) member.cancel(requestId);
      },
      ackResponses: (count) => {
        unackedCount = Math.max(0, unackedCount - count);
      },
    };
  },
);

function responseOf(answer: MemberAnswer) {
  const { id, ttl } = resultOf(answer, "leaseKeepAlive");
  return { header: headerOf(answer), ID: leaseToWire(id), TTL: BigInt(ttl) };
}
