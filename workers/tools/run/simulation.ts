// Plays a scenario in the simulator, and records what each line did, so that real members can do the same.

import type { MemberId } from "#core/base/ids.ts";
import type { OperatorAction } from "#core/cluster/actions.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { Violation } from "#core/cluster/violation.ts";
import type { WatchCreate } from "#core/member/io.ts";
import {
  longName,
  parseCommand,
  type ParsedCommand,
  ScenarioError,
  ScenarioRunner,
  type ScenarioStep,
} from "#core/teaching/lessons/mod.ts";
import { DirectRun } from "#core/teaching/lessons/script_runs.ts";
import { electionMsOf, settledState, settleMsOf, type SimulatedState } from "./simulated_state.ts";

export interface SimulatedLine {
  readonly command: ParsedCommand;
  readonly expected: string;
  /** As in a scenario's `----` block. */
  readonly output: string;
  readonly plan: SimSettings;
  readonly elapsedMs: number;
  readonly attempts: readonly Attempt[];
  readonly watch: { readonly member: MemberId; readonly create: WatchCreate } | null;
  readonly sent: readonly ClientOperation[];
  /** Includes requests that earlier lines sent with `nowait`. */
  readonly answered: readonly ClientOperation[];
  /** Null if the line neither waits for the cluster nor looks at it. */
  readonly state: SimulatedState | null;
  readonly nameOf: (id: MemberId) => string;
}

export interface Attempt {
  readonly action: OperatorAction;
  readonly refusal: string | null;
  /** The restarted member needs entries that the leader has compacted. */
  readonly needsSnapshot: boolean;
}

/** The line that is added at the end of each cluster, to compare its final state. */
export const FINAL_STATE = "(final state)";

/** @throws ScenarioError */
export function simulate(steps: readonly ScenarioStep[]): readonly SimulatedLine[] {
  const runner = new ScenarioRunner({ carry: (plan, journal) => new ObservedRun(plan, journal) });
  return steps.flatMap((step, at) => {
    const line = simulateLine(runner, step);
    if (at + 1 < steps.length && steps[at + 1]!.command.name !== "cluster") return [line];
    const command = {
      ...parseCommand(`run for=${settleMsOf(line.plan)}ms`, step.command.line),
      text: FINAL_STATE,
    };
    return [line, simulateLine(runner, { command, expected: "" })];
  });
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
): SimulatedLine {
  const before = command.name === "cluster" ? null : runner.cluster;
  const earlier = [...before?.journal.history.operations ?? []];
  const [startMs, leaderBefore] = [before?.sim.nowMs ?? 0, before?.sim.leader() ?? null];
  const output = runCommand(runner, command);
  const { run, names, journal: { history: { operations } } } = runner.cluster!;
  const { sim, attempts, watches } = run as ObservedRun;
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
    answered: operations.filter(({ response }, at) => response !== null && !earlier[at]?.response),
    state: showsState(command) || hasWaited ? settledState(sim, operations) : null,
    nameOf: (id) => sim.ids.includes(id) ? sim.member(id).info.name : longName(names.shown(id)),
  };
}

class ObservedRun extends DirectRun {
  readonly attempts: Attempt[] = [];
  readonly watches: NonNullable<SimulatedLine["watch"]>[] = [];

  override act(action: OperatorAction): string | null {
    const refusal = super.act(action);
    const leader = this.sim.leader();
    const restarted = action.kind === "restart" ? this.sim.member(action.member).member : null;
    const needsSnapshot = leader !== null && restarted !== null &&
      restarted.lastIndex + 1 < this.sim.member(leader).member!.firstIndex;
    this.attempts.push({ action, refusal, needsSnapshot });
    return refusal;
  }

  override watch(member: MemberId, create: WatchCreate, requireLeader?: boolean): number {
    this.watches.push({ member, create });
    return super.watch(member, create, requireLeader);
  }
}
