// `deno task write-raft-traps`: for each unsafe sample answer that no trap catches yet, finds a failing run
// and stores it as a trap. Run it after adding wrong answers or changing the steps that Raft takes.

import { failingRun } from "#core/cluster/timeline/failing_run.ts";
import { runHunt } from "#core/cluster/verification/hunt.ts";
import { DECISION_INVARIANTS } from "#core/cluster/verification/broken_rule_invariants.ts";
import type { InvariantName } from "#core/cluster/violation.ts";
import { readArguments } from "#workers/tools/cli/tool.ts";
import { tryTraps } from "../core/check_rule.ts";
import type { DecisionKey, RuleCode } from "#core/cluster/student_code.ts";
import { studentRules } from "../core/host/student_rules.ts";
import { installHost } from "../core/host/install.ts";
import { drawSearchPlan } from "../core/search_plans.ts";
import { scriptLostEnd } from "./lost_end.ts";
import { readTrap, type Trap, type TrapRecord, trapsFor } from "../core/traps.ts";
import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { type BrokenRun, shrinkRun } from "#core/cluster/timeline/shrink_run.ts";
import { exerciseFolders, readAnswers, readExercises } from "../content/exercises.ts";
import { openSandbox } from "../jobs/sandbox/quickjs_sandbox.ts";

const FILE = new URL("../core/traps.json", import.meta.url);
const SEEDS_MAX = 3_000;
const EVENTS_MAX = 20_000;
/** Failing runs from which the shortest is kept. */
const CHOICE = 3;

readArguments({
  name: "./flotilla write-raft-traps",
  usage: [""],
  about: "Stores a failing run for each wrong answer that lacks one.",
  flags: {},
});

installHost(await openSandbox());
const traps: Record<string, TrapRecord[]> = JSON.parse(await Deno.readTextFile(FILE));
const folders = exerciseFolders();
for (const { decision, functionName, number } of readExercises()) {
  for (const { name, source, breaks } of readAnswers(folders[number - 1]!, "wrong")) {
    if (breaks === "convergence" || breaks === "leadershipStays") continue;
    const code: RuleCode = { kind: "rule", decision, functionName, source };
    if (tryTraps(code, known(decision), { runs: 0, events: 0 }) !== null) continue;
    const found = search(code);
    if (found === null) {
      console.log(`${decision}: "${name}" broke nothing in ${SEEDS_MAX} runs`);
      continue;
    }
    const { plan: { learner: _, ...plan }, actions, violation } = found;
    const run = JSON.parse(runFileToText({ plan, actions, from: null, eventsBefore: 0, at: null }));
    (traps[decision] ??= []).push({ run, endMs: Math.ceil(violation.atMs) });
    await Deno.writeTextFile(FILE, formatTraps(traps));
    console.log(`${decision}: "${name}" breaks ${violation.invariant} at event ${violation.eventNumber}`);
  }
}

/** Formats the traps as JSON, one run per line. */
function formatTraps(traps: Readonly<Record<string, readonly TrapRecord[]>>): string {
  const lists = Object.entries(traps).map(([decision, records]) => {
    const lines = records.map((record) => `    ${JSON.stringify(record)}`);
    return `  "${decision}": [\n${lines.join(",\n")}\n  ]`;
  });
  return `{\n${lists.join(",\n")}\n}\n`;
}

/** The stored traps, and those found just now. */
function known(decision: DecisionKey): readonly Trap[] {
  return [...trapsFor(decision), ...(traps[decision] ?? []).map(readTrap)];
}

function search(code: RuleCode): BrokenRun | null {
  const wrong = studentRules(code).compare();
  const watched = new Set<InvariantName>(DECISION_INVARIANTS[code.decision]);
  const scripted = code.decision === "disk" ? scriptLostEnd(code) : null;
  if (scripted !== null) return shrinkRun(scripted, EVENTS_MAX);
  let best: BrokenRun | null = null;
  for (let seed = 1, count = 0; seed <= SEEDS_MAX && count < CHOICE; seed++) {
    const plan = drawSearchPlan(code, wrong, seed);
    const result = runHunt(seed, plan, { watched, stormOnly: true });
    if (!watched.has(result.failure?.invariant as InvariantName) || result.eventCount > EVENTS_MAX) continue;
    count += 1;
    const run = failingRun(plan, result);
    if (run.verdict !== null) continue;
    const small = shrinkRun({ plan: run.plan, actions: run.actions, violation: run.violation! }, EVENTS_MAX);
    if (best === null || small.violation.eventNumber < best.violation.eventNumber) best = small;
  }
  return best;
}
