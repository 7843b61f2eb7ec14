// Decides which of two clusters gives way, where members that belong together are split between them. Writes decide
// before majorities: a side yields only if the other has all its writes, or else after a warning of what is lost.

import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import {
  answerOf,
  type Evidence,
  hasServed,
  isOurs,
  type MemberAnswer,
  nameOrId,
  ownPeerUrls,
  type Way,
} from "./evidence.ts";
import { isEmpty } from "./holdings.ts";
import { startWay, type Voter } from "./majority.ts";
import { joined, SAY } from "./sentences.ts";
import { wayOf } from "./step_sentences.ts";
import {
  after,
  endpointAmong,
  entryOf,
  type Host,
  join,
  keysIn,
  type Party,
  recheck,
  recover,
  recoverLater,
} from "./ways.ts";

/** A member that answers for another cluster, or for another history of this one. */
export interface Stranger extends Party {
  readonly answer: MemberAnswer;
}

interface Side extends Host {
  /** The members whose data is known. */
  readonly parties: readonly Party[];
  readonly works: boolean;
  readonly stops?: boolean;
  /** Of a member that is none of the two sides' parties. */
  stateOf(member: MemberInfo): Voter["state"];
}

export interface Split {
  /** All of one cluster. */
  readonly strangers: readonly Stranger[];
  /** Of this member's own side. */
  readonly hasMajority: boolean;
  /** This member stops, so no other can join it. */
  readonly stops?: boolean;
  /** Those that the sides were first started with differently. */
  readonly flags?: readonly string[];
}

export function selfOf({ flags, holdings }: Evidence): Party {
  return { name: flags.name, dataDir: flags.dataDir, peerUrls: ownPeerUrls(flags), holdings };
}

export function areMajority(strangers: readonly Stranger[]): boolean {
  const voters = strangers[0]!.answer.members.filter(({ isLearner }) => !isLearner);
  return strangers.length >= majorityOf(voters.length) ||
    strangers.some(({ holdings }) => holdings?.details?.hasLeader);
}

/** What the sides hold, and the ways to unite them. */
export function unite(evidence: Evidence, split: Split): (Reason | Way)[] {
  const parts = weigh(evidence, split), at = parts.findIndex((part) => "steps" in part);
  return split.stops ? [...parts.slice(0, at), recheck(evidence.flags.name), ...parts.slice(at)] : parts;
}

function weigh(evidence: Evidence, { strangers, hasMajority, stops, flags = [] }: Split): (Reason | Way)[] {
  const self = selfOf(evidence);
  const newest = strangers.reduce((a, b) => weightOf(b) > weightOf(a) ? b : a);
  const stateIn = (isOwnSide: boolean) => (member: MemberInfo) => {
    const answer = answerOf(member, evidence);
    return answer === undefined ? "stopped" : isOwnSide && isOurs(answer, evidence) ? "up" : "unreachable";
  };
  const ours: Side = {
    ...evidence.stored,
    ...self,
    parties: [self],
    works: hasMajority,
    stops,
    stateOf: stateIn(true),
  };
  const theirs: Side = {
    ...newest.answer,
    ...newest,
    parties: strangers,
    works: areMajority(strangers),
    stateOf: stateIn(false),
  };
  const mayWeYield = isEmpty(self.holdings) || strangers.some(({ answer }) => answer.comparison?.hasOurs);
  const mayTheyYield = strangers.every(({ holdings, answer }) =>
    isEmpty(holdings) || answer.comparison?.isInOurs
  );
  const areEmpty = isEmpty(self.holdings) && strangers.every(({ holdings }) => isEmpty(holdings));
  const [first, second] = isStronger(ours, theirs, areEmpty) ? [ours, theirs] : [theirs, ours];
  if (areEmpty) {
    const isUndecided = !first.works && flags.length > 0 && !first.members.some(hasServed);
    return isUndecided ? [wayOf({ kind: "agree", flags })] : yieldTo(first, second, flags);
  }
  if (mayWeYield || mayTheyYield) {
    const [kept, other] = mayWeYield && mayTheyYield
      ? [first, second]
      : mayWeYield
      ? [theirs, ours]
      : [ours, theirs];
    const isLastCopy = other.parties.every(({ holdings }) => isEmpty(holdings));
    const why = isLastCopy
      ? SAY.lastCopy(kept.name, keysIn(kept.holdings))
      : SAY.hasAll(kept.name, joined(other.parties.map(({ name }) => name), "and"));
    const hasCopies = kept.works && kept.parties.filter(({ holdings }) => !isEmpty(holdings)).length > 1;
    return [...isLastCopy && hasCopies ? [] : [why], ...yieldTo(kept, other, flags)];
  }
  // The choice that keeps more revisions comes first.
  const [more, less] = weightOf(second) > weightOf(first) ? [second, first] : [first, second];
  const choices = ([[more, less], [less, more]] as const).flatMap(([kept, lost]) =>
    yieldTo(kept, lost, flags).map(({ steps }): Way => ({
      steps,
      sentences: [],
      loses: lost.parties.map(({ name }) => name),
    }))
  );
  const held = SAY.bothHold(self.name, keysIn(self.holdings), newest.name, keysIn(newest.holdings));
  return [held, SAY.bothHaveWrites(), ...choices];
}

function weightOf({ holdings }: Pick<Party, "holdings">): number {
  return holdings === undefined ? Infinity : holdings.revision + (holdings.details?.pendingCount ?? 0);
}

/** Both sides come to the same result, so that their advice agrees. */
function isStronger(one: Side, other: Side, areEmpty: boolean): boolean {
  // A member that was started without a list always has a majority, which says nothing about what was meant.
  const ranks = ({ works, members }: Side) => [
    +(areEmpty && members.length > 1),
    +works,
    +members.some(hasServed),
    members.length,
  ];
  const lead = ranks(one).map((rank, at) => rank - ranks(other)[at]!).find((difference) => difference !== 0);
  return lead === undefined ? one.name < other.name : lead > 0;
}

function yieldTo(kept: Side, { parties }: Side, flags: readonly string[]): Way[] {
  const except = parties.map(({ name }) => name), recovery = recover(kept, except);
  if (kept.stops) return [recovery];
  // A member cannot join by a list that has the wrong address for its host.
  const needsMajority = kept.parties.some((party) => entryOf(party, kept) === undefined) ||
    parties.some((party) => {
      const entry = entryOf(party, kept);
      return entry === undefined || hasServed(entry);
    });
  if (kept.works || !needsMajority) {
    // One step at a time: the next diagnosis names the next.
    return [addressUpdate(kept)[0] ?? join(parties[0]!, kept, flags)];
  }
  const voters = kept.members.filter(({ isLearner }) => !isLearner);
  const isAmong = (some: readonly Party[]) => (voter: typeof voters[number]) =>
    some.some((party) => entryOf(party, kept) === voter);
  const start = startWay(voters.map((voter) => ({
    name: nameOrId(voter),
    state: isAmong(kept.parties)(voter)
      ? "up"
      : isAmong(parties)(voter)
      ? "unreachable"
      : kept.stateOf(voter),
  })));
  return start === null ? [recovery] : [
    after(SAY.needsMajority(kept.name), start),
    recoverLater(kept, except),
  ];
}

/** A member that is alone may have stored a URL that it never used, such as a restore's default. */
export function addressUpdate({ members, parties: [party] }: Pick<Side, "members" | "parties">): Way[] {
  const isStale = members.length === 1 && !members[0]!.peerUrls.some((url) => party!.peerUrls.includes(url));
  if (!isStale) return [];
  const { name, peerUrls } = party!;
  return [wayOf({ kind: "updateUrl", name, id: members[0]!.id, peerUrls, endpoint: endpointAmong(members) })];
}
