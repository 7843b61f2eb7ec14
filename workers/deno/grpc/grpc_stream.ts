// A gRPC call, with any number of messages in both directions. This file splits the stream's bytes into
// messages, keeps the deadline, and sends responses only as fast as the client reads them.

import { gunzipSync } from "node:zlib";
import { ETCD_ERRORS, type EtcdError, type GrpcCode, otherError } from "#core/base/etcd_error.ts";
import { UNACKED_EVENTS_MAX } from "#core/member/clients/watch_server.ts";
import { messagePieces } from "#core/member/wire/large_message.ts";
import type { CallSink, OpenCall, WireResponse } from "#core/member/wire/rpc.ts";
import { AWAITED_BYTES_MIN, SerialQueue } from "../net/serial_queue.ts";
import { afterIo } from "../turns.ts";
import { Deadline } from "./deadline.ts";
import {
  ANSWER_HEADERS,
  ANSWER_TRAILERS,
  type CallParts,
  COMPRESSED_FLAG,
  errorTrailers,
  FRAME_HEADER_BYTES,
  frameHeader,
  frameOf,
  FrameReader,
  refuse,
  timeoutMs,
} from "./grpc_wire.ts";
import { isRead, isReadOnly, isSerializable } from "./reads.ts";
import type { StreamListener } from "../http2/server_connection.ts";
import type { HeaderMap } from "../http2/header_map.ts";

export interface StreamMethod {
  /** Whether the client may send any number of messages, or exactly one. */
  readonly takesMany: boolean;
  /** Opens the call, or returns the reason why not. */
  open(sink: CallSink, metadata: HeaderMap): OpenCall | EtcdError;
}

/** A watch stream waits for an acknowledgement after this many responses. */
const BURST_COUNT = UNACKED_EVENTS_MAX;

export class GrpcStream implements StreamListener, CallSink {
  readonly #parts: CallParts;
  readonly #takesMany: boolean;
  readonly #deadline: Deadline | null = null;
  #call: OpenCall | null = null;
  readonly #received = new FrameReader();
  #messageCount = 0;
  /** The message of a call that has a single request. */
  #request: Uint8Array | null = null;
  #answering = false;
  /** A large response is sent in pieces, and others wait for it. Null until there may be one. */
  #queue: SerialQueue | null = null;
  /** Responses that are sent, and not yet acknowledged to the call. */
  #sentCount = 0;
  #isOver = false;

  constructor(parts: CallParts, method: StreamMethod) {
    this.#parts = parts;
    this.#takesMany = method.takesMany;
    const opened = method.open(this, parts.headers);
    if ("kind" in opened) {
      this.#end(opened);
      return;
    }
    this.#call = opened;
    const deadlineMs = timeoutMs(parts.headers.get("grpc-timeout"));
    if (deadlineMs === null) return;
    this.#deadline = new Deadline(
      deadlineMs,
      () => this.#abort("deadlineExceeded", "context deadline exceeded"),
    );
  }

  /** Like `end`, this runs in a step of the member, which an error here must not reach. */
  send(response: WireResponse): void {
    try {
      this.#send(response);
    } catch (error) {
      this.#parts.stream.fail(error);
    }
  }

  end(error: EtcdError | null): void {
    try {
      this.#end(error);
    } catch (failure) {
      this.#parts.stream.fail(failure);
    }
  }

  onData(bytes: Uint8Array): void {
    if (this.#isOver) return;
    this.#received.add(bytes);
    const { messageBytesMax } = this.#parts;
    while (!this.#isOver) {
      const frame = this.#received.next(messageBytesMax);
      if (frame === null) return;
      if (typeof frame === "number") {
        return this.#abort(
          "resourceExhausted",
          `grpc: received message larger than max (${frame} vs. ${messageBytesMax})`,
        );
      }
      this.#handleMessage(frame);
    }
  }

  onEnd(): void {
    if (this.#isOver) return;
    if (!this.#received.isEmpty || (!this.#takesMany && this.#messageCount === 0)) {
      return this.#abort("internal", "grpc: request ended before its message did");
    }
    const { stream, path } = this.#parts;
    if (!isRead(path)) return this.#call!.halfClose();
    stream.admitRead({
      isSerializable: () => this.#request !== null && isSerializable(path, this.#request),
      begin: () => this.#call!.halfClose(),
      timeOut: () => this.#abort(ETCD_ERRORS.timeout.code, ETCD_ERRORS.timeout.message),
    });
  }

  onAborted(): void {
    if (this.#isOver) return;
    this.#finish("cancelled");
    this.#call!.cancel();
  }

  #handleMessage(frame: Uint8Array): void {
    const message = frame[0] === 0 ? frame.subarray(FRAME_HEADER_BYTES) : this.#decompress(frame);
    if (!message) return;
    this.#messageCount += 1;
    this.#parts.traffic.receivedBytes += frame.length - FRAME_HEADER_BYTES;
    if (!this.#takesMany && this.#messageCount > 1) {
      return this.#abort("internal", "grpc: more than one message in a unary request");
    }
    if (!this.#takesMany) this.#request = message;
    const malformed = this.#call!.receive(message);
    if (malformed) {
      this.#abort("internal", `grpc: error unmarshalling request: ${malformed.why}`);
    }
  }

  /** Ends the call if that fails. The texts are grpc-go's. */
  #decompress(frame: Uint8Array): Uint8Array | void {
    const { takesGzip, messageBytesMax, headers } = this.#parts;
    const encoding = headers.get("grpc-encoding") ?? "";
    if (frame[0] !== COMPRESSED_FLAG) {
      return this.#abort("internal", `grpc: received unexpected payload format ${frame[0]}`);
    }
    if (!takesGzip || encoding !== "gzip") {
      return this.#abort(
        "unimplemented",
        `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`,
      );
    }
    try {
      return gunzipSync(frame.subarray(FRAME_HEADER_BYTES), { maxOutputLength: messageBytesMax });
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE"
        ? this.#abort(
          "resourceExhausted",
          `grpc: received message after decompression larger than max ${messageBytesMax}`,
        )
        : this.#abort("internal", "grpc: failed to decompress the received message");
    }
  }

  #send(response: WireResponse): void {
    this.#beginAnswer();
    const isPlain = this.#queue === null && !this.#takesMany && response.large === null;
    if (isPlain) return this.#parts.stream.sendData(this.#frameOf(response), () => this.#onSent());
    this.#queue ??= new SerialQueue();
    this.#queue.add((onDone) => this.#sendInTurn(response, onDone));
  }

  /** @param onDone lets the next response begin. */
  #sendInTurn(response: WireResponse, onDone: () => void): void {
    const { stream, traffic } = this.#parts;
    const onAllSent = () => {
      this.#onSent();
      onDone();
    };
    if (response.large === null) {
      const frame = this.#frameOf(response);
      const isAwaited = this.#takesMany && frame.length >= AWAITED_BYTES_MIN;
      if (isAwaited) return stream.sendPieces([frame].values(), onAllSent);
      stream.sendData(frame, () => this.#onSent());
      return onDone();
    }
    const { sizeBytes, pieces } = messagePieces(response.large);
    traffic.sentBytes += sizeBytes;
    stream.sendData(frameHeader(sizeBytes));
    stream.sendPieces(pieces, onAllSent);
  }

  #frameOf(response: WireResponse): Uint8Array {
    const bytes = response.toBytes();
    this.#parts.traffic.sentBytes += bytes.length;
    return frameOf(bytes);
  }

  /**
   * Acknowledges the responses of one turn together. After a burst, other requests come first: a write then
   * need not wait for a thousand watchers, and each of them gets several events in one response.
   */
  #onSent(): void {
    if (!this.#takesMany) return this.#call?.ackResponses(1);
    if (++this.#sentCount > 1) return;
    const acknowledge = () => {
      const count = this.#sentCount;
      this.#sentCount = 0;
      this.#call?.ackResponses(count);
    };
    queueMicrotask(() => this.#sentCount >= BURST_COUNT ? afterIo(acknowledge) : acknowledge());
  }

  #beginAnswer(): void {
    if (!this.#answering) this.#parts.stream.sendHeaders(ANSWER_HEADERS, false);
    this.#answering = true;
  }

  /** Ends the call with an error. */
  #abort(code: GrpcCode, message: string): void {
    if (this.#isOver) return;
    this.#call?.cancel();
    this.#end(otherError(message, code));
  }

  #end(error: EtcdError | null): void {
    if (this.#isOver) return;
    this.#finish(error === null ? "ok" : error.code);
    const { stream } = this.#parts;
    if (error !== null && this.#showsLostQuorum(error)) stream.timeOutWaitingReads();
    if (error !== null && !this.#answering) return refuse(stream, error.code, error.message);
    this.#beginAnswer();
    const trailers = error === null ? ANSWER_TRAILERS : errorTrailers(error);
    if (this.#queue === null) stream.sendTrailers(trailers);
    else this.#queue.add(() => stream.sendTrailers(trailers));
  }

  /**
   * A read is retried at each new leader, so one that times out has found no quorum. A write may have been lost with
   * a leader that has long been replaced, unless it was never proposed.
   */
  #showsLostQuorum({ code, message }: EtcdError): boolean {
    const { path, isLeaderless } = this.#parts;
    if (!isRead(path) || this.#request === null) return false;
    const { neverProposed, timeout } = ETCD_ERRORS;
    // A client's own deadline has the same text, with another code.
    if (code === neverProposed.code && message === neverProposed.message) return isLeaderless?.() ?? true;
    return message === timeout.message && (isLeaderless?.() || isReadOnly(path, this.#request));
  }

  #finish(code: GrpcCode): void {
    this.#isOver = true;
    this.#received.clear();
    this.#deadline?.cancel();
    this.#parts.onDone(code);
  }
}
