// After all faults have ended, a cluster must converge to one state within a limited time.

import type { MemberId } from "../../base/ids.ts";
import { type ClusterReader, leaderAmong } from "../sim/cluster_reader.ts";

/**
 * Describes what is still missing; null when the cluster has converged.
 * @param ids the members that must converge; default: all.
 */
export function pendingConvergence(
  sim: ClusterReader,
  ids: readonly MemberId[] = sim.ids,
): string | null {
  const leader = leaderAmong(sim, ids);
  if (leader === null) return "nobody leads";
  const leading = sim.member(leader).member!;
  // A removed member may not have applied its removal, and a member that was never added may wait for ever.
  // Neither has to converge.
  const listed = new Set(sim.view(leader)!.members.map((member) => member.id));
  const present = ids.filter((id) => listed.has(id));
  for (const id of present) {
    const { info, state, member } = sim.member(id);
    if (!member || state !== "running") return `${info.name} is ${state}`;
    if (member.term !== leading.term) {
      return `${info.name} is in term ${member.term}, the leader in ${leading.term}`;
    }
    if (member.applied !== leading.lastIndex) {
      return `${info.name} has applied ${member.applied} of ${leading.lastIndex} entries`;
    }
  }
  const hashes = new Set(present.map((id) => sim.member(id).member!.kvHash));
  return hashes.size === 1 ? null : `hashes differ: ${[...hashes].join(", ")}`;
}
