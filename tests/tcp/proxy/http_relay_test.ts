// A request that the proxy gives up on must not reach the member a second time: it may be a write.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import net from "node:net";
import { Log } from "#workers/deno/process/log.ts";
import { EndpointPool } from "#workers/deno/client/endpoint_pool.ts";
import { createHttpRelay } from "#workers/deno/proxy/http_relay.ts";

Deno.test("the proxy does not resend a request after its client has left", async () => {
  await using proxy = await startProxy({ readTimeoutMs: 0 });
  const { request } = await proxy.sendUnanswered();

  request.destroy();

  assert.equal(await proxy.deliveryCount(), 1);
});

Deno.test("the proxy does not resend a request when it stops", async () => {
  await using proxy = await startProxy({ readTimeoutMs: 0 });
  await proxy.sendUnanswered();

  proxy.relay.close();

  assert.equal(await proxy.deliveryCount(), 1);
});

Deno.test("the proxy reports a read timeout instead of resending the request", async () => {
  await using proxy = await startProxy({ readTimeoutMs: 200 });

  const { status } = await proxy.sendUnanswered();

  assert.equal(await status, 502);
  // On a slow machine, the time can run out before the request is written.
  assert(await proxy.deliveryCount() <= 1);
});

/** A proxy with an idle connection to its one member, which leaves the first request for /write unanswered. */
async function startProxy({ readTimeoutMs }: { readonly readTimeoutMs: number }) {
  const arrived = Promise.withResolvers<void>(), abandoned = Promise.withResolvers<void>();
  let deliveryCount = 0;
  const member = http.createServer({ keepAliveTimeout: 0 }, ({ url }, response) => {
    if (url === "/write" && ++deliveryCount === 1) arrived.resolve();
    else response.end();
  });
  member.once("connection", (socket) => socket.once("close", () => abandoned.resolve()));
  const timing = { dialTimeoutMs: 60_000, writeTimeoutMs: 0, readTimeoutMs: 0 };
  const pool = new EndpointPool(0, [await listen(member)]);
  const relay = createHttpRelay({
    pool,
    timing,
    isReadonly: false,
    policy: {},
    log: new Log("error"),
    tls: {},
  });
  const port = net.createServer((socket) => relay.emit("connection", socket));
  const url = await listen(port);
  assert.equal(await post(url).status, 200);
  timing.readTimeoutMs = readTimeoutMs;

  return {
    relay,
    async sendUnanswered() {
      const sent = post(`${url}/write`);
      await Promise.race([arrived.promise, sent.status]);
      return sent;
    },
    async deliveryCount() {
      await abandoned.promise;
      // A second copy is on its way by now, and these requests queue behind it.
      for (let count = 0; count < 2; count++) await post(pool.all[0]!).status;
      return deliveryCount;
    },
    async [Symbol.asyncDispose]() {
      relay.close();
      member.closeAllConnections();
      await Promise.all([port, member].map((server) => once(server.close(), "close")));
    },
  };
}

async function listen(server: net.Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as net.AddressInfo).port}`;
}

function post(url: string) {
  const request = http.request(url, { method: "POST", agent: false }).end();
  const status = once(request, "response").then(([response]) => response.resume().statusCode, () => null);
  return { request, status };
}
