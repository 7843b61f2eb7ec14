// Finds out whether --join can add a member to the cluster at an address. It only reads.

import { setTimeout as pause } from "node:timers/promises";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { parsedJson } from "#core/base/json.ts";
import { errorText, type Refusal } from "#core/base/refusal.ts";
import { CANNOT_JOIN } from "#core/etcd/join/refusals.ts";
import { CLIENT_PORT, hostIn, portIn, urlOf } from "#core/etcd/flags/urls.ts";
import { isLoopback } from "#core/etcd/flags/urls.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { isClusterError } from "../client/api_client.ts";
import type { ClusterAdmin } from "../client/cluster_admin.ts";
import { probe } from "../diagnosis/probe.ts";
import { dial } from "../net/dial.ts";
import { askPeer } from "../peer/ask_peer.ts";
import { startLines } from "../restart/hints.ts";

const ANSWER_MS_MAX = 4_000;
/** The first member may have been started at the same moment. */
const START_MS_MAX = 3_000;
const RETRY_MS = 100;

/**
 * The client URL of the first of these addresses at which a member answers.
 * @param flags those that a corrected command must keep.
 */
export async function findContact(urls: readonly string[], flags = ""): Promise<string | Refusal> {
  for (const untilMs = performance.now() + START_MS_MAX;; await pause(RETRY_MS)) {
    const problems: Refusal[] = [];
    for (const url of urls) {
      const contact = await contactAt(url, flags);
      if (typeof contact === "string") return contact;
      if (contact !== null) problems.push(contact);
    }
    if (problems.length > 0) return problems[0]!;
    if (performance.now() > untilMs) return CANNOT_JOIN.nothingListens(urls[0]!, flags);
  }
}

/** Null if no member has started there yet. */
async function contactAt(url: string, flags: string): Promise<string | Refusal | null> {
  if (url.startsWith("https:")) return CANNOT_JOIN.tls(url);
  const answer = await probe(url, { tls: null, peerUrls: [] }, { msMax: ANSWER_MS_MAX });
  switch (answer.kind) {
    case "clientPort":
      return url;
    case "member": {
      const owner = answer.members.find(({ peerUrls }) => peerUrls.map(portIn).includes(portIn(url)));
      return CANNOT_JOIN.peerPort(
        url,
        urlOf(hostIn(url), portIn(owner?.clientUrls[0] ?? "") || CLIENT_PORT),
        flags,
      );
    }
    case "refused":
    case "starting":
      return null;
    case "speaksTls":
      return CANNOT_JOIN.tls(url.replace("http:", "https:"));
    case "unresolved":
    case "unreachable":
    case "silent":
      return CANNOT_JOIN[answer.kind](url);
    default:
      return CANNOT_JOIN.notEtcd(url);
  }
}

export interface Survey {
  readonly kind: "survey";
  readonly members: readonly MemberInfo[];
  /** The address at which the members can reach this machine. */
  readonly ownHost: string;
  readonly isRemote: boolean;
}

/** @throws ClusterError */
export async function survey(admin: ClusterAdmin, url: string): Promise<Survey | Refusal> {
  const members = await admin.list(), voters = members.filter(({ isLearner }) => !isLearner);
  const peerUrls = members.flatMap(({ peerUrls }) => peerUrls);
  if (peerUrls.some((one) => one.startsWith("https:"))) return CANNOT_JOIN.tls(url);
  const isRemote = (await routeTo(url))?.isRemote ?? false;
  const local = voters.find(({ peerUrls }) => peerUrls.map(hostIn).every(isLoopback));
  if (isRemote && local !== undefined) {
    return await programAt([url]) === "etcd" ? CANNOT_JOIN.etcd(url) : CANNOT_JOIN.loopbackOnly(url, local);
  }
  const programs = await Promise.all(voters.map(({ peerUrls }) => programAt(peerUrls)));
  if (programs.includes("etcd")) return CANNOT_JOIN.etcd(url);
  const down = voters.filter((_, at) => programs[at] !== "flotilla");
  if (!await admin.hasQuorum()) return CANNOT_JOIN.noQuorum(url, down, startLines(down, url));
  if (voters.length - down.length < majorityOf(voters.length)) {
    return CANNOT_JOIN.peerPortClosed(url, down[0]!);
  }
  if (down.length > 0) {
    return CANNOT_JOIN.voterDown(url, down[0]!, startLines(down.slice(0, 1), url));
  }
  const far = voters.flatMap(({ peerUrls }) => peerUrls).filter((one) => !isLoopback(hostIn(one)));
  const routes = (await Promise.all(far.map(routeTo))).filter((route) => route !== null);
  const remote = routes.find((route) => route.isRemote);
  const ownHost = (remote ?? routes[0])?.ownHost ?? (local ? hostIn(local.peerUrls[0]!) : "localhost");
  return { kind: "survey", members: await admin.list(), ownHost, isRemote: remote !== undefined };
}

export function refusalOfCall(url: string, error: unknown): Refusal {
  if (isClusterError(error, ETCD_ERRORS.userEmpty, ETCD_ERRORS.permissionDenied)) {
    return CANNOT_JOIN.password(url);
  }
  if (isClusterError(error, ETCD_ERRORS.notSupportedForLearner)) return CANNOT_JOIN.isLearner(url);
  return CANNOT_JOIN.failed(url, errorText(error));
}

/** What runs at a member's URLs. */
export async function programAt(
  urls: readonly string[],
): Promise<"flotilla" | "etcd" | "nothing" | "unknown"> {
  const answers = await Promise.all(
    urls.map((url) => askPeer(url, { path: "/version", tls: null, msMax: ANSWER_MS_MAX })),
  );
  for (const answer of answers) {
    const { etcdserver, flotilla } = Object(parsedJson(answer.kind === "response" ? answer.text : ""));
    if (etcdserver !== undefined) return flotilla === undefined ? "etcd" : "flotilla";
  }
  return answers.every((one) => one.kind === "failure" && one.code === "ECONNREFUSED")
    ? "nothing"
    : "unknown";
}

/** The routing table knows best which of this machine's addresses faces another. */
async function routeTo(url: string): Promise<Pick<Survey, "ownHost" | "isRemote"> | null> {
  const socket = await dial(url, { timeoutMs: ANSWER_MS_MAX, tls: null });
  if (socket === null) return null;
  const { localAddress = "", remoteAddress } = socket;
  socket.destroy();
  const isRemote = localAddress !== remoteAddress && !isLoopback(localAddress);
  return { ownHost: isRemote ? localAddress : hostIn(url), isRemote };
}
