// Names, addresses and ids of a cluster's members. They are those of the local cluster in etcd's tutorials,
// so infra1 has the id that etcd gives it. Live, simulated and scripted clusters all use them.

import { assert } from "../base/assert.ts";
import type { ClusterId, MemberId } from "../base/ids.ts";
import type { MemberInfo } from "../member/io.ts";
import { clusterIdFor, memberIdFor } from "../member/wire/etcd_ids.ts";

export const MEMBER_COUNT_MAX = 9;
export const CLUSTER_TOKEN = "etcd-cluster-1";
/** Ports end at 65535, so the seventh member has the next loopback address. */
const MEMBERS_PER_HOST = 6;

/**
 * "oneHost" is the address plan of simulated runs in format 1: infra7 to infra9 are on 127.0.0.1, at ports
 * that do not exist. Their ids follow from the addresses, so such runs keep this plan.
 */
export type AddressPlan = "loopback" | "oneHost";

/** The initial members of a cluster of 1 to 9, infra1 first. */
export function initialMembers(size: number, addresses: AddressPlan = "loopback"): readonly MemberInfo[] {
  assert(
    Number.isInteger(size) && size >= 1 && size <= MEMBER_COUNT_MAX,
    () => `a cluster of ${size} members`,
  );
  return Array.from({ length: size }, (_, place): MemberInfo => {
    const peerUrls = [peerUrlOf(place, addresses)];
    return {
      id: memberIdFor(peerUrls, CLUSTER_TOKEN),
      name: defaultMemberName(place),
      peerUrls,
      clientUrls: clientUrlsOf(place, addresses),
      isLearner: false,
    };
  });
}

export function withLearners(
  members: readonly MemberInfo[],
  learners: readonly string[] = [],
): readonly MemberInfo[] {
  return members.map((info) => learners.includes(info.name) ? { ...info, isLearner: true } : info);
}

export function clusterIdOf(members: readonly MemberInfo[]): ClusterId {
  return clusterIdFor(members.map((member): MemberId => member.id));
}

/** The name of the member at this place: infra1 at 0. */
export function defaultMemberName(place: number): string {
  return `infra${place + 1}`;
}

/** The place of a name from infra1 to infra9; null for any other name. */
export function placeOfName(name: string): number | null {
  const digit = /^infra([1-9])$/.exec(name)?.[1];
  return digit === undefined ? null : Number(digit) - 1;
}

/** The peer address of the member at this place: port 12380, 22380, … */
export function peerUrlOf(place: number, addresses: AddressPlan = "loopback"): string {
  const { host, portBase } = addressOf(place, addresses);
  return `http://${host}:${portBase + 2380}`;
}

/** The client address of the member at this place: port 2379, 22379, 32379, … */
export function clientUrlsOf(place: number, addresses: AddressPlan = "loopback"): readonly string[] {
  const { host, portBase } = addressOf(place, addresses);
  return [`http://${host}:${(place === 0 ? 0 : portBase) + 2379}`];
}

/** The place of these peer addresses; null when they are not from a local cluster. */
export function placeAt(peerUrls: readonly string[]): number | null {
  const places = Array.from({ length: MEMBER_COUNT_MAX }, (_, place) => place);
  return places.find((place) => peerUrls.includes(peerUrlOf(place))) ?? null;
}

/**
 * The name of the member at these addresses; the addresses themselves when they are not from a local cluster.
 */
export function nameAt(peerUrls: readonly string[]): string {
  const place = placeAt(peerUrls);
  return place === null ? peerUrls.join(" ") : defaultMemberName(place);
}

function addressOf(
  place: number,
  addresses: AddressPlan,
): { readonly host: string; readonly portBase: number } {
  const perHost = addresses === "loopback" ? MEMBERS_PER_HOST : MEMBER_COUNT_MAX;
  return {
    host: `127.0.0.${1 + Math.floor(place / perHost)}`,
    portBase: 10_000 * (1 + place % perHost),
  };
}
