// Writes a lane's run as Share does, and stores it for the next visit. The clock keeps running meanwhile.

import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { type StoredRun, storeLastRun } from "#workers/browser/last_run_store.ts";
import type { Lane } from "../player/runs.svelte.ts";
import { hasWrittenTooMuch } from "./offer.ts";
import { laneFile } from "./shared_run.ts";

/** About two minutes of five members at full speed, or hours on "auto". A replay of more would hold up the page. */
const MESSAGE_COUNT_MAX = 20_000;
const TEXT_LENGTH_MAX = 4_000_000;

export interface KeepOptions {
  /** The time of the latest change, which the file must include. */
  readonly changedMs: number;
  /** What was stored of this run before. It stays if the run has grown too long. */
  readonly earlierText: string | null;
  /** An incomplete recording then counts as too long: the journals have dropped its beginning. */
  readonly isLastAttempt: boolean;
}

/** @returns what is stored now, or why nothing was. "tooEarly": the clock has not yet passed the change. */
export async function keepRun(
  lane: Lane,
  options: KeepOptions,
): Promise<StoredRun | "tooEarly" | "incomplete"> {
  const { cluster } = lane;
  // Running members may still act in the current millisecond.
  const isExact = cluster.kind === "live" && !cluster.frame.clock.paused;
  const atMs = isExact ? Math.floor(cluster.now()) - 1 : cluster.now();
  if (isExact && atMs < options.changedMs) return "tooEarly";
  const written = await write(lane, { atMs, isExact });
  if (written === "incomplete" && !options.isLastAttempt) return written;
  const run: StoredRun = typeof written === "string"
    ? { fileText: options.earlierText, limit: "tooLong" }
    : { fileText: written.text, limit: null };
  return await storeLastRun(run) ? run : { fileText: null, limit: "noRoom" };
}

async function write(
  lane: Lane,
  { atMs, isExact }: { readonly atMs: number; readonly isExact: boolean },
): Promise<{ readonly text: string } | "tooLong" | "incomplete"> {
  if (hasWrittenTooMuch(lane.cluster.frame)) return "tooLong";
  let isTooLong = false;
  const fits = async ({ delays }: { readonly delays: readonly unknown[] }) => {
    // Lets the page draw between two slices of the recording.
    await new Promise((resolve) => setTimeout(resolve, 0));
    isTooLong = delays.length > MESSAGE_COUNT_MAX;
    return !isTooLong;
  };
  const { file, isWhole } = await laneFile(lane, await lane.cluster.branchAt(atMs, isExact), fits);
  if (isTooLong) return "tooLong";
  if (!isWhole) return "incomplete";
  const text = runFileToText(file);
  return text.length > TEXT_LENGTH_MAX ? "tooLong" : { text };
}
