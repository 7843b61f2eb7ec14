// What the bootstrap picture shows of the model: who is in which cluster, which flag differs, and the caption.

import { flagIn, type LessonStep, type MachineView, type StartsView } from "#core/teaching/lessons/mod.ts";
import type { StartStrings } from "./en.ts";

export interface MachineGroup {
  /** Stands for the cluster's ID. Null for the machines that are in no cluster. */
  readonly letter: string | null;
  readonly machines: readonly MachineView[];
  readonly memberCount: number;
}

export interface FlagRow {
  /** Without hyphens. The row of "data-dir" shows the cluster that the directory holds. */
  readonly flag: string;
  readonly cells: readonly {
    readonly machine: MachineView;
    readonly value: string;
    readonly differs: boolean;
  }[];
}

export const PEER_URL_FLAG = "initial-advertise-peer-urls";

/** A machine without data is drawn in the cluster that lists it, because it counts towards that quorum. */
export function groupsOf(machines: readonly MachineView[]): readonly MachineGroup[] {
  const clusters = machines.flatMap(({ stored }) => stored ?? []);
  const clusterOf = (machine: MachineView) =>
    machine.stored ??
      clusters.find(({ names, peerUrls }) =>
        names.includes(machine.name) || peerUrls.includes(peerUrlOf(machine))
      );
  const ids = [...new Set(clusters.map(({ clusterId }) => clusterId))];
  return [...Map.groupBy(machines, (machine) => clusterOf(machine)?.clusterId)].map(([id, members]) => ({
    letter: id === undefined ? null : String.fromCharCode(65 + ids.indexOf(id)),
    machines: members,
    memberCount: clusterOf(members[0]!)?.names.length ?? 0,
  }));
}

/** The flags that decide which cluster a statically listed machine joins. The list has a row only if it varies. */
export function flagRowsOf(
  { machines, source }: StartsView,
  { goals }: LessonStep,
  text: StartStrings,
): readonly FlagRow[] {
  if (source.flag !== "initial-cluster") return [];
  const groups = groupsOf(machines);
  const shared = (flag: string, valueOf = ({ argv }: MachineView) => flagIn(argv, flag) ?? ""): FlagRow => ({
    flag,
    cells: machines.map((machine) => {
      const value = valueOf(machine);
      const sameCount = machines.filter((other) => valueOf(other) === value).length;
      return { machine, value, differs: sameCount <= machines.length / 2 };
    }),
  });
  const addresses = machines.map((machine) => ({
    machine,
    value: withoutScheme(peerUrlOf(machine)),
    differs: !source.slots.some((slot) => slot?.name === machine.name && slot.url === peerUrlOf(machine)),
  }));
  // Before a restart, the stored cluster would give away what the restart does.
  const showsData = machines.some(({ isRestart }) => isRestart) ||
    goals.some(({ commands }) => commands.some(({ name }) => name === "rm"));
  const rows = [
    { flag: PEER_URL_FLAG, cells: addresses },
    ...[shared("initial-cluster")].filter(hasDifference),
    shared("initial-cluster-token"),
    shared(
      "data-dir",
      (machine) =>
        machine.stored
          ? text.cluster(groups.find((group) => group.machines.includes(machine))!.letter!)
          : text.empty,
    ),
  ].filter(({ flag }) => flag !== "data-dir" || showsData);
  // A label points at the last row, so that is the one with the difference.
  return rows.slice(0, rows.findLastIndex(hasDifference) + 1 || rows.length);
}

export function hasDifference({ cells }: FlagRow): boolean {
  return cells.some(({ differs }) => differs);
}

export function captionOf(
  { machines, source: { slots }, latest }: StartsView,
  text: StartStrings["caption"],
): string {
  const last = machines.find(({ dataDir }) => dataDir === latest);
  if (last?.state === "refused") return text.exited(last.name);
  if (last?.state === "proxy") return text.proxy(last.name);
  if (last?.state === "registered") return text.registered(slots.filter(Boolean).length, slots.length);
  const running = machines.filter(isRunningMember);
  const clusterCount = new Set(running.map(({ stored }) => stored!.clusterId)).size;
  if (clusterCount !== 1) return clusterCount === 0 ? text.idle : text.clusters(clusterCount);
  const leader = running.find(({ state }) => state === "leader");
  return leader ? text.leads(leader.name) : text.waits(running[0]!.name);
}

export function isRunningMember({ state }: MachineView): boolean {
  return state === "waiting" || state === "leader" || state === "follower";
}

export function peerUrlOf({ argv }: MachineView): string {
  return flagIn(argv, PEER_URL_FLAG) ?? "";
}

export function withoutScheme(url: string): string {
  return url.replace("http://", "");
}
