// Who may use each route. The expectations are written out here, independently of the table.

import assert from "node:assert/strict";
import { GAME_ROUTES } from "#extras/game/tools/routes.js";
import { admit } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { DEFAULT_PAGE_FLAGS, pagePolicy } from "#workers/deno/net/page_policy.ts";
import { EXPECTED, TOKEN } from "./expected_routes.ts";

const TABLES = { ...ROUTES, ...GAME_ROUTES };
const CLOSED = { hosts: ["127.0.0.1"], origins: ["http://listed.example"] };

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

/** "ok", or the reason of the refusal. */
function outcomeOf(request: string, headers: Record<string, string>, flags = {}): string {
  const [method, url] = request.split(" ");
  const policy = pagePolicy({ ...DEFAULT_PAGE_FLAGS, ...flags }, ["http://Own.example.org:2379"]);
  return admit(ROUTES.client, { method, url, headers: { host: "127.0.0.1:2379", ...headers } }, policy)
    .reason ?? "ok";
}

Deno.test("by default, only the pages on loopback and the listener's own are admitted", () => {
  const isAdmitted = (origin: string) => outcomeOf("POST /v3/kv/put", { origin }) === "ok";
  const local = [
    "http://localhost",
    "https://localhost:1",
    "http://a.localhost:3000",
    "http://127.0.0.2:8",
    "http://[::1]:8",
  ];
  const others = [
    "null",
    "http://localhost.example",
    "http://127.0.0.1.example",
    "http://192.168.1.5:8",
    "http://laptop",
    "file://",
  ];

  assert.deepEqual([...local, ...others].filter(isAdmitted), local);
});

Deno.test("by default, a program may write and monitor under any name, and read under a private or advertised one", () => {
  const admitted = (request: string) =>
    [
      "etcd:2379",
      "etcd.default.svc",
      "a.cluster.local.",
      "own.example.ORG:80",
      "[fe80::1]:1",
      "other.example.org",
    ]
      .filter((host) => outcomeOf(request, { host }) === "ok").length;

  assert.deepEqual(["POST /v3/kv/put", "PUT /v2/keys/a", "GET /health", "GET /v2/keys/a"].map(admitted), [
    6,
    6,
    6,
    5,
  ]);
});

Deno.test("a given list replaces the default, and an empty --cors admits no page", () => {
  const page = { origin: "http://localhost:3000" };

  for (const corsOrigins of [[], ["http://listed.example"]]) {
    assert.notEqual(outcomeOf("POST /v3/kv/put", page, { corsOrigins }), "ok");
    assert.equal(outcomeOf("POST /v3/kv/put", {}, { corsOrigins }), "ok");
  }
  assert.notEqual(outcomeOf("POST /v3/kv/put", { host: "etcd" }, { hostWhitelist: ["127.0.0.1"] }), "ok");
  assert.equal(outcomeOf("GET /v2/keys/a", { host: "any.example" }, { hostWhitelist: [] }), "ok");
});

Deno.test("a refusal names a flag that admits the page, and neither a wildcard nor what the flag lists now", () => {
  for (const list of [["local"], [], ["secret.example"], ["local", "secret.example"]]) {
    const cases = [
      ["corsOrigins", { origin: "https://hosted.example:8443" }],
      ["corsOrigins", { origin: "http://[fd00::1]" }],
      ...(list.length > 0 ? [["hostWhitelist", { host: "gui.example", origin: "http://gui.example" }]] : []),
    ];
    for (const [flag, headers] of cases) {
      const reason = outcomeOf("POST /v3/kv/put", headers, { [flag]: list });
      const [, value] = /--(?:cors|host-whitelist) '?([^\s']+[^\s',])/.exec(reason)!;

      assert.doesNotMatch(reason, /\*|secret/);
      assert.equal(outcomeOf("POST /v3/kv/put", headers, { [flag]: value.split(",") }), "ok", reason);
    }
  }
  for (const origin of ["null", "http://a;rm"]) {
    assert.doesNotMatch(outcomeOf("POST /v3/kv/put", { origin }), /restart/);
  }
});
