// Builds the verdicts for incorrect code. A counterexample holds the failing run, the call that caused the
// violation, and the name of the mistake if it is a common one.

import type { TimedAction } from "#core/cluster/actions/actions.ts";
import { namedMessage } from "#core/cluster/frame/named_message.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { InvariantName, RunViolation } from "#core/cluster/violation.ts";
import { type RunFile, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { DECISIONS } from "./host/decisions.ts";
import type { RuleCode } from "#core/cluster/student_code.ts";
import { type RuleCall, type StudentCodeError, studentRules } from "./host/student_rules.ts";
import { decidingCall, describeCall, locateCall, namedArguments } from "./deciding_call.ts";
import { mistakeIn } from "./mistakes.ts";
import { type ErrorVerdict, failsWith, type ViolationVerdict } from "./verdict.ts";

export interface BrokenInvariant {
  /** Includes the student's code. */
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  readonly violation: RunViolation;
  /** Whether a replay detects the violation by itself. */
  readonly replays: boolean;
}

export function counterexample(
  code: RuleCode,
  { plan, actions, violation, replays }: BrokenInvariant,
  wrong: readonly RuleCall[],
): Omit<ViolationVerdict, "runs" | "events"> {
  const verdict = replays ? null : violation;
  const file: RunFile = { plan, actions, from: null, eventsBefore: 0, at: null, verdict };
  const call = decidingCall(code, file, violation.atMs) ?? wrong[0] ?? null;
  const ask = (...args: RuleCall["args"]) => studentRules(code).ask(args).returned;
  return {
    kind: "breaks",
    promise: violation.invariant as InvariantName,
    message: namedMessage(violation, plan),
    run: runFileToText(file),
    atMs: violation.atMs,
    call: call === null ? null : describeCall(code, call),
    mistake: call === null ? null : mistakeIn(code.decision, call, ask),
  };
}

/** The verdict for code that failed to load or to return a valid value. */
export function errorVerdict(code: RuleCode, { failure, args }: StudentCodeError): ErrorVerdict {
  const place = failure.place ?? (args.length === 0 ? null : locateCall(code, args));
  const { functionName, decision } = code;
  return failsWith(
    { ...failure, place },
    {
      expected: failure.reason === "wrongValue" ? DECISIONS[decision].returns : null,
      call: args.length === 0 ? null : { functionName, arguments: namedArguments(decision, args) },
    },
  );
}
