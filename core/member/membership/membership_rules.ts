// Decides whether a membership change may be proposed now. The member list checks the change again when it is
// applied. These rules prevent an operator from taking the quorum away by accident. (etcd's strict
// reconfiguration check)

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { isQuorum } from "../raft/quorum.ts";
import type { MemberInfo } from "../io.ts";
import type { ClusterMembers, MembershipChange } from "./cluster_members.ts";

/** A learner may be promoted once it holds this share of the leader's log. (etcd's readyPercent) */
const LEARNER_READY_SHARE = 0.9;

/** The deciding member's view of the cluster. */
export interface MembershipSituation {
  readonly self: MemberId;
  readonly members: ClusterMembers;
  readonly strict: boolean;
  readonly learnerCountMax?: number;
  readonly leads: boolean;
  readonly lastIndex: LogIndex;
  /** Highest index at which a peer's log matches this leader's. */
  readonly matchOf: (id: MemberId) => LogIndex;
  /**
   * In etcd 3.5.30, adding a member needs a connected quorum of the enlarged cluster. Older releases need all
   * voters connected.
   */
  readonly addsWithQuorum: boolean;
  /** False if this member knows that the peer is silent. */
  readonly isConnected: (id: MemberId) => boolean;
}

/**
 * The check of a promotion, and of every change where the network reports no connections.
 * @returns etcd's error, or null when the change may be proposed.
 */
export function refusalOfMembershipChange(
  change: MembershipChange,
  situation: MembershipSituation,
): EtcdError | null {
  const { members, leads } = situation;
  // etcd looks at the log first, also for a member that is no learner.
  if (change.kind === "promote" && leads && members.get(change.id) && isBehind(change.id, situation)) {
    return ETCD_ERRORS.learnerNotReady;
  }
  const refusal = members.check(change, situation.learnerCountMax);
  if (refusal) return refusal;
  switch (change.kind) {
    case "promote":
      return leads ? null : ETCD_ERRORS.notLeader;
    case "add":
      return situation.strict ? refusalOfAddition(change.member, situation) : null;
    case "remove":
      return situation.strict ? refusalOfRemoval(change.id, situation) : null;
    case "update":
      return null;
  }
}

/** The connections of the member that was asked. */
export interface Connections extends Pick<MembershipSituation, "members" | "addsWithQuorum"> {
  /** Includes that member. */
  readonly connected: readonly MemberId[];
}

/**
 * The check as etcd makes it: by the connections of the member that was asked, whether or not it leads. It comes
 * before the checks of the member list. (mayAddMember, mayRemoveMember)
 */
export function refusalByConnections(
  change: MembershipChange,
  { members, connected, addsWithQuorum }: Connections,
): EtcdError | null {
  const { voters, started } = votersOf(members);
  const connectedCount = voters.filter(({ id }) => connected.includes(id)).length;
  if (change.kind === "add" && voters.length > 1) {
    if (!change.member.isLearner && !isQuorum(started.length, voters.length + 1)) {
      return ETCD_ERRORS.memberNotEnoughStarted;
    }
    const isHealthy = addsWithQuorum
      ? isQuorum(connectedCount, voters.length + 1)
      : connectedCount === voters.length;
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

function isBehind(id: MemberId, { matchOf, lastIndex }: MembershipSituation): boolean {
  return matchOf(id) < lastIndex * LEARNER_READY_SHARE;
}

/**
 * A new voter raises the quorum at once but runs only later, so the started voters must be a quorum without
 * it. While too many voters are disconnected, no member is added at all, not even a learner.
 */
function refusalOfAddition(
  { isLearner }: MemberInfo,
  { members, isConnected, self, addsWithQuorum }: MembershipSituation,
): EtcdError | null {
  const { voters, started } = votersOf(members);
  // A single voter is exempt, or a cluster of one could never grow. (etcd has the same exception)
  const isSingle = voters.length === 1 && started.length === 1;
  if (!isLearner && !isSingle && !isQuorum(started.length, voters.length + 1)) {
    return ETCD_ERRORS.memberNotEnoughStarted;
  }
  const connected = voters.filter(({ id }) => id === self || isConnected(id)).length;
  const isHealthy = connected === voters.length ||
    (addsWithQuorum && isQuorum(connected, voters.length + 1));
  return isHealthy ? null : ETCD_ERRORS.unhealthy;
}

/** The remaining members must have a running quorum. A member that never started may always be removed. */
function refusalOfRemoval(
  id: MemberId,
  { members, isConnected, self }: MembershipSituation,
): EtcdError | null {
  const { voters, started } = votersOf(members);
  if (!started.some((member) => member.id === id)) return null;
  if (!isQuorum(started.length - 1, voters.length - 1)) return ETCD_ERRORS.memberNotEnoughStarted;
  const remaining = voters.filter((member) =>
    member.id !== id && (member.id === self || isConnected(member.id))
  );
  return isQuorum(remaining.length, voters.length - 1) ? null : ETCD_ERRORS.unhealthy;
}

function votersOf(members: ClusterMembers) {
  const voters = members.list().filter((member) => !member.isLearner);
  return { voters, started: voters.filter((member) => member.name !== "") };
}
