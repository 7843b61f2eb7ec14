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
import { freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, withBench } from "../../support/tools.ts";
import { assertNoWritesLost, putMany, Writers } from "../write_load.ts";

const PAGE = Deno.readTextFileSync(new URL("../../../docs/moving.md", import.meta.url));
/** Deno's cache stays where it is while the shell has a home of its own. */
const DENO_DIR = Deno.env.get("DENO_DIR") ?? `${Deno.env.get("HOME")}/.cache/deno`;
/** Short timers, and no wait before each change: the test is about the writes. */
const FAST_SETTINGS = Deno.args.includes("--as-typed") ? [] : [
  "--heartbeat-interval=50",
  "--election-timeout=500",
  "--strict-reconfig-check=false",
  "--snapshot-count=1000",
];
/** The limit that the page states. A tighter one would measure how busy the machine is. */
const PAUSE_MS_MAX = 8_000;
const ROUND_COUNT = Deno.args.includes("--rounds") ? Number(Deno.args[Deno.args.indexOf("--rounds") + 1]) : 1;

releaseTests(
  "a cluster moves from etcd RELEASE to Flotilla and back as the manual says",
  async ({ program, ourFlags }) => {
    for (let round = 0; round < ROUND_COUNT; round++) {
      await withBench(async (bench) => {
        const [functions, there, back] = [...PAGE.matchAll(/```sh\n([^]*?)```/g)].map(([, block]) => block!);
        const pairs = consecutivePorts(6), portPairs = pairs.slice(0, 3);
        const cluster = portPairs.map(([, peer], i) => `infra${i + 1}=http://127.0.0.1:${peer}`).join(",");
        const members = portPairs.map((ports, i) =>
          bench.run(program, [
            ...baseMemberFlags(bench, `infra${i + 1}`, ports, "--initial-cluster", cluster),
            ...FAST_SETTINGS,
          ])
        );
        await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
        // The page's ports are those of a machine where nothing else runs.
        const typed = [2379, 22379, 32379, 3379, 4379, 5379];
        const here = (text: string) =>
          text.replace(/\b(?:\d?2|[345])379\b/g, (port) => String(pairs[typed.indexOf(Number(port))]![0]))
            .replace(/ etcd$/gm, ["", program, ...FAST_SETTINGS].join(" "))
            .replace(/ bin\/etcd$/gm, ["$&", ...ourFlags, ...FAST_SETTINGS].join(" "));
        const endpoints = pairs.map(([client]) => `127.0.0.1:${client}`);
        if (ROUND_COUNT > 1) await putMany(endpoints[0]!, 7_000);
        const writers = new Writers({ endpoints }, 16);
        writers.start();

        // Members that the shell has started end with it.
        const script = `trap 'kill $(jobs -p)' EXIT\n${here(functions! + there! + back!)}echo moved\nread -r`;
        const shell = new MemberProcess("bash", ["-c", script], { HOME: bench.root, DENO_DIR }, {
          stdin: "piped",
        });
        bench.keep({ kill: () => shell.kill("SIGTERM") });
        // Each replacement has its own deadline. As typed, the six take about as long as one deadline.
        for (let count = 1; count <= typed.length; count++) {
          await shell.printed(new RegExp(`^(?:[^]*?removed from cluster){${count}}`));
        }
        await shell.printed(/^moved$/m);
        await writers.stop();

        const last = endpoints.slice(0, 3);
        const list = await etcdctl(last[0]!, "member", "list");
        assert.deepEqual([...list.matchAll(/started, (\w+)/g)].map(([, name]) => name).sort(), [
          "etcd1",
          "etcd2",
          "etcd3",
        ]);
        await assertNoWritesLost({ endpoints: last }, writers.acknowledged);
        assert(writers.acknowledged.size > 500, `only ${writers.acknowledged.size} writes`);
        assert(writers.longestPauseMs < PAUSE_MS_MAX, `no write for ${writers.longestPauseMs} ms`);
        console.log(
          `${writers.acknowledged.size} writes, none lost; longest pause ${
            writers.longestPauseMs.toFixed(0)
          } ms`,
        );
      });
    }
  },
);

/** Pairs of a port and the next one. */
function consecutivePorts(count: number): [number, number][] {
  const pairs: [number, number][] = [];
  while (pairs.length < count) {
    const [pair] = freePorts(1) as [[number, number]];
    if (pair[1] === pair[0] + 1) pairs.push(pair);
  }
  return pairs;
}
