// HTTP/2's frames as bytes (RFC 9113, §4 and §6), for both sides of a connection.
//
//   0        3      4       5             9
//   | length | type | flags | stream (31) | payload …

import { concatBytes, copyInto, utf8 } from "#core/base/bytes.ts";
import { readUint32, writeUint32 } from "#core/base/big_endian.ts";
import { SharedBuffer } from "#core/base/shared_buffer.ts";

export const FRAME_HEADER_BYTES = 9;
/** The first bytes of every client. */
export const PREFACE: Uint8Array = utf8("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
/** Largest payload that either side may send by default. Flotilla never allows more. */
export const PAYLOAD_BYTES_MAX = 16_384;
const FRAME_BYTES_MAX = FRAME_HEADER_BYTES + PAYLOAD_BYTES_MAX;
/** The window before any update or setting. */
export const INITIAL_WINDOW_BYTES = 65_535;
export const WINDOW_BYTES_MAX = 2 ** 31 - 1;

/** For bytes on their way to a socket. Its buffers are small, because a client that does not read holds them. */
export const OUTGOING = new SharedBuffer(8 * 1024);

export const TYPE = {
  data: 0,
  headers: 1,
  priority: 2,
  resetStream: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

export const FLAG = { endStream: 0x1, ack: 0x1, endHeaders: 0x4, padded: 0x8, priority: 0x20 } as const;

export const SETTING = {
  headerTableSize: 1,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
  maxHeaderListSize: 6,
} as const;

export const CODE = {
  noError: 0,
  protocolError: 1,
  internalError: 2,
  flowControlError: 3,
  streamClosed: 5,
  frameSizeError: 6,
  refusedStream: 7,
  cancel: 8,
  compressionError: 9,
  enhanceYourCalm: 11,
} as const;

/** An error that ends the connection. `code` goes into a server's GOAWAY frame. */
export class ConnectionFault extends Error {
  readonly code: number;
  constructor(code: number, what: string) {
    super(what);
    this.code = code;
  }
}

export interface Http2Frame {
  readonly type: number;
  readonly flags: number;
  readonly streamId: number;
  /** Shares memory with the received bytes. */
  readonly payload: Uint8Array;
}

export function frame(type: number, flags: number, streamId: number, payload: Uint8Array): Uint8Array {
  return joinFrames([{ type, flags, streamId, payload }]);
}

export function sizeOfFrames(parts: readonly (Http2Frame | Uint8Array)[]): number {
  let sizeBytes = 0;
  for (const part of parts) {
    sizeBytes += "payload" in part ? FRAME_HEADER_BYTES + part.payload.length : part.length;
  }
  return sizeBytes;
}

/** Serializes frames and raw bytes into one buffer, because allocating costs more than copying. */
export function joinFrames(parts: readonly (Http2Frame | Uint8Array)[]): Uint8Array {
  const bytes = OUTGOING.room(sizeOfFrames(parts));
  let at = 0;
  for (const part of parts) {
    if ("payload" in part) {
      writeUint32(bytes, at, (part.payload.length << 8) | part.type);
      bytes[at + 4] = part.flags;
      writeUint32(bytes, at + 5, part.streamId);
      at = copyInto(bytes, at + FRAME_HEADER_BYTES, part.payload);
    } else at = copyInto(bytes, at, part);
  }
  return bytes;
}

/** A header block in as many frames as it needs. No other frame may be sent between them. */
export function headerFrames(flags: number, streamId: number, block: Uint8Array): Http2Frame[] {
  if (block.length <= PAYLOAD_BYTES_MAX) {
    return [{ type: TYPE.headers, flags: flags | FLAG.endHeaders, streamId, payload: block }];
  }
  const frames: Http2Frame[] = [];
  for (let at = 0; at < block.length; at += PAYLOAD_BYTES_MAX) {
    const isLast = at + PAYLOAD_BYTES_MAX >= block.length;
    frames.push({
      type: at === 0 ? TYPE.headers : TYPE.continuation,
      flags: (at === 0 ? flags : 0) | (isLast ? FLAG.endHeaders : 0),
      streamId,
      payload: block.subarray(at, at + PAYLOAD_BYTES_MAX),
    });
  }
  return frames;
}

/** A frame with a payload of 32-bit numbers: WINDOW_UPDATE, RST_STREAM, GOAWAY. */
export function numberFrame(type: number, streamId: number, ...values: number[]): Uint8Array {
  const payload = OUTGOING.room(4 * values.length);
  values.forEach((value, i) => writeUint32(payload, 4 * i, value));
  return frame(type, 0, streamId, payload);
}

export function settingsFrame(settings: readonly (readonly [id: number, value: number])[]): Uint8Array {
  const payload = OUTGOING.room(6 * settings.length);
  settings.forEach(([id, value], i) => {
    payload.set([id >>> 8, id], 6 * i);
    writeUint32(payload, 6 * i + 2, value);
  });
  return frame(TYPE.settings, 0, 0, payload);
}

/**
 * The payload of DATA or HEADERS without padding (and HEADERS' priority); null when the padding is too long.
 */
export function unpadded({ type, flags, payload }: Http2Frame): Uint8Array | null {
  if ((flags & (FLAG.padded | FLAG.priority)) === 0) return payload;
  let start = 0, end = payload.length;
  if ((flags & FLAG.padded) !== 0) {
    start = 1;
    end -= payload[0] ?? 0;
  }
  if (type === TYPE.headers && (flags & FLAG.priority) !== 0) start += 5;
  return start <= end ? payload.subarray(start, end) : null;
}

/** Splits received bytes into frames. */
export class FrameSplitter {
  /** The beginning of a frame. */
  #rest: Uint8Array | null = null;

  /** The frames that are complete now. Null when one is larger than PAYLOAD_BYTES_MAX. */
  take(received: Uint8Array): Http2Frame[] | null {
    // subarray() is three times slower on a Buffer than on a plain Uint8Array.
    const chunk = new Uint8Array(received.buffer, received.byteOffset, received.length);
    const frames: Http2Frame[] = [];
    let at = 0;
    // Only what completes the frame is copied, not the whole chunk.
    while (this.#rest !== null) {
      const missingBytes = knownBytes(this.#rest, 0) - this.#rest.length;
      const part = chunk.subarray(at, at + missingBytes);
      const whole = this.#rest = concatBytes([this.#rest, part]);
      if (part.length < missingBytes) return frames;
      at += missingBytes;
      const sizeBytes = knownBytes(whole, 0);
      if (sizeBytes > FRAME_BYTES_MAX) return null;
      if (sizeBytes > whole.length) continue;
      frames.push(frameAt(whole, 0, sizeBytes));
      this.#rest = null;
    }
    while (at < chunk.length) {
      const sizeBytes = knownBytes(chunk, at);
      if (sizeBytes > FRAME_BYTES_MAX) return null;
      if (at + sizeBytes > chunk.length) {
        this.#rest = chunk.subarray(at);
        break;
      }
      frames.push(frameAt(chunk, at, at + sizeBytes));
      at += sizeBytes;
    }
    return frames;
  }
}

/** Size of the frame at `at`, or of its header while that is incomplete. */
function knownBytes(bytes: Uint8Array, at: number): number {
  if (bytes.length - at < FRAME_HEADER_BYTES) return FRAME_HEADER_BYTES;
  return FRAME_HEADER_BYTES + ((bytes[at]! << 16) | (bytes[at + 1]! << 8) | bytes[at + 2]!);
}

function frameAt(bytes: Uint8Array, at: number, end: number): Http2Frame {
  return {
    type: bytes[at + 3]!,
    flags: bytes[at + 4]!,
    streamId: readUint32(bytes, at + 5) & 0x7fff_ffff,
    payload: bytes.subarray(at + FRAME_HEADER_BYTES, end),
  };
}
