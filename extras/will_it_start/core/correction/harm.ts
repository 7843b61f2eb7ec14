// Compares the check of a corrected paste with that of the original. A correction is offered only if it harms no
// member, and the start gets further.

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { type Check, type CheckedMember, exits, serves } from "../check.ts";
import { FAULT_KINDS, rankOf } from "../fault.ts";
import { isLocal, isWildcard } from "../member/hosts.ts";
import { advertisedUrls, LISTEN_FLAGS, LISTEN_PEER, type Member, URL_FLAGS } from "../member/member.ts";

export function isHarmless(before: Check, after: Check): boolean {
  // "missing" only says that some listed members are not pasted, which shows once the pasted ones start.
  const hasNewDoubt = after.doubt !== null && after.doubt.kind !== "missing" &&
    after.doubt.kind !== before.doubt?.kind;
  if (hasNewDoubt || after.members.length !== before.members.length) return false;
  const wasSplit = before.outcome === "split";
  return before.members.every((old, index) => {
    const corrected = after.members[index]!;
    if (corrected.doubt !== null && old.doubt === null) return false;
    if (corrected.warning !== null && old.fault === null) return false;
    if (exits(corrected) && !exits(old)) return false;
    if (serves(old) && !serves(corrected)) return false;
    // A member with data keeps its cluster ID, so a healthy one must not get another.
    const isHealthy = !wasSplit && serves(old) && old.fault === null && !excludesPeer(old, before);
    if (isHealthy && corrected.fate!.cluster!.id !== old.fate!.cluster!.id) return false;
    return staysReachable(old, corrected);
  });
}

/** Whether its list has a wrong entry for a member that stays outside the cluster, and so has the mistake too. */
function excludesPeer(member: CheckedMember, { members }: Check): boolean {
  return members.some((peer) => {
    const entry = member.entries.get(peer.name);
    return !serves(peer) && entry !== undefined && entry.join() !== advertisedUrls(peer).join();
  });
}

/** Whether members that serve without such a peer get another cluster. If they have data, they keep the old one. */
export function changesServingCluster(before: Check, after: Check): boolean {
  return before.members.some((old, index) =>
    serves(old) && excludesPeer(old, before) &&
    after.members[index]!.fate?.cluster?.id !== old.fate!.cluster!.id
  );
}

/** No address becomes loopback, and no TLS is lost. A member that ran also keeps every URL that is not at fault. */
function staysReachable(old: CheckedMember, corrected: Member): boolean {
  const given = URL_FLAGS.filter((flag) => old.settings.has(flag));
  return given.every((flag) => {
    const before = old.urls[flag];
    const after = corrected.urls[flag];
    const isReachable = flag.startsWith("listen-") ? listensBeyondLoopback : isUsableByOthers;
    if (before.some(isReachable) && !after.some(isReachable)) return false;
    if (before.some(hasTls) && !after.some(hasTls)) return false;
    const keptUrls = after.map(({ url }) => url);
    // A member in doubt may not have run, and no peer dials a listener at fault.
    const mayChange = exits(old) || old.fault?.kind === "urlNotListed" ||
      (old.fault?.kind === "notListening" && flag === LISTEN_PEER);
    return mayChange || before.every(({ url }) => keptUrls.includes(url));
  });
}

function isUsableByOthers({ host }: Endpoint): boolean {
  return !isLocal(host);
}

function listensBeyondLoopback({ host }: Endpoint): boolean {
  return !isLocal(host) || isWildcard(host);
}

function hasTls({ scheme }: Endpoint): boolean {
  return scheme === "https";
}

/** The URLs beyond loopback on which the members would newly listen. */
export function newListeners(before: Check, after: Check): string[] {
  const listenersOf = ({ urls }: Member) => LISTEN_FLAGS.flatMap((flag) => urls[flag]);
  return after.members.flatMap((member, index) => {
    const old = listenersOf(before.members[index]!).map(({ url }) => url);
    const wide = listenersOf(member).filter(listensBeyondLoopback);
    return wide.map(({ url }) => url).filter((url) => !old.includes(url));
  });
}

/** Among members that all run, one fault is no better than another. */
const RANK_WITHOUT_EXIT = FAULT_KINDS.length;
const RANK_WITHOUT_FAULT = RANK_WITHOUT_EXIT + 1;

/** In order of weight: the largest cluster that serves, the members that run, and how late the first fault comes. */
const MEASURES: readonly ((check: Check) => number)[] = [
  ({ members }) => Math.max(0, ...members.filter(serves).map(({ fate }) => fate!.cluster!.running.length)),
  ({ members }) => members.filter((member) => !exits(member)).length,
  ({ culprits }) => faultRankOf(culprits[0]),
];

export function getsFurther(before: Check, after: Check): boolean {
  const gains = MEASURES.map((measure) => measure(after) - measure(before));
  return (gains.find((gain) => gain !== 0) ?? 0) > 0;
}

function faultRankOf(culprit: CheckedMember | undefined): number {
  if (culprit === undefined || culprit.fault!.kind === "unservedUrl") return RANK_WITHOUT_FAULT;
  return exits(culprit) ? rankOf(culprit.fate!.fault!) : RANK_WITHOUT_EXIT;
}
