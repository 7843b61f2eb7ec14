// Carries out a request of `cluster run` that is about members, whichever way they were started.

import { shortId } from "#core/base/ids.ts";
import type { Reason } from "#core/base/reason.ts";
import { ctlCommand, joinCommand } from "#core/etcd/usage_hints.ts";
import type { CallOptions, Cluster } from "../cluster.ts";
import { findCluster, notFoundError, searchedEndpoints } from "../external/endpoint_search.ts";
import { ExternalCluster } from "../external/external_cluster.ts";
import { nameIn } from "../external/listed_status.ts";
import { statusWithProgress, statusWithProvenLeader, waitForLeader } from "../readiness.ts";
import { sideLines } from "../side_lines.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import { jsonLines, leaderLine, memberLines, statusLines } from "../text/status_text.ts";
import { isLeaderWord, rememberLeader, withFormerLeader } from "./former_leader.ts";
import { commandsOf, membersNamed } from "./run_commands.ts";

export const READING_VERBS = ["status", "wait"];
const LINK_VERBS = ["isolate", "cut", "delay", "heal"];

/**
 * @returns the lines to print.
 * @throws ClusterError
 */
export async function performOnMembers(
  cluster: Cluster,
  typed: readonly string[],
  options: CallOptions,
): Promise<readonly Reason[]> {
  const words = withFormerLeader(cluster, typed), [verb, ...names] = words;
  const isJson = names.includes("--json");
  if (verb === "status") return (isJson ? jsonLines : statusLines)(await statusWithProgress(cluster));
  if (verb === "wait") {
    await waitForLeader(cluster, options);
    return isJson ? jsonLines(cluster.status) : [leaderLine(cluster.status)];
  }
  // Without relays, a member can join at any time, and would keep its links.
  if (LINK_VERBS.includes(verb!) && !cluster.status.hasRelays) await cluster.refresh();
  await refreshForNames(cluster, names, options);
  const before = cluster.status;
  await cluster.act(commandsOf(before, words), options);
  if (verb !== "isolate" && verb !== "cut") return memberLines(cluster.status);
  const status = await statusWithProvenLeader(cluster);
  return [...memberLines(status), ...sideLines(status, before)];
}

/** Refreshes the status if a name is "leader" or may refer to a member that is not known yet. */
export async function refreshForNames(
  cluster: Cluster,
  names: readonly string[],
  options: CallOptions,
): Promise<void> {
  const { members, lacksMemberList } = cluster.status;
  const known = members.flatMap(({ name, process, site }) => [name, process, site]);
  const others = names.filter((name) => !known.includes(name));
  if (others.some(isLeaderWord)) {
    await waitForLeader(cluster, options);
    rememberLeader(cluster);
  } else if (others.length > 0 || lacksMemberList) await cluster.refresh();
}

/**
 * For members that run in terminals of their own.
 * @returns null if none answers.
 * @throws ClusterError
 */
export async function performOnExternal(
  words: readonly string[],
  options: CallOptions,
): Promise<readonly Reason[] | null> {
  const verb = words[0]!, needsFaults = !READING_VERBS.includes(verb);
  const cluster = await findCluster(searchedEndpoints(), { login: options.login, needsFaults });
  if (cluster === null && verb === "status") throw notFoundError();
  if (cluster === null) return null;
  if (needsFaults && !(cluster instanceof ExternalCluster)) throw new ClusterError(RUN.takesNoFaults());
  if (needsFaults && !LINK_VERBS.includes(verb)) {
    throw new ClusterError(refusalOf(cluster as ExternalCluster, words));
  }
  return await performOnMembers(cluster, words, options);
}

/** Names the command that changes the membership of such a cluster. */
function refusalOf({ status, list }: ExternalCluster, [verb = "", ...names]: readonly string[]): Reason {
  const voters = status.members.filter(({ running, isLearner }) => running && !isLearner);
  if (verb === "add" && voters.length > 0) {
    return RUN.changeByHand(verb, `\n  ${joinCommand(voters[0]!.clientUrl)}`);
  }
  if (verb !== "remove" && verb !== "promote") return RUN.notByHand(verb);
  const named = names.flatMap((name) => membersNamed(status, name));
  const others = voters.filter((one) => !named.includes(one));
  const ctl = ctlCommand((others.length > 0 ? others : status.members).map(({ clientUrl }) => clientUrl));
  const ids = list.filter(({ id }) => named.some(({ name }) => name === nameIn(list, id))).map(({ id }) =>
    shortId(id)
  );
  const commands = (ids.length > 0 ? ids : ["ID"]).map((id) => `\n  ${ctl} member ${verb} ${id}`);
  return RUN.changeByHand(verb, commands.join(""));
}
