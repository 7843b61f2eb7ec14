// The box of one member's clients: a row for each thing that they do, and how it is going.

import type { Activity } from "../../member/view/client_report.ts";

export interface ClientRows {
  /** The troubled ones first. */
  readonly rows: readonly ClientRow[];
  /** The member has stopped responding, and these are its last. */
  readonly isOld: boolean;
}

export interface ClientRow {
  readonly activity: Activity;
  /** A lease's key or a watch's range; null for requests, and for a row that only counts. */
  readonly name: string | null;
  /** Of leases or watches; 0 for requests. */
  readonly count: number;
  readonly state: RowState;
}

export interface RowState {
  readonly kind: typeof STATES[number];
  /** Seconds for "renewed" and "waiting", changes for "behind", requests for "failed" and a second's for "rate". */
  readonly amount?: number;
}

/** The worst first. */
const TROUBLES = [
  "expired",
  "gone",
  "behind",
  "atLeastBehind",
  "mayBeBehind",
  "failed",
  "waiting",
  "slow",
] as const;
const STATES = [...TROUBLES, "ended", "renewed", "current", "rate"] as const;

const SHOWN_COUNT_MAX = 3;

export function isTroubled({ state }: Pick<ClientRow, "state">): boolean {
  return TROUBLES.some((kind) => kind === state.kind);
}

export function worstFirst(rows: readonly ClientRow[]): ClientRow[] {
  return rows.toSorted((a, b) => STATES.indexOf(a.state.kind) - STATES.indexOf(b.state.kind));
}

/** The rows that a box has room for, and the number of leases, watches and kinds of request that it leaves out. */
export function summaryOf(rows: readonly ClientRow[]): { shown: readonly ClientRow[]; moreCount: number } {
  if (rows.length <= SHOWN_COUNT_MAX) return { shown: rows, moreCount: 0 };
  const similar = Map.groupBy(rows, ({ activity, count, state }) => `${activity} ${count > 0} ${state.kind}`);
  const merged = [...similar.values()].map((group) => group.length === 1 ? group[0]! : mergedRow(group));
  return { shown: merged.slice(0, SHOWN_COUNT_MAX), moreCount: sizeOf(merged.slice(SHOWN_COUNT_MAX)) };
}

export function sizeOf(rows: readonly ClientRow[]): number {
  return rows.reduce((sum, { count }) => sum + Math.max(count, 1), 0);
}

function mergedRow(group: readonly ClientRow[]): ClientRow {
  const { activity, state: { kind, amount } } = group[0]!;
  const isSame = group.every(({ state }) => state.amount === amount);
  return { activity, name: null, count: sizeOf(group), state: isSame ? group[0]!.state : { kind } };
}
