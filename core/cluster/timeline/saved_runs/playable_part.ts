// What can still be played of a run whose replay fails midway.

import { SimRun } from "../run.ts";
import type { RunFile } from "./run_file.ts";

/** In virtual milliseconds. A run that never reaches its event has already been searched once. */
const SEARCH_MS_MAX = 600_000;

/**
 * A recording has a digest of its own, so it is kept whatever follows it. A simulated run is kept up to an
 * action that cannot be carried out.
 * @returns the run at the end of that part; null if there is none.
 */
export function playablePart(file: RunFile): SimRun | null {
  try {
    if (file.live) {
      return file.actions.length > 0 ? new SimRun({ ...file, actions: [], verdict: null }) : null;
    }
    const run = new SimRun(file), lastMs = file.actions.at(-1)?.atMs ?? 0;
    try {
      run.advanceToEvent(file.at?.eventNumber ?? 0, Math.min(lastMs - run.nowMs + 1, SEARCH_MS_MAX));
      return null;
    } catch (error) {
      return error instanceof RangeError && run.aheadCount < run.actions.length ? run.branch() : null;
    }
  } catch {
    return null;
  }
}
