// The facts of a frame, and its quorum as the page shows it.

import type { MemberId } from "../../base/ids.ts";
import type { MemberView } from "../../member/view/view.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import {
  canCommit,
  contactsOf,
  hasVote,
  isQuorumFor,
  memberIn,
  plannedFacts,
  reachesQuorum,
  usableVoters,
  votersIn,
} from "../facts/cluster_facts.ts";
import { bestLeaderIn, hasVotes } from "../facts/outlook.ts";
import { newestConfig, type ViewedFacts, viewedFacts } from "../facts/viewed_facts.ts";
import type { ClusterFrame, HostedMember } from "./frame.ts";

/** Why no member can lead: the first reason that applies. */
export type QuorumLoss =
  /** Some members are still starting. With them, there are enough voters. */
  | "starting"
  /** Too few voters are running. */
  | "stopped"
  /**
   * Enough voters are running, but too many of them have full disks and can store neither votes nor entries.
   */
  | "fullDisks"
  /** No member exchanges messages with enough voters. */
  | "links"
  /** The well-connected members have outdated logs, so they cannot win an election. (Paper §5.4.1) */
  | "logs"
  /**
   * Without CheckQuorum, a leader that gets no responses keeps its role, and its heartbeats prevent an
   * election.
   */
  | "heartbeats";

export interface Quorum {
  /** Voters of the newest configuration that a member has applied. */
  readonly voterCount: number;
  /** The quorum size. Under joint consensus, any set of this many voters is a quorum. */
  readonly needed: number;
  /** Joint consensus: a majority of the old voters is needed, and one of the new. */
  readonly isJoint: boolean;
  /** Running voters. */
  readonly upCount: number;
  /**
   * Member indexes of the leader (or an electable member) and the voters that it reaches; empty without a
   * quorum.
   */
  readonly holders: readonly number[];
  /** Member index of the leader that can commit, or null. */
  readonly leader: number | null;
  readonly lostBecause: QuorumLoss | null;
}

export function factsOf(frame: ClusterFrame): ViewedFacts {
  const { members, cuts, troubles, timing, plan } = frame;
  return viewedFacts(members, { cuts, troubles, timing, ...plannedFacts(plan) });
}

export function votersOf(frame: Pick<ClusterFrame, "members">): readonly MemberId[] {
  return votersIn(newestConfig(frame.members));
}

/** One list of voters, or the old and the new one of a joint configuration. */
export function listsOf(
  { config }: { readonly config: Pick<MemberView["config"], "voters" | "votersOutgoing"> },
): readonly (readonly MemberId[])[] {
  return config.votersOutgoing.length > 0 ? [config.votersOutgoing, config.voters] : [config.voters];
}

/**
 * Whether the member's vote counts. Learners, removed members and members that are not added yet have no
 * vote.
 */
export function isVoter(frame: Pick<ClusterFrame, "members">, member: Pick<HostedMember, "id">): boolean {
  return votersOf(frame).includes(member.id);
}

/** Cached per frame, because most parts of the page ask. */
const quorums = new WeakMap<ClusterFrame, Quorum>();

export function quorumIn(frame: ClusterFrame): Quorum {
  const quorum = quorums.get(frame) ?? computeQuorum(frame);
  quorums.set(frame, quorum);
  return quorum;
}

function computeQuorum(frame: ClusterFrame): Quorum {
  const facts = factsOf(frame);
  const [voters, lists] = [votersIn(facts.config), listsOf(facts)];
  const { quorumOf = majorityOf } = facts;
  const needed = voters.length - Math.min(...lists.map(({ length }) => length - quorumOf(length)));
  const running = facts.members.filter(({ isUp }) => isUp);
  const up = running.filter(({ id }) => voters.includes(id));
  const best = bestLeaderIn(facts);
  return {
    voterCount: voters.length,
    needed,
    isJoint: lists.length > 1,
    upCount: up.length,
    holders: best === null ? [] : usableVoters(facts, best).map((one) => facts.members.indexOf(one)),
    leader: best !== null && canCommit(facts, best.id) ? facts.members.indexOf(best) : null,
    lostBecause: best === null ? lossOf() : null,
  };

  function lossOf(): QuorumLoss {
    const startingCount = frame.members.filter((one) => voters.includes(one.id) && isStarting(one)).length;
    if (up.length < needed) return up.length + startingCount >= needed ? "starting" : "stopped";
    if (up.filter(({ hasFullDisk }) => !hasFullDisk).length < needed) return "fullDisks";
    if (!running.some((one) => isQuorumFor(facts, one, usableVoters(facts, one)))) return "links";
    return running.some((one) => hasVotes(facts, one)) ? "heartbeats" : "logs";
  }
}

/** Whether all voters run and each exchanges messages with all others. */
export function isWhole(frame: ClusterFrame): boolean {
  const facts = factsOf(frame), voters = votersIn(facts.config);
  return voters.every((id) =>
    contactsOf(facts, id).filter((other) => hasVote(facts, memberIn(facts, id)!, other.id)).length ===
    voters.length
  );
}

/**
 * Number of other voters, and how many of them can respond to this leader: they run, and messages pass in
 * both directions.
 */
export interface Answers {
  readonly count: number;
  readonly peerCount: number;
  /** Together with itself, the leader has a majority. */
  readonly enough: boolean;
}

export function answersTo(frame: ClusterFrame, { id }: HostedMember): Answers {
  const facts = factsOf(frame), own = memberIn(facts, id);
  if (!own?.isUp) return { count: 0, peerCount: votersIn(facts.config).length, enough: false };
  const peers = votersIn(own.config ?? facts.config).filter((voter) => voter !== id);
  const count = contactsOf(facts, id).filter((one) => peers.includes(one.id)).length;
  return { count, peerCount: peers.length, enough: reachesQuorum(facts, id) };
}

/** Its process runs or is about to start, and it has reported no view yet. */
function isStarting(member: HostedMember): boolean {
  return member.state === "starting" || (member.state === "running" && member.view === null);
}
