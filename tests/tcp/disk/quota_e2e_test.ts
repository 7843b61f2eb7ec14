// A real member near its quota, with a history that takes many steps to compact.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { ApiClient } from "#workers/deno/client/api_client.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { type Bench, singleMemberFlags, withBench } from "../../support/tools.ts";

const QUOTA_BYTES = 8 * 2 ** 20;
const FILL = {
  success: Array.from({ length: 100 }, (_, at) => ({
    request: { case: "requestPut" as const, value: { key: utf8(`key${at}`), value: new Uint8Array(450) } },
  })),
};

async function start(bench: Bench, ports: readonly [number, number]) {
  const member = bench.member([
    ...singleMemberFlags(bench, "a", ports),
    `--quota-backend-bytes=${QUOTA_BYTES}`,
  ]);
  await member.ready();
  const client = new ApiClient([`http://127.0.0.1:${ports[0]}`], { timeoutMs: 60_000 });
  bench.keep({ kill: async () => client.close() });
  return { member, client, status: () => client.call(Maintenance.method.status, {}) };
}

Deno.test("a restart leaves a compacted database at its size, and able to take writes", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1), before = await start(bench, ports);
    for (let round = 0; round < 2; round++) {
      for (let i = 0; i < 80; i++) await before.client.call(KV.method.txn, FILL);
      await before.client.call(KV.method.compact, {
        revision: (await before.status()).header.revision,
        physical: true,
      });
    }
    const { dbSize } = await before.status();

    await before.member.kill("SIGTERM");
    const after = await start(bench, ports);
    await after.client.call(KV.method.put, { key: utf8("k") });

    assert(dbSize > QUOTA_BYTES / 2);
    assert.equal((await after.status()).dbSize, dbSize);
  }));

Deno.test("a member's advice for a full database frees it, through ctl and also after a restart", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1), { member, client, status } = await start(bench, ports);
    await assert.rejects(async () => {
      for (;;) await client.call(KV.method.txn, FILL);
    }, /database space exceeded/);
    await member.printed(/run compact and defrag, and then alarm disarm/);

    for (const words of [`compact ${(await status()).header.revision}`, "defrag", "alarm disarm"]) {
      const { code, output } = await bench.run("./flotilla", [
        "ctl",
        `--endpoints=127.0.0.1:${ports[0]}`,
        ...words.split(" "),
      ]).ended;
      assert.equal(code, 0, output);
    }
    await member.kill("SIGKILL");
    const after = await start(bench, ports);

    await after.client.call(KV.method.put, { key: utf8("large"), value: new Uint8Array(1_000_000) });
    assert((await after.status()).dbSize < QUOTA_BYTES / 4);
  }));
