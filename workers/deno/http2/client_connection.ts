// The client side of an HTTP/2 connection, with prior knowledge (no upgrade). It notices a server that does
// not answer any more.

import { readUint32 } from "#core/base/big_endian.ts";
import { later } from "../net/later.ts";
import { Http2Connection, type Transport } from "./connection.ts";
import { CODE, ConnectionFault, frame, PREFACE, TYPE } from "./frames.ts";
import { Http2Stream } from "./stream.ts";
import type { HeaderMap } from "./header_map.ts";

/** Receives the events of a stream. None follows after `onEnd` or `onBroken`. */
export interface ClientStreamListener {
  /** Called for the response's headers, and again for its trailers. */
  onHeaders(headers: HeaderMap): void;
  onData(bytes: Uint8Array): void;
  onEnd(): void;
  /** `unprocessed`: the server has not processed the request, so it is safe to repeat. */
  onBroken(why: string, unprocessed: boolean): void;
}

const WINDOWS = { streamBytes: 4 * 1024 * 1024, connectionBytes: 64 * 1024 * 1024 };
/** Seconds without data, while responses are missing, after which a ping is sent… */
const QUIET_SECONDS_MAX = 1;
/**
 * …and the shortest time between two pings. etcd disconnects clients with more than one in five seconds.
 * (--grpc-keepalive-min-time)
 */
const PING_SECONDS_MIN = 6;
/** Seconds without an answer to a ping after which the connection counts as broken. */
const PONG_SECONDS_MAX = 3;
const LAST_STREAM_ID = 2 ** 31 - 1;

export class ClientConnection extends Http2Connection<ClientStream, Transport> {
  readonly #onClosed: () => void;
  /** Callers of `whenFree`, in order. */
  readonly #waiting = new Set<() => void>();
  #nextStreamId = 1;
  /** No stream may be opened any more, because the server or this side is closing. */
  #leaving = false;
  /** Seconds since the last data, or since the first stream was opened. */
  #idleSeconds = 0;
  #pingedSecondsAgo = PING_SECONDS_MIN;

  /** @param onClosed is called once, after all streams have ended. */
  constructor(socket: Transport, onClosed: () => void, { checksLiveness = true } = {}) {
    super(socket, WINDOWS);
    if (checksLiveness) this.#checkEverySecond();
    this.#onClosed = onClosed;
    socket.on("data", (chunk: Uint8Array) => {
      if (this.closed) return;
      this.#idleSeconds = 0;
      this.endOnFault(() => this.receive(chunk));
    });
    socket.on("error", () => {});
    socket.on("close", () => this.#end("connection closed"));
    this.write(PREFACE);
    this.sendInitialSettings([]);
  }

  get usable(): boolean {
    return !this.#leaving && !this.closed && this.#nextStreamId < LAST_STREAM_ID;
  }

  /**
   * Calls `open` when the server takes another stream (RFC 9113 §5.1.2), or when the connection is no longer
   * usable.
   * @returns a function that ends the wait.
   */
  whenFree(open: () => void): () => void {
    this.#waiting.add(open);
    this.#wake();
    return () => void this.#waiting.delete(open);
  }

  /** Opens a stream with a header block from `hpackEncode`. The connection must be usable and free. */
  open(block: Uint8Array, listener: ClientStreamListener): ClientStream {
    const id = this.#nextStreamId;
    this.#nextStreamId += 2;
    const stream = new ClientStream(this, { id, sendWindow: this.initialStreamWindow, listener });
    this.streams.set(id, stream);
    this.writeHeaders(0, id, block);
    return stream;
  }

  /** Opens no more streams, and closes after the last one. */
  leave(): void {
    this.#leaving = true;
    this.#wake();
    if (this.streams.size === 0) this.close();
  }

  close(): void {
    this.#abort("connection closed by this side");
  }

  override forget(streamId: number): void {
    super.forget(streamId);
    if (this.#leaving && this.streams.size === 0) this.close();
    this.#wake();
  }

  protected override onSettingsChanged(): void {
    this.#wake();
  }

  #wake(): void {
    for (const open of this.#waiting) {
      if (this.usable && this.streams.size >= (this.peerStreamCountMax ?? 0)) return;
      this.#waiting.delete(open);
      open();
    }
  }

  #checkEverySecond(): void {
    later(1_000, () => {
      if (this.closed) return;
      this.#checkLiveness();
      this.#checkEverySecond();
    });
  }

  /** A hanging process or a lost network leaves the connection open, so only missing data shows it. */
  #checkLiveness(): void {
    this.#pingedSecondsAgo += 1;
    this.#idleSeconds = this.streams.size + this.#waiting.size === 0 ? 0 : this.#idleSeconds + 1;
    const isPingOpen = this.#idleSeconds > this.#pingedSecondsAgo;
    if (isPingOpen && this.#pingedSecondsAgo >= PONG_SECONDS_MAX) return this.#abort("no frames received");
    if (this.#idleSeconds < QUIET_SECONDS_MAX || this.#pingedSecondsAgo < PING_SECONDS_MIN) return;
    this.#pingedSecondsAgo = 0;
    this.write(frame(TYPE.ping, 0, 0, new Uint8Array(8)));
  }

  protected override onHeaders(
    streamId: number,
    headers: HeaderMap,
    endStream: boolean,
  ): void {
    this.streams.get(streamId)?.takeHeaders(headers, endStream);
  }

  protected override onReset(streamId: number, code: number): void {
    this.streams.get(streamId)?.break(`stream reset with code ${code}`, code === CODE.refusedStream);
  }

  protected override onGoAway(payload: Uint8Array): void {
    if (payload.length < 8) throw new ConnectionFault(CODE.frameSizeError, "malformed GOAWAY");
    this.#leaving = true;
    const lastId = readUint32(payload, 0) & 0x7fff_ffff;
    for (const [id, stream] of [...this.streams]) {
      if (id > lastId) stream.break("the server closes the connection", true);
    }
    this.#wake();
  }

  protected override expectUsed(): void {}

  protected override onFault({ message }: ConnectionFault): void {
    this.#abort(message);
  }

  #abort(why: string): void {
    this.socket.destroy();
    this.#end(why);
  }

  #end(why: string): void {
    if (this.closed) return;
    this.closed = true;
    for (const stream of [...this.streams.values()]) stream.break(why, false);
    this.#wake();
    this.#onClosed();
  }
}

/** One request and its response. */
export class ClientStream extends Http2Stream {
  readonly #listener: ClientStreamListener;
  #isHeld = false;
  #isSent = false;

  constructor(connection: ClientConnection, { id, sendWindow, listener }: {
    readonly id: number;
    readonly sendWindow: number;
    readonly listener: ClientStreamListener;
  }) {
    super(connection, id, sendWindow);
    this.#listener = listener;
  }

  /** The request is complete. */
  end(): void {
    this.endWith(null);
  }

  /** Stops opening the server's window until `resume`. */
  hold(): void {
    this.#isHeld = true;
  }

  resume(): void {
    this.#isHeld = false;
    this.openWindow();
  }

  /** Cancels the request. The listener is not called for this. */
  cancel(): void {
    this.resetWith(CODE.cancel);
  }

  // --- For the connection

  takeHeaders(headers: HeaderMap, endStream: boolean): void {
    if (this.over) return;
    this.#listener.onHeaders(headers);
    if (endStream) this.#finish();
  }

  override takeData(data: Uint8Array, windowBytes: number, endStream: boolean): void {
    if (this.over) return;
    this.useWindow(windowBytes);
    if (data.length > 0) this.#listener.onData(data);
    if (endStream) this.#finish();
    else if (!this.#isHeld) this.openWindow();
  }

  break(why: string, unprocessed: boolean): void {
    if (this.over) return;
    this.leave();
    this.#listener.onBroken(why, unprocessed);
  }

  /** The response is still to come. */
  protected override onAllSent(): void {
    this.#isSent = true;
  }

  #finish(): void {
    // The server counts a stream against its limit until both sides have ended it.
    if (this.#isSent) this.leave();
    else this.resetWith(CODE.noError);
    this.#listener.onEnd();
  }
}
