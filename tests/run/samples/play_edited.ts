// `play_edited.ts FILE FIRST COUNT` edits a released run for each seed, and plays it from FILE as `flotilla run` does.
// Odd seeds edit a captured cluster, which then gets writes and faults, and is also drawn as the page draws it.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import {
  openRun,
  readRunText,
  type RunFile,
  runFileToText,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { damageIn } from "#core/cluster/timeline/unverified_state.ts";
import { FrameInvariants } from "#core/cluster/verification/frame_invariants.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { playShared } from "#workers/tools/run/saved_run.ts";
import { editField } from "./edits.ts";
import { PUT } from "./requests.ts";
import { readSample, releasedSamples } from "./sample.ts";

const VIOLATION_OR_CRASH = /^broken|cannot be read:|Cannot |undefined|NaN|is not (a function|iterable)/m;
const STEP_MS = 250;

/** Each member in turn takes a write and restarts. The first one's disk may rot after that. */
function withFaults({ plan, from, eventsBefore }: RunFile, prng: Prng): RunFile {
  const faults = from!.slots.flatMap(({ info: { id: member } }): ClusterAction[] => [
    { kind: "request", member, request: PUT },
    { kind: "crash", member },
    { kind: "restart", member },
  ]);
  if (prng.chance(500)) {
    faults.splice(3, 0, { kind: "corruptDisk", member: from!.slots[0]!.info.id, how: "rot", draw: 1 });
  }
  const actions = faults.map((action, at) => ({
    atMs: Math.ceil(from!.queue.nowMs) + STEP_MS * (at + 2),
    action,
  }));
  return { plan, from, eventsBefore, actions, at: null };
}

function drawFrames(text: string): void {
  const reading = readRunText(text);
  const opening = reading.kind === "run" ? openRun(reading.file) : null;
  if (opening?.kind !== "open") return;
  const { run } = opening, picture = new SimPicture(), checker = new FrameInvariants();
  for (let step = 0; step < run.actions.length + 4; step++) {
    const events = run.events.filter(({ member }) => member !== null) as ClusterFrame["events"];
    const frame = picture.of(run, { events, clock: {} as ClusterFrame["clock"] });
    if (damageIn(run.violation) !== null) return;
    if (!frame.hasLostDisk && !frame.forced) checker.takeFrame(frame);
    assert.equal(run.violation ?? checker.violation, null);
    run.advanceTo(run.nowMs + STEP_MS);
  }
}

const [path, first, count] = Deno.args as [string, string, string];
const samples = await Promise.all(
  releasedSamples().map(async ({ name, saved }) => ({ name, file: await readSample(saved) })),
);
const captured = samples.filter(({ file }) => file.from !== null);
for (let seed = Number(first); seed < Number(first) + Number(count); seed++) {
  const prng = new Prng(seed);
  const editsState = seed % 2 === 1;
  const { name, file } = prng.pick(editsState ? captured : samples);
  const run = JSON.parse(runFileToText(editsState ? withFaults(file, prng) : file));
  // Without a saved moment, no hash gives the edit away.
  if (prng.chance(500)) delete run.at;
  console.log(`seed ${seed}, ${name}: ${editField(editsState ? run.from : run, prng)}`);
  const text = JSON.stringify(run);
  Deno.writeTextFileSync(path, text);

  const { lines, code } = await playShared(path);

  assert.doesNotMatch(lines.join("\n"), VIOLATION_OR_CRASH);
  if (editsState) drawFrames(text);
  console.log(code === 0 ? "played" : "failed");
}
