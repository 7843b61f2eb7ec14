// Compares a paste with its corrected version: whether any member is worse off, and whether the start gets further.

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { type Check, type CheckedMember, serves } from "../check.ts";
import { FAULT_KINDS, rankOf } from "../fault.ts";
import { isLocal, isWildcard } from "../member/hosts.ts";
import { ADVERTISE_FLAGS, LISTEN_FLAGS, type Member } from "../member/member.ts";

export function isHarmless(before: Check, after: Check): boolean {
  const hasNewDoubt = after.doubt !== null && after.doubt.kind !== "missing" &&
    after.doubt.kind !== before.doubt?.kind;
  if (hasNewDoubt || after.members.length !== before.members.length) return false;
  const isWhole = before.outcome !== "split";
  return before.members.every((old, index) => {
    const corrected = after.members[index]!;
    if (corrected.doubt !== null && old.doubt === null) return false;
    if (exits(corrected) && !exits(old)) return false;
    if (serves(old) && !serves(corrected)) return false;
    // A member with data keeps its cluster ID, so a healthy one must not get another.
    const isHealthy = isWhole && serves(old) && old.fault === null;
    if (isHealthy && corrected.fate!.cluster!.id !== old.fate!.cluster!.id) return false;
    return staysReachable(old, corrected);
  });
}

function exits({ exit, fate }: CheckedMember): boolean {
  return exit !== null || fate?.state === "exits";
}

/** No address becomes loopback, and no TLS is lost. A member that ran also keeps each listener that it had. */
function staysReachable(old: CheckedMember, corrected: Member): boolean {
  const given = [...ADVERTISE_FLAGS, ...LISTEN_FLAGS].filter((flag) => old.settings.has(flag));
  return given.every((flag) => {
    const isListener = flag.startsWith("listen-");
    const isOutward = ({ host }: Endpoint) => !isLocal(host) || (isListener && isWildcard(host));
    const isSecure = ({ scheme }: Endpoint) => scheme === "https";
    const keeps = (test: (url: Endpoint) => boolean) =>
      !old.urls[flag].some(test) || corrected.urls[flag].some(test);
    const keepsEach = old.urls[flag].every(({ url }) => corrected.urls[flag].some((one) => one.url === url));
    return keeps(isOutward) && keeps(isSecure) && (keepsEach || exits(old));
  });
}

/** The URLs beyond loopback on which the members would newly listen. */
export function newListeners(before: Check, after: Check): string[] {
  const listenersOf = ({ urls }: Member) => LISTEN_FLAGS.flatMap((flag) => urls[flag]);
  return after.members.flatMap((member, index) => {
    const old = listenersOf(before.members[index]!).map(({ url }) => url);
    const wide = listenersOf(member).filter(({ host }) => !isLocal(host) || isWildcard(host));
    return wide.map(({ url }) => url).filter((url) => !old.includes(url));
  });
}

/** More members serve in one cluster; or else fewer exit; or else the first fault comes later. */
export function getsFurther(before: Check, after: Check): boolean {
  const old = progressOf(before);
  const differences = progressOf(after).map((measure, index) => measure - old[index]!);
  return (differences.find((difference) => difference !== 0) ?? 0) > 0;
}

function progressOf({ members, culprits }: Check): number[] {
  const servingCount = Math.max(
    0,
    ...members.filter(serves).map(({ fate }) => fate!.cluster!.running.length),
  );
  const runningCount = members.filter((member) => !exits(member)).length;
  const first = culprits[0];
  if (first === undefined) return [servingCount, runningCount, FAULT_KINDS.length + 1];
  // Among members that all run, one fault is no better than another.
  const stage = exits(first) ? rankOf(first.fate?.fault ?? first.exit!) : FAULT_KINDS.length;
  return [servingCount, runningCount, stage];
}
