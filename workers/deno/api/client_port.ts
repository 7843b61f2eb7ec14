// The client port serves gRPC (HTTP/2) and plain HTTP/1.1, as etcd's clients expect. The first bytes of a
// connection show which: HTTP/2 always begins with the same preface, and no HTTP/1 method begins like it.

import type { Buffer } from "node:buffer";
import type http from "node:http";
import net from "node:net";
import { PREFACE } from "../http2/frames.ts";
import { limitConnections } from "../net/descriptors.ts";
import { closeServer, type ListenAddress, listenOn } from "../net/listen.ts";
import { peek } from "../net/peek.ts";
import type { Refusal } from "#core/base/refusal.ts";
import { rejectionLog, TLS_HANDSHAKE, type WarnOfTls } from "../credentials/rejections.ts";
import type { TlsSides } from "../credentials/tls_files.ts";
import { tlsServer } from "../credentials/tls_server.ts";
import { sharedServer } from "./shared_port.ts";
import { withEscapedUrl } from "../net/http_listener.ts";

/** "PRI * HTTP/2.0\r\n…": three bytes are enough. */
const HTTP2_START = PREFACE.subarray(0, 3);
/** An HTTP/1 request line whose end has not arrived, such as "GET /v2/ke". HTTP/2's preface begins like one. */
const PARTIAL_LINE = /^[A-Z]+(?: [^\n]*)?$/;
/** A longer line is passed on as it is. */
const LINE_BYTES_MAX = 8 * 1024;

export interface ClientHandlers {
  /** Takes an HTTP/2 connection. No bytes have been read from it. */
  readonly http2: (socket: net.Socket) => void;
  /** Null where the port serves gRPC alone. */
  readonly http: http.Server | null;
}

export class ClientPort {
  readonly #servers: net.Server[] = [];
  /** Every open connection, from before its TLS handshake on. */
  readonly #connections = new Set<net.Socket>();
  /** Connections after the handshake. */
  readonly #sockets = new Set<net.Socket>();
  readonly #tls: TlsSides | null;
  readonly #warn: WarnOfTls;
  readonly #logRejection = rejectionLog("client", (...line) => this.#warn(...line));
  #handlers: ClientHandlers | null = null;

  /** @param tls for https:// URLs. */
  constructor(tls: TlsSides | null = null, warn: WarnOfTls = () => {}) {
    this.#tls = tls;
    this.#warn = warn;
  }

  /** Opens the ports. Connections wait until `serve` is called. */
  async listen(addresses: readonly ListenAddress[]): Promise<Refusal | null> {
    for (const sharing of Map.groupBy(addresses, listenerKey).values()) {
      const server = this.#serverFor(sharing.map(({ endpoint }) => endpoint.scheme === "https"));
      server.on("connection", (connection: net.Socket) => {
        this.#connections.add(connection);
        connection.on("close", () => this.#connections.delete(connection));
      });
      limitConnections(server, sharing[0]!.flag === "listen-metrics-urls");
      const error = await listenOn(server, sharing[0]!);
      if (error) return error;
      this.#servers.push(server);
    }
    return null;
  }

  /** Serves all connections from now on, including the waiting ones. */
  serve(handlers: ClientHandlers): void {
    this.#handlers = handlers;
    for (const socket of this.#sockets) this.#peek(socket);
  }

  async close(): Promise<void> {
    for (const socket of [...this.#sockets, ...this.#connections]) socket.destroy();
    await Promise.all(this.#servers.map(closeServer));
  }

  /** @param schemes whether each URL of the port is for TLS. */
  #serverFor(schemes: readonly boolean[]): net.Server {
    const onConnection = (socket: net.Socket) => this.#accept(socket);
    if (this.#tls === null || !schemes.includes(true)) {
      return net.createServer({ noDelay: true }, onConnection);
    }
    const secure = tlsServer(this.#tls, onConnection, this.#warn);
    return schemes.includes(false) ? sharedServer(secure, onConnection) : secure;
  }

  #accept(socket: net.Socket): void {
    this.#sockets.add(socket);
    socket.on("error", () => {});
    socket.on("close", () => this.#sockets.delete(socket));
    if (this.#handlers !== null) this.#peek(socket);
  }

  #peek(socket: net.Socket): void {
    const handlers = this.#handlers!;
    peek(socket, hasFirstLine, (start) => {
      if (start[0] === TLS_HANDSHAKE) this.#logRejection(socket, { kind: "notPlain" });
      const isHttp2 = start.subarray(0, HTTP2_START.length).equals(HTTP2_START);
      socket.unshift(isHttp2 ? start : withEscapedUrl(start));
      if (isHttp2) handlers.http2(socket);
      else if (handlers.http === null) socket.destroy();
      else handlers.http.emit("connection", socket);
    });
  }
}

/** Also true if the bytes begin no such line. */
function hasFirstLine(start: Buffer): boolean {
  return start.length > LINE_BYTES_MAX || !PARTIAL_LINE.test(start.toString("latin1"));
}

/** URLs with the same key share a server. Port 0 means any free port, so such URLs never share one. */
function listenerKey({ endpoint: { host, port, url, scheme } }: ListenAddress): string {
  return port === 0 || scheme === "unix" ? url : `${host}:${port}`;
}
