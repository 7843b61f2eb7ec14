// The HTTP/1.1 server behind each of our ports. It passes on only the requests that the port's routes admit.

import { Buffer } from "node:buffer";
import http from "node:http";
import type net from "node:net";
import type { Route } from "../../routes/admit.js";
import { dispatcher, type Exchange, type Listener } from "../../routes/dispatch.js";
import { reportFailure } from "./request_failure.ts";

export type { Exchange };

export interface ListenerOptions extends Pick<Listener<string>, "policy" | "onRefused"> {
  /** Whether the server's `upgrade` listener takes this request. Others, such as h2c, are ignored, as in Go. */
  readonly upgrades?: (request: http.IncomingMessage) => boolean;
}

type ParseError = NodeJS.ErrnoException & { readonly rawPacket?: Buffer };

/** As in Go. */
const HEADER_BYTES_MAX = 1 << 20;
/** Pipelined requests with unread responses. A connection with more of them is closed. */
const PIPELINED_COUNT_MAX = 32;

/** @param handle must return the promise of any work that it starts, or its failure would end the process. */
export function httpListener<Name extends string>(
  table: readonly Route<Name>[],
  handle: (exchange: Exchange<Name>) => unknown,
  { upgrades = () => false, ...rules }: ListenerOptions = {},
): http.Server {
  const dispatch = dispatcher(table, { ...rules, handle, onFailure: reportFailure });
  const options = {
    noDelay: true,
    // Idle connections stay open, as in Go. A client's pool could otherwise use one just when it closes.
    keepAliveTimeout: 0,
    maxHeaderSize: HEADER_BYTES_MAX,
    shouldUpgradeCallback: upgrades,
  };
  const unanswered = new WeakMap<object, number>();
  const server = http.createServer(options, (request, response) => {
    const { socket } = request;
    const count = (unanswered.get(socket) ?? 0) + 1;
    unanswered.set(socket, count);
    response.on("close", () => unanswered.set(socket, unanswered.get(socket)! - 1));
    if (count > PIPELINED_COUNT_MAX) return void socket.destroy();
    dispatch(request, response);
  });
  server.on("clientError", ({ code = "", rawPacket }: ParseError, socket: net.Socket) => {
    // A response could be under way.
    if (!code.startsWith("HPE_") || unanswered.get(socket)) return void socket.destroy();
    const status = code === "HPE_HEADER_OVERFLOW" ? 431 : 400;
    const reason = adviceFor(code, rawPacket) ?? http.STATUS_CODES[status];
    const head = `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\nConnection: close\r\n\r\n`;
    socket.end(`${head}${reason}\n`, () => socket.destroy());
  });
  return server;
}

function adviceFor(code: string, packet: Buffer | undefined): string | null {
  const [head = ""] = packet?.toString("latin1").split("\r\n\r\n") ?? [];
  if (/ HTTP\/1\.[01]/.test(head) && /(?<!\r)\n/.test(head)) {
    return "a line of the request ends with a line feed alone; end each with CRLF (\\r\\n)";
  }
  return code === "HPE_INVALID_URL" ? "percent-encode the URL" : null;
}

/**
 * Percent-encodes the bytes beyond ASCII in a connection's first line. curl sends a query as it was typed, and
 * Go accepts that, but node:http does not.
 */
export function withEscapedUrl(start: Buffer): Buffer {
  const lineBytes = start.indexOf("\r\n");
  const line = start.subarray(0, Math.max(0, lineBytes));
  if (line.every((byte) => byte < 0x80)) return start;
  const escaped = line.toString("latin1").replace(
    /[\x80-\xff]/g,
    (one) => `%${one.charCodeAt(0).toString(16)}`,
  );
  return Buffer.concat([Buffer.from(escaped, "latin1"), start.subarray(lineBytes)]);
}
