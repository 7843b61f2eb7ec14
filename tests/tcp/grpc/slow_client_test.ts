// A stream whose client does not read holds one encoded response, and not all that are due.

import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { ResultLines } from "#workers/deno/api/json_answers.ts";
import { GrpcStream } from "#workers/deno/grpc/grpc_stream.ts";
import { ServerConnection, ServerStream } from "#workers/deno/http2/server_connection.ts";
import { afterIo } from "#workers/deno/turns.ts";

const VALUE_BYTES = 200_000;
const stuckSocket = () => new Writable({ write() {} });

function encodedCountOf(send: (response: object) => void): number {
  let count = 0;
  const encoder = (encoded: unknown) => () => {
    count += 1;
    return encoded;
  };
  const toBytes = encoder(new Uint8Array(VALUE_BYTES));
  const toJson = encoder("x".repeat(VALUE_BYTES));
  for (let at = 0; at < 16; at++) send({ toBytes, toJson, large: null });
  return count;
}

Deno.test("a stuck gRPC stream encodes one large response", () => {
  const stream = new ServerStream(new ServerConnection(stuckSocket(), () => {}), 1, 65_535);
  let sink;
  const open = (given) => {
    sink = given;
    return {};
  };
  new GrpcStream({ stream, headers: new Map(), traffic: {} }, { takesMany: true, open });

  assert.equal(encodedCountOf((response) => sink.send(response)), 1);
});

Deno.test("a stuck JSON stream holds one chunk of the responses that are gathered in steps", async () => {
  const socket = Object.assign(stuckSocket(), { headersSent: true }), lines = new ResultLines(socket);
  let encodedCount = 0;
  const items = { count: 5, json: () => (encodedCount += 1, "x".repeat(VALUE_BYTES)) };

  for (let at = 0; at < 16; at++) {
    lines.write({ large: [{ kind: "items", name: "events", items }] }, () => {});
  }
  for (let turn = 0; turn < 50; turn++) await new Promise(afterIo);

  assert.deepEqual([encodedCount, Math.floor(socket.writableLength / VALUE_BYTES)], [5, 5]);
});

Deno.test("a stuck JSON stream encodes one large response", () => {
  const lines = new ResultLines(Object.assign(stuckSocket(), { headersSent: true }));

  assert.equal(encodedCountOf((response) => lines.write(response, () => {})), 1);
});

Deno.test("a burst of responses is acknowledged at once, after other input; a single response without delay", async () => {
  const stream = new ServerStream(new ServerConnection(stuckSocket(), () => {}), 1, 65_535);
  const acks = [];
  let sink;
  const open = (given) => {
    sink = given;
    return { ackResponses: (count) => acks.push(count) };
  };
  new GrpcStream({ stream, headers: new Map(), traffic: {} }, { takesMany: true, open });
  const send = async (count: number) => {
    for (let at = 0; at < count; at++) sink.send({ toBytes: () => new Uint8Array(10), large: null });
    await null;
  };

  await send(1);
  await send(16);
  const beforeInput = [...acks];
  await new Promise(afterIo);

  assert.deepEqual([beforeInput, acks], [[1], [1, 16]]);
});
