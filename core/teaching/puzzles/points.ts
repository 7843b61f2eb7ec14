// The logic of the linearizability puzzle for one key. Each operation (a "bar") takes effect at one point
// between its request and its response, and each read must return the key's value at its point. (Herlihy and
// Wing 1990)

import { checkLinearizable, type SequentialModel } from "../../cluster/verification/linearizability.ts";

export interface Bar {
  readonly client: string;
  readonly kind: "write" | "read";
  /** Null: the key does not exist, or is deleted. */
  readonly value: string | null;
  /** The position among all requests and responses, from 0. Positions are unique. */
  readonly invokedAt: number;
  /** Null for a write without an answer: it may take effect at any later point, or never. */
  readonly returnedAt: number | null;
}

export interface KeyHistory {
  readonly key: string;
  readonly initial: string | null;
  readonly bars: readonly Bar[];
}

/** The linearization point of each bar, on the same scale as `invokedAt`. */
export type Points = readonly number[];

/** The end of the scale, after all requests and responses. */
export function endOf({ bars }: KeyHistory): number {
  return Math.max(...bars.map(({ invokedAt, returnedAt }) => returnedAt ?? invokedAt)) + 1;
}

/** Points keep this distance from the ends of their bar, so that they are drawn inside it. */
const MARGIN = 0.45;

export function spanOf(
  history: KeyHistory,
  { invokedAt, returnedAt }: Bar,
): readonly [from: number, to: number] {
  return [invokedAt + MARGIN, (returnedAt ?? endOf(history) + MARGIN) - MARGIN];
}

/** The bars' indexes, sorted by their points. */
export function orderOf(points: Points): readonly number[] {
  return points.map((_, at) => at).sort((a, b) => points[a]! - points[b]!);
}

/** Maps the index of each read that returned a wrong value to the key's value at its point. */
export function invalidReads(
  { bars, initial }: KeyHistory,
  points: Points,
): ReadonlyMap<number, string | null> {
  const found = new Map<number, string | null>();
  let value = initial;
  for (const at of orderOf(points)) {
    const bar = bars[at]!;
    if (bar.kind === "write") value = bar.value;
    else if (bar.value !== value) found.set(at, value);
  }
  return found;
}

/** Finds valid linearization points; null if the history is not linearizable. */
export function findLinearization(history: KeyHistory): Points | null {
  const { bars, initial } = history;
  const register: SequentialModel<string | null, Bar> = {
    initial,
    keysOf: () => [history.key],
    apply: ({ kind, value }, state, isAnswered) =>
      kind === "write" ? [value] : value === state || !isAnswered ? [state] : [],
    nameOf: (state) => JSON.stringify(state),
  };
  const verdict = checkLinearizable(register, bars);
  if (verdict.kind !== "linearizable") return null;
  const order = [...verdict.order, ...bars.filter((bar) => !verdict.order.includes(bar))];
  const narrowest = (1 - 2 * MARGIN) / (bars.length + 1);
  const points = [0.6, 0.3, narrowest].map((gap) => spread(history, order, gap)).find((one) => one !== null)!;
  return bars.map((bar) => points[order.indexOf(bar)]!);
}

/**
 * Each point midway between its earliest and its latest place, and `gap` from the next; null when there is no
 * room.
 */
function spread(history: KeyHistory, order: readonly Bar[], gap: number): readonly number[] | null {
  const earliest: number[] = [];
  const latest: number[] = [];
  for (const bar of order) earliest.push(Math.max(spanOf(history, bar)[0], (earliest.at(-1) ?? -gap) + gap));
  for (const bar of order.toReversed()) {
    latest.unshift(Math.min(spanOf(history, bar)[1], (latest[0] ?? Infinity) - gap));
  }
  return earliest.every((from, at) => from <= latest[at]!)
    ? earliest.map((from, at) => (from + latest[at]!) / 2)
    : null;
}

/** A minimal set of reads that makes a history non-linearizable. */
export type Conflict =
  /** `missed` is a write that completed after the write that the read saw, and before the read began. */
  | { readonly kind: "oneRead"; readonly reads: readonly [Bar]; readonly missed: Bar | null }
  /** The first has its answer before the second begins. */
  | { readonly kind: "goesBack"; readonly reads: readonly [Bar, Bar] }
  | { readonly kind: "several"; readonly reads: readonly Bar[] };

/** @param history must not be linearizable. */
export function conflictIn(history: KeyHistory): Conflict {
  let { bars } = history;
  for (const read of bars.filter(({ kind }) => kind === "read")) {
    const others = bars.filter((bar) => bar !== read);
    if (findLinearization({ ...history, bars: others }) === null) bars = others;
  }
  const reads = bars.filter(({ kind }) => kind === "read").toSorted((a, b) => a.invokedAt - b.invokedAt);
  const [first, second] = reads as [Bar, Bar?];
  if (second !== undefined) {
    const goesBack = reads.length === 2 && isBefore(first, second) && first.value !== second.value;
    return goesBack ? { kind: "goesBack", reads: [first, second] } : { kind: "several", reads };
  }
  const writes = bars.filter(({ kind }) => kind === "write");
  const own = writes.filter((write) => write.value === first.value && !isBefore(first, write));
  const wasThere = own.length > 0 || history.initial === first.value;
  const missed = writes.findLast((write) =>
    isBefore(write, first) && own.every((one) => isBefore(one, write))
  );
  return { kind: "oneRead", reads: [first], missed: wasThere ? missed ?? null : null };
}

function isBefore(one: Bar, other: Bar): boolean {
  return one.returnedAt !== null && one.returnedAt < other.invokedAt;
}

/** The same history with its requests and answers at 0, 1, 2, … */
export function evenlySpaced(history: KeyHistory): KeyHistory {
  const places = history.bars.flatMap((
    { invokedAt, returnedAt },
  ) => [invokedAt, ...returnedAt === null ? [] : [returnedAt]])
    .sort((a, b) => a - b);
  const bars = history.bars.map((bar) => ({
    ...bar,
    invokedAt: places.indexOf(bar.invokedAt),
    returnedAt: bar.returnedAt === null ? null : places.indexOf(bar.returnedAt),
  }));
  return { ...history, bars: bars.toSorted((a, b) => a.invokedAt - b.invokedAt) };
}

function example(
  ...bars: readonly (readonly [string, Bar["kind"], string, number, number | null])[]
): KeyHistory {
  return {
    key: "x",
    initial: "0",
    bars: bars.map(([client, kind, value, invokedAt, returnedAt]) => ({
      client,
      kind,
      value,
      invokedAt,
      returnedAt,
    })),
  };
}

/** The histories of lessons, by the name in `board points NAME`. */
export const HISTORIES: Readonly<Record<string, KeyHistory>> = {
  late: example(
    ["A", "write", "1", 0, 4],
    ["B", "read", "1", 1, 3],
    ["C", "write", "2", 2, 8],
    ["B", "read", "1", 5, 6],
    ["A", "read", "2", 7, 9],
  ),
  swapped: example(
    ["A", "write", "1", 0, 4],
    ["B", "read", "1", 1, 3],
    ["C", "write", "2", 2, 8],
    ["B", "read", "2", 5, 6],
    ["A", "read", "1", 7, 9],
  ),
  unanswered: example(
    ["A", "write", "1", 0, null],
    ["B", "write", "2", 1, 2],
    ["C", "read", "2", 3, 4],
    ["B", "read", "1", 5, 6],
  ),
};
