// What a verdict takes for granted, because text cannot show it.

import { isAddress } from "#core/etcd/start/member_flags.ts";
import { isLocal } from "../member/hosts.ts";
import { isolatedContainer, isSet, type Member } from "../member/member.ts";
import type { Machines } from "./machines.ts";

export type Assumption =
  | "data"
  | "firewall"
  | "addresses"
  | "oneMachine"
  | "names"
  | "certificates"
  | "discovery"
  | "absent"
  | "rules"
  | "otherRelease";

export function assumptionsOf(members: readonly Member[], { machineByMember }: Machines): Assumption[] {
  const homelessCount = members.filter((member) => machineByMember.get(member) === "").length;
  const hasHomes = homelessCount < members.length;
  const conditions: [Assumption, boolean][] = [
    ["data", true],
    ["firewall", hasHomes],
    ["addresses", hasHomes],
    ["oneMachine", homelessCount > 1],
    ["names", members.some(isListedByName)],
    ["certificates", members.some((one) => isSet(one, "cert-file") || isSet(one, "peer-cert-file"))],
    ["discovery", members.some((one) => isSet(one, "discovery"))],
  ];
  return conditions.filter(([, holds]) => holds).map(([assumption]) => assumption);
}

/** Docker resolves the names of containers itself. */
function isListedByName(member: Member): boolean {
  return !isolatedContainer(member) &&
    member.listedUrls.some(({ host }) => !isAddress(host) && !isLocal(host));
}
