// The JSON gateway yields to other work while it sends a large response, however fast the client reads.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { nextTick } from "node:process";
import { setImmediate } from "node:timers";
import { sendLarge } from "#workers/deno/api/json_answers.ts";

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
