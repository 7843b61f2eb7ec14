// The membership rules for replaying stored runs whose network reports no connections: a peer is active if a message
// from it arrived recently. New runs use membership_rules.ts alone.

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { isQuorum } from "../raft/quorum.ts";
import type { MemberInfo } from "../io.ts";
import type { ClusterMembers, MembershipChange } from "./cluster_members.ts";
import { isLearnerBehind, votersOf } from "./membership_rules.ts";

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
export function refusalBySilence(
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

function isBehind(id: MemberId, { matchOf, lastIndex }: MembershipSituation): boolean {
  return isLearnerBehind({ match: matchOf(id), lastIndex });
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
