// A member and its entry in a list (--initial-cluster) disagree about its peer URL or its name. This file weighs the
// rest of the paste to say which of the two has the typo. Copies of one list count once, since a typo is copied too.

import type { Endpoint } from "#core/etcd/flags/urls.ts";
import { hasHost, type Hosts, isLocal, resolved } from "../member/hosts.ts";
import {
  ADVERTISE_CLIENT,
  ADVERTISE_PEER,
  advertisedUrls,
  INITIAL_CLUSTER,
  isolatedContainer,
  LISTEN_CLIENT,
  LISTEN_PEER,
  type Member,
  type UrlFlag,
} from "../member/member.ts";
import { irregularityOf } from "../member/patterns.ts";
import { endpointsOf } from "../member/values.ts";
import { matches, startOf } from "../paste/traced.ts";

export interface Typo {
  readonly side: "list" | "member";
  /** Nothing but the pattern of the other members' values speaks for the other side. */
  readonly isByPattern: boolean;
}

export interface UrlDispute {
  readonly member: Member;
  /** The member whose list has the entry. It may be the member itself. */
  readonly holder: Member;
  readonly advertised: Endpoint;
  readonly listed: Endpoint;
}

export interface Paste {
  readonly members: readonly Member[];
  readonly hosts: Hosts;
}

export const URL_PARTS = ["scheme", "host", "port"] as const;
export type UrlPart = (typeof URL_PARTS)[number];

/** Returns null unless the member sets one peer URL, and the holder's list gives it one other. */
export function urlDisputeOf(member: Member, holder: Member = member): UrlDispute | null {
  if (!member.settings.has(ADVERTISE_PEER) || !holder.settings.has(INITIAL_CLUSTER)) return null;
  const advertised = member.urls[ADVERTISE_PEER];
  const listed = endpointsOf(holder.entries.get(member.name)?.join() ?? "");
  if (advertised.length !== 1 || listed.length !== 1 || advertised[0]!.url === listed[0]!.url) return null;
  return { member, holder, advertised: advertised[0]!, listed: listed[0]! };
}

/** Returns null if the paste does not show which URL is wrong. */
export function urlTypoOf(dispute: UrlDispute, paste: Paste): Typo | null {
  const { member, holder, advertised, listed } = dispute;
  const others = paste.members.filter((one) => one !== member);
  const isAnothers = ({ url }: Endpoint) =>
    others.some((one) => advertisedUrls(one).includes(url) && holder.entries.get(one.name)?.includes(url));
  if (isAnothers(advertised)) return { side: "member", isByPattern: false };
  // The member may have the right address under a copied name.
  const hasOtherEntry = [...holder.entries].some(([name, urls]) =>
    urls.includes(advertised.url) && others.every((one) => one.name !== name)
  );
  const parts = URL_PARTS.filter((part) => advertised[part] !== listed[part]);
  const typos = parts.map((part) => {
    const shown = sideShownFor(part, dispute, paste);
    if (shown !== null) return { side: shown, isByPattern: false };
    if (hasOtherEntry) return null;
    if (isAnothers(listed)) return { side: "list", isByPattern: false } as const;
    return typoByVotes(repetitionVote(part, dispute), urlPatternVote(part, dispute, paste));
  });
  const areUnanimous = typos.every((typo) => typo !== null && typo.side === typos[0]!.side);
  return areUnanimous ? typos.find((typo) => typo!.isByPattern) ?? typos[0] ?? null : null;
}

/** The side that a fact contradicts, such as the member's container, its listener, or another member's list. */
function sideShownFor(part: UrlPart, dispute: UrlDispute, { members, hosts }: Paste): Typo["side"] | null {
  const { member, advertised, listed } = dispute;
  const has = (url: Endpoint) => (own: Endpoint) =>
    part === "host" ? resolved(own.host, hosts) === resolved(url.host, hosts) : own[part] === url[part];
  const container = isolatedContainer(member);
  const isInOtherList = (url: Endpoint) =>
    members.some((one) =>
      one !== member && endpointsOf(one.entries.get(member.name)?.join() ?? "").some(has(url))
    );
  const isUsedByOwn = (url: Endpoint, flag: UrlFlag) =>
    member.settings.has(flag) && member.urls[flag].some(has(url));
  const peerPorts = member.urls[LISTEN_PEER].map(({ port }) => port);
  const isPublished = ({ host, port }: Endpoint) =>
    !hasHost(container, host) &&
    (container?.ports ?? []).some(({ outer, inner }) => outer === port && peerPorts.includes(inner));
  const shownByOne = (isRight: (url: Endpoint) => boolean): Typo["side"] | null => {
    if (isRight(advertised) === isRight(listed)) return null;
    return isRight(listed) ? "member" : "list";
  };

  const byMachine = {
    scheme: null,
    host: shownByOne(({ host }) => hasHost(container, host)) ??
      shownByOne(({ host }) => isReachable(host, member)),
    port: shownByOne(isPublished),
  }[part];
  if (byMachine !== null) return byMachine;
  // Each side is expected to agree with itself, so only support from the other side counts.
  if (isUsedByOwn(listed, LISTEN_PEER)) return "member";
  if (isInOtherList(advertised)) return "list";
  // A machine may have one address for peers and another for clients.
  const servesClientsThere = part === "host" && !isLocal(listed.host) && usedByClients(listed, member);
  return servesClientsThere && !isUsedByOwn(advertised, LISTEN_PEER) ? "member" : null;
}

/** Peers on other machines cannot dial loopback, and nothing is advertised as a wildcard. */
function isReachable(host: string, { name, entries }: Member): boolean {
  const peerUrls = [...entries].flatMap(([peer, urls]) => peer === name ? [] : urls);
  const isOneMachine = endpointsOf(peerUrls.join()).some((url) => isLocal(url.host));
  return !isLocal(host) || (isOneMachine && host !== "0.0.0.0");
}

function usedByClients({ host }: Endpoint, { urls }: Member): boolean {
  return [...urls[LISTEN_CLIENT], ...urls[ADVERTISE_CLIENT]].some((url) => url.host === host);
}

/** Positive if the member is right, negative if the list is. */
type Vote = number;

function typoByVotes(byRepetition: Vote, byPattern: Vote): Typo | null {
  const sum = byRepetition + byPattern;
  return sum === 0 ? null : { side: sum > 0 ? "list" : "member", isByPattern: byRepetition === 0 };
}

/** A value that the member's settings spell out twice is no slip. One from a variable is written only once. */
function repetitionVote(part: UrlPart, { member, advertised, listed }: UrlDispute): Vote {
  if (part === "host" && !isLocal(listed.host) && usedByClients(listed, member)) return 0;
  const flags = [ADVERTISE_PEER, LISTEN_PEER, ...part === "host" ? [ADVERTISE_CLIENT, LISTEN_CLIENT] : []];
  return placesOfWord(`${advertised[part]}`, { member, flags }).size > 1 ? 1 : 0;
}

/** The distinct offsets at which these settings spell the word. */
function placesOfWord(
  word: string,
  { member, flags }: { member: Member; flags: readonly string[] },
): Set<number> {
  const escaped = word.replace(/\W/g, "\\$&");
  const pattern = new RegExp(`(?<![A-Za-z0-9])${escaped}(?![A-Za-z0-9])`, "g");
  const values = flags.flatMap((flag) => member.settings.get(flag)?.value ?? []);
  return new Set(values.flatMap((value) => matches(value, pattern)).map(startOf));
}

function urlPatternVote(part: UrlPart, dispute: UrlDispute, { members }: Paste): Vote {
  const { member, holder, advertised, listed } = dispute;
  // If another entry is disputed too, the list's pattern may be the mistake itself.
  if (members.some((one) => one !== member && urlDisputeOf(one, holder) !== null)) return 0;
  const seriesWith = (own: Endpoint) =>
    [...holder.entries].map(([name, urls]) =>
      `${(name === member.name ? own : endpointsOf(urls.join())[0])?.[part]}`
    );
  return patternVote(seriesWith(advertised), seriesWith(listed));
}

function patternVote(withOwn: readonly string[], withListed: readonly string[]): Vote {
  return Math.sign(irregularityOf(withListed) - irregularityOf(withOwn));
}

/**
 * @param listedName is what the member's own list calls its URL.
 * @returns null if the paste does not show which name is wrong.
 */
export function nameTypoOf(member: Member, listedName: string, { members }: Paste): Typo | null {
  const others = members.filter((one) => one !== member);
  const isTaken = (name: string) => others.some((one) => one.name === name);
  if (isTaken(member.name) || member.entries.has(member.name)) return { side: "member", isByPattern: false };
  const isInOtherList = others.some(({ entries }) => entries.has(member.name));
  // A list that has a name twice gives it several URLs.
  const isRepeated = member.entries.get(listedName)!.some((url) => !advertisedUrls(member).includes(url));
  if (isTaken(listedName) || isInOtherList || isRepeated) return { side: "list", isByPattern: false };

  const seriesWith = (own: string) =>
    [...member.entries.keys()].map((name) => name === listedName ? own : name);
  const areOthersListed = others.every(({ name }) => member.entries.has(name));
  const byPattern = areOthersListed ? patternVote(seriesWith(member.name), seriesWith(listedName)) : 0;
  const byMention = Number(isMentioned(member.name, member)) - Number(isMentioned(listedName, member));
  return typoByVotes(byMention, byPattern);
}

/** Whether the member's host, container or directory has this name too, other than through the same variable. */
function isMentioned(name: string, member: Member): boolean {
  const { host, container } = member.launch;
  const ownPlaces = placesOfWord(name, { member, flags: ["name", INITIAL_CLUSTER] });
  const places = placesOfWord(name, { member, flags: ["data-dir", ADVERTISE_PEER, ADVERTISE_CLIENT] });
  return host === name || container?.names.includes(name) === true ||
    [...places].some((at) => !ownPlaces.has(at));
}
