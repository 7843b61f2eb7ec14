// Raft's invariants hold in the states that Raft can reach. Nothing proves that a state from a file is one of
// them, so a failure of the run that continues it is no evidence against Raft, however late it comes.

import { InvariantViolation } from "../../base/assert.ts";
import type { Reason } from "../../base/reason.ts";
import { REASONS } from "../reasons.ts";
import type { ClusterPlan } from "../plan.ts";
import type { Simulator } from "../sim/simulator.ts";
import type { ViewInvariants } from "../verification/view_invariants.ts";
import { isDamage, type RunViolation, Violation } from "../violation.ts";

export function hasCorrectRules({ broken, learner }: Pick<ClusterPlan, "broken" | "learner">): boolean {
  return broken === undefined && learner === undefined;
}

/**
 * Looks at the members as the page will, so that the run ends before the page reports what it sees.
 * @throws Violation if they contradict each other, and any error if one cannot be shown.
 */
export function checkViews(sim: Simulator, checker: ViewInvariants): void {
  const views = sim.views();
  const hasLostData = sim.forced.length > 0 || sim.restartedEmpty.length > 0 || hasLostLastWrite(sim);
  if (hasLostData || !hasCorrectRules(sim.plan)) return;
  for (const view of views) checker.takeView(view);
  const { violation } = checker;
  if (violation !== null) throw new Violation(violation.invariant, violation.members, violation.reason);
}

/** A run with changed rules exists to show its violation. That is shown with `REASONS.unverifiedStart`. */
export function isExpected(plan: ClusterPlan, error: unknown): boolean {
  const isViolation = error instanceof Violation || error instanceof InvariantViolation;
  return isViolation && !hasCorrectRules(plan);
}

/** Recovery refuses a corrupted disk, unless the damage is in the last write: it drops that one as torn. */
function hasLostLastWrite(sim: Simulator): boolean {
  return sim.ids.some((id) => {
    const { damaged, member } = sim.member(id);
    return damaged && member !== null && member.recovered.tornBytes > 0;
  });
}

/** The cause cannot be known, so the reason lists the possible ones. */
export function damagedStateAt(sim: Simulator, eventNumber: number): RunViolation {
  // After a second restart, nothing shows whether such a disk lost a write.
  const hasCorruptedDisk = sim.ids.some((id) => sim.member(id).damaged);
  const reason = REASONS.damagedState(hasCorruptedDisk);
  return { invariant: "assertion", members: [], message: reason.text, reason, atMs: sim.nowMs, eventNumber };
}

/** The refusal for a run that has ended in this way; otherwise null. */
export function damageIn(violation: RunViolation | null): Reason | null {
  return isDamage(violation) ? REASONS.failsFromState("from") : null;
}
