// The list of all members that a cluster ever had: the initial members, then each added member under a name
// that is never used again. It also records wiped disks, because an empty disk cannot.

import type { MemberId } from "../base/ids.ts";
import type { MemberInfo } from "../member/io.ts";
import type { Bootstrap } from "../member/options.ts";
import {
  defaultMemberName,
  initialMembers,
  MEMBER_COUNT_MAX,
  peerUrlOf,
  placeAt,
  withLearners,
} from "./identity.ts";

export interface ListedMember {
  readonly info: MemberInfo;
  /** 0 for infra1. */
  readonly place: number;
  readonly bootstrap: Bootstrap;
  /** Its disk was wiped, and it has not run since. */
  readonly wiped: boolean;
  /** It has run on a wiped disk, because no peer that remembered it answered. */
  readonly restartedEmpty?: true;
  /** The other members agreed to remove it. */
  readonly removed: boolean;
}

/**
 * The initial members of a cluster of this size. Their client addresses are empty until they publish them.
 */
export function founders(size: number, learners?: readonly string[]): readonly ListedMember[] {
  const members = withLearners(initialMembers(size), learners).map((info) => ({ ...info, clientUrls: [] }));
  return members.map((info, place) => ({
    info,
    place,
    bootstrap: { kind: "new", members },
    wiped: false,
    removed: false,
  }));
}

/** Name, place and address of the next member; null when no name is left. */
export function nextMember(
  members: readonly { readonly place: number }[],
): { readonly place: number; readonly name: string; readonly peerUrls: readonly string[] } | null {
  const place = Math.max(-1, ...members.map((member) => member.place)) + 1;
  return place >= MEMBER_COUNT_MAX
    ? null
    : { place, name: defaultMemberName(place), peerUrls: [peerUrlOf(place)] };
}

/**
 * The members of `list` that have no place in this cluster yet, ready to start on an empty disk. Any client
 * can add a member, and start it later. One at an address that is not from a local cluster, or that is in
 * use, runs elsewhere.
 */
export function newcomers(
  list: readonly MemberInfo[],
  known: readonly { readonly place: number; readonly info: Pick<MemberInfo, "id"> }[],
): readonly ListedMember[] {
  return list.flatMap((info) => {
    const place = placeAt(info.peerUrls);
    if (place === null || known.some((other) => other.info.id === info.id || other.place === place)) {
      return [];
    }
    return [joiner({ place, name: defaultMemberName(place) }, info, list)];
  });
}

/**
 * A member that the cluster has agreed to add, as `changed` describes it, ready to start on an empty disk.
 */
export function joiner(
  { place, name }: { readonly place: number; readonly name: string },
  changed: MemberInfo,
  members: readonly MemberInfo[],
): ListedMember {
  return {
    info: { ...changed, name },
    place,
    bootstrap: { kind: "join", members },
    wiped: false,
    removed: false,
  };
}

/** The list with one member changed. */
export function withMember(
  members: readonly ListedMember[],
  id: MemberId,
  change: Partial<Pick<ListedMember, "wiped" | "restartedEmpty" | "removed">>,
): readonly ListedMember[] {
  return members.map((member) => member.info.id === id ? { ...member, ...change } : member);
}

/** Checks a value from the browser's storage. */
export function isMemberList(value: unknown): value is readonly ListedMember[] {
  return Array.isArray(value) && value.length >= 1 && value.length <= MEMBER_COUNT_MAX &&
    value.every((member: Partial<ListedMember> | null) =>
      typeof member === "object" && member !== null && Number.isInteger(member.place) &&
      typeof member.wiped === "boolean" && typeof member.removed === "boolean" && isInfo(member.info) &&
      (member.bootstrap?.kind === "new" || member.bootstrap?.kind === "join") &&
      Array.isArray(member.bootstrap.members) && member.bootstrap.members.every(isInfo)
    );
}

function isInfo(value: unknown): boolean {
  const { id, name, peerUrls, clientUrls, isLearner } = (value ?? {}) as Partial<MemberInfo>;
  return typeof id === "string" && /^[0-9a-f]{1,16}$/.test(id) && typeof name === "string" &&
    Array.isArray(peerUrls) && Array.isArray(clientUrls) && typeof isLearner === "boolean";
}
