// The causes of etcd's "cluster ID mismatch". The ID is a hash of the token and the peer URLs at a member's first
// start. It is stored then, so correcting the flags afterwards is never enough.

import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import type { ClusterAnswer } from "../first_start.ts";
import { listedMembers } from "../initial_cluster.ts";
import {
  answersFor,
  type Evidence,
  type Finding,
  hasServed,
  listOf,
  mistake,
  nameOrId,
  urlsOf,
} from "./evidence.ts";
import { joined, SAY } from "./sentences.ts";

/**
 * Finds a restart whose flags describe another cluster than its data does. Flags that are merely out of date,
 * because the membership has changed since, are no mistake.
 */
export function overriddenFlags(evidence: Evidence): Finding | null {
  const { flags, stored, answers, isRestart, leader } = evidence, { name, dataDir } = flags;
  const listed = isRestart && flags.initialFlagsGiven.includes("initial-cluster")
    ? listedMembers(flags)
    : null;
  if (listed === null || listed.clusterId === stored.clusterId || stored.members.length === 0) return null;
  const [wanted, kept] = [urlsOf(listed.members), urlsOf(stored.members)];
  const added = wanted.filter((url) => !kept.includes(url)), differs = wanted.join() !== kept.join();
  const isNew = flags.initialClusterState === "new";
  const isConfirmed = wanted.some((url) => {
    const answer = answers.get(url);
    if (answer?.kind !== "member" || answer.clusterId === stored.clusterId) return false;
    // Of two sides with the same flags, the one that has a majority of them is not to blame.
    return (differs || leader !== "known") && (answer.clusterId === listed.clusterId ||
      (!isNew && ownEntry(answer, evidence)?.name === ""));
  });
  // With the same names, only the URLs have changed, which own_url.ts covers.
  const namesOthers = listed.members.some((one) =>
    !stored.members.some((member) => member.name === one.name) && added.includes(one.peerUrls[0]!)
  );
  // The data of a member that has joined lists the others too.
  const isEvident = (isNew || stored.members.length === 1) &&
    (stored.members.some(hasServed) ? namesOthers && !stored.hasRemovals : differs);
  if (!isConfirmed && !isEvident) return null;
  return mistake(
    "storedData",
    differs ? SAY.storedList(name, dataDir, listOf(stored.members)) : SAY.storedId(name, dataDir),
    SAY.useFlags(dataDir),
    ...(namesOthers && leader === "known" ? [SAY.growInstead()] : []),
  );
}

/** One finding for each other cluster that this member has dialled, or that has dialled it. */
export function otherClusters(evidence: Evidence, hasMajority: boolean): Finding[] {
  const { stored, answers, callers, flags: { name, dataDir } } = evidence;
  const others = stored.members.filter(({ id }) => id !== evidence.id), known = urlsOf(others);
  const clusters = new Map(known.flatMap((url) => {
    const answer = answers.get(url);
    return answer?.kind === "member" && answer.clusterId !== stored.clusterId
      ? [[answer.clusterId, answer] as const]
      : [];
  }));
  const findings = [...clusters.values()].map((theirs) => {
    const peers = others.filter((member) => answersFor(theirs.clusterId, member, evidence));
    return wrongState(evidence, theirs, peers) ?? mismatch(evidence, { theirs, peers, hasMajority });
  });
  const unknown = callers.filter(({ clusterId, peerUrl }) =>
    !clusters.has(clusterId) && !known.includes(peerUrl)
  );
  if (unknown.length === 0) return findings;
  const urls = joined(unknown.map(({ peerUrl }) => peerUrl).sort(), "and");
  return [
    ...findings,
    mistake(
      "unknownCaller",
      SAY.unknownCaller(name, urls, listOf(stored.members)),
      SAY.eitherJoins(name, dataDir),
    ),
  ];
}

/** A member that was added has no name in the list until it joins. If it has a cluster of its own, it founded one. */
function wrongState(evidence: Evidence, theirs: ClusterAnswer, peers: readonly MemberInfo[]): Finding | null {
  const { name, dataDir } = evidence.flags, added = peers.find((peer) => peer.name === "");
  if (ownEntry(theirs, evidence)?.name === "") {
    return mistake("newInsteadOfExisting", SAY.foundedOwn(name), SAY.restartAsExisting(name, dataDir));
  }
  if (added === undefined) return null;
  const who = nameOrId(theirs.members.find((member) => sharesUrl(member, added.peerUrls)) ?? added);
  return mistake("newInsteadOfExisting", SAY.foundedOwn(who), SAY.restartAsExisting(who, SAY.itsDataDir()));
}

interface Sides {
  readonly theirs: ClusterAnswer;
  /** The members of our list that have answered for their cluster. */
  readonly peers: readonly MemberInfo[];
  readonly hasMajority: boolean;
}

function mismatch(evidence: Evidence, sides: Sides): Finding {
  const { flags: { name }, stored } = evidence, { theirs, peers } = sides;
  const names = joined(peers.map(nameOrId).sort(), "and");
  const isSameList = urlsOf(stored.members).join() === urlsOf(theirs.members).join();
  return mistake(
    isSameList ? "otherToken" : "otherList",
    SAY.otherCluster(name, names),
    isSameList ? SAY.otherToken() : SAY.otherList(listOf(stored.members), listOf(theirs.members)),
    ...mismatchAdvice(
      evidence,
      sides,
      isSameList ? "--initial-cluster-token" : SAY.and("--initial-cluster", "--initial-cluster-token"),
    ),
  );
}

/** The side without a working cluster has to change, so that both sides give the same advice. */
function mismatchAdvice(
  evidence: Evidence,
  { theirs, peers, hasMajority }: Sides,
  flag: string | Reason,
): Reason[] {
  const { flags: { name, dataDir, advertisePeerUrls }, stored } = evidence;
  if (hasMajority) {
    return peers.map((peer) =>
      hasServed(peer)
        ? SAY.findOwnData(nameOrId(peer))
        : SAY.copyFlags(nameOrId(peer), SAY.itsDataDir(), flag, name)
    );
  }
  const model = peers.map(nameOrId).sort()[0]!, entry = ownEntry(theirs, evidence);
  const works = peers.length >= majorityOf(theirs.members.filter(({ isLearner }) => !isLearner).length) ||
    (theirs.members.some(hasServed) && !stored.members.some(hasServed));
  if (!works) return [SAY.agreeOn(flag)];
  if (entry === undefined) {
    return [SAY.notListed(name, advertisePeerUrls.join(), dataDir), SAY.orAgreeOn(flag)];
  }
  return [hasServed(entry) ? SAY.findOwnData(name) : SAY.copyFlags(name, dataDir, flag, model)];
}

/** This member's entry in another cluster's list. */
function ownEntry({ members }: ClusterAnswer, { flags }: Evidence): MemberInfo | undefined {
  return members.find((member) => sharesUrl(member, flags.advertisePeerUrls));
}

function sharesUrl({ peerUrls }: MemberInfo, urls: readonly string[]): boolean {
  return peerUrls.some((url) => urls.includes(url));
}
