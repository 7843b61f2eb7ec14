// What one member has reported about its clients lately. Times are by the reader's clock.

import type { MemberId, Revision } from "../../base/ids.ts";
import type { KeySpan } from "../../member/kv/key_text.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import {
  ACTIVITIES,
  type Activity,
  type ChangedKey,
  type ClientReport,
  isStuck,
  type RenewedLease,
  type RequestCounts,
} from "../../member/view/client_report.ts";
import type { ViewSummary } from "../../member/view/trace_line.ts";

export interface ClientLine {
  readonly glance: Pick<ViewSummary, "id" | "leader" | "applied">;
  readonly clients: ClientReport;
  /** By the member's clock. */
  readonly sentAtMs: number;
  /** It is the first of its stream, or the reader has missed the one before. */
  readonly followsGap: boolean;
}

export interface SeenLease extends RenewedLease {
  readonly seenAtMs: number;
}

/** A member sends ten lines a second. After this long without one, it is not responding. */
export const SILENCE_MS = 2_000;
/** Rates and failures are those of this time. */
export const RECENT_MS = 5_000;
const CHANGE_COUNT_MAX = 2_000;
const LEASE_COUNT_MAX = 500;
const OPENED_COUNT_MAX = 100;

export class MemberClients {
  readonly id: MemberId;
  report: ClientReport;
  heardAtMs = 0;
  /** Its stream has ended, and with it the connections of its clients. */
  isClosed = false;
  /** Since when every line has been read. */
  wholeSinceMs = 0;
  leaderlessAtMs = -Infinity;
  /** When it last had stuck renewals that it did not list. */
  unlistedStuckAtMs = -Infinity;
  /** Its last word on each lease, the oldest first. */
  readonly leases = new Map<LeaseId, SeenLease>();
  /** These have every change after `changesFrom`. */
  changes: (ChangedKey & { readonly atMs: number })[] = [];
  changesFrom: Revision = 0;
  /** The newest watches that it has gained. */
  openedWatches: (KeySpan & { readonly count: number; readonly atMs: number })[] = [];
  #sentAtMs = 0;
  #samples: { readonly atMs: number; readonly report: Pick<ClientReport, "requests" | "revision"> }[] = [];

  constructor({ glance, clients }: ClientLine) {
    this.id = glance.id as MemberId;
    this.report = clients;
  }

  /** @returns the requests that have ended since the line before. */
  take(line: ClientLine, nowMs: number): Record<Activity, RequestCounts> {
    const { clients, glance, sentAtMs, followsGap } = line;
    // A member that has restarted counts from 0 again.
    if (this.isClosed) this.#samples = [];
    const before = this.#samples.at(-1)?.report ?? clients;
    if (followsGap || Math.abs(sentAtMs - this.#sentAtMs) > SILENCE_MS) this.wholeSinceMs = nowMs;
    if (followsGap || clients.untoldChangeCount > 0 || !this.#explains(clients)) {
      this.changesFrom = clients.revision;
    }
    this.#sentAtMs = sentAtMs;
    this.#findOpenedWatches(clients, nowMs);
    this.report = clients;
    this.heardAtMs = nowMs;
    this.isClosed = false;
    if (glance.leader === null) this.leaderlessAtMs = nowMs;
    this.#takeLeases(clients, nowMs);
    this.changes.push(...clients.changes.map((change) => ({ ...change, atMs: nowMs })));
    const dropped = this.changes.splice(0, this.changes.length - CHANGE_COUNT_MAX);
    this.changesFrom = Math.max(this.changesFrom, ...dropped.map(({ last }) => last));
    const { requests, revision } = clients;
    this.#samples.push({ atMs: nowMs, report: { requests, revision } });
    while (this.#samples[0]!.atMs < nowMs - RECENT_MS) this.#samples.shift();
    const ended = difference(requests, before.requests);
    // A stream that is refused at its start has named no lease.
    if (ended.renewals.failed > 0) this.unlistedStuckAtMs = nowMs;
    return ended;
  }

  /** False after a snapshot, which moves the revision without changes. */
  #explains({ revision, changes }: ClientReport): boolean {
    return revision === this.report.revision ||
      changes.some(({ first }) => first === this.report.revision + 1);
  }

  #findOpenedWatches({ watches }: ClientReport, atMs: number): void {
    for (const { from, end, count } of watches) {
      const before = this.report.watches.filter((one) => one.from === from && one.end === end);
      const gained = before.reduce((left, one) => left - one.count, count);
      if (gained > 0) this.openedWatches.push({ from, end, count: gained, atMs });
    }
    this.openedWatches.splice(0, this.openedWatches.length - OPENED_COUNT_MAX);
  }

  #takeLeases({ leases, stuckLeaseCount }: ClientReport, nowMs: number): void {
    if (stuckLeaseCount > leases.filter(isStuck).length) this.unlistedStuckAtMs = nowMs;
    for (const lease of leases) {
      this.leases.delete(lease.id);
      this.leases.set(lease.id, { ...lease, seenAtMs: nowMs });
    }
    for (const id of this.leases.keys()) if (this.leases.size > LEASE_COUNT_MAX) this.leases.delete(id);
  }

  responds(nowMs: number): boolean {
    return !this.isClosed && nowMs - this.heardAtMs < SILENCE_MS;
  }

  /** The revision that it had reported by then; 0 if it had reported none. */
  revisionAt(ms: number): Revision {
    return this.#samples.findLast(({ atMs }) => atMs <= ms)?.report.revision ?? 0;
  }

  get recentRequests(): { readonly ms: number; readonly counts: Record<Activity, RequestCounts> } {
    const { atMs, report } = this.#samples[0]!;
    return { ms: this.heardAtMs - atMs, counts: difference(this.report.requests, report.requests) };
  }
}

export function askedAtMs({ seenAtMs, askedAgoMs }: SeenLease): number {
  return seenAtMs - askedAgoMs;
}

function difference(now: ClientReport["requests"], before: ClientReport["requests"]) {
  const of = (activity: Activity) => ({
    served: now[activity].served - before[activity].served,
    failed: now[activity].failed - before[activity].failed,
    abandoned: now[activity].abandoned - before[activity].abandoned,
  });
  return Object.fromEntries(ACTIVITIES.map((one) => [one, of(one)])) as Record<Activity, RequestCounts>;
}
