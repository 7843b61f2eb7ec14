// Plays a scenario in the simulator, and records what each line did, so that real members can do the same.

import type { MemberId } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { Violation } from "#core/cluster/violation.ts";
import {
  longName,
  parseCommand,
  type ParsedCommand,
  ScenarioError,
  ScenarioRunner,
  type ScenarioStep,
} from "#core/teaching/lessons/mod.ts";
import { FINAL_STATE } from "#core/teaching/lessons/evidence/mod.ts";
import { type Attempt, ObservedRun, type OpenedWatch } from "./observed_run.ts";
import { type UncertainKeys, uncertainKeys } from "./uncertain_keys.ts";
import { electionMsOf, settledState, settleMsOf, type SimulatedState } from "./simulated_state.ts";

export interface SimulatedLine {
  readonly command: ParsedCommand;
  readonly expected: string;
  /** As in a scenario's `----` block. */
  readonly output: string;
  readonly plan: SimSettings;
  readonly elapsedMs: number;
  readonly attempts: readonly Attempt[];
  readonly watch: OpenedWatch | null;
  readonly sent: readonly ClientOperation[];
  /** Includes requests that earlier lines sent with `nowait`. */
  readonly answered: readonly SimulatedRequest[];
  /** Null if the line neither waits for the cluster nor looks at it. */
  readonly state: SimulatedState | null;
  readonly nameOf: (id: MemberId) => string;
}

/** `requestId` is the place in the history, which is the same under any timing. */
export interface SimulatedRequest extends ClientOperation {
  /** Because of the requests before it. */
  readonly uncertain: UncertainKeys;
}

/**
 * Changes the timing before a line.
 * @returns the command to run in its place.
 */
export type Perturbation = (run: ObservedRun, command: ParsedCommand) => ParsedCommand;

/** @throws ScenarioError */
export function simulate(steps: readonly ScenarioStep[]): readonly SimulatedLine[] {
  return [...simulateLazily(steps)];
}

interface Retiming {
  /** By line number. */
  readonly perturbations?: ReadonlyMap<number, Perturbation>;
  /** The first lines of an earlier simulation, whose settled states need not be computed again. */
  readonly unchanged?: readonly SimulatedLine[];
}

/** @throws ScenarioError */
export function* simulateLazily(
  steps: readonly ScenarioStep[],
  { perturbations, unchanged = [] }: Retiming = {},
): Generator<SimulatedLine> {
  const runner = new ScenarioRunner({ carry: (plan, journal) => new ObservedRun(plan, journal) });
  for (const [at, step] of steps.entries()) {
    const line = simulateLine(runner, step, {
      perturb: perturbations?.get(step.command.line),
      known: unchanged.find(({ command }) => command === step.command),
    });
    yield line;
    if (at + 1 < steps.length && steps[at + 1]!.command.name !== "cluster") continue;
    const command = {
      ...parseCommand(`run for=${settleMsOf(line.plan)}ms`, step.command.line),
      text: FINAL_STATE,
    };
    yield simulateLine(runner, { command, expected: "" });
  }
}

/** @throws ScenarioError, with a `Violation` as its cause if an invariant is violated. */
export function runCommand(runner: ScenarioRunner, command: ParsedCommand): string {
  try {
    return runner.run(command);
  } catch (cause) {
    // The scenario knows an added member by name, but the simulator has no place for it before it starts.
    const unstarted = /^no member ([0-9a-f]{16})$/.exec((cause as Error).message)?.[1];
    if (unstarted !== undefined) {
      const name = runner.cluster!.names.shownIn(unstarted);
      throw new ScenarioError(command.line, `${name} was added but never started; first: start ${name}`);
    }
    if (!(cause instanceof Violation)) throw cause;
    throw new ScenarioError(command.line, `an invariant is violated: ${cause.message}`, { cause });
  }
}

export function showsState({ name, words }: ParsedCommand): boolean {
  return name === "run" || name === "members" ||
    (name === "expect" && ["leader", "no-leader", "committed"].includes(words[0]!));
}

function simulateLine(
  runner: ScenarioRunner,
  { command, expected }: Omit<ScenarioStep, "expectedLine">,
  { perturb, known }: { readonly perturb?: Perturbation; readonly known?: SimulatedLine } = {},
): SimulatedLine {
  const before = command.name === "cluster" ? null : runner.cluster;
  const earlier = [...before?.journal.history.operations ?? []];
  const timed = before && perturb ? perturb(before.run as ObservedRun, command) : command;
  const [startMs, leaderBefore] = [before?.sim.nowMs ?? 0, before?.sim.leader() ?? null];
  const output = runCommand(runner, timed);
  const { run, names, journal: { history } } = runner.cluster!;
  const operations = history.operations.map((operation, requestId) => ({ ...operation, requestId }));
  const { sim, attempts, watches, elections } = run as ObservedRun;
  if (known !== undefined) {
    attempts.length = watches.length = 0;
    if (known.state?.leaders) elections.take();
    return known;
  }
  const elapsedMs = sim.nowMs - startMs;
  const hasWaited = elapsedMs >= electionMsOf(sim.plan) || (elapsedMs > 0 && sim.leader() !== leaderBefore);
  return {
    command,
    expected,
    output,
    plan: sim.plan,
    elapsedMs,
    attempts: attempts.splice(0),
    watch: watches.splice(0)[0] ?? null,
    sent: operations.slice(earlier.length),
    answered: operations.filter(({ response }, at) => response !== null && !earlier[at]?.response).map((
      one,
    ) => ({ ...one, uncertain: uncertainKeys(operations.slice(0, one.requestId)) })),
    state: showsState(command) || hasWaited ? settledState(sim, operations, elections) : null,
    nameOf: (id) => sim.ids.includes(id) ? sim.member(id).info.name : longName(names.shown(id)),
  };
}
