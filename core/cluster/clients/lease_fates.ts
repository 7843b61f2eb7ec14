// Follows leases: their ends and the causes, renewals that move, and keys that are registered again.

import type { LogIndex, MemberId, Revision } from "../../base/ids.ts";
import type { KeyText } from "../../member/kv/key_text.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import {
  type EndedLeases,
  isStuck,
  type KeyName,
  LISTED_COUNT_MAX,
  type RenewedLease,
} from "../../member/view/client_report.ts";
import { nameText } from "../../member/view/key_name.ts";
import type { ClientFact, ExpiryCause } from "./client_facts.ts";
import type { ClientRow, RowState } from "./client_rows.ts";
import { askedAtMs, type ClientLine, type MemberClients } from "./member_clients.ts";

/** News waits this long for the other members' lines of the same moment, and a follower's for the leader's. */
const WAIT_MS = 500;
const UNKNOWN_WAIT_MS = 1_500;
/** An expired lease keeps its row this long, and then until its member is well or its key is back. */
const EXPIRED_STAYS_MS = 10_000;
const REMEMBERED_COUNT_MAX = 1_000;

interface End extends EndedLeases {
  readonly atMs: number;
}

interface Loss {
  readonly end: End;
  /** Its last renewals went to this member, which has failed them or stopped responding. */
  readonly member: MemberClients;
}

export class LeaseFates {
  readonly #members: ReadonlyMap<MemberId, MemberClients>;
  readonly #tell: (fact: ClientFact) => void;
  #waiting: (End | { readonly atMs: number; readonly registered: KeyText })[] = [];
  /** The ends up to this entry have been reported by a leader, told, or were over before the first line. */
  #knownIndex: LogIndex = 0;
  readonly #ends = new Map<LeaseId, End["how"]>();
  readonly #names = new Map<LeaseId, KeyName>();
  readonly #losses = new Map<LeaseId, Loss>();
  /** The member that has confirmed each lease's latest renewal. */
  readonly #carriers = new Map<LeaseId, { readonly member: MemberClients; readonly atMs: number }>();
  /** The keys of expired leases that have no new lease, each with the revision that deleted it. */
  readonly #lostKeys = new Map<KeyText, Revision>();

  constructor(members: ReadonlyMap<MemberId, MemberClients>, tell: (fact: ClientFact) => void) {
    this.#members = members;
    this.#tell = tell;
  }

  howEnded(id: LeaseId): End["how"] | undefined {
    return this.#ends.get(id);
  }

  /** Call this before `member` takes the line. */
  take(member: MemberClients, { glance, clients }: ClientLine, nowMs: number): void {
    if (member.heardAtMs === 0) this.#knownIndex = Math.max(this.#knownIndex, glance.applied);
    for (const lease of clients.leases) {
      if (lease.name !== null) remember(this.#names, lease.id, lease.name);
      this.#findMove(lease, member, nowMs);
    }
    for (const ended of clients.endedLeases) {
      this.#waiting.push({ ...ended, atMs: nowMs });
      if (ended.how === "unknown") continue;
      this.#knownIndex = Math.max(this.#knownIndex, ended.index);
      if (ended.id !== undefined) remember(this.#ends, ended.id, ended.how);
      if (ended.how !== "expired" || ended.name?.isPrefix !== false) continue;
      const deletion = clients.changes.find(({ key, kind }) => kind === "delete" && key === ended.name!.key);
      remember(this.#lostKeys, ended.name.key, deletion?.last ?? clients.revision);
    }
    for (const { key, kind, last } of clients.changes) {
      if (kind !== "leased" || last <= (this.#lostKeys.get(key) ?? Infinity)) continue;
      this.#lostKeys.delete(key);
      this.#waiting.push({ atMs: nowMs, registered: key });
    }
  }

  /** A client that takes healthy members in turn has not moved. */
  #findMove({ id, name, renewedAgoMs }: RenewedLease, to: MemberClients, nowMs: number): void {
    const atMs = nowMs - (renewedAgoMs ?? Infinity), before = this.#carriers.get(id);
    if (atMs <= (before?.atMs ?? -Infinity)) return;
    const from = before?.member ?? to;
    // A line that was held up makes an old renewal look new.
    const isRepeated = from !== to && renewedAgoMs! >= (to.leases.get(id)?.renewedAgoMs ?? Infinity);
    if (isRepeated) return;
    remember(this.#carriers, id, { member: to, atMs });
    if (from === to) return;
    const hadTrouble = !from.responds(nowMs) ||
      Math.max(from.leaderlessAtMs, from.wholeSinceMs) > before!.atMs;
    if (!hadTrouble && from.leases.get(id)?.state !== "failed") return;
    const isPartial = [from, to].some(({ report }) => report.leaseCount > report.leases.length);
    this.#tell({
      kind: "moved",
      from: from.id,
      to: to.id,
      isPartial,
      count: 1,
      names: namesOf({ id, name }),
    });
  }

  /** Tells what has waited long enough. @param ids all members of the cluster. */
  look(ids: readonly MemberId[], nowMs: number): void {
    const isDue = (one: { readonly atMs: number }) =>
      nowMs - one.atMs >= ("how" in one && one.how === "unknown" ? UNKNOWN_WAIT_MS : WAIT_MS);
    const due = this.#waiting.filter(isDue);
    this.#waiting = this.#waiting.filter((one) => !isDue(one));
    for (const one of due) {
      if ("how" in one) this.#tellEnd(one, ids, nowMs);
      else {
        this.#tell({
          kind: "registered",
          count: 1,
          names: [nameText({ key: one.registered, isPrefix: false })],
        });
      }
    }
    for (const [id, { end, member }] of this.#losses) {
      const isWell = member.responds(nowMs) && member.leaderlessAtMs < member.heardAtMs;
      const isBack = end.name?.isPrefix === false && !this.#lostKeys.has(end.name.key);
      if (nowMs - end.atMs > EXPIRED_STAYS_MS && (isWell || isBack)) this.#losses.delete(id);
    }
  }

  #tellEnd(end: End, ids: readonly MemberId[], nowMs: number): void {
    const { how, count, keyCount, ttl, index, id } = end;
    if (how === "unknown" && index <= this.#knownIndex) return;
    this.#knownIndex = Math.max(this.#knownIndex, index);
    if (how === "unknown" && id !== undefined) remember(this.#ends, id, how);
    // Revoking a lease without keys changes nothing that a program could miss.
    if (how !== "expired" && keyCount === 0) return;
    const cause = how === "expired" ? this.#causeOf(end, ids) : null;
    const name = end.name ?? this.#names.get(id ?? "") ?? null;
    const namedBy = end.name || id === undefined ? "key" : name ? "formerKey" : "id";
    this.#tell({
      kind: "leasesEnded",
      how,
      count,
      keyCount,
      ttl,
      cause,
      namedBy,
      names: namesOf({ id, name }),
    });
    if (how !== "expired" || id === undefined) return;
    const carrier = this.#carriers.get(id)?.member;
    const member = this.#stuckAt(end) ?? (carrier?.responds(nowMs) === false ? carrier : undefined);
    if (member !== undefined) remember(this.#losses, id, { end: { ...end, name }, member });
  }

  /** No renewal has succeeded in the lease's last TTL, so only the stuck ones of that time matter. */
  #causeOf(end: End, ids: readonly MemberId[]): ExpiryCause {
    const fromMs = end.atMs - 1_000 * end.ttl;
    const unreported = ids.filter((id) => {
      const member = this.#members.get(id);
      return member === undefined || member.wholeSinceMs > fromMs || member.heardAtMs < end.atMs;
    });
    if (unreported.length > 0) {
      return {
        kind: "unreported",
        members: unreported,
        lastAt: this.#carriers.get(end.id ?? "")?.member.id ?? null,
      };
    }
    const member = this.#stuckAt(end);
    if (member !== undefined) {
      const { seenAtMs, stuckForMs } = member.leases.get(end.id!)!;
      const wasLeaderless = member.leaderlessAtMs > seenAtMs - stuckForMs;
      return {
        kind: "stuck",
        member: member.id,
        wasLeaderless,
        stuckForMs: end.atMs - seenAtMs + stuckForMs,
      };
    }
    const mayBeStuck = ({ unlistedStuckAtMs, leases }: MemberClients) =>
      unlistedStuckAtMs > fromMs ||
      (end.id === undefined && [...leases.values()].some((one) => isStuck(one) && one.seenAtMs > fromMs));
    return end.ttl === 0 || [...this.#members.values()].some(mayBeStuck)
      ? { kind: "unlisted" }
      : { kind: "noRenewal" };
  }

  /** The member at which a renewal of the lease got stuck first. */
  #stuckAt({ id = "", atMs, ttl }: End): MemberClients | undefined {
    const stuck = [...this.#members.values()].flatMap((member) => {
      const lease = member.leases.get(id);
      const isRecent = lease !== undefined && askedAtMs(lease) > atMs - 1_000 * ttl;
      return isRecent && isStuck(lease) ? [{ member, sinceMs: lease.seenAtMs - lease.stuckForMs }] : [];
    });
    return stuck.sort((a, b) => a.sinceMs - b.sinceMs)[0]?.member;
  }

  rowsOf(member: MemberClients): ClientRow[] {
    const { leases, leaseCount, stuckLeaseCount } = member.report;
    const row = (name: string | null, state: RowState, count = 1): ClientRow[] =>
      count > 0 ? [{ activity: "renewals", name, count, state }] : [];
    const lost = [...this.#losses.values()].filter((loss) => loss.member === member);
    const listed = leases.flatMap((lease) => {
      const carrier = this.#carriers.get(lease.id), how = this.#ends.get(lease.id);
      const hasMoved = carrier && carrier.member !== member &&
        carrier.atMs > member.heardAtMs - lease.askedAgoMs;
      const isOver = how !== undefined && lease.state !== "gone";
      return hasMoved || isOver || this.#losses.has(lease.id) ? [] : row(namesOf(lease)[0]!, stateOf(lease));
    });
    const unlistedStuckCount = stuckLeaseCount - leases.filter(isStuck).length;
    return [
      ...lost.slice(0, LISTED_COUNT_MAX).flatMap(({ end }) => row(namesOf(end)[0]!, { kind: "expired" })),
      ...row(null, { kind: "expired" }, lost.length - LISTED_COUNT_MAX),
      ...listed,
      ...row(null, { kind: "waiting" }, unlistedStuckCount),
      ...row(null, { kind: "renewed" }, leaseCount - leases.length - unlistedStuckCount),
    ];
  }
}

function stateOf({ state, renewedAgoMs, stuckForMs }: RenewedLease): RowState {
  const ms = state === "waiting" ? stuckForMs : state === "renewed" ? renewedAgoMs : null;
  return ms === null ? { kind: state } : { kind: state, amount: Math.floor(ms / 1_000) };
}

/** A lease is named by its keys, and by its ID only if it has none. */
function namesOf({ id, name }: Pick<EndedLeases, "id" | "name">): string[] {
  return name ? [nameText(name)] : id === undefined ? [] : [id];
}

/** Forgets the oldest entry of a full map. */
function remember<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > REMEMBERED_COUNT_MAX) map.delete(map.keys().next().value!);
}
