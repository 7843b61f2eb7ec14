// The base class for both ends of an HTTP/2 stream. It implements flow control for sending and receiving.

import { EMPTY_BYTES } from "#core/base/bytes.ts";
import { Queue } from "#core/base/queue.ts";
import {
  CODE,
  ConnectionFault,
  FLAG,
  type Http2Frame,
  numberFrame,
  TYPE,
  WINDOW_BYTES_MAX,
} from "./frames.ts";

/** The sizes of the receive windows. */
export interface Windows {
  readonly streamBytes: number;
  /** Of all streams together. */
  readonly connectionBytes: number;
}

/** What a stream needs of its connection. */
export interface StreamCarrier {
  readonly windows: Windows;
  /** Queues a frame. All frames of one turn of the event loop are sent together. */
  write(frames: Http2Frame | Uint8Array): void;
  /** Queues a header block from `hpackEncode`. */
  writeHeaders(flags: number, streamId: number, block: Uint8Array): void;
  /**
   * How much of `wanted` bytes may be sent now on a stream with this window. Subtracts it from the
   * connection's window.
   */
  claim(wanted: number, streamWindow: number): number;
  /** The stream has more to send, and gets its turn when the connection's window allows it. */
  awaitTurn(stream: Http2Stream): void;
  /** Adds to the bytes that wait for the other side; a negative number subtracts. */
  addUnsent(bytes: number): void;
  forget(streamId: number): void;
}

interface PendingData {
  bytes: Uint8Array;
  readonly onSent: (() => void) | null;
}

export abstract class Http2Stream {
  protected readonly id: number;
  readonly #connection: StreamCarrier;
  #sendWindow: number;
  #unacknowledgedBytes = 0;
  /** Data that waits for the flow control window, in order. Most streams never have any. */
  #pending: Queue<PendingData> | null = null;
  /** The pending end of the stream, which is sent after all data. */
  #ending: { readonly trailers: Uint8Array | null } | null = null;
  #isEnding = false;
  #isOver = false;

  constructor(connection: StreamCarrier, id: number, sendWindow: number) {
    this.#connection = connection;
    this.id = id;
    this.#sendWindow = sendWindow;
  }

  /** The stream is complete, or one side has broken it off. */
  get over(): boolean {
    return this.#isOver;
  }

  /** Takes data of the other side, which has used `windowBytes` of this stream's window. */
  abstract takeData(data: Uint8Array, windowBytes: number, endStream: boolean): void;

  /** Everything has been sent. */
  protected abstract onAllSent(): void;

  /**
   * Sends bytes as fast as the other side reads them.
   * @param onSent called when the window has allowed the last of them; never when the stream ends before.
   */
  sendData(bytes: Uint8Array, onSent: (() => void) | null = null): void {
    if (this.#isOver || this.#isEnding) return;
    this.#connection.addUnsent(bytes.length);
    const rest = this.#pending?.length ? bytes : this.#sendPart(bytes);
    if (rest === null) return onSent?.();
    (this.#pending ??= new Queue()).push({ bytes: rest, onSent });
    this.pump();
  }

  /**
   * Ends this side after all data.
   * @param trailers a header block.
   */
  protected endWith(trailers: Uint8Array | null): void {
    if (this.#isOver || this.#isEnding) return;
    this.#isEnding = true;
    this.#ending = { trailers };
    this.pump();
  }

  addWindow(bytes: number): void {
    this.#sendWindow += bytes;
    if (this.#sendWindow > WINDOW_BYTES_MAX) {
      throw new ConnectionFault(CODE.flowControlError, "window too large");
    }
    this.pump();
  }

  /** Sends what the windows allow, but no further frame after `turnBytes`. */
  pump(turnBytes = Infinity): void {
    let leftBytes = turnBytes;
    for (let next = this.#pending?.peek(); next !== undefined; next = this.#pending?.peek()) {
      const rest = leftBytes > 0 ? this.#sendPart(next.bytes) : next.bytes;
      if (rest === next.bytes) {
        if (this.#sendWindow > 0) this.#connection.awaitTurn(this);
        return;
      }
      leftBytes -= next.bytes.length - (rest?.length ?? 0);
      if (rest !== null) next.bytes = rest;
      else this.#pending!.shift()!.onSent?.();
    }
    if (this.#ending === null || this.#isOver) return;
    const { trailers } = this.#ending;
    this.#ending = null;
    if (trailers !== null) this.#connection.writeHeaders(FLAG.endStream, this.id, trailers);
    else {
      this.#connection.write({
        type: TYPE.data,
        flags: FLAG.endStream,
        streamId: this.id,
        payload: EMPTY_BYTES,
      });
    }
    this.onAllSent();
  }

  /**
   * Sends a frame with as much as the windows allow.
   * @returns what is left, or null.
   */
  #sendPart(bytes: Uint8Array): Uint8Array | null {
    const length = this.#connection.claim(bytes.length, this.#sendWindow);
    const isAll = length === bytes.length;
    if (length === 0 && !isAll) return bytes;
    this.#sendWindow -= length;
    const payload = isAll ? bytes : bytes.subarray(0, length);
    this.#connection.write({ type: TYPE.data, flags: 0, streamId: this.id, payload });
    this.#connection.addUnsent(-length);
    return isAll ? null : bytes.subarray(length);
  }

  /** Counts what has arrived. Call `openWindow` when this side can take more. */
  protected useWindow(bytes: number): void {
    this.#unacknowledgedBytes += bytes;
    if (this.#unacknowledgedBytes > this.#connection.windows.streamBytes) {
      throw new ConnectionFault(CODE.flowControlError, "stream window overrun");
    }
  }

  protected openWindow(): void {
    if (this.#unacknowledgedBytes < this.#connection.windows.streamBytes / 2 || this.#isOver) return;
    this.#connection.write(numberFrame(TYPE.windowUpdate, this.id, this.#unacknowledgedBytes));
    this.#unacknowledgedBytes = 0;
  }

  /** Aborts the stream with RST_STREAM. */
  protected resetWith(code: number): void {
    if (this.#isOver) return;
    this.#connection.write(numberFrame(TYPE.resetStream, this.id, code));
    this.leave();
  }

  protected leave(): void {
    this.#isOver = true;
    for (const { bytes } of this.#pending?.clear() ?? []) this.#connection.addUnsent(-bytes.length);
    this.#connection.forget(this.id);
  }
}
