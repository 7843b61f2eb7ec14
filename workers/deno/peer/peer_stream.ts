// The connection on which a peer's messages arrive: a GET request with an endless response. It is read from
// the socket itself, because node:http's client takes three times as long for a small message.

import net from "node:net";
import tls from "node:tls";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { socketPathOf } from "../net/listen.ts";
import { explainFailure, type PeerTls } from "./peer_target.ts";
import { type ResponseListener, ResponseReader } from "./response_reader.ts";

export interface StreamRequest {
  /** With its leading slash. */
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
}

export interface PeerStream {
  /** Closes the connection; the listener hears nothing more. */
  close(): void;
}

/** What one read of a socket takes at most. */
const READ_BYTES = 64 * 1024;
/** A connection that ended before its response, as node:http reports it. */
const HANG_UP = Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
/** Characters of a request line or a header. */
const HEADER_TEXT = /^[\x20-\x7e]*$/;

/**
 * Sends the request to a peer URL, over TLS if the URL requires it and this member has a peer certificate.
 * Returns null for an invalid URL.
 *
 * @param listener receives body chunks in a reused buffer, because allocating would cost more than the read.
 */
export function openPeerStream(
  peerUrl: string,
  { path, headers }: StreamRequest,
  peerTls: PeerTls | null,
  listener: ResponseListener,
): PeerStream | null {
  const endpoint = parseUrl(peerUrl);
  if ("why" in endpoint) return null;
  const { host, port, scheme } = endpoint;
  const lines = Object.entries({ Host: `${host.includes(":") ? `[${host}]` : host}:${port}`, ...headers })
    .map(([name, value]) => `${name}: ${value}`);
  const head = [`GET ${path} HTTP/1.1`, ...lines];
  if (!head.every((line) => HEADER_TEXT.test(line))) return null;

  let isOpen = true, isAnswered = false;
  const close = () => {
    isOpen = false;
    socket.destroy();
  };
  const end = (why: string) => {
    if (!isOpen) return;
    close();
    listener.onEnd(why);
  };
  const response = new ResponseReader({
    onHead: (head) => {
      isAnswered = true;
      listener.onHead(head);
    },
    // The listener may have closed the connection because of an earlier part.
    onBody: (bytes) => {
      if (isOpen) listener.onBody(bytes);
    },
    onEnd: end,
  });
  const onData = (bytes: Uint8Array) => response.take(bytes);
  const socket = scheme === "https" && peerTls !== null
    ? connectTls({ host, port }, peerTls, onData)
    : connect(scheme === "unix" ? { path: socketPathOf(endpoint) } : { host, port }, onData);
  socket.setNoDelay(true);
  socket.on("error", (error) => end(explainFailure(socket, error)));
  const onClosed = () => end(isAnswered ? "connection closed" : explainFailure(socket, HANG_UP));
  socket.on("end", onClosed);
  socket.on("close", onClosed);
  socket.write(`${head.join("\r\n")}\r\n\r\n`);
  return { close };
}

function connect(place: net.NetConnectOpts, onData: (bytes: Uint8Array) => void): net.Socket {
  const buffer = new Uint8Array(READ_BYTES);
  const onRead = (length: number) => {
    onData(buffer.subarray(0, length));
    return true;
  };
  return net.connect({ ...place, onread: { buffer, callback: onRead } });
}

function connectTls(
  place: { readonly host: string; readonly port: number },
  peerTls: PeerTls,
  onData: (bytes: Uint8Array) => void,
): net.Socket {
  // Only a host name can be sent as server name, not an address. (RFC 6066, §3)
  const named = net.isIP(place.host) === 0 ? { servername: place.host } : {};
  const socket = tls.connect({ ...peerTls.client, ...place, ...named, ALPNProtocols: ["http/1.1"] });
  return socket.on("data", onData);
}
