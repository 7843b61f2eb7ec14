// Who may use each route. The expectations are written out here, independently of the table.

import assert from "node:assert/strict";
import { GAME_ROUTES } from "#extras/game/tools/routes.js";
import { admit } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";

const TOKEN = "0123456789abcdef".repeat(2);
const TABLES = { ...ROUTES, ...GAME_ROUTES };
const CLOSED = { hosts: ["127.0.0.1"], origins: ["http://listed.example"] };

/** For each path, its methods. `!` refuses other sites' pages, and `@` a rebound name. */
const EXPECTED: Record<keyof typeof TABLES, Record<string, string>> = {
  client: {
    "/v3/kv/put": "POST!@ OPTIONS@",
    "/v2/keys/a": "GET@ HEAD@ PUT!@ DELETE!@ OPTIONS@",
    "/v2/members/1": "GET@ POST!@ PUT!@ DELETE!@ OPTIONS@",
    "/v2/auth/enable": "GET@ PUT!@ DELETE!@ OPTIONS@",
    ...Object.fromEntries(
      ["/v2/machines", "/readyz", "/metrics", "/debug/vars", "/version"].map((
        path,
      ) => [path, "GET@ HEAD@ OPTIONS@"]),
    ),
    "/flotilla/trace": "GET@ OPTIONS@",
    "/flotilla/faults": "GET!@ POST!@ OPTIONS@",
  },
  metrics: { "/health": "GET HEAD", "/metrics": "GET HEAD", "/v3/kv/put": "" },
  peer: {
    ...Object.fromEntries(
      [
        "/version",
        "/members",
        "/members/hashkv",
        "/downgrade/enabled",
        "/raft/probing",
        "/raft/stream/message/1",
      ]
        .map((path) => [path, "GET!@"]),
    ),
    ...Object.fromEntries(
      ["/leases", "/leases/internal", "/members/promote/1", "/raft", "/raft/snapshot"].map((
        path,
      ) => [path, "POST!@"]),
    ),
  },
  proxy: { "/v2/config/local/proxy": "GET HEAD POST PUT DELETE OPTIONS" },
  grpcProxy: { "/proxy/health": "GET HEAD", "/metrics": "GET HEAD", "/v3/kv/put": "" },
  discovery: {
    "/new": "GET! POST! PUT!",
    "/health": "GET HEAD",
    [`/${TOKEN}/_config/size`]: "GET PUT DELETE",
  },
  site: { "/index.html": "GET@ HEAD@" },
  liveView: { [`/${TOKEN}`]: "GET@", [`/${TOKEN}/cluster`]: "GET!@ POST!@" },
  projector: { "/relay/events": "POST!@", "/relay/screens": "POST!@" },
  phones: { "/phone.js": "GET@", "/join": "POST!@", "/index.html": "" },
};

for (const [listener, table] of Object.entries(TABLES)) {
  Deno.test(`the routes of the ${listener} listener take only their methods, hosts and origins`, () => {
    const expected = EXPECTED[listener];
    const seen = Object.keys(expected).map((url) => {
      const takes = (method: string, more = {}) =>
        admit(table, { method, url, headers: { host: "127.0.0.1:1", ...more } }, CLOSED).name !== null;
      const methods = ["GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "PATCH"].filter((method) =>
        takes(method)
      );
      const marks = (method: string) =>
        (takes(method, { origin: "http://other.example" }) ? "" : "!") +
        (takes(method, { host: "rebound.example:1" }) ? "" : "@");
      return [url, methods.map((method) => method + marks(method)).join(" ")];
    });

    assert.deepEqual(Object.fromEntries(seen), expected);
    const isTried = ({ path }) => Object.keys(expected).some((url) => path === url || path.test?.(url));
    assert.deepEqual(table.filter((route) => !isTried(route)), [], "add these routes to EXPECTED");
  });
}

Deno.test("a route that is not for web pages also refuses an image or a link on another site", () => {
  const from = (site: string) =>
    admit(ROUTES.discovery, { url: "/new", headers: { "sec-fetch-site": site } }).name;

  assert.deepEqual(["none", "cross-site", "same-site"].map(from), ["new", null, null]);
});

Deno.test("no spelling of a dot segment leaves a discovery token", () => {
  for (const rest of ["..", "a/../..", "%2e%2e", ".%2E/x", "a%2f..%2f..", "./a", "..%0a/..", "a//../.."]) {
    assert.equal(admit(ROUTES.discovery, { url: `/${TOKEN}/${rest}`, headers: {} }).name, null, rest);
  }
  assert.equal(
    admit(ROUTES.discovery, { url: `/${TOKEN}/%252e%252e?a=%2f`, headers: {} }).path,
    `/${TOKEN}/%2e%2e`,
  );
});
