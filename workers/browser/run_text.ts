// Serializes a run that began with live members as a file. This replays the whole recording, so for a live
// cluster and its branches the historian's worker does it.

import { isLoad } from "#core/cluster/actions/operator_event.ts";
import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import type { LivePast } from "#core/cluster/recording/format.ts";
import { writeRecording } from "#core/cluster/recording/write.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { RecordedPart } from "#core/cluster/timeline/saved_runs/recorded_part.ts";
import { fileOf, type RunFile, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";

/** About two minutes of five members at full speed, or hours on "auto". A replay of more takes too long. */
const MESSAGE_COUNT_MAX = 20_000;
const TEXT_LENGTH_MAX = 4_000_000;

/** "incomplete": the recording has a gap. */
export type RunText = { readonly text: string } | "tooLong" | "incomplete";

/** Called with parts of a recording while it is written. If it returns false, the recording is omitted. */
export type Fits = (part: { readonly delays: readonly unknown[] }) => Promise<boolean>;

export interface LiveSource {
  /** What the live members did until the simulated part of the run begins. */
  readonly past: LivePast | null;
  readonly archive: readonly ClusterEvent[];
}

/** The simulated part of a run, with the presses that group its actions into chapters. */
export function simulatedPart(run: SimRun, archive: readonly ClusterEvent[]): RunFile {
  const { eventsBefore, eventNumber } = run;
  const presses = archive.flatMap(({ number, event, cause }) => {
    const action = event.kind === "operator" ? event : cause;
    // A single request is a chapter by itself, so a reader does not need its press.
    const press = action && (action.facts || isLoad(action)) ? action.press : undefined;
    return press && number > eventsBefore && number <= eventNumber
      ? [[number - eventsBefore, press.id, press.isLast] as const]
      : [];
  });
  return { ...fileOf(run), ...(presses.length > 0 && { presses }) };
}

/** The recording that leads up to a simulated part. Null if it has a gap, or does not fit. */
export async function recordingBefore(
  { plan, from, eventsBefore }: RunFile,
  { past, archive }: LiveSource,
  fits?: Fits,
): Promise<Required<RecordedPart>["live"] | null> {
  if (past === null) return null;
  const endMs = from!.queue.nowMs;
  const events = archive.filter((one) =>
    one.atMs <= endMs && one.number <= eventsBefore && !isClockEvent(one)
  );
  // The messages' delays cannot be computed, so they take much of a recording, and are known without a replay.
  const delays = past.flights.map(({ sentAtMs, deliverAtMs }) => Math.ceil(deliverAtMs - sentAtMs));
  if (await fits?.({ delays }) === false) return null;
  const writing = writeRecording({ ...past, plan, events, endMs });
  for (let slice = writing.next();; slice = writing.next()) {
    if (slice.done) return slice.value;
    if (await fits?.(slice.value) === false) return null;
  }
}

/** The text of a run that is kept for the next visit. */
export async function keptText(file: RunFile, source: LiveSource | null): Promise<RunText> {
  let isTooLong = false;
  const fits: Fits = async ({ delays }) => {
    // Yields between two slices, so that other work, such as a seek, can run.
    await new Promise((resolve) => setTimeout(resolve, 0));
    isTooLong = delays.length > MESSAGE_COUNT_MAX;
    return !isTooLong;
  };
  const live = source && await recordingBefore(file, source, fits);
  if (source && !live) return isTooLong ? "tooLong" : "incomplete";
  const text = runFileToText({ ...file, ...(live && { live }) });
  return text.length > TEXT_LENGTH_MAX ? "tooLong" : { text };
}
