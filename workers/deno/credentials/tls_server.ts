// Accepts TLS connections, applies the rules of etcd's flags, and finds the reason for each refusal. (etcd:
// pkg/transport/listener_tls.go)

import { X509Certificate } from "node:crypto";
import type net from "node:net";
import tls from "node:tls";
import type { TlsProblem } from "#core/etcd/diagnosis/certificates.ts";
import { visible } from "#core/etcd/flags/stray_characters.ts";
import { type Chain, chainOf, problemOfChain } from "./certificate_facts.ts";
import { rejectionLog, type Remote, type WarnOfTls } from "./rejections.ts";
import { commonNameOf, type TlsSides } from "./tls_files.ts";

/** As in etcd since 3.5.33, so that idle connections cannot use up the file descriptors. */
const HANDSHAKE_MS_MAX = 10_000;

/** What a refused socket no longer tells, because the runtime closes it before it reports the error. */
const handshakes = new WeakMap<net.Socket, Remote & { chain: Chain }>();

/** Passes on connections after the handshake and all checks. Failed ones are logged and closed. */
export function tlsServer(
  sides: TlsSides,
  onConnection: (socket: net.Socket) => void,
  warn: WarnOfTls,
): net.Server {
  const logRejection = rejectionLog(sides.port, warn);
  const reject = (socket: net.Socket & Remote, problem: TlsProblem) => {
    logRejection({ ...handshakes.get(socket), servername: socket.servername }, problem);
    socket.destroy();
  };
  let shown = sides.own.current;
  const server = tls.createServer(
    { ...sides.server, ...shown, handshakeTimeout: HANDSHAKE_MS_MAX, noDelay: true },
    (socket) => {
      const problem = brokenRule(socket, sides);
      if (problem === null) onConnection(socket);
      else reject(socket, problem);
    },
  );
  // Before the handshake begins.
  server.prependListener("connection", () => {
    const { current } = sides.own;
    if (current !== shown) server.setSecureContext({ ...sides.server, ...current });
    shown = current;
  });
  server.on("connection", watchHandshake);
  server.on("tlsClientError", (error, socket) => reject(socket, handshakeProblem(error, socket, sides)));
  return server;
}

/**
 * node:tls has no event that gives the TLS socket before it is refused, so it is found as the owner of the
 * connection's handle. Without it, the log only lacks the details.
 */
function watchHandshake(
  connection: net.Socket & { readonly _handle?: Record<symbol, unknown> | null },
): void {
  const { remoteAddress, remotePort } = connection, handle = connection._handle ?? {};
  const socket = Object.getOwnPropertySymbols(handle).map((key) => handle[key]).find((owner) =>
    owner instanceof tls.TLSSocket
  );
  if (socket === undefined) return;
  const handshake = { remoteAddress, remotePort, chain: [] as Chain };
  handshakes.set(socket, handshake);
  socket.prependOnceListener("secure", () => handshake.chain = chainOf(socket));
}

function handshakeProblem(
  { code = "", message }: Error & { code?: string },
  socket: tls.TLSSocket,
  sides: TlsSides,
): TlsProblem {
  if (socket.authorizationError) {
    return problemOfChain(handshakes.get(socket)?.chain ?? [], "clientAuth", sides.server.ca) ??
      { kind: "other", detail: `its certificate cannot be verified: ${socket.authorizationError}` };
  }
  const alert = /received fatal alert: (\w*(?:Certificate|CA|Decrypt)\w*)/.exec(message)?.[1];
  if (alert !== undefined) return { kind: "refusedOurs", detail: alert };
  if (code === "ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE") return { kind: "missing" };
  if (code === "ERR_SSL_WRONG_VERSION_NUMBER") return { kind: "notTls" };
  // A bad chain is reported after the handshake. During it, only the client's own signature is checked.
  if (code === "UNABLE_TO_VERIFY_LEAF_SIGNATURE") return { kind: "weakKey" };
  if (/incompatible|version|protocol/i.test(message)) return { kind: "version" };
  if (/timeout|timed out/i.test(message)) return { kind: "timeout" };
  return code === "ECONNRESET" ? { kind: "hungUp" } : { kind: "other", detail: message };
}

/** Why a client with a valid certificate is refused, or null. */
function brokenRule(socket: tls.TLSSocket, sides: TlsSides): TlsProblem | null {
  const { allowedCommonNames, allowedHostnames, cipherSuites, revoked, versions } = sides;
  const { name: cipher, standardName, version } = socket.getCipher();
  const protocol = socket.getProtocol() ?? version;
  if (protocol < versions.min || protocol > versions.max) return { kind: "version" };
  const suite = standardName ?? cipher;
  // TLS 1.3 suites cannot be selected, in Go either.
  if (cipherSuites.length > 0 && version !== "TLSv1.3" && !cipherSuites.includes(suite)) {
    return { kind: "cipher", detail: suite };
  }
  const revocation = revoked?.refusalOf(socket.getPeerCertificate()?.serialNumber ?? "") ?? null;
  if (revocation !== null) return { kind: "revoked", detail: revocation };
  const name = commonNameOf(socket) ?? "";
  if (allowedCommonNames.length > 0 && !allowedCommonNames.includes(name)) {
    return { kind: "commonName", detail: visible(name) };
  }
  if (allowedHostnames.length === 0) return null;
  const raw = socket.authorized ? socket.getPeerCertificate()?.raw : undefined;
  const certificate = raw === undefined ? null : new X509Certificate(raw);
  const isGood = allowedHostnames.some((host) => certificate?.checkHost(host) !== undefined);
  return isGood ? null : { kind: "allowedHost", detail: allowedHostnames.join(" or ") };
}
