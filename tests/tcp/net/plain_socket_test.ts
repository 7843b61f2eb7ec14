// The socket under every gRPC client that uses no TLS.

import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { concatBytes, equalBytes, fromUtf8, utf8 } from "#core/base/bytes.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import { dialPlain } from "#workers/deno/net/plain_socket.ts";

const endpointOf = (host: string, port: number) => parseUrl(`http://${host}:${port}`) as Endpoint;

const once = (socket, event) => new Promise((resolve) => socket.on(event, resolve));

async function connected(host = "127.0.0.1") {
  using listener = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  const socket = await dialPlain(endpointOf(host, listener.addr.port), 60_000);
  assert(socket !== null, `no connection to "${host}"`);
  const received: Uint8Array[] = [];
  socket.on("data", (chunk) => received.push(chunk));
  return { socket, received, closed: once(socket, "close"), server: await listener.accept() };
}

Deno.test("more than the system can buffer passes both ways, whole and in order", async () => {
  const { socket, received, closed, server } = await connected();
  const parts = [8_000_000, 1, 70_000, 3].map((size) => randomBytes(size));
  const sent = concatBytes(parts);
  let receivedBytes = 0;
  socket.on("data", (chunk) => {
    receivedBytes += chunk.length;
    if (receivedBytes === sent.length) socket.destroy();
  });

  for (const part of parts) socket.write(part);
  await Promise.allSettled([server.readable.pipeTo(server.writable), closed]);

  assert(equalBytes(concatBytes(received), sent));
});

Deno.test("a paused socket reads nothing, and gets the server's last bytes once it resumes", async () => {
  const { socket, received, closed, server } = await connected();
  socket.on("data", () => received.length === 1 && socket.pause());
  await Promise.all([server.write(utf8("a")), once(socket, "data")]);

  await server.write(utf8("b"));
  socket.write(utf8("?"));
  await server.read(new Uint8Array(1));
  server.close();
  (await connected()).server.close();
  const whilePaused = fromUtf8(concatBytes(received));
  socket.resume();
  await closed;

  assert.deepEqual([whilePaused, fromUtf8(concatBytes(received))], ["a", "ab"]);
});

Deno.test("a socket that is destroyed while paused closes, and takes further writes quietly", async () => {
  const { socket, closed, server } = await connected();
  socket.pause();
  await Promise.all([server.write(utf8("a")), once(socket, "data")]);

  socket.destroy();
  socket.write(utf8("late"));
  socket.destroy();

  await closed;
  assert.equal(await server.read(new Uint8Array(9)), null);
  server.close();
});

Deno.test("localhost and an empty host reach a member on 127.0.0.1, and a refusal gives null", async () => {
  for (const host of ["localhost", ""]) {
    const { closed, server } = await connected(host);
    server.close();
    await closed;

    assert.equal(await dialPlain(endpointOf(host, 0), 60_000), null);
  }
});
