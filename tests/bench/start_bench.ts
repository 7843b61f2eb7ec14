/// <reference lib="dom" />
// The waits after the README's commands: from `deno task play` to running members, in a browser that is
// already open, and from there to the lessons; from `deno task cluster start` to the first put; and a `ctl get`.
//
//   deno task bench start [--with-clone DIR] [--with-etcd [PATH]]

import { chromium } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#workers/command/project.js";
import { CLONE, inTurns, print } from "#workers/tools/bench/comparison.ts";
import { ETCD_PROGRAM, etcdName } from "#workers/tools/bench/peer_etcd.ts";
import { freePorts, MemberProcess, withClient } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { CHROMIUM_FLAGS, TEST_BROWSER } from "../support/chromium.ts";
import { has, singleMemberFlags, withBench } from "../support/tools.ts";

const ROUND_COUNT = 7;
const RETRY_MS = 10;
const PATIENCE_MS = 60_000;

const clones = [{ name: "flotilla", root: pathOf("") }, ...CLONE ? [CLONE] : []];

/** Runs a clone's task in an empty folder. */
async function withTask<T>(root: string, words: readonly string[], use: (task: MemberProcess) => Promise<T>) {
  const folder = Deno.makeTempDirSync({ prefix: "flotilla-bench-" });
  const args = ["task", "--quiet", "--config", `${root}/deno.json`, ...words];
  const task = new MemberProcess(Deno.execPath(), args, { NO_COLOR: "1", INIT_CWD: folder });
  try {
    return await use(task);
  } finally {
    await task.kill("SIGTERM");
    Deno.removeSync(folder, { recursive: true });
  }
}

async function play(root: string): Promise<number[]> {
  const page = await browser.newPage(), startedMs = performance.now();
  return await withTask(root, ["play"], async (task) => {
    const address = /Local:\s+(http:\S+)/;
    await task.printed(address);
    const printedMs = performance.now() - startedMs;
    await page.goto(address.exec(task.output)![1]!);
    // A locator would look only twice a second.
    await page.waitForFunction(() => document.querySelector('[data-role="follower"]') !== null);
    const runningMs = performance.now();
    await page.evaluate(() => location.hash = "#/learn");
    await page.waitForFunction(() => document.querySelector('nav a[href="#/learn"][aria-current]') !== null);
    return [runningMs - startedMs, printedMs, performance.now() - runningMs];
  }).finally(() => page.close());
}

function clusterStart(root: string, flags: readonly string[]): Promise<number[]> {
  const port = freePortRange(9), startedMs = performance.now();
  return withTask(
    root,
    ["cluster", "start", "-p", "0", "--first-port", `${port}`, ...flags],
    async (task) => {
      const put = () =>
        withClient(`127.0.0.1:${port}`, (client) => client.call(KV.method.put, { key: utf8("hello") }))
          .then(() => true, () => false);
      while (!await put()) {
        if (performance.now() - startedMs > PATIENCE_MS) throw new Error(`no put succeeded:\n${task.output}`);
        await new Promise((resume) => setTimeout(resume, RETRY_MS));
      }
      return [performance.now() - startedMs];
    },
  );
}

const browser = await chromium.launch({ executablePath: TEST_BROWSER!, args: [...CHROMIUM_FLAGS] });
// The first start after a change fills caches.
for (const { root } of clones) await play(root), await clusterStart(root, []);

const visits = await inTurns(clones, ROUND_COUNT, ({ root }) => play(root));
await browser.close();
const VISIT_ROWS = ["ms from play to running members", "  to its address", "ms to open Lessons"];
print(visits(VISIT_ROWS.map((what) => ({ what }))), clones);

const starters = [
  ...clones.map((clone) => ({ ...clone, flags: [] })),
  ...Deno.args.includes("--with-etcd")
    ? [{ ...clones[0]!, name: etcdName(), flags: ["--etcd", ETCD_PROGRAM] }]
    : [],
];
const starts = await inTurns(starters, ROUND_COUNT, ({ root, flags }) => clusterStart(root, flags));
print(starts([{ what: "ms from cluster start to the first put" }]), starters);

await withBench(async (bench) => {
  const ports = freePorts(1)[0]!, get = ["--endpoints", `127.0.0.1:${ports[0]}`, "get", "a"];
  const empty = `${bench.root}/empty.js`;
  Deno.writeTextFileSync(empty, "");
  await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
  const clients = [
    ...clones.map(({ name, root }) => ({ name, command: [`${root}/flotilla`, "ctl", ...get] })),
    ...has("etcdctl") ? [{ name: "etcdctl", command: ["etcdctl", ...get] }] : [],
    { name: "empty Node", command: ["node", empty] },
    { name: "empty Deno", command: [Deno.execPath(), "run", "--no-config", empty] },
  ];
  const time = async ({ command: [program, ...args] }: typeof clients[number]) => {
    const startedMs = performance.now(), { success } = await new Deno.Command(program!, { args }).output();
    if (!success) throw new Error(`${program} failed`);
    return [performance.now() - startedMs];
  };
  for (const client of clients) await time(client);
  print((await inTurns(clients, 2 * ROUND_COUNT + 1, time))([{ what: "ms for ctl get" }]), clients);
});
Deno.exit(0);
