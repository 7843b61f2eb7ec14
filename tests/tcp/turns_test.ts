// Between the steps of long work, a member also reads what clients have sent.

import assert from "node:assert/strict";
import { Writable } from "node:stream";
import { writeBody } from "#workers/deno/peer/snapshot_transfer.ts";
import net from "node:net";
import { afterIo, yieldIfBusy } from "#workers/deno/turns.ts";
import { freePorts } from "#workers/tools/local_members/ports.ts";

const STEP_MS = 2;

Deno.test("input that arrives during long-running work is read within a few steps", async () => {
  const [[port]] = freePorts(1) as [[number, number]];
  const listener = Deno.listen({ hostname: "127.0.0.1", port });
  const [client, server] = await Promise.all([
    Deno.connect({ hostname: "127.0.0.1", port }),
    listener.accept(),
  ]);
  const arrivedAfter: number[] = [];

  for (let round = 0; round < 5; round++) {
    let stepCount = 0, isRead = false;
    const reading = server.read(new Uint8Array(1)).then(() => isRead = true);
    await client.write(new Uint8Array(1));
    while (!isRead) {
      const until = performance.now() + STEP_MS;
      while (performance.now() < until);
      stepCount += 1;
      await new Promise<void>(afterIo);
    }
    await reading;
    arrivedAfter.push(stepCount);
  }

  for (const open of [client, server, listener]) open.close();
  assert(Math.max(...arrivedAfter) <= 20, `${arrivedAfter} steps`);
});

Deno.test("a client that sends continuously does not starve another", async () => {
  const [[port]] = freePorts(1) as [[number, number]];
  let readCount = 0;
  const answeredAfter: number[] = [];
  const server = net.createServer((socket) =>
    socket.on("data", (chunk: Uint8Array) => {
      if (chunk.length === 1) return socket.write(chunk);
      readCount += 1;
      const until = performance.now() + STEP_MS;
      while (performance.now() < until);
      yieldIfBusy(socket, chunk.length);
    })
  );
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  const sender = new Worker(import.meta.resolve("./endless_sender.ts"), { type: "module" });
  sender.postMessage(port);

  const client = await Deno.connect({ hostname: "127.0.0.1", port });
  while (readCount === 0) await new Promise<void>(afterIo);
  for (let round = 0; round < 10; round++) {
    const before = readCount;
    await client.write(new Uint8Array(1));
    await client.read(new Uint8Array(1));
    answeredAfter.push(readCount - before);
  }

  sender.terminate();
  client.close();
  await new Promise((resolve) => server.close(resolve));
  assert(Math.max(...answeredAfter) <= 20, `${answeredAfter} reads of the other client`);
});

Deno.test("a snapshot for a fast peer lets the event loop turn", { sanitizeResources: false }, async () => {
  const request = new Writable({
    highWaterMark: 1,
    write: (_chunk, _encoding, done) => queueMicrotask(done),
  });
  let hasTurned = false, chunkCount = 0;
  setTimeout(() => hasTurned = true);
  function* chunks() {
    for (; !hasTurned && chunkCount < 100_000; chunkCount++) yield new Uint8Array(2);
  }

  await writeBody(request, { sizeBytes: 0, chunks });

  assert(hasTurned && request.writableEnded, `${chunkCount} chunks in one turn`);
});
