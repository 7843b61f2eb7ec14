// Summarizes a cluster's leader and quorum as data, which the language files turn into sentences.

import type { Term } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame.ts";
import { answersTo, failureMarginOf, isWhole, quorumIn, type QuorumLoss } from "#core/cluster/quorum.ts";
import {
  isStale,
  isUp,
  nextToTimeOut,
  outsiders,
  splitLeaders,
  workingLeader,
} from "#core/cluster/reading.ts";

/** The state of the cluster, for the less prominent line under the caption. */
export type Situation =
  | { readonly kind: "leads"; readonly name: string; readonly term: Term; readonly size: number }
  | {
    readonly kind: "stale";
    readonly name: string;
    readonly term: Term;
    /**
     * How many voters can respond to this leader. Null if it reaches a quorum but a higher term has
     * superseded it.
     */
    readonly answers: number | null;
    readonly peers: number;
  }
  /** Two leaders use different configurations, and each has a majority in its own. */
  | { readonly kind: "twoMajorities"; readonly names: readonly string[] }
  /** The same after a forced restart. */
  | { readonly kind: "splitBrain"; readonly names: readonly string[] }
  | { readonly kind: "waiting"; readonly next: string }
  | { readonly kind: "campaign" }
  | { readonly kind: "splitVote"; readonly names: readonly string[]; readonly term: Term }
  /** After a forced restart, while members of the old cluster are running. */
  | { readonly kind: "outsiders"; readonly names: readonly string[] }
  | { readonly kind: "noQuorum"; readonly needed: number; readonly size: number }
  /** Under joint consensus. */
  | { readonly kind: "noJointQuorum" }
  | { readonly kind: "starting" };

export function situationOf(frame: ClusterFrame): Situation {
  const { members } = frame;
  const { lostBecause, needed, voterCount, isJoint } = quorumIn(frame);
  if (lostBecause === "starting") return { kind: "starting" };
  if (lostBecause !== null && isJoint) return { kind: "noJointQuorum" };
  if (frame.plan.broken === "oneChangeAtATime" && frame.plan.literal !== undefined) {
    const able = members.filter((one) => one.view?.role === "leader" && answersTo(frame, one).enough);
    const lists = new Set(able.map(({ view }) => view!.config.voters.join()));
    if (lists.size > 1) return { kind: "twoMajorities", names: able.map(({ name }) => name) };
  }
  const split = splitLeaders(frame);
  if (split.length > 0) return { kind: "splitBrain", names: split.map(({ name }) => name) };
  const outside = outsiders(frame).filter(isUp);
  if (outside.length > 0) return { kind: "outsiders", names: outside.map(({ name }) => name) };
  const stale = members.find((member) => isStale(frame, member));
  if (stale?.view) {
    const { count, peerCount, enough } = answersTo(frame, stale);
    return {
      kind: "stale",
      name: stale.name,
      term: stale.view.term,
      answers: enough ? null : count,
      peers: peerCount,
    };
  }
  if (lostBecause !== null) return { kind: "noQuorum", needed, size: voterCount };
  const leader = workingLeader(frame);
  if (leader?.view) return { kind: "leads", name: leader.name, term: leader.view.term, size: members.length };
  const next = nextToTimeOut(frame);
  if (next !== null) return { kind: "waiting", next: next.member.name };
  return splitVoteIn(frame, needed) ?? { kind: "campaign" };
}

/** Several candidates in the newest term, none of which can still get a quorum from the running voters. */
function splitVoteIn(frame: ClusterFrame, needed: number): Situation | null {
  const voters = frame.members.filter((member) => isUp(member) && member.view!.role !== "learner");
  const term = Math.max(...voters.map(({ view }) => view!.term));
  const candidates = voters.filter(({ view }) => view!.role === "candidate" && view!.term === term);
  const canWin = candidates.some(({ id }) =>
    voters.filter(({ view }) => view!.term < term || (view!.votedFor ?? id) === id).length >= needed
  );
  return candidates.length < 2 || canWin
    ? null
    : { kind: "splitVote", names: candidates.map(({ name }) => name), term };
}

/** The state of the quorum, for the top bar. */
export interface QuorumFact {
  readonly needed: number;
  readonly isJoint: boolean;
  /** Number of voters. */
  readonly size: number;
  /** The voters that form the quorum, in member order; empty when it is lost. */
  readonly holders: readonly string[];
  readonly lostBecause: QuorumLoss | null;
  /** All voters run, and each pair of them exchanges messages. */
  readonly whole: boolean;
  /** How many of the running voters can fail, whichever they are, while the others still have a quorum. */
  readonly spare: number;
  /** The voters that are single points of failure. Empty if all of them are. */
  readonly vital: readonly string[];
  /** Number of voters that run. */
  readonly upCount: number;
  readonly led: boolean;
}

export function quorumFact(frame: ClusterFrame): QuorumFact {
  const { needed, isJoint, voterCount, upCount, holders, lostBecause } = quorumIn(frame);
  const { count, vital } = failureMarginOf(frame);
  const namesOf = (places: readonly number[]) => places.map((place) => frame.members[place]!.name);
  return {
    needed,
    isJoint,
    size: voterCount,
    holders: namesOf(holders),
    lostBecause,
    whole: isWhole(frame),
    spare: count,
    vital: vital.length < holders.length ? namesOf(vital) : [],
    upCount,
    led: workingLeader(frame) !== null,
  };
}
