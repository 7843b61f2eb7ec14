// Lesson conditions about proxies, watches and leases. condition_table.ts describes each one.

import { isEtcdError } from "#core/base/etcd_error.ts";
import type { Revision, Term } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { ClientResponse } from "#core/member/io.ts";
import { leaderIn, type LessonMoment } from "../lesson_events.ts";
import { trackLeader } from "./elections.ts";
import {
  completedOperation,
  type ConditionMonitor,
  eventOfKind,
  until,
  when,
  workingLeader,
} from "./parts.ts";

/** A proxy counts as coalescing its clients' watches if it opens at most this many upstream. */
const FEW_WATCHES = 5;

export const watchesCoalesced = when((moment, [count]) => {
  const proxy = eventOfKind(moment, "proxy");
  return proxy !== null && proxy.watcherCount >= Number(count) && proxy.upstreamCount <= FEW_WATCHES;
});

export const proxyKilled = when((moment) =>
  eventOfKind(moment, "proxy")?.what === "killed" && moment.cluster !== null &&
  workingLeader(moment.cluster) !== null
);

export const proxyFailedOver = when((moment) => eventOfKind(moment, "proxy")?.what === "turned");

export function* expired([prefix]: readonly string[]): ConditionMonitor {
  /** Clients' requests that delete keys, by number, with their latest outcome. */
  const asked = new Map<number, ClientOperation>();
  yield* until((moment) => {
    const operation = eventOfKind(moment, "asked")?.operation ?? completedOperation(moment);
    const kind = operation?.request.kind;
    if (kind === "deleteRange" || kind === "leaseRevoke") asked.set(operation!.requestId, operation!);
    const deletions = eventOfKind(moment, "watch")?.events.filter(({ kind }) => kind === "delete") ?? [];
    return deletions.some(({ key, revision }) =>
      key.startsWith(prefix!) && ![...asked.values()].some((one) => mayHaveMade(one, revision))
    );
  });
}

/** A watch may deliver a change before the client that made it receives its answer. */
function mayHaveMade({ outcome, response }: ClientOperation, revision: Revision): boolean {
  return outcome === "waiting" || revisionOf(response) === revision;
}

/** The revision in an answer's header; null when there is none. */
function revisionOf(response: ClientResponse | null): Revision | null {
  return response && !isEtcdError(response) ? response.header.revision : null;
}

export function* registeredAgain(): ConditionMonitor {
  yield* until((moment) => {
    const response = completedOperation(moment)?.response;
    return response?.kind === "ok" && response.result.kind === "leaseKeepAlive" && response.result.ttl <= 0;
  });
  yield* until((moment) => {
    const { request, outcome } = completedOperation(moment) ?? {};
    return outcome === "ok" && request?.kind === "put" && request.lease !== "";
  });
}

export const compareFails = when((moment) => {
  const response = completedOperation(moment)?.response;
  return response?.kind === "ok" && response.result.kind === "txn" && !response.result.succeeded;
});

export function* replayed([count]: readonly string[]): ConditionMonitor {
  /**
   * By name: the revision at which a watch was created, and the number of older changes that it has received.
   */
  const watches = new Map<string, { readonly createdAt: Revision; received: number }>();
  for (;;) {
    const received = Math.max(0, ...[...watches.values()].map((watch) => watch.received));
    if (received >= Number(count)) return;
    const moment: LessonMoment = yield `${received}/${count}`;
    const notice = eventOfKind(moment, "watch");
    if (notice?.what === "created") {
      const createdAt = Math.max(0, ...(moment.cluster?.members ?? []).map(({ revision }) => revision));
      watches.set(notice.name, { createdAt, received: 0 });
    }
    const watch = notice && watches.get(notice.name);
    if (watch) watch.received += notice.events.filter(({ revision }) => revision <= watch.createdAt).length;
  }
}

export const watchCompacted = when((moment) => eventOfKind(moment, "watch")?.what === "compacted");

export function* leaseOutlivesLeader(): ConditionMonitor {
  const previousLeader = trackLeader();
  const granted = new Map<string, { atMs: number; ttl: number; term: Term }>();
  yield* until((moment) => {
    previousLeader(moment);
    const answer = completedOperation(moment);
    const leader = moment.cluster && leaderIn(moment.cluster);
    if (!answer?.response || isEtcdError(answer.response) || !leader) return false;
    const { result } = answer.response;
    if (result.kind === "leaseGrant") {
      granted.set(result.id, { atMs: moment.atMs, ttl: result.ttl, term: leader.term });
    }
    if (result.kind !== "leaseTimeToLive" && result.kind !== "leaseKeepAlive") return false;
    const lease = granted.get(result.id);
    return lease !== undefined && result.ttl > 0 && leader.term > lease.term &&
      moment.atMs - lease.atMs > lease.ttl * 1000;
  });
}
