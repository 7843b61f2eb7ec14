/// <reference lib="dom" />
// The live view of the tutorial's own cluster, which has a static list of members and no flag of ours.

import assert from "node:assert/strict";
import { PageControl, type Shown } from "#workers/tools/local_cluster/page/page_control.ts";
import { procfileCluster } from "#workers/tools/local_cluster/procfile/procfile_cluster.ts";
import { startProcesses } from "#workers/tools/local_cluster/managed/startup.ts";
import { viewOf } from "#workers/tools/local_cluster/commands/view.ts";
import { eventually, fixedPorts } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { accountOf } from "../support/page_parts.ts";
import { type Bench, withBench } from "../support/tools.ts";
import { CLUSTER, memberPath, tutorialCommand } from "../tcp/start/tutorial_commands.ts";
import { keysAt, put } from "./terminal.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

const PORTS = { infra1: 2379, infra2: 22379, infra3: 32379 };
const PHONE_IN_LANDSCAPE = { width: 844, height: 390 };
const COMMANDS = [1, 2, 3].map((number) => tutorialCommand(number, CLUSTER, "new"));

interface Started {
  readonly shown: Shown;
  /** Of all three members. */
  log(): string;
}

/** Milliseconds since 1970 of the last line with this text. */
function timeOf(log: string, text: string): number {
  const line = log.split("\n").findLast((one) => one.includes(text))!;
  return new Date(/\d{4}-\S+ \S+/.exec(line)![0]).getTime();
}

/** Whether the quorum in the top bar and each tab of the column is whole or hidden. Runs in the page. */
function barAndTabsAreWhole(): boolean {
  return [...document.querySelectorAll("header .words > b, [role=tab]")].every((part) => {
    const own = part.getBoundingClientRect();
    const box = part.closest(".words, :has(> [role=tablist])")!.getBoundingClientRect();
    return own.right <= box.right + 1 || own.top >= box.bottom - 1;
  });
}

const STARTS: Record<string, (bench: Bench) => Promise<Started>> = {
  async "by hand"(bench) {
    const run = (command: string) =>
      bench.run("sh", ["-c", `cd "$0"; exec ${command}`, bench.root], memberPath());
    const members = await Promise.all(COMMANDS.map((command) => run(command).ready()));
    return {
      shown: viewOf(["http://localhost:2379"]),
      log: () => members.map(({ output }) => output).join(""),
    };
  },

  async "by Procfile"(bench) {
    const lines = COMMANDS.map((command, at) => `etcd${at + 1}: cd '${bench.root}'; exec ${command}\n`);
    Deno.writeTextFileSync(`${bench.root}/Procfile`, lines.join(""));
    let log = "";
    const operator = await procfileCluster(`${bench.root}/Procfile`, {
      write: (line) => log += `${line}\n`,
      isColoured: false,
    });
    const { cluster } = operator;
    bench.keep({ kill: () => cluster.close() });
    assert.deepEqual(await startProcesses(cluster, cluster.runner.names, {}), []);
    await operator.refresh();
    return { shown: operator, log: () => log };
  },
};

// live_view_e2e_test.ts has members that were started by hand.
for (const [how, start] of Object.entries(STARTS).slice(IS_LONG_FORM ? 0 : 1)) {
  browserTest(
    `the tutorial's cluster, started ${how}, shows a put on three logs, a failover and the healing`,
    "blank",
    ({ page, url, complaints }) =>
      withBench(async (bench) => {
        await fixedPorts(2379, 12380, 22379, 22380, 32379, 32380);
        const { shown, log } = await start(bench);
        const control = new PageControl(shown, () => Promise.resolve({ url, close: () => {} }));
        bench.keep({ kill: () => control.close() });
        await page.goto(control.url);
        const account = accountOf(page);
        const inEveryLog = async (label: string) => {
          for (const name of Object.keys(PORTS)) {
            await page.locator(`[data-log-row=${name}]`).getByText(label).first().waitFor({
              state: "attached",
            });
          }
        };

        await eventually("a write", async () => await put(2379, "/foo") || null);
        await inEveryLog("/foo");

        const leader = page.locator("[data-member][data-role=leader]");
        const name = (await leader.getAttribute("data-member"))!;
        await leader.press("Enter");
        await page.getByRole("menuitem", { name: /^Isolate/ }).click();
        await page.locator("[data-fault]").getByText(`${name} is isolated.`).waitFor();
        const successor = page.locator(`[data-member][data-role=leader]:not([data-member=${name}])`);
        const port = PORTS[(await successor.getAttribute("data-member"))!];
        await eventually("a write", async () => await put(port, "/new") || null);
        await page.locator(".wall").first().waitFor({ state: "attached" });
        await page.getByText("3 responding, 1 out of touch with the leader.").waitFor({ state: "attached" });
        assert.equal(await page.locator("[data-duty=cutOff]").count(), 0, "no advice about firewalls");
        const line = await account.getByText(/was elected in term/).last().innerText();
        const [, term, seconds] = /term (\d+)(?:, after about ([\d.]+) s)?/.exec(line)!;
        const loggedMs = timeOf(log(), `became leader at term ${term}`) - timeOf(log(), "Injected fault");
        // A page that was starved for seconds gives no time.
        if (seconds) assert(Math.abs(1000 * Number(seconds) - loggedMs) <= 200, `${line}: ${loggedMs} ms`);

        await page.setViewportSize(PHONE_IN_LANDSCAPE);
        await page.waitForFunction(barAndTabsAreWhole);

        await page.getByRole("button", { name: /^Heal/ }).click();
        await account.getByText("You healed the network.").waitFor();
        assert.match(await account.innerText(), new RegExp(`You cut off ${name}[^]*You healed`));
        assert.deepEqual(await keysAt(PORTS[name]), ["/foo", "/new"]);
        await inEveryLog("/new");
        await page.goto("about:blank");
        // The browser reports each request that a member refuses or misses.
        const others = complaints.filter((line) => !/net::ERR_|Failed to load resource/.test(line));
        complaints.splice(0, Infinity, ...others);
      }),
  );
}
