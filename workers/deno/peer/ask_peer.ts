// What a member asks others over their peer port, apart from Raft's messages: the member list, their versions
// and the hash of their keys. (etcdserver/cluster_util.go, corrupt.go)

import { once } from "node:events";
import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { fromUtf8 } from "#core/base/bytes.ts";
import { clusterId, type Revision } from "#core/base/ids.ts";
import { parsedJson } from "#core/base/json.ts";
import type { ClusterAnswer, PeerVersions } from "#core/etcd/first_start.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { readBody } from "../net/read_body.ts";
import { membersFromJson } from "./members_json.ts";
import { type PeerTls, requestPeer } from "./peer_target.ts";

/** A running member answers at once. One that does not may not be started yet. */
const RESPONSE_MS_MAX = 1_000;
/** For a busy member, and for a hash of many keys. */
export const LONG_RESPONSE_MS_MAX = 5_000;
const ANSWER_BYTES_MAX = 1024 * 1024;

/**
 * The member list of the first member that answers; null when none does. All are asked at once.
 * @param msMax how long to wait for an answer.
 */
export async function fetchMembers(
  peerUrls: readonly string[],
  tls: PeerTls | null,
  msMax = RESPONSE_MS_MAX,
): Promise<ClusterAnswer | null> {
  const answers = peerUrls.map(async (url) => {
    const answer = await askPeer(url, { path: "/members", tls, msMax });
    const cluster = String(answer?.headers["x-etcd-cluster-id"] ?? "");
    const members = answer && /^[0-9a-f]{1,16}$/.test(cluster) ? membersFromJson(answer.text) : null;
    if (members === null) throw new Error(`no answer from ${url}`);
    return { clusterId: clusterId(cluster.padStart(16, "0")), members };
  });
  return await Promise.any(answers).catch(() => null);
}

/** Members without an answer are left out. */
export async function fetchVersions(
  members: readonly Pick<MemberInfo, "peerUrls">[],
  tls: PeerTls | null,
): Promise<readonly PeerVersions[]> {
  const answers = await Promise.all(
    members.flatMap(({ peerUrls }) => peerUrls).map(async (url) => {
      const answer = await askPeer(url, { path: "/version", tls, msMax: LONG_RESPONSE_MS_MAX });
      const { etcdserver, etcdcluster } = fieldsOf(answer?.text ?? "");
      return typeof etcdcluster === "string" ? [{ server: String(etcdserver), cluster: etcdcluster }] : [];
    }),
  );
  return answers.flat();
}

export interface PeerHash {
  readonly hash: number;
  readonly compactRevision: Revision;
}

/** Null when the peer does not answer, or does not have this revision. */
export async function fetchPeerHash(
  peerUrl: string,
  revision: Revision,
  tls: PeerTls | null,
): Promise<PeerHash | null> {
  const body = JSON.stringify({ revision });
  const answer = await askPeer(peerUrl, { path: "/members/hashkv", tls, body, msMax: LONG_RESPONSE_MS_MAX });
  if (answer === null) return null;
  const { hash = 0, compact_revision: compactRevision = 0 } = fieldsOf(answer.text);
  if (!Number.isSafeInteger(hash) || !Number.isSafeInteger(compactRevision)) return null;
  return { hash: hash as number, compactRevision: compactRevision as number };
}

interface Answer {
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/**
 * Sends a GET request. Null for any answer but a complete one with status 200.
 * @param question.body as JSON. etcd reads a body here, although this is a GET.
 */
async function askPeer(peerUrl: string, { path, tls, body = "", msMax = RESPONSE_MS_MAX }: {
  readonly path: string;
  readonly tls: PeerTls | null;
  readonly body?: string;
  readonly msMax?: number;
}): Promise<Answer | null> {
  const headers = body === "" ? {} : { "Content-Type": "application/json", "Content-Length": body.length };
  const request = requestPeer(peerUrl, path, { agent: false, headers }, tls);
  if (request === null) return null;
  const deadline = setTimeout(() => request.destroy(new Error("no answer in time")), msMax);
  // Ignore errors that arrive after the response.
  request.on("error", () => {});
  try {
    request.end(body);
    const [response] = await once(request, "response") as [IncomingMessage];
    const bytes = response.statusCode === 200 ? await readBody(response, ANSWER_BYTES_MAX) : null;
    return bytes && { headers: response.headers, text: fromUtf8(bytes) };
  } catch {
    return null;
  } finally {
    clearTimeout(deadline);
    request.destroy();
  }
}

function fieldsOf(json: string): Readonly<Record<string, unknown>> {
  return Object(parsedJson(json));
}
