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
import { configurationOf, isAdded } from "./bootstrap.ts";
import { dialFault } from "./dialling.ts";
import type { Machines } from "./machines.ts";

/** The value that more than half of the members have, and at least two. */
export function mostCommon(values: readonly string[]): string | undefined {
  const countOf = (value: string) => values.filter((other) => other === value).length;
  return values.find((value) => countOf(value) > Math.max(1, values.length / 2));
}

/** Is equal for two members if their lists have the same URLs, whatever the names and the order. */
export function listKey(member: Member): string {
  return configurationOf(member).join(" ");
}

interface Pasted {
  readonly members: readonly JudgedMember[];
  /** The members that `member add` commands announce. */
  readonly added: readonly AddedMember[];
}

/** Why this member derives another cluster ID than the others. */
export function disagreement(member: Member, { members, added }: Pasted): Fault | null {
  if (isJoining(member)) return null;
  if (isAdded(member, added)) {
    return fault("notExisting", { flag: CLUSTER_STATE, places: placesOf(member, CLUSTER_STATE) });
  }
  const founders = members.filter((one) => !isJoining(one) && !isAdded(one, added));
  if (founders.length < 2) return null;
  const ofList = { flag: INITIAL_CLUSTER, places: placesOf(member, INITIAL_CLUSTER) };
  if (!member.settings.has(INITIAL_CLUSTER) && !usesDiscovery(member)) return fault("noList", ofList);
  const commonList = mostCommon(founders.map(listKey));
  if (listKey(member) !== commonList) {
    const other = founders.find((one) => listKey(one) === commonList)?.list ?? "";
    return fault("list", { ...ofList, value: member.list, other });
  }
  const token = textOf(member, CLUSTER_TOKEN);
  const commonToken = mostCommon(founders.map((one) => textOf(one, CLUSTER_TOKEN)));
  if (token === commonToken || isSet(member, "discovery")) return null;
  return fault("token", {
    flag: CLUSTER_TOKEN,
    value: token,
    other: commonToken ?? "",
    places: placesOf(member, CLUSTER_TOKEN),
  });
}

/** Where the cluster cannot be judged, the members whose list and token are known can still be compared. */
export function certainDisagreement(
  member: JudgedMember,
  { members, added }: Pasted,
): Fault | null {
  const known = members.filter((one) =>
    isSet(one, INITIAL_CLUSTER) && isCertain({ kind: "token", flag: CLUSTER_TOKEN }, one.doubts)
  );
  // More members than any list has may be several clusters, or several attempts.
  const isOneCluster = known.some(({ entries }) => entries.size >= members.length);
  return isOneCluster && known.includes(member) ? disagreement(member, { members: known, added }) : null;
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
