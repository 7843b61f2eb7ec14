// Puts the members' reports on their clients together: into a box for each member, and facts for the account.

import type { MemberId } from "../../base/ids.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import { ACTIVITIES } from "../../member/view/client_report.ts";
import { type ClientFact, combined, topicOf } from "./client_facts.ts";
import { type ClientRow, type ClientRows, worstFirst } from "./client_rows.ts";
import { LeaseFates } from "./lease_fates.ts";
import { type ClientLine, MemberClients, RECENT_MS } from "./member_clients.ts";
import { WatchFates } from "./watch_fates.ts";

/** A command that is typed by hand sends fewer requests than this in `RECENT_MS`, and gets no box. */
const STEADY_COUNT_MIN = 4;
/** A topic is told at once, and then at most this often. */
const TELL_EVERY_MS = 2_000;

export class ClientObserver {
  readonly #members = new Map<MemberId, MemberClients>();
  readonly #watches = new Map<MemberId, WatchFates>();
  readonly #untold = new Map<string, ClientFact>();
  readonly #toldAtMs = new Map<string, number>();
  readonly #tell = (fact: ClientFact): void => {
    const topic = topicOf(fact), earlier = this.#untold.get(topic);
    this.#untold.set(topic, earlier ? combined(earlier, fact) : fact);
  };
  readonly #leases = new LeaseFates(this.#members, this.#tell);

  take(line: ClientLine, nowMs: number): void {
    const id = line.glance.id as MemberId;
    if (!this.#members.has(id)) {
      const member = new MemberClients(line);
      this.#members.set(id, member);
      this.#watches.set(id, new WatchFates(member, this.#tell));
    }
    const member = this.#members.get(id)!;
    this.#leases.take(member, line, nowMs);
    const requests = member.take(line, nowMs);
    for (const ended of line.clients.endedWatches) this.#watches.get(id)!.takeEnded(ended, nowMs);
    for (const activity of ACTIVITIES) {
      const { failed, abandoned: abandonedCount } = requests[activity], count = failed + abandonedCount;
      const wasLeaderless = nowMs - member.leaderlessAtMs < RECENT_MS;
      if (count > 0) {
        this.#tell({ kind: "failed", member: id, activity, count, abandonedCount, wasLeaderless, names: [] });
      }
    }
  }

  /** The member's trace has ended. */
  close(id: MemberId): void {
    const member = this.#members.get(id);
    if (member !== undefined) member.isClosed = true;
  }

  forget(id: MemberId): void {
    this.close(id);
    this.#members.delete(id);
    this.#watches.delete(id);
  }

  /** Undefined while no leader has reported the lease's end. */
  leaseEnd(id: LeaseId): "expired" | "revoked" | undefined {
    const how = this.#leases.howEnded(id);
    return how === "unknown" ? undefined : how;
  }

  /**
   * Call this a few times a second.
   * @param ids all members of the cluster, with or without a trace.
   * @returns the facts since the last call, and the boxes of the members that have clients.
   */
  look(
    ids: readonly MemberId[],
    nowMs: number,
  ): { facts: readonly ClientFact[]; boxes: ReadonlyMap<MemberId, ClientRows> } {
    for (const id of [...this.#members.keys()]) if (!ids.includes(id)) this.forget(id);
    this.#leases.look(ids, nowMs);
    const members = [...this.#members.values()], boxes = new Map<MemberId, ClientRows>();
    const byRevision = members.toSorted((a, b) =>
      b.report.revision - a.report.revision || a.changesFrom - b.changesFrom
    );
    for (const member of members) {
      const watches = this.#watches.get(member.id)!, isOld = !member.responds(nowMs);
      watches.look(byRevision, nowMs);
      const rows = worstFirst([...this.#leases.rowsOf(member), ...watches.rows, ...requestRows(member)]);
      if (rows.length > 0) boxes.set(member.id, { rows, isOld });
    }
    return { facts: this.#takeDue(nowMs), boxes };
  }

  #takeDue(nowMs: number): ClientFact[] {
    for (const [topic, atMs] of this.#toldAtMs) {
      if (Math.abs(nowMs - atMs) >= TELL_EVERY_MS) this.#toldAtMs.delete(topic);
    }
    const due = [...this.#untold].filter(([topic]) => !this.#toldAtMs.has(topic));
    for (const [topic] of due) {
      this.#untold.delete(topic);
      this.#toldAtMs.set(topic, nowMs);
    }
    return due.map(([, fact]) => fact);
  }
}

function requestRows(
  { recentRequests: { ms, counts }, heardAtMs, leaderlessAtMs }: MemberClients,
): ClientRow[] {
  // At a member that has a leader, an abandoned request is more likely a program that has ended.
  const wasLeaderless = heardAtMs - leaderlessAtMs < RECENT_MS;
  return ACTIVITIES.flatMap((activity): ClientRow[] => {
    const { served, failed, abandoned } = counts[activity], row = { activity, name: null, count: 0 };
    const amount = failed + (wasLeaderless ? abandoned : 0);
    if (amount > 0) return [{ ...row, state: { kind: "failed", amount } }];
    if (served < STEADY_COUNT_MIN || activity === "renewals") return [];
    return [{
      ...row,
      state: { kind: "rate", amount: Math.max(1, Math.round(1_000 * served / Math.max(ms, 500))) },
    }];
  });
}
