// An HTTP relay judges hosts and origins by its own flags, and names the member to the member.

import assert from "node:assert/strict";
import http from "node:http";
import { text } from "node:stream/consumers";
import { EndpointPool } from "#workers/deno/client/endpoint_pool.ts";
import { DEFAULT_PAGE_FLAGS, pagePolicy } from "#workers/deno/net/page_policy.ts";
import { createHttpRelay } from "#workers/deno/proxy/http_relay.ts";

const HOSTED = "https://hosted.example", LOCAL_PAGE = "http://localhost:3000";

async function listen(server: http.Server): Promise<number> {
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return server.address().port;
}

Deno.test({
  name: "a relay before a member that is as open as etcd",
  sanitizeOps: false,
  sanitizeResources: false,
}, async () => {
  const member = http.createServer(({ headers: { host, origin } }, response) =>
    response.setHeader("Access-Control-Allow-Origin", "*").end(`${host} ${origin}`)
  );
  const own = `127.0.0.1:${await listen(member)}`;
  const relay = createHttpRelay({
    pool: new EndpointPool(0, [`http://${own}`]),
    timing: { dialTimeoutMs: 30_000, writeTimeoutMs: 0, readTimeoutMs: 0 },
    isReadonly: false,
    policy: pagePolicy({ ...DEFAULT_PAGE_FLAGS, corsOrigins: ["local", HOSTED] }, ["http://door.example:1"]),
    log: console,
    tls: {},
  });
  const port = await listen(relay);
  const get = (headers: object) =>
    new Promise((resolve) =>
      http.get({ host: "127.0.0.1", port, path: "/v2/keys/a", headers, agent: false }, async (response) => {
        const { statusCode, headers } = response, body = await text(response);
        resolve(statusCode === 200 ? [body, headers["access-control-allow-origin"]] : statusCode);
      })
    );

  try {
    assert.deepEqual(await get({ host: "door.example:1" }), [`${own} undefined`, undefined]);
    assert.deepEqual(await get({ origin: HOSTED }), [`${own} http://${own}`, HOSTED]);
    assert.deepEqual(
      await get({ origin: LOCAL_PAGE }),
      [`${own} ${LOCAL_PAGE}`, "*"],
      "the member's list decides",
    );
    assert.equal(await get({ origin: "http://other.example" }), 403);
    assert.equal(await get({ host: "moved.example" }), 421);
  } finally {
    relay.close();
    member.close();
  }
});
