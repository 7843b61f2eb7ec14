/// <reference lib="dom" />
// The panels show the run on the stage, and keep nothing of the run before it.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { openPlayground, openRun, proposeSize, steadyLeader } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

/** Three members after their first hundred milliseconds, before any action. */
const LINK = "#/run?s=7c1f&n=3&p=teach&r=etcd&at=100";

pageTest(
  "another size and other rules are chosen together, and an added member counts",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.addMember());
    await page.waitForFunction(() => flotilla.members().length === 4);
    const question = page.getByRole("alertdialog");

    await proposeSize(page, 3);
    await question.filter({ hasText: "new one of 3?" }).waitFor();
    await page.getByRole("combobox", { name: "Rules" }).selectOption("textbook");

    await question.filter({ hasText: "new one of 3?" }).getByRole("button", { name: "Start over" }).click();
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.members().length === 3);
    assert.equal(await page.getByRole("combobox", { name: "Rules" }).inputValue(), "textbook");
  },
);

pageTest(
  "the keys panel shows the keys of the run on the stage, and its client waits for no other run",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.put("mine", "1"));
    await page.keyboard.press("1");
    await page.getByRole("tab", { name: "Keys" }).click();
    await page.getByRole("button", { name: "mine", exact: true }).waitFor();
    // A single running member commits nothing, and time passes so slowly that no client gives up.
    const leader = await steadyLeader(page);
    await page.evaluate(async (leader) => {
      flotilla.speed(1 / 1000);
      for (const { name } of flotilla.members()) if (name !== leader) await flotilla.cut(leader, name);
      flotilla.put("mine", "2", leader).catch(() => {});
    }, leader);
    await page.locator("[data-answer=waiting]").waitFor();

    await page.evaluate((link) => (location.hash = link), LINK);
    await page.waitForFunction(() => flotilla.run().kind === "run");

    await page.locator("[data-answer=idle]").waitFor();
    await expect(page.locator("[data-verb=put]")).toBeEnabled();
    await page.getByRole("button", { name: "mine", exact: true }).waitFor({ state: "detached" });
  },
);

pageTest("the load ends with its cluster, and starts again with the next", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.locator("[data-load=false]").click();
  await answered(page);

  await page.evaluate(() => flotilla.startOver());
  await page.locator("[data-load=false]").waitFor();
  await page.waitForFunction(() => flotilla.leader() !== null);
  await page.evaluate(() => flotilla.speed(1));
  await page.locator("[data-load=false]").click();
  await answered(page);

  // A recorded run continues as it was recorded.
  await page.evaluate((link) => (location.hash = link), LINK);
  await page.waitForFunction(() => flotilla.run().kind === "run");
  await page.locator("[data-load=false]").waitFor();
});

pageTest(
  "a returning visitor who opens a link sees the captions of that run, not the report about the visitor's own disks",
  "site",
  async ({ page, url }) => {
    await openPlayground(page);
    await page.reload();
    await page.locator(".report h2").waitFor();

    await page.goto(`${url}${LINK}`);

    await page.waitForFunction(() => flotilla.run().kind === "run");
    await page.locator("[data-headline] .caption").waitFor();
    await page.getByRole("button", { name: "Legend" }).waitFor();
  },
);

pageTest("the list of invariants has those that this run checks", "site", async ({ page }) => {
  const listed = () => page.locator("[data-invariants] + div li").allInnerTexts();
  await openPlayground(page);

  await page.getByRole("button", { name: "6 invariants hold" }).click();
  await assertShown(async () => (await listed()).length, 6);
  await page.evaluate(() => location.hash = "#/run?g=oneVotePerTerm");

  await assertShown(async () => (await listed()).map((text) => text.slice(2)), ["One leader per term"]);
});

/** Waits until the started load gets answers. */
async function answered(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    Number(document.querySelector<HTMLElement>("[data-answered]")?.dataset["answered"]) > 3
  );
}
