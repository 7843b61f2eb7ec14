// A small gRPC client for tests and bench: calls and streams on one connection, which it never replaces. (grpc-js
// uses Deno's node:http2, whose native part can abort the process when connections break, and breaking
// connections is what these tests do. The real etcdctl checks our wire format.)

import { Buffer } from "node:buffer";
import net from "node:net";
import { create, type DescMessage, fromBinary, toBinary } from "@bufbuild/protobuf";
import type { DescMethod, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { pathOf } from "#core/member/wire/rpc.ts";
import { callHeaders, FRAME_HEADER_BYTES, frameOf, FrameReader } from "../../deno/grpc/grpc_wire.ts";
import { ClientConnection } from "../../deno/http2/client_connection.ts";
import type { Header, HeaderMap } from "../../deno/http2/header_map.ts";

/** A server error, or code 14 (UNAVAILABLE) if the connection broke first and the outcome is unknown. */
export class GrpcError extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

type Method<I, O> = DescMethod & { readonly input: I; readonly output: O };

export interface GrpcStream<I extends DescMessage> {
  /** Resolves when the server ends the stream, its connection breaks, or it is cancelled. */
  readonly ended: Promise<void>;
  send(request: MessageInitShape<I>): void;
  cancel(): void;
}

const RESPONSE_BYTES_MAX = 64 << 20;
const UNAVAILABLE = 14;
const DEADLINE_EXCEEDED = 4;

export class GrpcClient {
  readonly #connection: ClientConnection;
  readonly #url: URL;
  /** By path, so that benchmark clients take little CPU time from members on the same machine. */
  readonly #blocks = new Map<string, Uint8Array>();

  /** @param endpoint "127.0.0.1:2379" */
  constructor(endpoint: string) {
    this.#url = new URL(`http://${endpoint}`);
    const socket = net.connect({ host: this.#url.hostname, port: Number(this.#url.port), noDelay: true });
    // A call to a paused member waits for its own deadline.
    this.#connection = new ClientConnection(socket, () => {}, { checksLiveness: false });
  }

  get closed(): boolean {
    return !this.#connection.usable;
  }

  /** Sends one message to a method of the schema, such as `KV.method.put`. Rejects with a GrpcError. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: Method<I, O>,
    request: MessageInitShape<I>,
    timeoutMs = 10_000,
  ): Promise<MessageShape<O>> {
    const message = toBinary(method.input, create(method.input, request));
    return fromBinary(method.output, await this.raw(pathOf(method), message, { timeoutMs }));
  }

  /** Calls any path with any message. */
  raw(
    path: string,
    message: Uint8Array,
    { timeoutMs = 10_000, headers }: { timeoutMs?: number; headers?: readonly Header[] } = {},
  ): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      if (this.closed) return reject(new GrpcError(UNAVAILABLE, "connection closed"));
      const block = (!headers && this.#blocks.get(path)) || callHeaders(this.#url, path, headers);
      if (!headers) this.#blocks.set(path, block);
      const chunks: Uint8Array[] = [];
      let trailers: HeaderMap | undefined;
      const end = (code: number, why: string) => {
        clearTimeout(timer);
        if (code === 0) resolve(Buffer.concat(chunks).subarray(FRAME_HEADER_BYTES));
        else reject(new GrpcError(code, why));
      };
      const stream = this.#connection.open(block, {
        onHeaders: (received) => trailers = received,
        onData: (bytes) => chunks.push(bytes),
        onEnd: () =>
          end(
            Number(trailers?.get("grpc-status") ?? UNAVAILABLE),
            decodeURIComponent(trailers?.get("grpc-message") ?? ""),
          ),
        onBroken: (why) => end(UNAVAILABLE, why),
      });
      const timer = timeoutMs === Infinity ? undefined : setTimeout(() => {
        stream.cancel();
        end(DEADLINE_EXCEEDED, "no answer in time");
      }, timeoutMs);
      stream.sendData(frameOf(message));
      stream.end();
    });
  }

  /** Opens a stream in both directions, such as a watch. The connection must not be closed. */
  stream<I extends DescMessage, O extends DescMessage>(
    method: Method<I, O>,
    onResponse: (response: MessageShape<O>) => void,
  ): GrpcStream<I> {
    const { promise: ended, resolve } = Promise.withResolvers<void>(), frames = new FrameReader();
    let isOpen = true;
    const end = () => (isOpen = false, resolve());
    const cancel = () => {
      if (isOpen) stream.cancel();
      end();
    };
    const stream = this.#connection.open(callHeaders(this.#url, pathOf(method)), {
      onHeaders() {},
      onData(bytes) {
        frames.add(bytes);
        for (let frame; isOpen && (frame = frames.next(RESPONSE_BYTES_MAX)) !== null;) {
          if (typeof frame === "number") return cancel();
          onResponse(fromBinary(method.output, frame.subarray(FRAME_HEADER_BYTES)));
        }
      },
      onEnd: end,
      onBroken: end,
    });
    const send = (request: MessageInitShape<I>) => {
      if (isOpen) stream.sendData(frameOf(toBinary(method.input, create(method.input, request))));
    };
    return { ended, send, cancel };
  }

  close(): void {
    this.#connection.close();
  }
}
