// The verdicts of "Your turn", against brute force and against the simulator.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { Prng } from "#core/base/prng.ts";
import { drawBrief } from "#core/teaching/sizing/briefs/draw.ts";
import { isSolved, judge, rowOf } from "#core/teaching/sizing/briefs/judge.ts";
import { recordOutage } from "#core/teaching/sizing/measured/outage_recording.ts";
import { fits } from "./brief_oracle.ts";
import { assertVerdicts, PLACEMENTS } from "./brief_verdicts.ts";

const DRAWN = Array.from({ length: 200 }, (_, at) => drawBrief(at + 1));

Deno.test("every placement gets the verdict of brute force, and fails by a smallest failure", () => {
  DRAWN.forEach(assertVerdicts);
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
    assert.ok("trial" in judgement);
    const { kind, description, trial } = judgement;

    const { steps, resumedAt } = recordOutage(description.placement, rowOf(description, trial), {
      leaderSite: description.leader,
    });

    assert.notEqual(steps[0]!.write.latencyMs, null, label);
    assert.equal(resumedAt === null, kind === "stops", label);
    if (trial.writeMs !== null) {
      assert.equal(steps.at(-1)!.write.latencyMs! > brief.latency!.writeMsMax, kind === "slow", label);
    }
    seen.add(kind);
  }
  assert.equal(seen.size, 4);
});

Deno.test("a shared seed keeps its brief", () => {
  assert.equal(createHash("sha256").update(JSON.stringify(DRAWN)).digest("hex").slice(0, 12), "86695a5ad8f9");
});
