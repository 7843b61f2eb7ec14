// Finds the watches at one member that are silent: another member has applied a change in their range, and this
// one has not.

import type { MemberId, Revision } from "../../base/ids.ts";
import { spanHolds } from "../../member/kv/key_text.ts";
import type { ChangedKey, EndedWatches, WatchedRange } from "../../member/view/client_report.ts";
import { nameOfRange, nameText } from "../../member/view/key_name.ts";
import type { ClientFact } from "./client_facts.ts";
import type { ClientRow, RowState } from "./client_rows.ts";
import { type MemberClients, RECENT_MS, SILENCE_MS } from "./member_clients.ts";

/** Stands for the watches that a member counts, but does not list. */
const UNLISTED = "";
const ENDED_COUNT_MAX = 24;

interface Silence {
  readonly state: RowState;
  /** The changes that are known to be missed, and the watches that have been told. */
  readonly amount: number;
  readonly count: number;
}

interface Lag {
  readonly watches: { readonly member: MemberId; readonly count: number; readonly names: readonly string[] };
  readonly earlier: Silence | undefined;
  readonly ahead: MemberClients;
  readonly dueRevision: Revision;
  readonly nowMs: number;
}

export class WatchFates {
  readonly #member: MemberClients;
  readonly #tell: (fact: ClientFact) => void;
  /** By range. */
  #silent = new Map<string, Silence>();
  #ranges: readonly WatchedRange[] = [];
  #dueRevision = 0;
  #ended: { readonly atMs: number; readonly row: ClientRow }[] = [];

  constructor(member: MemberClients, tell: (fact: ClientFact) => void) {
    this.#member = member;
    this.#tell = tell;
  }

  takeEnded({ why, count, range }: EndedWatches, nowMs: number): void {
    const name = range ? nameText(nameOfRange(range)) : null;
    this.#tell({
      kind: "watchesEnded",
      member: this.#member.id,
      why,
      count,
      names: name === null ? [] : [name],
    });
    const row = { activity: "watches", name, count, state: { kind: "ended" } } as const;
    this.#ended = [...this.#ended.filter((one) => one.row.name !== name), { atMs: nowMs, row }]
      .slice(-ENDED_COUNT_MAX);
  }

  /** @param members all of them, the one with the highest revision first. */
  look(members: readonly MemberClients[], nowMs: number): void {
    const member = this.#member, ahead = members[0]!, before = this.#silent;
    this.#silent = new Map();
    this.#ended = this.#ended.filter(({ atMs }) => nowMs - atMs < RECENT_MS);
    this.#ranges = member.responds(nowMs) ? member.report.watches : withoutMoved(member, members);
    // A member that keeps up has applied by now what another had applied a while ago. That is counted from the last
    // look: after a stall of the page, one member's lines are read before another's.
    const dueRevision = this.#dueRevision;
    this.#dueRevision = ahead.revisionAt(nowMs - SILENCE_MS);
    if (member.isClosed) return;
    // A member that has just resumed has yet to catch up, and to notice the clients that have left.
    const hasJustResumed = nowMs - member.wholeSinceMs < SILENCE_MS;
    for (const range of [...this.#ranges.filter(({ isSlow }) => !isSlow), null]) {
      const count = range?.count ?? this.#unlistedCount, key = keyOf(range), earlier = before.get(key);
      if (count === 0) continue;
      const watches = { member: member.id, count, names: range ? [nameText(nameOfRange(range))] : [] };
      const isLagging = (range?.position ?? member.report.revision) < dueRevision;
      if (isLagging && !hasJustResumed) this.#judge(range, { watches, earlier, ahead, dueRevision, nowMs });
      else if (earlier && member.report.revision < ahead.report.revision) this.#silent.set(key, earlier);
      else if (earlier) this.#tell({ kind: "resumed", ...watches });
    }
  }

  /** @param range null for the watches that are not listed. */
  #judge(range: WatchedRange | null, { watches, earlier, ahead, dueRevision, nowMs }: Lag): void {
    const { revision } = this.#member.report, isKnown = ahead.changesFrom <= revision;
    const missed = range ? ahead.changes.filter((change) => isMissed(change, range)) : [];
    const isDue = missed.some(({ first }) => first <= dueRevision);
    const amount = Math.max(isDue ? countAfter(missed, range!.position) : 0, earlier?.amount ?? 0);
    if (amount === 0 && isKnown && range !== null) return;
    const evidence = amount === 0 ? "behind" : this.#member.responds(nowMs) ? "changed" : "unresponsive";
    // The clients of a member that does not respond may have left it.
    const state: RowState = evidence === "changed"
      ? { kind: isKnown ? "behind" : "atLeastBehind", amount }
      : { kind: "mayBeBehind" };
    const toldCount = earlier && (earlier.amount === 0) === (amount === 0) ? earlier.count : 0;
    this.#silent.set(keyOf(range), { state, amount, count: Math.max(watches.count, toldCount) });
    if (watches.count <= toldCount) return;
    const lag = { ahead: ahead.id, revisionCount: ahead.report.revision - revision };
    this.#tell({ kind: "silent", ...watches, ...lag, evidence, count: watches.count - toldCount });
  }

  get #unlistedCount(): number {
    const { watches, watchCount } = this.#member.report;
    return watches.reduce((left, { count }) => left - count, watchCount);
  }

  get rows(): ClientRow[] {
    const row = (range: WatchedRange | null, count: number): ClientRow => ({
      activity: "watches",
      name: range && nameText(nameOfRange(range)),
      count,
      state: range?.isSlow ? { kind: "slow" } : this.#silent.get(keyOf(range))?.state ?? { kind: "current" },
    });
    return [
      ...this.#ranges.map((range) => row(range, range.count)),
      ...this.#unlistedCount > 0 ? [row(null, this.#unlistedCount)] : [],
      ...this.#ended.map(({ row }) => row),
    ];
  }
}

/** A member's last watches, less those that another member has gained on the same range since. */
function withoutMoved(member: MemberClients, members: readonly MemberClients[]): WatchedRange[] {
  const opened = members.flatMap(({ openedWatches }) => openedWatches).filter(({ atMs }) =>
    atMs > member.heardAtMs
  );
  return member.report.watches.flatMap((range) => {
    const moved = opened.filter(({ from, end }) => from === range.from && end === range.end);
    const count = moved.reduce((left, { count }) => left - count, range.count);
    return count > 0 ? [{ ...range, count }] : [];
  });
}

function keyOf(range: WatchedRange | null): string {
  return range === null ? UNLISTED : JSON.stringify([range.from, range.end, range.noPut, range.noDelete]);
}

function isMissed({ key, kind, last }: ChangedKey, range: WatchedRange): boolean {
  return last > range.position && spanHolds(range, key) &&
    !(kind === "delete" ? range.noDelete : range.noPut);
}

/** Of several changes of one key that began before the position, only the last is known to be after it. */
function countAfter(changes: readonly ChangedKey[], position: number): number {
  return changes.reduce((sum, { first, count }) => sum + (first > position ? count : 1), 0);
}
