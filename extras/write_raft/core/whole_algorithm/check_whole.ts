// Checks a student's algorithm: first the named tests of its milestones, then random runs with faults. It is
// a generator, so that a worker can report its progress and be stopped.

import { phrased } from "#core/base/reason.ts";
import { BREACHES_ZH } from "#core/cluster/verification/reasons_zh.ts";
import { invariantsFor } from "#core/cluster/verification/broken_rule_invariants.ts";
import { type HuntPlan, type HuntResult, runHunt } from "#core/cluster/verification/hunt.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { type InvariantName, type RunViolation, Violation } from "#core/cluster/violation.ts";
import { failingRun } from "#core/cluster/timeline/failing_run.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, type RunFile, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { playTo, shrinkRun } from "#core/cluster/timeline/shrink_run.ts";
import { namedMessage } from "#core/cluster/frame/named_message.ts";
import {
  type CheckProgress,
  type ErrorVerdict,
  failsWith,
  type PassVerdict,
  type ViolationVerdict,
} from "../verdict.ts";
import {
  type AlgorithmCode,
  CodeProblem,
  runningProgram,
  takeProblem,
  whileWatched,
} from "../host/member/mod.ts";
import { ExpectationFailed, MilestoneTestRun } from "./milestone_test_run.ts";
import { WHOLE_MISTAKES } from "./review/mistakes.ts";
import { Reviewer } from "./review/reviewer.ts";
import { reviewRun, shownArguments } from "./review/deciding_call.ts";
import { drawMilestonePlan } from "./search_plans.ts";
import { type ExpectationKey, EXPECTATIONS } from "./milestones/expectations.ts";
import { type MilestoneNumber, MILESTONES, type MilestoneTest, type TestKey } from "./milestones/mod.ts";

export interface WholeOptions {
  /** This worker's zero-based index among the `parts` workers that share the runs. Default: 0 of 1. */
  readonly part?: number;
  readonly parts?: number;
  /** The number of random runs that the algorithm must pass, across all workers. */
  readonly runsMax?: number;
  /** Selects the delays and faults. Default: 0. */
  readonly seed?: number;
  /** Called before each random run. Returning true skips the remaining runs. */
  readonly isEnough?: () => boolean;
  /** The milestones before this one are left out. Default: 1. */
  readonly firstMilestone?: MilestoneNumber;
  /** Simulator events that may be spent on making a failing run shorter. Default: about a second's worth. */
  readonly shrinkEventsMax?: number;
}

/**
 * `test`: the test that failed; null in the random runs. `expectation`: what it expected; null when an
 * invariant broke.
 */
export type WholeVerdict =
  | (ViolationVerdict & {
    readonly test: TestKey | null;
    readonly expectation: ExpectationKey | null;
    /** Simulator events of the failing run. */
    readonly runEvents: number;
    /** `message` in Chinese, where the violation has a translation. */
    readonly messageZh?: string;
  })
  | (ErrorVerdict & { readonly test: TestKey | null })
  | PassVerdict;

/** What went wrong, before it is described. */
interface Finding {
  readonly test: TestKey | null;
  readonly expectation: ExpectationKey | null;
  readonly plan: ClusterPlan;
  readonly actions: MilestoneTestRun["run"]["actions"];
  readonly violation: RunViolation;
  /** Whether a replay detects the violation by itself. */
  readonly replays: boolean;
}

const RUNS_MAX = 32;
/** Must be even, because a seed's parity selects the kind of plan. */
const SEEDS_APART = 1_000;
/** A random run with more events than this counts as a message storm. */
const EVENTS_MAX = 12_000;
const SHRINK_EVENTS_MAX = 4_000;

export function* checkWhole(
  code: AlgorithmCode,
  options: WholeOptions = {},
): Generator<CheckProgress, WholeVerdict> {
  const { part = 0, parts = 1, runsMax = RUNS_MAX, seed: base = 0, isEnough = () => false } = options;
  const { firstMilestone = 1, shrinkEventsMax = SHRINK_EVENTS_MAX } = options;
  const milestones = MILESTONES.slice(firstMilestone - 1, code.stage ?? MILESTONES.length);
  const count = { runs: 0, events: 0, virtualMs: 0, faults: {} as Record<string, number> };
  const tests = milestones.flatMap(({ tests }) => tests);
  const all = tests.length + runsMax;
  const held: TestKey[] = [];
  let done = 0;
  let isCutShort = false;
  // Discard failures left over from an earlier check of the same code.
  while (takeProblem(code) !== null);
  const progress = (): CheckProgress => ({
    runs: count.runs,
    events: count.events,
    share: done * parts / all,
    tests: held,
  });
  const broken = (finding: Finding): WholeVerdict => ({
    ...describe(code, finding, shrinkEventsMax),
    runs: count.runs,
    events: count.events,
  });
  try {
    if (code.kind === "program" && firstMilestone === 1) {
      checkDeterminism(code, wholePlan(code, { size: 3, seed: base }));
    }
    for (const test of tests.filter((_, place) => place % parts === part)) {
      for (let seed = 1; seed <= test.runs; seed++) {
        const finding = playTest(code, test, seed + SEEDS_APART * base, count);
        if (finding !== null) return broken(finding);
        if (seed < test.runs) yield progress();
      }
      done += 1;
      held.push(test.key);
      yield progress();
    }
    for (let run = part; run < runsMax; run += parts) {
      isCutShort = isEnough();
      if (isCutShort) break;
      const finding = playRandom(
        code,
        milestones[run % milestones.length]!.number,
        Math.floor(run / milestones.length) + 1 + SEEDS_APART * base,
        count,
      );
      if (finding !== null) return broken(finding);
      done += 1;
      yield progress();
    }
  } catch (error) {
    if (!(error instanceof CodeProblem)) throw error;
    return errorVerdict(error);
  }
  return { kind: "held", ...count, complete: null, differs: null, ...isCutShort && { isCutShort } };
}

type Count = { runs: number; events: number; virtualMs: number; readonly faults: Record<string, number> };

/** Plans a cluster that runs the code. Snapshots are enabled only from milestone 4, log compaction. */
export function wholePlan(
  code: AlgorithmCode,
  { size, seed, limits = {} }: Pick<ClusterPlan, "size" | "seed" | "limits">,
): ClusterPlan {
  const snapshots = (code.stage ?? 4) < 4
    ? { snapshotCount: 100_000 }
    : { snapshotCount: 20, catchUpEntries: 0 };
  return {
    size,
    seed,
    profile: "teaching",
    rules: "textbook",
    limits: { ...snapshots, ...limits },
    learner: code,
  };
}

/** @throws CodeProblem when the code does not run. */
function playTest(
  code: AlgorithmCode,
  test: MilestoneTest<TestKey>,
  seed: number,
  count: Count,
): Finding | null {
  if (code.kind === "program") runningProgram().trimCache();
  const { size, limits } = test;
  const plan = wholePlan(code, { size, seed, limits: { snapshotCount: 100_000, ...limits } });
  const testRun = new MilestoneTestRun(plan);
  const { run } = testRun;
  let finding: Finding | null = null;
  try {
    test.play(testRun);
  } catch (error) {
    if (!(error instanceof ExpectationFailed)) throw error;
    const { expectation, violation } = error;
    const { nowMs, eventNumber } = run;
    finding = {
      test: test.key,
      expectation,
      plan,
      actions: run.actions,
      violation: violation ?? {
        invariant: EXPECTATIONS[expectation!],
        members: [],
        message: `${EXPECTATIONS[expectation!]}: what the test "${test.key}" expects did not happen`,
        atMs: nowMs,
        eventNumber,
      },
      replays: violation !== null,
    };
  }
  count.runs += 1;
  count.events += run.sim.eventCount;
  count.virtualMs += run.nowMs;
  throwIfCodeFailed(code, finding);
  return finding;
}

function playRandom(
  code: AlgorithmCode,
  milestone: MilestoneNumber,
  seed: number,
  count: Count,
): Finding | null {
  const plan = drawMilestonePlan(milestone, seed, code);
  const result = runHunt(seed, plan, {
    watched: invariantsFor(plan.cluster)!,
    observers: [new EventLimit()],
  });
  count.runs += 1;
  count.events += result.eventCount;
  count.virtualMs += result.virtualMs;
  for (const [name, times] of result.faultCounts) count.faults[name] = (count.faults[name] ?? 0) + times;
  const finding = result.failure === null ? null : findingIn(plan, result);
  throwIfCodeFailed(code, finding);
  return finding;
}

class EventLimit {
  #count = 0;

  afterStep(): void {
    this.#count += 1;
    if (this.#count > EVENTS_MAX) throw new Violation("convergence", [], "messages cause ever more messages");
  }
}

function findingIn(plan: HuntPlan, result: HuntResult): Finding {
  const run = failingRun(plan, result);
  const { violation, verdict } = run;
  return {
    test: null,
    expectation: null,
    plan: run.plan,
    actions: run.actions,
    violation: violation!,
    replays: verdict === null,
  };
}

/** @throws CodeProblem, with its source line, if the code failed in the last run. */
function throwIfCodeFailed(code: AlgorithmCode, finding: Finding | null): void {
  const problem = takeProblem(code);
  if (problem === null) return;
  if (code.kind === "program" || problem.failure.place !== null || finding === null) throw problem;
  const { plan, actions, violation } = finding;
  const reviewer = new Reviewer();
  let placed: CodeProblem | null = null;
  whileWatched(code, (call) => reviewer.review(call), () => {
    playTo({ plan, actions }, Math.ceil(violation.atMs) + 1, EVENTS_MAX);
    placed = takeProblem(code);
  });
  // The exception may be a symptom of an earlier mistake, such as discarding an entry that is now missing.
  const cause = reviewer.findings.find(({ mistake }) => WHOLE_MISTAKES[mistake] === "safety");
  const known: CodeProblem = placed ?? problem;
  if (cause === undefined) throw known;
  const hint = { key: cause.mistake, found: "", wanted: "" };
  throw new CodeProblem({ ...known.failure, hint }, known.event);
}

function describe(
  code: AlgorithmCode,
  finding: Finding,
  shrinkEventsMax: number,
): Omit<WholeVerdict & { kind: "breaks" }, "runs" | "events"> {
  const { test, expectation } = finding;
  const { plan, actions, violation } = finding.replays && finding.violation.invariant !== "assertion"
    ? shrinkRun(finding, EVENTS_MAX, shrinkEventsMax)
    : finding;
  const verdict = finding.replays ? null : violation;
  const review = reviewRun(code, { plan, actions }, violation);
  return {
    kind: "breaks",
    test,
    expectation,
    runEvents: violation.eventNumber,
    // A failed assertion means that a member found something unexpected on its disk or in its log.
    promise: violation.invariant === "assertion"
      ? "durableBeforeAnswer"
      : violation.invariant as InvariantName,
    message: namedMessage(violation, plan),
    ...(violation.reason?.kind && {
      messageZh: namedMessage({ ...violation, message: phrased(violation.reason, BREACHES_ZH) }, plan),
    }),
    run: runFileToText({
      plan: code.kind === "program" ? withAnswers(code, { plan, actions }, violation.atMs) : plan,
      actions,
      from: null,
      eventsBefore: 0,
      at: code.kind === "program"
        ? placeBefore({ plan, actions }, review?.call.atMs ?? violation.atMs)
        : null,
      verdict,
    }),
    atMs: violation.atMs,
    call: review?.call ?? null,
    mistake: review?.mistake ?? null,
  };
}

function errorVerdict({ failure, event }: CodeProblem): WholeVerdict {
  const call = event === null ? null : { functionName: event.name, arguments: shownArguments(event) };
  return { ...failsWith(failure, { call }), test: null };
}

/** Slightly more than one message delay, in virtual milliseconds. */
const LEAD_MS = 40;

/** Where a saved run opens: shortly before this moment. */
function placeBefore(origin: Pick<Finding, "plan" | "actions">, atMs: number): RunFile["at"] {
  const run = new SimRun(origin);
  run.advanceTo(Math.max(0, Math.floor(atMs - LEAD_MS)));
  return fileOf(run).at;
}

/** How long a stored run can go on after its violation, in virtual milliseconds. */
const BEYOND_MS = 200;

/** The plan with the program's answers, so that the run plays without it. */
function withAnswers(
  code: AlgorithmCode & { readonly kind: "program" },
  { plan, actions }: Pick<Finding, "plan" | "actions">,
  atMs: number,
): ClusterPlan {
  const answers = runningProgram().record(() =>
    playTo({ plan, actions }, Math.ceil(atMs) + BEYOND_MS, EVENTS_MAX)
  );
  return { ...plan, learner: { ...code, answers } };
}

/** @throws CodeProblem when the program answers the same events differently the second time. */
function checkDeterminism(code: AlgorithmCode, plan: ClusterPlan): void {
  const program = runningProgram();
  const actions = [{ atMs: 900, action: { kind: "crash", member: initialMembers(3)[0]!.id } }] as const;
  const play = () => program.record(() => playTo({ plan, actions }, 1_500, EVENTS_MAX));
  const first = play();
  throwIfCodeFailed(code, null);
  program.forget();
  const second = play();
  throwIfCodeFailed(code, null);
  const changed = Object.keys(first).find((key) =>
    JSON.stringify(first[key]) !== JSON.stringify(second[key])
  );
  if (changed === undefined) return;
  const message =
    "the same events got another answer the second time. Its clock, random numbers, or an order that changes " +
    "from run to run, as that of Go's maps, must not decide anything";
  throw new CodeProblem({ kind: "fails", reason: "unsteady", place: null, message }, null);
}
