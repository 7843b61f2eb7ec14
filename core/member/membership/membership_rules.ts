// Decides whether a member may be added or removed now. These rules prevent an operator from taking the quorum away
// by accident. (etcd's strict reconfiguration check)

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { isQuorum } from "../raft/quorum.ts";
import type { MemberInfo } from "../io.ts";
import type { ReleaseName } from "../release.ts";
import type { ClusterMembers, MembershipChange } from "./cluster_members.ts";

/** A learner may be promoted once it holds this share of the leader's log. (etcd's readyPercent) */
const LEARNER_READY_SHARE = 0.9;

/** The cluster as the member that was asked sees it, whether or not it leads. */
export interface Connections {
  readonly members: ClusterMembers;
  /** Includes that member. */
  readonly connected: readonly MemberId[];
  /** Undefined for the clusters of the page, which follow etcd 3.5.30. */
  readonly release: ReleaseName | undefined;
}

/**
 * A new voter raises the quorum at once but runs only later, and a removed one no longer helps to reach it. So the
 * other voters must be a quorum of the changed cluster. (etcd's mayAddMember and mayRemoveMember)
 * @returns etcd's error, or null when the quorum survives the change.
 */
export function refusalByConnections(
  change: MembershipChange,
  { members, connected, release }: Connections,
): EtcdError | null {
  const { voters, started } = votersOf(members);
  const connectedCount = voters.filter(({ id }) => connected.includes(id)).length;
  // A single voter is exempt, or a cluster of one could never grow.
  if (change.kind === "add" && voters.length > 1) {
    if (!change.member.isLearner && !isQuorum(started.length, voters.length + 1)) {
      return ETCD_ERRORS.memberNotEnoughStarted;
    }
    const isHealthy = release === "3.4"
      ? connectedCount === voters.length
      : isQuorum(connectedCount, voters.length + 1);
    if (!isHealthy) return ETCD_ERRORS.unhealthy;
  }
  if (change.kind === "remove" && !members.get(change.id)?.isLearner) {
    const remaining = (list: readonly MemberInfo[]) => list.filter(({ id }) => id !== change.id).length;
    if (!isQuorum(remaining(started), remaining(voters))) return ETCD_ERRORS.memberNotEnoughStarted;
    const losesConnection = members.get(change.id) && connected.includes(change.id);
    if (losesConnection && !isQuorum(connectedCount - 1, voters.length - 1)) return ETCD_ERRORS.unhealthy;
  }
  return null;
}

export function hasConnectedQuorum(members: ClusterMembers, connected: readonly MemberId[]): boolean {
  const { voters } = votersOf(members);
  return isQuorum(voters.filter(({ id }) => connected.includes(id)).length, voters.length);
}

/** Whether a learner lacks too much of the leader's log to be promoted. */
export function isLearnerBehind(log: { readonly match: LogIndex; readonly lastIndex: LogIndex }): boolean {
  return log.match < log.lastIndex * LEARNER_READY_SHARE;
}

export function votersOf(members: ClusterMembers): Record<"voters" | "started", readonly MemberInfo[]> {
  const voters = members.list().filter((member) => !member.isLearner);
  return { voters, started: voters.filter((member) => member.name !== "") };
}
