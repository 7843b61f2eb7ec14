// What the live view advises when a member refuses it, or does not answer a page that was loaded over HTTPS.

import assert from "node:assert/strict";
import { Gateway } from "#web/pages/attach/connection/gateway.ts";
import { attachEn } from "#web/pages/attach/en.ts";
import { attachZh } from "#web/pages/attach/zh.ts";
import { DEFAULT_PAGE_FLAGS, pagePolicy } from "#workers/deno/net/page_policy.ts";
import { admit } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { stubGlobals } from "../support/stub_globals.ts";

const HOSTED = "https://hosted.example";

/** In both languages. */
async function adviceFor(host: string, fetch: (url: string, init: RequestInit) => Promise<object>) {
  using _ = stubGlobals({ fetch, location: { protocol: "https:" } });
  const { why } = await new Gateway(`http://${host}`, new AbortController().signal).ask("/v3/kv/range", {});
  return [attachEn, attachZh].map((text) => text.silence(why, host, HOSTED));
}

/** A member with these flags. */
const member = (flags = {}) => async (url: string, { method }: RequestInit) => {
  const headers = { host: new URL(url).host, origin: HOSTED };
  const { status, reason } = admit(
    ROUTES.client,
    { method, url, headers },
    pagePolicy({ ...DEFAULT_PAGE_FLAGS, ...flags }, []),
  );
  return new Response(reason, { status });
};

Deno.test("a hosted live view names the flag that a member's refusal calls for", async () => {
  for (const advice of await adviceFor("192.168.1.5:2379", member())) {
    assert(advice.includes(`--cors 'local,${HOSTED}'`), advice);
  }
  for (const advice of await adviceFor("etcd.example.org:2379", member({ corsOrigins: [HOSTED] }))) {
    assert(advice.includes("--host-whitelist 'local,etcd.example.org'"), advice);
  }
});

Deno.test("it blames HTTPS only if nothing answers, and then as one possible cause", async () => {
  const blocked = () => Promise.reject(new TypeError("Failed to fetch"));
  const etcd = async (_: string, { mode }: RequestInit) =>
    mode === "no-cors" ? { type: "opaque" } : await blocked();

  for (const advice of await adviceFor("192.168.1.5:2379", etcd)) {
    assert(advice.includes(`--cors '${HOSTED}'`) && !/HTTPS|\*/.test(advice), advice);
  }
  assert.match((await adviceFor("192.168.1.5:2379", blocked))[0], /may be down.*HTTPS/);
});
