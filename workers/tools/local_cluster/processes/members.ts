// The members of a local cluster: those that the runner configures itself, with the names and ports of etcd's
// tutorials, or the etcd processes of a Procfile, which go by their processes' names.

import { clusterList, flagArguments, startFlags } from "#core/etcd/flags/member_flags.ts";
import { hostIn, isLoopback, portIn } from "#core/etcd/flags/urls.ts";
import { join } from "node:path";
import { defaultMemberName } from "#core/cluster/identity.ts";
import { tutorialPorts } from "#core/cluster/local_status.ts";
import type { RelayOptions } from "../../local_members/peer_relay.ts";
import { isFree } from "../../local_members/ports.ts";

export interface LocalMember {
  readonly name: string;
  /** The name of its process: etcd1 runs infra1, as in the tutorials' Procfile. */
  readonly process: string;
  readonly clientUrl: string;
  /** The advertised URL, which leads to its relay. Empty for a member of a Procfile, as is `dataDir`. */
  readonly peerUrl: string;
  readonly dataDir: string;
  isLearner: boolean;
  /** Whether it bootstraps the cluster. The others join a running one. */
  readonly isFounder: boolean;
  /** Null for a member of a Procfile, whose peers reach it directly. */
  readonly relay: Pick<RelayOptions, "port" | "innerPort" | "guardsEtcd"> | null;
}

/** How the runner configures members. */
export interface MemberTemplate {
  readonly program: readonly string[];
  /** Whether the program is a real etcd. */
  readonly runsEtcd: boolean;
  /** The same for all members. */
  readonly flags: readonly string[];
  /** Each member takes three ports from here on; null for the tutorials' ports. */
  readonly firstPort: number | null;
  /** The folder of the data directories; "." for the current one. */
  readonly folder: string;
}

export const HOST = "127.0.0.1";
export const PORTS_PER_MEMBER = 3;
export const urlAt = (port: number): string => `http://${HOST}:${port}`;

/** @param place 0 for infra1. */
export function memberAt(
  place: number,
  { firstPort, folder, runsEtcd }: Pick<MemberTemplate, "firstPort" | "folder" | "runsEtcd">,
  { isLearner, isFounder }: Pick<LocalMember, "isLearner" | "isFounder">,
): LocalMember {
  const first = (firstPort ?? 0) + PORTS_PER_MEMBER * place;
  const [clientPort, port] = firstPort === null ? tutorialPorts(place) : [first, first + 1];
  const name = defaultMemberName(place);
  return {
    name,
    process: `etcd${place + 1}`,
    clientUrl: urlAt(clientPort),
    peerUrl: urlAt(port),
    dataDir: join(folder, `${name}.etcd`),
    isLearner,
    isFounder,
    relay: { port, innerPort: port + 1, guardsEtcd: runsEtcd },
  };
}

/** The flags that differ from member to member. */
export function ownFlags(member: LocalMember, all: readonly LocalMember[]): string[] {
  const peers = all.filter((peer) => peer.isFounder || !member.isFounder);
  const { name, dataDir, clientUrl, peerUrl, isFounder, relay } = member;
  const urls = { clientUrls: [clientUrl], peerUrls: [peerUrl], listenPeerUrls: [innerUrlOf(member)] };
  const list = clusterList(peers.map(({ name, peerUrl }) => ({ name, peerUrls: [peerUrl] })));
  const flags = flagArguments(
    startFlags({ name, dataDir, ...urls }, { state: isFounder ? "new" : "existing", list }),
  );
  return relay!.guardsEtcd ? [...flags, "--peer-auto-tls"] : flags;
}

/** Where the member itself listens for peers, behind its relay. */
export function innerUrlOf({ relay }: LocalMember): string {
  return `${relay!.guardsEtcd ? "https" : "http"}://${HOST}:${relay!.innerPort}`;
}

/** A port that the member's process needs, and on which something else listens. */
export function takenPortOf({ clientUrl, relay }: LocalMember): number | undefined {
  const { hostname, port } = new URL(clientUrl);
  const ports = [Number(port), ...(relay === null ? [] : [relay.innerPort])];
  return ports.find((one) => !isFree(one, hostname === "localhost" ? HOST : hostname));
}

/** False for a member that has no client URL yet. */
export function isRemote(url: string): boolean {
  return url !== "" && !isLoopback(hostIn(url));
}

/** This command may use only loopback, where a member with another address often listens too. */
export function onLoopback(url: string): string {
  const [scheme] = url.split(":");
  return hostIn(url).startsWith("127.") ? url : `${scheme}://${HOST}:${portIn(url)}`;
}
