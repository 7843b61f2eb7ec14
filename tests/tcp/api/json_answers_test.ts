// The JSON gateway yields to other work while it sends a large response, however fast the client reads.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { nextTick } from "node:process";
import { setImmediate } from "node:timers";
import { ResultLines, sendLarge } from "#workers/deno/api/json_answers.ts";
import { CHUNK_BYTES_MAX } from "#workers/deno/net/whole_lines.ts";

const ITEM_COUNT = 50;
const ITEM_MS = 1;

for (const isTaken of [true, false]) {
  Deno.test(`a large response yields to other work between chunks, ${isTaken ? "without" : "with"} backpressure`, async () => {
    const turns: string[][] = [[]];
    const ended = Promise.withResolvers<void>();
    const response = Object.assign(new EventEmitter(), {
      writeHead() {},
      flushHeaders() {},
      write(text: string) {
        turns.at(-1)!.push(text);
        // The socket has taken everything before any other event.
        if (!isTaken) nextTick(() => response.emit("drain"));
        return isTaken;
      },
      end: () => ended.resolve(),
    });
    let isOver = false;
    const turn = () => {
      turns.push([]);
      if (!isOver) setImmediate(turn);
    };
    const json = "x".repeat(200_000);
    const items = {
      count: ITEM_COUNT,
      json: () => {
        for (const until = performance.now() + ITEM_MS; performance.now() < until;);
        return json;
      },
    };

    sendLarge(response as never, [{ kind: "items", name: "list", items: items as never }]);
    turn();
    await ended.promise;
    isOver = true;

    assert.equal(turns.flat().join(""), JSON.stringify({ list: Array(ITEM_COUNT).fill(json) }));
    assert(
      turns.every(({ length }) => length <= 10),
      `${Math.max(...turns.map(({ length }) => length))} at once`,
    );
  });
}

Deno.test("a message of a stream is one chunk up to 8 MiB, and is streamed beyond that", async () => {
  const chunkCountOf = async (itemBytes: number) => {
    const chunks: string[] = [], json = "x".repeat(itemBytes);
    const lines = new ResultLines({ headersSent: true, write: (text: string) => chunks.push(text) } as never);
    const large = [{ kind: "items", name: "list", items: { count: 8, json: () => json } }];
    await new Promise<void>((resolve) => lines.write({ large } as never, resolve));
    assert.deepEqual(JSON.parse(chunks.join("")).result.list, Array(8).fill(json));
    return chunks.length;
  };

  assert.equal(await chunkCountOf(CHUNK_BYTES_MAX / 8 - 8), 1);
  assert(await chunkCountOf(CHUNK_BYTES_MAX / 8) > 1);
});
