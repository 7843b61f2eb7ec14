// --auth-token=jwt: a token is signed. It stays valid after its member restarts, expires with its time and
// with any change of users or roles, and is rejected if another key signed it.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { Authority } from "./certificates.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import {
  type Bench,
  SHORT_TIMER_FLAGS,
  singleMemberFlags,
  toolTest,
  withBench,
} from "../../support/tools.ts";

toolTest(["etcdctl", "openssl"], "a JWT identifies its user, survives a restart, and expires", async () => {
  await withBench(async (bench) => {
    const authority = await Authority.create(bench.root, "ca");
    const { cert, key } = await authority.sign("tokens");
    const [ports] = freePorts(1) as [[number, number]];
    const endpoint = `http://127.0.0.1:${ports[0]}`;
    const start = (ttl: string) =>
      startAlone(bench, ports, `jwt,pub-key=${cert},priv-key=${key},sign-method=ES256,ttl=${ttl}`);
    let member = await start("10m").ready();
    await etcdctl(endpoint, "user", "add", "root:pw");
    await etcdctl(endpoint, "user", "grant-role", "root", "root");
    await etcdctl(endpoint, "auth", "enable");
    assert.equal(await etcdctl(endpoint, "--user", "root:pw", "put", "a", "b"), "OK\n");

    const token = await logIn(endpoint);
    const [head, claims, signature] = token.split(".") as [string, string, string];
    assert.deepEqual(decodeJwtPart(head), { alg: "ES256", typ: "JWT" });
    const { username, revision, exp } = decodeJwtPart(claims) as {
      username: string;
      revision: number;
      exp: number;
    };
    assert.equal(username, "root");
    assert(Math.abs(exp - Date.now() / 1000 - 600) < 30, `${exp}`);
    assert.equal((await get(endpoint, token)).count, "1");

    // A simple token would be unknown after the restart; a signed one stays valid.
    await member.kill();
    member = await start("3s").ready();
    await eventually(
      "a range after the restart",
      async () => (await get(endpoint, token)).count === "1" || null,
    );

    const forged = encodeJwtPart({ username, revision: revision + 1, exp });
    const unsigned = encodeJwtPart({ alg: "none", typ: "JWT" });
    for (
      const bad of [`${head}.${forged}.${signature}`, `${unsigned}.${claims}.`, `${head}.${claims}`, "x.1"]
    ) {
      assert.equal((await get(endpoint, bad)).message, "etcdserver: invalid auth token", bad);
    }

    const short = await logIn(endpoint);
    assert.equal((await get(endpoint, short)).count, "1");
    await eventually("the token to expire", async () => {
      return (await get(endpoint, short)).message === "etcdserver: invalid auth token" || null;
    });

    // A token signed before a change of users or roles is no longer valid.
    await etcdctl(endpoint, "--user", "root:pw", "role", "add", "reader");
    assert.match((await get(endpoint, token)).message!, /revision of auth store is old/);
  });
});

toolTest(
  ["etcdctl", "openssl"],
  "missing or mismatched JWT keys are rejected, and a public key alone cannot sign",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca");
      const one = await authority.sign("one"), other = await authority.sign("other");
      const [ports] = freePorts(1) as [[number, number]];
      const refusal = async (options: string) => {
        const member = startAlone(bench, ports, `jwt,${options}`);
        await member.printed(/^error: .*\n/m);
        const { code, output } = await member.ended;
        assert.equal(code, 1, output);
        return output;
      };
      assert.match(
        await refusal(`sign-method=ES256,priv-key=${bench.root}/none`),
        /cannot read .*none \(--auth-token\)/,
      );
      assert.match(
        await refusal(`sign-method=ES256,priv-key=${one.key},pub-key=${other.cert}`),
        /cannot be used for ES256: invalid signature/,
      );
      assert.match(await refusal(`sign-method=RS256,priv-key=${one.key}`), /cannot be used for RS256/);

      await startAlone(bench, ports, `jwt,sign-method=ES256,pub-key=${one.cert}`).ready();
      const endpoint = `http://127.0.0.1:${ports[0]}`;
      await etcdctl(endpoint, "user", "add", "root:pw");
      await etcdctl(endpoint, "user", "grant-role", "root", "root");
      await etcdctl(endpoint, "auth", "enable");
      const { message } = await post(endpoint, "auth/authenticate", { name: "root", password: "pw" });
      assert.equal(message, "auth: token signing attempted with verify-only key");
    });
  },
);

interface Answer {
  readonly count?: string;
  readonly token?: string;
  readonly message?: string;
}

function startAlone(bench: Bench, ports: readonly [number, number], authToken: string) {
  return bench.member([
    ...singleMemberFlags(bench, "solo", ports),
    ...SHORT_TIMER_FLAGS,
    "--auth-token",
    authToken,
  ]);
}

async function logIn(endpoint: string): Promise<string> {
  const { token, message } = await post(endpoint, "auth/authenticate", { name: "root", password: "pw" });
  assert(token !== undefined, message);
  return token;
}

function get(endpoint: string, token: string): Promise<Answer> {
  return post(endpoint, "kv/range", { key: "YQ==" }, token);
}

async function post(endpoint: string, path: string, body: unknown, token?: string): Promise<Answer> {
  const headers: HeadersInit = token === undefined ? {} : { Authorization: token };
  const answer = await fetch(`${endpoint}/v3/${path}`, {
    method: "POST",
    body: JSON.stringify(body),
    headers,
  });
  return await answer.json();
}

function decodeJwtPart(part: string): unknown {
  return JSON.parse(Buffer.from(part, "base64url").toString());
}

function encodeJwtPart(part: unknown): string {
  return Buffer.from(JSON.stringify(part)).toString("base64url");
}
