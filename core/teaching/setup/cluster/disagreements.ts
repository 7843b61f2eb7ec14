// Finds why members that all run do not form one cluster: their --initial-cluster (the "list") or their token
// differs, or they cannot reach each other.

import { isCertain } from "../certainty.ts";
import type { JudgedMember } from "../member/judge_member.ts";
import { type Fault, fault } from "../fault.ts";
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
  usesDiscovery,
} from "../member/member.ts";
import type { AddedMember } from "../paste/surroundings.ts";
import { hasUnresolved } from "../paste/traced.ts";
import { configurationOf, isAdded } from "./bootstrap.ts";
import { dialFault } from "./dialling.ts";
import type { Machines } from "./machines.ts";

/** The value that more than half of the members have, and at least two. */
export function mostCommon(values: readonly string[]): string | undefined {
  const countOf = (value: string) => values.filter((other) => other === value).length;
  return values.find((value) => countOf(value) > Math.max(1, values.length / 2));
}

/** Is equal for two members if their lists have the same URLs, whatever the names and the order. */
function listKey(member: Member): string {
  return configurationOf(member).join(" ");
}

interface Pasted {
  readonly members: readonly JudgedMember[];
  /** The members that `member add` commands announce. */
  readonly added: readonly AddedMember[];
}

/** Why this member derives another cluster ID than the others. A setting that is in doubt is not compared. */
export function disagreement(member: JudgedMember, { members, added }: Pasted): Fault | null {
  if (isJoining(member)) return null;
  if (isAdded(member, added)) {
    return fault("notExisting", { flag: CLUSTER_STATE, places: placesOf(member, CLUSTER_STATE) });
  }
  const founders = members.filter((one) => !isJoining(one) && !isAdded(one, added));
  const difference = (kind: "list" | "token", flag: string) => {
    const valueOf = (one: Member) => kind === "list" ? one.list : textOf(one, flag);
    const keyOf = kind === "list" ? listKey : valueOf;
    const known = founders.filter(({ doubts }) => isCertain({ kind, flag }, doubts));
    const common = mostCommon(known.map(keyOf));
    if (known.length < 2 || !known.includes(member) || keyOf(member) === common) return null;
    const model = known.find((one) => keyOf(one) === common);
    const places = placesOf(member, flag);
    return fault(kind, { flag, value: valueOf(member), other: model ? valueOf(model) : "", places });
  };
  if (founders.length > 1 && !member.settings.has(INITIAL_CLUSTER) && !usesDiscovery(member)) {
    return fault("noList", { flag: INITIAL_CLUSTER, places: placesOf(member, INITIAL_CLUSTER) });
  }
  return difference("list", INITIAL_CLUSTER) ??
    (isSet(member, "discovery") ? null : difference("token", CLUSTER_TOKEN));
}

/** Where the cluster cannot be judged, the members that have a list, or are in one, can still be compared. */
export function certainDisagreement(member: JudgedMember, { members, added }: Pasted): Fault | null {
  const listing = members.filter((one) =>
    isSet(one, INITIAL_CLUSTER) ||
    members.some((other) => other !== one && (other.entries.has(one.name) || listsMember(other, one)))
  );
  const haveOwnNames = new Set(members.map(({ name }) => name)).size === members.length;
  const shareOpenList = haveOwnNames &&
    members.every(({ list }) => list === member.list && hasUnresolved({ text: list }));
  // More members than any list has may be several clusters, or several attempts.
  const isOneCluster = shareOpenList || listing.some(({ entries }) => entries.size >= members.length);
  return isOneCluster && listing.includes(member) ? disagreement(member, { members: listing, added }) : null;
}

interface Network {
  readonly running: readonly Member[];
  readonly machines: Machines;
}

/** Why one of the members that list this one cannot dial it. */
export function unreachability(target: Member, { running, machines }: Network): Fault | null {
  const callers = running.filter((member) => member !== target && listsMember(member, target));
  const faults = callers.map((caller) => dialFault({ caller, target, machines }));
  return faults.find((found) => found !== null) ?? null;
}
