// The members that this browser has seen of each cluster, so that a later visit works while the member that the
// visitor names is down. Their addresses may have other owners by then, so each is kept with its member's ID.

import { isRecord, parsedJson } from "#core/base/json.ts";
import type { KnownMember } from "#core/cluster/local_status.ts";
import { remember, storedSetting } from "#web/base/stored_settings.ts";
import { type Endpoint, isSameEndpoint, readEndpoint } from "./endpoints.ts";

export interface KnownCluster {
  /** The endpoints that the visitor or a command has named. */
  readonly named: readonly Endpoint[];
  /** The origin of that command, without its secret. */
  readonly command: string | null;
  readonly members: readonly KnownMember[];
}

const SETTING = "knownClusters";
const VERSION = 1;
const CLUSTER_COUNT_MAX = 8;

/** Replaces the clusters that have shared an endpoint with it. */
export function rememberCluster(cluster: KnownCluster): void {
  const others = knownClusters().filter((other) => !hasEndpoint(other, endpointsOf(cluster)));
  const text = JSON.stringify({
    version: VERSION,
    clusters: [cluster, ...others].slice(0, CLUSTER_COUNT_MAX),
  });
  if (text !== storedSetting(SETTING)) remember(SETTING, text);
}

/** The members of the cluster that was last seen at one of these endpoints. */
export function membersSeenAt(named: readonly Endpoint[]): readonly KnownMember[] {
  return knownClusters().find((cluster) => hasEndpoint(cluster, named))?.members ?? [];
}

/** The endpoints that the command at this origin has named. */
export function endpointsNamedBy(command: string): readonly Endpoint[] {
  return knownClusters().find((cluster) => cluster.command === command)?.named ?? [];
}

function endpointsOf({ named, members }: KnownCluster): Endpoint[] {
  return [...named, ...members.map(({ endpoint }) => endpoint)];
}

function hasEndpoint(cluster: KnownCluster, endpoints: readonly Endpoint[]): boolean {
  return endpointsOf(cluster).some((own) => endpoints.some((other) => isSameEndpoint(own, other)));
}

/** The newest first. */
function knownClusters(): readonly KnownCluster[] {
  const { version, clusters } = Object(parsedJson(storedSetting(SETTING) ?? ""));
  return version === VERSION && Array.isArray(clusters) ? clusters.filter(isCluster) : [];
}

function isCluster(stored: unknown): stored is KnownCluster {
  const { named, members } = Object(stored);
  const isEndpoint = (text: unknown) => typeof text === "string" && readEndpoint(text) === text;
  const isMember = (one: unknown) => isRecord(one) && typeof one.id === "string" && isEndpoint(one.endpoint);
  return Array.isArray(named) && named.every(isEndpoint) && Array.isArray(members) && members.every(isMember);
}
