// What a member asks others over their peer port, apart from Raft's messages: the member list, their versions
// and the hash of their keys. (etcdserver/cluster_util.go, corrupt.go)

import { once } from "node:events";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { fromUtf8 } from "#core/base/bytes.ts";
import { clusterId, type Revision } from "#core/base/ids.ts";
import { parsedJson } from "#core/base/json.ts";
import type { ClusterAnswer, PeerVersions } from "#core/etcd/start/first_start.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { readBody } from "../net/read_body.ts";
import { membersFromJson } from "./members_json.ts";
import { type PeerTls, requestPeer } from "./peer_target.ts";

/** A running member answers at once. One that does not may not be started yet. */
export const RESPONSE_MS_MAX = 1_000;
/** For a busy member, and for a hash of many keys. */
export const LONG_RESPONSE_MS_MAX = 5_000;
/** In GET /members and its response, between Flotilla members: the JSON of a `Report`. */
export const HOLDINGS_HEADER = "x-flotilla-holdings";
const ANSWER_BYTES_MAX = 1024 * 1024;

/**
 * The member list of the first member whose answer is decisive, or else of any; null when none answers. All are
 * asked at once.
 */
export async function fetchMembers(
  peerUrls: readonly string[],
  tls: PeerTls | null,
  msMax = RESPONSE_MS_MAX,
  isDecisive = (_: ClusterAnswer) => true,
): Promise<ClusterAnswer | null> {
  let first: ClusterAnswer | null = null;
  const answers = peerUrls.map(async (url) => {
    const answer = await askPeer(url, { path: "/members", tls, msMax });
    const cluster = answer.kind === "response" ? clusterAnswerOf(answer) : null;
    first ??= cluster;
    if (cluster === null || !isDecisive(cluster)) throw new Error(`no decisive answer from ${url}`);
    return cluster;
  });
  return await Promise.any(answers).catch(() => first);
}

/** Reads a response to GET /members; null if it is not a member's. */
export function clusterAnswerOf({ status, headers, text }: PeerResponse): ClusterAnswer | null {
  const cluster = String(headers["x-etcd-cluster-id"] ?? "");
  const members = status === 200 && /^[0-9a-f]{1,16}$/.test(cluster) ? membersFromJson(text) : null;
  return members && { clusterId: clusterId(cluster.padStart(16, "0")), members };
}

/** Members without an answer are left out. */
export async function fetchVersions(
  members: readonly Pick<MemberInfo, "peerUrls">[],
  tls: PeerTls | null,
): Promise<readonly PeerVersions[]> {
  const answers = await Promise.all(
    members.flatMap(({ peerUrls }) => peerUrls).map(async (url) => {
      const answer = await askPeer(url, { path: "/version", tls, msMax: LONG_RESPONSE_MS_MAX });
      const { etcdserver, etcdcluster } = fieldsOf(answer.kind === "response" ? answer.text : "");
      return typeof etcdcluster === "string" ? [{ server: String(etcdserver), cluster: etcdcluster }] : [];
    }),
  );
  return answers.flat();
}

export interface PeerHash {
  readonly hash: number;
  readonly compactRevision: Revision;
  /** The peer's present revision, when asked for revision 0; null if it does not tell. */
  readonly revision: Revision | null;
}

/** Null when the peer does not answer, or does not have this revision. */
export async function fetchPeerHash(
  peerUrl: string,
  revision: Revision,
  tls: PeerTls | null,
): Promise<PeerHash | null> {
  const body = JSON.stringify({ revision });
  const answer = await askPeer(peerUrl, { path: "/members/hashkv", tls, body, msMax: LONG_RESPONSE_MS_MAX });
  if (answer.kind === "failure" || answer.status !== 200) return null;
  const { hash = 0, compact_revision: compactRevision = 0, header } = fieldsOf(answer.text);
  if (!Number.isSafeInteger(hash) || !Number.isSafeInteger(compactRevision)) return null;
  const present = Object(header).revision;
  return {
    hash: hash as number,
    compactRevision: compactRevision as number,
    revision: Number.isSafeInteger(present) && present > 0 ? present : null,
  };
}

interface PeerResponse {
  readonly kind: "response";
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

export interface PeerFailure {
  readonly kind: "failure";
  /** As in Node's errors, such as ECONNREFUSED. */
  readonly code: string;
  readonly stage: "resolving" | "connecting" | "connected";
}

/**
 * Sends a GET request.
 * @param question.body as JSON. etcd reads a body here, although this is a GET.
 */
export async function askPeer(peerUrl: string, { path, tls, headers = {}, body = "", msMax }: {
  readonly path: string;
  readonly tls: PeerTls | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly msMax: number;
}): Promise<PeerResponse | PeerFailure> {
  const content = body === "" ? {} : { "Content-Type": "application/json", "Content-Length": body.length };
  const request = requestPeer(peerUrl, path, { agent: false, headers: { ...headers, ...content } }, tls);
  if (request === null) return { kind: "failure", code: "EINVAL", stage: "resolving" };
  let stage: PeerFailure["stage"] = isIP(request.host) === 0 && request.host !== "localhost"
    ? "resolving"
    : "connecting";
  request.on("socket", (socket) => {
    if (!socket.connecting) stage = "connected";
    socket.once("lookup", () => stage = "connecting").once("connect", () => stage = "connected");
  });
  const late = () => Object.assign(new Error("no answer in time"), { code: "ETIMEDOUT" });
  const deadline = setTimeout(() => request.destroy(late()), msMax);
  // Ignore errors that arrive after the response.
  request.on("error", () => {});
  try {
    request.end(body);
    const [response] = await once(request, "response") as [IncomingMessage];
    const bytes = await readBody(response, ANSWER_BYTES_MAX);
    if (bytes === null) return { kind: "failure", code: "EMSGSIZE", stage };
    return {
      kind: "response",
      status: response.statusCode!,
      headers: response.headers,
      text: fromUtf8(bytes),
    };
  } catch (error) {
    return { kind: "failure", code: (error as { code?: string }).code ?? "", stage };
  } finally {
    clearTimeout(deadline);
    request.destroy();
  }
}

function fieldsOf(json: string): Readonly<Record<string, unknown>> {
  return Object(parsedJson(json));
}
