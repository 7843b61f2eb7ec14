// Finds out what is at a peer URL. It asks only what etcd's peer port answers too.

import net from "node:net";
import tls from "node:tls";
import { type TlsProblem } from "#core/etcd/diagnosis/certificates.ts";
import type { MemberAnswer, PeerAnswer } from "#core/etcd/diagnosis/evidence.ts";
import { readReport, type Report } from "#core/etcd/diagnosis/holdings.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import { askPeer, clusterAnswerOf, HOLDINGS_HEADER, type PeerFailure } from "../peer/ask_peer.ts";
import type { PeerTls } from "../peer/peer_target.ts";
import { certificatesIn, type Chain, chainOf, problemOfChain } from "../credentials/certificate_facts.ts";

const PROBE_MS_MAX = 1_000;

export interface Prober {
  readonly tls: PeerTls | null;
  /** A local cluster's relays recognize the sender by these. */
  readonly peerUrls: readonly string[];
}

type Probed = Exclude<PeerAnswer, MemberAnswer> | MemberAnswer & { readonly report: Report | null };

/** @param options.report this member's, to which a Flotilla member responds with its own. */
export async function probe(
  url: string,
  { tls, peerUrls }: Prober,
  { report, msMax = PROBE_MS_MAX }: { readonly report?: Report; readonly msMax?: number } = {},
): Promise<Probed> {
  const endpoint = parseUrl(url);
  if ("why" in endpoint) return { kind: "unreachable" };
  const headers = {
    "X-PeerURLs": peerUrls.join(),
    ...(report && { [HOLDINGS_HEADER]: JSON.stringify(report) }),
  };
  const ask = (path: string) => askPeer(url, { path, tls, msMax, headers });
  const answer = await ask("/members");
  if (answer.kind === "failure") return await explainFailure(answer, endpoint, tls);
  const cluster = clusterAnswerOf(answer);
  if (cluster !== null) {
    return { kind: "member", ...cluster, report: readReport(String(answer.headers[HOLDINGS_HEADER])) };
  }
  if (answer.status === 503) return { kind: "starting" };
  if (answer.status === 400 && answer.text.includes("HTTPS")) return { kind: "speaksTls" };
  const version = await ask("/version");
  return {
    kind: version.kind === "response" && version.text.includes("etcdserver") ? "clientPort" : "notEtcd",
  };
}

async function explainFailure(
  { code, stage }: PeerFailure,
  endpoint: Endpoint,
  own: PeerTls | null,
): Promise<Exclude<PeerAnswer, MemberAnswer>> {
  if (code === "ECONNREFUSED" || code === "ENOENT") return { kind: "refused" };
  if (stage === "resolving" || /^(ENOTFOUND|EAI_)/.test(code)) return { kind: "unresolved" };
  if (stage === "connecting") return { kind: "unreachable" };
  if (code === "ETIMEDOUT") return { kind: "silent" };
  if (endpoint.scheme === "unix") return { kind: "closed" };
  const chain = await handshake(endpoint, own);
  if (chain === "timeout") return { kind: code.startsWith("HPE_") ? "notEtcd" : "silent" };
  if (endpoint.scheme === "http") {
    return { kind: chain !== null ? "speaksTls" : code.startsWith("HPE_") ? "notEtcd" : "closed" };
  }
  if (chain === null) {
    // A TLS port logs a plain request as its sender's mistake, so one is sent only if no TLS was spoken.
    if (/CERT|ALERT|ISSUER|SIGNATURE/.test(code)) return { kind: "closed" };
    const plain = await askPeer(endpoint.url, { path: "/version", tls: null, msMax: PROBE_MS_MAX });
    return {
      kind: plain.kind === "response" || code === "ERR_SSL_WRONG_VERSION_NUMBER" ? "speaksHttp" : "closed",
    };
  }
  if (own === null) return { kind: "rejected", problem: { kind: "missing" } };
  const { ca, cert } = own.client;
  if (/PROTOCOL/.test(code)) return { kind: "rejected", problem: { kind: "version" } };
  if (/ALERT|^ECONNRESET|^EPIPE/.test(code)) {
    return { kind: "rejected", problem: problemOfChain(certificatesIn(cert), "clientAuth", ca) };
  }
  const problem: TlsProblem = code === "ERR_TLS_CERT_ALTNAME_INVALID"
    ? { kind: "host", detail: endpoint.host }
    : problemOfChain(chain, "serverAuth", ca) ??
      { kind: "other", detail: `its certificate cannot be verified: ${code}` };
  return { kind: "badCertificate", problem };
}

/** Fetches the port's certificates without verifying them, and sends no data. Null if it does not speak TLS. */
function handshake({ host, port }: Endpoint, own: PeerTls | null): Promise<Chain | "timeout" | null> {
  const { promise, resolve } = Promise.withResolvers<Chain | "timeout" | null>();
  const named = net.isIP(host) === 0 ? { servername: host } : {};
  const socket = tls.connect(
    { ca: [], ...own?.client, ...named, host, port, rejectUnauthorized: false },
    () => {
      resolve(chainOf(socket));
      socket.end();
    },
  );
  const timer = setTimeout(() => {
    resolve("timeout");
    socket.destroy();
  }, PROBE_MS_MAX);
  socket.on("error", ({ message }) => resolve(message.includes("fatal alert") ? [] : null));
  socket.resume().on("close", () => {
    clearTimeout(timer);
    resolve(null);
  });
  return promise;
}
