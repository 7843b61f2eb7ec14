// What the page shows of a check: the picture's groups, the log, and the text that a correction changed.

import type { MachineView } from "#core/teaching/lessons/mod.ts";
import { type Check, type CheckedMember, serves } from "#core/teaching/setup/check.ts";
import { groupsOf, type MachineGroup } from "../../lessons/start/scene.ts";

const SLOT_COUNT_MAX = 9;

/** Members of one cluster that cannot reach each other get a box each. */
export function groupsIn({ members, missing }: Check): readonly MachineGroup[] {
  const absent = (members.length === 0 ? ["etcd0", "etcd1", "etcd2"] : missing).map((name): MachineView => {
    const urls = members.flatMap(({ pasted }) => pasted.entries.get(name) ?? []);
    const argv = [`--initial-advertise-peer-urls=${urls[0] ?? ""}`];
    return { name, dataDir: `no ${name}`, argv, state: "ready", stored: null, isRestart: false, log: [] };
  });
  const isCutOff = (machine: MachineView) =>
    machine.state === "waiting" &&
    members.some(({ view, fault }) =>
      view === machine && /^(loopbackUrl|notListening|notPublished|noRoute)$/.test(fault?.kind ?? "")
    );
  return groupsOf([...members.map(({ view }) => view), ...absent].slice(0, SLOT_COUNT_MAX)).flatMap((group) =>
    [
      ...Map.groupBy(group.machines, (machine) => missing.length === 0 && isCutOff(machine) ? machine : null)
        .values(),
    ]
      .map((machines) => ({ ...group, machines }))
  );
}

/** The part of etcd's log that tells each member's state, with the members that log it. */
export function logsOf(
  { members, outcome, release }: Check,
): { readonly names: string; readonly line: string }[] {
  const lineOf = (member: CheckedMember) => {
    if (member.pasted.exit !== null) return member.pasted.exit.log;
    if (serves(member)) return "ready to serve client requests";
    return release === "3.5" ? "failed to publish local member to cluster through raft" : "";
  };
  return [...Map.groupBy(outcome === "unknown" ? [] : members, lineOf)].filter(([line]) => line !== "")
    .map(([line, group]) => ({ line, names: group.map(({ view }) => view.name).join(", ") }));
}

/** The one member's file in which the two texts differ; null if they differ in several. */
export function changedFile(before: string, after: string, { members }: Check): string | null {
  let from = 0, kept = 0;
  while (from < after.length && before[from] === after[from]) from++;
  while (
    kept < Math.min(before.length, after.length) - from && before.at(-1 - kept) === after.at(-1 - kept)
  ) kept++;
  const span = members.map(({ pasted }) => pasted.launch).filter(({ form }) =>
    /^(unit|environment|yaml)$/.test(form)
  )
    .find(({ span }) => span.from <= from && after.length - kept <= span.to)?.span;
  return span ? `${after.slice(span.from, span.to)}\n` : null;
}
