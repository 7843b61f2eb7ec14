// What the runner asks its members. None of it needs a login, so it keeps working after `auth enable`.

import { shortId } from "#core/base/ids.ts";
import { BLANK_REPORT, type Holdings } from "#core/etcd/diagnosis/holdings.ts";
import type { ClusterAnswer } from "#core/etcd/start/first_start.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { ApiClient } from "#workers/deno/client/api_client.ts";
import { ClusterAdmin } from "#workers/deno/client/cluster_admin.ts";
import { probe } from "#workers/deno/diagnosis/probe.ts";
import { askPeer, fetchMembers, fetchPeerHash } from "#workers/deno/peer/ask_peer.ts";
import { ANY_CERTIFICATE } from "../../local_members/peer_relay.ts";
import { askMember } from "./gateway.ts";
import { callMember } from "./member_calls.ts";
import { innerUrlOf, type LocalMember } from "../processes/members.ts";

/** A read through a follower takes two round trips of up to 2 s. */
const READ_TIMEOUT_MS = 5_000;
const LIST_TIMEOUT_MS = 1_500;
/** For the peer port of a real etcd. */
const SELF_SIGNED = { client: ANY_CERTIFICATE };

/** A process that answers plain HTTP on loopback. Only a member that the runner has configured has a relay. */
export type Probed =
  & Pick<LocalMember, "name" | "clientUrl">
  & Partial<Pick<LocalMember, "isLearner" | "relay">>;

export interface RaftStatus {
  readonly id: string;
  readonly term: number;
  /** "0" without a leader. */
  readonly lead: string;
  readonly commit: number;
  readonly applied: number;
}

/** @returns a string if the member does not respond. */
export async function raftStatusOf({ clientUrl }: Pick<Probed, "clientUrl">): Promise<RaftStatus | string> {
  const vars = await askMember<{ "raft.status": RaftStatus }>(clientUrl, "/debug/vars");
  return vars["raft.status"] ?? vars.error ?? "it is starting";
}

/** Empty if the member does not respond. */
export async function positionOf(member: Probed): Promise<Partial<RaftStatus>> {
  const status = await raftStatusOf(member);
  return typeof status === "string" ? {} : status;
}

/**
 * Null if the member serves clients. This tries a linearizable read, because /health also fails with a
 * NOSPACE alarm and, in etcd 3.4, with long round trips.
 */
export async function whyNotServing(member: Probed): Promise<string | null> {
  const status = await raftStatusOf(member);
  // A Procfile can also run proxies, which have no Raft status.
  if (typeof status === "string" && member.relay) return status;
  if (typeof status !== "string" && status.lead === "0") return "no leader";
  const read = { key: btoa("health"), count_only: true };
  // The runner's etcd has no gateway. A Procfile may start etcd's v2 proxy, which has nothing else.
  const ask = member.relay?.guardsEtcd ? callMember : askMember;
  const { error } = await ask(member.clientUrl, "/v3/kv/range", read, { timeoutMs: READ_TIMEOUT_MS });
  if (error === undefined || /user name is empty|not supported for learner/.test(error)) return null;
  const hasGateway = !error.startsWith("HTTP 404");
  return hasGateway
    ? error
    : (await askMember(member.clientUrl, member.isLearner ? "/version" : "/health")).error ?? null;
}

/** Null if all of them serve clients. Members with the same problem are named together. */
export async function whyNotAllServing(members: readonly Probed[]): Promise<string | null> {
  const problems = await Promise.all(members.map(whyNotServing));
  return [...Map.groupBy(members, (_, index) => problems[index])]
    .flatMap(([problem, group]) => problem ? `${group.map(({ name }) => name).join(", ")}: ${problem}` : [])
    .join("; ") || null;
}

/**
 * Null once each of these members lists the client URLs of all of them. They serve before they have published those,
 * and a program that takes its endpoints from the member list would find none.
 */
export async function whyNotAllPublished(members: readonly LocalMember[]): Promise<string | null> {
  // Only the runner's own members are known by their ports.
  const own = members.filter(({ relay }) => relay !== null);
  const entries = (await Promise.all(own.map(memberListOf))).flatMap((list) => list ?? []);
  const unpublished = entries.filter(({ clientUrls }) => clientUrls.length === 0);
  const late = own.find(({ relay }) => unpublished.some((entry) => isAtPort(entry, relay!.port)));
  return late === undefined ? null : `${late.name} has not published its client URLs`;
}

export function isAtPort({ peerUrls }: MemberInfo, port: number): boolean {
  return peerUrls.some((url) => url.endsWith(`:${port}`));
}

/** The cluster's ID, and the membership as this member has applied it; null if it does not respond. */
export function clusterOf(member: LocalMember): Promise<ClusterAnswer | null> {
  return fetchMembers([innerUrlOf(member)], SELF_SIGNED, LIST_TIMEOUT_MS);
}

export async function answersPeers(member: LocalMember): Promise<boolean> {
  const answer = await askPeer(innerUrlOf(member), {
    path: "/version",
    tls: SELF_SIGNED,
    msMax: LIST_TIMEOUT_MS,
  });
  return answer.kind === "response" && answer.status === 200;
}

/** Undefined if the member does not tell. etcd tells only its revision, which leaves out unapplied writes. */
export async function holdingsAt(member: LocalMember): Promise<Holdings | undefined> {
  const url = innerUrlOf(member);
  const found = await probe(
    url,
    { tls: SELF_SIGNED, peerUrls: [] },
    { report: BLANK_REPORT, msMax: READ_TIMEOUT_MS },
  );
  if (found.kind === "member" && found.report !== null) return found.report.holdings;
  const revision = (await fetchPeerHash(url, 0, SELF_SIGNED))?.revision ?? 0;
  return revision > 1 ? { revision, details: null } : undefined;
}

export async function memberListOf(member: LocalMember): Promise<readonly MemberInfo[] | null> {
  return (await clusterOf(member))?.members ?? null;
}

/** The peer port needs no login, and the client port no peer's certificate. Null if neither tells. */
export async function memberListAt(
  { peerListener, clientUrl }: { readonly peerListener: string | null; readonly clientUrl: string },
): Promise<readonly MemberInfo[] | null> {
  const answer = await fetchMembers(
    peerListener === null ? [] : [peerListener],
    SELF_SIGNED,
    LIST_TIMEOUT_MS,
  );
  if (answer !== null) return answer.members;
  const admin = new ClusterAdmin(new ApiClient([clientUrl], { timeoutMs: LIST_TIMEOUT_MS }));
  return await admin.list().catch(() => null).finally(() => admin.close());
}

/**
 * The names of the active alarms, as far as the member tells them without a login. They are read from its status,
 * because `alarm list` adds an entry to the log.
 */
export async function alarmsOf({ clientUrl }: LocalMember): Promise<string[]> {
  const { errors = [] } = await callMember<{ errors: string[] }>(clientUrl, "/v3/maintenance/status", {});
  return [...new Set(errors.flatMap((error) => /alarm:(\w+)/.exec(error)?.[1] ?? []))];
}

/** Whether the list has an entry with the member's own ID; null if the member does not respond. */
export async function hasIdIn(member: LocalMember, list: readonly MemberInfo[]): Promise<boolean | null> {
  const status = await raftStatusOf(member);
  return typeof status === "string" ? null : list.some(({ id }) => shortId(id) === status.id);
}

/** The leader that this member knows of. */
export async function knownLeader(member: LocalMember): Promise<MemberInfo | undefined> {
  const [status, list] = await Promise.all([raftStatusOf(member), memberListOf(member)]);
  return typeof status === "string" ? undefined : list?.find(({ id }) => shortId(id) === status.lead);
}
