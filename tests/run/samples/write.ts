// Writes the samples of the newest format, unless a release has done so. `flotilla release` runs this.

import { existsSync } from "node:fs";
import { fileOf, RUN_VERSION, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { runQuery, stateQuery } from "#workers/share/run_link.ts";
import { recordedFaults, recordedRequests } from "./recorded.ts";
import { hashesOf, RELEASED } from "./sample.ts";
import { fuzzedRun, scriptedRuns } from "./simulated.ts";

const FUZZER_SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

/** Files and links by their names. Most are links, which are compressed. */
async function newSamples(): Promise<ReadonlyMap<string, string>> {
  const samples = new Map<string, string>();
  const runs = scriptedRuns();
  for (const [name, run] of Object.entries(runs)) {
    samples.set(`link, ${name}`, String(await runQuery(fileOf(run))));
    const moment = stateQuery(run);
    if (moment !== null) samples.set(`moment, ${name}`, String(moment));
  }
  for (const seed of FUZZER_SEEDS) {
    samples.set(`link, fuzzer's seed ${seed}`, String(await runQuery(fileOf(fuzzedRun(seed)))));
  }
  const run = runs["membership"]!;
  const captured = { ...fileOf(run), actions: [], from: run.sim.capture(), eventsBefore: run.eventNumber };
  samples.set("file, membership", runFileToText(fileOf(run)));
  samples.set("link, captured cluster", String(await runQuery(captured)));
  samples.set("recording, requests", String(await runQuery(await recordedRequests())));
  samples.set("recording, faults", String(await runQuery(await recordedFaults())));
  return samples;
}

export async function writeSamples(folder: URL): Promise<void> {
  const file = new URL(`format_${RUN_VERSION}.txt`, folder);
  if (existsSync(file)) return;
  let text = "";
  for (const [name, saved] of await newSamples()) {
    const { laterHash, responsesHash } = await hashesOf(saved);
    text += `${name}\t${laterHash}\t${saved}\t${responsesHash}\n`;
  }
  await Deno.writeTextFile(file, text);
}

if (import.meta.main) await writeSamples(RELEASED);
