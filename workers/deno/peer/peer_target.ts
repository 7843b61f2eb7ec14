// The destination of a request to a peer URL: a host and port, or a socket file.

import http, { type ClientRequest, type RequestOptions } from "node:http";
import https from "node:https";
import type net from "node:net";
import { TLSSocket } from "node:tls";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { socketPathOf } from "../net/listen.ts";
import type { TlsSides } from "../credentials/tls_files.ts";

/** The TLS options for dialling a peer. */
export type PeerTls = Pick<TlsSides, "client">;

/**
 * Starts a request to a peer URL, over TLS if the URL requires it and this member has a peer certificate. An
 * invalid URL returns null instead of throwing, because it is replayed from the log at every start.
 *
 * @param path with its leading slash.
 */
export function requestPeer(
  peerUrl: string,
  path: string,
  options: RequestOptions,
  tls: PeerTls | null,
): ClientRequest | null {
  const endpoint = parseUrl(peerUrl);
  if ("why" in endpoint) return null;
  const { host, port, scheme } = endpoint;
  const place = scheme === "unix" ? { socketPath: socketPathOf(endpoint) } : { host, port };
  const target = { ...options, ...place, path };
  try {
    if (tls === null || scheme !== "https") return http.request(target);
    return https.request({ ...target, ...tls.client });
  } catch {
    // The host name has characters that are not allowed in a header.
    return null;
  }
}

/**
 * The reason why a connection to a peer failed. For a refused certificate it has Go's text, because operators
 * search for it, and etcd's own tests wait for it.
 */
export function explainFailure(socket: net.Socket, error: Error & { readonly code?: string }): string {
  const refused = "remote error: tls: bad certificate";
  if (error.code === "ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE") return refused;
  // A peer written in Go sends that alert. With Node, a client that passes the handshake but breaks a further
  // rule can only be disconnected.
  const isCutOff = error.code === "ECONNRESET" && socket instanceof TLSSocket && socket.authorized;
  return isCutOff ? `${refused} (it closed the connection right after the handshake)` : error.message;
}
