// Every link, file and embed passes here, so that it holds no typed key or value that Share has not listed.

import type { ClusterEvent } from "#core/cluster/events.ts";
import { filteredMoment, filteredRun } from "#core/cluster/timeline/held_values/filtered_runs.ts";
import { heldIn } from "#core/cluster/timeline/held_values/held.ts";
import { withoutMarked } from "#core/cluster/timeline/held_values/leave_out.ts";
import { type TypedItem, typedItems } from "#core/cluster/timeline/held_values/typed_items.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import { type Decisions, type Verdict, verdictOn } from "./decisions.ts";
import type { SharedRun } from "./shared_run.ts";

/** Virtual time for the last action of a script to take effect. */
const SETTLE_MS = 1_000;

export interface Listing {
  readonly items: readonly TypedItem[];
  /** What became of the marked items. */
  readonly verdict: Verdict;
}

export interface Screened {
  /** Null until the sender has decided. */
  readonly shared: SharedRun | null;
  /** Missing if the run has only the page's own writes. */
  readonly typed?: Listing;
  /** Only the last moment is left. */
  readonly isMoment?: true;
}

interface Sender {
  readonly lane: Lane;
  readonly decisions: Decisions;
}

export function screenRun(shared: SharedRun, { lane, decisions }: Sender): Screened {
  const { run, file } = shared, held = heldIn([file.actions, file.from, file.live?.recording.entries]);
  const items = typedItems(held, { run: playedOut(shared), events: eventsOf(lane) });
  const typed = { items, verdict: verdictOn(items, decisions) };
  if (typed.verdict !== "leaveOut") return unchanged(shared, typed);
  const filter = withoutMarked(items, held), filtered = filteredRun(file, filter);
  return filtered === null
    ? { shared: momentOf(filteredMoment(run, filter)), typed, isMoment: true }
    : { shared: { ...shared, ...filtered }, typed };
}

/** A moment is encoded as the members' state, or else as the run that leads to it. */
export function screenMoment(run: SimRun, { lane, decisions }: Sender): Screened {
  const { actions, from } = fileOf(run);
  // A write that was torn during this run is among its actions, and is judged there.
  const held = { ...heldIn([actions, from, run.sim.capture()]), hasUnreadable: heldIn(from).hasUnreadable };
  const items = typedItems(held, { run, events: eventsOf(lane) });
  const typed = { items, verdict: verdictOn(items, decisions) };
  return typed.verdict === "leaveOut"
    ? { shared: momentOf(filteredMoment(run, withoutMarked(items, held))), typed, isMoment: true }
    : unchanged(momentOf(run), typed);
}

/** The run after the actions that it has not reached yet, which may delete a value. */
function playedOut({ run, file: { plan, actions, from } }: SharedRun): SimRun {
  const lastMs = actions.at(-1)?.atMs ?? 0;
  if (lastMs <= run.nowMs) return run;
  const whole = new SimRun({ plan, actions, from });
  whole.advanceTo(lastMs + SETTLE_MS);
  return whole;
}

function eventsOf({ cluster, parent }: Lane): readonly ClusterEvent[] {
  return parent === null ? cluster.archive : [...eventsOf(parent), ...cluster.archive];
}

function unchanged(shared: SharedRun, typed: Listing): Screened {
  if (typed.items.length === 0) return { shared };
  return { shared: typed.verdict === "ask" ? null : shared, typed };
}

function momentOf(run: SimRun): SharedRun {
  return { run, file: fileOf(run), isWhole: false };
}
