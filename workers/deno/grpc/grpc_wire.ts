// The gRPC format on an HTTP/2 stream, for all kinds of calls: messages after a five-byte header, and the
// status in the trailers. (github.com/grpc/grpc, doc/PROTOCOL-HTTP2.md)

import { readUint32, writeUint32 } from "#core/base/big_endian.ts";
import { concatBytes, utf8 } from "#core/base/bytes.ts";
import { type EtcdError, GRPC_CODE_NUMBER, type GrpcCode } from "#core/base/etcd_error.ts";
import { OUTGOING } from "../http2/frames.ts";
import { hpackEncode } from "../http2/hpack.ts";
import type { ServerStream } from "../http2/server_connection.ts";
import type { Header, HeaderMap } from "../http2/header_map.ts";

/** The parts of a call of any kind. */
export interface CallParts {
  readonly stream: ServerStream;
  readonly headers: HeaderMap;
  readonly path: string;
  readonly messageBytesMax: number;
  readonly takesGzip: boolean;
  /** Undefined in a proxy, which cannot tell. */
  readonly isLeaderless: (() => boolean) | undefined;
  readonly traffic: { receivedBytes: number; sentBytes: number };
  readonly onDone: (code: GrpcCode) => void;
}

/** One byte for the compression flag, and four for the length. */
export const FRAME_HEADER_BYTES = 5;
export const COMPRESSED_FLAG = 1;
const CONTENT_TYPE = ["content-type", "application/grpc"] as const;
export const ANSWER_HEADERS = hpackEncode([[":status", "200"], CONTENT_TYPE]);
export const ANSWER_TRAILERS = hpackEncode([["grpc-status", "0"]]);

/** The header block that opens a call. */
export function callHeaders(
  { protocol, host }: URL,
  path: string,
  metadata: readonly Header[] = [],
): Uint8Array {
  return hpackEncode([
    [":method", "POST"],
    [":scheme", protocol.slice(0, -1)],
    [":path", path],
    [":authority", host],
    CONTENT_TYPE,
    ["te", "trailers"],
    ...metadata,
  ]);
}

/** A message with its header. */
export function frameOf(message: Uint8Array): Uint8Array {
  const frame = OUTGOING.room(FRAME_HEADER_BYTES + message.length);
  writeUint32(frame, 1, message.length);
  frame.set(message, FRAME_HEADER_BYTES);
  return frame;
}

/** The header of a message of this size. */
export function frameHeader(messageBytes: number): Uint8Array {
  const header = new Uint8Array(FRAME_HEADER_BYTES);
  writeUint32(header, 1, messageBytes);
  return header;
}

/** A response that is only an error. */
export function refuse(stream: ServerStream, code: GrpcCode, message: string): void {
  stream.sendHeaders(hpackEncode([[":status", "200"], CONTENT_TYPE, ...statusHeaders(code, message)]), true);
}

/** The error at the end of a response that has begun. */
export function errorTrailers({ code, message }: EtcdError): Uint8Array {
  return hpackEncode(statusHeaders(code, message));
}

function statusHeaders(code: GrpcCode, message: string): [string, string][] {
  return [["grpc-status", String(GRPC_CODE_NUMBER[code])], ["grpc-message", percentEncode(message)]];
}

/** Splits the bytes of a stream into messages with their headers. */
export class FrameReader {
  #chunks: Uint8Array[] = [];
  #bytes = 0;

  /** Whether all that was received has been read. */
  get isEmpty(): boolean {
    return this.#bytes === 0;
  }

  add(chunk: Uint8Array): void {
    // There is usually only one chunk, and the first `push` would allocate space for 16 more.
    if (this.#chunks.length === 0) this.#chunks = [chunk];
    else this.#chunks.push(chunk);
    this.#bytes += chunk.length;
  }

  clear(): void {
    this.#chunks = [];
    this.#bytes = 0;
  }

  /** The next message; null while it is incomplete; its size, if that is above the limit. */
  next(messageBytesMax: number): Uint8Array | number | null {
    if (this.#bytes < FRAME_HEADER_BYTES) return null;
    const first = this.#chunks[0]!;
    const head = first.length >= FRAME_HEADER_BYTES ? first : concatBytes(this.#chunks);
    const messageBytes = readUint32(head, 1);
    if (messageBytes > messageBytesMax) return messageBytes;
    const frameBytes = FRAME_HEADER_BYTES + messageBytes;
    if (this.#bytes < frameBytes) return null;
    const all = this.#chunks.length === 1 ? first : concatBytes(this.#chunks);
    this.#chunks = all.length === frameBytes ? [] : [all.subarray(frameBytes)];
    this.#bytes -= frameBytes;
    return all.length === frameBytes ? all : all.subarray(0, frameBytes);
  }
}

const UNIT_MS: Readonly<Record<string, number>> = {
  H: 3_600_000,
  M: 60_000,
  S: 1000,
  m: 1,
  u: 0.001,
  n: 0.000001,
};
/** The longest time that a timer supports (2^31 - 1 ms). */
const TIMEOUT_MS_MAX = 2_147_483_647;

/** grpc-timeout has up to eight digits and a unit. Null when it is missing or invalid. */
export function timeoutMs(header: string | undefined): number | null {
  if (header === undefined || header.length < 2 || header.length > 9) return null;
  let count = 0;
  for (let at = 0; at < header.length - 1; at++) {
    const digit = header.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9) return null;
    count = 10 * count + digit;
  }
  const unitMs = UNIT_MS[header[header.length - 1]!];
  return unitMs === undefined ? null : Math.min(TIMEOUT_MS_MAX, count * unitMs);
}

/**
 * The JSON gateway's header Grpc-Timeout takes any integer, and 0 sets no limit. NaN when it is invalid.
 * (grpc-gateway: timeoutDecode)
 */
export function gatewayTimeoutMs(header = ""): number | null {
  if (header === "") return null;
  const { count, unit = "" } = /^(?<count>[+-]?\d{1,19})(?<unit>[HMSmun])$/.exec(header)?.groups ?? {};
  const ms = Number(count) * UNIT_MS[unit]!;
  return ms === 0 ? null : Math.min(TIMEOUT_MS_MAX, ms);
}

/** grpc-message: printable ASCII is unchanged. Everything else, and "%", is percent-encoded UTF-8. */
function percentEncode(message: string): string {
  let text = "";
  for (const byte of utf8(message)) {
    const plain = byte >= 0x20 && byte <= 0x7e && byte !== 0x25;
    text += plain ? String.fromCharCode(byte) : "%" + byte.toString(16).toUpperCase().padStart(2, "0");
  }
  return text;
}
