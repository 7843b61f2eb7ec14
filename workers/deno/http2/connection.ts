// What the two sides of an HTTP/2 connection (RFC 9113) over a socket have in common: frames, header blocks,
// settings, and flow control in both directions. There is no push and there are no priorities.
//
// Deno's node:http2 cannot be used, because the native library under it aborts the whole process when a
// client closes a busy connection (denoland/deno#36788). This implementation is also several times cheaper
// per call, because all frames of one turn of the event loop are sent in one write.

import { readUint32 } from "#core/base/big_endian.ts";
import { concatBytes } from "#core/base/bytes.ts";
import { InFlightMap } from "#core/base/in_flight_map.ts";
import { afterIo } from "../turns.ts";
import {
  CODE,
  ConnectionFault,
  FLAG,
  frame,
  FrameSplitter,
  headerFrames,
  type Http2Frame,
  INITIAL_WINDOW_BYTES,
  joinFrames,
  numberFrame,
  PAYLOAD_BYTES_MAX,
  SETTING,
  settingsFrame,
  TYPE,
  unpadded,
  WINDOW_BYTES_MAX,
} from "./frames.ts";
import { HEADER_LIST_BYTES_MAX, HpackDecoder, NO_TABLE, TABLE_BYTES_MAX } from "./hpack.ts";
import { PingAck } from "./ping_ack.ts";
import type { Http2Stream, StreamCarrier, Windows } from "./stream.ts";
import type { HeaderMap } from "./header_map.ts";

/** The time budget for one connection's frames per event loop turn. */
export const TURN_MS_MAX = 2;
/** The clock is checked once per this many frames. */
export const FRAMES_PER_CLOCK_CHECK = 16;
const SETTINGS_ACK = frame(TYPE.settings, FLAG.ack, 0, new Uint8Array(0));

/** What a connection needs of its socket. */
export interface Transport {
  on(event: "data", listener: (chunk: Uint8Array) => void): unknown;
  on(event: "close" | "error", listener: () => void): unknown;
  write(bytes: Uint8Array): void;
  pause(): void;
  resume(): void;
  destroy(): void;
}

export abstract class Http2Connection<Stream extends Http2Stream, Socket extends Transport>
  implements StreamCarrier {
  protected readonly socket: Socket;
  protected readonly streams = new InFlightMap<number, Stream>();
  protected closed = false;
  /** How many streams the other side accepts at a time. Null before its first SETTINGS. */
  protected peerStreamCountMax: number | null = null;
  readonly windows: Windows;
  readonly #splitter = new FrameSplitter();
  readonly #decoder = new HpackDecoder();
  /** Frames that wait for the next turn of the event loop. */
  #arrived: readonly Http2Frame[] = [];
  /** A header block that continues in CONTINUATION frames. */
  #openBlock: { streamId: number; endStream: boolean; parts: Uint8Array[]; bytes: number } | null = null;
  /** Bytes received since the last WINDOW_UPDATE for the connection. */
  #unacknowledgedBytes = 0;
  #sendWindow = INITIAL_WINDOW_BYTES;
  /** The streams waiting for that window. They are served round-robin, so a large response blocks no other. */
  readonly #turns = new Set<Http2Stream>();
  #initialStreamWindow = INITIAL_WINDOW_BYTES;
  /** Set when the peer lowers the HPACK table size: the next header block must announce a table size of 0. */
  #mustAnnounceTableSize = false;
  #outgoing: (Http2Frame | Uint8Array)[] = [];
  #flushQueued = false;
  readonly #pingAck = new PingAck((ack) => this.endOnFault(() => this.owe(ack)));

  constructor(socket: Socket, windows: Windows) {
    this.socket = socket;
    this.windows = windows;
  }

  // --- What the sides do differently

  protected abstract onHeaders(
    streamId: number,
    headers: HeaderMap,
    endStream: boolean,
  ): void;
  protected abstract onReset(streamId: number, code: number): void;
  protected abstract onGoAway(payload: Uint8Array): void;
  protected abstract onFault(fault: ConnectionFault): void;
  protected onSettingsChanged(): void {}
  /** Throws for a stream that cannot have frames. */
  protected abstract expectUsed(streamId: number): void;

  /**
   * Sends a reply to a control frame. The peer can trigger any number of these, so the server limits them.
   */
  protected owe(answer: Uint8Array): void {
    this.write(answer);
  }

  // --- What a stream needs of its connection

  write(frames: Http2Frame | Uint8Array): void {
    if (this.closed) return;
    this.#outgoing.push(frames);
    if (this.#flushQueued) return;
    this.#flushQueued = true;
    queueMicrotask(() => this.flush());
  }

  writeHeaders(flags: number, streamId: number, block: Uint8Array): void {
    const whole = this.#mustAnnounceTableSize ? concatBytes([NO_TABLE, block]) : block;
    this.#mustAnnounceTableSize = false;
    for (const part of headerFrames(flags, streamId, whole)) this.write(part);
  }

  /** Larger frames than by default would gain little and delay other streams. */
  claim(wanted: number, streamWindow: number): number {
    const granted = Math.max(0, Math.min(wanted, streamWindow, this.#sendWindow, PAYLOAD_BYTES_MAX));
    this.#sendWindow -= granted;
    return granted;
  }

  awaitTurn(stream: Http2Stream): void {
    this.#turns.add(stream);
  }

  addUnsent(_bytes: number): void {}

  forget(streamId: number): void {
    if (this.#turns.size > 0) this.#turns.delete(this.streams.get(streamId)!);
    this.streams.delete(streamId);
  }

  // --- What arrives

  /** Whether frames wait for the next turn. */
  protected get isBehind(): boolean {
    return this.#arrived.length > 0;
  }

  protected get initialStreamWindow(): number {
    return this.#initialStreamWindow;
  }

  protected receive(chunk: Uint8Array): void {
    const frames = this.#splitter.take(chunk);
    if (frames === null) throw new ConnectionFault(CODE.frameSizeError, "frame too large");
    // One more chunk may arrive after a pause has begun.
    if (this.#arrived.length > 0) this.#arrived = this.#arrived.concat(frames);
    else this.#handleFrames(frames);
  }

  protected endOnFault(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof ConnectionFault)) throw error;
      this.onFault(error);
    }
  }

  /** A chunk may hold a thousand requests. Frames that exceed the time budget wait for the next turn. */
  #handleFrames(frames: readonly Http2Frame[]): void {
    const startedMs = performance.now();
    for (let i = 0; i < frames.length; i++) {
      if (
        i % FRAMES_PER_CLOCK_CHECK === FRAMES_PER_CLOCK_CHECK - 1 &&
        performance.now() - startedMs > TURN_MS_MAX
      ) {
        this.#arrived = frames.slice(i);
        this.socket.pause();
        return afterIo(() => this.#resumeFrames());
      }
      this.#handleFrame(frames[i]!);
    }
  }

  #resumeFrames(): void {
    if (this.closed) return;
    const frames = this.#arrived;
    this.#arrived = [];
    this.endOnFault(() => this.#handleFrames(frames));
    if (this.#arrived.length === 0) this.socket.resume();
  }

  #handleFrame(received: Http2Frame): void {
    const { type, streamId, payload, flags } = received;
    if (this.#openBlock !== null && (type !== TYPE.continuation || streamId !== this.#openBlock.streamId)) {
      throw new ConnectionFault(CODE.protocolError, "a header block was interrupted");
    }
    switch (type) {
      case TYPE.data:
        return this.#onData(received);
      case TYPE.headers:
        if ((flags & FLAG.endHeaders) !== 0) {
          return this.#onBlock(streamId, withoutPadding(received), (flags & FLAG.endStream) !== 0);
        }
        this.#openBlock = { streamId, endStream: (flags & FLAG.endStream) !== 0, parts: [], bytes: 0 };
        return this.#onBlockPart(withoutPadding(received), flags);
      case TYPE.continuation:
        return this.#onBlockPart(payload, flags);
      case TYPE.resetStream:
        expectLength(payload, 4);
        this.expectUsed(streamId);
        return this.onReset(streamId, readUint32(payload, 0));
      case TYPE.settings:
        return this.#onSettings(received);
      case TYPE.ping:
        expectLength(payload, 8);
        if ((flags & FLAG.ack) === 0) this.#pingAck.onPing(payload);
        return;
      case TYPE.windowUpdate:
        return this.#onWindowUpdate(streamId, payload);
      case TYPE.goAway:
        return this.onGoAway(payload);
      case TYPE.pushPromise:
        throw new ConnectionFault(CODE.protocolError, "a push that was not asked for");
      // Priorities and unknown types have no effect.
      default:
        return;
    }
  }

  #onData(received: Http2Frame): void {
    const { streamId, payload, flags } = received;
    this.expectUsed(streamId);
    const data = withoutPadding(received);
    const { connectionBytes } = this.windows;
    this.#unacknowledgedBytes += payload.length;
    if (this.#unacknowledgedBytes > connectionBytes) {
      throw new ConnectionFault(CODE.flowControlError, "connection window overrun");
    }
    if (this.#unacknowledgedBytes >= connectionBytes / 2) {
      this.write(numberFrame(TYPE.windowUpdate, 0, this.#unacknowledgedBytes));
      this.#unacknowledgedBytes = 0;
    }
    // Frames of an ended stream may still arrive.
    this.streams.get(streamId)?.takeData(data, payload.length, (flags & FLAG.endStream) !== 0);
  }

  #onBlockPart(part: Uint8Array, flags: number): void {
    const block = this.#openBlock;
    if (block === null) throw new ConnectionFault(CODE.protocolError, "CONTINUATION without HEADERS");
    block.parts.push(part);
    // Empty parts count, too.
    block.bytes += part.length + 1;
    if (block.bytes > HEADER_LIST_BYTES_MAX + TABLE_BYTES_MAX) {
      throw new ConnectionFault(CODE.enhanceYourCalm, "headers without end");
    }
    if ((flags & FLAG.endHeaders) === 0) return;
    this.#openBlock = null;
    this.#onBlock(block.streamId, concatBytes(block.parts), block.endStream);
  }

  #onBlock(streamId: number, block: Uint8Array, endStream: boolean): void {
    const headers = this.#decoder.decodeToMap(block);
    if (headers === null) throw new ConnectionFault(CODE.compressionError, "headers cannot be decoded");
    this.onHeaders(streamId, headers, endStream);
  }

  #onSettings({ flags, payload, streamId }: Http2Frame): void {
    if (streamId !== 0) throw new ConnectionFault(CODE.protocolError, "SETTINGS of a stream");
    if ((flags & FLAG.ack) !== 0) return;
    if (payload.length % 6 !== 0) throw new ConnectionFault(CODE.frameSizeError, "malformed SETTINGS");
    this.peerStreamCountMax ??= Infinity;
    for (let at = 0; at < payload.length; at += 6) {
      const id = (payload[at]! << 8) | payload[at + 1]!;
      const value = readUint32(payload, at + 2);
      if (id === SETTING.initialWindowSize) this.#setInitialWindow(value);
      if (id === SETTING.maxConcurrentStreams) this.peerStreamCountMax = value;
      // RFC 7541 §4.2
      if (id === SETTING.headerTableSize && value < TABLE_BYTES_MAX) this.#mustAnnounceTableSize = true;
      if (id === SETTING.maxFrameSize && value < PAYLOAD_BYTES_MAX) {
        throw new ConnectionFault(CODE.protocolError, "SETTINGS_MAX_FRAME_SIZE");
      }
    }
    this.owe(SETTINGS_ACK);
    this.onSettingsChanged();
  }

  #setInitialWindow(bytes: number): void {
    if (bytes > WINDOW_BYTES_MAX) throw new ConnectionFault(CODE.flowControlError, "window too large");
    const change = bytes - this.#initialStreamWindow;
    this.#initialStreamWindow = bytes;
    for (const stream of this.streams.values()) stream.addWindow(change);
  }

  #onWindowUpdate(streamId: number, payload: Uint8Array): void {
    expectLength(payload, 4);
    const bytes = readUint32(payload, 0) & 0x7fff_ffff;
    if (bytes === 0) throw new ConnectionFault(CODE.protocolError, "WINDOW_UPDATE by nothing");
    if (streamId !== 0) {
      this.expectUsed(streamId);
      this.streams.get(streamId)?.addWindow(bytes);
      return;
    }
    this.#sendWindow += bytes;
    if (this.#sendWindow > WINDOW_BYTES_MAX) {
      throw new ConnectionFault(CODE.flowControlError, "window too large");
    }
    // A stream with more to send is queued again at the end, so this loop reaches it again.
    for (const stream of this.#turns) {
      if (this.#sendWindow === 0) break;
      this.#turns.delete(stream);
      stream.pump(PAYLOAD_BYTES_MAX);
    }
  }

  // --- What leaves

  /** Sends the initial SETTINGS and WINDOW_UPDATE frames. */
  protected sendInitialSettings(settings: readonly (readonly [id: number, value: number])[]): void {
    const { streamBytes, connectionBytes } = this.windows;
    this.write(settingsFrame([
      ...settings,
      [SETTING.initialWindowSize, streamBytes],
      [SETTING.maxHeaderListSize, HEADER_LIST_BYTES_MAX],
    ]));
    this.write(numberFrame(TYPE.windowUpdate, 0, connectionBytes - INITIAL_WINDOW_BYTES));
  }

  protected flush(): void {
    this.#flushQueued = false;
    if (this.closed || this.#outgoing.length === 0) return;
    this.#pingAck.addTo(this.#outgoing);
    const bytes = joinFrames(this.#outgoing);
    this.#outgoing = [];
    this.socket.write(bytes);
  }
}

function withoutPadding(received: Http2Frame): Uint8Array {
  const payload = unpadded(received);
  if (payload === null) throw new ConnectionFault(CODE.protocolError, "padding too long");
  return payload;
}

function expectLength(payload: Uint8Array, length: number): void {
  if (payload.length !== length) {
    throw new ConnectionFault(CODE.frameSizeError, "a frame of the wrong length");
  }
}
