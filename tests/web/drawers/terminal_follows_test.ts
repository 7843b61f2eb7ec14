/// <reference lib="dom" />
// The terminal when the run on the stage changes, and while a command is running.

import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { accountOf, alertsOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { expectOutput, openTerminal, type } from "./terminal_steps.ts";

declare const flotilla: FlotillaConsole;

const screenOf = (page: Page) => page.getByRole("log");
const stopOf = (page: Page) => screenOf(page).getByRole("button", { name: "Stop" });

async function write(page: Page, value: string): Promise<void> {
  await page.evaluate((value) => flotilla.put("x", value), value);
  await expectOutput(page, value);
}

pageTest("a watch goes on after Undo, and after a rewind and a branch", "site", async ({ page }) => {
  await openTerminal(page);
  await type(page, "watch x");
  await page.waitForTimeout(500);
  await write(page, "first");
  await write(page, "undone");

  await page.locator("[data-tool=undo]").click();
  await screenOf(page).getByText("the watch goes on there").waitFor();
  await write(page, "after the undo");
  await page.evaluate(() => flotilla.lookAt(flotilla.run().nowMs - 20));
  await write(page, "on a branch");

  await expect(screenOf(page).getByText("the watch goes on there")).toHaveCount(2);
  await expect(screenOf(page).locator(".out").filter({ hasText: "first" })).toHaveCount(1);
});

pageTest(
  "a watch has a box at its member, which shows the changes that a partition keeps from it",
  "site",
  async ({ page }) => {
    await openTerminal(page);
    await type(page, "watch x");
    const box = page.locator("[data-clients-of]");
    await expect(box).toContainText(/watches x\s*up to date/);
    const name = await box.getAttribute("data-clients-of");

    await page.evaluate(
      (name) =>
        Promise.all(
          flotilla.members().filter((one) => one.name !== name).map((one) => flotilla.cut(name, one.name)),
        ),
      name,
    );
    await page.waitForFunction((old) => ![old, null].includes(flotilla.leader()), name);
    await page.evaluate(() => flotilla.put("y", "1").then(() => flotilla.put("x", "1")));

    await expect(page.locator("[data-clients-of].dashed")).toContainText(/watches x\s*1 behind/);
    await stopOf(page).click();
    await expect(box).toHaveCount(0);
  },
);

pageTest("a put that a change of Timing leaves behind ends, and says why", "site", async ({ page }) => {
  await openTerminal(page);
  await page.getByRole("button", { name: "Timing" }).click();
  await page.evaluate(() => flotilla.speed(1 / 400));
  await type(page, "put y 1");
  await type(page, "del y");

  const roundTrip = page.getByRole("textbox", { name: "Round trip" });
  await roundTrip.fill("80");
  await roundTrip.dispatchEvent("change");

  await screenOf(page).getByText("so no response will come").waitFor();
  await screenOf(page).getByText("not run: del y").waitFor();
  await page.evaluate(() => flotilla.speed(1));
  await type(page, "put z 1");
  await expectOutput(page, "OK");
});

pageTest("a put in the past begins a branch, and gets its response there", "site", async ({ page }) => {
  await openTerminal(page);
  await page.evaluate(() => flotilla.lookAt(flotilla.run().nowMs - 5));

  await type(page, "put y 1");

  await expectOutput(page, "OK");
});

pageTest("a watch ends when another cluster takes the stage", "site", async ({ page, url }) => {
  await openTerminal(page);
  await type(page, "watch x");

  await page.goto(`${url}#/run?s=1&at=150`);

  await screenOf(page).getByText("another cluster is on the stage").waitFor();
  await expect(stopOf(page)).toHaveCount(0);
});

pageTest("Stop ends a watch, and the lines typed meanwhile are shown and kept", "site", async ({ page }) => {
  await openTerminal(page);
  await type(page, "watch x");
  await type(page, "put y 1");
  await expect(page.locator("[data-queued]")).toHaveText(/put y 1/);

  await stopOf(page).click();

  await screenOf(page).getByText("not run: put y 1").waitFor();
  await expect(stopOf(page)).toHaveCount(0);
  await page.locator("#terminal-line").press("ArrowUp");
  await page.keyboard.press("Enter");
  await expectOutput(page, "OK");
});

pageTest("the endpoint leaves a member that is removed", "site", async ({ page }) => {
  await openTerminal(page);
  const leader = (await page.evaluate(() => flotilla.leader()))!;
  await page.evaluate((name) => flotilla.crash(name), leader);
  await page.waitForFunction((name) => ![null, name].includes(flotilla.leader()), leader);
  await expect(page.locator(".picker [aria-pressed=true]")).toHaveText(leader);

  await page.evaluate((name) => flotilla.remove(name), leader);

  await screenOf(page).getByText(`${leader} is not a member here`).waitFor();
  await type(page, "put y 1");
  await expectOutput(page, "OK");
});

pageTest("a lease says how long it takes, and --lease and --rev are named", "site", async ({ page }) => {
  await openTerminal(page);
  await page.evaluate(() => flotilla.speed(1 / 80));
  await type(page, "lease grant 5");
  await screenOf(page).getByText("at 1/80 speed, so these 5 s take about 7 min").waitFor();
  const lease = /lease (\w+) granted/.exec(await screenOf(page).innerText())![1];
  await page.evaluate(() => flotilla.speed(1 / 3));

  for (const line of ["put x 1", "put x 2", `put k v --lease=${lease}`, "get x --rev=2"]) {
    await type(page, line);
  }

  await accountOf(page).getByText(`You wrote k=v with lease ${lease}`).waitFor();
  await accountOf(page).getByText("You read x at revision 2").waitFor();
  await accountOf(page).getByText("Got x=1, its value at revision 2.").waitFor();
  await page.getByRole("button", { name: /^History|^Clients/ }).first().click();
  await page.getByText("✓ linearizable").waitFor();
  await page.getByText("get 1 (rev 2)").first().waitFor({ state: "attached" });
  await page.getByRole("button", { name: "k", exact: true }).click();
  await page.getByText("this key has a lease").waitFor();
});

pageTest(
  "Undo passes over a command that only asks, and over a running keep-alive",
  "site",
  async ({ page }) => {
    await openTerminal(page);
    await type(page, "lease grant 2");
    await expectOutput(page, "granted");
    const lease = /lease (\w+) granted/.exec(await screenOf(page).innerText())![1];
    await type(page, "put y 1");
    await expectOutput(page, "OK");
    await type(page, "member list");
    await expectOutput(page, "started");
    await type(page, `lease keep-alive ${lease}`);
    await expectOutput(page, "keepalived");
    await expect(page.locator("[data-clients-of]")).toContainText(/renews .*✓/);

    await page.locator("[data-tool=undo]").click();

    await expect(alertsOf(page)).toContainText(/Undone: You wrote y=1/);
    await expect(accountOf(page).getByText("y=1")).toHaveCount(0);
    await page.locator("[data-tool=undo]").click();
    await expect(alertsOf(page)).toContainText(/Undone: .*lease grant/);
  },
);

pageTest(
  "Undo names a change without a chapter as it was typed",
  "site",
  async ({ page }) => {
    await openTerminal(page);
    await type(page, "defrag");
    await expectOutput(page, "Finished");

    await page.locator("[data-tool=undo]").click();

    await expect(alertsOf(page)).toContainText("Undone: etcdctl defrag");
  },
);

pageTest(
  "the terminal starts on a member that runs, and says when its own has stopped",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1&n=5`);
    await page.locator("[data-member=infra1]").waitFor();
    await page.evaluate(() => flotilla.crash("infra1"));

    await page.keyboard.press("k");

    await page.getByText("linearizable: needs a quorum").waitFor();
    await page.evaluate(() => flotilla.crash("infra2"));
    await page.getByText("fails here: this member is not running").waitFor();
  },
);
