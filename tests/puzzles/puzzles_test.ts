// Checks the lessons' puzzles and the exam's cases against brute-force search.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { elects, LIST_CHANGES, twoLeaders } from "#core/teaching/puzzles/lists.ts";
import {
  type Bar,
  conflictIn,
  findLinearization,
  HISTORIES,
  invalidReads,
  type KeyHistory,
  spanOf,
} from "#core/teaching/puzzles/points.ts";
import { drawCases, isYes } from "#core/teaching/lessons/exam/cases.ts";

/** The number of orders that keep real time and explain every read. */
function orderCount(bars: readonly Bar[], value: string | null): number {
  if (bars.length === 0) return 1;
  const next = bars.filter((bar) => bars.every((other) => (other.returnedAt ?? Infinity) > bar.invokedAt));
  return next.filter((bar) => bar.kind === "write" || bar.value === value)
    .reduce((sum, bar) => sum + orderCount(bars.filter((other) => other !== bar), bar.value), 0);
}

const prng = new Prng(40);
const cases = Array.from({ length: 150 }, () => drawCases(prng)).flat();
const histories: readonly KeyHistory[] = [
  ...Object.values(HISTORIES),
  ...cases.flatMap((one) => one.topic === "linearizable" ? [one.history] : []),
];

Deno.test("the histories of the lesson have one order, none, and one; none is solved before a point is moved", () => {
  assert.deepEqual(Object.values(HISTORIES).map(({ bars, initial }) => orderCount(bars, initial)), [1, 0, 1]);
  for (const history of Object.values(HISTORIES)) {
    assert.ok(invalidReads(history, history.bars.map((bar) => spanOf(history, bar)[0])).size > 0);
  }
});

Deno.test("finds points exactly for linearizable histories, each within its bar", () => {
  for (const history of histories) {
    const points = findLinearization(history);

    assert.equal(points !== null, orderCount(history.bars, history.initial) > 0, JSON.stringify(history));
    if (points === null) continue;
    assert.equal(invalidReads(history, points).size, 0);
    for (const [at, bar] of history.bars.entries()) {
      const [from, to] = spanOf(history, bar);
      assert.ok(from <= points[at]! && points[at]! <= to, JSON.stringify(history));
    }
  }
});

Deno.test("a conflict is a minimal non-linearizable set of reads", () => {
  const kinds = new Set<string>();
  for (const history of histories.filter((one) => findLinearization(one) === null)) {
    const { kind, reads } = conflictIn(history);
    const bars = [...history.bars.filter((bar) => bar.kind === "write"), ...reads];

    kinds.add(kind);
    assert.equal(orderCount(bars, history.initial), 0);
    for (const read of reads) assert.ok(orderCount(bars.filter((bar) => bar !== read), history.initial) > 0);
  }
  assert.ok(kinds.has("oneRead") && kinds.has("goesBack"));
});

Deno.test("one member more or less never gives two leaders, nor does joint consensus; a jump does", () => {
  const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
  for (let size = 1; size < 8; size++) {
    assert.equal(twoLeaders({ earlier: [upTo(size)], later: [upTo(size + 1)] }), null);
    assert.equal(twoLeaders({ earlier: [upTo(size + 1)], later: [upTo(size)] }), null);
  }
  assert.deepEqual(Object.values(LIST_CHANGES).map((change) => twoLeaders(change) !== null), [
    true,
    false,
    false,
    false,
  ]);
  const groups = [[3, 4, 5], [2, 3, 4], [1, 2, 3], [1, 2, 4, 5]];
  assert.deepEqual(groups.map((group) => elects(LIST_CHANGES.enter!.later, group)), [
    false,
    true,
    false,
    true,
  ]);
});

Deno.test("the exam's pre-vote answers match the simulator", () => {
  for (const hasPreVote of [true, false]) {
    const builder = new RunBuilder({
      size: 5,
      profile: "teaching",
      rules: hasPreVote ? "etcd" : "textbook",
      seed: 2,
    });
    builder.settle(1);
    const { term } = builder.view(1);
    builder.partition([5], [1, 2, 3, 4]);
    for (let count = 0; count < 3; count++) {
      builder.elect(5);
      builder.wait(50);
    }
    assert.equal(builder.view(5).term, hasPreVote ? term : term + 3);
    builder.heal();
    builder.release();
    builder.wait(600);

    assert.equal(builder.view(1).term > term, isYes({ topic: "preVote", hasPreVote, term, timeouts: 3 }));
  }
});
