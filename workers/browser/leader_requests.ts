// Requests for changes that only the leader can make.

import type { ClusterCommand, MembershipChange, OperatorAction } from "#core/cluster/actions/actions.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { nextMember } from "#core/cluster/member_list.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { Failure } from "#core/base/reason.ts";
import { TAB_REASONS } from "./reasons.ts";

export type LeaderChange =
  | Exclude<MembershipChange, { readonly kind: "add" }>
  | Extract<OperatorAction, { readonly kind: "transfer" }>;

export function leaderRequest(change: LeaderChange): ClientRequest {
  switch (change.kind) {
    case "transfer":
      return { kind: "moveLeader", target: change.to };
    case "remove":
      return { kind: "memberRemove", member: change.member };
    case "promote":
      return { kind: "memberPromote", member: change.member };
  }
}

/**
 * The request that adds the next member of a cluster, and the member's name. First the cluster agrees to the
 * change, then the member starts on an empty disk.
 * @param known all members that the cluster ever had.
 * @throws Error with a plain sentence when no name is left.
 */
export function additionTo(
  known: readonly { readonly place: number }[],
  { learner: isLearner, unixSeconds }: { readonly learner: boolean; readonly unixSeconds: number },
): { readonly name: string; readonly request: ClientRequest } {
  const next = nextMember(known);
  if (next === null) {
    throw new Failure(TAB_REASONS.namesUsedUp(MEMBER_COUNT_MAX));
  }
  const { name, peerUrls } = next;
  return { name, request: { kind: "memberAdd", peerUrls, isLearner, unixSeconds } };
}

/** @throws Error with a plain sentence when there is no leader. */
export function requireLeader<T>(leader: T | null): T {
  if (leader === null) throw new Failure(TAB_REASONS.needsLeader());
  return leader;
}

/** Longest delay of a slow disk or network card. */
const DELAY_MS_MAX = 10_000;

/** @throws Error with a plain sentence when the command has a delay that is out of range. */
export function validateDelay(command: ClusterCommand): void {
  if (!("delayMs" in command)) return;
  const { delayMs } = command;
  if (Number.isInteger(delayMs) && delayMs >= 0 && delayMs <= DELAY_MS_MAX) return;
  throw new Failure(TAB_REASONS.noDelay(DELAY_MS_MAX, delayMs));
}
