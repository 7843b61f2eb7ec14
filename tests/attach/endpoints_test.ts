// Which addresses the live view connects to, and how it logs in.

import assert from "node:assert/strict";
import {
  hostOf,
  isMixedContent,
  isNamedHost,
  readEndpoint,
  readEndpoints,
} from "#web/pages/attach/connection/endpoints.ts";
import type { Json, RequestResult } from "#web/pages/attach/connection/answer.ts";
import { TokenSource } from "#web/pages/attach/connection/login.ts";

Deno.test("endpoints are client URLs, and nothing else is accepted as one", () => {
  assert.deepEqual(readEndpoints(" 127.0.0.1:2379,http://10.0.1.10:2379/ \n[::1]:2379 127.0.0.1:2379"), [
    "http://127.0.0.1:2379",
    "http://10.0.1.10:2379",
    "http://[::1]:2379",
  ]);
  assert.equal(readEndpoint("https://etcd.example:2379"), "https://etcd.example:2379");
  const refused: [string, string][] = [
    ["", "none"],
    [" , ", "none"],
    ["javascript://alert(1)", "scheme"],
    ["file:///etc/passwd", "scheme"],
    ["ftp://10.0.1.10", "scheme"],
    ["http://root:secret@10.0.1.10:2379", "secret"],
    ["10.0.1.10:2379/v3/kv/put", "path"],
    ["10.0.1.10:2379?x=1", "path"],
    ["10.0.1.10:99999", "notUrl"],
    ["http://", "notUrl"],
    [Array.from({ length: 10 }, (_, i) => `10.0.0.${i}:2379`).join(), "tooMany"],
  ];
  for (const [text, kind] of refused) {
    const read = readEndpoints(text);
    assert.ok("kind" in read && read.kind === kind, `${text}: ${JSON.stringify(read)}`);
  }
  const secret = readEndpoints("http://root:secret@10.0.1.10:2379");
  assert.doesNotMatch(JSON.stringify(secret), /secret@|root/, "the error does not echo the credentials");
});

Deno.test("an address that the cluster lists is used only for named machines, and an https page does not request http", () => {
  const named = ["http://127.0.0.1:2379", "http://10.0.1.10:2379"];
  assert.equal(isNamedHost("http://localhost:22379", named), true, "one machine has many names");
  assert.equal(isNamedHost("http://10.0.1.10:22379", named), true);
  assert.equal(isNamedHost("http://10.0.1.11:2379", named), false);
  assert.equal(isNamedHost("http://127.evil.example:2379", named), false);
  assert.equal(isMixedContent("http://10.0.1.10:2379", "https:"), true);
  assert.equal(isMixedContent("http://127.0.0.1:2379", "https:"), false);
  assert.equal(isMixedContent("https://10.0.1.10:2379", "https:"), false);
  assert.equal(isMixedContent("http://10.0.1.10:2379", "http:"), false);
  assert.equal(hostOf("https://10.0.1.10:2379"), "10.0.1.10:2379");
});

Deno.test("a refused password is not sent again; after any other error a new token is requested", async () => {
  const answers: RequestResult<Json>[] = [
    { kind: "refused", message: "etcdserver: server stopped", status: 503 },
    { kind: "refused", message: "etcdserver: authentication is not enabled", status: 400 },
    { kind: "ok", value: { token: "t" } },
  ];
  const pass = new TokenSource({ name: "ann", password: "annpw" }, () => Promise.resolve(answers.shift()!));
  let hasUsers = false;
  const read = () =>
    pass.show<string>("/v3/kv/range", ({ authorization }) =>
      Promise.resolve(
        hasUsers && authorization !== "t"
          ? { kind: "refused", message: "etcdserver: user name is empty", status: 400 }
          : { kind: "ok", value: "read" },
      ));

  assert.equal((await read()).kind, "refused", "the member was stopping");
  assert.equal((await read()).kind, "ok", "authentication is off");
  hasUsers = true;
  assert.equal((await read()).kind, "ok", "logs in once authentication is on");

  const message = "etcdserver: authentication failed, invalid user ID or password";
  let askedCount = 0;
  const wrong = new TokenSource({ name: "ann", password: "bobpw" }, () => {
    askedCount += 1;
    return Promise.resolve({ kind: "refused", message, status: 400 });
  });
  for (let i = 0; i < 2; i++) {
    await wrong.show("/v3/kv/range", () => Promise.reject(new Error("asked without a token")));
  }
  assert.equal(askedCount, 1);
});
