// The known state of a cluster at one moment, with reachability, quorum and leadership. Frames, the account, the
// timeline, lessons, questions and the live view each fill this type, so they cannot disagree on the rules.
//
// Connected is not enough: a leader needs responses from a majority of the voters itself, since no member forwards
// votes or acknowledgements.
//
//   A ─── B ─── C        5 voters: only B, C and D can lead, each with 3 voters
//         D ─── C        in direct contact, itself included.
//         D ─── E

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import { quorumVotes, type Voters } from "../../member/raft/quorum.ts";
import { brokenRuleOf } from "../broken_rules.ts";
import { isCut, type LinkCut, type LinkFault } from "../network/links.ts";
import type { ClusterTiming } from "../timing.ts";
import { type ClusterPlan, TIMING } from "../plan.ts";

/** An unknown fact is left out, and never counts against a quorum. */
export interface ClusterFacts {
  /** A voter that is missing here has never started. */
  readonly members: readonly MemberFacts[];
  /** The newest configuration. */
  readonly config?: Voters | undefined;
  readonly cuts: readonly LinkCut[];
  readonly troubles?: readonly LinkFault[] | undefined;
  readonly timing?: ClusterTiming | undefined;
  readonly tickMs?: number;
  /** True without PreVote and CheckQuorum: any candidate deposes a leader, and nothing else does. */
  readonly isTextbook?: boolean;
  /** The paper's rules: a leader keeps leading until it commits the configuration that removes it. */
  readonly leadsWithoutVote?: boolean;
  /** How many voters make a quorum. Default: a majority. */
  readonly quorumOf?: ((voterCount: number) => number) | undefined;
}

export interface MemberFacts {
  readonly id: MemberId;
  /** It runs, and is not paused. */
  readonly isUp: boolean;
  /** It considers itself the leader of `term`. */
  readonly leads?: boolean;
  readonly term?: Term | undefined;
  /** Its own configuration, which decides how many votes it needs. Default: the cluster's. */
  readonly config?: Voters | undefined;
  /** The term is null if only a snapshot has the entry. */
  readonly logEnd?: { readonly index: LogIndex; readonly term: Term | null };
  /** It can store neither votes nor entries. */
  readonly hasFullDisk?: boolean | undefined;
  /** Default: the cluster's. */
  readonly tickMs?: number | undefined;
}

/** The facts that a cluster's plan fixes. */
export function plannedFacts({ profile, rules, literal, broken }: ClusterPlan): Partial<ClusterFacts> {
  return {
    tickMs: TIMING[profile].tickMs,
    isTextbook: rules !== "etcd",
    leadsWithoutVote: literal !== undefined,
    ...(broken && { quorumOf: brokenRuleOf(broken)!.without.quorumOf }),
  };
}

/** The voters of both halves of a joint configuration. */
export function votersIn({ voters, votersOutgoing }: Voters): readonly MemberId[] {
  return votersOutgoing.length === 0 ? voters : [...new Set([...votersOutgoing, ...voters])];
}

/** Whether these members have a majority of the voters and, under joint consensus, of the old voters too. */
export function hasMajorities(
  config: Voters,
  members: readonly MemberId[],
  quorumOf?: ClusterFacts["quorumOf"],
): boolean {
  return quorumVotes(config, new Map(members.map((id) => [id, true])), quorumOf) === "won";
}

/** Whether a message can pass. A link that loses everything is as good as cut. */
export function isOpen(
  { cuts, troubles = [] }: Pick<ClusterFacts, "cuts" | "troubles">,
  from: MemberId,
  to: MemberId,
): boolean {
  return !isCut(cuts, from, to) &&
    !troubles.some((link) => link.from === from && link.to === to && link.lossPerMille >= 1000);
}

/** Whether messages can pass in both directions. */
export function areLinked(links: Pick<ClusterFacts, "cuts" | "troubles">, a: MemberId, b: MemberId): boolean {
  return isOpen(links, a, b) && isOpen(links, b, a);
}

export function memberIn({ members }: ClusterFacts, id: MemberId): MemberFacts | undefined {
  return members.find((member) => member.id === id);
}

/** The running members that exchange messages with this one, itself included. Empty if it does not run. */
export function contactsOf(facts: ClusterFacts, id: MemberId): readonly MemberFacts[] {
  if (!memberIn(facts, id)?.isUp) return [];
  return facts.members.filter((other) => other.isUp && areLinked(facts, id, other.id));
}

/** Whether these members are a quorum for this one. */
export function isQuorumFor(facts: ClusterFacts, own: MemberFacts, members: readonly MemberFacts[]): boolean {
  const config = own.config ?? facts.config;
  return config === undefined || hasMajorities(config, members.map(({ id }) => id), facts.quorumOf);
}

/** Whether this member runs, and exchanges messages with a quorum. */
export function reachesQuorum(facts: ClusterFacts, id: MemberId): boolean {
  const own = memberIn(facts, id);
  return own?.isUp === true && isQuorumFor(facts, own, contactsOf(facts, id));
}

export function hasVote(facts: ClusterFacts, own: MemberFacts, id = own.id): boolean {
  const config = own.config ?? facts.config;
  return config === undefined || votersIn(config).includes(id);
}

/** The voters that could store this member's entries, itself included. Empty if it cannot lead. */
export function usableVoters(facts: ClusterFacts, own: MemberFacts): readonly MemberFacts[] {
  const takesPart = hasVote(facts, own) || (own.leads && facts.leadsWithoutVote);
  if (!takesPart || own.hasFullDisk) return [];
  return contactsOf(facts, own.id).filter(({ id, hasFullDisk }) => !hasFullDisk && hasVote(facts, own, id));
}

/** Whether this member leads, and a quorum would store its entries: none of them is in a later term. */
export function canCommit(facts: ClusterFacts, id: MemberId): boolean {
  const own = memberIn(facts, id);
  if (!own?.leads) return false;
  const following = usableVoters(facts, own).filter(({ term = 0 }) => term <= (own.term ?? Infinity));
  return following.length > 0 && isQuorumFor(facts, own, following);
}

/** The running leaders, the newest term first. */
export function leadersIn({ members }: ClusterFacts): readonly MemberFacts[] {
  return members.filter(({ isUp, leads }) => isUp && leads).sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
}

/** The leader that can commit; null when there is none. */
export function workingLeaderIn(facts: ClusterFacts): MemberFacts | null {
  return leadersIn(facts).find(({ id }) => canCommit(facts, id)) ?? null;
}
