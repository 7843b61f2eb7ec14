// Where `cluster run` looks for members that it has not started.

import { hostIn, isLoopback } from "#core/etcd/flags/urls.ts";
import { membersInFolder, USUAL_CLIENT_URLS } from "#workers/deno/restart/folder.ts";
import { urlAt } from "../processes/members.ts";

/** The client URLs of infra2 and infra3 in etcd's tutorials, and of infra1 in its Procfile. */
const TUTORIAL_CLIENT_URLS = [12379, 22379, 32379].map(urlAt);

/** Lists of client URLs: $ETCDCTL_ENDPOINTS alone if it is set, or else this folder's, then the usual ones. */
export function placesToLook(): (readonly string[])[] {
  const named = namedEndpoints();
  return named.length > 0 ? [named] : [heldClientUrls(), [...USUAL_CLIENT_URLS, ...TUTORIAL_CLIENT_URLS]];
}

export function namedEndpoints(): string[] {
  const endpoints = Deno.env.get("ETCDCTL_ENDPOINTS")?.match(/[^\s,]+/g) ?? [];
  return endpoints.map(withScheme);
}

export function isLocal(url: string): boolean {
  return /^https?:\/\//.test(url) && isLoopback(hostIn(url));
}

function withScheme(endpoint: string): string {
  return endpoint.includes("://")
    ? endpoint
    : `${Deno.env.get("ETCDCTL_CACERT") ? "https" : "http"}://${endpoint}`;
}

export function heldClientUrls(): string[] {
  return membersInFolder().flatMap(({ isRemoved, clientUrls }) => isRemoved ? [] : clientUrls);
}
