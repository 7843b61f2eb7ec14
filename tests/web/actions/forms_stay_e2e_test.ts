/// <reference lib="dom" />
// What the reader is typing or pressing stays on the page, with the focus, whatever the cluster does
// meanwhile.

import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { openRun } from "../../support/watch_steps.ts";
import { alertWith } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";

declare const flotilla: FlotillaConsole;

async function openKeys(page: Page, url: string): Promise<void> {
  await openRun(page, url);
  await page.keyboard.press("1");
  await page.getByRole("tab", { name: "Keys" }).click();
  await page.getByRole("textbox", { name: "Value" }).waitFor();
}

browserTest(
  "the key form keeps its text and the focus while there is no leader",
  "site",
  async ({ page }) => {
    await page.getByRole("button", { name: /^Crash the leader/ }).click();
    await page.evaluate(() => flotilla.speed(1));
    await page.getByRole("button", { name: /^Write a key/ }).click();
    const value = page.getByRole("textbox", { name: "Value" });
    await value.fill("4");
    await page.waitForFunction(() => flotilla.leader() !== null);

    // With two of three members down, no leader can follow.
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await page.locator("[data-member][data-role=stopped]").nth(1).waitFor();
    await page.keyboard.type("2x");

    await expect(value).toHaveValue("42x");
  },
);

browserTest("a second write can be sent while the first one waits", "blank", async ({ page, url }) => {
  await openKeys(page, url);
  const isolated = await page.evaluate(async () => {
    const { name } = flotilla.members().find(({ role }) => role === "follower")!;
    flotilla.pauseClock();
    for (const other of flotilla.members()) if (other.name !== name) await flotilla.cut(name, other.name);
    return name;
  });
  const through = page.locator("form select");
  await through.selectOption(isolated);
  await page.locator("[data-verb=put]").click();
  await page.locator("[data-answer=waiting]").waitFor();

  await through.selectOption("");
  await page.locator("[data-verb=put]").click();
  await page.evaluate(() => flotilla.resumeClock());

  await page.locator("[data-answer=put]").waitFor();
});

browserTest("Crash keeps the focus when it becomes Restart", "blank", async ({ page, url }) => {
  await openKeys(page, url);

  await page.locator("[data-verb=crash]").press("Enter");

  await page.locator("[data-verb=restart]:focus").waitFor();
});

browserTest(
  "Stop at says why the clock stopped, and does not carry over into a lesson",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const stopAt = page.getByRole("combobox", { name: "Stop at" });
    await stopAt.selectOption("candidate");
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await alertWith(page, "Paused because “Stop at” is set to “next candidate”.").waitFor();

    await page.evaluate(() => (location.hash = "#/learn/1"));
    await page.locator("[data-lesson][data-step]").waitFor();

    await expect(stopAt).toHaveValue("never");
  },
);
