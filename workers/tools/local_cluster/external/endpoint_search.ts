// Finds the cluster that `cluster run` and `cluster view` mean, when neither has started it.

import { shellWord } from "#core/base/shell_word.ts";
import type { Login } from "#workers/deno/client/api_client.ts";
import { membersInFolder, USUAL_CLIENT_URLS } from "#workers/deno/restart/folder.ts";
import { isRemote, urlAt } from "../processes/members.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import { ApiCluster } from "./api_cluster.ts";
import { ExternalCluster } from "./external_cluster.ts";

/** The client URLs of infra2 and infra3 in etcd's tutorials, and of infra1 in its Procfile. */
const TUTORIAL_CLIENT_URLS = [12379, 22379, 32379].map(urlAt);

/** Lists of client URLs: $ETCDCTL_ENDPOINTS alone if it is set, or else this folder's, then the usual ones. */
export function searchedEndpoints(): (readonly string[])[] {
  const named = namedEndpoints();
  return named.length > 0 ? [named] : [folderEndpoints(), [...USUAL_CLIENT_URLS, ...TUTORIAL_CLIENT_URLS]];
}

/**
 * The cluster at the first list where a member answers.
 * @param needsFaults makes a member's refusal to take faults an error.
 * @throws ClusterError
 */
export async function findCluster(
  lists: readonly (readonly string[])[],
  { login = null, needsFaults = false }: { login?: Login | null | undefined; needsFaults?: boolean } = {},
): Promise<ExternalCluster | ApiCluster | null> {
  for (const urls of lists) {
    const cluster = new ExternalCluster(urls);
    await cluster.refresh().catch((error) => {
      if (needsFaults || !(error instanceof ClusterError)) throw error;
    });
    const found = cluster.isFound ? cluster : await ApiCluster.at(urls.filter(isLocal), login);
    if (found !== null) return found;
  }
  return null;
}

/** Where the search has looked in vain. A cluster may run elsewhere, so this never advises starting one. */
export function notFoundError(): ClusterError {
  const urls = namedEndpoints();
  if (urls.length === 0) {
    const held = folderEndpoints().filter((url) => !isLocal(url));
    return new ClusterError(RUN.notFound(shellWord(held.join(",") || "HOST:2379")));
  }
  if (!urls.some(isLocal)) return new ClusterError(RUN.notLoopback());
  const isSecure = urls.some((url) => url.startsWith("https:"));
  return new ClusterError(RUN.silentEndpoints(urls.join(", "), Number(isSecure)));
}

function isLocal(url: string): boolean {
  return /^https?:\/\//.test(url) && !isRemote(url);
}

function namedEndpoints(): string[] {
  const scheme = Deno.env.get("ETCDCTL_CACERT") ? "https" : "http";
  const endpoints = Deno.env.get("ETCDCTL_ENDPOINTS")?.match(/[^\s,]+/g) ?? [];
  return endpoints.map((endpoint) => endpoint.includes("://") ? endpoint : `${scheme}://${endpoint}`);
}

function folderEndpoints(): string[] {
  return membersInFolder().flatMap(({ isRemoved, clientUrls }) => isRemoved ? [] : clientUrls);
}
