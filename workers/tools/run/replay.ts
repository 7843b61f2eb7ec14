// Repeats a simulated scenario on real members, line by line, and decides whether they differ.

import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import type { ScenarioStep } from "#core/teaching/lessons/mod.ts";
import { agrees, type Comparison, type Outcome } from "./comparison.ts";
import { describeObservation } from "./observation.ts";
import { findTiming, type Timing } from "./other_timings.ts";
import { compareResults, type RealResult } from "./outcomes.ts";
import type { SimulatedState } from "./simulated_state.ts";
import { showsState, type SimulatedLine } from "./simulation.ts";
import type { Claim } from "#core/teaching/lessons/evidence/mod.ts";

/** The cluster that the simulator is compared with. */
export interface Members {
  /** Adds its commands and notes to the comparison. */
  perform(line: SimulatedLine, comparison: Comparison): Promise<readonly RealResult[]>;
  /** @returns their state, once it is this one or cannot become it. */
  reach(state: SimulatedState, notes: string[], patience: "wait" | "once"): Promise<string>;
  explainDifference(line: SimulatedLine): readonly string[];
  close(): Promise<void>;
}

export type StartMembers = (plan: SimSettings) => Promise<Members>;

/**
 * Stops after the first difference, because later lines would start from different states.
 * @throws ClusterError
 */
export async function* replay(
  steps: readonly ScenarioStep[],
  lines: readonly SimulatedLine[],
  { start, claim }: { readonly start: StartMembers; readonly claim: Claim | undefined },
): AsyncGenerator<[SimulatedLine, Comparison]> {
  const judge = new Judge(steps, lines);
  let members: Members | undefined;
  try {
    for (const [at, line] of lines.entries()) {
      if (line.command.name === "cluster") {
        await members?.close();
        members = await start(line.plan);
      }
      const comparison = await judge.play(
        at,
        members!,
        !claim?.observations.some(([text]) => text === line.command.text),
      );
      if (!agrees(comparison)) comparison.notes.push(...members!.explainDifference(line));
      yield [line, comparison];
      if (!agrees(comparison)) return;
    }
  } finally {
    await members?.close();
  }
}

class Judge {
  readonly #steps: readonly ScenarioStep[];
  /** The simulation that the real members have matched so far. */
  #timing: Timing;

  constructor(steps: readonly ScenarioStep[], lines: readonly SimulatedLine[]) {
    this.#steps = steps;
    this.#timing = { lines, perturbations: new Map() };
  }

  async play(at: number, members: Members, mayRetime: boolean): Promise<Comparison> {
    const comparison: Comparison = { commands: [], outcomes: [], notes: [] }, { notes } = comparison;
    const results = await members.perform(this.#timing.lines[at]!, comparison);
    const hasResults = (line: SimulatedLine) => agrees({ outcomes: compareResults(line, results) });
    const record = async (outcomes: Outcome[], fits: (line: SimulatedLine) => boolean | Promise<boolean>) => {
      const isRetimed = mayRetime && !agrees({ outcomes }) && await this.#retime(at, fits);
      if (isRetimed) {
        notes.push("the simulator gives this outcome too under other timing, and continues from it");
      } else if (outcomes.some((one) => one.dependsOnTiming)) {
        notes.push("an earlier write to this key timed out, so either is correct");
      }
      comparison.outcomes.push(
        ...outcomes.map((one) =>
          isRetimed && one.simulated !== one.real ? { ...one, dependsOnTiming: true } : one
        ),
      );
    };
    await record(compareResults(this.#timing.lines[at]!, results), hasResults);

    const { state, command } = this.#timing.lines[at]!;
    if (state === null || !agrees(comparison)) return comparison;
    const outcome = {
      simulated: describeObservation(state),
      real: await members.reach(state, notes, "wait"),
    };
    if (outcome.simulated === outcome.real && (!showsState(command) || outcome.real === "")) {
      return comparison;
    }
    comparison.commands.push("etcdctl endpoint status --cluster");
    const tried = new Set([identityOf(state)]);
    await record([outcome], async (line) => {
      const other = line.state;
      if (!other || !isAsSettled(other, state) || !hasResults(line) || tried.has(identityOf(other))) {
        return false;
      }
      tried.add(identityOf(other));
      return await members.reach(other, notes, "once") === describeObservation(other);
    });
    return comparison;
  }

  /** Switches to a timing under which the line fits; false if none is found. */
  async #retime(at: number, fits: (line: SimulatedLine) => boolean | Promise<boolean>): Promise<boolean> {
    const found = await findTiming(this.#steps, this.#timing, { at, fits });
    this.#timing = found ?? this.#timing;
    return found !== null;
  }
}

function identityOf(state: SimulatedState): string {
  return `${describeObservation(state)} ${state.election !== null}`;
}

/** A state that is still changing says less, so it would match anything. */
function isAsSettled(other: SimulatedState, state: SimulatedState): boolean {
  if (!other.leaders || !other.down) return false;
  const isSameCluster = String([other.leaders, other.down]) === String([state.leaders, state.down]);
  return !isSameCluster ||
    (Object.keys(state.keys).every((name) => name in other.keys) && !(state.members && !other.members));
}
