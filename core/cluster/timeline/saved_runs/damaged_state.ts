// The members' states in a captured cluster have no schema. A damaged one shows when the cluster runs.

import { InvariantViolation } from "#core/base/assert.ts";
import { type Reason, reasonOf } from "#core/base/reason.ts";
import { REASONS } from "../../reasons.ts";
import type { RunOrigin, SimRun } from "../run.ts";

/**
 * Whether a run has a violation that only its first state can explain: its members have all of Raft's rules, and
 * their disks have kept their data.
 */
export function showsDamagedState({ violation, verdict, plan, from, actions }: SimRun): boolean {
  if (violation === null || verdict !== null || from === null) return false;
  if (plan.broken !== undefined || plan.learner !== undefined) return false;
  // A damaged disk can break an invariant of Raft, but no assertion.
  if (violation.invariant === "assertion") return true;
  const harmsDisk = actions.some(({ action }) => action.kind === "corruptDisk" || action.kind === "wipe");
  return !harmsDisk && !from.slots.some(({ damaged }) => damaged);
}

/** Why a replay has thrown this error, without the engine's words for a field that is missing. */
export function whyReplayFailed({ from }: RunOrigin, error: unknown): Reason {
  const isInternal = error instanceof TypeError || error instanceof InvariantViolation;
  return from && isInternal ? REASONS.badCluster() : reasonOf(error);
}
