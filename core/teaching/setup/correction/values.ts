// Proposes new values. Each comes from the paste: from the other files, from the list, or from the member itself.

import { type Endpoint, isBindable } from "#core/etcd/flags/urls.ts";
import { isAddress } from "#core/etcd/start/member_flags.ts";
import type { Check, CheckedMember } from "../check.ts";
import { mostCommon } from "../cluster/disagreements.ts";
import { hasHost, isLocal, isWildcard, resolved } from "../member/hosts.ts";
import {
  ADVERTISE_CLIENT,
  ADVERTISE_PEER,
  advertisedUrls,
  CLUSTER_STATE,
  INITIAL_CLUSTER,
  isJoining,
  isolatedContainer,
  LISTEN_CLIENT,
  LISTEN_FLAGS,
  LISTEN_PEER,
  listingOf,
  type Member,
  ownEntries,
  textOf,
  type UrlFlag,
} from "../member/member.ts";
import { listedNameOf } from "../member/own_entry.ts";
import type { Evidence, Proposal } from "./proposal.ts";

/** The same number for every fault of one kind, so that members with the same fault are corrected together. */
export function valueProposals(member: CheckedMember, check: Check): Proposal[] {
  const { kind, flag, other } = member.fault!;
  const common = (one: string) => mostCommon(check.members.map((each) => textOf(each, one)));
  const commonList = mostCommon(check.members.map(({ list }) => list));
  switch (kind) {
    case "badList":
    case "noList":
      return [proposal("otherFiles", { [INITIAL_CLUSTER]: commonList })];
    case "defaultList": {
      const name = listedNameOf(member, listingOf(commonList ?? "", "").entries);
      return [proposal("otherFiles", { [INITIAL_CLUSTER]: commonList, name })];
    }
    case "token":
    case "list":
      return [proposal("otherFiles", { [flag]: other })];
    case "timeouts": {
      const flags = ["heartbeat-interval", "election-timeout"];
      const differing = flags.filter((one) => common(one) !== textOf(member, one));
      return [proposal("otherFiles", Object.fromEntries(differing.map((one) => [one, common(one)])))];
    }
    case "nameCommentedOut":
    case "noName":
    case "nameNotListed":
      return [proposal("list", { name: nameFor(member, check) })];
    case "urlNotListed":
    case "urlTwice":
      return [
        proposal("otherFiles", {
          [INITIAL_CLUSTER]: isAt(member, member.urls[ADVERTISE_PEER], check) ? commonList : undefined,
        }),
        proposal("list", { [ADVERTISE_PEER]: listedUrlsFor(member, check) }),
        proposal("list", { name: nameFor(member, check) }),
        proposal("ownAddress", { [INITIAL_CLUSTER]: listWithOwnUrls(member, check) }),
      ];
    case "noCluster":
      return [proposal("noFounder", { [CLUSTER_STATE]: "new" })];
    case "notExisting":
      return [proposal("memberAdd", { [CLUSTER_STATE]: "existing" })];
    case "noClientUrl":
      return [proposal("ownAddress", { [ADVERTISE_CLIENT]: clientUrlFor(member) })];
    case "bindName":
      return [proposal("ownAddress", listenersWithAddresses(member, check))];
    case "foreignAddress":
      return [proposal("ownAddress", { [flag]: listenersOnOwnMachine(member, flag as UrlFlag) })];
    case "notListening":
      return [proposal("ownAddress", { [LISTEN_PEER]: listenersWithListed(member, check) })];
    default:
      return [];
  }
}

/** Without one of its values, it proposes nothing. */
function proposal(evidence: Evidence, values: Readonly<Record<string, string | undefined>>): Proposal {
  const isComplete = Object.values(values).every(Boolean);
  return isComplete ? { evidence, values: values as Record<string, string> } : { evidence };
}

const LIST_FAULTS = ["nameNotListed", "defaultList", "urlNotListed", "urlTwice", "noList"];

/** One list for all, from the members' own names and URLs, if it is as long as the lists that they have. */
export function commonListProposal(check: Check): Proposal {
  const { members, culprits, missing } = check;
  const fits = (member: Member) =>
    !isJoining(member) && member.settings.has(ADVERTISE_PEER) &&
    isAt(member, member.urls[ADVERTISE_PEER], check) &&
    (!member.settings.has(INITIAL_CLUSTER) || [...member.entries.values()].flat().length === members.length);
  const isSupported = LIST_FAULTS.includes(culprits[0]!.fault!.kind) && missing.length === 0 &&
    members.every(fits);
  return proposal("ownEntries", {
    [INITIAL_CLUSTER]: isSupported ? members.map(ownEntries).join() : undefined,
  });
}

/** Whether the member listens for peers at these URLs, and none of its other URLs puts it elsewhere. */
function isAt(member: Member, urls: readonly Endpoint[], { hosts }: Check): boolean {
  const isHeard = (url: Endpoint) =>
    member.urls[LISTEN_PEER].some((listener) =>
      listener.scheme === url.scheme && listener.port === url.port &&
      (isWildcard(listener.host) || resolved(listener.host, hosts) === resolved(url.host, hosts))
    );
  const ownHosts = [LISTEN_PEER, LISTEN_CLIENT, ADVERTISE_CLIENT] as const;
  const named = ownHosts.flatMap((flag) => member.urls[flag]).map(({ host }) => resolved(host, hosts));
  const elsewhere = named.filter((host) => !isLocal(host));
  const isOwn = ({ host }: Endpoint) =>
    elsewhere.length === 0 || elsewhere.includes(resolved(host, hosts)) ||
    hasHost(isolatedContainer(member), host);
  return urls.length > 0 && urls.every((url) => isHeard(url) && isOwn(url));
}

/** The name that its list gives to its address, unless another member has that name. */
function nameFor(member: Member, check: Check): string | undefined {
  const name = listedNameOf(member);
  const isFree = check.members.every((one) => one.name !== name);
  const hosts = member.urls[ADVERTISE_PEER].map(({ host }) => resolved(host, check.hosts));
  const bound = member.urls[LISTEN_PEER].map(({ host }) => host).filter((host) => !isLocal(host));
  // The advertised URL may be a copy of another member's.
  const listensElsewhere = bound.length > 0 &&
    hosts.every((host) => isAddress(host) && !bound.includes(host));
  return isFree && !listensElsewhere ? name : undefined;
}

function listedUrlsFor(member: Member, check: Check): string | undefined {
  return isAt(member, member.listedUrls, check) ? member.listedUrls.map(({ url }) => url).join() : undefined;
}

/** Its list, with its advertised URLs in its own entry. */
function listWithOwnUrls(member: Member, check: Check): string | undefined {
  if (!member.settings.has(ADVERTISE_PEER) || !isAt(member, member.urls[ADVERTISE_PEER], check)) {
    return undefined;
  }
  const entries = [...member.entries].flatMap(([name, urls]) => {
    const own = name === member.name ? advertisedUrls(member) : urls;
    return own.map((url) => `${name}=${url}`);
  });
  return entries.join();
}

function withHost({ scheme, port }: Endpoint, host: string): string {
  return `${scheme}://${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Its widest client listener. For a wildcard, the host is the one that it gives its peers. */
function clientUrlFor({ urls }: Member): string | undefined {
  const listeners = urls[LISTEN_CLIENT];
  const specific = listeners.find(({ host }) => !isLocal(host));
  const wildcard = listeners.find(({ host }) => isWildcard(host));
  if (specific !== undefined || wildcard === undefined) return (specific ?? listeners[0])?.url;
  const peerHost = urls[ADVERTISE_PEER].find(({ host }) => !isLocal(host))?.host;
  return peerHost && withHost(wildcard, peerHost);
}

/** The IP address that the paste gives this host of the member: in /etc/hosts, or as its container's. */
function addressOf(host: string, member: Member, { hosts }: Check): string | undefined {
  const container = isolatedContainer(member);
  if (container !== undefined) return hasHost(container, host) ? container.addresses[0] : undefined;
  const address = resolved(host, hosts);
  return isAddress(address) && !isLocal(address) ? address : undefined;
}

function listenersWithAddresses(member: Member, check: Check): Record<string, string | undefined> {
  const named = LISTEN_FLAGS.filter((flag) => !member.urls[flag].every(isBindable));
  return Object.fromEntries(named.map((flag) => {
    const advertised = member.urls[flag === LISTEN_PEER ? ADVERTISE_PEER : ADVERTISE_CLIENT];
    const ownAddresses = advertised.flatMap(({ host }) => addressOf(host, member, check) ?? []);
    const urls = member.urls[flag].map((url) => {
      if (isBindable(url)) return url.url;
      const address = addressOf(url.host, member, check) ?? ownAddresses[0];
      // The name may be a copy of another member's.
      return address && ownAddresses.includes(address) ? withHost(url, address) : undefined;
    });
    return [flag, urls.every(Boolean) ? [...new Set(urls)].join() : undefined];
  }));
}

function listenersOnOwnMachine(member: CheckedMember, flag: UrlFlag): string | undefined {
  const machine = isolatedContainer(member) ? isolatedContainer(member)!.addresses[0] : member.fate?.machine;
  if (!machine || !isAddress(machine)) return undefined;
  const urls = member.urls[flag].map((url) => isLocal(url.host) ? url.url : withHost(url, machine));
  return [...new Set(urls)].join();
}

/** The listeners that it has been given stay. */
function listenersWithListed(member: Member, check: Check): string | undefined {
  const added = member.listedUrls.map((url) => {
    const address = isLocal(url.host) && !isWildcard(url.host)
      ? url.host
      : addressOf(url.host, member, check);
    return address && withHost(url, address);
  });
  const kept = member.settings.has(LISTEN_PEER) ? member.urls[LISTEN_PEER].map(({ url }) => url) : [];
  return added.every(Boolean) ? [...kept, ...added].join() : undefined;
}
