// After all faults have ended, a cluster must converge to one state within a limited time.

import type { MemberId } from "../../base/ids.ts";
import { predates } from "../../member/behaviour.ts";
import type { MemberInfo } from "../../member/io.ts";
import { type ClusterReader, leaderAmong } from "../sim/cluster_reader.ts";
import { behaviourOf } from "../sim/sim_settings.ts";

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
  const { members } = sim.view(leader)!;
  const listed = new Set(members.map((member) => member.id));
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
  const [unpublished] = stillToPublish(sim, members.filter(({ id }) => present.includes(id)));
  if (unpublished) return `${sim.member(unpublished.id).info.name} has not published its URLs`;
  const hashes = new Set(present.map((id) => sim.member(id).member!.kvHash));
  return hashes.size === 1 ? null : `hashes differ: ${[...hashes].join(", ")}`;
}

/** A member publishes itself only after the leader's first entry, so equal logs may still grow for these. */
export function stillToPublish(
  { plan }: Pick<ClusterReader, "plan">,
  members: readonly MemberInfo[],
): readonly MemberInfo[] {
  if (predates({ behaviour: behaviourOf(plan) }, "publishesAfterEntry")) return [];
  return members.filter(({ clientUrls }) => clientUrls.length === 0);
}
