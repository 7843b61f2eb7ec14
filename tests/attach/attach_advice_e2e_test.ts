/// <reference lib="dom" />
// The commands that the page shows for a damaged cluster of real etcd are pasted into a real shell.
// With `-- --etcd=PATH`, another release runs.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { outputOf } from "../support/newer_etcd.ts";
import { baseMemberFlags, type Bench, has, singleMemberFlags, withBench } from "../support/tools.ts";
import { browserTest } from "../support/browser.ts";
import { untilWhole } from "./attach_steps.ts";
import { install, reportSkipped } from "../support/skipped.ts";

const ETCD = Deno.args.find((arg) => arg.startsWith("--etcd="))?.slice("--etcd=".length) ?? "etcd";
const READY = /ready to serve client requests/;

/**
 * Starts three members from snapshots with the same revision. The third member's snapshot has a different
 * value.
 */
async function damagedCluster(bench: Bench): Promise<readonly string[]> {
  for (const value of ["10", "90"]) {
    const [ports] = freePorts(1) as [[number, number]];
    const alone = bench.run(ETCD, singleMemberFlags(bench, `alone${value}`, ports));
    await alone.printed(READY);
    await outputOf("etcdctl", `--endpoints=127.0.0.1:${ports[0]}`, "put", "discount", value);
    await outputOf(
      "etcdctl",
      `--endpoints=127.0.0.1:${ports[0]}`,
      "snapshot",
      "save",
      `${bench.root}/${value}.db`,
    );
    await alone.kill();
  }
  const ports = freePorts(3);
  const cluster = ports.map(([, peer], at) => `e${at + 1}=http://127.0.0.1:${peer}`).join(",");
  await Promise.all(ports.map(async (own, at) => {
    const name = `e${at + 1}`;
    await outputOf(
      "etcdctl",
      ...["snapshot", "restore", `${bench.root}/${at < 2 ? 10 : 90}.db`, `--name=${name}`],
      ...[`--data-dir=${bench.root}/${name}`, `--initial-cluster=${cluster}`],
      `--initial-advertise-peer-urls=http://127.0.0.1:${own[1]}`,
    );
    await bench.run(ETCD, baseMemberFlags(bench, name, own, "--experimental-corrupt-check-time=2s")).printed(
      READY,
    );
  }));
  return ports.map(([client]) => `127.0.0.1:${client}`);
}

/** Returns the commands of one piece of advice, as the Copy buttons would copy them. */
async function commandsOf(page: Page, duty: string): Promise<readonly string[]> {
  const blocks = page.locator(`[data-steps=${duty}] [data-command]`);
  await blocks.first().waitFor();
  return await blocks.evaluateAll((all) => all.map((one) => one.getAttribute("data-command")!));
}

if (!has("etcd") || !has("etcdctl")) {
  reportSkipped("the advice for a damaged leader", install("etcd", "etcdctl"));
} else {
  browserTest(
    "a damaged leader of real etcd is replaced by the page's commands",
    "blank",
    async (test) => {
      const { page, url, complaints } = test;
      await withBench(async (bench) => {
        const endpoints = await damagedCluster(bench);
        const ctl = (...args: string[]) => outputOf("etcdctl", `--endpoints=${endpoints}`, ...args);
        const paste = (command: string) => outputOf("sh", "-c", `cd ${bench.root} && ${command}`);
        await ctl("move-leader", /^(\w+), started, e3/m.exec(await ctl("member", "list"))![1]!);
        await page.goto(`${url}#/attach?at=${endpoints[0]}`);
        await page.getByRole("button", { name: "Connect", exact: true }).click();

        await page.locator("[data-duty]").getByText("e3 has different data from the majority").waitFor();
        await page.locator("[data-duty=corruptMembers]").getByRole("button").click();
        for (const command of await commandsOf(page, "corruptMembers")) {
          // etcd changes its members only when all have been in touch for five seconds.
          await eventually(command, () => paste(command).catch(() => null));
        }
        const [add] = await commandsOf(page, "replace");
        await eventually(add!, () => paste(add!).catch(() => null));
        const [start] = await commandsOf(page, "unstarted");
        await bench.run("sh", ["-c", `cd ${bench.root} && exec ${start!.replace(/^etcd/, ETCD)}`]).printed(
          READY,
        );

        await untilWhole(page, 3);
        await page.locator("[data-duty]").waitFor({ state: "detached" });
        await ctl("put", "order", "paid");
        for (const endpoint of endpoints) {
          assert.equal(
            await outputOf("etcdctl", `--endpoints=${endpoint}`, "get", "discount"),
            "discount\n10\n",
          );
        }
        await page.getByRole("button", { name: "Detach" }).click();
      });
      // Members were stopped, and etcd 3.4 has no path for hashkv.
      complaints.splice(
        0,
        Infinity,
        ...complaints.filter((line) => !/net::ERR_|status of (404|503)/.test(line)),
      );
    },
  );
}
