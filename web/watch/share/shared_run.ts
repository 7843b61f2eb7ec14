// The run on the stage as a file: all of it, to be opened at the playhead.

import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import { isLoad } from "#core/cluster/actions/operator_event.ts";
import { type RecordingSource, writeRecording } from "#core/cluster/recording/write.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { RecordedPart } from "#core/cluster/timeline/saved_runs/recorded_part.ts";
import { fileOf, type RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { Player } from "../player/player.svelte.ts";
import { type Lane, rootOf } from "../player/runs.svelte.ts";

export interface SharedRun {
  /** The run at the end of the file. */
  readonly run: SimRun;
  readonly file: RunFile;
  /** False if the live cluster's recording is missing, so that the file begins with a state of that cluster. */
  readonly isWhole: boolean;
}

export interface ShareOptions {
  /** Leaves out all that comes after the playhead. */
  readonly endsAtPlayhead?: boolean;
  /** Is shown parts of the recording while it is written. When it returns false, the recording is left out. */
  readonly fits?: (part: { readonly delays: readonly unknown[] }) => Promise<boolean>;
}

export async function sharedRun(
  player: Player,
  { endsAtPlayhead = false, fits }: ShareOptions = {},
): Promise<SharedRun> {
  const { lane } = player, { cluster } = lane;
  const playheadMs = player.isPast && !endsAtPlayhead ? Math.floor(player.now()) : null;
  return await player.whileStill(async () => {
    const run = await player.branchAt(endsAtPlayhead ? player.now() : cluster.now());
    const later = {
      ...(cluster.hasFuture && !endsAtPlayhead && { actions: await cluster.actionsSince(0) }),
      ...(playheadMs !== null && playheadMs < run.nowMs && { playheadMs }),
    };
    const { file, isWhole } = await laneFile(lane, run, fits);
    return { run, file: { ...file, ...later }, isWhole };
  });
}

/** @param run a copy of the lane's run, at the moment at which the file ends. */
export async function laneFile(
  lane: Lane,
  run: SimRun,
  fits: ShareOptions["fits"],
): Promise<Pick<SharedRun, "file" | "isWhole">> {
  const root = rootOf(lane).cluster;
  const file = { ...fileOf(run), ...pressesIn(run, lane.cluster.archive) };
  if (run.from === null || root.recordedUntil === undefined) return { file, isWhole: true };
  const endMs = run.from.queue.nowMs;
  const events = root.archive.filter((one) =>
    one.atMs <= endMs && one.number <= run.eventsBefore && !isClockEvent(one)
  );
  const past = await root.recordedUntil(endMs);
  const live = past && await recordingOf({ ...past, plan: run.plan, events, endMs }, fits);
  return { file: { ...file, ...(live && { live }) }, isWhole: live !== null };
}

async function recordingOf(
  source: RecordingSource,
  fits: ShareOptions["fits"],
): Promise<Required<RecordedPart>["live"] | null> {
  // The messages' delays cannot be computed, so they take much of a recording, and are known without a replay.
  const delays = source.flights.map(({ sentAtMs, deliverAtMs }) => Math.ceil(deliverAtMs - sentAtMs));
  if (await fits?.({ delays }) === false) return null;
  const writing = writeRecording(source);
  for (let slice = writing.next();; slice = writing.next()) {
    if (slice.done) return slice.value;
    if (await fits?.(slice.value) === false) return null;
  }
}

function pressesIn(
  { eventsBefore, eventNumber }: SimRun,
  archive: readonly ClusterEvent[],
): Pick<RecordedPart, "presses"> {
  const presses = archive.flatMap(({ number, event, cause }) => {
    const action = event.kind === "operator" ? event : cause;
    // A single request is a chapter by itself, so a reader does not need its press.
    const press = action && (action.facts || isLoad(action)) ? action.press : undefined;
    return press && number > eventsBefore && number <= eventNumber
      ? [[number - eventsBefore, press.id, press.isLast] as const]
      : [];
  });
  return presses.length > 0 ? { presses } : {};
}
