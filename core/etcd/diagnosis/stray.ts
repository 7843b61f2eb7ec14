// Recognises two clusters that were founded at one address without etcd's cluster flags, as when the first member is
// started in another folder. Each then finds a stranger in its founder's place, and both may have joiners, keys and a
// leader. A founder without joiners is the stray, and otherwise the newer cluster is. No member stops for this.

import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import {
  answerOf,
  type Caller,
  type Evidence,
  type Finding,
  hasServed,
  isOurs,
  mistake,
  nameOrId,
} from "./evidence.ts";
import { joined, SAY } from "./sentences.ts";
import { selfOf, type Stranger } from "./sides.ts";
import { directoryOf, entryOf } from "./ways.ts";

/** For the members of one other cluster that answer at the addresses of this member's peers. */
export function strayAmong(strangers: readonly Stranger[], evidence: Evidence): Finding | null {
  const { stored, usesShorthand } = evidence, { name, peerUrls: [url], answer: theirs } = strangers[0]!;
  const listed = entryOf(strangers[0]!, stored);
  if (!usesShorthand || listed === undefined || !hasServed(listed)) return null;
  // Only a founder's ID follows from its flags, so two such clusters share no other.
  const isSeparate = theirs.clusterId === stored.clusterId
    ? theirs.members.filter(({ id }) => stored.members.some((one) => one.id === id)).length <= 1
    : entryOf(selfOf(evidence), theirs) === undefined;
  if (theirs.members.length === 1) return mistake("strayFounder", SAY.strayFounder(name, url!));
  if (!isSeparate) return null;
  if (isNewerThan(strangers.map(({ answer }) => answer), evidence)) {
    const found = mistake("strayMember", SAY.strayMember(name, url!), leave(evidence), SAY.keepStray());
    return { ...found, isStray: true };
  }
  // Their list may have an address that is free again, or that a member of this cluster has taken back.
  const running = theirs.members.filter((member) =>
    entryOf(member, stored) === undefined || strangers.some((one) => entryOf(one, theirs) === member)
  );
  const stop = SAY.stopStrays(running.length === 0 ? url! : addressed(running));
  return mistake("strayFounder", SAY.strayCluster(name, url!), stop);
}

/** For the members of other clusters that dial this one. Null if neither side is known to be a stray. */
export function strayCallers(callers: readonly Caller[], evidence: Evidence): Finding | null {
  const { stored, usesShorthand, flags: { name } } = evidence;
  if (!usesShorthand) return null;
  const urls = joined(callers.map(({ peerUrl }) => peerUrl).sort(), "and");
  const areAgesKnown = [evidence, ...callers].every(({ ageMs }) => ageMs !== undefined);
  if (stored.members.length === 1 || isNewerThan(callers, evidence)) {
    const cause = SAY.stray(name, urls, directoryOf(selfOf(evidence)));
    return { ...mistake("unknownCaller", cause, leave(evidence), SAY.callersAdvise()), isStray: true };
  }
  return areAgesKnown ? mistake("strayCaller", SAY.strayCaller(name, urls)) : null;
}

/** Whether the finding waits for a stray to be stopped, so that any other way out would be premature. */
export function concernsStray({ kind, isStray }: Finding): boolean {
  return isStray === true || kind === "strayFounder";
}

/** A cluster is at least as old as its oldest member. False if an age is unknown. */
function isNewerThan(others: readonly Pick<Caller, "ageMs">[], evidence: Evidence): boolean {
  const peers = evidence.stored.members.flatMap((member) => answerOf(member, evidence) ?? [])
    .filter((answer) => isOurs(answer, evidence) && answer.comparison?.history === "same");
  const ownAgeMs = Math.max(evidence.ageMs ?? Infinity, ...peers.map(({ ageMs }) => ageMs ?? 0));
  return others.some(({ ageMs }) => ageMs !== undefined && ageMs > ownAgeMs);
}

/** Names only the peers that run: the address of any other may now be a member's of the older cluster. */
function leave(evidence: Evidence): Reason {
  const others = evidence.stored.members.filter((member) => {
    const answer = answerOf(member, evidence);
    return member.id !== evidence.id && answer !== undefined && isOurs(answer, evidence);
  });
  return others.length === 0 ? SAY.leaveStray() : SAY.leaveStrayWith(addressed(others));
}

/** Both clusters use the same names, so each comes with the address that its terminal shows. */
function addressed(members: readonly MemberInfo[]): string | Reason {
  const names = members.map((one) => `${nameOrId(one)} at ${one.clientUrls[0] ?? one.peerUrls[0]}`);
  return joined(names.sort(), "and");
}
