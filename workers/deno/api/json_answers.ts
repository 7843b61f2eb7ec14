// Writes the JSON gateway's responses. Large ones are serialized incrementally, as fast as the client reads.

import type http from "node:http";
import { STATUS_CODES } from "node:http";
import { type EtcdError, GRPC_CODE_NUMBER, type GrpcCode } from "#core/base/etcd_error.ts";
import type { ReleaseName } from "#core/member/release.ts";
import { jsonTexts, type LargeMessage } from "#core/member/wire/large_message.ts";
import type { WireResponse } from "#core/member/wire/rpc.ts";
import { AWAITED_BYTES_MIN, SerialQueue } from "../net/serial_queue.ts";
import { CHUNK_BYTES_MAX } from "../net/whole_lines.ts";
import { afterIo } from "../turns.ts";
import type { ApiHost } from "./api_host.ts";

/** (grpc-gateway: HTTPStatusFromCode) */
const HTTP_STATUS: Readonly<Record<GrpcCode, number>> = {
  ok: 200,
  cancelled: 408,
  unknown: 500,
  invalidArgument: 400,
  deadlineExceeded: 504,
  notFound: 404,
  alreadyExists: 409,
  permissionDenied: 403,
  resourceExhausted: 429,
  failedPrecondition: 412,
  aborted: 409,
  outOfRange: 400,
  unimplemented: 501,
  internal: 500,
  unavailable: 503,
  dataLoss: 500,
  unauthenticated: 401,
};

/** Since etcd 3.5, the gateway keeps 412 for requests with a condition in their headers. */
function httpStatusOf(code: GrpcCode, release: ReleaseName): number {
  return code === "failedPrecondition" && release !== "3.4" ? 400 : HTTP_STATUS[code];
}

export function sendValue(response: http.ServerResponse, json: unknown): void {
  send(response, 200, JSON.stringify(json));
}

/** Serializes the value incrementally while sending it. */
export function sendLarge(response: http.ServerResponse, value: LargeMessage): void {
  if (response.headersSent || response.destroyed) return;
  writeHead(response, 200);
  writeTexts(response, jsonTexts(value), () => response.end());
}

export function sendError({ release }: ApiHost, response: http.ServerResponse, error: EtcdError): void {
  const { message } = error, code = GRPC_CODE_NUMBER[error.code];
  // etcd 3.5 changed the field order, which matters to scripts that compare whole lines.
  const body = release === "3.4" ? { error: message, message, code } : { error: message, code, message };
  send(response, httpStatusOf(error.code, release), JSON.stringify(body));
}

/** The error at the end of a stream that has begun. */
export function streamErrorLine({ release }: ApiHost, { code, message }: EtcdError): string {
  const http_code = httpStatusOf(code, release);
  return JSON.stringify({
    error: {
      grpc_code: GRPC_CODE_NUMBER[code],
      http_code,
      message,
      http_status: STATUS_CODES[http_code],
    },
  }) + "\n";
}

function send(response: http.ServerResponse, status: number, body: string): void {
  if (response.headersSent || response.destroyed) return;
  writeHead(response, status);
  response.end(body);
}

function writeHead(response: http.ServerResponse, status: number): void {
  response.writeHead(status, {
    "Content-Type": "application/json",
    ...(status === 200 ? { "Grpc-Metadata-Content-Type": "application/grpc" } : {}),
  });
  // Send the headers now: a watch may have no events for hours, and the client must see that it is open.
  response.flushHeaders();
}

/**
 * The responses of a stream: lines of {"result":{…}}. As in etcd, each is one HTTP chunk, because clients such as
 * Python's etcd3gw parse chunk by chunk. Only a line beyond `CHUNK_BYTES_MAX` is sent in parts.
 */
export class ResultLines {
  readonly #response: http.ServerResponse;
  readonly #queue = new SerialQueue();

  constructor(response: http.ServerResponse) {
    this.#response = response;
  }

  /** @param onWritten called once the line has been flushed. */
  write(value: WireResponse, onWritten: () => void): void {
    this.#queue.add((onDone) => {
      if (!this.#response.headersSent) writeHead(this.#response, 200);
      if (value.large === null) {
        const line = `{"result":${JSON.stringify(value.toJson())}}\n`;
        const isTaken = this.#response.write(line, onWritten);
        if (isTaken || line.length < AWAITED_BYTES_MIN) onDone();
        else this.#response.once("drain", onDone);
        return;
      }
      writeTexts(this.#response, chunksOfLine(value.large), () => {
        onWritten();
        onDone();
      });
    });
  }

  /** Ends the response after all lines. */
  end(last = ""): void {
    this.#queue.add(() => {
      if (this.#response.writableEnded || this.#response.destroyed) return;
      if (!this.#response.headersSent) writeHead(this.#response, 200);
      this.#response.end(last);
    });
  }
}

/** The chunks of a large response's line. While the first is being collected, each step yields an empty string. */
function* chunksOfLine(message: LargeMessage): Generator<string> {
  const texts = jsonTexts(message);
  // The parts are removed as they are joined, so that only one copy stays in memory for a stalled client.
  const parts = ['{"result":'];
  let length = 0;
  for (const text of texts) {
    parts.push(text);
    length += text.length;
    if (length > CHUNK_BYTES_MAX) {
      yield parts.splice(0).join("");
      yield* texts;
    } else yield "";
  }
  parts.push("}\n");
  yield parts.splice(0).join("");
}

/** Writes one text after the other, as fast as the client reads them. */
function writeTexts(response: http.ServerResponse, texts: Iterator<string>, onDone: () => void): void {
  const { done, value } = texts.next();
  if (done) return onDone();
  // Write strings: for a stalled client, buffered bytes would take twice as much memory.
  const isTaken = value === "" || response.write(value);
  // Yield after "drain" too, because it can fire before any other work has run.
  const proceed = () =>
    afterIo(() => {
      if (!response.destroyed) writeTexts(response, texts, onDone);
    });
  if (isTaken) proceed();
  else response.once("drain", proceed);
}
