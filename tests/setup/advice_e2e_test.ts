/// <reference lib="dom" />
// Sizing's advice on its way to a running etcd, and the description on its way back.

import assert from "node:assert/strict";
import { dirname } from "node:path";
import type { Page } from "playwright-core";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { browserTest } from "../support/browser.ts";
import { programOf } from "../support/etcd_releases.ts";
import { install, reportSkipped } from "../support/skipped.ts";
import { withBench } from "../support/tools.ts";
import { expect } from "../support/shown.ts";

const NAME = "etcd starts from Set it up with the advised flags, which every tab has";
const ETCD = programOf("3.5");
const press = (page: Page, name: string | RegExp) => page.getByRole("button", { name, exact: true }).click();
const filesOn = (page: Page) => page.locator("pre[data-file]").allInnerTexts();

/** @returns the flags that the answers advise. */
async function describeCluster(page: Page): Promise<string[]> {
  await page.getByLabel(/Members per (site|zone)/).fill("1+1+1");
  await press(page, /^Round trips/);
  await page.locator("[data-part=roundTrips]").getByRole("button", { name: "Regions" }).click();
  await page.getByRole("textbox", { name: "A–C" }).fill("130");
  await press(page, /^Workload/);
  const fields = {
    "Keys": "500k",
    "Value size": "2 KB",
    "Writes per second": "200",
    "Snapshot count": "20k",
  };
  for (const [name, value] of Object.entries(fields)) {
    await page.getByRole("textbox", { name, exact: true }).fill(value);
  }
  return (await page.locator("[data-flags] pre").allInnerTexts()).join("\n").split("\n");
}

async function assertTabsHave(page: Page, flags: readonly string[]): Promise<void> {
  for (const tab of ["Commands", "systemd units"]) {
    await press(page, tab);
    const text = (await filesOn(page)).join("\n");
    for (const flag of flags) {
      assert.equal(text.match(new RegExp(`${flag.replace("=", " ")}\\s`, "g"))?.length, 3, `${tab}: ${flag}`);
    }
  }
  await press(page, "For production");
  assert.match((await filesOn(page))[0]!, /^# An etcd 3\.6 cluster/);
  let text = "";
  for (const label of ["etcd-c-1: etcd.env", "compaction.conf", "quota.conf"]) {
    await page.getByLabel("File", { exact: true }).selectOption({ label });
    text += await filesOn(page);
  }
  for (const flag of flags) {
    const variable = flag.replace(
      /^--[^=]+/,
      (name) => `ETCD${name.slice(1).toUpperCase().replaceAll("-", "_")}`,
    );
    assert(text.includes(`${variable}\n`), variable);
  }
}

if (ETCD === null) reportSkipped(NAME, install("etcd 3.5"));
else {
  browserTest(NAME, "blank", ({ page, url }) =>
    withBench(async (bench) => {
      await page.goto(`${url}#/lab`);
      const advised = await describeCluster(page);
      await page.locator("[data-fold=fit]").click();
      const memory = await page.getByText(/^Expect .* of memory/).innerText();
      assert.deepEqual(advised, [
        "--heartbeat-interval=130",
        "--election-timeout=1300",
        "--auto-compaction-mode=periodic",
        "--auto-compaction-retention=20m",
        `--quota-backend-bytes=${8 * 2 ** 30}`,
        "--snapshot-count=20000",
      ]);

      await page.getByRole("link", { name: "Set it up" }).click();
      for (const [at, [client, peer]] of freePorts(3).entries()) {
        await page.getByLabel(`Peer URL, machine ${at + 1}`).fill(`http://127.0.0.${at + 2}:${peer}`);
        await page.getByLabel(`Client URL, machine ${at + 1}`).fill(`http://127.0.0.${at + 2}:${client}`);
      }
      await page.getByLabel("Data directory").fill("data");
      const members = (await filesOn(page)).map((command, at) =>
        bench.run("sh", [
          "-ec",
          `mkdir ${bench.root}/${at}; cd ${bench.root}/${at}\n${command.replace(/^etcd/m, "exec etcd")}`,
        ], {
          PATH: `${dirname(ETCD)}:${Deno.env.get("PATH")}`,
        })
      );

      assert.equal(members.length, 3);
      for (const member of members) {
        await member.printed(/ready to serve client requests/);
        assert.partialDeepStrictEqual(
          JSON.parse(/^.*"starting an etcd server".*$/m.exec(member.output)![0]),
          {
            "heartbeat-interval": "130ms",
            "election-timeout": "1.3s",
            "auto-compaction-retention": "20m0s",
            "quota-backend-bytes": 8 * 2 ** 30,
            "snapshot-count": 20_000,
          },
        );
      }
      await page.getByLabel("Data directory").fill("/srv/etcd");
      await assertTabsHave(page, advised);

      // After a reload, only the address knows the description.
      await page.waitForURL(/srv/);
      await page.reload();
      await page.getByRole("link", { name: "What does 1+1+1 survive?" }).click();
      await page.locator("[data-fold=fit]").click();
      await page.getByText("These settings are enough.").waitFor();
      await page.getByText(memory).waitFor();
      assert.deepEqual(
        (await page.locator("[data-flags] pre").allInnerTexts()).join("\n").split("\n"),
        advised,
      );
      await page.getByRole("link", { name: "Set it up" }).click();
      await expect(page.getByLabel("Data directory")).toHaveValue("/srv/etcd");
    }));
}
