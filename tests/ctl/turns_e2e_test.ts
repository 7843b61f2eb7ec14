// `ctl lock` and `ctl elect` share their queues with the real etcdctl.

import assert from "node:assert/strict";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { type Bench, singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { CTL, run } from "./programs.ts";

async function startServer(bench: Bench, server: string) {
  const ports = freePorts(1)[0]!, flags = singleMemberFlags(bench, "solo", ports);
  const start = async () => {
    const process = server === "etcd" ? bench.run("etcd", flags) : bench.member(flags);
    await process.ready();
    return process;
  };
  const env = { ETCDCTL_ENDPOINTS: `127.0.0.1:${ports[0]}`, ETCDCTL_COMMAND_TIMEOUT: "60s" };
  const keys = async (name: string) =>
    (await run(["etcdctl"], ["get", "--prefix", "--keys-only", name], { env })).out.match(/\S+/g) ?? [];
  return {
    start,
    process: await start(),
    keys,
    queued: (name: string, count: number) =>
      eventually("the queue", async () => (await keys(name)).length === count || null),
    ours: (...words: string[]) => bench.run(CTL[0], [...CTL.slice(1), ...words], env),
    theirs: (...words: string[]) => bench.run("etcdctl", words, env),
  };
}

/** The short form gives each test one of the two servers. */
const serversFor = (short: string) => IS_LONG_FORM ? ["Flotilla", "etcd"] : [short];

for (const server of serversFor("Flotilla")) {
  toolTest(
    ["etcd", "etcdctl"],
    `a lock passes between ctl and etcdctl in their order, on ${server}`,
    () =>
      withBench(async (bench) => {
        const { ours, theirs, keys, queued } = await startServer(bench, server);
        const first = ours("lock", "--ttl=60", "job");
        await first.printed(/^job\/\w+\n\n$/);
        const second = theirs("lock", "--ttl=60", "job");
        await queued("job", 2);
        const impatient = ours("lock", "--ttl=60", "job"),
          third = ours("lock", "--ttl=60", "job", "--", "etcdctl", "get", "--prefix", "--keys-only", "job");
        await queued("job", 4);

        impatient.kill("SIGINT");
        assert.deepEqual(await impatient.ended, {
          code: 1,
          signal: null,
          output: "Error: context canceled\n",
        });
        assert.deepEqual([second.output, third.output], ["", ""]);
        first.kill("SIGTERM");
        await second.printed(/^job\//);
        assert.deepEqual([(await first.ended).code, third.output], [0, ""]);
        second.kill("SIGINT");

        assert.match(
          (await third.ended).output,
          /^job\/\w+\n\n$/,
          "it ran with only its own key in the queue",
        );
        assert.deepEqual(await keys("job"), []);
      }),
  );
}

for (const server of serversFor("etcd")) {
  toolTest(
    ["etcd", "etcdctl"],
    `ctl and etcdctl see the same leaders, across a restart of ${server}`,
    () =>
      withBench(async (bench) => {
        const { ours, theirs, queued, process, start } = await startServer(bench, server);
        const first = theirs("elect", "boss", "p1");
        await first.printed(/p1/);
        const listeners = [ours("elect", "-l", "boss"), theirs("elect", "-l", "boss")];
        for (const listener of listeners) await listener.printed(/p1\n/);
        const second = ours("elect", "boss", "p2");
        await queued("boss", 2);
        await process.kill();
        await start();

        assert.equal(second.output.includes("p2"), false);
        first.kill("SIGINT");
        for (const one of [second, ...listeners]) await one.printed(/p2\n/);
        for (const one of [second, ...listeners]) one.kill("SIGINT");

        const seen = await Promise.all(listeners.map(async ({ ended }) => {
          const { code, output } = await ended;
          return { code, leaders: output.match(/^boss\/\w+\np\d$/gm) };
        }));
        assert.deepEqual(seen[0], seen[1]);
        assert.deepEqual([seen[0].code, seen[0].leaders.length, (await second.ended).code], [0, 2, 0]);
      }),
  );
}

toolTest(
  ["etcdctl"],
  "a lock outlives its time to live, and its holder learns when it is lost",
  () =>
    withBench(async (bench) => {
      const { ours, theirs, process } = await startServer(bench, "Flotilla");
      const holder = ours("lock", "--ttl=10", "job");
      await holder.printed(/job\/\w+\n/);
      const lease = /job\/(\w+)/.exec(holder.output)![1];
      let lastSeconds = Infinity;
      await eventually("a renewal", async () => {
        const { output } = await theirs("lease", "timetolive", lease).ended, before = lastSeconds;
        lastSeconds = Number(/remaining\((\d+)s/.exec(output)![1]);
        return lastSeconds > before || null;
      });

      await process.kill();

      const { code, output } = await holder.ended;
      assert.equal(code, 1);
      assert.match(output, /Error: session expired\n$/);
    }),
);
