// Makes a run from filtered inputs. They are played again, so no log, history, disk or hash derives from what the
// filter has replaced.

import { StateHash } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Recording } from "../../recording/format.ts";
import { inKeyOrder } from "../../recording/key_order.ts";
import { Replay } from "../../recording/replay.ts";
import type { SimulatorState } from "../../sim/simulator.ts";
import { SimRun } from "../run.ts";
import { fileOf, type RunFile } from "../saved_runs/run_file.ts";
import { filterRun } from "./filter_run.ts";
import type { Filter } from "./filter_writes.ts";

/** Virtual time for restarted members to elect a leader, and to apply their logs. */
const RESTART_MS_MAX = 10_000;

/**
 * The same run, with the same elections and chapters.
 * @returns null if the file begins with members that are already running, or its inputs no longer fit together.
 */
export function filteredRun(file: RunFile, filter: Filter): { run: SimRun; file: RunFile } | null {
  const { plan, at, playheadMs } = file;
  if (at === null || (file.live === undefined && file.from !== null)) return null;
  try {
    const live = file.live && filteredRecording(file.live, filter);
    const from = live ? live.replay.forkAt(live.recording.endMs) : null;
    if (live && from === null) return null;
    const eventsBefore = live ? live.replay.events.length : file.eventsBefore;
    const actions = filterRun(file.actions, filter);
    const run = new SimRun({ plan, actions, from, eventsBefore });
    run.advanceTo(at.atMs);
    // Presses name events by their numbers.
    const isAlike = run.eventNumber - eventsBefore === at.eventNumber - file.eventsBefore;
    const presses = isAlike ? file.presses : undefined;
    return {
      run,
      file: {
        ...fileOf(run),
        actions,
        ...(live && { live }),
        ...(presses && { presses }),
        ...(playheadMs !== undefined && { playheadMs }),
      },
    };
  } catch {
    return null;
  }
}

/** Only the run's last moment. Its members restart from filtered disks, since their memory holds the values too. */
export function filteredMoment(run: SimRun, filter: Filter): SimRun {
  const { plan } = run, leader = run.sim.leader();
  const up = run.sim.capture().slots.filter(({ member }) => member !== null);
  const stopped = startedFrom(run, run.sim.capture());
  for (const { info } of up) stopped.act({ kind: "crash", member: info.id });
  const state = stopped.sim.capture();
  const filtered = startedFrom(run, {
    ...state,
    queue: { ...state.queue, planned: [] },
    hash: new StateHash().capture(),
    slots: state.slots.map((slot) => filterRun({ ...slot, held: [] }, filter)),
  });

  const running = restarted(filtered, up.map(({ info }) => info.id), leader);
  for (const { info, state } of up) if (state === "paused") running.act({ kind: "pause", member: info.id });
  return new SimRun({ plan, from: running.sim.capture() });
}

/** A copy of the run in which these stopped members run again. With a leader, they have also applied their logs. */
export function restarted(
  run: SimRun,
  members: readonly MemberId[],
  leader: MemberId | "any" | null,
): SimRun {
  const copy = startedFrom(run, run.sim.capture());
  for (const member of members) copy.act({ kind: "restart", member });
  const { sim } = copy, limitMs = copy.nowMs + RESTART_MS_MAX;
  if (leader !== null && leader !== "any") copy.act({ kind: "elect", member: leader });
  const isSettled = () =>
    sim.views().some(({ role, applied, lastIndex }) => role === "leader" && applied === lastIndex);
  while (leader !== null && !isSettled() && copy.nowMs < limitMs && copy.violation === null) {
    copy.advanceTo(copy.nowMs + 1);
  }
  return copy;
}

function startedFrom({ plan }: SimRun, from: SimulatorState): SimRun {
  return new SimRun({ plan, from });
}

type Live = NonNullable<RunFile["live"]>;

/** @throws if an entry refers to an input that the filtered run lacks. */
function filteredRecording({ recording, replay: original }: Live, filter: Filter): Live {
  const { members, delays, endMs } = recording;
  const entries = filterRun(recording.entries, filter);
  let sentCount = 0;
  const replay = new Replay(original, () => delays[sentCount++]!);
  for (const entry of entries) replay.apply(entry);
  if (sentCount !== delays.length) throw new RangeError(`${sentCount} messages instead of ${delays.length}`);
  const content: Omit<Recording, "digest"> = inKeyOrder({ members, entries, delays, endMs });
  return { recording: { ...content, digest: replay.digestOf(content) }, replay };
}
