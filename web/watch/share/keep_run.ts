// Serialises a run in the format that the Share button uses, and stores it in the browser for the next visit. The
// cluster keeps running meanwhile. A `Lane` is one run in the player: its cluster and its history.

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
  /** A recording that is still incomplete then counts as too long: the members' journals have dropped its start. */
  readonly isLastAttempt: boolean;
}

/**
 * @returns what is stored now, or why the caller should try again: "tooEarly" if the clock has not yet passed the
 * change, and "incomplete" if the recording has a gap.
 */
export async function keepRun(
  lane: Lane,
  options: KeepOptions,
): Promise<StoredRun | "tooEarly" | "incomplete"> {
  const { cluster } = lane;
  // Members in Web Workers may still act in the current millisecond, so their file ends exactly one before it.
  const isRunningLive = cluster.kind === "live" && !cluster.frame.clock.paused;
  const atMs = isRunningLive ? Math.floor(cluster.now()) - 1 : cluster.now();
  if (isRunningLive && atMs < options.changedMs) return "tooEarly";

  const serialised = await serialise(lane, { atMs, isExact: isRunningLive });
  if (serialised === "incomplete" && !options.isLastAttempt) return "incomplete";
  const run: StoredRun = serialised === "tooLong" || serialised === "incomplete"
    ? { fileText: options.earlierText, limit: "tooLong" }
    : { fileText: serialised.text, limit: null };
  const isStored = await storeLastRun(run);
  return isStored ? run : { fileText: null, limit: "noRoom" };
}

/** The run up to `atMs`, as the text of a file. Unless `isExact`, it may include what members reported later. */
async function serialise(
  lane: Lane,
  { atMs, isExact }: { readonly atMs: number; readonly isExact: boolean },
): Promise<{ readonly text: string } | "tooLong" | "incomplete"> {
  if (hasWrittenTooMuch(lane.cluster.frame)) return "tooLong";
  let isTooLong = false;
  // `laneFile` calls this as it records, and stops on false. A recording has one delay for each message.
  const fits = async ({ delays }: { readonly delays: readonly unknown[] }) => {
    // Lets the page draw between two slices of the recording.
    await new Promise((resolve) => setTimeout(resolve, 0));
    isTooLong = delays.length > MESSAGE_COUNT_MAX;
    return !isTooLong;
  };
  const copyOfRun = await lane.cluster.branchAt(atMs, isExact);
  const { file, isWhole } = await laneFile(lane, copyOfRun, fits);
  if (isTooLong) return "tooLong";
  if (!isWhole) return "incomplete";
  const text = runFileToText(file);
  return text.length > TEXT_LENGTH_MAX ? "tooLong" : { text };
}
