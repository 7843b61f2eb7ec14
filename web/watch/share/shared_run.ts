// The run on the stage, up to the playhead, as a file and as a link.

import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import { writeRecording } from "#core/cluster/recording/write.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { RecordedPart } from "#core/cluster/timeline/saved_runs/recorded_part.ts";
import { fileOf, type RunFile } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { LINK_LENGTH_MAX, runQuery, stateQuery } from "#workers/share/run_link.ts";
import type { Player } from "../player/player.svelte.ts";
import { rootOf } from "../player/runs.svelte.ts";

export { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";

export interface SharedRun {
  readonly run: SimRun;
  readonly file: RunFile;
  /** False if the live cluster's recording is missing, so that the file begins with a state of that cluster. */
  readonly isWhole: boolean;
}

export interface RunLink {
  readonly url: string;
  readonly holds: "run" | "moment";
}

export async function sharedRun(player: Player): Promise<SharedRun> {
  const { lane } = player, root = rootOf(lane).cluster;
  return await player.whileStill(async () => {
    const run = await player.branchAt(player.now());
    const file = { ...fileOf(run), ...pressesIn(run, lane.cluster.archive) };
    if (run.from === null || root.recordedUntil === undefined) return { run, file, isWhole: true };
    const endMs = run.from.queue.nowMs;
    const events = root.archive.filter((one) =>
      one.atMs <= endMs && one.number <= run.eventsBefore && !isClockEvent(one)
    );
    const past = await root.recordedUntil(endMs);
    const live = past && writeRecording({ ...past, plan: run.plan, events, endMs });
    return { run, file: { ...file, ...(live && { live }) }, isWhole: live !== null };
  });
}

/** A link to the whole run if that fits, or else to its last moment alone. Null if neither does. */
export async function linkTo(
  { run, file, isWhole }: SharedRun,
  urlOf: (query: URLSearchParams) => string,
): Promise<RunLink | null> {
  const fitting = (query: URLSearchParams | null, holds: RunLink["holds"]) =>
    query !== null && urlOf(query).length <= LINK_LENGTH_MAX ? { url: urlOf(query), holds } : null;
  return (isWhole ? fitting(await runQuery(file), "run") : null) ??
    // A single moment cannot reproduce a violation.
    fitting((run.violation === null ? stateQuery(run) : null) ?? await runQuery(fileOf(run)), "moment");
}

function pressesIn(
  { eventsBefore, eventNumber }: SimRun,
  archive: readonly ClusterEvent[],
): Pick<RecordedPart, "presses"> {
  const presses = archive.flatMap(({ number, event, cause }) => {
    const press = event.kind === "operator" ? event.press : cause?.press;
    return press && number > eventsBefore && number <= eventNumber
      ? [[number - eventsBefore, press.id, press.isLast] as const]
      : [];
  });
  return presses.length > 0 ? { presses } : {};
}
