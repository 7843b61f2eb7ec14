// The same scenario under other timing: pauses between lines, longer or shorter brief waits, and other election
// timeouts. An outcome depends on timing only if the simulator can produce it in this way.

import { setTimeout as delay } from "node:timers/promises";
import { Prng } from "#core/base/prng.ts";
import { operatorEvent } from "#core/cluster/actions/operator_event.ts";
import { FINAL_STATE } from "#core/teaching/lessons/evidence/mod.ts";
import { ScenarioError, type ScenarioStep } from "#core/teaching/lessons/mod.ts";
import { simulatedResults } from "./outcomes.ts";
import { electionMsOf } from "./simulated_state.ts";
import { type Perturbation, type SimulatedLine, simulateLazily } from "./simulation.ts";

const TRY_COUNT = 40;
/** How many lines before a difference may be retimed. */
const LOOK_BACK_MAX = 6;
/** In election timeouts. */
const PAUSES = [0, 0, 0.25, 1, 3];
const BRIEF_WAIT_MAX = 3;

export interface Timing {
  readonly lines: readonly SimulatedLine[];
  readonly perturbations: ReadonlyMap<number, Perturbation>;
}

/**
 * Searches for a timing under which the line `at` fits, nothing that was compared before it changes, and every
 * `expect` gives the same result.
 */
export async function findTiming(
  steps: readonly ScenarioStep[],
  current: Timing,
  { at, fits }: { readonly at: number; readonly fits: (line: SimulatedLine) => boolean | Promise<boolean> },
): Promise<Timing | null> {
  const prng = new Prng(at);
  for (let count = 0; count < TRY_COUNT; count++) {
    const perturbations = new Map(current.perturbations),
      from = Math.max(0, at - prng.below(LOOK_BACK_MAX + 1));
    for (const { command, elapsedMs } of current.lines.slice(from, at + 1)) {
      if (command.text !== FINAL_STATE) {
        perturbations.set(command.line, perturbation(prng.nextUint32(), elapsedMs));
      }
    }
    const lines: SimulatedLine[] = [];
    try {
      for (const line of simulateLazily(steps, { perturbations, unchanged: current.lines.slice(0, from) })) {
        if (!isCompatible(line, current.lines[lines.length]!, lines.length - at)) break;
        if (lines.length === at && !await fits(line)) break;
        lines.push(line);
        // The relays run on this thread.
        await delay(0);
      }
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
    }
    if (lines.length === current.lines.length) return { lines, perturbations };
  }
  return null;
}

function perturbation(seed: number, elapsedMs: number): Perturbation {
  return (run, command) => {
    const prng = new Prng(seed), { sim } = run;
    const electionMs = electionMsOf(sim.plan), { electionTicks } = sim.plan.timing;
    for (const { id } of prng.chance(500) ? sim.views() : []) {
      sim.act({ kind: "pin", member: id, deadlineTicks: electionTicks + prng.below(electionTicks) });
    }
    run.runFor(Math.round(prng.pick(PAUSES) * electionMs));
    const isBrief = /^run\s+for=/.test(command.text) && elapsedMs < BRIEF_WAIT_MAX * electionMs;
    return isBrief
      ? { ...command, words: [`for=${Math.ceil(elapsedMs * prng.pick([0.5, 1, 2]))}ms`] }
      : command;
  };
}

/** @param offset from the line that differs, which real members have already performed. */
function isCompatible(line: SimulatedLine, original: SimulatedLine, offset: number): boolean {
  if (line.command.name === "expect" && line.output !== original.output) return false;
  const performed = ({ attempts, sent, answered, nameOf }: SimulatedLine) => [
    attempts.map(({ action }) => operatorEvent(action, nameOf)),
    sent.map(({ member }) => nameOf(member)),
    answered.map(({ requestId }) => requestId),
  ];
  const hasSame = (partOf: (line: SimulatedLine) => unknown) =>
    JSON.stringify(partOf(line)) === JSON.stringify(partOf(original));
  if (offset > 0) return true;
  if (offset === 0) return hasSame(performed);
  return hasSame(performed) && hasSame(simulatedResults) &&
    hasSame(({ state }) => [state?.leaders, !state?.election]);
}
