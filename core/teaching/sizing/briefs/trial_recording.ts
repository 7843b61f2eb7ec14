// Plays a trial in the simulator: a healthy cluster, then the upgrade, then the failure, with writes throughout.

import { type Disc, spelledRole } from "#core/cluster/frame/reading.ts";
import type { Placement } from "#core/cluster/sites/placement.ts";
import { fileOf, type RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { OutageRun, PATIENCE_TIMEOUTS, settledRun, type TriedWrite } from "../measured/outage_run.ts";
import type { Trial } from "./trials.ts";

export interface TrialRecording {
  /** One for each write, with the members as they were just before the next. */
  readonly steps: readonly { readonly discs: readonly Disc[]; readonly write: Readonly<TriedWrite> }[];
  /** The first step after each event; null if the trial lacks it. */
  readonly upgradedAt: number | null;
  readonly failedAt: number | null;
  /** The same run for the playground, to be opened just before the first event. */
  readonly file: RunFile;
}

const STEPS_PER_TIMEOUT = 4;
/** The steps for which each working state is shown. */
const PHASE_STEP_COUNT = 5;
/** A leader without a quorum steps down within two election timeouts. */
const STOPPED_STEP_COUNT = 3 * STEPS_PER_TIMEOUT;
const SEED = 1;

export function recordTrial(
  placement: Placement,
  { leader, upgraded, failed, result }: Trial,
): TrialRecording {
  const played = new OutageRun(placement, settledRun(placement, leader, SEED));
  const { run, ids } = played;
  const steps: TrialRecording["steps"][number][] = [];
  const step = () => {
    const write = played.write(played.electionTimeoutMs / STEPS_PER_TIMEOUT);
    const discs = ids.map((id, index): Disc => {
      const view = run.sim.view(id);
      const role = view === null ? "stopped" : spelledRole(view.role);
      return { role, outline: role, term: view?.term ?? steps.at(-1)!.discs[index]!.term };
    });
    steps.push({ discs, write });
  };
  /** Plays until a phase's worth of writes has succeeded, or for this many steps. */
  const playPhase = (stepCountMax: number) => {
    const from = steps.length;
    const writtenCount = () => steps.slice(from).filter(({ write }) => write.latencyMs !== null).length;
    while (steps.length < from + stepCountMax && writtenCount() < PHASE_STEP_COUNT) step();
  };
  const stop = (down: readonly number[]) => {
    if (down.length === 0) return null;
    const at = steps.length;
    played.fail({ down, cut: null });
    playPhase(result === "stops" ? STOPPED_STEP_COUNT : PATIENCE_TIMEOUTS * STEPS_PER_TIMEOUT);
    return at;
  };

  playPhase(PHASE_STEP_COUNT);
  const before = fileOf(run);
  const upgradedAt = stop(upgraded === null ? [] : [upgraded]);
  const failedAt = stop(failed);
  return { steps, upgradedAt, failedAt, file: { ...before, actions: run.actions } };
}
