// One renewal of `lease keep-alive`, as etcd's client makes it: it requires a leader, moves on from a member that
// has none, and gives up once the lease may have expired. (clientv3/lease.go: recvKeepAliveLoop, deadlineLoop)

import { type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import type { MemberAnswer } from "../api/answers.ts";
import { type CtlRun, requestFrom } from "./step.ts";

/** (retryConnWait) */
const RETRY_MS = 500;

export interface Renewal {
  readonly id: LeaseId;
  /** The first one is asked first. */
  readonly endpoints: readonly string[];
  /** The time until the lease may expire. */
  readonly leftMs: number;
}

export interface Renewed {
  readonly kind: "renewed";
  readonly answer: MemberAnswer;
  /** Beginning with the one that has answered. */
  readonly endpoints: readonly string[];
}

/** Null if no member has renewed the lease in time. */
export function* renew({ id, endpoints, leftMs }: Renewal): CtlRun<Renewed | EtcdError | null> {
  while (leftMs > 0) {
    const [endpoint = "", ...others] = endpoints;
    const reply = yield* requestFrom(
      endpoint,
      { kind: "leaseKeepAlive", id, requireLeader: true },
      endpoints,
    );
    if (reply.kind === "answered") {
      const { response, tookMs } = reply;
      if (!isEtcdError(response)) return { kind: "renewed", answer: response, endpoints };
      if (response.code !== "unavailable" && response.code !== "deadlineExceeded") return response;
      leftMs -= tookMs;
    }
    yield { kind: "wait", ms: RETRY_MS };
    leftMs -= RETRY_MS;
    endpoints = [...others, endpoint];
  }
  return null;
}
