// Compares the verdict on every placement for a brief with that of brute force.

import assert from "node:assert/strict";
import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import { isAllowed, judge } from "#core/teaching/sizing/briefs/judge.ts";
import { breaches, everyPlacement, fits, total } from "./brief_oracle.ts";

export const PLACEMENTS = [0, 1, 2, 3, 4].map(everyPlacement);

export function assertVerdicts(brief: Brief): void {
  const all = PLACEMENTS[brief.machines.length]!;
  const allowed = all.filter((design) => fits(brief, design));
  const cases = allowed.map((design) => ({ design, found: breaches(brief, design) }));
  const leastSize = Math.min(
    ...cases.filter(({ found }) => found.length === 0).map(({ design }) => total(design)),
  );

  assert.deepEqual(all.filter((design) => isAllowed(brief, design)), allowed);
  assert.equal(judge(brief, "impossible").kind, leastSize === Infinity ? "impossible" : "possible");
  for (const { design, found } of cases) {
    const judgement = judge(brief, design), label = JSON.stringify({ brief, design });
    assert.ok("trials" in judgement);
    const played = judgement.trials.at(-1)!.outage.down.toSorted();
    for (const { requirement, result } of judgement.trials) {
      const alone = requirement === "latency"
        ? { ...brief, needs: [] }
        : { ...brief, latency: null, needs: brief.needs.filter((need) => need === requirement) };
      assert.equal(result === "holds", breaches(alone, design).length === 0, `${requirement}: ${label}`);
    }
    if (found.length === 0) {
      assert.equal(judgement.kind, total(design) > leastSize ? "wasteful" : "cheapest", label);
    } else {
      assert.equal(judgement.kind, found.find(({ down }) => `${down}` === `${played}`)?.kind, label);
    }
  }
}
