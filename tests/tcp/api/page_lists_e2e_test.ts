// --cors and --host-whitelist at a member: items as people type them, mistakes, and refused preflights.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

const PAGE = "https://pages.example";

async function ask(port, method, headers) {
  const request = http.request({
    port,
    host: "127.0.0.1",
    method,
    path: "/v3/maintenance/status",
    headers,
    agent: false,
  });
  const [response] = await once(request.end(), "response");
  return { status: response.statusCode, text: (await response.toArray()).join("") };
}

Deno.test("a page is admitted however its address was typed, and a refused preflight gets advice and a log line", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1);
    const lists = ["--cors=HTTPS://Pages.Example:443/", "--host-whitelist=127.0.0.1,Etcd.Example:80"];
    const member = await bench.member([...singleMemberFlags(bench, "solo", ports), ...lists]).ready();

    for (const method of ["OPTIONS", "POST"]) {
      assert.equal((await ask(ports[0], method, { origin: PAGE, host: "ETCD.example" })).status, 200);
    }
    const other = { origin: "https://other.example" }, refused = await ask(ports[0], "OPTIONS", other);

    assert.deepEqual(refused, await ask(ports[0], "POST", other));
    assert.match(refused.text, /restart with --cors https:\/\/other.example/);
    await member.printed(
      /refused a preflight: the origin https:\/\/other.example is not admitted: restart with/,
    );
  }));

Deno.test("an item that can never match refuses a new start, but a remembered one only warns", () =>
  withBench(async (bench) => {
    const port = freePortRange(2), dataDir = `${bench.root}/m.etcd`;
    const flags = ["--host", `127.0.0.1:${port}`, `--data-dir=${dataDir}`];
    const mistake = `local,${PAGE}/tool/`,
      advice = /can never match: .*type --cors local,https:\/\/pages.example/;

    for (const [args, env] of [[[`--cors=${mistake}`], {}], [[], { ETCD_CORS: mistake }]]) {
      const { code, output } = await bench.member([...flags, ...args], env).ended;
      assert.match(output, advice);
      assert.equal(code, 2);
    }
    assert.deepEqual([...Deno.readDirSync(bench.root)], []);

    // As 0.12.0 left it.
    await (await bench.member([...flags, "--cors=local"]).ready()).kill();
    const path = `${dataDir}/member/start.json`;
    Deno.writeTextFileSync(
      path,
      Deno.readTextFileSync(path).replace('"cors": "local"', `"cors": "${mistake}"`),
    );
    for (const args of [[], [`--cors=${mistake}`]]) {
      const member = await bench.member([...flags, ...args]).ready();
      assert.match(member.output, advice);
      assert.equal((await ask(port, "POST", { origin: PAGE })).status, 403);
      await member.kill();
    }
  }));
