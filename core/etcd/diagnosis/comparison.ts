// Compares two members' data, and decides whether they may exchange Raft messages. A cluster that is founded again
// with the same flags has the same IDs, so Raft alone would merge the two histories.

import type { MemberInfo } from "../../member/io.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import {
  answerOf,
  type ClusterAnswer,
  type Comparison,
  type Evidence,
  hasServed,
  type MemberAnswer,
} from "./evidence.ts";
import { type Holdings, isEmpty, type Matches } from "./holdings.ts";

/** One of the two members. Its holdings are read before its member list. */
export interface Compared extends ClusterAnswer {
  readonly holdings?: Holdings;
  /** Of the other one's marks, in this one's log. */
  readonly matches?: Matches | null;
}

export function compare(
  own: Compared,
  peer: Compared,
  hasSameKeys: boolean | null,
): Comparison {
  const found = [own.matches?.committed, peer.matches?.committed];
  const [ours, theirs] = [entryOf(own, own), entryOf(own, peer)];
  const isForgotten = ours !== undefined && theirs !== undefined && hasServed(ours) && !hasServed(theirs);
  // In one history, revisions only grow with the index, and a member's start is never forgotten.
  const isOther = hasSameKeys === false || found.includes("conflict") ||
    (hasApplied(peer, own) && (lacksStart(peer, own) || peer.holdings!.revision < own.holdings!.revision)) ||
    (hasApplied(own, peer) && own.holdings!.revision < peer.holdings!.revision) ||
    (ours !== undefined && hasServed(ours) && theirs === undefined && leadsAlone(peer)) ||
    isRestoredWithout(own, peer) || isRestoredWithout(peer, own);
  return {
    history: isOther ? "other" : found.includes("same") ? "same" : isForgotten ? "doubtful" : "unknown",
    hasSameKeys,
    hasOurs: contains(peer, own, hasSameKeys),
    isInOurs: contains(own, peer, hasSameKeys),
  };
}

/** Hashing reads the whole store, so it is left out for a peer that gives no cause. */
export function needsHashes(own: Compared, peer: Compared): boolean {
  return peer.clusterId !== own.clusterId || entryOf(own, peer) === undefined ||
    mayBeRestoredAgain(own, peer) || mayBeRestoredAgain(peer, own) ||
    ["other", "doubtful"].includes(compare(own, peer, null).history);
}

type Standing = Pick<Evidence, "id" | "stored" | "holdings" | "answers" | "leader">;

/** Whether to exchange Raft messages with this peer. */
export function admits(evidence: Standing, peer: MemberInfo): boolean {
  const answer = answerOf(peer, evidence);
  if (answer?.clusterId !== evidence.stored.clusterId) return true;
  return answer.comparison?.history !== "other" && !hasLostData(evidence, peer) &&
    !(isDoubtful(answer) && doubtfulMajority(evidence).length > 0);
}

/**
 * A wiped member votes for any log, so with its vote a lagging member could win and overwrite committed entries.
 * Once the others have a leader, it can do no such harm.
 */
export function hasLostData(evidence: Standing, peer: MemberInfo): boolean {
  const answer = answerOf(peer, evidence);
  return evidence.leader !== "known" && !isEmpty(evidence.holdings) && hasServed(peer) &&
    answer?.clusterId === evidence.stored.clusterId && isBlank(answer.holdings);
}

/** It has never had an entry from a leader. */
export function isBlank(holdings: Holdings | undefined): boolean {
  return isEmpty(holdings) && (holdings!.details?.lastTerm ?? Infinity) <= 1;
}

/**
 * The answers of the doubtful voters, if they are a majority. One of them then has this member's start in its
 * log, unless they were founded again. So if they only lag, they catch up without this member.
 */
export function doubtfulMajority(evidence: Standing): MemberAnswer[] {
  const voters = evidence.stored.members.filter(({ isLearner }) => !isLearner);
  const answers = voters.flatMap((voter) => answerOf(voter, evidence) ?? [])
    .filter((answer) => answer.clusterId === evidence.stored.clusterId && isDoubtful(answer));
  return answers.length >= majorityOf(voters.length) ? answers : [];
}

export function isDoubtful({ comparison }: MemberAnswer): boolean {
  return comparison?.history === "doubtful";
}

/** Whether the first has applied at least as many entries as the second. */
function hasApplied({ holdings: one }: Compared, { holdings: other }: Compared): boolean {
  return !!one?.details && !!other?.details && one.details.applied >= other.details.applied;
}

/** Whether the first lists a member as not started, although the second has applied that member's start. */
function lacksStart(one: Compared, other: Compared): boolean {
  const own = entryOf(other, other);
  // Until a joining member has served, its list may be one that it fetched, and so be ahead of its log.
  if (own === undefined || !hasServed(own)) return false;
  const started = new Set(other.members.filter(hasServed).map(({ id }) => id));
  return one.members.some((member) => started.has(member.id) && !hasServed(member));
}

/** Whether the first was restored from a snapshot that the second one's history does not begin with. */
function isRestoredWithout({ holdings: one }: Compared, { holdings: other }: Compared): boolean {
  if (!isJustRestored(one) || !other?.details) return false;
  const { hasFirstEntry, loaded } = other.details;
  return hasFirstEntry || (loaded?.index === one!.details!.applied && loaded.revision !== one!.revision);
}

/** Whether the first was just restored, although the second knows it to have served. Hashes tell from what. */
function mayBeRestoredAgain(one: Compared, other: Compared): boolean {
  const entry = entryOf(one, other);
  return isJustRestored(one.holdings) && entry !== undefined && hasServed(entry);
}

/** It has keys, but has never had an entry from a leader. */
function isJustRestored(holdings: Holdings | undefined): boolean {
  return !!holdings?.details && holdings.details.lastTerm <= 1 && !isEmpty(holdings);
}

/** As after --force-new-cluster. */
function leadsAlone(peer: Compared): boolean {
  return peer.members.length === 1 && entryOf(peer, peer) !== undefined && peer.holdings!.details!.hasLeader;
}

/** The first one's entry in the second one's list. */
function entryOf({ holdings }: Compared, { members }: Compared): MemberInfo | undefined {
  return members.find(({ id }) => id === holdings?.details?.id);
}

function contains(whole: Compared, { holdings: part }: Compared, hasSameKeys: boolean | null): boolean {
  if (isEmpty(part)) return true;
  if (part === undefined || whole.holdings === undefined || hasSameKeys === false) return false;
  if (whole.matches?.hasLastWrite) return true;
  const { revision, details } = whole.holdings;
  return hasSameKeys === true && revision >= part.revision && !part.details?.pendingCount &&
    (details?.authRevision ?? Infinity) >= (part.details?.authRevision ?? 0);
}
