// The first bytes of a connection reach their reader, however they arrive.

import assert from "node:assert/strict";
import { Duplex } from "node:stream";
import { setImmediate } from "node:timers/promises";
import { peek } from "#workers/deno/net/peek.ts";

/** Like Deno's socket, it takes the next packet from the system during a `read`, and emits nothing for it. */
function socketWith(packets: string[]) {
  const socket = Object.assign(new Duplex({ read() {} }), { setTimeout() {} });
  const read = socket.read.bind(socket);
  socket.read = (size) => {
    const bytes = read(size);
    if (bytes !== null && packets.length > 0) {
      socket._readableState.needReadable = false;
      socket.push(packets.shift());
    }
    return bytes;
  };
  socket.push(packets.shift());
  return socket;
}

Deno.test("a packet that arrives during a read is read too", async () => {
  const starts: string[] = [];

  peek(socketWith(["P", "R", "I"]), ({ length }) => length === 3, (start) => starts.push(String(start)));
  await setImmediate();

  assert.deepEqual(starts, ["PRI"]);
});

Deno.test("a second look at a connection sees what the first has put back, and what arrived meanwhile", async () => {
  const socket = socketWith(["PRI", " *"]), starts: string[] = [];

  peek(socket, () => true, (first) => {
    socket.unshift(first);
    peek(socket, ({ length }) => length === 5, (start) => starts.push(String(start)));
  });
  await setImmediate();

  assert.deepEqual(starts, ["PRI *"]);
});
