// Plays a scenario and prints its outcomes.

import { Violation } from "#core/cluster/violation.ts";
import type { Claim } from "#core/teaching/lessons/evidence/mod.ts";
import {
  type ParsedCommand,
  parseScenario,
  ScenarioError,
  ScenarioRunner,
  type ScenarioStep,
} from "#core/teaching/lessons/mod.ts";
import { ClusterError } from "../local_cluster/managed/local_cluster.ts";
import { agrees, type Comparison, type Outcome } from "./comparison.ts";
import { describeUncertain } from "./observation.ts";
import type { RealOptions } from "./real_cluster.ts";
import { RealMembers } from "./real_members.ts";
import { restoreToolOf } from "./real_recovery.ts";
import { replay, type StartMembers } from "./replay.ts";
import type { Scenario } from "./scenario_source.ts";
import { runCommand, simulate, type SimulatedLine } from "./simulation.ts";
import { whyOutcomeIsSimulatorOnly, whySimulatorOnly } from "./simulator_only.ts";

const EXIT = { agree: 0, differ: 1, cannotRun: 2 } as const;
const COLUMN_WIDTH = 42;
const COMMANDS_SHOWN = 3;

type Output = Pick<Console, "log" | "error">;

/**
 * @param real null for the simulator alone.
 * @returns the exit code.
 */
export async function playScenario(
  { name, text, claim }: Scenario,
  real: RealOptions & { readonly start?: StartMembers } | null,
  out: Output = console,
): Promise<number> {
  try {
    const steps = parseScenario(text, name, { allowsBareCommands: true });
    if (steps.length === 0) {
      throw new ScenarioError(1, "there are no commands; begin with: cluster members=3");
    }
    if (real === null) return playSimulated(steps, out);
    const notReplayable = ({ line, text }: ParsedCommand, why: string | null) =>
      why === null ? [] : [`${name}:${line}: only the simulator can do "${text}": ${why}`];
    const problems = steps.flatMap(({ command }) => notReplayable(command, whySimulatorOnly(command)));
    const lines = problems.length === 0 ? simulate(steps) : [];
    problems.push(...lines.flatMap((line) => notReplayable(line.command, whyOutcomeIsSimulatorOnly(line))));
    if (problems.length === 0) {
      if (real.etcd && steps.some(({ command }) => command.name === "restore-snapshot")) {
        restoreToolOf(real.etcd);
      }
      const { start = (plan) => RealMembers.start(plan, real), etcd = null } = real;
      return await printSideBySide(replay(steps, lines, { start, claim }), { etcd, claim }, out);
    }
    out.error([...problems, "Nothing was started. Leave out --real and --etcd to simulate it."].join("\n"));
  } catch (error) {
    if (error instanceof ScenarioError) out.error(`${name}:${error.line}: ${error.reason}`);
    else if (error instanceof ClusterError) out.error(`error: ${error.message}`);
    else throw error;
    if (error.cause instanceof Violation) return EXIT.differ;
  }
  return EXIT.cannotRun;
}

function playSimulated(steps: readonly ScenarioStep[], out: Output): number {
  const runner = new ScenarioRunner();
  let unmetCount = 0;
  for (const { command, expected } of steps) {
    const output = runCommand(runner, command);
    out.log(`${command.text}\n${indented(output)}`);
    const unmet = unmetExpectation({ command, expected, output });
    if (unmet === null) continue;
    out.log(unmet);
    unmetCount += 1;
  }
  if (unmetCount > 0) out.log(`\nUnmet expectations: ${unmetCount}.`);
  return unmetCount > 0 ? EXIT.differ : EXIT.agree;
}

async function printSideBySide(
  replayed: ReturnType<typeof replay>,
  { etcd, claim }: { readonly etcd: string | null; readonly claim: Claim | undefined },
  out: Output,
): Promise<number> {
  const members = etcd ? "etcd" : "Flotilla's members";
  const outcomes: (Outcome & { readonly line: string; readonly size: number })[] = [];
  const uncompared = new Map<string, ReadonlySet<string | null>>();
  let unmetCount = 0;
  out.log(
    `Starting ${etcd ?? members} on free ports, with temporary data.\n\n${columns("SIMULATED", " ", "REAL")}`,
  );
  for await (const [line, comparison] of replayed) {
    out.log(describeLine(line, comparison));
    for (const [key, values] of line.state?.uncertain ?? []) uncompared.set(key, values);
    const unmet = unmetExpectation(line);
    if (unmet !== null) {
      out.log(`${indented(line.output)}\n${unmet}`);
      unmetCount += 1;
    }
    outcomes.push(
      ...comparison.outcomes.map((outcome) => ({
        ...outcome,
        line: line.command.text,
        size: line.plan.size,
      })),
    );
    if (agrees(comparison)) continue;
    out.log(`\nThe simulator and ${members} differ at line ${line.command.line}: ${line.command.text}`);
    return EXIT.differ;
  }
  // Timing is no excuse for the observation that a lesson relies on.
  const missing = claim?.observations.find(([line, seen, , size]) =>
    !outcomes.some((outcome) =>
      outcome.line === line && outcome.size === (size ?? outcome.size) && outcome.real.includes(seen)
    )
  );
  if (missing) {
    out.log(`\nNot observed on ${members}: ${claim!.en}\n"${missing[0]}" should give: ${missing[1]}`);
    return EXIT.differ;
  }
  out.log(`\nThe simulator and ${members} agree. Outcomes compared: ${outcomes.length}.`);
  const timedCount = outcomes.filter(({ dependsOnTiming }) => dependsOnTiming).length;
  if (timedCount > 0) out.log(`Outcomes that depend on timing (≈): ${timedCount}.`);
  if (uncompared.size > 0) {
    out.log(
      "Not compared, because a write timed out or a lease may have expired. Any of these values passes: " +
        `${describeUncertain(uncompared)}.`,
    );
  }
  if (claim) out.log(`Observed: ${claim.en}`);
  if (unmetCount > 0) out.log(`Unmet expectations: ${unmetCount}.`);
  return unmetCount > 0 ? EXIT.differ : EXIT.agree;
}

/** Without a `----` block, only `expect` and a question with its answer have an expectation. */
function unmetExpectation(
  { command, expected, output }: Pick<SimulatedLine, "command" | "expected" | "output">,
): string | null {
  const asserts = command.name === "expect" ||
    (command.name === "ask" && /^(yes|no)$/.test(command.words.at(-1) ?? ""));
  const wanted = expected || (asserts ? "ok" : output);
  return wanted === output ? null : `  but line ${command.line} expects:\n${indented(wanted)}`;
}

function describeLine(
  { command, output, attempts }: SimulatedLine,
  { commands, outcomes, notes }: Comparison,
): string {
  const isOnlyShown = commands.length + outcomes.length + attempts.length === 0 &&
    !/^(cluster|run|unwatch)$/.test(command.name);
  const hidden = commands.length - COMMANDS_SHOWN;
  return [
    command.text,
    ...commands.slice(0, COMMANDS_SHOWN).map((one) => `  $ ${one}`),
    ...(hidden > 0 ? [`  # and ${hidden} more`] : []),
    ...outcomes.map(({ simulated, real, dependsOnTiming }) =>
      columns(simulated, simulated === real ? "=" : dependsOnTiming ? "≈" : "≠", real)
    ),
    ...(isOnlyShown ? [indented(output), "  # simulated only, not compared"] : []),
    ...notes.map((note) => `  # ${note}`),
  ].join("\n");
}

function columns(left: string, sign: string, right: string): string {
  const piece = new RegExp(`\\S.{0,${COLUMN_WIDTH - 1}}(?=\\s|$)|\\S{${COLUMN_WIDTH}}`, "gu");
  const [a, b] = [left.match(piece) ?? [], right.match(piece) ?? []];
  const rowAt = (at: number) =>
    `${(a[at] ?? "").padEnd(COLUMN_WIDTH)} ${at === 0 ? sign : " "} ${b[at] ?? ""}`.trimEnd();
  return indented(Array.from({ length: Math.max(a.length, b.length) }, (_, at) => rowAt(at)).join("\n"));
}

function indented(text: string): string {
  return text.replace(/^/gm, "    ");
}
