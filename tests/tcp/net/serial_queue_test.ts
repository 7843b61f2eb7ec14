// Tests that SerialQueue runs one task at a time, in order.

import assert from "node:assert/strict";
import { SerialQueue } from "#workers/deno/net/serial_queue.ts";

Deno.test("tasks run serially, whether they are synchronous, asynchronous or queued by another task", () => {
  const queue = new SerialQueue();
  const ran: string[] = [];
  let finishSlow = () => {};
  const quick = (name: string) => (onDone: () => void) => {
    ran.push(name);
    onDone();
  };

  queue.add((onDone) => {
    ran.push("a");
    queue.add(quick("b"));
    onDone();
  });
  assert.deepEqual(ran, ["a", "b"]);
  queue.add((onDone) => {
    ran.push("slow");
    finishSlow = onDone;
  });
  for (const name of ["c", "d"]) queue.add(quick(name));
  assert.deepEqual(ran, ["a", "b", "slow"]);
  finishSlow();
  queue.add(quick("e"));

  assert.deepEqual(ran, ["a", "b", "slow", "c", "d", "e"]);
});
