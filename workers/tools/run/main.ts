// The command `run`: plays a scenario, a lesson's step or a saved run.

import { FLOTILLA } from "#core/base/command_name.ts";
import { QUESTION_FORMS, questionFromWords } from "#core/teaching/what_if/named_question.ts";
import { type ArgumentsOf, defineCommand, expect, runTool } from "../cli/tool.ts";
import { playScenario } from "./report.ts";
import { playShared } from "./saved_run.ts";
import { loadScenario, type Scenario, scenarioOfRun } from "./scenario_source.ts";

export { playShared };

const RUN = defineCommand({
  name: `${FLOTILLA} run`,
  usage: ["LINK|FILE [FLAGS]", "lesson:LESSON/STEP [FLAGS]"],
  about: `Plays a scenario file, a lesson's step, a saved run or a shared link (…#/run?…) in the simulator.
Each can also run on real processes, with free ports and temporary data; a run or a link is first turned
into a scenario. The simulated and real outcomes are then printed side by side.`,
  operandsMax: 1,
  flags: {
    real: { help: "also run the scenario on Flotilla's members" },
    etcd: { value: "PATH", help: "also run the scenario on this etcd" },
    ask: {
      value: "QUESTION",
      help: `answer a question about the cluster's future, such as 'lost 13': ${QUESTION_FORMS}`,
    },
    code: {
      help: "run the student code that the run contains, in a sandbox; without this, the code is only shown",
    },
  },
  notes: "exit code: 0 the outcomes agree, 1 they differ, 2 the scenario cannot be run",
});

if (import.meta.main) await runTool(RUN, main);

async function main({ flags, operands: [what] }: ArgumentsOf<typeof RUN>): Promise<number> {
  const question = flags.ask === null ? null : questionFromWords(flags.ask);
  expect(flags.ask === null || question !== null, `--ask takes ${QUESTION_FORMS}, not ${flags.ask}`);
  expect(what !== undefined, "run needs a link or a file, or a step such as lesson:two-sites/larger");
  const isReal = flags.real || flags.etcd !== null;
  const scenario = loadScenario(what) ?? (isReal ? await printedScenarioOf(what) : null);
  if (scenario !== null) {
    const text = flags.ask === null ? scenario.text : `${scenario.text}\n\nask ${flags.ask}`;
    return await playScenario({ ...scenario, text }, isReal ? { etcd: flags.etcd } : null);
  }
  const { lines, code } = await playShared(what, flags.code, question);
  for (const line of lines) console.log(line);
  return code;
}

/** Its comments name what is left out, before anything starts. */
async function printedScenarioOf(run: string): Promise<Scenario> {
  const { text } = await scenarioOfRun(run);
  console.log(text);
  return { name: "scenario", text };
}
