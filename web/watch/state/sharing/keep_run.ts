// Serialises a run in the format that the Share button uses, and stores it in the browser for the next visit. The
// cluster keeps running meanwhile. A `Lane` is one run in the player: its cluster and its history.

import { type StoredRun, storeLastRun } from "#workers/browser/last_run_store.ts";
import { keptText, type RunText, simulatedPart } from "#workers/browser/run_text.ts";
import { type Lane, rootOf } from "#web/watch/model/lane.ts";
import type { RunSlot } from "../runs/visitor_work.ts";
import { hasWrittenTooMuch } from "./offer.ts";
import { liveSourceOf } from "./shared_run.ts";

export interface KeepOptions {
  readonly slot: RunSlot;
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
  const address = options.slot === "link" && { address: lane.address! };
  const isStored = await storeLastRun(options.slot, { ...run, ...address });
  return isStored ? run : { fileText: null, limit: "noRoom" };
}

/** The run up to `atMs`, as the text of a file. Unless `isExact`, it may include what members reported later. */
async function serialise(
  lane: Lane,
  { atMs, isExact }: { readonly atMs: number; readonly isExact: boolean },
): Promise<RunText> {
  const { cluster } = lane, root = rootOf(lane).cluster;
  if (hasWrittenTooMuch(cluster.frame)) return "tooLong";
  if (cluster.textUntil) return await cluster.textUntil(atMs, isExact);
  const file = simulatedPart(cluster.presentRun?.(atMs) ?? await cluster.branchAt(atMs), cluster.archive);
  if (root.textOfBranch) return await root.textOfBranch(file);
  // A run that continues from the end of an opened recording needs no new recording.
  const live = root.recording;
  const continues = live !== undefined && live.recording.endMs === file.from?.queue.nowMs;
  return await (continues
    ? keptText({ ...file, live }, null)
    : keptText(file, await liveSourceOf(lane, file)));
}
