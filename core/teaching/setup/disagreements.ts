// Finds why members that all run do not form one cluster: they disagree, or they cannot reach each other.

import { type Fault, fault } from "./fault.ts";
import { LIST, type PastedMember, STATE, TOKEN } from "./member.ts";
import type { Network } from "./network.ts";
import type { AddedMember } from "./paste/surroundings.ts";

/** The value that more than half of the members have. */
export function mostCommon(values: readonly string[]): string | undefined {
  return values.find((value) => values.filter((other) => other === value).length > values.length / 2);
}

/** A cluster's ID depends on the URLs in its list, but not on their names or order. */
export function listKey({ entries }: PastedMember): string {
  return [...entries.values()].map((urls) => urls.toSorted().join()).sort().join(" ");
}

/** Why this member derives another cluster ID than the others. */
export function disagreement(
  member: PastedMember,
  members: readonly PastedMember[],
  added: readonly AddedMember[],
): Fault | null {
  const isAdded = (one: PastedMember) =>
    one.listedUrls.some(({ url }) => added.some(({ peerUrls }) => peerUrls.includes(url)));
  if (member.isJoining) return null;
  if (isAdded(member)) return fault("notExisting", { flag: STATE, places: member.places(STATE) });
  const founders = members.filter((one) => !one.isJoining && !isAdded(one));
  if (founders.length < 2) return null;
  if (!member.settings.has(LIST) && !member.usesDiscovery) {
    return fault("noList", { flag: LIST, places: member.places(LIST) });
  }
  const commonList = mostCommon(founders.map(listKey));
  if (listKey(member) !== commonList) {
    const other = founders.find((one) => listKey(one) === commonList)?.list ?? "";
    return fault("list", { flag: LIST, value: member.list, other, places: member.places(LIST) });
  }
  const token = member.text(TOKEN), commonToken = mostCommon(founders.map((one) => one.text(TOKEN)));
  if (token === commonToken || member.text("discovery") !== "") return null;
  return fault("token", {
    flag: TOKEN,
    value: token,
    other: commonToken ?? "",
    places: member.places(TOKEN),
  });
}

/** Why one of the members that list this one cannot dial it. */
export function unreachability(
  member: PastedMember,
  running: readonly PastedMember[],
  network: Network,
): Fault | null {
  const callers = running.filter((one) =>
    one !== member && member.listedUrls.some(({ url }) => one.list.includes(url))
  );
  return callers.map((caller) => network.dialFault(caller, member)).find(Boolean) ?? null;
}
