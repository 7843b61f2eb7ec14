// Summarizes an attached cluster as plain data, from which all advice is computed.

import { majorityOf } from "#core/member/raft/quorum.ts";
import {
  countVoters,
  type EndpointReading,
  leadershipOf,
  nodesOf,
  type NodeState,
} from "../connection/attached_nodes.ts";
import { type Endpoint, readEndpoint } from "../connection/endpoints.ts";
import type { MemberMetrics } from "../connection/member_figures.ts";
import type { HexId, ListedMember, Status } from "../connection/responses.ts";

export interface Reading extends EndpointReading {
  readonly figures: MemberMetrics | null;
  /** Different members have answered at this address in turn: it is a load balancer. */
  readonly isBalanced: boolean;
  readonly release?: { readonly flotilla: string | null; readonly isByHand?: boolean } | null;
}

export interface KnownMember extends ListedMember {
  /** Its name, or the beginning of its id while it has none. */
  readonly label: string;
  readonly state: NodeState;
  /** An address at which this member itself has responded. Commands aimed at the member must use it. */
  readonly endpoint: Endpoint | null;
  /** Null while it does not answer at such an address. */
  readonly status: Status | null;
  readonly figures: MemberMetrics | null;
}

export type AnsweringMember = KnownMember & { readonly endpoint: Endpoint; readonly status: Status };
export type AlarmName = "CORRUPT" | "NOSPACE";

export interface Situation {
  readonly members: readonly KnownMember[];
  readonly leader: HexId | null;
  /** The voters that answer and follow the leader, and the leader itself. */
  readonly working: readonly AnsweringMember[];
  /** The other voters: stopped, cut off, not asked or not started. */
  readonly absent: readonly KnownMember[];
  readonly quorum: number;
  readonly alarms: ReadonlySet<AlarmName>;
  /** Every member that has told its version is Flotilla, so etcd and etcdctl may not be installed. */
  readonly isFlotilla: boolean;
  /** A person has started them in terminals, without `cluster start`. */
  readonly isByHand: boolean;
  /** The user that the page has logged in as. */
  readonly user: string | null;
  /** Addresses at which another cluster answers. */
  readonly foreign: readonly Endpoint[];
}

export function situationOf({ listed, readings, foreign, user, hasRunner = false }: {
  readonly listed: readonly ListedMember[];
  /** Only the readings that belong to this cluster. */
  readonly readings: readonly Reading[];
  readonly foreign: readonly Endpoint[];
  readonly user: string | null;
  readonly hasRunner?: boolean;
}): Situation {
  const statuses = readings.flatMap(({ answers, status }) => answers && status !== null ? [status] : []);
  const nodes = nodesOf(listed, readings.filter(({ isBalanced }) => !isBalanced));
  const members = nodes.flatMap(({ id, name, state }): readonly KnownMember[] => {
    const member = listed.find((one) => one.id === id);
    if (member === undefined) return [];
    const reading = ownReading(member, readings);
    const status = reading?.answers ? reading.status : null;
    const figures = status === null ? null : reading!.figures;
    return [{ ...member, label: name, state, endpoint: reading?.endpoint ?? null, status, figures }];
  });
  const leader = leadershipOf(statuses, countVoters(nodes).needed)?.id ?? null;
  const voters = members.filter(({ isLearner }) => !isLearner);
  const working = voters.filter(isAnswering).filter(({ status }) =>
    leader !== null && status.leader === leader
  );
  const releases = readings.flatMap(({ release }) => release ?? []);
  return {
    isByHand: !hasRunner && releases.length > 0 && releases.every(({ isByHand }) => isByHand),
    isFlotilla: releases.length > 0 && releases.every(({ flotilla }) => flotilla !== null),
    members,
    leader,
    working,
    user,
    foreign,
    absent: voters.filter(({ id }) => !working.some((one) => one.id === id)),
    quorum: majorityOf(voters.length),
    alarms: new Set(statuses.flatMap(alarmsOf)),
  };
}

/** Prefers an address that responds, then one that the member advertises. */
function ownReading({ id, clientUrls }: ListedMember, readings: readonly Reading[]): Reading | null {
  const advertised = clientUrls.map(readEndpoint);
  const rank = ({ answers, endpoint }: Reading) =>
    (answers ? 2 : 0) + (advertised.includes(endpoint) ? 1 : 0);
  const own = readings.filter(({ status, isBalanced }) => !isBalanced && status?.header.memberId === id);
  return own.toSorted((a, b) => rank(b) - rank(a))[0] ?? null;
}

export function isAnswering(member: KnownMember): member is AnsweringMember {
  return member.status !== null && member.endpoint !== null;
}

/**
 * Parses errors like "memberID:7923769801598967447 alarm:NOSPACE ". An alarm without a member ID has the same
 * effect.
 */
export function alarmsOf({ errors }: Status): readonly AlarmName[] {
  return (["CORRUPT", "NOSPACE"] as const).filter((name) =>
    errors.some((one) => one.includes(`alarm:${name}`))
  );
}

export function appliedIndex({ status }: AnsweringMember): number {
  return status.applied ?? status.index;
}

export function labelsOf(members: readonly KnownMember[]): readonly string[] {
  return members.map(({ label }) => label);
}
