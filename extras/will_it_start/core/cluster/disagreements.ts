// Finds why members that all run do not form one cluster: their --initial-cluster (the "list") or their token
// differs, or they cannot reach each other.

import { isCertain } from "../certainty.ts";
import type { Hosts } from "../member/hosts.ts";
import type { JudgedMember } from "../member/judge_member.ts";
import { type Fault, fault, needsEmptyDisk, rankOf } from "../fault.ts";
import {
  CLUSTER_STATE,
  CLUSTER_TOKEN,
  INITIAL_CLUSTER,
  isJoining,
  isSet,
  listsMember,
  type Member,
  placesOf,
  textOf,
  urlsInList,
  usesDiscovery,
} from "../member/member.ts";
import type { Surroundings } from "../paste/surroundings.ts";
import { isKnown } from "../paste/traced.ts";
import { configurationOf, isAdded } from "./bootstrap.ts";
import { dialFault } from "./dialling.ts";
import type { Machines } from "./machines.ts";
import { type UrlDispute, urlDisputeOf, urlTypoOf } from "./typo_side.ts";

/** Whether two lists differ, whatever their open hosts are. */
function listsDiffer(one: Member, other: Member): boolean {
  const [own, theirs] = [urlsInList(one), urlsInList(other)];
  const keyOf = (member: Member) => configurationOf(member).join(" ");
  if ([...own, ...theirs].every(isKnown)) return keyOf(one) !== keyOf(other);
  const unmatched = own.filter((url) => isKnown(url) && !theirs.includes(url));
  return own.length !== theirs.length || unmatched.length > theirs.filter((url) => !isKnown(url)).length;
}

interface Pasted extends Pick<Surroundings, "added"> {
  readonly members: readonly JudgedMember[];
  readonly hosts: Hosts;
}

/** Why this member derives another cluster ID than the others. A setting that is in doubt is not compared. */
export function disagreement(member: JudgedMember, pasted: Pasted): Fault | null {
  const { members, added } = pasted;
  if (isJoining(member)) return null;
  if (isAdded(member, added)) {
    return fault("notExisting", { flag: CLUSTER_STATE, places: placesOf(member, CLUSTER_STATE) });
  }
  const founders = members.filter((one) => !isJoining(one) && !isAdded(one, added));
  const difference = (kind: "list" | "token", flag: string) => {
    const valueOf = (one: Member) => kind === "list" ? one.list : textOf(one, flag);
    const differ = kind === "list" ? listsDiffer : (a: Member, b: Member) => valueOf(a) !== valueOf(b);
    const known = founders.filter(({ doubts }) => isCertain({ kind, flag }, doubts));
    const isCommon = (one: Member) => known.filter((other) => !differ(one, other)).length > known.length / 2;
    const model = known.find(isCommon);
    // Most lists may be copies of one with a typo, which the member that it concerns has corrected in its own.
    const isMistaken = (one: JudgedMember) => kind === "list" && misplacedPeerOf(one, pasted) !== null;
    if (known.includes(member) && (model ? isMistaken(model) : known.some(isMistaken))) {
      if (isMistaken(member)) return misplacedPeerFault(misplacedPeerOf(member, pasted)!);
      if (known.every((one) => isMistaken(one) || !differ(member, one))) return null;
    }
    // An open value may side with this member, so one that etcd refuses does not count against it.
    const isRefused = ({ exit }: JudgedMember) =>
      exit && (kind === "list" ? needsEmptyDisk(exit) : exit.flag === flag);
    const rivals = known.length < founders.length ? known.filter((one) => !isRefused(one)) : known;
    const isOdd = !isCommon(member) && rivals.some((one) => differ(member, one));
    if (!known.includes(member) || !isOdd) return null;
    const places = placesOf(member, flag);
    return fault(kind, { flag, value: valueOf(member), other: model ? valueOf(model) : "", places });
  };
  if (founders.length > 1 && !member.settings.has(INITIAL_CLUSTER) && !usesDiscovery(member)) {
    return fault("noList", { flag: INITIAL_CLUSTER, places: placesOf(member, INITIAL_CLUSTER) });
  }
  return difference("list", INITIAL_CLUSTER) ??
    (isSet(member, "discovery") ? null : difference("token", CLUSTER_TOKEN));
}

/** The entry of the holder's list that has a typo in the URL of a founder whose own list is right. */
export function misplacedPeerOf(
  holder: JudgedMember,
  pasted: Pick<Pasted, "members" | "hosts">,
): UrlDispute | null {
  const isSound = (peer: JudgedMember) =>
    !isJoining(peer) && peer.doubts.length === 0 && peer.listedUrls.length > 0 && urlDisputeOf(peer) === null;
  const peers = pasted.members.filter((peer) => peer !== holder && isSound(peer));
  const disputes = peers.flatMap((peer) => urlDisputeOf(peer, holder) ?? []);
  return disputes.find((dispute) => urlTypoOf(dispute, pasted)?.side === "list") ?? null;
}

function misplacedPeerFault({ member, holder, advertised, listed }: UrlDispute): Fault {
  const details = { value: `${member.name}=${listed.url}`, other: advertised.url };
  return fault("misplacedPeer", {
    ...details,
    flag: INITIAL_CLUSTER,
    places: placesOf(holder, INITIAL_CLUSTER),
  });
}

/** Where the cluster cannot be judged, the members that have a name or a list can still be compared. */
export function certainDisagreement(member: JudgedMember, pasted: Pasted): Fault | null {
  const { members } = pasted;
  const haveOwnNames = new Set(members.map(({ name }) => name)).size === members.length;
  const listing = members.filter(({ settings }) => settings.has(INITIAL_CLUSTER) || settings.has("name"));
  // A repeated name among more members than any list has may be a second attempt.
  const isOneCluster = haveOwnNames || listing.some(({ entries }) => entries.size >= members.length);
  return isOneCluster && listing.includes(member)
    ? disagreement(member, { ...pasted, members: listing })
    : null;
}

/** Why one of the running members that list this one cannot dial it. */
export function unreachability(target: Member, running: readonly Member[], machines: Machines): Fault | null {
  const mayList = (one: Member) => listsMember(one, target) || !isKnown(textOf(one, INITIAL_CLUSTER));
  const callers = running.filter((one) => one !== target && mayList(one));
  const faults = callers.flatMap((caller) => dialFault(caller, target, machines) ?? []);
  return faults.sort((a, b) => rankOf(a) - rankOf(b))[0] ?? null;
}
