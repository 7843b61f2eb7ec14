// Only the page opened from the URL that `cluster start` prints may control the processes.

import assert from "node:assert/strict";
import { request } from "node:http";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";

const PAGE = "http://127.0.0.1:5380";
const CRASH = [{ kind: "crash", member: "infra1" }];

/** Unlike fetch, this can set Host. */
function statusOf(url: string, headers: Record<string, string>, body?: unknown): Promise<number> {
  return new Promise((resolve, reject) => {
    request(url, { method: body ? "POST" : "GET", headers, agent: false }, (response) => {
      response.resume().on("end", () => resolve(response.statusCode!));
    }).on("error", reject).end(body ? JSON.stringify(body) : undefined);
  });
}

async function withControl(run: (url: string, done: unknown[]) => Promise<void>): Promise<void> {
  const done: unknown[] = [];
  const cluster = {
    status: { members: [{ name: "infra1" }], unmanaged: [] },
    act: async (actions) => void done.push(...actions),
  };
  const control = new PageControl(cluster, async () => ({ url: `${PAGE}/`, close: () => {} }));
  try {
    assert.equal(await statusOf(control.url, {}), 303);
    await run(control.url, done);
  } finally {
    await control.close();
  }
}

Deno.test("a foreign origin, a foreign host name, and a missing or wrong token are refused", () =>
  withControl(async (url, done) => {
    const { origin, port } = new URL(url);
    const refused = {
      "a foreign origin": [`${url}/cluster`, { origin: "https://example.com" }],
      "another port of loopback": [`${url}/cluster`, { origin: "http://127.0.0.1:5381" }],
      "a sandboxed frame": [`${url}/cluster`, { origin: "null" }],
      "no origin": [`${url}/cluster`, {}],
      "a foreign host name": [`${url}/cluster`, { origin: PAGE, host: `example.com:${port}` }],
      "no token": [`${origin}/cluster`, { origin: PAGE }],
      "a wrong token": [`${origin}/${"0".repeat(32)}/cluster`, { origin: PAGE }],
    } as const;

    for (const [what, [to, headers]] of Object.entries(refused)) {
      assert.equal(await statusOf(to, headers, CRASH), 403, what);
    }
    assert.equal(await statusOf(origin, {}), 403, "the redirect has the token");

    assert.deepEqual(done, []);
    assert.equal(await statusOf(`${url}/cluster`, { origin: PAGE }, CRASH), 200);
    assert.deepEqual(done, CRASH);
  }));

Deno.test("the page can ask only for known actions on known members", () =>
  withControl(async (url, done) => {
    const invalid = [
      { kind: "crash", member: "infra1" },
      [null],
      [{ kind: "force", member: "infra1" }],
      [{ kind: "wipe", member: ".." }],
      [{ kind: "wipe" }],
      [{ kind: "constructor" }],
      [{ kind: "add", learner: false, site: "a b/c" }],
      { commands: CRASH, login: "root" },
      [{ kind: "restart", member: "sh" }],
      [{ kind: "restart", member: "infra1", command: "sh" }],
      [{ kind: "restart", member: "infra1", constructor: "sh" }],
      { commands: CRASH, more: 1 },
      [{ kind: "slowNetwork", member: "infra1", delayMs: 1e9 }],
      new Array(1_000).fill(CRASH[0]),
    ];

    for (const body of invalid) assert.equal(await statusOf(`${url}/cluster`, { origin: PAGE }, body), 400);

    assert.deepEqual(done, []);
  }));
