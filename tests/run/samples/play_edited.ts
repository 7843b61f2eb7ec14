// `play_edited.ts FILE FIRST COUNT` edits a released run for each seed, and plays it from FILE as `flotilla run` does.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { playShared } from "#workers/tools/run/saved_run.ts";
import { editField } from "./edits.ts";
import { readSample, releasedSamples } from "./sample.ts";

const VIOLATION_OR_CRASH = /^broken|cannot be read:|Cannot |undefined|NaN|is not (a function|iterable)/m;

const [path, first, count] = Deno.args as [string, string, string];
const samples = releasedSamples();
for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  const prng = new Prng(seed);
  const { name, saved } = prng.pick(samples);
  const run = JSON.parse(runFileToText(await readSample(saved)));
  // Without a saved moment, no hash gives the edit away.
  if (prng.chance(500)) delete run.at;
  console.log(`seed ${seed}, ${name}: ${editField(run, prng)}`);
  Deno.writeTextFileSync(path, JSON.stringify(run));

  const { lines, code } = await playShared(path);

  assert.doesNotMatch(lines.join("\n"), VIOLATION_OR_CRASH);
  console.log(code === 0 ? "played" : "failed");
}
