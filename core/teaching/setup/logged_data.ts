// The cluster is judged on empty disks. If a pasted log shows data, the results that need an empty disk are withdrawn.

import { doubt } from "./cannot_tell.ts";
import type { CheckedMember, ClusterVerdict } from "./cluster/judge_cluster.ts";
import { type Fault, type FaultKind, needsEmptyDisk } from "./fault.ts";
import type { ClueKind, Log } from "./paste/logs.ts";

interface Verdict extends Omit<ClusterVerdict, "fates"> {
  readonly members: readonly CheckedMember[];
}

const SHOW_DATA: readonly ClueKind[] = [
  "otherCluster",
  "bootstrapped",
  "removed",
  "wrongMembers",
  "restarted",
];
/** These explain a cluster ID mismatch without any older data. */
const FOUND_OTHER_CLUSTER: readonly FaultKind[] = ["token", "list", "noList", "notExisting"];

export function withLoggedData(verdict: Verdict, log: Log): Verdict {
  const isDivided = verdict.members.some(({ fault }) => fault && FOUND_OTHER_CLUSTER.includes(fault.kind));
  const unexplained = log.clues.filter(({ kind }) => kind !== "otherCluster" || !isDivided);
  const evidence = unexplained.find(({ kind }) => SHOW_DATA.includes(kind));
  if (evidence === undefined) return verdict;

  const assumptions = verdict.assumptions.filter((one) => one !== "data");
  const isWithdrawn = ({ fault }: CheckedMember) =>
    fault !== null && needsEmptyDisk(fault) && !isConfirmed(fault, log);
  if (!verdict.members.some(isWithdrawn)) return { ...verdict, assumptions };

  const why = doubt("data", "", evidence.at);
  const members = verdict.members.map((member): CheckedMember => {
    const { fate, fault, warning } = member;
    if (!isWithdrawn(member)) return fate?.state === "exits" ? member : { ...member, fate: null };
    // `existing` is right for a member with data. Any other such fault returns if the data is lost.
    const remaining = fault!.kind === "noCluster" ? { fault: warning } : { doubt: why };
    return { ...member, fate: null, exit: null, ...remaining };
  });
  return { ...verdict, outcome: "unknown", doubt: why, assumptions, members };
}

/** Whether the log has the fault's own error. That of `noCluster` does not say which member it is about. */
function isConfirmed({ kind, log: error }: Fault, { lines }: Log): boolean {
  if (error === "" || kind === "noCluster") return false;
  const inJson = error.replaceAll('"', '\\"');
  return lines.some((line) => line.includes(error) || line.includes(inJson));
}
