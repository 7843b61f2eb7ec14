// The commands of docs/moving.md, as a shell runs them: a cluster of real etcd becomes one of Flotilla and an
// etcd again, under writes, and loses none of them. With etcd's own timers, and the five seconds that it
// waits before each change:
//
//   deno test -A tests/tcp/against_etcd/moving_e2e_test.ts -- --as-typed
//
// With `-- --rounds 20` each release moves that often, with so many writes before that new members need a
// snapshot.

import assert from "node:assert/strict";
import { releaseTests } from "../../support/etcd_releases.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";
import { assertNoWritesLost, putMany, Writers } from "../write_load.ts";
import { BLOCKS, FAST_SETTINGS, pagePorts, runCommands } from "./moving_page.ts";

/** The limit that the page states. A tighter one would measure how busy the machine is. */
const PAUSE_MS_MAX = 8_000;
const ROUND_COUNT = Deno.args.includes("--rounds") ? Number(Deno.args[Deno.args.indexOf("--rounds") + 1]) : 1;

releaseTests(
  "a cluster moves from etcd RELEASE to Flotilla and back as the manual says",
  async ({ program, ourFlags }) => {
    for (let round = 0; round < ROUND_COUNT; round++) {
      await withBench(async (bench) => {
        const pairs = pagePorts(), portPairs = pairs.slice(0, 3);
        const cluster = portPairs.map(([, peer], i) => `infra${i + 1}=http://127.0.0.1:${peer}`).join(",");
        const members = portPairs.map((ports, i) =>
          bench.run(program, [
            ...baseMemberFlags(bench, `infra${i + 1}`, ports, "--initial-cluster", cluster),
            ...FAST_SETTINGS,
          ])
        );
        await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
        const endpoints = pairs.map(([client]) => `127.0.0.1:${client}`);
        if (ROUND_COUNT > 1) await putMany(endpoints[0]!, 7_000);
        const writers = new Writers({ endpoints }, 100);
        writers.start();

        await runCommands(bench, BLOCKS.functions + BLOCKS.toFlotilla + BLOCKS.toEtcd, {
          pairs,
          program,
          ourFlags,
        });
        await writers.stop();

        const last = endpoints.slice(0, 3);
        const list = await etcdctl(last[0]!, "member", "list");
        assert.deepEqual([...list.matchAll(/started, (\w+)/g)].map(([, name]) => name).sort(), [
          "etcd1",
          "etcd2",
          "etcd3",
        ]);
        await assertNoWritesLost({ endpoints: last }, writers.acknowledged);
        assert(writers.acknowledged.size > 200, `only ${writers.acknowledged.size} writes`);
        assert(writers.longestPauseMs < PAUSE_MS_MAX, `no write for ${writers.longestPauseMs} ms`);
        console.log(
          `${writers.acknowledged.size} writes, none lost; longest pause ${
            writers.longestPauseMs.toFixed(0)
          } ms`,
        );
      });
    }
  },
  // In the short form, moving_users_e2e_test.ts moves to and from 3.4.
  [...IS_LONG_FORM || ROUND_COUNT > 1 ? ["3.4"] : [], "3.5", "3.6", "3.7"],
);
