// Plain HTTP over HTTP/2: curl and browsers choose HTTP/2 on a TLS port that offers it, also for pages and
// JSON. Their requests go to the handlers of the HTTP/1.1 server.

import type http from "node:http";
import type net from "node:net";
import { type HttpExchange, httpExchange } from "../net/http_exchange.ts";
import { hpackEncode } from "./hpack.ts";
import { type ServerStream, type StreamHandler, type StreamListener, WINDOWS } from "./server_connection.ts";
import type { Header, HeaderMap } from "./header_map.ts";

/** Headers of an HTTP/1.1 connection, which HTTP/2 forbids. (RFC 9113 §8.2.2) */
const CONNECTION_HEADERS = new Set(["connection", "keep-alive", "transfer-encoding", "upgrade"]);

/** A request without a length may be a stream that never ends, such as a watch. */
const UNSIZED_WAIT_MS_MAX = 1_000;

/** Passes gRPC calls to `grpc`, and all other requests to the handlers of `server`. */
export function withPages(
  grpc: StreamHandler,
  server: http.Server,
  socket: net.Socket,
): StreamHandler {
  return (stream, headers) => {
    if ((headers.get("content-type") ?? "").startsWith("application/grpc")) return grpc(stream, headers);
    const exchange = exchangeOn(stream, headers, socket);
    server.emit("request", exchange.request, exchange.response);
    return listenerOf(exchange);
  };
}

function exchangeOn(
  stream: ServerStream,
  headers: HeaderMap,
  socket: net.Socket,
): HttpExchange {
  const fields = [...headers].filter(([name]) => !name.startsWith(":"));
  return httpExchange({
    method: headers.get(":method") ?? "GET",
    url: headers.get(":path") ?? "/",
    headers: { host: headers.get(":authority"), ...Object.fromEntries(fields) },
    socket,
  }, {
    sendHead: (status, sent) => {
      const list = [...sent].filter(([name]) => !CONNECTION_HEADERS.has(name));
      stream.sendHeaders(hpackEncode([[":status", String(status)], ...list] as Header[]), false);
    },
    send: (bytes, onSent) => stream.sendData(bytes, onSent),
    end: () => endResponse(stream, headers),
    abort: () => stream.reset(),
  });
}

/** An end before the request's would reset the stream, and curl 7.88 then drops the response. */
function endResponse(stream: ServerStream, headers: HeaderMap): void {
  const length = headers.get("content-length");
  const mayArrive = !headers.has("expect") && Number(length ?? 0) <= WINDOWS.streamBytes;
  if (mayArrive) stream.endAfterRequest(length === undefined ? UNSIZED_WAIT_MS_MAX : null);
  else stream.end();
}

function listenerOf(exchange: HttpExchange): StreamListener {
  return {
    onData: (bytes) => exchange.push(bytes),
    onEnd: () => exchange.endRequest(),
    onAborted: () => exchange.abort(),
  };
}
