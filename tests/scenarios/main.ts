// `deno task scenarios [--rewrite] [file…]`: plays scenario files and shows where the output differs from the
// expected one. With --rewrite the files take over the actual output. Without files: all of this folder.

import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import process from "node:process";
import { playScenario, ScenarioError } from "#core/teaching/lessons/mod.ts";
import { defineCommand, exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { scenarioFiles } from "./scenario_files.ts";
import { differenceText, replayedText } from "./expectations.ts";

const COMMAND = defineCommand({
  name: "./flotilla scenarios",
  usage: ["[--rewrite] [FILE…]"],
  about: "Plays scenario files, and compares their output with the recorded one.",
  operandsMax: Infinity,
  flags: { rewrite: { help: "record the present output" } },
});

const { flags: { rewrite }, operands } = readArguments(COMMAND);
const missing = operands.find((file) => !existsSync(file));
if (missing !== undefined) exitWithUsage(COMMAND, `there is no file ${missing}`);
const files = operands.length > 0 ? operands : scenarioFiles((folder) => readdirSync(folder));
let differing = 0;
for (const file of files) {
  try {
    const text = readFileSync(file, "utf8");
    const steps = playScenario(text, file);
    const difference = differenceText(steps, file);
    if (difference === "") {
      console.log(`${file}: ${steps.length} steps, as expected`);
      continue;
    }
    differing += 1;
    console.log(difference);
    if (rewrite) {
      writeFileSync(file, replayedText(text, file));
      console.log(`${file}: rewritten`);
    }
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    differing += 1;
    console.log(error.message);
  }
}
if (differing > 0 && !rewrite) process.exitCode = 1;
