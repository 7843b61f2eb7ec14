// Classifies events: which ones are notable.

import type { Role } from "#core/member/raft/types.ts";
import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";

/** Bookkeeping that is not listed as a cause. */
const SKIPPED_KINDS: ReadonlySet<string> = new Set([
  "writeIssued",
  "promised",
  "progress",
  "electionTimer",
  "responded",
  "readConfirmed",
  "probe",
  "config",
]);

export function isSignificant(one: ClusterEvent): boolean {
  return !SKIPPED_KINDS.has(one.event.kind) && !isClockEvent(one);
}

/** Where a step with Shift stops. */
export function isInteresting({ event }: ClusterEvent): boolean {
  switch (event.kind) {
    case "role":
      return CAMPAIGN_ROLES.includes(event.role);
    case "requested":
      return true;
    case "snapshot":
      return event.what !== "sent";
    case "operator":
      return FAULT_VERBS.includes(event.verb);
    default:
      return false;
  }
}

/** What is listed among the causes of a violation. */
export function isDecisive(one: ClusterEvent): boolean {
  const { event } = one;
  return isInteresting(one) || event.kind === "committed" ||
    (event.kind === "voteCast" && event.granted && !event.pre);
}

const CAMPAIGN_ROLES: readonly Role[] = ["preCandidate", "candidate", "leader"];

/** The last five occur only in attached clusters. */
const FAULT_VERBS = [
  "crash",
  "restart",
  "cut",
  "cut one way",
  "partition",
  "heal",
  "handedOver",
  "silent",
  "back",
  "added",
  "removed",
];
