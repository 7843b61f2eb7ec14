// The rows of a menu for an attached cluster: those that it supports, each with Flotilla's own command.

import type { MemberId } from "#core/base/ids.ts";
import { ACTION_ROWS } from "#core/cluster/actions/action_rows.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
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

/** The rows of a cluster in the page are returned unchanged. */
export function realRows(
  rows: readonly ActionRow[],
  { reported, members }: ClusterFrame,
): readonly ActionRow[] {
  const supported = reported?.actions;
  if (supported === undefined) return rows;
  const isSupported = ({ commands, writesThrough, readsThrough }: ActionRow) => {
    const isRequest = writesThrough !== undefined || readsThrough !== undefined;
    return isRequest || (commands.length > 0 && commands.every(({ kind }) => supported.includes(kind)));
  };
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
    return splitsInTwo(commands, { ids, member: last.a }) ? "cluster run isolate" : "cluster run cut";
  }
  const isRepair = last.kind === "slowNetwork" && last.delayMs === 0;
  const verb = isRepair ? "heal" : RUN_VERBS[last.kind];
  return verb === undefined ? "" : `cluster run ${verb}`;
}

/** Whether these commands cut exactly the links between this member's side and all other members. */
function splitsInTwo(
  commands: readonly ClusterCommand[],
  { ids, member }: { readonly ids: readonly MemberId[]; readonly member: MemberId },
): boolean {
  const cutLinks = commands.flatMap((command) => command.kind === "cutBoth" ? [[command.a, command.b]] : []);
  const isCut = (a: MemberId, b: MemberId) => cutLinks.some((ends) => ends.includes(a) && ends.includes(b));
  const side = ids.filter((id) => id === member || !isCut(id, member));
  const isRight = (inside: MemberId, other: MemberId) =>
    side.includes(other) ? !isCut(inside, other) : isCut(inside, other);
  return side.every((inside) => ids.every((other) => other === inside || isRight(inside, other)));
}
