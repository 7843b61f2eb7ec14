// Collects what pasted text says besides the members' settings: lines of /etc/hosts, DNS records, `member add`
// commands, the size of a discovery token, and etcd's release.

import { isLogLine } from "./logs.ts";
import { hasSetting } from "./launch.ts";
import { isKnown, startOf, type Traced } from "./traced.ts";

export interface Surroundings {
  /** From lines of /etc/hosts. */
  readonly hosts: readonly HostEntry[];
  readonly records: readonly SrvRecord[];
  /** The members that `etcdctl member add` commands announce. */
  readonly added: readonly AddedMember[];
  /** It has such a command, or prose or a comment that speaks of one. */
  readonly mentionsAddition: boolean;
  /** The cluster size with which a discovery token is created, or null if the paste does not show it. */
  readonly discoverySize: number | null;
  readonly releases: readonly NamedRelease[];
  /** Prose and comments, which may tell of addresses that the settings do not show. */
  readonly remarks: readonly Traced[];
}

export interface HostEntry {
  readonly name: string;
  readonly address: string;
  readonly at: number;
}

export interface SrvRecord {
  readonly domain: string;
  readonly peerUrl: string;
  readonly at: number;
}

export interface AddedMember {
  readonly peerUrls: readonly string[];
  readonly at: number;
}

export interface NamedRelease {
  /** Such as "3.5". */
  readonly release: string;
  readonly at: number;
}

/** `10.0.1.10 db1 db1.example.com # first` */
const HOSTS_LINE = /^(?<address>\d{1,3}(?:\.\d{1,3}){3})(?<names>(?:\s+[A-Za-z][\w.-]*)+)\s*(?:#.*)?$/;
/** `_etcd-server._tcp.example.com. 300 IN SRV 0 0 2380 db1.example.com.` */
const SRV_LINE =
  /^_etcd-server(?<ssl>-ssl)?\._tcp\.(?<domain>\S+?)\.?\s.*\bSRV\s+\d+\s+\d+\s+(?<port>\d+)\s+(?<target>\S+?)\.?$/;
/** `etcd v3.5.9`, `ETCD_VER=v3.4.27` or `etcd-v3.5.9-linux-amd64` */
const RELEASE =
  /\betcd(?:[ _-]?(?:ver|version|版本)["']?)?[ :=：/-]{0,3}["']?v?(?<release>[23]\.\d{1,2})(?:\.[\dx]{1,2})?(?![\d.]*\d)/gi;
/** `…/new?size=3` or `…/_config/size -d value=3` */
const DISCOVERY_SIZE = /(?:_config\/size\b.*value|\/new\?size)=(?<size>\d{1,2})\b/;
/** `etcdctl member add db2 --peer-urls=URLS`, or without the flag in the v2 API */
const MEMBER_ADD = / member add (?:.{0,500}--peer-urls[= ]|\S+ )(?<urls>http\S+)/;
/** "after member add", or the "Member … added to cluster" that it prints. */
const ADDITION = /\bmember add\b|\badded to (?:the )?cluster\b/i;

interface Sources {
  /** The lines of prose and comments. */
  readonly remarks: readonly Traced[];
  /** The words of each command that starts no member. */
  readonly commands: readonly (readonly Traced[])[];
  /** Every text that may name a release. */
  readonly releaseHints: readonly Traced[];
}

export function surroundingsOf({ remarks, commands, releaseHints }: Sources): Surroundings {
  const sizes = commands.flatMap((words) => DISCOVERY_SIZE.exec(lineOf(words))?.groups?.size ?? []);
  const additions = commands.flatMap((words) => addedBy(words) ?? []);
  // A guide may show the same command twice.
  const additionsByUrls = Map.groupBy(additions, ({ peerUrls }) => peerUrls.join());
  return {
    hosts: remarks.flatMap(hostsIn),
    records: remarks.flatMap(recordsIn),
    added: [...additionsByUrls.values()].map(([first]) => first!),
    mentionsAddition: additions.length > 0 || remarks.some(({ text }) => ADDITION.test(text)),
    discoverySize: sizes.length > 0 ? Number(sizes.at(-1)) : null,
    releases: releaseHints.flatMap(releasesIn),
    remarks: remarks.filter(({ text }) => !isLogLine(text) && !hasSetting(text) && !HOSTS_LINE.test(text)),
  };
}

/** Reads `etcdctl member add`. Returns null for any other command, for a learner, and for an unresolved URL. */
export function addedBy(words: readonly Traced[]): AddedMember | null {
  const line = lineOf(words);
  const urls = MEMBER_ADD.exec(line)?.groups?.urls;
  if (urls === undefined || !isKnown(urls)) return null;
  if (!line.includes("etcdctl") || line.includes("--learner")) return null;
  return { peerUrls: urls.split(","), at: startOf(words[0]!) };
}

function lineOf(words: readonly Traced[]): string {
  return words.map(({ text }) => text).join(" ");
}

function hostsIn(line: Traced): HostEntry[] {
  const groups = HOSTS_LINE.exec(line.text)?.groups;
  if (groups === undefined) return [];
  const names = groups.names!.trim().split(/\s+/);
  return names.map((name) => ({ name, address: groups.address!, at: startOf(line) }));
}

function recordsIn(line: Traced): SrvRecord[] {
  const groups = SRV_LINE.exec(line.text)?.groups;
  if (groups === undefined) return [];
  const scheme = groups.ssl ? "https" : "http";
  return [{
    domain: groups.domain!,
    peerUrl: `${scheme}://${groups.target}:${groups.port}`,
    at: startOf(line),
  }];
}

function releasesIn({ text, at }: Traced): NamedRelease[] {
  return [...text.matchAll(RELEASE)].map((match) => ({
    release: match.groups!.release!,
    at: at[match.index]!,
  }));
}
