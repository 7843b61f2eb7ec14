// Generates and answers the exam's yes/no questions on topics other than log contents.

import type { Prng } from "#core/base/prng.ts";
import { elects, type ListChange, twoLeaders } from "../../puzzles/lists.ts";
import { type Bar, findLinearization, type KeyHistory } from "../../puzzles/points.ts";
import { shuffled } from "../../possible/exam.ts";

export type ExamCase =
  /** Is this history linearizable? */
  | { readonly topic: "linearizable"; readonly history: KeyHistory }
  /** One entry replaces the configuration. Can there be two leaders in one term? */
  | { readonly topic: "oneAtATime"; readonly change: ListChange }
  /** Do these votes elect a leader under joint consensus? */
  | {
    readonly topic: "joint";
    readonly old: readonly number[];
    readonly next: readonly number[];
    readonly votes: readonly number[];
  }
  /** A command is in the log twice. Does it take effect twice on a member that begins with a snapshot? */
  | {
    readonly topic: "exactlyOnce";
    readonly copies: readonly [number, number];
    readonly snapshotIndex: number;
    readonly hasTable: boolean;
  }
  /**
   * The leader's log begins at `firstIndex`. Does a follower with entries up to `lastIndex` need a snapshot?
   */
  | { readonly topic: "snapshot"; readonly firstIndex: number; readonly lastIndex: number }
  /**
   * A follower reconnects after being isolated for `timeouts` election timeouts. Does the leader step down?
   */
  | {
    readonly topic: "preVote";
    readonly hasPreVote: boolean;
    readonly term: number;
    readonly timeouts: number;
  };

/** A case that is shown on a simulated cluster. The other two use a history diagram and a list of steps. */
export type ScriptedCase = Exclude<ExamCase, { readonly topic: "linearizable" | "exactlyOnce" }>;

export function isScripted(one: ExamCase): one is ScriptedCase {
  return one.topic !== "linearizable" && one.topic !== "exactlyOnce";
}

export interface RepeatStep {
  readonly kind: "snapshot" | "carriedOut" | "skipped";
  readonly index: number;
  /**
   * How often the command has been applied after this step. `isKnown` says whether the deduplication table
   * has it.
   */
  readonly effectCount: number;
  readonly isKnown: boolean;
}

/** The steps of a member that restores the snapshot and then applies the rest of the log. */
export function repeatSteps(
  { copies, snapshotIndex, hasTable }: Extract<ExamCase, { readonly topic: "exactlyOnce" }>,
): readonly RepeatStep[] {
  const isIn = copies[0] <= snapshotIndex;
  const steps: RepeatStep[] = [
    { kind: "snapshot", index: snapshotIndex, effectCount: isIn ? 1 : 0, isKnown: isIn && hasTable },
  ];
  for (const index of copies.filter((copy) => copy > snapshotIndex)) {
    const { effectCount, isKnown } = steps.at(-1)!;
    steps.push({
      kind: isKnown ? "skipped" : "carriedOut",
      index,
      effectCount: effectCount + Number(!isKnown),
      isKnown: true,
    });
  }
  return steps;
}

export function isYes(one: ExamCase): boolean {
  switch (one.topic) {
    case "linearizable":
      return findLinearization(one.history) !== null;
    case "oneAtATime":
      return twoLeaders(one.change) !== null;
    case "joint":
      return elects([one.old, one.next], one.votes);
    case "exactlyOnce":
      return repeatSteps(one).at(-1)!.effectCount > 1;
    case "snapshot":
      return one.lastIndex + 1 < one.firstIndex;
    case "preVote":
      return !one.hasPreVote;
  }
}

/** One case of each topic. Yes and no are equally likely. */
export function drawCases(prng: Prng): readonly ExamCase[] {
  return DRAWS.map((draw) => {
    const wanted = prng.below(2) === 0;
    for (;;) {
      const one = draw(prng);
      if (isYes(one) === wanted) return one;
    }
  });
}

const upTo = (count: number, from = 1): number[] => Array.from({ length: count }, (_, at) => from + at);

const DRAWS: readonly ((prng: Prng) => ExamCase)[] = [
  (prng) => ({ topic: "linearizable", history: drawHistory(prng) }),
  (prng) => {
    const sizes = prng.pick([[3, 4], [4, 5], [5, 4], [2, 3], [3, 5], [5, 3], [5, 7]]);
    return { topic: "oneAtATime", change: { earlier: [upTo(sizes[0]!)], later: [upTo(sizes[1]!)] } };
  },
  (prng) => {
    const [old, next] = [upTo(3), prng.pick([upTo(3, 3), upTo(3, 4), upTo(5)])];
    const votes = shuffled(upTo(next.at(-1)!), prng).slice(0, prng.between(3, 4)).toSorted((a, b) => a - b);
    return { topic: "joint", old, next, votes };
  },
  (prng) => {
    const first = prng.between(4, 9);
    const copies = [first, first + 3] as const;
    return {
      topic: "exactlyOnce",
      copies,
      snapshotIndex: first + prng.pick([-2, 1, 1]),
      hasTable: prng.below(2) === 0,
    };
  },
  (prng) => {
    const firstIndex = prng.between(20, 60);
    return { topic: "snapshot", firstIndex, lastIndex: firstIndex + prng.pick([-9, -2, -1, 3]) };
  },
  (prng) => ({
    topic: "preVote",
    hasPreVote: prng.below(2) === 0,
    term: prng.between(2, 6),
    timeouts: prng.between(3, 9),
  }),
];

/** Two writes, and three reads of which each returns a value whose write has begun. */
function drawHistory(prng: Prng): KeyHistory {
  const events = shuffled([..."AABBBBCCCC"], prng);
  const placesOf = (client: string) => events.flatMap((one, at) => one === client ? [at] : []);
  const spans = [..."ABC"].flatMap((client) =>
    placesOf(client).flatMap((invokedAt, at, all) =>
      at % 2 === 0 ? [{ client, invokedAt, returnedAt: all[at + 1]! }] : []
    )
  ).toSorted((a, b) => a.invokedAt - b.invokedAt);
  const second = prng.between(1, 2);
  const bars = spans.map((span, at): Bar => {
    if (at === 0 || at === second) return { ...span, kind: "write", value: at === 0 ? "1" : "2" };
    return {
      ...span,
      kind: "read",
      value: prng.pick(spans[second]!.invokedAt < span.returnedAt ? ["1", "2"] : ["0", "1"]),
    };
  });
  return { key: "x", initial: "0", bars };
}
