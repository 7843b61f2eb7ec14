// The server side of an HTTP/2 connection: it answers requests, and ends connections of clients that ask for
// more than they read.

import { Buffer } from "node:buffer";
import type net from "node:net";
import { reportFailure } from "../net/request_failure.ts";
import { afterIo, yieldIfBusy } from "../turns.ts";
import { FRAMES_PER_CLOCK_CHECK, Http2Connection, TURN_MS_MAX } from "./connection.ts";
import { CODE, ConnectionFault, FLAG, frame, numberFrame, PREFACE, SETTING, TYPE } from "./frames.ts";
import { type PingTimes, pingWhenIdle } from "./idle_ping.ts";
import { type Read, ReadAdmission } from "./read_admission.ts";
import { Http2Stream } from "./stream.ts";
import type { HeaderMap } from "./header_map.ts";

/** Receives the events of a stream. */
export interface StreamListener {
  onData(bytes: Uint8Array): void;
  /** The request is complete. */
  onEnd(): void;
  /**
   * The client is gone or has reset the stream, so it receives nothing any more. Not called after a complete
   * response.
   */
  onAborted(): void;
}

export type StreamHandler = (stream: ServerStream, headers: HeaderMap) => StreamListener;

export const WINDOWS = {
  /** A whole request in most cases. */
  streamBytes: 1024 * 1024,
  connectionBytes: 16 * 1024 * 1024,
};
/** A client with more unread response data is disconnected. */
const UNSENT_BYTES_MAX = 256 * 1024 * 1024;
/**
 * Limit of queued control frames for a client that does not read, as in Go. (net/http2:
 * maxQueuedControlFrames)
 */
const QUEUED_CONTROL_FRAMES_MAX = 10_000;

export interface ConnectionLimits {
  /**
   * Streams that a client may have open at the same time (--max-concurrent-streams). Further ones are refused
   * without being processed.
   */
  readonly streamCountMax: number;
  readonly pings?: PingTimes;
}

export class ServerConnection extends Http2Connection<ServerStream, net.Socket> {
  readonly reads: ReadAdmission;
  readonly #handler: StreamHandler;
  readonly #streamCountMax: number;
  /** Number of bytes of the client's preface that have arrived. */
  #prefaceAt = 0;
  #lastStreamId = 0;
  #isLeaving = false;
  #unsentBytes = 0;
  /** Answers to PING, SETTINGS and refused streams since the client has last read everything. */
  #queuedControlFrames = 0;
  /** Work that waits until the socket has room. */
  readonly #waiting: (() => void)[] = [];

  constructor(socket: net.Socket, handler: StreamHandler, limits: ConnectionLimits | null = null) {
    super(socket, WINDOWS);
    this.reads = new ReadAdmission(socket);
    this.#handler = handler;
    this.#streamCountMax = limits?.streamCountMax ?? Infinity;
    socket.on("data", (chunk: Uint8Array) => {
      if (this.closed) return;
      this.endOnFault(() => {
        const rest = this.#passPreface(chunk);
        if (rest.length > 0) this.receive(rest);
      });
      if (!this.isBehind) yieldIfBusy(socket, chunk.length);
    });
    socket.on("end", () => socket.end());
    socket.on("close", () => this.#onClosed());
    socket.on("drain", () => {
      for (const work of this.#waiting.splice(0)) work();
    });
    if (limits?.pings) {
      pingWhenIdle(socket, limits.pings, () => this.write(frame(TYPE.ping, 0, 0, new Uint8Array(8))));
    }
    this.sendInitialSettings(limits === null ? [] : [[SETTING.maxConcurrentStreams, limits.streamCountMax]]);
  }

  /** Tells the client to send further requests elsewhere. Open streams continue. */
  goAway(): void {
    this.#isLeaving = true;
    this.write(numberFrame(TYPE.goAway, 0, this.#lastStreamId, CODE.noError));
    this.flush();
  }

  /** Calls `work` after other events, and not before the socket has sent most of what it has. */
  whenDrained(work: () => void): void {
    afterIo(() => {
      if (!this.socket.writableNeedDrain) return work();
      this.#waiting.push(work);
    });
  }

  override addUnsent(bytes: number): void {
    // A new response may have any size: the client could not read it yet.
    const unreadBytes = this.#unsentBytes + this.socket.writableLength;
    this.#unsentBytes += bytes;
    if (bytes > 0 && unreadBytes > UNSENT_BYTES_MAX) this.socket.destroy();
  }

  #passPreface(chunk: Uint8Array): Uint8Array {
    if (this.#prefaceAt === PREFACE.length) return chunk;
    const length = Math.min(chunk.length, PREFACE.length - this.#prefaceAt);
    for (let i = 0; i < length; i++) {
      if (chunk[i] !== PREFACE[this.#prefaceAt + i]) {
        throw new ConnectionFault(CODE.protocolError, "bad preface");
      }
    }
    this.#prefaceAt += length;
    return chunk.subarray(length);
  }

  protected override onHeaders(
    streamId: number,
    headers: HeaderMap,
    endStream: boolean,
  ): void {
    if (streamId % 2 === 0) throw new ConnectionFault(CODE.protocolError, "malformed HEADERS");
    const known = this.streams.get(streamId);
    if (known !== undefined) return known.takeTrailers(endStream);
    if (streamId <= this.#lastStreamId) return;
    this.#lastStreamId = streamId;
    if (this.#isLeaving || this.streams.size >= this.#streamCountMax) {
      return this.owe(numberFrame(TYPE.resetStream, streamId, CODE.refusedStream));
    }
    const stream = new ServerStream(this, streamId, this.initialStreamWindow);
    this.streams.set(streamId, stream);
    stream.open(() => this.#handler(stream, headers), endStream);
  }

  protected override onReset(streamId: number): void {
    this.streams.get(streamId)?.abort();
  }

  /** A client's GOAWAY only concerns server-initiated streams, and there are none. */
  protected override onGoAway(): void {}

  /** The number of unread answers is limited. */
  protected override owe(answer: Uint8Array): void {
    if (this.socket.writableLength === 0) this.#queuedControlFrames = 0;
    this.#queuedControlFrames += 1;
    if (this.#queuedControlFrames > QUEUED_CONTROL_FRAMES_MAX) {
      throw new ConnectionFault(CODE.enhanceYourCalm, "too many unread responses");
    }
    this.write(answer);
  }

  protected override expectUsed(streamId: number): void {
    if (streamId === 0 || streamId > this.#lastStreamId) {
      throw new ConnectionFault(CODE.protocolError, `stream ${streamId} was never opened`);
    }
  }

  protected override onFault({ code, message }: ConnectionFault): void {
    const notice = Buffer.concat([
      numberFrame(TYPE.goAway, 0, this.#lastStreamId, code).subarray(9),
      Buffer.from(message),
    ]);
    this.write(frame(TYPE.goAway, 0, 0, notice));
    this.flush();
    this.#onClosed();
    this.socket.end();
    this.socket.resume();
  }

  #onClosed(): void {
    if (this.closed) return;
    this.closed = true;
    this.#abortStreams();
  }

  /** Yields periodically, because there may be tens of thousands of streams. */
  #abortStreams(): void {
    const startedMs = performance.now();
    let count = 0;
    for (const stream of this.streams.values()) {
      if (++count % FRAMES_PER_CLOCK_CHECK === 0 && performance.now() - startedMs > TURN_MS_MAX) {
        return afterIo(() => this.#abortStreams());
      }
      stream.abort();
    }
  }
}

/** One request and its response. */
export class ServerStream extends Http2Stream {
  readonly #connection: ServerConnection;
  #listener: StreamListener | null = null;
  #requestEnded = false;
  #endsWithRequest = false;
  #endTimer: ReturnType<typeof setTimeout> | undefined;
  #isRead = false;

  constructor(connection: ServerConnection, id: number, sendWindow: number) {
    super(connection, id, sendWindow);
    this.#connection = connection;
  }

  /** Begins the read once the connection has room for a large response. */
  admitRead({ isSerializable, begin, timeOut }: Read): void {
    this.#isRead = true;
    this.#connection.reads.enter(this.id, { isSerializable, begin: () => this.#guard(begin), timeOut });
  }

  /** Call this if the request has timed out without a quorum. */
  timeOutWaitingReads(): void {
    if (this.#isRead) this.#connection.reads.timeOutWaiting();
  }

  /** Sends a header block from `hpackEncode`. With `endStream` it is the whole response. */
  sendHeaders(block: Uint8Array, endStream: boolean): void {
    if (this.over) return;
    this.#connection.writeHeaders(endStream ? FLAG.endStream : 0, this.id, block);
    if (endStream) this.onAllSent();
  }

  /**
   * Sends data that is made piece by piece, as fast as the client reads it and between other work.
   * @param onSent as in `sendData`, for the last piece.
   */
  sendPieces(pieces: Iterator<Uint8Array>, onSent: () => void): void {
    if (this.over) return;
    const { done, value } = pieces.next();
    if (done) return onSent();
    const sendRest = () => this.#guard(() => this.sendPieces(pieces, onSent));
    this.sendData(value, () => this.#connection.whenDrained(sendRest));
  }

  /** Ends the response with a header block, after all data. */
  sendTrailers(block: Uint8Array): void {
    this.endWith(block);
  }

  /** Ends the response after all data, without trailers. */
  end(): void {
    this.endWith(null);
  }

  /** Like `end`, but not before the request has ended or `waitMsMax` have passed. Its rest is discarded. */
  endAfterRequest(waitMsMax: number | null): void {
    if (this.#requestEnded) return this.end();
    this.#endsWithRequest = true;
    this.#listener = null;
    if (waitMsMax !== null && !this.over) this.#endTimer = setTimeout(() => this.end(), waitMsMax);
  }

  /** Aborts the response. */
  reset(): void {
    this.resetWith(CODE.internalError);
  }

  /** Ends this stream alone, after an error in its handler. */
  fail(error: unknown): void {
    reportFailure(error);
    this.reset();
    const listener = this.#listener;
    this.#listener = null;
    this.#guard(() => listener?.onAborted());
  }

  // --- For the connection

  open(handle: () => StreamListener, endStream: boolean): void {
    this.#guard(() => this.#listener = handle());
    if (endStream) this.#endRequest();
  }

  override takeData(data: Uint8Array, windowBytes: number, endStream: boolean): void {
    if (this.#requestEnded) return;
    this.useWindow(windowBytes);
    if (data.length > 0) this.#guard(() => this.#listener?.onData(data));
    if (endStream) this.#endRequest();
    else this.openWindow();
  }

  takeTrailers(endStream: boolean): void {
    if (!endStream) throw new ConnectionFault(CODE.protocolError, "headers in the middle of a request");
    this.#endRequest();
  }

  abort(): void {
    if (this.over) return;
    this.leave();
    this.#guard(() => this.#listener?.onAborted());
  }

  #endRequest(): void {
    if (this.#requestEnded) return;
    this.#requestEnded = true;
    if (this.over) return;
    if (this.#endsWithRequest) this.end();
    else this.#guard(() => this.#listener?.onEnd());
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (error instanceof ConnectionFault) throw error;
      this.fail(error);
    }
  }

  protected override leave(): void {
    clearTimeout(this.#endTimer);
    if (this.#isRead && !this.over) this.#connection.reads.leave(this.id);
    super.leave();
  }

  protected override onAllSent(): void {
    // The response is complete before the request: tell the client to stop sending. (RFC 9113 §8.1)
    if (this.#requestEnded) this.leave();
    else this.resetWith(CODE.noError);
  }
}
