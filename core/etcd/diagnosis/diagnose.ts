// Says why a member's cluster does not work: the state, the cause and the next step. Where the evidence fits two
// causes, it names both. Following its advice keeps every write that a surviving disk has committed; where that is
// impossible, it says beforehand what will be lost.

import type { MemberInfo } from "../../member/io.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { doubtfulMajority, hasLostData, isBlank } from "./comparison.ts";
import {
  answerOf,
  type Evidence,
  type Finding,
  hasServed,
  isOurs,
  isUnused,
  mistake,
  nameOrId,
  notice,
  ownPeerUrls,
  type PeerAnswer,
  urlsOf,
} from "./evidence.ts";
import { fork } from "./fork.ts";
import { isEmpty } from "./holdings.ts";
import { removal, showsRemoval } from "./last_words.ts";
import { countVoters, hasMajority, startWay, type Voter } from "./majority.ts";
import { otherClusters, otherListed, overriddenFlags } from "./other_cluster.ts";
import { ownUrlFinding } from "./own_url.ts";
import { peerFinding } from "./peer_answers.ts";
import { SAY } from "./sentences.ts";
import { concernsStray } from "./stray.ts";
import { dropForce, ownEndpoint, recoverLater } from "./ways.ts";

/** The state comes first, then its causes. Empty if nothing is wrong. */
export function diagnose(gathered: Evidence): readonly Finding[] {
  const evidence = withoutDoubt(gathered), { id, stored, flags } = evidence;
  if (isRemoved(evidence)) return [{ ...removal(evidence), stops: true }];
  const members = stored.members.toSorted((a, b) => nameOrId(a) < nameOrId(b) ? -1 : 1);
  const isUp = (member: MemberInfo) => {
    const answer = answerOf(member, evidence);
    return member.id === id ||
      (answer !== undefined && isOurs(answer, evidence) && !hasLostData(evidence, member));
  };
  const voters = members.filter(({ isLearner }) => !isLearner).map((member): Voter => ({
    name: member.id === id ? flags.name : nameOrId(member),
    state: isUp(member) ? "up" : isStopped(member, evidence) ? "stopped" : "unreachable",
  }));
  const others = otherClusters(evidence, hasMajority(voters));
  // An address matters only once it is settled which cluster this member belongs to.
  const own = overriddenFlags(evidence, hasMajority(voters)) ??
    (hasWayOut(others) ? null : ownUrlFinding(evidence) ?? ownLoss(evidence));
  const cluster = isUnused(evidence)
    ? "new"
    : evidence.leader === "known" && hasMajority(voters)
    ? "working"
    : "stalled";
  // A member's own mistake also explains what it sees of the others. A guess does not.
  const causes = own?.isMistake ? [own] : [
    ...others,
    ...members.filter((member) => !isUp(member)).flatMap((member) =>
      hasLostData(evidence, member)
        ? mistake("lostData", SAY.lostData(nameOrId(member)), SAY.findData(nameOrId(member)))
        : peerFinding(member, evidence.answers, {
          name: flags.name,
          cluster,
          endpoint: ownEndpoint(evidence),
          ...overriddenUrl(member, evidence),
        }) ?? []
    ),
    ...(own === null ? [] : [own]),
  ];
  const stop = causes.find(({ stops }) => stops);
  if (stop !== undefined) return [stop];
  const state = stateOf(evidence, voters, causes);
  const lacksMajority = cluster === "stalled" &&
    (state?.kind === "waiting" || state?.kind === "majorityLost");
  return [
    state,
    // "Start n2 or n3" says all that there is to say about members that have run before.
    ...causes.filter(({ kind }) =>
      kind !== "notStarted" || startWay(voters) === null || !members.every(hasServed)
    ),
    lacksMajority ? recovery(evidence, voters, causes) : null,
    causes.some(({ isMistake }) => isMistake) ? null : fork(evidence),
    forceLeftOn(evidence),
    evidence.isFull ? notice("noSpace", SAY.noSpace()) : null,
  ].filter((finding) => finding !== null);
}

/** Whether every peer has shown the same keys as this member, up to the lower revision. */
export function allAgree(evidence: Evidence): boolean {
  return evidence.stored.members.every((member) => {
    const answer = answerOf(member, evidence);
    return member.id === evidence.id ||
      (answer !== undefined && isOurs(answer, evidence) && answer.comparison?.hasSameKeys === true);
  });
}

/** The URLs that a member has to probe, apart from those of its working links. */
export function urlsToProbe(
  evidence: Pick<Evidence, "id" | "flags" | "stored" | "isRestart" | "leader" | "callers">,
  isDialled: boolean,
): string[] {
  const { id, stored: { members }, leader, callers, flags } = evidence, isAlone = members.length === 1;
  // The flags of a working cluster may name machines that it has long given up.
  const usesFlags = leader !== "known" || callers.length > 0 || (isAlone && !evidence.stored.hasRemovals);
  const listed = usesFlags ? urlsOf(otherListed(evidence)?.members ?? []) : [];
  return [
    ...urlsOf(members.filter((member) => member.id !== id || !(isAlone || isDialled))),
    ...listed.filter((url) =>
      !urlsOf(members.filter((member) => member.id !== id)).includes(url) && !ownPeerUrls(flags).includes(url)
    ),
  ];
}

/**
 * A doubtful majority was founded again if it has a leader and nothing left to apply. etcd reports neither, so
 * there the evidence is a leader that keeps its majority without this member.
 */
function withoutDoubt(evidence: Evidence): Evidence {
  const doubtful = evidence.leader === "overdue" ? doubtfulMajority(evidence) : [];
  const reports = doubtful.map(({ holdings }) => holdings?.details);
  const hasLeader = reports.some((details) => details?.hasLeader ?? evidence.hearsLeader);
  if (!hasLeader || reports.some((details) => details && details.applied < details.lastIndex)) {
    return evidence;
  }
  const decided = (answer: PeerAnswer): PeerAnswer =>
    answer.kind === "member" && doubtful.includes(answer)
      ? { ...answer, comparison: { ...answer.comparison!, history: "other" } }
      : answer;
  return {
    ...evidence,
    answers: new Map([...evidence.answers].map(([url, answer]) => [url, decided(answer)])),
  };
}

function isRemoved(evidence: Evidence): boolean {
  return evidence.leader !== "known" && evidence.stored.members.some((member) => {
    const answer = answerOf(member, evidence);
    return answer !== undefined && isOurs(answer, evidence) && showsRemoval(answer, member, evidence);
  });
}

function isStopped({ peerUrls }: MemberInfo, { answers }: Evidence): boolean {
  return peerUrls.every((url) => answers.get(url)?.kind === "refused");
}

/** The other side of `hasLostData`. */
function ownLoss(evidence: Evidence): Finding | null {
  const { id, flags: { name }, stored, holdings, leader } = evidence;
  const isRemembered = stored.members.some((member) => {
    const answer = answerOf(member, evidence);
    return answer !== undefined && isOurs(answer, evidence) && !isEmpty(answer.holdings) &&
      answer.holdings?.details?.hasLeader === false &&
      answer.members.some((one) => one.id === id && hasServed(one));
  });
  return leader !== "known" && isBlank(holdings) && isRemembered
    ? mistake("lostData", SAY.lostData(name), SAY.findData(name))
    : null;
}

function overriddenUrl({ name, peerUrls }: MemberInfo, evidence: Evidence) {
  const url = otherListed(evidence)?.members.find((member) => member.name === name)?.peerUrls[0];
  return url === undefined || peerUrls.includes(url)
    ? {}
    : { ignored: { url, dataDir: evidence.flags.dataDir } };
}

function stateOf(
  { flags: { name }, leader, stored, id }: Evidence,
  voters: readonly Voter[],
  causes: readonly Finding[],
): Finding | null {
  if (voters.length === 0) return leader === "known" ? null : notice("noMembership", SAY.noMembership(name));
  if (hasMajority(voters)) {
    const isExplained = causes.some(({ isMistake }) => isMistake);
    return leader === "overdue" && !isExplained ? notice("noLeader", SAY.noLeader(name)) : null;
  }
  // A follower that reaches only the leader still works. A learner keeps its last leader for ever.
  const isLoneLearner = stored.members.some((member) => member.id === id && member.isLearner) &&
    voters.every(({ state }) => state !== "up");
  if (leader === "known" && !isLoneLearner) return null;
  const count = countVoters(voters), start = hasWayOut(causes) ? null : startWay(voters);
  const advice = start === null ? [] : [start];
  return leader === "awaited" ? notice("waiting", SAY.waiting(name, count), ...advice) : notice(
    "majorityLost",
    SAY.majorityLost(name, count),
    ...advice,
  );
}

/** Whether a mistake has advice of its own for getting a majority. */
function hasWayOut(causes: readonly Finding[]): boolean {
  return causes.some(({ isMistake, ways, kind }) => isMistake && ways.length > 0 && kind !== "storedUrl");
}

/** An ordinary restart also lacks a majority for a while, so this waits, unless too many disks are known to be lost. */
function recovery(evidence: Evidence, voters: readonly Voter[], causes: readonly Finding[]): Finding | null {
  const lostCount =
    evidence.stored.members.filter((one) => !one.isLearner && hasLostData(evidence, one)).length;
  const isHopeless = voters.length - lostCount < majorityOf(voters.length);
  if (hasWayOut(causes) || causes.some(concernsStray) || !(isHopeless || evidence.isStalled)) return null;
  return notice(
    "recovery",
    recoverLater({ ...evidence.stored, holdings: evidence.holdings }),
  );
}

function forceLeftOn({ flags, stored }: Evidence): Finding | null {
  return flags.start.forceNewCluster && stored.members.length > 1
    ? notice("forceLeftOn", dropForce(flags.name))
    : null;
}
