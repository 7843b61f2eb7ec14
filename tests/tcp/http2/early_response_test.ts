// A plain HTTP response that is ready before its request's body has arrived.

import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { FLAG, frame, PAYLOAD_BYTES_MAX, PREFACE, settingsFrame, TYPE } from "#workers/deno/http2/frames.ts";
import { hpackEncode } from "#workers/deno/http2/hpack.ts";
import { withPages } from "#workers/deno/http2/pages.ts";
import { ServerConnection } from "#workers/deno/http2/server_connection.ts";

const WINDOW_BYTES = 1024 * 1024;

/** The frames of a stream whose body arrives only after the response; null stands for one that never ends. */
async function framesFor(bodyBytes: number | null, headers: [string, string][]) {
  const sent: number[] = [];
  const socket = Object.assign(new EventEmitter(), {
    writableLength: 0,
    write: (bytes) => socket.emit("written", sent.push(...bytes)),
    pause() {},
    resume() {},
  });
  const server = new EventEmitter(), requested = once(server, "request");
  const connection = new ServerConnection(socket, withPages(assert.fail, server, socket));
  const head = hpackEncode([[":method", "PUT"], [":path", "/"], ...headers]);
  for (const bytes of [PREFACE, settingsFrame([]), frame(TYPE.headers, FLAG.endHeaders, 1, head)]) {
    socket.emit("data", bytes);
  }

  const [, response] = await requested;
  await once(response.writeHead(401).end("no"), "finish");
  for (let leftBytes = bodyBytes ?? 0; leftBytes > 0; leftBytes -= PAYLOAD_BYTES_MAX) {
    socket.emit("data", frame(TYPE.data, 0, 1, new Uint8Array(Math.min(leftBytes, PAYLOAD_BYTES_MAX))));
  }
  if (bodyBytes !== null) socket.emit("data", frame(TYPE.data, FLAG.endStream, 1, new Uint8Array(0)));
  else while (connection.streams.size > 0) await once(socket, "written");
  // A PING's answer shows that the body before it has been read.
  socket.emit("data", frame(TYPE.ping, 0, 0, new Uint8Array(8)));
  while (!framesOf(sent).some(({ type }) => type === TYPE.ping)) await setImmediate();

  assert.equal(connection.streams.size, 0);
  return framesOf(sent).filter(({ streamId, type }) => streamId === 1 && type !== TYPE.windowUpdate);
}

function framesOf(bytes: readonly number[]) {
  const frames = [];
  for (let at = 0; at < bytes.length; at += 9 + bytes[at + 2]) {
    frames.push({ type: bytes[at + 3], flags: bytes[at + 4], streamId: bytes[at + 8] });
  }
  return frames;
}

Deno.test("an early response is not followed by a reset if the body fits into the window", async () => {
  for (const bodyBytes of [7, 200_000, WINDOW_BYTES]) {
    for (const headers of [[], [["content-length", `${bodyBytes}`]]]) {
      const frames = await framesFor(bodyBytes, headers);

      assert.deepEqual(frames.at(-1), { type: TYPE.data, flags: FLAG.endStream, streamId: 1 });
    }
  }
});

Deno.test("after an early response, the sender of a larger body is told to stop", async () => {
  const frames = await framesFor(0, [["content-length", `${WINDOW_BYTES + 1}`]]);

  assert.deepEqual(frames.slice(-2).map(({ type, flags }) => [type, flags]), [
    [TYPE.data, FLAG.endStream],
    [TYPE.resetStream, 0],
  ]);
});

Deno.test("the response to a request that never ends is ended all the same", async () => {
  const frames = await framesFor(null, []);

  assert.deepEqual(frames.at(-2), { type: TYPE.data, flags: FLAG.endStream, streamId: 1 });
});
