// Tells a person at a member's terminal, in names, how the leader, the members and the quorum have changed.

import { type MemberId, shortId } from "../base/ids.ts";
import { singleLine } from "../base/plain_text.ts";
import type { MemberInfo } from "../member/io.ts";
import { majorityOf } from "../member/raft/quorum.ts";
import { catchingUpText, type Lag } from "./catch_up.ts";
import type { HandOver } from "./hand_over.ts";

/** A member can check only its own links, but the survivors of a failure must also reach each other. */
const IF_LINKED = "if the rest can reach each other";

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
}

/** @param before null for the first lines after a start. */
export function storyLines(before: ClusterState | null, now: ClusterState): string[] {
  const voters = votersIn(now);
  const opening = voters.length === 1
    ? `${namesOf(voters)} is the only voter in its cluster.`
    : `The voters are ${namesOf(voters)}. ${quorumOf(now)}`;
  const lines = before === null ? [...progressLines(now), opening] : memberLines(before, now);
  if (before?.leader === now.leader) return lines;
  if (now.leader === null) return [...lines, "This member has no leader. Writes wait until one is elected."];
  const name = nameAmong(now.members, now.leader), { handOver } = now;
  const isHandedOver = before !== null && handOver?.to === now.leader && handOver.term === now.term;
  return [
    ...(isHandedOver
      ? [`${nameAmong(now.members, handOver.from)} handed over the leadership to ${name}.`]
      : []),
    ...lines,
    `${name}${now.leader === now.self ? " (this member)" : ""} is the leader in term ${now.term}.`,
  ];
}

export function progressLines({ members, lagging }: Pick<ClusterState, "members" | "lagging">): string[] {
  return lagging.map((lag) => `${nameAmong(members, lag.member)} is ${catchingUpText(lag)}.`);
}

function lagOf({ lagging }: ClusterState, id: MemberId): Lag<MemberId> | undefined {
  return lagging.find(({ member }) => member === id);
}

function memberLines(before: ClusterState, now: ClusterState): string[] {
  const ofLearners: string[] = [], ofVoters: string[] = [];
  const tell = (member: MemberInfo, what: string) =>
    (member.isLearner ? ofLearners : ofVoters).push(`${nameOf(member)} ${what}.`);
  for (const member of before.members) {
    if (!now.members.some(({ id }) => id === member.id)) tell(member, "was removed");
  }
  for (const member of now.members) {
    const earlier = before.members.find(({ id }) => id === member.id),
      isDown = now.unreachable.includes(member.id);
    const lag = lagOf(now, member.id);
    const remark = lag ? `, and is ${catchingUpText(lag)}` : "";
    if (member.name === "") {
      if (earlier === undefined) {
        tell(member, member.isLearner ? "was added as a learner" : "was added, but has not started");
      }
    } else if (!earlier?.name || earlier.isLearner !== member.isLearner) {
      tell(member, member.isLearner ? "is a learner: it copies the log, but has no vote" : `joined${remark}`);
    } else if (isDown !== before.unreachable.includes(member.id)) {
      tell(member, isDown ? "is unreachable" : `is back${remark}`);
    } else if (Boolean(lag) !== Boolean(lagOf(before, member.id))) {
      tell(member, lag ? `is ${catchingUpText(lag)}` : "has caught up");
    }
  }
  return ofVoters.length === 0 ? ofLearners : [...ofLearners, [...ofVoters, quorumOf(now)].join(" ")];
}

function quorumOf(state: ClusterState): string {
  const voters = votersIn(state), needed = majorityOf(voters.length);
  const upCount = voters.filter(({ id, name }) => name !== "" && !state.unreachable.includes(id)).length;
  const quorum = `Quorum is ${needed} of ${voters.length}`, spare = upCount - needed;
  if (spare < 0) return `${quorum}, but this member counts only ${upCount}.`;
  const readyCount = upCount - voters.filter(({ id }) => lagOf(state, id)).length;
  if (readyCount < needed) return `${quorum}, so writes wait until ${needed} have caught up.`;
  if (readyCount < upCount) {
    const allowed = readyCount === needed
      ? "none of them may fail for now"
      : `only ${readyCount - needed} of them may fail for now, ${IF_LINKED}`;
    return `${quorum} and ${readyCount} are up to date, so ${allowed}.`;
  }
  const proviso = spare === 0 ? "" : ` ${IF_LINKED}`;
  if (upCount < voters.length) {
    return `${quorum} and ${upCount} are up, so ${spare || "no"} more may fail${proviso}.`;
  }
  const tolerated = spare === 0 ? "no member" : spare === 1 ? "one member" : `${spare} members`;
  const remark = voters.length === 2
    ? ". Add a third"
    : voters.length % 2 === 0
    ? `. That is no more than with ${voters.length - 1}`
    : "";
  return `${quorum}, so ${tolerated} may fail${proviso}${remark}.`;
}

function votersIn({ members }: ClusterState): MemberInfo[] {
  return members.filter(({ isLearner }) => !isLearner);
}

/** A member has no name until it has started. */
export function nameOf({ name, id }: MemberInfo): string {
  return name === "" ? `Member ${shortId(id)}` : shownName(name);
}

export function nameAmong(members: readonly MemberInfo[], id: MemberId): string {
  const member = members.find((one) => one.id === id);
  return member === undefined ? shortId(id) : nameOf(member);
}

/** Quotes a name with spaces or line breaks, which could pass for a command. */
export function shownName(name: string): string {
  return /\s/.test(name) ? singleLine(JSON.stringify(name)) : name;
}

export function namesOf(members: readonly MemberInfo[]): string {
  return listed(members.map(nameOf).sort(), "and");
}

/** "a, b and c" */
export function listed(words: readonly string[], last: "and" | "or"): string {
  return words.length < 2 ? words.join() : `${words.slice(0, -1).join(", ")} ${last} ${words.at(-1)}`;
}
