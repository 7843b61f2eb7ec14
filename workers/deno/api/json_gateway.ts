// etcd's JSON gateway: the v3 API as POST requests with JSON bodies, for clients without gRPC. A unary
// response is one object. A stream's responses are lines of {"result":{…}}, each sent at once.
// (github.com/grpc-ecosystem/grpc-gateway v1, as in etcd 3.4)
//
// In etcd, the gateway is a gRPC client of its own server, with a single connection. Therefore
// --max-concurrent-streams applies to all gateway requests together, and further ones wait.

import http from "node:http";
import { VIEWER_ACCEPTS } from "#core/etcd/api/viewer.ts";
import { type EtcdError, type GrpcCode, isEtcdError, otherError } from "#core/base/etcd_error.ts";
import { runToEnd, type Steps } from "#core/base/steps.ts";
import type { EtcdCall } from "#core/etcd/api/stream_services.ts";
import { ETCD_METHODS } from "#core/etcd/api/services.ts";
import type { EtcdMethod } from "#core/etcd/api/unary_method.ts";
import { Deadline } from "../grpc/deadline.ts";
import { gatewayTimeoutMs } from "../grpc/grpc_wire.ts";
import type { EndCall } from "../grpc/grpc_call_counts.ts";
import { parseJsonExactly } from "#core/member/wire/json_numbers.ts";
import { parseJsonInSteps } from "#core/member/wire/json_parts.ts";
import type { OpenCall, WireResponse } from "#core/member/wire/rpc.ts";
import { LONG_BYTES } from "#core/member/wire/write_codec.ts";
import { type ApiHost, type ClientHeaders, toClientHeaders, type UnaryAnswer } from "./api_host.ts";
import { CLOSING } from "./blocking_calls.ts";
import { ResultLines, sendError, sendLarge, sendValue, streamErrorLine } from "./json_answers.ts";
import type { Exchange as HttpExchange } from "../net/http_listener.ts";
import { guarded } from "../net/request_failure.ts";
import { SerialQueue } from "../net/serial_queue.ts";
import { decodeQueued } from "./long_requests.ts";
import { yieldIfBusy } from "../turns.ts";
import { rpcPathOf } from "./json_routes.ts";
import { JsonValueSplitter, type TextParts } from "./json_values.ts";

export interface JsonGatewayOptions {
  readonly host: ApiHost;
  /** --enable-grpc-gateway */
  readonly isServed: boolean;
  /** Limit of requests at the same time. Further ones wait. */
  readonly streamCountMax: number;
  /** Largest body. Base64 makes a message a third longer. */
  readonly bodyBytesMax: number;
}

/** A decoded JSON value of a body. */
type JsonRead =
  | { readonly kind: "json"; readonly json: ReturnType<typeof parseJsonExactly>; readonly isLong?: boolean }
  | EtcdError;

/**
 * Ends a stream with this error as its last line. Resolves when the answer is written or its client is gone.
 */
type EndStream = (error: EtcdError) => Promise<void>;

/** Cancels a call that has begun, and answers it with this error. */
type AbortCall = (error: EtcdError) => void;

const DEADLINE_EXCEEDED = otherError("context deadline exceeded", "deadlineExceeded");

/** Limits how long a stalled client can delay shutdown. */
const LAST_LINE_MS_MAX = 500;

export class JsonGateway {
  readonly #options: JsonGatewayOptions;
  #openCount = 0;
  readonly #waiting: (() => void)[] = [];
  /** A function for each open stream that ends it. */
  readonly #open = new Set<EndStream>();

  constructor(options: JsonGatewayOptions) {
    this.#options = options;
  }

  /** Largest body, and largest message of a WebSocket. */
  get bodyBytesMax(): number {
    return this.#options.bodyBytesMax;
  }

  get isServed(): boolean {
    return this.#options.isServed;
  }

  serves(pathname: string): boolean {
    return this.isServed && rpcPathOf(pathname) !== null;
  }

  answer({ path: pathname, request, response, fail }: HttpExchange): void {
    if (!this.serves(pathname)) {
      request.resume();
      return void response.writeHead(404, { "Content-Type": "text/plain; charset=utf-8" }).end("Not Found\n");
    }
    const path = rpcPathOf(pathname)!;
    const { host, bodyBytesMax } = this.#options;
    let abort: AbortCall = (error) => {
      request.resume();
      sendError(host, response, error);
    };
    const timeout = request.headers["grpc-timeout"]?.toString();
    const timeoutMs = gatewayTimeoutMs(timeout);
    if (timeoutMs !== null) {
      if (Number.isNaN(timeoutMs)) return abort(malformed(`invalid grpc-timeout: ${timeout}`));
      // No timer is that short.
      if (timeoutMs < 1) return abort(DEADLINE_EXCEEDED);
      const deadline = new Deadline(timeoutMs, guarded<void>(() => abort(DEADLINE_EXCEEDED), fail));
      response.once("close", () => deadline.cancel());
    }
    const start = () => {
      if (response.writableEnded) return;
      const exchange = { host, path, request, response, fail };
      const call = host.calls.get(path);
      abort = call
        ? answerCall(exchange, call, bodyBytesMax, this.#open)
        : answerOnce(exchange, ETCD_METHODS.get(path)!, bodyBytesMax);
    };
    this.#queue(response, guarded<void>(start, fail));
  }

  /**
   * Ends all streams with an error, because the member stops. Waits until clients have it, but not for slow
   * readers.
   */
  async close(): Promise<void> {
    const timeout = Promise.withResolvers<void>();
    const timer = setTimeout(timeout.resolve, LAST_LINE_MS_MAX);
    const ended = [...this.#open].map((end) => end(CLOSING));
    await Promise.race([Promise.all(ended), timeout.promise]);
    clearTimeout(timer);
  }

  #queue(response: http.ServerResponse, start: () => void): void {
    const enter = () => {
      this.#openCount += 1;
      response.once("close", () => {
        this.#openCount -= 1;
        this.#waiting.shift()?.();
      });
      start();
    };
    if (this.#openCount < this.#options.streamCountMax) return enter();
    this.#waiting.push(enter);
    response.once("close", () => {
      const at = this.#waiting.indexOf(enter);
      if (at >= 0) this.#waiting.splice(at, 1);
    });
  }
}

interface Exchange extends Pick<HttpExchange, "path" | "request" | "response" | "fail"> {
  readonly host: ApiHost;
}

/** A unary call: one value in, one value out. */
function answerOnce(exchange: Exchange, method: EtcdMethod, bodyBytesMax: number): AbortCall {
  const { host, path, request, response } = exchange;
  let cancel: (() => void) | null = null;
  let endCall: EndCall;
  const done = (code: GrpcCode) => {
    cancel = null;
    endCall(code);
  };
  const giveUpWith = (code: GrpcCode) => {
    if (cancel === null) return;
    cancel();
    done(code);
  };
  response.on("close", () => giveUpWith("cancelled"));
  readFirstValue(exchange, bodyBytesMax, (read) => {
    if (response.writableEnded) return;
    if (isEtcdError(read)) return sendError(host, response, read);
    const context = { unixSeconds: Math.floor(Date.now() / 1000) };
    const decoded = read.isLong && method.readJsonInSteps !== undefined
      ? method.readJsonInSteps(read.json, context)
      : method.readRequestJson(read.json, context);
    let isAnswered = false;
    endCall = host.callCounts.begin(path);
    const onAnswer = (answer: UnaryAnswer) => {
      isAnswered = true;
      done("why" in answer ? "invalidArgument" : "code" in answer ? answer.code : "ok");
      // A pipelined response that waits for its turn gets no "close". Serializing it would only delay others.
      if (request.socket.destroyed) return;
      if ("why" in answer) sendError(host, response, malformed(answer.why));
      else if ("code" in answer) sendError(host, response, answer);
      else if (answer.large === null) sendValue(response, answer.toJson());
      else sendLarge(response, answer.large);
    };
    const giveUp = host.answer(method, decoded, clientHeadersOf(request), guarded(onAnswer, exchange.fail));
    if (!isAnswered) cancel = giveUp;
  });
  return (error) => {
    giveUpWith(error.code);
    sendError(host, response, error);
  };
}

/**
 * A streaming or blocking call. A unary one gets a plain response; stream responses are wrapped in "result".
 */
function answerCall(
  exchange: Exchange,
  call: EtcdCall,
  bodyBytesMax: number,
  openStreams: Set<EndStream>,
): AbortCall {
  const { host, path, request, response } = exchange;
  let open: OpenCall | null = null;
  const endCall = host.callCounts.begin(path);
  const end = (error: EtcdError | null) => {
    if (open !== null) endCall(error === null ? "ok" : error.code);
    open = null;
    request.resume();
    if (error === null) lines.end();
    else if (call.kind === "unary" || !response.headersSent) sendError(host, response, error);
    else lines.end(streamErrorLine(host, error));
  };
  const lines = new ResultLines(response);
  const send = (value: WireResponse) => {
    if (call.kind === "unary") sendValue(response, value.toJson());
    else lines.write(value, () => open?.ackResponses(1));
  };
  const sink = { send: guarded(send, exchange.fail), end: guarded(end, exchange.fail) };
  const opened = host.open(call, sink, clientHeadersOf(request));
  if ("kind" in opened) {
    endCall(opened.code);
    end(opened);
    return () => {};
  }
  open = opened;
  const abort: AbortCall = (error) => {
    if (open === null) return;
    opened.cancel();
    end(error);
  };
  const endByMember: EndStream = (error) => {
    const written = new Promise<void>((resolve) => response.once("finish", resolve).once("close", resolve));
    opened.cancel();
    end(error);
    return written;
  };
  openStreams.add(endByMember);
  response.on("close", () => {
    openStreams.delete(endByMember);
    if (open === null) return;
    open = null;
    opened.cancel();
    endCall("cancelled");
  });
  readRequests(exchange, { call, opened, bodyBytesMax, isOpen: () => open !== null, abort });
  return abort;
}

/** Passes the values of the body to an open call. */
function readRequests(
  exchange: Exchange,
  { call, opened, bodyBytesMax, isOpen, abort }: {
    readonly call: EtcdCall;
    readonly opened: OpenCall;
    readonly bodyBytesMax: number;
    readonly isOpen: () => boolean;
    readonly abort: AbortCall;
  },
): void {
  if (call.kind !== "bidi_streaming") {
    return readFirstValue(exchange, bodyBytesMax, (read) => {
      if (!isOpen()) return;
      const error = isEtcdError(read) ? read : take(opened, read.json);
      if (error === null) opened.halfClose();
      else abort(error);
    });
  }
  readValues(exchange, bodyBytesMax, {
    onValue: (read, isFirst) => {
      if (!isOpen()) return;
      const error = isEtcdError(read) ? read : take(opened, read.json);
      if (error === null) return;
      // etcd's gateway reports an error in the first message. A later one ends the client's side of the
      // stream.
      if (isFirst) abort(otherError(error.message));
      else opened.halfClose();
    },
    onEnd: () => opened.halfClose(),
  });
}

function take(call: OpenCall, json: Extract<JsonRead, { kind: "json" }>["json"]): EtcdError | null {
  const error = call.takeJson(json);
  return error === null ? null : malformed(error.why);
}

function malformed(why: string): EtcdError {
  return otherError(why, "invalidArgument");
}

/** etcd's gateway passes on Authorization, and each header Grpc-Metadata-NAME as NAME. Client certificates do not apply to it. */
function clientHeadersOf({ headers }: http.IncomingMessage): ClientHeaders {
  const hasLeader = headers["grpc-metadata-hasleader"];
  const token = headers["grpc-metadata-token"] ?? headers.authorization ??
    headers["grpc-metadata-authorization"];
  const sent = toClientHeaders({
    hasLeader: typeof hasLeader === "string" ? hasLeader : undefined,
    token: token?.toString(),
    commonName: null,
  });
  return headers.accept === VIEWER_ACCEPTS ? { ...sent, isViewer: true } : sent;
}

// --- Bodies in

interface ValueListener {
  onValue(read: JsonRead, isFirst: boolean): void;
  onEnd(): void;
}

/**
 * An empty body counts as an empty object. Anything after the first value is ignored, and not waited for: a
 * WebSocket's request has no end.
 */
function readFirstValue(
  exchange: Exchange,
  bodyBytesMax: number,
  onRead: (read: JsonRead) => void,
): void {
  let isRead = false;
  const report = (read: JsonRead) => {
    if (isRead) return;
    isRead = true;
    onRead(read);
  };
  readValues(exchange, bodyBytesMax, { onValue: report, onEnd: () => report({ kind: "json", json: {} }) });
}

/** Longer values take milliseconds to parse, so they are queued. */
const LARGE_LENGTH = 256 * 1024;

/** Reads the values of a body while it arrives. The size limit applies to each value. */
function readValues({ request, fail }: Exchange, bodyBytesMax: number, listener: ValueListener): void {
  const decoder = new TextDecoder();
  const splitter = new JsonValueSplitter();
  let valueCount = 0, pendingBytes = 0;
  let isOver = false;
  const queue = new SerialQueue();
  const emit = (text: TextParts) =>
    queue.add((onDone) => {
      const take = (read: JsonRead) => {
        listener.onValue(read, valueCount++ === 0);
        onDone();
      };
      if (lengthOf(text) < LARGE_LENGTH) take(runToEnd(parse(text)));
      else decodeQueued(parse(text), take, fail);
    });
  request.on("data", (chunk: Uint8Array) => {
    if (isOver) return;
    const values = splitter.push(decoder.decode(chunk, { stream: true }));
    pendingBytes = values.length > 0 ? 0 : pendingBytes + chunk.length;
    values.forEach(emit);
    yieldIfBusy(request, chunk.length);
    if (pendingBytes <= bodyBytesMax) return;
    isOver = true;
    const error = otherError(
      `grpc: received message larger than max (${pendingBytes} vs. ${bodyBytesMax})`,
      "resourceExhausted",
    );
    queue.add((onDone) => {
      listener.onValue(error, valueCount++ === 0);
      listener.onEnd();
      onDone();
    });
  });
  request.on("end", () => {
    if (isOver) return;
    const rest = splitter.end();
    if (rest.some((part) => part.trim() !== "")) emit(rest);
    queue.add((onDone) => {
      listener.onEnd();
      onDone();
    });
  });
}

function lengthOf(text: TextParts): number {
  return text.reduce((length, part) => length + part.length, 0);
}

function* parse(parts: TextParts): Steps<JsonRead> {
  const text = parts.join(""), isLong = text.length > LONG_BYTES;
  try {
    return { kind: "json", json: isLong ? yield* parseJsonInSteps(text) : parseJsonExactly(text), isLong };
  } catch (error) {
    return malformed((error as Error).message);
  }
}
