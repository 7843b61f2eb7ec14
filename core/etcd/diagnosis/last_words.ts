// What a member says when it cannot go on under its ID: it was removed, or has lost a part of its log.

import type { Reason } from "../../base/reason.ts";
import { shellWord } from "../../base/shell_word.ts";
import type { MemberInfo } from "../../member/io.ts";
import { joinCommand } from "../usage_hints.ts";
import {
  type ClusterAnswer,
  type Evidence,
  type Finding,
  hasServed,
  isSame,
  mistake,
  notice,
  type Way,
} from "./evidence.ts";
import { isEmpty } from "./holdings.ts";
import { strangerAt } from "./other_cluster.ts";
import { SAY } from "./sentences.ts";
import { addressUpdate, selfOf, type Stranger, unite } from "./sides.ts";
import { ctl, memberAdd } from "./step_sentences.ts";
import { add, directoryOf, endpointAmong, entryOf, join, recheck } from "./ways.ts";

/** For a member that its peers report as removed. --force-new-cluster also removes members that are ahead. */
export function removal(evidence: Evidence): Finding {
  const self = selfOf(evidence), { id, stored } = evidence, cause = SAY.removed(self.name);
  const peers = peersOf(evidence).filter(({ answer }) => !isListedIn(answer, evidence));
  // If it has applied its own removal, the cluster has committed everything before that.
  const hasApplied = !stored.members.some((member) => member.id === id);
  const endpoint = endpointAmong(stored.members.filter((one) => one.id !== id));
  const joinAgain = evidence.usesShorthand && !/^(?!http:)|,(?!http:)/.test(endpoint)
    ? SAY.joinAgain(SAY.command(`${joinCommand(endpoint, evidence.flags)} --name ${shellWord(self.name)}`))
    : null;
  if (hasApplied || peers.length === 0) {
    const check = hasApplied || isEmpty(self.holdings) ? [] : [SAY.checkKeys(self.name)];
    const again = joinAgain ??
      SAY.addAgain(directoryOf(self), ctl(endpoint, memberAdd(self.name, self.peerUrls)));
    return notice("removed", cause, ...check, again);
  }
  const host = hostAmong(peers, evidence);
  return host === undefined
    ? mistake("removedAhead", cause, SAY.maybeForced(peers[0]!.name), ...choices(evidence, peers))
    : notice(
      "removed",
      cause,
      ...joinAgain ? [joinAgain] : rejoin(evidence, host, join(self, { ...host.answer, ...host })),
    );
}

/**
 * Whether this answer from a peer's URL proves that the asker was removed. It is the only evidence once all
 * its peers have been replaced. The stored membership of a member that has served lists all members added
 * before it, and the membership of any member added later lists it, unless it was removed.
 */
export function showsRemoval(
  answer: ClusterAnswer,
  peer: Pick<MemberInfo, "peerUrls">,
  { id, stored }: Pick<Evidence, "id" | "stored">,
): boolean {
  const successor = entryOf(peer, answer);
  return answer.clusterId === stored.clusterId && successor !== undefined && hasServed(successor) &&
    !stored.members.some((one) => one.id === successor.id) && !isListedIn(answer, { id, stored });
}

/** For a member whose log lacks entries that it has acknowledged to the leader. */
export function lostLog(evidence: Evidence): Finding {
  const self = selfOf(evidence), peers = peersOf(evidence), host = hostAmong(peers, evidence);
  return mistake(
    "lostLog",
    SAY.lostLog(self.name, self.dataDir!),
    SAY.useLatest(),
    ...(host !== undefined
      ? rejoin(evidence, host, add(self, { ...host.answer, ...host }, evidence.id))
      : peers.length > 0
      ? choices(evidence, peers)
      : [SAY.askAgain(self.name)]),
  );
}

function isListedIn({ members }: ClusterAnswer, { id, stored }: Pick<Evidence, "id" | "stored">): boolean {
  const own = stored.members.find((member) => member.id === id);
  return members.some((member) => own === undefined ? member.id === id : isSame(member, own));
}

function peersOf(evidence: Evidence): Stranger[] {
  return evidence.stored.members.flatMap((member) => strangerAt(member, evidence) ?? [])
    .filter(({ answer }) => answer.clusterId === evidence.stored.clusterId);
}

/** A peer that has all of this member's writes. */
function hostAmong(peers: readonly Stranger[], { holdings }: Evidence): Stranger | undefined {
  return peers.find(({ answer }) => isEmpty(holdings) || answer.comparison?.hasOurs);
}

function rejoin({ flags, holdings }: Evidence, host: Stranger, way: Way): (Reason | Way)[] {
  return [
    ...(isEmpty(holdings) ? [] : [SAY.hasAll(host.name, flags.name), recheck(flags.name)]),
    addressUpdate({ members: host.answer.members, parties: [host] })[0] ?? way,
  ];
}

function choices(evidence: Evidence, strangers: readonly Stranger[]): (Reason | Way)[] {
  return unite(evidence, { strangers, hasMajority: false, stops: true });
}
