// etcd's member add, remove and promote. With --strict-reconfig-check, etcd refuses changes until its members
// have been connected for five seconds, so refusals that may pass are retried.

import { setTimeout as sleep } from "node:timers/promises";
import type { MemberId } from "#core/base/ids.ts";
import { areLinked } from "#core/cluster/facts/cluster_facts.ts";
import { initialClusterWith } from "#core/etcd/flags/initial_cluster.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Reason } from "#core/base/reason.ts";
import { toldList } from "#core/etcd/story.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { LocalCluster } from "./local_cluster.ts";
import { callMember } from "../client/member_calls.ts";
import type { LocalMember } from "../processes/members.ts";
import { knownLeader, memberListOf } from "../client/probes.ts";
import { waitFor } from "../client/waiting.ts";
import type { CallOptions } from "../cluster.ts";
import { RUN } from "../text/sentences.ts";

const CHANGE_TIMEOUT_MS = 15_000;
const REQUEST_TIMEOUT_MS = 8_000;
const FINAL_REFUSAL =
  /too many learner|not enough started|can only promote a learner member$|permission denied|authentication failed/;
const NEEDS_LOGIN = /user name is empty/;

interface Change {
  /** "add infra4" */
  readonly what: Reason;
  readonly call: "add" | "remove" | "promote";
  readonly body: object;
  /** A request that timed out may still have taken effect, so the member list decides. */
  isDone(list: readonly MemberInfo[]): boolean;
}

/**
 * Does nothing if the member is listed already.
 * @returns the flags with which it joins.
 */
export async function addToMembership(
  cluster: LocalCluster,
  member: LocalMember,
  options: CallOptions,
): Promise<string[]> {
  const isDone = (list: readonly MemberInfo[]) =>
    list.some(({ peerUrls }) => peerUrls.includes(member.peerUrl));
  const body = { peerURLs: [member.peerUrl], isLearner: member.isLearner };
  const list = await change(
    cluster,
    { what: RUN.change("add", member.name), call: "add", body, isDone },
    options,
  );
  // A joining member exits if the first peer that it asks has not applied the change yet.
  await waitFor(RUN.toLearnOf(member.name), async () => {
    const peers = cluster.awake.filter(({ name }) =>
      areLinked(cluster.network.links, name as MemberId, member.name as MemberId)
    );
    const lists = await Promise.all(peers.map(memberListOf));
    const behind = peers.find((_, index) => !isDone(lists[index] ?? list));
    return behind === undefined ? null : RUN.listIsOld(behind.name);
  }, { timeoutMs: CHANGE_TIMEOUT_MS, ...options });
  return [`--initial-cluster=${initialClusterWith(list, { name: member.name, peerUrls: [member.peerUrl] })}`];
}

export async function removeOrPromote(
  cluster: LocalCluster,
  call: "remove" | "promote",
  { id, name }: Pick<MemberInfo, "id" | "name">,
  options: CallOptions,
): Promise<void> {
  const isDone = (list: readonly MemberInfo[]) =>
    !list.some((one) => one.id === id && (call === "remove" || one.isLearner));
  await change(
    cluster,
    { what: RUN.change(call, name), call, body: { ID: String(BigInt(`0x${id}`)) }, isDone },
    options,
  );
}

/**
 * @returns the member list with the change.
 * @throws ClusterError
 */
async function change(
  cluster: LocalCluster,
  { what, call, body, isDone }: Change,
  options: CallOptions,
): Promise<readonly MemberInfo[]> {
  let list: readonly MemberInfo[] | null = null;
  await waitFor(RUN.toChange(what), async () => {
    if (cluster.runner.isClosed) throw new ClusterError("the cluster is shutting down");
    const contact = await findContact(cluster);
    if (contact === null) return withFaults(RUN.lacksLeader(), cluster);
    list = await memberListOf(contact);
    if (list !== null && isDone(list)) return null;
    const error = await send(contact, `/v3/cluster/member/${call}`, body, options);
    if (error === undefined) return RUN.notApplied();
    if (NEEDS_LOGIN.test(error)) throw new ClusterError(RUN.cannotChange(what, RUN.needsRoot()));
    // etcd adds a voter only while it reaches all the others, so no wait helps.
    const step = call === "add" && error.includes("unhealthy cluster") ? stepBefore(cluster) : null;
    if (step !== null) throw new ClusterError(RUN.cannotChange(what, RUN.refusedUntil(error, step)));
    if (FINAL_REFUSAL.test(error)) throw new ClusterError(RUN.cannotChange(what, error));
    // Each refusal is a line in the member's log.
    await sleep(400);
    const isTooEarly = error.includes("unhealthy cluster") && stepBefore(cluster) === null;
    return isTooEarly ? RUN.tooEarly(error) : withFaults(error, cluster);
  }, { timeoutMs: CHANGE_TIMEOUT_MS, ...options });
  return list!;
}

/** The leader or, if that was started by hand, a voter that follows it. */
export async function findContact(cluster: LocalCluster): Promise<LocalMember | null> {
  const leader = await cluster.leader();
  if (leader !== null) return leader;
  for (const voter of cluster.awake.filter(({ isLearner }) => !isLearner)) {
    const followed = await knownLeader(voter);
    if (followed && !cluster.members.some(({ peerUrl }) => followed.peerUrls.includes(peerUrl))) return voter;
  }
  return null;
}

/** @returns the error, if any. */
async function send(
  { clientUrl }: LocalMember,
  path: string,
  body: object,
  { login }: CallOptions,
): Promise<string | undefined> {
  const timeoutMs = REQUEST_TIMEOUT_MS;
  const session = login &&
    await callMember<{ token: string }>(clientUrl, "/v3/auth/authenticate", login, { timeoutMs });
  if (session?.error !== undefined && !session.error.includes("authentication is not enabled")) {
    return session.error;
  }
  return (await callMember(clientUrl, path, body, { timeoutMs, token: session?.token })).error;
}

/** Adds the injected faults that may explain a refusal. */
function withFaults(obstacle: Reason | string, cluster: LocalCluster): Reason | string {
  const faults = [
    ...downIn(cluster).map(({ name }) => RUN.isDown(name)),
    ...(cluster.network.links.cuts.length > 0 ? [RUN.linksAreCut()] : []),
  ];
  if (faults.length === 0) return obstacle;
  return RUN.withFaults(obstacle, faults.reduce((first, next) => RUN.facts(first, next)));
}

/** Null without a fault. */
function stepBefore(cluster: LocalCluster): Reason | null {
  const down = downIn(cluster).map(({ name }) => name);
  if (down.length > 0) return RUN.repairFirst(toldList(down, "and"));
  return cluster.network.links.cuts.length > 0 ? RUN.healFirst() : null;
}

function downIn({ members, awake, runner }: LocalCluster): LocalMember[] {
  return members.filter((member) =>
    !awake.includes(member) && (member.isFounder || runner.hasRun(member.process))
  );
}
