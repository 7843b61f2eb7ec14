// Runs the model checker with wider bounds than the test run.
// Each depth is printed when it is complete, so an interrupted run shows how far it came.

import {
  explore,
  type ExploreReport,
  type ModelBounds,
} from "#core/cluster/verification/model_checker/mod.ts";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import { type ArgumentsOf, defineCommand, expect, runTool } from "../cli/tool.ts";
import { BROKEN_MODELS, OBSERVABLE, WIDE_MODELS } from "./model_bounds.ts";
import { FLOTILLA } from "#core/base/command_name.ts";

const MODELS = Object.entries(WIDE_MODELS);

const WORLDS = defineCommand({
  name: `${FLOTILLA} worlds`,
  usage: ["[--minutes N] [--only N] [--worlds N]", "--broken RULE"],
  about:
    "A model checker: explores every interleaving of events in small clusters, and checks Raft's invariants in each state.",
  flags: {
    minutes: { value: "N", range: [1, 999_999_999], default: 1, help: "time limit for each model" },
    only: { value: "N", range: [1, MODELS.length], help: `check only one of the ${MODELS.length} models` },
    worlds: {
      value: "N",
      range: [1, 999_999_999],
      default: 4_000_000,
      help: "most states to keep; each takes about 250 bytes",
    },
    broken: {
      value: "RULE",
      help: `remove this rule from Raft and print a counterexample: ${[...BROKEN_MODELS.keys()].join(", ")}`,
    },
  },
  notes: "exit code: 0 no violation (with --broken: a violation), 1 otherwise, 2 invalid command line",
});

if (import.meta.main) await runTool(WORLDS, main);

function main({ flags }: ArgumentsOf<typeof WORLDS>): number {
  if (flags.broken !== null) {
    const rule = BROKEN_RULES.find(({ key }) => key === flags.broken);
    expect(rule !== undefined, `--broken ${flags.broken}: there is no such rule`);
    const model = BROKEN_MODELS.get(rule.key);
    const known = [...BROKEN_MODELS.keys()].join(", ");
    expect(
      model !== undefined,
      `the model checker cannot detect that ${rule.key} is missing; it can detect ${known}`,
    );
    return search(`without ${rule.key}`, model.bounds, flags, true).finding === null ? 1 : 0;
  }
  const chosen = flags.only === null ? MODELS : [MODELS[flags.only - 1]!];
  const reports = chosen.map(([name, bounds]) => search(name, bounds, flags, false));
  return reports.every(({ finding }) => finding === null) ? 0 : 1;
}

function search(
  name: string,
  bounds: ModelBounds,
  { worlds, minutes }: ArgumentsOf<typeof WORLDS>["flags"],
  observableOnly: boolean,
): ExploreReport {
  const startedMs = performance.now();
  const seconds = () => (performance.now() - startedMs) / 1000;
  console.log(`\n${name}: ${JSON.stringify(bounds)}`);
  const report = explore(bounds, {
    ...(observableOnly && { watched: OBSERVABLE }),
    statesMax: worlds,
    onDepth: ({ depth, states, next }) => {
      console.log(`  depth ${depth}: ${states} states, ${next} of them new, ${seconds().toFixed(1)} s`);
      return seconds() < minutes * 60;
    },
  });
  const { states, actions, depth, complete, steps, memberStates, messages, finding } = report;
  console.log(
    `${states} states${
      complete ? ", which are all" : ", and there are more"
    }, ${actions} actions, depth ${depth}; ` +
      `${memberStates} member states, ${messages} messages, ${steps} steps of the core; ` +
      `${seconds().toFixed(1)} s, ${Math.round(states / seconds())} states/s`,
  );
  if (finding) console.log(`${finding.invariant}: ${finding.message}\n  ${finding.actions.join("\n  ")}`);
  return report;
}
