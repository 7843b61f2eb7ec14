// Finds the list that discovery would give a member.

import { CannotTell } from "../cannot_tell.ts";
import type { Context, JudgedMember } from "../member/judge_member.ts";
import {
  advertisedUrls,
  isJoining,
  listingOf,
  ownEntries,
  placeOf,
  textOf,
  usesDiscovery,
} from "../member/member.ts";
import { listFault } from "../member/own_entry.ts";
import type { Surroundings } from "../paste/surroundings.ts";

/** Without a stated size, fewer members than this are more likely a part of the cluster than all of it. */
const ASSUMED_SIZE_MIN = 3;
/** Such as `https://discovery.example.com/3e86b5`. */
const TOKEN_URL = /^https?:\/\/\S+\/\w/;

/**
 * The members, with a new list for each that uses discovery.
 * @throws CannotTell unless the paste shows what the service or DNS answers.
 */
export function withDiscoveredLists(
  members: readonly JudgedMember[],
  surroundings: Surroundings,
  context: Context,
): JudgedMember[] {
  return members.map((member) => {
    if (!usesDiscovery(member) || member.exit !== null) return member;
    const token = textOf(member, "discovery");
    const list = token !== ""
      ? listFromService(token, members, surroundings)
      : listFromDns(member, surroundings, context);
    if (list === null || isJoining(member)) {
      const source = token || textOf(member, "discovery-srv");
      throw new CannotTell("discovery", source, placeOf(member, "discovery", "discovery-srv"));
    }
    const discovered = { ...member, ...listingOf(list, member.name) };
    return { ...discovered, exit: listFault(discovered, context.hosts) };
  });
}

/** Null unless the pasted members fill the token's slots exactly. */
function listFromService(
  token: string,
  members: readonly JudgedMember[],
  { discoverySize }: Surroundings,
): string | null {
  const registered = members.filter((one) => textOf(one, "discovery") === token && one.exit === null);
  const names = new Set(registered.map(({ name }) => name));
  const size = discoverySize ?? Math.max(ASSUMED_SIZE_MIN, members.length);
  const isFull = registered.length === size && names.size === size;
  return isFull && TOKEN_URL.test(token) ? registered.map(ownEntries).join() : null;
}

/** Null unless the paste has the member's own SRV record. */
function listFromDns(member: JudgedMember, { records }: Surroundings, { release }: Context): string | null {
  const domain = textOf(member, "discovery-srv").replace(/\.$/, "");
  const urls = [...new Set(records.filter((one) => one.domain === domain).map(({ peerUrl }) => peerUrl))];
  const own = advertisedUrls(member);
  // etcd 3.4 finds members only by the records for TLS. (embed.Config.GetDNSClusterNames)
  const areIgnored = release === "3.4" && urls.some((url) => url.startsWith("http:"));
  if (areIgnored || !own.every((url) => urls.includes(url))) return null;
  // The records have no names for the other members, so etcd numbers them.
  return urls.map((url, index) => `${own.includes(url) ? member.name : index}=${url}`).join();
}
