// Checks a member against its own entry in its list. (ServerConfig.VerifyBootstrap, VerifyJoinExisting)

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/start/member_flags.ts";
import { CannotTell, checkLimit } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { hasHost, type Hosts, isLocal, isWildcard, resolved } from "./hosts.ts";
import {
  ADVERTISE_PEER,
  advertisedUrls,
  INITIAL_CLUSTER,
  isJoining,
  isolatedContainer,
  LISTEN_PEER,
  type Member,
  placeOf,
  placesOf,
  textOf,
} from "./member.ts";
import { urlsError } from "./values.ts";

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
  const repeated = urls.find((url, index) => urls.indexOf(url) < index);
  return repeated
    ? fault("urlTwice", { flag: INITIAL_CLUSTER, value: repeated, places, log: "has duplicate url" })
    : null;
}

/** The name that a list gives to the member's advertised URL; empty if it has no such entry. */
export function listedNameOf(member: Member, entries = member.entries): string {
  const advertised = advertisedUrls(member);
  const entry = [...entries].find(([, urls]) => urls.some((url) => advertised.includes(url)));
  return entry?.[0] ?? "";
}

function nameFault(member: Member): Fault {
  const { name, launch } = member;
  const other = listedNameOf(member);
  const log = `couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`;
  const details = { value: name, other, log };
  if (member.settings.has("name")) {
    const flags = other.trim() === name ? [INITIAL_CLUSTER, "name"] : ["name", INITIAL_CLUSTER];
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
  const isSimple = listed.length === 1 && advertised.length === 1;
  const log =
    `--initial-cluster has ${member.name}=${listed} but missing from --${ADVERTISE_PEER}=${advertised}`;
  return fault(member.settings.has(INITIAL_CLUSTER) ? "urlNotListed" : "defaultList", {
    flag: ADVERTISE_PEER,
    value: listed.join(),
    other: advertised.join(),
    places: placesOf(member, ADVERTISE_PEER, INITIAL_CLUSTER),
    log: isSimple ? log : "",
  });
}

/** etcd resolves names before it compares a member's URLs with its entry. (netutil.URLStringsEqual) */
function advertisesListedUrls(member: Member, hosts: Hosts): boolean {
  const advertised = member.urls[ADVERTISE_PEER];
  const isAdvertised = (listed: Endpoint) =>
    advertised.some(({ url }) => url === listed.url) ||
    advertised.some((one) => resolveAlike([listed, one], member, hosts));
  const writtenCount = member.entries.get(member.name)!.length;
  return writtenCount === advertised.length && member.listedUrls.length === advertised.length &&
    member.listedUrls.every(isAdvertised);
}

function resolveAlike(
  [listed, advertised]: readonly [Endpoint, Endpoint],
  member: Member,
  hosts: Hosts,
): boolean {
  if (listed.scheme !== advertised.scheme || listed.port !== advertised.port) return false;
  // etcd resolves every name but this one.
  if (listed.host === "localhost" || advertised.host === "localhost") return false;
  const both = [listed, advertised].map(({ host }) => resolved(host, hosts));
  if (both[0] === both[1] || both.every((host) => hasHost(isolatedContainer(member), host))) return true;
  const isAnothers = [...member.entries.values()].flat().includes(advertised.url);
  const name = both.find((host) => !isAddress(host));
  if (name === undefined || isAnothers || both.some(isLocal)) return false;
  throw new CannotTell("resolve", name, placeOf(member, ADVERTISE_PEER));
}

/** A member starts even if it cannot hear calls to its own URL. A container's port may be published as another. */
export function listenerWarning(member: Member, hosts: Hosts): Fault | null {
  const canHear = (url: Endpoint, listener: Endpoint) => {
    const isLoopbackOnly = isLocal(listener.host) && !isWildcard(listener.host);
    const isSamePort = listener.port === url.port || isolatedContainer(member) !== undefined;
    return listener.scheme === url.scheme && isSamePort &&
      (!isLoopbackOnly || isLocal(resolved(url.host, hosts)));
  };
  const isHeard = member.listedUrls.some((url) => member.urls[LISTEN_PEER].some((one) => canHear(url, one)));
  // Nothing dials a member that has neither peers nor an address of its own.
  const isPrivate = member.entries.size === 1 && member.listedUrls.every(({ host }) => isLocal(host));
  return isHeard || isPrivate ? null : notListening(member, member.listedUrls[0]!);
}

export function notListening(member: Member, { url }: Endpoint): Fault {
  const places = placesOf(member, LISTEN_PEER);
  return fault("notListening", { flag: LISTEN_PEER, value: url, other: textOf(member, LISTEN_PEER), places });
}
