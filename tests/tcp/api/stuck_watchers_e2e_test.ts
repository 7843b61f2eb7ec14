// Watchers that have stopped reading hold their own events, and no copies of the store.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import http from "node:http";
import { createInterface } from "node:readline";
import { Prng } from "#core/base/prng.ts";
import { LAG_BYTES_MAX } from "#core/member/kv/kept_history.ts";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";
import { LINUX, toolTest } from "../../support/tools.ts";

const KEY_COUNT = 8_000;
const VALUE = btoa("v".repeat(4_000));
const ROUND_COUNT = 40;
/** Replaced pages that the garbage collector has yet to free. */
const GARBAGE_BYTES_MAX = 96 << 20;

toolTest(
  [LINUX],
  "a stuck watcher stays within its memory through scattered writes and many compactions",
  () =>
    withCluster(freePorts(1), {}, async (cluster) => {
      const url = `http://${cluster.endpoint(0)}`, prng = new Prng(1);
      const ask = (path: string, body: object) =>
        askMember(url, `/v3/kv/${path}`, body, { timeoutMs: 120_000 });
      const write = (keys: number[]) =>
        ask("txn", { success: keys.map((key) => ({ request_put: { key: btoa(`k${key}`), value: VALUE } })) });
      const overwriteAndCompact = async () => {
        const { header } = await write(Array.from({ length: 100 }, (_, at) => 80 * at + prng.below(80)));
        await ask("compaction", { revision: header.revision, physical: true });
      };
      for (let from = 0; from < KEY_COUNT; from += 100) {
        await write(Array.from({ length: 100 }, (_, at) => from + at));
      }
      for (let round = 0; round < 5; round++) await overwriteAndCompact();
      const watch = { create_request: { key: btoa("k"), range_end: btoa("l"), prev_kv: true } };
      const request = http.request(`${url}/v3/watch`, { method: "POST", agent: false }).end(
        JSON.stringify(watch),
      );
      const [response] = await once(request, "response");
      await once(response, "readable");
      const beforeBytes = peakBytesOf(cluster.processes[0]!.pid);

      for (let round = 0; round < ROUND_COUNT; round++) await overwriteAndCompact();

      const grownBytes = peakBytesOf(cluster.processes[0]!.pid) - beforeBytes;
      let eventCount = 0;
      for await (const line of createInterface({ input: response })) {
        const { events = [], canceled } = JSON.parse(line).result;
        eventCount += events.filter(({ prev_kv }) => prev_kv?.value === VALUE).length;
        if (canceled || eventCount === 100 * ROUND_COUNT) break;
      }
      response.destroy();
      assert(grownBytes < LAG_BYTES_MAX + GARBAGE_BYTES_MAX, `the member grew by ${grownBytes >> 20} MiB`);
      assert.equal(eventCount, 100 * ROUND_COUNT);
    }),
);

function peakBytesOf(pid: number): number {
  return 1024 * Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))![1]);
}
