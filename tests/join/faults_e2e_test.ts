// Cuts and delays between members that were started by hand, and which requests for them are refused.

import assert from "node:assert/strict";
import http from "node:http";
import { FAULT_PORT_PATH, FAULTS_PATH } from "#core/etcd/link_faults.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { etcdctl } from "../support/etcdctl.ts";
import { type Bench, toolTest, withBench } from "../support/tools.ts";
import { FIRST, Laptop, PORT } from "./laptop.ts";
import { privateCases } from "./private_cases.ts";
import { put, Terminal, threeMembers } from "./terminal.ts";

async function run(bench: Bench, words: string): Promise<string> {
  const { code, text } = await new Terminal(bench, `flotilla cluster run ${words}`).ended;
  assert.equal(code, 0, text);
  return text;
}

await privateCases(import.meta, {
  async "a delay slows writes, a cut spares the other links, and a restart ends both"(bench) {
    const [first] = await threeMembers(bench);

    await run(bench, "cut default infra3");
    await run(bench, "delay default infra2 200ms");

    await first.says(/delays messages to and from infra2 by 200 ms/);
    const tookMs = await eventually("a write", async () => {
      const startMs = performance.now();
      return await put(2379, "slow") ? performance.now() - startMs : null;
    });
    assert(tookMs >= 400, `a round trip took ${tookMs} ms`);
    await first.signal("SIGINT");
    await new Terminal(bench, "flotilla member").serving();
    assert.doesNotMatch(await run(bench, "status"), /cut off| ms /);
    const refused = await new Terminal(bench, "flotilla cluster run fail infra2").ended;
    assert.match(refused.text, /"fail" needs a cluster from .* cluster start/);
  },
});

/** fetch would not send these headers as they are. */
async function statusOf(headers: Record<string, string>, body?: object): Promise<number | undefined> {
  const told = await fetch(`http://${FIRST}${FAULT_PORT_PATH}`);
  if (!told.ok) return told.status;
  const options = {
    host: "127.0.0.1",
    port: (await told.json()).port,
    path: FAULTS_PATH,
    method: body ? "POST" : "GET",
    headers,
    agent: false,
  };
  return new Promise((resolve, reject) =>
    http.request(options, (response) => resolve(response.resume().statusCode)).on("error", reject)
      .end(body && JSON.stringify(body))
  );
}

toolTest(
  ["etcdctl"],
  "no page or proxy injects a fault, bad faults are refused, and authentication ends the others",
  () =>
    withBench(async (bench) => {
      const laptop = new Laptop(bench), none = { cuts: [], delays: [] };
      const first = await laptop.first();
      await laptop.join();
      const [from, to] = (await laptop.admin.list()).map(({ id }) => id);
      const delay = (delayMs: unknown) => ({ cuts: [], delays: [{ from, to, delayMs }] });

      for (
        const headers of [
          { origin: "http://example.com" },
          { origin: `http://127.0.0.1:${PORT}` },
          { "sec-fetch-site": "cross-site" },
          { host: "rebound.example.com" },
          { "x-forwarded-for": "192.0.2.1" },
        ]
      ) {
        assert.deepEqual(
          [await statusOf(headers), await statusOf(headers, delay(1))],
          [403, 403],
          JSON.stringify(headers),
        );
      }
      for (
        const body of [
          {},
          delay(10_001),
          delay("1"),
          { ...none, cuts: [{ from, to: "1" }] },
          { ...none, cuts: [null] },
        ]
      ) {
        assert.equal(await statusOf({}, body), 400, JSON.stringify(body));
      }
      assert.doesNotMatch(first.output, /Injected fault/);
      assert.equal(await statusOf({}, delay(1)), 200);
      await first.printed(/Injected fault/);

      await etcdctl(FIRST, "user", "add", "root:secret");
      await etcdctl(FIRST, "auth", "enable");

      await first.printed(/The injected faults are over/);
      assert.equal(await statusOf({}, delay(1)), 403);
    }),
);
