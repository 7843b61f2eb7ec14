// Tells a person at a member's terminal, in names, how the leader, the members and the quorum have changed.

import { type MemberId, shortId } from "../base/ids.ts";
import { singleLine } from "../base/plain_text.ts";
import { type Reason, verbatim } from "../base/reason.ts";
import type { MemberInfo } from "../member/io.ts";
import { majorityOf } from "../member/raft/quorum.ts";
import type { KeyName } from "../member/view/client_report.ts";
import { nameText } from "../member/view/key_name.ts";
import type { Lag } from "./catch_up.ts";
import type { HandOver } from "./hand_over.ts";
import { TELL } from "./story_sentences.ts";

/** The cluster as one member sees it. */
export interface ClusterState {
  readonly self: MemberId;
  readonly leader: MemberId | null;
  readonly term: number;
  readonly members: readonly MemberInfo[];
  readonly unreachable: readonly MemberId[];
  /** Reachable, but not caught up. */
  readonly lagging: readonly Lag<MemberId>[];
  /** The last one that this member has heard of. */
  readonly handOver?: HandOver | null;
  /** The leases that its clients renew through it, and their watches. */
  readonly dependents?: { readonly leaseCount: number; readonly watchCount: number } | undefined;
}

/** @param before null for the first lines after a start. */
export function storyLines(before: ClusterState | null, now: ClusterState): Reason[] {
  const voters = votersIn(now);
  const opening = voters.length === 1
    ? TELL.onlyVoter(toldNames(voters))
    : TELL.followedBy(TELL.voters(toldNames(voters)), quorumOf(now));
  const lines = before === null ? [...progressLines(now), opening] : memberLines(before, now);
  if (before?.leader === now.leader) return lines;
  if (now.leader === null) return [...lines, TELL.leaderless(), ...dependentLines(now)];
  const name = nameAmong(now.members, now.leader), { handOver } = now;
  const isHandedOver = before !== null && handOver?.to === now.leader && handOver.term === now.term;
  return [
    ...(isHandedOver ? [TELL.handedOver(nameAmong(now.members, handOver.from), name)] : []),
    ...lines,
    (now.leader === now.self ? TELL.leadsHere : TELL.leads)(name, now.term),
  ];
}

function dependentLines({ dependents }: ClusterState): Reason[] {
  const { leaseCount = 0, watchCount = 0 } = dependents ?? {};
  return leaseCount + watchCount > 0 ? [TELL.dependents(leaseCount, watchCount)] : [];
}

/** @param names of some of the leases' keys. */
export function expiryLine(count: number, names: readonly KeyName[]): Reason {
  const shown = names.map((name) => `"${nameText(name)}"`);
  return TELL.leasesExpired(count, shown.length === 0 ? "" : toldList(shown, "and"), count - shown.length);
}

export function progressLines({ members, lagging }: Pick<ClusterState, "members" | "lagging">): Reason[] {
  return lagging.map((lag) => TELL.isBehind(nameAmong(members, lag.member), catchingUp(lag)));
}

export function catchingUp({ applied, committed }: Lag<unknown>): Reason {
  return TELL.catchingUp(applied ?? -1, committed);
}

function lagOf({ lagging }: ClusterState, id: MemberId): Lag<MemberId> | undefined {
  return lagging.find(({ member }) => member === id);
}

function memberLines(before: ClusterState, now: ClusterState): Reason[] {
  const ofLearners: Reason[] = [], ofVoters: Reason[] = [];
  const tell = ({ isLearner }: MemberInfo, line: Reason) => (isLearner ? ofLearners : ofVoters).push(line);
  for (const member of before.members) {
    if (!now.members.some(({ id }) => id === member.id)) tell(member, TELL.wasRemoved(toldName(member)));
  }
  for (const member of now.members) {
    const earlier = before.members.find(({ id }) => id === member.id);
    const isDown = now.unreachable.includes(member.id);
    const name = toldName(member), lag = lagOf(now, member.id);
    const remark = lag ? catchingUp(lag) : "";
    if (member.name === "") {
      if (earlier === undefined) {
        tell(member, (member.isLearner ? TELL.addedAsLearner : TELL.addedUnstarted)(name));
      }
    } else if (!earlier?.name || earlier.isLearner !== member.isLearner) {
      tell(member, member.isLearner ? TELL.isLearner(name) : TELL.joined(name, remark));
    } else if (isDown !== before.unreachable.includes(member.id)) {
      tell(member, isDown ? TELL.isUnreachable(name) : TELL.isBack(name, remark));
    } else if (Boolean(lag) !== Boolean(lagOf(before, member.id))) {
      tell(member, lag ? TELL.isBehind(name, remark) : TELL.caughtUp(name));
    }
  }
  if (ofVoters.length === 0) return ofLearners;
  return [...ofLearners, [...ofVoters, quorumOf(now)].reduce((first, next) => TELL.followedBy(first, next))];
}

function quorumOf(state: ClusterState): Reason {
  const voters = votersIn(state), needed = majorityOf(voters.length);
  const upCount = voters.filter(({ id, name }) => name !== "" && !state.unreachable.includes(id)).length;
  const quorum = TELL.quorum(needed, voters.length), spare = upCount - needed;
  if (spare < 0) return TELL.tooFewUp(quorum, upCount);
  const readyCount = upCount - voters.filter(({ id }) => lagOf(state, id)).length;
  if (readyCount < needed) return TELL.tooFewReady(quorum, needed);
  if (readyCount < upCount) return TELL.someBehind(quorum, readyCount, readyCount - needed);
  if (upCount < voters.length) return TELL.someDown(quorum, upCount, spare);
  const tolerated = TELL.allUp(quorum, spare);
  if (voters.length % 2 === 1) return tolerated;
  return TELL.followedBy(tolerated, voters.length === 2 ? TELL.addThird() : TELL.noGain(voters.length - 1));
}

function votersIn({ members }: ClusterState): MemberInfo[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** A member has no name until it has started. */
function toldName({ name, id }: MemberInfo): Reason {
  return name === "" ? TELL.unnamed(shortId(id)) : verbatim(shownName(name));
}

export function toldNames(members: readonly MemberInfo[]): Reason {
  return toldList(members.map(toldName).sort((a, b) => a.text < b.text ? -1 : 1), "and");
}

/** "a, b and c" */
export function toldList(words: readonly (string | Reason)[], last: "and" | "or"): Reason {
  const [first = verbatim(""), ...rest] = words.map((word) =>
    typeof word === "string" ? verbatim(word) : word
  );
  const end = last === "and" ? TELL.listAnd : TELL.listOr;
  return rest.reduce((list, word, at) => (at === rest.length - 1 ? end : TELL.listComma)(list, word), first);
}

export function nameOf(member: MemberInfo): string {
  return toldName(member).text;
}

export function nameAmong(members: readonly MemberInfo[], id: MemberId): Reason {
  const member = members.find((one) => one.id === id);
  return member === undefined ? verbatim(shortId(id)) : toldName(member);
}

/** Quotes a name with spaces or line breaks, which could pass for a command. */
export function shownName(name: string): string {
  return /\s/.test(name) ? singleLine(JSON.stringify(name)) : name;
}
