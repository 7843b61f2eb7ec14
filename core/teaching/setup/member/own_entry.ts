// Checks a member against its own entry in its list, which is the value of --initial-cluster.
// (etcd's ServerConfig.VerifyBootstrap and VerifyJoinExisting)

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/start/member_flags.ts";
import { CannotTell, checkLimit } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { hasHost, type Hosts, isLocal, resolved } from "./hosts.ts";
import {
  ADVERTISE_PEER,
  advertisedUrls,
  INITIAL_CLUSTER,
  isJoining,
  isolatedContainer,
  type Member,
  placeOf,
  placesOf,
} from "./member.ts";
import { urlsError } from "./values.ts";

/** Only bounds the length of a list that the check accepts. etcd has no such limit. */
const URLS_PER_MEMBER_MAX = 4;

/** Why etcd refuses the member's list. */
export function listFault(member: Member, hosts: Hosts): Fault | null {
  const places = placesOf(member, INITIAL_CLUSTER);
  const urls = [...member.entries.values()].flat();
  checkLimit("members", urls.length / URLS_PER_MEMBER_MAX, places[0]);
  for (const [name, listed] of member.entries) {
    const log = urlsError(listed, places[0]!);
    const value = [name, listed.join()].filter(Boolean).join("=");
    if (log !== undefined) return fault("badList", { flag: INITIAL_CLUSTER, value, places, log });
  }
  if (!member.entries.has(member.name)) return nameFault(member);
  if (!isJoining(member) && !advertisesListedUrls(member, hosts)) return urlFault(member);
  return repeatedUrlFault(member);
}

export function repeatedUrlFault(member: Member): Fault | null {
  const places = placesOf(member, INITIAL_CLUSTER);
  const urls = [...member.entries.values()].flat();
  const repeated = urls.find((url, index) => urls.indexOf(url) < index);
  if (!repeated) return null;
  return fault("urlTwice", { flag: INITIAL_CLUSTER, value: repeated, places, log: "has duplicate url" });
}

/** The name that a list gives to the member's advertised URL; empty if it has no such entry. */
export function listedNameOf(member: Member, entries = member.entries): string {
  const advertised = advertisedUrls(member);
  const entry = [...entries].find(([, urls]) => urls.some((url) => advertised.includes(url)));
  return entry?.[0] ?? "";
}

function nameFault(member: Member): Fault {
  const { name, launch } = member;
  const listedName = listedNameOf(member);
  const log = `couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`;
  const details = { value: name, other: listedName, log };
  if (member.settings.has("name")) {
    // If the two names differ only by a space, the mistake is in the list, so that is shown first.
    const flags = listedName.trim() === name ? [INITIAL_CLUSTER, "name"] : ["name", INITIAL_CLUSTER];
    return fault("nameNotListed", { ...details, flag: flags[0]!, places: placesOf(member, ...flags) });
  }
  const places = placesOf(member, INITIAL_CLUSTER);
  const comment = launch.commentedOut?.find(({ flag }) => flag === "name");
  if (comment === undefined) return fault("noName", { ...details, flag: "name", places });
  return fault("nameCommentedOut", { ...details, flag: "name", places: [comment.hash.from, ...places] });
}

function urlFault(member: Member): Fault {
  const listed = member.entries.get(member.name)!;
  const advertised = advertisedUrls(member);
  const hasSingleUrls = listed.length === 1 && advertised.length === 1;
  const log =
    `--initial-cluster has ${member.name}=${listed} but missing from --${ADVERTISE_PEER}=${advertised}`;
  return fault(member.settings.has(INITIAL_CLUSTER) ? "urlNotListed" : "defaultList", {
    flag: ADVERTISE_PEER,
    value: listed.join(),
    other: advertised.join(),
    places: placesOf(member, ADVERTISE_PEER, INITIAL_CLUSTER),
    log: hasSingleUrls ? log : "",
  });
}

/** etcd resolves names before it compares a member's URLs with its entry. (netutil.URLStringsEqual) */
function advertisesListedUrls(member: Member, hosts: Hosts): boolean {
  const advertised = member.urls[ADVERTISE_PEER];
  const isAdvertised = (listed: Endpoint) =>
    advertised.some(({ url }) => url === listed.url) ||
    advertised.some((url) => resolveAlike({ listed, advertised: url, member, hosts }));
  // `listedUrls` has no duplicates, so the entry as it is written is counted too.
  const writtenCount = member.entries.get(member.name)!.length;
  const haveSameCount = writtenCount === advertised.length && member.listedUrls.length === advertised.length;
  return haveSameCount && member.listedUrls.every(isAdvertised);
}

interface UrlComparison {
  readonly listed: Endpoint;
  readonly advertised: Endpoint;
  readonly member: Member;
  readonly hosts: Hosts;
}

/** @throws CannotTell if the answer depends on a name that the paste does not resolve. */
function resolveAlike({ listed, advertised, member, hosts }: UrlComparison): boolean {
  if (listed.scheme !== advertised.scheme || listed.port !== advertised.port) return false;
  // etcd resolves every name but this one.
  if (listed.host === "localhost" || advertised.host === "localhost") return false;
  const bothHosts = [resolved(listed.host, hosts), resolved(advertised.host, hosts)];
  if (bothHosts[0] === bothHosts[1]) return true;
  if (bothHosts.every((host) => hasHost(isolatedContainer(member), host))) return true;

  const isListedForAnother = [...member.entries.values()].flat().includes(advertised.url);
  const unresolvedName = bothHosts.find((host) => !isAddress(host));
  if (unresolvedName === undefined || isListedForAnother || bothHosts.some(isLocal)) return false;
  throw new CannotTell("resolve", unresolvedName, placeOf(member, ADVERTISE_PEER));
}
