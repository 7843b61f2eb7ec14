// Opens a run from a link or a file in two steps: loading changes nothing, and staging is synchronous.

import { verbatim } from "#core/base/reason.ts";
import { asClause } from "#core/base/sentence.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { playablePart } from "#core/cluster/timeline/saved_runs/playable_part.ts";
import {
  codeIn,
  type Opening,
  openRun,
  readRunText,
  type RunFile,
  type RunReading,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";
import type { StageHandle } from "../stage_lock.svelte.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import { RecordedCluster } from "#workers/browser/simulated/recorded_cluster.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import type { Page } from "#web/app/page.svelte.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Sharing } from "./sharing.svelte.ts";

/** How far correct Raft is played beyond the last action of the run that it is compared with. */
const BESIDE_BEYOND_MS = 10_000;

export interface RunTarget {
  readonly page: Page;
  readonly player: Readonly<Player>;
  readonly sharing: Pick<Sharing, "askConsent" | "markOpened">;
}

/** Returns the run's lane, or null if a notice or a request for consent is shown instead. */
export type StageRun = (target: RunTarget, stage: Pick<StageHandle, "open">) => Lane | null;

/** @param hasConsent the visitor has read the code in the run, and allows it to execute. */
export async function loadRun(reading: RunReading, hasConsent = false): Promise<StageRun> {
  if (reading.kind !== "run") return refuse(reading);
  const { file } = reading;
  if (codeIn(file) !== null && !hasConsent) {
    return ({ sharing }) => {
      sharing.askConsent(file);
      return null;
    };
  }
  if (file.plan.learner !== undefined) {
    const { installCodeHost } = await import("virtual:code-host");
    await installCodeHost(codeIn(file) !== null);
  }
  const opening = openRun(file);
  const run = opening.kind === "open" ? opening.run : file.plan.learner ? null : playablePart(file);
  if (run === null) return refuse(opening as Extract<Opening, { kind: "broken" }>);
  const cluster = openedCluster(run, file);
  if (cluster === null) return refuse({ kind: "broken", why: REASONS.badCluster() });
  return ({ page, player, sharing }, stage) => {
    const correct = file.plan.learner?.kind === "program" ? stage.open(paused(correctRun(file, run))) : null;
    const lane = stage.open(cluster);
    sharing.markOpened(run.nowMs > cluster.span.fromMs && correct === null ? lane : null);
    player.runs.compare(correct, true);
    // A run that opens just before its violation stays paused.
    if (correct !== null && run.nowMs === 0) player.resume();
    if (opening.kind === "open") page.notice = opening.agrees ? null : () => page.text.runs.disagrees;
    else page.notice = () => page.text.runs.partlyOpened(page.text.reason(opening.why));
    if (file.playheadMs !== undefined) page.act(player.seek(file.playheadMs));
    return lane;
  };
}

export function loadRunText(text: string): Promise<StageRun> {
  return loadRun(readRunText(text));
}

/** Null for a recording whose digest is right, but whose content no cluster could have produced. */
export function openedCluster(run: SimRun, { live, presses = [] }: RunFile): SimulatedCluster | null {
  try {
    const cluster = live ? new RecordedCluster(run, { live, presses }) : SimulatedCluster.of(run, presses);
    cluster.pauseClock();
    return cluster;
  } catch (error) {
    if (live === undefined) throw error;
    return null;
  }
}

/** A cluster that shows a run, with its clock paused. */
export function paused(run: SimRun): SimulatedCluster {
  const cluster = SimulatedCluster.of(run);
  cluster.pauseClock();
  return cluster;
}

function refuse(reading: Exclude<RunReading, { kind: "run" }>): StageRun {
  const why = reading.kind === "broken" ? reading.why : verbatim("");
  return ({ page }) => {
    page.notice = () => page.text.runs.notOpened[reading.kind](asClause(page.text.reason(why)));
    return null;
  };
}

/** Built-in Raft with the same seed and faults as a student's program. */
function correctRun({ plan: { learner: _, ...plan }, actions, verdict }: RunFile, run: SimRun): SimRun {
  // Its log begins empty, like the program's.
  const correct = new SimRun({ plan: { ...plan, rules: "paper" }, actions });
  // The run beside the stage has no clock of its own: it shows its past.
  correct.advanceTo(Math.max(run.nowMs, actions.at(-1)?.atMs ?? 0, verdict?.atMs ?? 0) + BESIDE_BEYOND_MS);
  return correct;
}
