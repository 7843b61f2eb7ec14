// Says why a member's cluster does not work: the state, the cause and the next step. Where the evidence fits two
// causes, it names both. It never advises deleting data.

import type { MemberInfo } from "../../member/io.ts";
import { answersFor, type Evidence, type Finding, hasServed, nameOrId, notice } from "./evidence.ts";
import { countVoters, hasMajority, startAdvice, type Voter } from "./majority.ts";
import { otherClusters, overriddenFlags } from "./other_cluster.ts";
import { ownUrlFinding } from "./own_url.ts";
import { peerFinding } from "./peer_answers.ts";
import { SAY } from "./sentences.ts";

/** The state comes first, then its causes. Empty if nothing is wrong. */
export function diagnose(evidence: Evidence): readonly Finding[] {
  const { id, stored, flags } = evidence;
  const members = stored.members.toSorted((a, b) => nameOrId(a) < nameOrId(b) ? -1 : 1);
  const isUp = (member: MemberInfo) => member.id === id || answersFor(stored.clusterId, member, evidence);
  const voters = members.filter(({ isLearner }) => !isLearner).map((member): Voter => ({
    name: member.id === id ? flags.name : nameOrId(member),
    state: isUp(member) ? "up" : isStopped(member, evidence) ? "stopped" : "unreachable",
  }));
  // A member's own mistake also explains what it sees of the others.
  const own = overriddenFlags(evidence) ?? ownUrlFinding(evidence);
  const causes = own !== null ? [own] : [
    ...otherClusters(evidence, hasMajority(voters)),
    ...members.filter((member) => !isUp(member)).flatMap((member) =>
      peerFinding(member, evidence.answers, {
        name: flags.name,
        cluster: !members.some(hasServed)
          ? "new"
          : evidence.leader === "known" && hasMajority(voters)
          ? "working"
          : "stalled",
      }) ?? []
    ),
  ];
  const state = stateOf(evidence, voters, causes.some(({ isMistake }) => isMistake));
  return state === null ? causes : [state, ...causes];
}

function isStopped({ peerUrls }: MemberInfo, { answers }: Evidence): boolean {
  return peerUrls.every((url) => answers.get(url)?.kind === "refused");
}

function stateOf(
  { flags: { name, dataDir }, leader, stored, id }: Evidence,
  voters: readonly Voter[],
  hasMistake: boolean,
): Finding | null {
  if (voters.length === 0) return leader === "known" ? null : notice("noMembership", SAY.noMembership(name));
  if (hasMajority(voters)) {
    return leader === "overdue" && !hasMistake ? notice("noLeader", SAY.noLeader(name)) : null;
  }
  // A follower that reaches only the leader still works. A learner keeps its last leader for ever.
  const isLoneLearner = stored.members.some((member) => member.id === id && member.isLearner) &&
    voters.every(({ state }) => state !== "up");
  if (leader === "known" && !isLoneLearner) return null;
  const count = countVoters(voters), advice = hasMistake ? [] : startAdvice(voters);
  return leader === "awaited"
    ? notice("waiting", SAY.waiting(name, count), ...advice)
    : notice("majorityLost", SAY.majorityLost(name, count), ...advice, SAY.keepLastCopy(dataDir));
}
