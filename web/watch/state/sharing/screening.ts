// Every link, file and embed passes here, so that it holds no value that its sender has not seen or allowed.

import { keyText } from "#core/base/printed_key.ts";
import { UNREADABLE_KEY } from "#core/cluster/timeline/held_values/filter_writes.ts";
import { unseenKeys } from "#core/cluster/timeline/held_values/unseen_keys.ts";
import { momentWithout, runWithout } from "#core/cluster/timeline/held_values/without_keys.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { accountOf, sectionsAhead } from "#web/watch/model/account_feed.ts";
import type { Lane } from "#web/watch/model/lane.ts";
import type { SharedRun } from "./shared_run.ts";
import type { UnseenChoice } from "./unseen_choice.ts";

const UNREADABLE = keyText(UNREADABLE_KEY);

export interface Cleared {
  readonly kind: "cleared";
  readonly shared: SharedRun;
  readonly leftOut: readonly string[];
  /** Only the last moment is left. */
  readonly isMoment: boolean;
}

export type Screened = Cleared | { readonly kind: "asks"; readonly keys: readonly string[] };

interface Sender {
  readonly lane: Lane;
  readonly choice: UnseenChoice;
}

export function screenRun(shared: SharedRun, sender: Sender): Screened {
  const { run, file: { actions, from, live } } = shared;
  const keys = unseenIn([actions, from, live?.recording.entries], run, sender);
  if (keys.length === 0 || sender.choice.kind === "include") return unchanged(shared, keys, sender.choice);
  const filtered = runWithout(shared.file, keys);
  return filtered === null
    ? filteredMoment(run, keys)
    : { kind: "cleared", shared: { ...shared, ...filtered }, leftOut: keys, isMoment: false };
}

/** A moment is encoded as the members' state, or else as the run that leads to it. */
export function screenMoment(run: SimRun, sender: Sender): Screened {
  const file = fileOf(run);
  // A write that was torn during this run is among its actions, and is judged there.
  const inheritsUnreadable = unseenIn(file.from, run, sender).includes(UNREADABLE);
  const keys = unseenIn([file.actions, file.from, run.sim.capture()], run, sender)
    .filter((key) => key !== UNREADABLE || inheritsUnreadable);
  return keys.length === 0 || sender.choice.kind === "include"
    ? unchanged({ run, file, isWhole: false }, keys, sender.choice)
    : filteredMoment(run, keys);
}

function unseenIn(data: unknown, run: SimRun, { lane }: Sender): readonly string[] {
  const { sections } = accountOf(lane);
  return unseenKeys(data, { run, sections: [...sections, ...sectionsAhead(lane, sections)] });
}

function unchanged(shared: SharedRun, keys: readonly string[], choice: UnseenChoice): Screened {
  const isAllowed = keys.every((key) => choice.kind === "include" && choice.keys.includes(key));
  return isAllowed ? { kind: "cleared", shared, leftOut: [], isMoment: false } : { kind: "asks", keys };
}

function filteredMoment(original: SimRun, keys: readonly string[]): Cleared {
  const run = momentWithout(original, keys);
  return {
    kind: "cleared",
    shared: { run, file: fileOf(run), isWhole: false },
    leftOut: keys,
    isMoment: true,
  };
}
