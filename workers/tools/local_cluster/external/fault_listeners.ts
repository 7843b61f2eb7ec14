// Finds the fault listeners of a cluster's members on this machine, and calls them over loopback.

import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { parsedJson } from "#core/base/json.ts";
import { hostIn, isLoopback, shareUrl, urlOf } from "#core/etcd/flags/urls.ts";
import {
  FAULT_HOST,
  FAULT_PORT_PATH,
  type FaultReport,
  type Faults,
  FAULTS_PATH,
  LAGGING_QUERY,
  OBJECTION_HEADER,
  objectionNamed,
} from "#core/etcd/link_faults.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { recordedFaultPort } from "#workers/deno/disk/fault_port_file.ts";
import { readBody } from "#workers/deno/net/read_body.ts";
import { requestPeer } from "#workers/deno/peer/peer_target.ts";
import { membersInFolder } from "#workers/deno/restart/folder.ts";
import { ANY_CERTIFICATE } from "../../local_members/peer_relay.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { onLoopback } from "../processes/members.ts";
import { RUN } from "../text/sentences.ts";

const ANSWER_MS_MAX = 3_000;
/** The member first probes its peers, twice if they are slow. */
const LAGGING_MS_MAX = 10_000;
const ANSWER_BYTES_MAX = 1024 * 1024;

/** A member's fault listener. */
interface Listener {
  /** The member's client URL. */
  readonly url: string;
  readonly faultPort: number;
}

export interface ListenerReport extends FaultReport, Listener {}

/**
 * The members of one cluster that answer on this machine: those at these URLs, and the peers that they list.
 * @param known were listed earlier. A member of another cluster may have taken one of their ports since.
 * @param skippedUrls are known not to answer.
 * @throws ClusterError if there are only members that refuse.
 */
export async function findListeners(
  clientUrls: readonly string[],
  { known = [], skippedUrls = [] }: {
    readonly known?: readonly MemberInfo[];
    readonly skippedUrls?: readonly string[];
  } = {},
): Promise<ListenerReport[]> {
  const asked = new Set<string>(), objections: ClusterError[] = [];
  const recorded = recordedListeners();
  const recordOf = (url: string) => recorded.find((listener) => shareUrl([listener.url], [url]));
  const find = async (url: string) => {
    const listener = recordOf(url) ?? await askForListener(url);
    return listener && await askListener(listener);
  };
  const askAll = async (urls: readonly string[]) => {
    const reachable = urls.filter((url) => /^https?:/.test(url)).map((url) =>
      recordOf(url)?.url ?? onLoopback(url)
    );
    const fresh = new Set(reachable.filter((url) => !shareUrl([url], skippedUrls))).difference(asked);
    for (const url of fresh) asked.add(url);
    const answers = [...fresh].map((url) => find(url).catch((error) => void objections.push(error)));
    return (await Promise.all(answers)).flatMap((member) => member ?? []);
  };
  const named = await askAll([...clientUrls, ...known.flatMap((member) => member.clientUrls)]);
  const isKnown = ({ id }: ListenerReport) => known.some((member) => member.id === id);
  // Another machine's port may belong to an unrelated member on this one.
  const isMeant = ({ url, members }: ListenerReport) =>
    clientUrls.some((one) => isLoopback(hostIn(one)) && onLoopback(one) === url) ||
    members.some((member) => shareUrl(member.clientUrls, clientUrls));
  // A member that was started alone by mistake has the first member's IDs, but lists no other member.
  const [reference] = named.filter(named.some(isKnown) ? isKnown : isMeant).sort((a, b) =>
    b.members.length - a.members.length
  );
  if (reference === undefined && objections.length > 0) throw objections[0];
  if (reference === undefined) return [];
  const all = [...named, ...await askAll(reference.members.flatMap(({ clientUrls }) => clientUrls))];
  const lists = (one: ListenerReport, other: ListenerReport) => one.members.some(({ id }) => id === other.id);
  const together = all.filter((one) =>
    one.clusterId === reference.clusterId && lists(one, reference) && lists(reference, one)
  );
  return [...new Map(together.map((one) => [one.id, one])).values()];
}

function recordedListeners(): Listener[] {
  return membersInFolder().flatMap(({ dataDir, clientUrls }) => {
    const faultPort = recordedFaultPort(dataDir);
    return faultPort === null ? [] : clientUrls.map((url) => ({ url, faultPort }));
  });
}

/** @throws ClusterError if the member takes no faults. */
async function askForListener(url: string): Promise<Listener | null> {
  const { port } = Object(await ask(url, { origin: url, path: FAULT_PORT_PATH, msMax: ANSWER_MS_MAX }));
  return Number.isInteger(port) ? { url, faultPort: port } : null;
}

/**
 * @param faults replace those that the member has.
 * @returns null if no such member answers.
 * @throws ClusterError if it refuses.
 */
export function askListener(listener: Listener, faults?: Faults): Promise<ListenerReport | null> {
  return askAt(listener, { path: FAULTS_PATH, msMax: ANSWER_MS_MAX, faults });
}

/** Undefined if the member does not tell. */
export async function askWhoLags(listener: Listener): Promise<FaultReport["lagging"]> {
  return (await askAt(listener, { path: FAULTS_PATH + LAGGING_QUERY, msMax: LAGGING_MS_MAX }))?.lagging;
}

interface Question {
  readonly path: string;
  readonly msMax: number;
  readonly faults?: Faults | undefined;
}

async function askAt({ url, faultPort }: Listener, question: Question): Promise<ListenerReport | null> {
  const report = Object(await ask(url, { ...question, origin: urlOf(FAULT_HOST, faultPort) }));
  const isReport = ["members", "connected", "cuts", "delays"].every((one) => Array.isArray(report[one]));
  return isReport ? { ...report, url, faultPort } : null;
}

/**
 * @param clientUrl names the member in a refusal.
 * @returns the JSON of a successful response, or else null.
 */
async function ask(
  clientUrl: string,
  { origin, path, msMax, faults }: Question & { readonly origin: string },
): Promise<unknown> {
  const body = utf8(faults ? JSON.stringify(faults) : "");
  const options = {
    method: faults ? "POST" : "GET",
    headers: { "Content-Length": body.length },
    agent: false,
  };
  // The request stays on loopback and carries no secret, so the member's certificate does not matter.
  const request = requestPeer(origin, path, options, { client: ANY_CERTIFICATE })?.on("error", () => {});
  if (request === undefined) return null;
  const deadline = setTimeout(() => request.destroy(new Error("no answer in time")), msMax);
  let response: IncomingMessage, text: string;
  try {
    [response] = await once(request.end(body), "response") as [IncomingMessage];
    text = fromUtf8(await readBody(response, ANSWER_BYTES_MAX) ?? new Uint8Array());
  } catch {
    return null;
  } finally {
    clearTimeout(deadline);
    request.destroy();
  }
  const objection = objectionNamed(response.headers[OBJECTION_HEADER]);
  if (objection !== null) throw new ClusterError(RUN.memberRefuses(clientUrl, objection));
  return response.statusCode === 200 ? parsedJson(text) : null;
}
