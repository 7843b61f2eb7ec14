// The JSON gateway also speaks WebSocket, mostly for watches from web pages: each message is a value of the
// request's body, and each line of the response is a message. (github.com/tmc/grpc-websocket-proxy, as in
// etcd)

import { Buffer } from "node:buffer";
import type http from "node:http";
import type net from "node:net";
// @ts-types="@types/ws"
import type { WebSocket } from "ws";
import { httpExchange } from "../net/http_exchange.ts";
import { LINE_END, WholeLines } from "../net/whole_lines.ts";

/** Allows the largest message in fragments of a few dozen bytes. */
const FRAGMENT_COUNT_MAX = 1 << 18;

/** Passes each WebSocket to the server's handler as a POST, so the rules for a POST apply to it. */
export function serveWebSockets(server: http.Server, messageBytesMax: number): void {
  server.on("upgrade", async (request: http.IncomingMessage, socket: net.Socket, head: Buffer) => {
    socket.on("error", () => {});
    // Most members never need it.
    const ws = await import(/* @ts-types="@types/ws" */ "ws").catch(() => null);
    // Its files may have been removed since the start, which must not end the member.
    if (ws === null) return void socket.end("HTTP/1.1 503 Service Unavailable\r\nConnection: close\r\n\r\n");
    const options = { noServer: true, maxPayload: messageBytesMax, maxFragments: FRAGMENT_COUNT_MAX };
    new ws.WebSocketServer(options).handleUpgrade(request, socket, head, (connection: WebSocket) => {
      const exchange = exchangeOn(connection, request);
      connection.on(
        "message",
        (message: Buffer) => exchange.push(Buffer.concat([message, Buffer.of(LINE_END)])),
      );
      connection.on("close", exchange.abort).on("error", exchange.abort);
      server.emit("request", exchange.request, exchange.response);
    });
  });
}

function exchangeOn(connection: WebSocket, { url = "/", headers, socket }: http.IncomingMessage) {
  // Pages cannot set the header Authorization, so they send "Bearer, TOKEN" as subprotocols.
  const authorization = headers.authorization ?? headers["sec-websocket-protocol"]?.split(/\s*,\s*/)[1];
  const head = {
    method: "POST",
    url,
    socket,
    headers: { ...headers, ...(authorization && { authorization }) },
  };
  const sendText = (line: Buffer) => connection.send(line, { binary: false });
  const lines = new WholeLines();
  return httpExchange(head, {
    sendHead: () => {},
    send: (bytes, onSent) => {
      for (const line of lines.add(bytes)) sendText(line.subarray(0, -1));
      socket.writableNeedDrain ? socket.once("drain", onSent) : onSent();
    },
    end: () => {
      if (lines.heldBytes > 0) sendText(lines.takeRest());
      connection.close(1000);
    },
    // After an error, ws has already begun to close, with a code that says why.
    abort: () => connection.readyState === connection.OPEN && connection.terminate(),
  });
}
