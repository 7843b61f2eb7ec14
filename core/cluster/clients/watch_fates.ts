// Finds the watches at one member that are silent: another member has applied a change in their range, and this
// one has not.

import { spanHolds } from "../../member/kv/key_text.ts";
import type { ChangedKey, EndedWatches, WatchedRange } from "../../member/view/client_report.ts";
import { nameOfRange, nameText } from "../../member/view/key_name.ts";
import type { ClientFact, SilentWatches } from "./client_facts.ts";
import type { ClientRow, RowState } from "./client_rows.ts";
import { type MemberClients, RECENT_MS, SILENCE_MS } from "./member_clients.ts";

/** Stands for the watches that a member counts, but does not list. */
const UNLISTED = "";
const ENDED_COUNT_MAX = 24;

export class WatchFates {
  readonly #member: MemberClients;
  readonly #tell: (fact: ClientFact) => void;
  /** By range. */
  #silent = new Map<string, { readonly state: RowState; readonly count: number }>();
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

  /** @param ahead the member with the highest revision. */
  look(ahead: MemberClients, nowMs: number): void {
    const member = this.#member, { revision, watches } = member.report;
    const before = this.#silent;
    this.#silent = new Map();
    this.#ended = this.#ended.filter(({ atMs }) => nowMs - atMs < RECENT_MS);
    if (member.isClosed) return;
    // A member that keeps up has applied by now what another had applied a while ago. That is counted from the last
    // look: after a stall of the page, one member's lines are read before another's.
    const dueRevision = this.#dueRevision;
    this.#dueRevision = ahead.revisionAt(nowMs - SILENCE_MS);
    const isKnown = ahead.changesFrom <= revision;
    const groups = [
      ...watches.filter(({ isSlow }) => !isSlow).map((range) => ({ range, count: range.count })),
      { range: null, count: this.#unlistedCount },
    ];
    for (const { range, count } of groups.filter(({ count }) => count > 0)) {
      const key = keyOf(range), earlier = before.get(key);
      const names = range ? [nameText(nameOfRange(range))] : [];
      if ((range?.position ?? revision) >= dueRevision) {
        if (earlier && revision >= ahead.report.revision) {
          this.#tell({ kind: "resumed", member: member.id, count, names });
        } else if (earlier) this.#silent.set(key, earlier);
        continue;
      }
      const missed = range ? ahead.changes.filter((change) => isMissed(change, range)) : [];
      const isDue = missed.some(({ first }) => first <= dueRevision);
      const amount = Math.max(isDue ? countAfter(missed, range!.position) : 0, earlier?.state.amount ?? 0);
      if (amount === 0 && isKnown && range !== null) continue;
      const state: RowState = amount === 0
        ? { kind: "mayBeBehind" }
        : { kind: isKnown ? "behind" : "atLeastBehind", amount };
      const toldCount = earlier && (earlier.state.kind === "mayBeBehind") === (amount === 0)
        ? earlier.count
        : 0;
      this.#silent.set(key, { state, count: Math.max(count, toldCount) });
      if (count <= toldCount) continue;
      const evidence: SilentWatches["evidence"] = amount === 0
        ? "behind"
        : member.responds(nowMs)
        ? "changed"
        : "unresponsive";
      const lag = { ahead: ahead.id, revisionCount: ahead.report.revision - revision };
      this.#tell({ kind: "silent", member: member.id, ...lag, evidence, count: count - toldCount, names });
    }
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
      ...this.#member.report.watches.map((range) => row(range, range.count)),
      ...this.#unlistedCount > 0 ? [row(null, this.#unlistedCount)] : [],
      ...this.#ended.map(({ row }) => row),
    ];
  }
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
