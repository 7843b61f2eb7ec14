// One action of the user, such as a partition, can consist of several commands. This decides which of them a cluster
// of Web Workers carries out together: consecutive changes of links, and consecutive crashes.

import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import { isLinkAction, type LinkAction } from "#core/cluster/actions/link_changes.ts";

export type CrashAction = Extract<ClusterCommand, { readonly kind: "crash" }>;

export type CommandGroup =
  /** Workers hear of these in one message, so none of them ever sees half a partition. */
  | { readonly kind: "links"; readonly commands: LinkAction[] }
  | { readonly kind: "crashes"; readonly commands: CrashAction[] }
  | { readonly kind: "single"; readonly command: Exclude<ClusterCommand, LinkAction | CrashAction> };

/** These wait for the cluster or the storage, and the commands after them depend on their result. */
const AWAITED_KINDS: ReadonlySet<ClusterCommand["kind"]> = new Set(
  ["add", "remove", "promote", "transfer", "request", "move", "wipe"] as const,
);

export function groupsOf(commands: readonly ClusterCommand[]): readonly CommandGroup[] {
  const groups: CommandGroup[] = [];
  for (const command of commands) {
    const last = groups.at(-1);
    if (isLinkAction(command)) {
      if (last?.kind === "links") last.commands.push(command);
      else groups.push({ kind: "links", commands: [command] });
    } else if (command.kind === "crash") {
      if (last?.kind === "crashes") last.commands.push(command);
      else groups.push({ kind: "crashes", commands: [command] });
    } else {
      groups.push({ kind: "single", command });
    }
  }
  return groups;
}

/** Whether the next group waits for this one. Otherwise both begin at the same moment. */
export function isAwaited(group: CommandGroup): boolean {
  if (group.kind === "single") return AWAITED_KINDS.has(group.command.kind);
  return group.kind === "crashes";
}
