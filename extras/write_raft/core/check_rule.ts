// Searches for a run in which a student's function violates an invariant. It tries traps (short runs that
// expose common mistakes), then liveness trials, then random runs. It is a generator, so that a worker can
// report progress and be stopped.

import { DECISION_INVARIANTS } from "#core/cluster/verification/broken_rule_invariants.ts";
import { type HuntPlan, type HuntResult, runHunt } from "#core/cluster/verification/hunt.ts";
import type { InvariantName, RunViolation } from "#core/cluster/violation.ts";
import { failingRun } from "#core/cluster/timeline/failing_run.ts";
import { playTo, shrinkRun } from "#core/cluster/timeline/shrink_run.ts";
import { DECISIONS } from "./host/decisions.ts";
import type { RuleCode } from "#core/cluster/student_code.ts";
import { type RuleCall, StudentCodeError, studentRules } from "./host/student_rules.ts";
import { type BrokenInvariant, counterexample, errorVerdict } from "./counterexample.ts";
import { describeCall } from "./deciding_call.ts";
import { playTrial, progressTrials } from "./progress_trials.ts";
import { drawSearchPlan, wrongLengths, wrongSizes } from "./search_plans.ts";
import { drawnRetries } from "./retries.ts";
import { scriptedTraps } from "./scripted_traps.ts";
import { type Trap, trapsFor } from "./traps.ts";
import { modelCheckRule } from "./small_worlds.ts";
import type { CheckProgress, CompleteSearch, PassVerdict, SolutionVerdict } from "./verdict.ts";
import { mapSteps } from "#core/base/steps.ts";

export interface CheckOptions {
  /** This worker's zero-based index among the `parts` workers that share the random runs. Default: 0 of 1. */
  readonly part?: number;
  readonly parts?: number;
  /** The number of random runs that the function must pass, across all workers. */
  readonly runsMax?: number;
  /** Selects the delays and faults. Default: 0. */
  readonly seed?: number;
  /** Called before each random run. Returning true skips the remaining runs. */
  readonly isEnough?: () => boolean;
}

const RUNS_MAX = 80;
const SEEDS_APART = 1_000;
/** A longer run is too long to show. */
const EVENTS_MAX = 20_000;
/** Simulator events that may be spent on making a run shorter. */
const SHRINK_EVENTS_MAX = 150_000;
/** Extra time for a trap, since this code may fail later than the mistake that the trap was made for. */
const LATER_MS = 400;
/** The cluster sizes for liveness trials, unless the function is wrong for specific sizes. */
const USUAL_SIZES = [3, 5] as const;

type RuleCheck = Generator<CheckProgress, SolutionVerdict>;

export function* checkRule(code: RuleCode, options: CheckOptions = {}): RuleCheck {
  const { part = 0, parts = 1, runsMax = RUNS_MAX, seed: base = 0, isEnough = () => false } = options;
  const count = { runs: 0, events: 0, virtualMs: 0, faults: {} as Record<string, number> };
  const progress = (share: number): CheckProgress => ({ runs: count.runs, events: count.events, share });
  const reportViolation = (broken: BrokenInvariant, wrong: readonly RuleCall[]): SolutionVerdict => ({
    ...counterexample(code, broken, wrong),
    runs: count.runs,
    events: count.events,
  });
  let complete: CompleteSearch | null = null;
  let wrong: readonly RuleCall[] = [];
  let isCutShort = false;
  try {
    wrong = studentRules(code).compare();
    // Skip model checking if a sample input already failed: a run that can be shown is more useful.
    if (part === parts - 1 && part > 0 && wrong.length === 0) complete = yield* modelCheck(code, progress);
    if (part === 0) {
      const sizes = wrongSizes(code.decision, wrong);
      const trapped = tryTraps(
        code,
        [
          ...trapsFor(code.decision),
          ...scriptedTraps(code.decision, sizes, wrongLengths(code.decision, wrong)),
        ],
        count,
      );
      if (trapped !== null) return reportViolation(trapped, wrong);
      yield progress(0);
      for (const trial of progressTrials(sizes.length === 0 ? USUAL_SIZES : sizes)) {
        const plan = { ...trial.plan, learner: code };
        const { violation, events } = playTrial(trial, plan);
        throwIfCodeFailed(code);
        count.runs += 1;
        count.events += events;
        if (violation !== null && violation.invariant !== "assertion") {
          return reportViolation({ plan, actions: trial.actions, violation, replays: false }, wrong);
        }
        yield progress(0);
      }
    }
    for (let seed = 1 + part; seed <= runsMax; seed += parts) {
      isCutShort = isEnough();
      if (isCutShort) break;
      if (code.decision === "retry") {
        const { broken, virtualMs } = playRetries(code, seed + SEEDS_APART * base, count);
        count.virtualMs += virtualMs;
        if (broken !== null) return reportViolation(broken, wrong);
        yield progress(seed / runsMax);
        continue;
      }
      const plan = drawSearchPlan(code, wrong, seed + SEEDS_APART * base);
      const result = playPlan(code, plan);
      count.runs += 1;
      count.events += result.eventCount;
      count.virtualMs += result.virtualMs;
      for (const [name, times] of result.faultCounts) {
        count.faults[name] = (count.faults[name] ?? 0) + times;
      }
      if (result.failure !== null && result.eventCount <= EVENTS_MAX) {
        return reportViolation(shorten(plan, result), wrong);
      }
      yield progress(seed / runsMax);
    }
    if (parts === 1 && wrong.length === 0) complete = yield* modelCheck(code, progress);
  } catch (error) {
    if (!(error instanceof StudentCodeError)) throw error;
    return errorVerdict(code, error);
  }
  const different = DECISIONS[code.decision].hasChoice ? undefined : wrong.at(-1);
  const differs = different === undefined ? null : describeCall(code, different);
  const held: PassVerdict = { kind: "held", ...count, complete, differs, ...isCutShort && { isCutShort } };
  return held;
}

function modelCheck(code: RuleCode, progress: (share: number) => CheckProgress) {
  return mapSteps(modelCheckRule(code), () => progress(0));
}

/** Plays the traps and returns the violation that takes the fewest events; null if there is none. */
export function tryTraps(
  learner: RuleCode,
  traps: readonly Trap[],
  count: { runs: number; events: number },
): BrokenInvariant | null {
  let best: BrokenInvariant | null = null;
  for (const { plan, actions, endMs } of traps) {
    const attempt = { plan: { ...plan, learner }, actions };
    const violation = playTo(attempt, endMs + LATER_MS, EVENTS_MAX);
    throwIfCodeFailed(learner);
    count.runs += 1;
    count.events += violation?.eventNumber ?? 0;
    if (violation === null || !isRelevant(learner, violation)) continue;
    if (best !== null && best.violation.eventNumber <= violation.eventNumber) continue;
    best = {
      ...attempt,
      actions: actions.filter(({ atMs }) => atMs <= violation.atMs),
      violation,
      replays: true,
    };
  }
  return best;
}

/** Plays a random run in which clients retry their commands. */
function playRetries(
  code: RuleCode,
  seed: number,
  count: { runs: number; events: number; readonly faults: Record<string, number> },
): { readonly broken: BrokenInvariant | null; readonly virtualMs: number } {
  const trap = drawnRetries(seed);
  const found = tryTraps(code, [trap], count);
  for (const { action: { kind } } of trap.actions) {
    if (kind !== "request") count.faults[kind] = (count.faults[kind] ?? 0) + 1;
  }
  const broken = found && { ...found, ...shrinkRun(found, EVENTS_MAX, SHRINK_EVENTS_MAX) };
  return { broken, virtualMs: trap.endMs };
}

/**
 * Whether this decision protects the violated invariant. A member's own failed assertion is only a symptom.
 */
function isRelevant({ decision }: RuleCode, { invariant }: Pick<RunViolation, "invariant">): boolean {
  return DECISION_INVARIANTS[decision].includes(invariant as InvariantName);
}

function playPlan(code: RuleCode, plan: HuntPlan): HuntResult {
  const watched = new Set(DECISION_INVARIANTS[code.decision]);
  const result = runHunt(plan.cluster.seed, plan, { watched, stormOnly: true });
  throwIfCodeFailed(code);
  const { failure } = result;
  return failure === null || watched.has(failure.invariant as InvariantName)
    ? result
    : { ...result, failure: null };
}

/** @throws StudentCodeError if the function failed to return a valid value in the last run. */
function throwIfCodeFailed(code: RuleCode): void {
  const { failure } = studentRules(code);
  if (failure !== null) throw failure;
}

function shorten(plan: HuntPlan, result: HuntResult): BrokenInvariant {
  const run = failingRun(plan, result);
  const found = { plan: run.plan, actions: run.actions, violation: run.violation! };
  if (run.verdict !== null) return { ...found, replays: false };
  return { ...shrinkRun(found, EVENTS_MAX, SHRINK_EVENTS_MAX), replays: true };
}
