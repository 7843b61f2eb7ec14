// Finds the runs of the gallery: for each removed rule, a run in which an invariant breaks, shrunk to the
// actions that it needs.

import { drawBrokenPlan, runPlan } from "#core/cluster/verification/gallery.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { failingRun } from "#core/cluster/timeline/failing_run.ts";
import { type BrokenRun, shrinkRun } from "#core/cluster/timeline/shrink_run.ts";

export interface Counterexample extends BrokenRun {
  /** Events until the violation, before the run was shrunk. */
  readonly foundEvents: number;
}

/** Longer runs, counted in simulator events, are too long to show. */
const EVENTS_MAX = 20_000;

export interface FindOptions {
  readonly from?: number;
  /** Highest number of seeds to try. */
  readonly seedsMax?: number;
  /** Number of failing runs from which the shortest is chosen. */
  readonly choice?: number;
}

/** The shortest of several counterexamples for a core without this rule; null when no seed gives one. */
export function findCounterexample(key: BrokenRuleKey, options: FindOptions = {}): Counterexample | null {
  const { from = 1, seedsMax = 2_000, choice = 4 } = options;
  let best: Counterexample | null = null;
  let count = 0;
  for (let seed = from; seed < from + seedsMax && count < choice; seed++) {
    const found = attempt(key, seed);
    if (found === null) continue;
    count += 1;
    const shrunk = shrinkRun(found, EVENTS_MAX);
    if (best === null || shrunk.violation.eventNumber < best.violation.eventNumber) best = shrunk;
  }
  return best;
}

function attempt(key: BrokenRuleKey, seed: number): Counterexample | null {
  const plan = drawBrokenPlan(key, seed);
  const result = runPlan(plan);
  if (result.failure === null || result.eventCount > EVENTS_MAX) return null;
  const run = failingRun(plan, result);
  const violation = run.violation!;
  return { plan: run.plan, actions: run.actions, violation, foundEvents: violation.eventNumber };
}
