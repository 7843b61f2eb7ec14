// `deno task gallery [rule …]`: searches the runs of the broken-Raft gallery anew and writes each one as soon
// as it is found. Needed when the core takes other steps than before; `tests/gallery/gallery_test.ts` then
// fails.

import { findCounterexample } from "./find.ts";
import type { GalleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { type ProgressRuleKey, scriptProgress } from "./progress.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { BROKEN_RULES, type BrokenRule, brokenRuleOf } from "#core/cluster/broken_rules.ts";
import type { InvariantName } from "#core/cluster/violation.ts";
import { readArguments } from "#workers/tools/cli/tool.ts";

const FILE = "core/cluster/timeline/gallery/runs.json";
/** The page opens a run this long before its end: half a minute at teaching pace. */
const BEFORE_MS = 400;

const rules = BROKEN_RULES.map(({ key }) => key).join(", ");
readArguments({
  name: "./flotilla gallery",
  usage: ["[RULE…]"],
  about: `Finds the gallery's runs again. Rules: ${rules}`,
  operandsMax: Infinity,
  flags: {},
});
const unknown = Deno.args.filter((key) => brokenRuleOf(key) === null);
if (unknown.length > 0) {
  console.error(`no rule is called ${unknown.join(", ")}; there are ${rules}`);
  Deno.exit(2);
}
const records = readRecords();
for (const rule of BROKEN_RULES) {
  if (Deno.args.length > 0 && !Deno.args.includes(rule.key)) continue;
  const record = rule.group === "progress" ? scripted(rule.key as ProgressRuleKey) : found(rule);
  if (record === null) {
    console.error(`${rule.key}: no seed gives a run`);
    continue;
  }
  records[rule.key] = record;
  const ordered = BROKEN_RULES.flatMap(({ key }) => records[key] === undefined ? [] : [[key, records[key]]]);
  Deno.writeTextFileSync(FILE, JSON.stringify(Object.fromEntries(ordered), null, 1) + "\n");
  console.log(`${rule.key}: ${record.events} events, cut from ${record.foundEvents}`);
}

function found({ key }: BrokenRule): GalleryRecord | null {
  const counterexample = findCounterexample(key);
  if (counterexample === null) return null;
  const { plan, actions, violation, foundEvents } = counterexample;
  return {
    run: JSON.parse(runFileToText({ plan, actions, from: null, eventsBefore: 0, at: null })),
    invariant: violation.invariant as InvariantName,
    fromMs: Math.max(0, Math.floor(violation.atMs) - BEFORE_MS),
    endMs: Math.ceil(violation.atMs),
    events: violation.eventNumber,
    foundEvents,
  };
}

function scripted(key: ProgressRuleKey): GalleryRecord {
  const { plan, actions, fromMs, endMs } = scriptProgress(key);
  const run = new SimRun({ plan, actions });
  run.advanceTo(endMs);
  return {
    run: JSON.parse(runFileToText({ plan, actions, from: null, eventsBefore: 0, at: null })),
    invariant: null,
    fromMs,
    endMs,
    events: run.eventNumber,
    foundEvents: 0,
  };
}

function readRecords(): Record<string, GalleryRecord> {
  try {
    return JSON.parse(Deno.readTextFileSync(FILE));
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return {};
    throw error;
  }
}
