// Makes a run in which some keys were never written. Its inputs are filtered and played again, so no log, history,
// disk or hash derives from their values.

import { StateHash } from "#core/base/bytes.ts";
import { bytesOfKeyText, keyText } from "#core/base/printed_key.ts";
import { shortText } from "#core/member/clients/request_facts.ts";
import type { Recording, RecordingEntry } from "../../recording/format.ts";
import { inKeyOrder } from "../../recording/key_order.ts";
import { Replay } from "../../recording/replay.ts";
import type { SimulatorState } from "../../sim/simulator.ts";
import { SimRun } from "../run.ts";
import { fileOf, type RunFile } from "../saved_runs/run_file.ts";
import { filterRun } from "./filter_run.ts";
import { type Keeps, REMOVED_KEY } from "./filter_writes.ts";

/** Virtual time for restarted members to elect a leader, and to apply their logs. */
const RESTART_MS_MAX = 10_000;

/**
 * The same run, with the same elections and chapters.
 * @param keys as the page prints them.
 * @returns null if the file begins with members that are already running, or its inputs do not fit without the keys.
 */
export function runWithout(file: RunFile, keys: readonly string[]): { run: SimRun; file: RunFile } | null {
  const { plan, at, playheadMs } = file;
  if (at === null || (file.live === undefined && file.from !== null)) return null;
  try {
    const live = file.live && recordingWithout(file.live, keys);
    const from = live ? live.replay.forkAt(live.recording.endMs) : null;
    if (live && from === null) return null;
    const eventsBefore = live ? live.replay.events.length : file.eventsBefore;
    const actions = filterRun(file.actions, keeper(keys));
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

/** Only the run's last moment. Its members restart from filtered disks, since their memory holds the keys too. */
export function momentWithout(run: SimRun, keys: readonly string[]): SimRun {
  const { plan } = run, leader = run.sim.leader();
  const up = run.sim.capture().slots.filter(({ member }) => member !== null);
  const stopped = startedFrom(run, run.sim.capture());
  for (const { info } of up) stopped.act({ kind: "crash", member: info.id });
  const state = stopped.sim.capture();
  const restarted = startedFrom(run, {
    ...state,
    queue: { ...state.queue, planned: [] },
    hash: new StateHash().capture(),
    slots: state.slots.map((slot) => filterRun({ ...slot, held: [] }, keeper(keys))),
  });

  for (const { info } of up) restarted.act({ kind: "restart", member: info.id });
  const { sim } = restarted, limitMs = restarted.nowMs + RESTART_MS_MAX;
  if (leader !== null) restarted.act({ kind: "elect", member: leader });
  const isSettled = () =>
    sim.views().some(({ role, applied, lastIndex }) => role === "leader" && applied === lastIndex);
  while (leader !== null && !isSettled() && restarted.nowMs < limitMs && restarted.violation === null) {
    restarted.advanceTo(restarted.nowMs + 1);
  }
  for (const { info, state } of up) if (state === "paused") restarted.act({ kind: "pause", member: info.id });
  return new SimRun({ plan, from: restarted.sim.capture() });
}

function startedFrom({ plan }: SimRun, from: SimulatorState): SimRun {
  return new SimRun({ plan, from });
}

function keeper(keys: readonly string[]): Keeps {
  const removed = new Set(keys);
  return (key) => !removed.has(keyText(key));
}

type Live = NonNullable<RunFile["live"]>;

/** @throws if an entry refers to an input that the filtered run lacks. */
function recordingWithout({ recording, replay: original }: Live, keys: readonly string[]): Live {
  const { members, delays, endMs } = recording;
  const entries = filterRun(recording.entries, keeper(keys)).map((entry) => withoutWords(entry, keys));
  let sentCount = 0;
  const replay = new Replay(original, () => delays[sentCount++]!);
  for (const entry of entries) replay.apply(entry);
  if (sentCount !== delays.length) throw new RangeError(`${sentCount} messages instead of ${delays.length}`);
  const content: Omit<Recording, "digest"> = inKeyOrder({ members, entries, delays, endMs });
  return { recording: { ...content, digest: replay.digestOf(content) }, replay };
}

/** A recording also has each request in the words of its chapter. */
function withoutWords(entry: RecordingEntry, keys: readonly string[]): RecordingEntry {
  if (typeof entry === "number" || entry[0] !== "request") return entry;
  const [, afterMs, [verb, key = ""], sent] = entry;
  if (!keys.includes(key) || (verb !== "put" && verb !== "del" && verb !== "get")) return entry;
  const isRange = sent && "key" in sent.summary &&
    sent.summary.key !== shortText(bytesOfKeyText(key), keyText);
  if (isRange) return entry;
  const removed = keyText(REMOVED_KEY);
  const summary = sent?.summary.kind === "read"
    ? { ...sent.summary, key: removed }
    : { kind: "delete", key: removed } as const;
  return ["request", afterMs, [verb === "get" ? verb : "del", removed], sent && { ...sent, summary }];
}
