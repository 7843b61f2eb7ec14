// A gRPC client for a cluster: it sends calls to one of the members over one HTTP/2 connection. When the
// connection breaks, or the member hangs or has no leader, calls go to the next endpoint.
// (github.com/grpc/grpc, doc/PROTOCOL-HTTP2.md; etcd's clientv3 balancer and retry rules)

import type tls from "node:tls";
import { GRPC_CODE_NUMBER, type GrpcCode } from "#core/base/etcd_error.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { dialPlain } from "../net/plain_socket.ts";
import { EndpointPool } from "./endpoint_pool.ts";
import type { GrpcAnswer } from "../grpc/grpc_server.ts";
import { callHeaders, COMPRESSED_FLAG, FRAME_HEADER_BYTES, frameOf, FrameReader } from "../grpc/grpc_wire.ts";
import { ClientConnection, type ClientStream } from "../http2/client_connection.ts";
import type { Transport } from "../http2/connection.ts";
import type { Header } from "../http2/header_map.ts";

/** Receives the events of a call. */
export interface GrpcListener {
  onMessage(message: Uint8Array): void;
  /** The end of the call. `sent` is false when no server can have processed it. */
  onStatus(code: GrpcCode, message: string, sent: boolean): void;
}

/** A call in either direction; unary calls send one message and end. */
export interface GrpcCall {
  send(message: Uint8Array): void;
  end(): void;
  /** The listener is not called for this. */
  cancel(): void;
  /** Stops reading until `resume`. The server can send a few more megabytes. */
  hold(): void;
  resume(): void;
}

export interface UnaryOptions {
  /** The call may be repeated when its connection broke and its outcome is unknown. True for reads. */
  readonly canRepeat: boolean;
  readonly timeoutMs: number;
  readonly metadata?: readonly Header[];
}

/** The header of etcd's `WithRequireLeader`. */
export const REQUIRE_LEADER: Header = ["hasleader", "true"];

const DIAL_MS_MAX = 2_000;
/** Larger responses are aborted. No unary response comes near it. */
const MESSAGE_BYTES_MAX = 512 * 1024 * 1024;

/** A channel to one member, which dials again at once after a failure. */
export function channelTo(url: string, tls?: tls.ConnectionOptions): GrpcChannel {
  return new GrpcChannel(new EndpointPool(0, [url]), tls);
}

export class GrpcChannel {
  readonly #pool: EndpointPool;
  readonly #tls: tls.ConnectionOptions;
  #current: Promise<Connected | null> | null = null;
  #closed = false;

  /** @param tls certificate and trusted authorities for https:// endpoints. */
  constructor(pool: EndpointPool, tls: tls.ConnectionOptions = {}) {
    this.#pool = pool;
    this.#tls = tls;
  }

  /** The endpoint that calls use now; null when none is connected. */
  async endpoint(): Promise<string | null> {
    return (await this.#connect())?.url ?? null;
  }

  /** A unary call. It tries other endpoints when one does not take the call. */
  async unary(path: string, message: Uint8Array, options: UnaryOptions): Promise<GrpcAnswer> {
    const deadline = performance.now() + options.timeoutMs;
    let error = "no endpoint is available";
    // Each endpoint twice, because a restarted one first breaks the old connection.
    for (let attempt = 0; attempt < 2 * Math.max(1, this.#pool.all.length); attempt++) {
      const leftMs = deadline - performance.now();
      if (leftMs <= 0) break;
      const outcome = await this.#callOnce(path, message, { ...options, timeoutMs: leftMs });
      if (outcome.kind !== "broken") return outcome;
      error = outcome.why;
      if (outcome.sent && !options.canRepeat) break;
    }
    return { kind: "error", code: "unavailable", message: error };
  }

  /** Opens a call of any kind on the present connection. Messages wait until there is one. */
  open(path: string, listener: GrpcListener, metadata: readonly Header[] = []): GrpcCall {
    let isCancelled = false;
    const opening = this.#connect().then((connected) => {
      if (isCancelled) return null;
      if (connected !== null) return this.#openAt(connected, path, listener, metadata);
      listener.onStatus("unavailable", `${BROKEN}no endpoint accepts connections`, false);
      return null;
    });
    const once = (act: (call: GrpcCall) => void) => void opening.then((call) => call && act(call));
    return {
      send: (message) => once((call) => call.send(message)),
      end: () => once((call) => call.end()),
      cancel: () => {
        isCancelled = true;
        once((call) => call.cancel());
      },
      hold: () => once((call) => call.hold()),
      resume: () => once((call) => call.resume()),
    };
  }

  close(): void {
    this.#closed = true;
    void this.#current?.then((connected) => connected?.connection.close());
  }

  async #callOnce(
    path: string,
    message: Uint8Array,
    { timeoutMs, metadata = [] }: UnaryOptions,
  ): Promise<GrpcAnswer | Broken> {
    const connected = await this.#connect();
    if (connected === null) return { kind: "broken", why: "no endpoint accepts connections", sent: false };
    return await new Promise((resolve) => {
      let answer: Uint8Array | null = null;
      const call = this.#openAt(connected, path, {
        onMessage: (bytes) => answer = bytes,
        onStatus: (code, why, sent) => {
          clearTimeout(timer);
          if (code === "ok") {
            resolve(
              answer === null
                ? { kind: "error", code: "internal", message: "grpc: an answer without a message" }
                : { kind: "message", bytes: answer },
            );
          } else if (code === "unavailable") resolve({ kind: "broken", why, sent });
          else resolve({ kind: "error", code, message: why });
        },
      }, metadata);
      const timer = setTimeout(() => {
        this.#failOver(connected);
        call.cancel();
        resolve({ kind: "error", code: "deadlineExceeded", message: "context deadline exceeded" });
      }, timeoutMs);
      call.send(message);
      call.end();
    });
  }

  #openAt(connected: Connected, path: string, listener: GrpcListener, metadata: readonly Header[]): GrpcCall {
    return queueCall(connected, path, {
      onMessage: (message) => listener.onMessage(message),
      onStatus: (code, why, sent) => {
        if (code === "unavailable") this.#failOver(connected);
        listener.onStatus(code, why, sent);
      },
    }, metadata);
  }

  /** Fails over from a member that hangs or has no leader. Its open streams may continue. */
  #failOver({ url, connection }: Connected): void {
    this.#pool.failed(url);
    connection.leave();
  }

  /** The connection for calls. It is replaced when the last one cannot be used any more. */
  async #connect(): Promise<Connected | null> {
    if (this.#closed) return null;
    const before = this.#current;
    const current = await before;
    if (current?.connection.usable === true) return current;
    // Only the first caller after a lost connection dials; the others wait for the result.
    if (this.#current === before) this.#current = this.#dialFirst();
    return await this.#current;
  }

  async #dialFirst(): Promise<Connected | null> {
    // When all endpoints have failed recently, they are tried without waiting.
    const urls = this.#pool.available();
    for (const url of urls.length > 0 ? urls : this.#pool.all) {
      const socket = await this.#dial(url);
      if (socket === null) {
        this.#pool.failed(url);
        continue;
      }
      const connection = new ClientConnection(socket, () => {
        // The endpoint failed only if the connection did not close normally. The next call tries others
        // first.
        if (!this.#closed) this.#pool.failed(url);
      });
      if (this.#closed) connection.close();
      return { url, connection };
    }
    return null;
  }

  async #dial(url: string): Promise<Transport | null> {
    const endpoint = parseUrl(url);
    if ("why" in endpoint) return null;
    if (endpoint.scheme !== "https") return await dialPlain(endpoint, DIAL_MS_MAX);
    const { dial } = await import("../net/dial.ts");
    return await dial(url, { timeoutMs: DIAL_MS_MAX, tls: this.#tls });
  }
}

interface Connected {
  readonly url: string;
  readonly connection: ClientConnection;
}

/** The call failed here and may succeed at another endpoint. */
interface Broken {
  readonly kind: "broken";
  readonly why: string;
  readonly sent: boolean;
}

const BROKEN = "transport: ";

/** Opens the call when the server takes another one. What the caller does until then is done afterwards. */
function queueCall(
  connected: Connected,
  path: string,
  listener: GrpcListener,
  metadata: readonly Header[],
): GrpcCall {
  let call: GrpcCall | null = null;
  const early: ((call: GrpcCall) => void)[] = [];
  const stopWaiting = connected.connection.whenFree(() => {
    if (!connected.connection.usable) {
      return queueMicrotask(() => listener.onStatus("unavailable", `${BROKEN}connection closed`, false));
    }
    call = openCall(connected, path, listener, metadata);
    for (const act of early.splice(0)) act(call);
  });
  const once = (act: (call: GrpcCall) => void) => call === null ? void early.push(act) : act(call);
  return {
    send: (message) => once((call) => call.send(message)),
    end: () => once((call) => call.end()),
    cancel: () => call === null ? stopWaiting() : call.cancel(),
    hold: () => once((call) => call.hold()),
    resume: () => once((call) => call.resume()),
  };
}

function openCall(
  { url, connection }: Connected,
  path: string,
  listener: GrpcListener,
  metadata: readonly Header[],
): GrpcCall {
  const block = callHeaders(new URL(url), path, metadata);
  const reader = new FrameReader();
  const headers = new Map<string, string>();
  const stream: ClientStream = connection.open(block, {
    onHeaders: (more) => {
      for (const [name, value] of more) headers.set(name, value);
    },
    onData: (bytes) => {
      reader.add(bytes);
      for (
        let frame = reader.next(MESSAGE_BYTES_MAX);
        frame !== null;
        frame = reader.next(MESSAGE_BYTES_MAX)
      ) {
        if (typeof frame === "number" || frame[0] === COMPRESSED_FLAG) {
          stream.cancel();
          return listener.onStatus("resourceExhausted", "grpc: an answer larger than any limit", true);
        }
        listener.onMessage(frame.subarray(FRAME_HEADER_BYTES));
      }
    },
    onEnd: () => {
      const status = headers.get("grpc-status");
      if (status === undefined) {
        const httpStatus = headers.get(":status") ?? "nothing";
        listener.onStatus("unknown", `an answer that is not gRPC (status ${httpStatus})`, true);
      } else {
        listener.onStatus(codeOf(Number(status)), percentDecode(headers.get("grpc-message") ?? ""), true);
      }
    },
    onBroken: (why, unprocessed) => listener.onStatus("unavailable", BROKEN + why, !unprocessed),
  });
  return {
    send: (message) => stream.sendData(frameOf(message)),
    end: () => stream.end(),
    cancel: () => stream.cancel(),
    hold: () => stream.hold(),
    resume: () => stream.resume(),
  };
}

const CODES = new Map(
  Object.entries(GRPC_CODE_NUMBER).map(([code, number]) => [number as number, code as GrpcCode]),
);

function codeOf(number: number): GrpcCode {
  return CODES.get(number) ?? "unknown";
}

function percentDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
