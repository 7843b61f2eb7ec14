// The rows of a menu for an attached cluster: those that it supports, each with Flotilla's own command.

import type { MemberId } from "#core/base/ids.ts";
import { ACTION_ROWS } from "#core/cluster/actions/action_rows.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { ActionRow } from "./action_table.ts";

/** The verb of `cluster run` for each kind of command that it has one for. */
const RUN_VERBS: Readonly<Record<string, string>> = {
  crash: "fail",
  restart: "recover",
  pause: "pause",
  resume: "resume",
  wipe: "wipe",
  add: "add",
  promote: "promote",
  remove: "remove",
  slowNetwork: "delay",
  heal: "heal",
  mend: "heal",
  mendBoth: "heal",
};

/** Returns the rows as they are for any other cluster. */
export function realRows(
  rows: readonly ActionRow[],
  { reported, members }: ClusterFrame,
): readonly ActionRow[] {
  const supported = reported?.actions;
  if (supported === undefined) return rows;
  const isSupported = ({ commands, writesThrough, readsThrough }: ActionRow) =>
    (writesThrough ?? readsThrough) !== undefined ||
    (commands.length > 0 && commands.every(({ kind }) => supported.includes(kind)));
  const ids = members.map(({ id }) => id);
  return rows.filter(isSupported).map((row) => ({
    ...row,
    key: null,
    equivalentCommand: commandOf(row, ids),
  }));
}

function commandOf(
  { commands, readsThrough, equivalentCommand }: ActionRow,
  ids: readonly MemberId[],
): string {
  if (readsThrough !== undefined) return "ctl get";
  // A partition begins by healing the one before it, so its last command counts.
  const last = commands.at(-1);
  if (last === undefined) return equivalentCommand === ACTION_ROWS.put.hint ? "ctl put" : equivalentCommand;
  if (last.kind === "cutBoth") {
    const links = commands.flatMap((one) => one.kind === "cutBoth" ? [[one.a, one.b]] : []);
    const isCut = (a: MemberId, b: MemberId) => links.some((ends) => ends.includes(a) && ends.includes(b));
    const near = ids.filter((id) => id === last.a || !isCut(id, last.a));
    const isSplit = near.every((a) => ids.every((b) => a === b || isCut(a, b) !== near.includes(b)));
    return `cluster run ${isSplit ? "isolate" : "cut"}`;
  }
  const isRepair = last.kind === "slowNetwork" && last.delayMs === 0;
  const verb = isRepair ? "heal" : RUN_VERBS[last.kind];
  return verb === undefined ? "" : `cluster run ${verb}`;
}
