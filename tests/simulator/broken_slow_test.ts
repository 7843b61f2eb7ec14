// Checks the broken-Raft gallery: without each rule an invariant breaks within 500 seeds; the complete core,
// under the same faults, breaks none.

import assert from "node:assert/strict";
import { drawBrokenPlan, runPlan } from "#core/cluster/verification/gallery.ts";
import { shrink } from "#core/cluster/verification/shrink.ts";
import { BROKEN_RULES, type BrokenRule } from "#core/cluster/broken_rules.ts";
import { CORRECT_RULES } from "#core/member/raft/rules.ts";
import { BROKEN_SEEDS, huntBroken } from "./broken_seeds.ts";

/** How many seeds are tried for a rule. */
const SEEDS_MAX = 500;

function caught({ key }: BrokenRule) {
  // The recorded seed is tried first, because it is fast. A core that takes other steps may need another
  // seed.
  const found = huntBroken(key, BROKEN_SEEDS[key].seed, 1) ?? huntBroken(key, 1, SEEDS_MAX);
  assert(found?.failure, `nothing broke in ${SEEDS_MAX} seeds without ${key}`);
  assert(found.seed <= SEEDS_MAX, `${key} took ${found.seed} seeds`);
  return found;
}

for (const rule of BROKEN_RULES) {
  Deno.test(`without "${rule.key}" an invariant is violated, and with it none is`, () => {
    const found = caught(rule);
    const plan = drawBrokenPlan(rule.key, found.seed);
    const { broken: _, ...correct } = plan.cluster;
    const beside = runPlan({ ...plan, cluster: correct }, found.actions);

    assert.equal(found.failure!.invariant, BROKEN_SEEDS[rule.key].invariant);
    assert.equal(beside.failure, null);
  });
}

Deno.test("the gallery removes every Raft rule, and numbers its entries in order", () => {
  const out = new Set(BROKEN_RULES.flatMap(({ without }) => Object.keys(without)));

  // Only a Write Raft exercise replaces the check for stale terms.
  assert.deepEqual([...out, "isStaleTerm"].sort(), Object.keys(CORRECT_RULES).sort());
  assert.deepEqual(BROKEN_RULES.map(({ number }) => number), BROKEN_RULES.map((_, i) => i + 1));
});

Deno.test("a failing run replayed from its actions is the same run, and shrinks to one with the same failure", () => {
  const plan = drawBrokenPlan("countOnlyOwnTerm", BROKEN_SEEDS.countOnlyOwnTerm.seed);
  const found = runPlan(plan);
  assert(found.failure);

  const again = runPlan(plan, found.actions);
  const small = shrink(plan, found);

  assert.equal(again.traceHash, found.traceHash);
  assert(
    small.actions.length < found.actions.length,
    `${small.actions.length} of ${found.actions.length} actions`,
  );
  assert.equal(small.result.failure?.invariant, found.failure.invariant);
});
