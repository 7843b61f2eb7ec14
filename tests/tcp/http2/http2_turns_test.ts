// Tests the server side of an HTTP/2 connection without a network. A flood of requests must not starve other
// work, and a client may disable the header table.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import type net from "node:net";
import { setImmediate } from "node:timers";
import {
  FLAG,
  frame,
  FrameSplitter,
  headerFrames,
  joinFrames,
  PREFACE,
  SETTING,
  settingsFrame,
  TYPE,
} from "#workers/deno/http2/frames.ts";
import { hpackEncode } from "#workers/deno/http2/hpack.ts";
import { ServerConnection } from "#workers/deno/http2/server_connection.ts";
import { stubGlobals } from "../../support/stub_globals.ts";

const REQUEST_COUNT = 200;
const REQUEST_MS = 0.5;

Deno.test("the requests in one chunk are handled in order, yielding to other work in between", async () => {
  const socket = Object.assign(new EventEmitter(), { write: () => true, pause() {}, resume() {} });
  const paths: string[] = [], turns = [0];
  const allHandled = Promise.withResolvers<void>();
  new ServerConnection(socket as unknown as net.Socket, (_stream, headers) => {
    for (const until = performance.now() + REQUEST_MS; performance.now() < until;);
    paths.push(headers.get(":path")!);
    turns[turns.length - 1]! += 1;
    if (paths.length === 2 * REQUEST_COUNT) allHandled.resolve();
    return { onData() {}, onEnd() {}, onAborted() {} };
  });
  const turn = () => {
    turns.push(0);
    if (paths.length < 2 * REQUEST_COUNT) setImmediate(turn);
  };

  socket.emit("data", new Uint8Array([...PREFACE, ...requests(0)]));
  // A paused socket may still hand over one chunk.
  socket.emit("data", requests(REQUEST_COUNT));
  turn();
  await allHandled.promise;

  assert.deepEqual(paths, Array.from({ length: 2 * REQUEST_COUNT }, (_, i) => `/${i}`));
  assert(Math.max(...turns) <= 50, `${turns.filter((count) => count > 0)} requests in a turn`);
});

Deno.test("a ping's acknowledgement goes with a large response at once, and else after a pause", async () => {
  const ticks = [], writes = [];
  using _ = stubGlobals({
    AbortSignal: { timeout: () => ({ addEventListener: (_name, tick) => ticks.push(tick) }) },
  });
  const write = (bytes) => writes.push(new FrameSplitter().take(bytes).map(({ type }) => type));
  const socket = Object.assign(new EventEmitter(), { write, writableLength: 0, pause() {}, resume() {} });
  new ServerConnection(socket as unknown as net.Socket, (stream, headers) => {
    stream.sendData(new Uint8Array(Number(headers.get("size"))));
    return { onData() {}, onEnd() {}, onAborted() {} };
  });
  let streamId = -1;
  const ping = () => socket.emit("data", frame(TYPE.ping, 0, 0, new Uint8Array(8)));
  const tick = () => ticks.shift()();
  const ask = (size) => () =>
    socket.emit("data", joinFrames(headerFrames(0, streamId += 2, hpackEncode([["size", `${size}`]]))));
  const writtenAfter = async (...steps) => {
    for (const step of steps) await step();
    return writes.splice(0);
  };
  await writtenAfter(() => socket.emit("data", PREFACE));

  assert.deepEqual(await writtenAfter(ping, ask(10), tick, tick), [[TYPE.data], [TYPE.ping]]);
  assert.deepEqual(await writtenAfter(ping, tick, ask(10), tick), [[TYPE.data, TYPE.ping]]);
  assert.deepEqual(await writtenAfter(ping, ask(10_000)), [[TYPE.data, TYPE.ping]]);
  assert.deepEqual(await writtenAfter(ping, ping, tick, tick), [[TYPE.ping], [TYPE.ping]]);
  assert.deepEqual(ticks, []);
});

// Clients close the connection when the first headers after that do not tell the new size. (RFC 7541 §4.2)
Deno.test("a client that allows no header table is told once that there is none", async () => {
  const sent: Uint8Array[] = [];
  const write = (bytes: Uint8Array) => sent.push(bytes) > 0;
  const socket = Object.assign(new EventEmitter(), { write, writableLength: 0, pause() {}, resume() {} });
  const block = hpackEncode([[":status", "200"]]);
  new ServerConnection(socket as unknown as net.Socket, (stream) => {
    stream.sendHeaders(block, true);
    return { onData() {}, onEnd() {}, onAborted() {} };
  });

  const settings = settingsFrame([[SETTING.headerTableSize, 0]]);
  socket.emit("data", new Uint8Array([...PREFACE, ...settings, ...requests(0, 2)]));
  await Promise.resolve();

  const frames = new FrameSplitter().take(new Uint8Array(sent.flatMap((bytes) => [...bytes])))!;
  const blocks = frames.filter(({ type }) => type === TYPE.headers).map(({ payload }) => [...payload]);
  assert.deepEqual(blocks, [[0x20, ...block], [...block]]);
});

function requests(first: number, count = REQUEST_COUNT): Uint8Array {
  return new Uint8Array(
    Array.from({ length: count }, (_, i) => {
      const block = hpackEncode([[":method", "GET"], [":path", `/${first + i}`]]);
      return [...joinFrames(headerFrames(FLAG.endStream, 2 * (first + i) + 1, block))];
    }).flat(),
  );
}
