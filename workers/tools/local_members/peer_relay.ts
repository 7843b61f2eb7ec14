// A relay in front of one member's peer port, which can cut or delay its links without root. All connections
// come from loopback, so the relay tells peers apart by etcd's X-PeerURLs header.
//
// A cut acts like a packet filter under TCP: connections stay open but carry nothing, not even their close,
// and what was sent meanwhile arrives when the link heals. A one-way cut stops Raft's messages in one
// direction only, which no packet filter can do.

import net from "node:net";
import tls from "node:tls";
import { SILENT_CONNECTION_MS } from "#core/cluster/network/peer_connections.ts";

/** The link between the member and one peer. "In" is the direction towards the member. */
export interface PeerLink {
  readonly isCutIn: boolean;
  readonly isCutOut: boolean;
  /** One-way delays. */
  readonly delayMsIn: number;
  readonly delayMsOut: number;
}

export interface RelayOptions {
  readonly host: string;
  /** The port that the member advertises. */
  readonly port: number;
  /** The port on which the member really listens. */
  readonly innerPort: number;
  /**
   * A real etcd answers any web page on its peer port. So it listens behind a self-signed certificate, which no
   * browser accepts, and the relay refuses the pages.
   */
  readonly guardsEtcd?: boolean;
  /**
   * @param peer its host and peer port; null for requests that do not name their sender, such as health
   * probes.
   */
  linkTo(peer: string | null): PeerLink;
  /** Finds a sender by its source port. etcd names itself only in Raft's own requests. */
  readonly peerAtPort?: (port: number) => Promise<string | null>;
  /** Whether any link of this member is cut. */
  readonly hasCuts?: () => boolean;
}

/** For a guarded etcd. Without `ca`, Deno asks for the permission to read the system's authorities. */
export const ANY_CERTIFICATE = { rejectUnauthorized: false, ca: [] };

const HEAD_BYTES = 2_048;
const FORWARDED_REQUEST = /^(GET|POST) \/(leases|members\/(promote|hashkv))/;
/** What a member with an empty disk asks its peers. It waits only a second, so look-ups are kept rare. */
const BOOTSTRAP_QUERY = /^GET \/(members|version|downgrade\/enabled) /;
/** Behind a packet filter, etcd gives up dialling after this long. Some queries have no other timeout. */
const DIAL_TIMEOUT_MS = 2_000;
/** The sender waits while this much is in flight in one direction. */
const DELAYED_BYTES_MAX = 16 << 20;

export class PeerRelay {
  readonly #options: RelayOptions;
  readonly #server = net.createServer({ noDelay: true }, (socket) => this.#accept(socket));
  readonly #connections = new Set<Connection>();

  constructor(options: RelayOptions) {
    this.#options = options;
  }

  /** Rejects when the port is taken. */
  listen(): Promise<void> {
    const { host, port } = this.#options;
    return new Promise((resolve, reject) =>
      this.#server.once("error", reject).listen({ host, port }, resolve)
    );
  }

  /** Call this after a link has changed. */
  refresh(): void {
    for (const connection of this.#connections) connection.refresh();
  }

  close(): void {
    this.#server.close();
    for (const connection of this.#connections) connection.destroy();
  }

  #accept(socket: net.Socket): void {
    const connection: Connection = new Connection(
      socket,
      this.#options,
      () => this.#connections.delete(connection),
    );
    this.#connections.add(connection);
  }
}

class Connection {
  readonly #options: RelayOptions;
  readonly #outer: net.Socket;
  readonly #inner: net.Socket;
  readonly #flushes: readonly (() => void)[];
  #peer: string | null = null;
  /** A member receives a peer's messages on a stream that it has dialled itself, or else one per request. */
  #kind: "stream" | "message" | "bootstrap" | "other" = "other";
  #giveUpTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(outer: net.Socket, options: RelayOptions, onClosed: () => unknown) {
    const address = { host: options.host, port: options.innerPort };
    const inner = options.guardsEtcd ? tls.connect({ ...address, ...ANY_CERTIFICATE }) : net.connect(address);
    inner.setNoDelay(true);
    if (options.guardsEtcd) outer.once("data", (bytes: Uint8Array) => isFromProgram(bytes) || this.destroy());
    this.#options = options;
    this.#outer = outer;
    this.#inner = inner;
    const isCut = () => this.#isCut;
    this.#flushes = [
      forward(outer, inner, {
        isCut,
        delayMs: () => options.linkTo(this.#peer).delayMsIn,
        inspect: (bytes) => this.#identify(bytes),
      }),
      forward(inner, outer, { isCut, delayMs: () => options.linkTo(this.#peer).delayMsOut }),
    ];
    const onClose = () => {
      // Behind a packet filter, this connection would never have been established.
      if (this.#isCut && !inner.bytesWritten) this.destroy();
      if (!outer.destroyed || !inner.destroyed) return;
      clearTimeout(this.#giveUpTimer);
      onClosed();
    };
    outer.on("close", onClose);
    inner.on("close", onClose);
  }

  refresh(): void {
    this.#updateTimer();
    for (const flush of this.#flushes) flush();
  }

  destroy(): void {
    clearTimeout(this.#giveUpTimer);
    this.#outer.destroy();
    this.#inner.destroy();
  }

  get #isCut(): boolean {
    const { isCutIn, isCutOut } = this.#options.linkTo(this.#peer);
    if (this.#kind === "stream") return isCutOut;
    return this.#kind === "message" ? isCutIn : isCutIn || isCutOut;
  }

  #updateTimer(): void {
    if (this.#isCut && !(this.#outer.destroyed && this.#inner.destroyed)) {
      const timeoutMs = this.#kind === "bootstrap" ? DIAL_TIMEOUT_MS : SILENT_CONNECTION_MS;
      this.#giveUpTimer ??= setTimeout(() => this.destroy(), timeoutMs);
    } else {
      clearTimeout(this.#giveUpTimer);
      this.#giveUpTimer = undefined;
    }
  }

  /** @returns a promise if the sender has to be looked up. */
  #identify(bytes: Uint8Array): Promise<void> | undefined {
    if (this.#peer !== null) return;
    const { peerAtPort, hasCuts } = this.#options;
    const head = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES));
    this.#peer = /^X-PeerURLs: *https?:\/\/([^\s,/]+)/im.exec(head)?.[1] ?? null;
    if (head.startsWith("GET /raft/stream")) this.#kind = "stream";
    else if (head.startsWith("POST /raft")) this.#kind = "message";
    else if (BOOTSTRAP_QUERY.test(head)) this.#kind = "bootstrap";
    this.#updateTimer();
    const needsSender = FORWARDED_REQUEST.test(head) || (this.#kind === "bootstrap" && hasCuts?.());
    if (this.#peer !== null || !needsSender) return;
    return peerAtPort?.(this.#outer.remotePort ?? 0).then((peer) => {
      this.#peer = peer;
      this.#updateTimer();
    });
  }
}

/** Whether the first request of a connection has arrived with its whole head, and not from a page. */
function isFromProgram(bytes: Uint8Array): boolean {
  const text = new TextDecoder().decode(bytes.subarray(0, HEAD_BYTES));
  const head = text.slice(0, Math.max(0, text.indexOf("\r\n\r\n")));
  // To these hosts, a browser always says which site asks.
  return /^Host: (127\.0\.0\.1|localhost):\d+$/im.test(head) &&
    !/^(Origin:|Sec-Fetch-Site: (?!none))/im.test(head);
}

interface Direction {
  readonly isCut: () => boolean;
  readonly delayMs: () => number;
  /** Sees the bytes first, and can hold them back by returning a promise. */
  readonly inspect?: (bytes: Uint8Array) => Promise<void> | undefined;
}

/**
 * Pipes one socket to another, in order, and closes the destination after the last byte.
 * @returns a function that passes on what a cut has held back.
 */
function forward(from: net.Socket, to: net.Socket, { isCut, delayMs, inspect }: Direction): () => void {
  let isInspecting = false;
  const delayed: { readonly bytes: Uint8Array; readonly dueMs: number }[] = [];
  let delayedBytes = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const deliver = () => {
    // Timers have whole milliseconds.
    while (delayed.length > 0 && delayed[0]!.dueMs <= performance.now() + 0.5) {
      const { bytes } = delayed.shift()!;
      delayedBytes -= bytes.length;
      if (!to.destroyed) to.write(bytes);
    }
    if (delayed.length > 0) {
      timer = setTimeout(flush, Math.max(0, Math.floor(delayed[0]!.dueMs - performance.now())));
    } else if (from.destroyed) to.destroySoon();
  };
  const flush = () => {
    clearTimeout(timer);
    if (!isCut()) deliver();
    if (isInspecting || delayedBytes > DELAYED_BYTES_MAX || to.writableNeedDrain) from.pause();
    else from.resume();
  };
  const accept = (bytes: Uint8Array) => {
    isInspecting = false;
    delayed.push({ bytes, dueMs: performance.now() + delayMs() });
    delayedBytes += bytes.length;
    flush();
  };
  from.on("data", (bytes: Uint8Array) => {
    const inspection = inspect?.(bytes);
    if (inspection === undefined) return accept(bytes);
    isInspecting = true;
    from.pause();
    void inspection.then(() => accept(bytes));
  });
  from.on("error", () => {}).on("close", flush);
  to.on("drain", flush).on("close", () => from.destroyed || from.resume());
  return flush;
}
