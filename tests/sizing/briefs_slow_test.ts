// The verdicts of "Your turn", against brute force and against the simulator.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { Prng } from "#core/base/prng.ts";
import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import { drawBrief, PUZZLE_SEEDS } from "#core/teaching/sizing/briefs/draw.ts";
import { isSolved, judge } from "#core/teaching/sizing/briefs/judge.ts";
import { recordTrial } from "#core/teaching/sizing/briefs/trial_recording.ts";
import { breaches, fits, total } from "./brief_oracle.ts";
import { assertVerdicts, PLACEMENTS } from "./brief_verdicts.ts";

const DRAWN = Array.from({ length: 200 }, (_, at) => drawBrief(at + 1));
const PUZZLES = Array.from({ length: 100 }, (_, at) => drawBrief(PUZZLE_SEEDS.min + at));

Deno.test("every placement gets the verdict of brute force, and each need its mark", () => {
  [...DRAWN, ...PUZZLES.slice(0, 30)].forEach(assertVerdicts);
});

Deno.test("without any one of its needs, a puzzle has other solutions", () => {
  for (const brief of PUZZLES) {
    const { needs, latency } = brief;
    const easier = [
      ...needs.map((need) => ({ ...brief, needs: needs.filter((other) => other !== need) })),
      ...latency ? [{ ...brief, latency: { ...latency, writeMsMax: Infinity, coversUpgrades: false } }] : [],
      ...latency?.coversUpgrades ? [{ ...brief, latency: { ...latency, coversUpgrades: false } }] : [],
    ];

    const own = solutionsOf(brief);

    for (const other of easier) assert.notDeepEqual(solutionsOf(other), own, JSON.stringify(brief));
    assert.ok(own.every((design) => total(design) > 1), "it opens solved");
  }
});

Deno.test("dealing the right number of members evenly, nearest site first, solves at most half of the puzzles", () => {
  const solvable = PUZZLES.map((brief) => ({ brief, solutions: solutionsOf(brief) }))
    .filter(({ solutions }) => solutions.length > 0);

  const solved = solvable.filter(({ brief, solutions }) =>
    solutions.map(String).includes(`${dealt(brief, total(solutions[0]!))}`)
  );

  assert.ok(
    solved.length > 0 && solved.length <= solvable.length / 2,
    `${solved.length} of ${solvable.length}`,
  );
  assert.ok(solvable.length < PUZZLES.length);
});

Deno.test("no fixed answer solves more than a third of the briefs, even in any order of the sites", () => {
  const answers = DRAWN.flatMap((brief) => {
    const right = PLACEMENTS[brief.machines.length]!.filter((design) =>
      fits(brief, design) && isSolved(judge(brief, design))
    );
    return right.length === 0
      ? ["impossible"]
      : [...new Set(right.map((design) => design.filter(Boolean).sort().join("+")))];
  });

  const solved = Map.groupBy(answers, (answer) => answer);

  for (const [answer, { length }] of solved) assert.ok(length <= DRAWN.length / 3, `${answer}: ${length}`);
  for (const answer of ["impossible", "1"]) assert.ok(solved.get(answer)!.length >= 10, answer);
});

Deno.test("in the simulator, the played failure does what the verdict says", () => {
  const prng = new Prng(1);
  const seen = new Set<string>();
  for (const brief of DRAWN.slice(0, 80)) {
    const design = prng.pick(PLACEMENTS[brief.machines.length]!.filter((one) => fits(brief, one)));
    const judgement = judge(brief, design), label = JSON.stringify({ brief, design });
    assert.ok("trials" in judgement);
    for (const trial of judgement.trials) {
      const { steps } = recordTrial(judgement.description.placement, trial);

      const { write: { latencyMs }, discs } = steps.at(-1)!;
      assert.notEqual(steps[0]!.write.latencyMs, null, label);
      assert.equal(latencyMs === null, trial.result === "stops", label);
      assert.deepEqual(
        [...discs.keys()].filter((at) => discs[at]!.role === "stopped"),
        trial.outage.down.toSorted(),
      );
      if (trial.writeMs !== null) {
        assert.equal(latencyMs! > brief.latency!.writeMsMax, trial.result === "slow", label);
      }
    }
    seen.add(judgement.kind);
  }
  assert.equal(seen.size, 4);
});

Deno.test("a shared seed keeps its brief", () => {
  const hashOf = (briefs: Brief[]) =>
    createHash("sha256").update(JSON.stringify(briefs)).digest("hex").slice(0, 12);

  assert.deepEqual([DRAWN, PUZZLES].map(hashOf), ["86695a5ad8f9", "eb6ced21004c"]);
});

function solutionsOf(brief: Brief): number[][] {
  const bySize = Map.groupBy(PLACEMENTS[brief.machines.length]!.filter((one) => fits(brief, one)), total);
  for (let size = 1; size <= 9; size++) {
    const holding = bySize.get(size)?.filter((design) => breaches(brief, design).length === 0) ?? [];
    if (holding.length > 0) return holding;
  }
  return [];
}

function dealt({ machines, latency }: Brief, size: number): number[] {
  const order = [...new Set([...latency ? [latency.home, ...latency.near] : [], ...machines.keys()])];
  const design = machines.map(() => 0);
  for (let turn = 0; total(design) < size; turn++) {
    const site = order[turn % order.length]!;
    if (design[site]! < machines[site]!) design[site]! += 1;
  }
  return design;
}
