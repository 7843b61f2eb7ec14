/// <reference lib="dom" />
// What the page shows only for a while: starting members, a write on its way, and a hint.

import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { en } from "#web/text/en.ts";
import { pageTest } from "../../support/in_process.ts";
import { accountOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground, openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest("members that are starting are not shown as stopped", "site", async ({ page }) => {
  await openPlayground(page);
  page.tab.workerDelayMs = 3_000;

  await page.evaluate(() => flotilla.startOver());

  await page.locator("[data-member=infra3][aria-label^='infra3, starting']").waitFor();
  await expect(page.locator(".stage .badge.stopped")).toHaveCount(0);
  await expect(page.locator("header .quorum")).toHaveText(/The members are starting\./);
});

pageTest(
  "a write is seen on the links, waits through a pause, and counts at the quorum",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => (flotilla.speed(1 / 400), void flotilla.put("y", "1")));
    await page.locator("[data-log-row] [data-safety=disk]").waitFor();
    await page.locator("[data-carried='y=1']").first().waitFor();

    await page.evaluate(() => flotilla.pauseClock());

    await page.locator("[data-clock=paused]").waitFor();
    await accountOf(page).getByText(
      "Still waiting, with a copy on 1 of 3 disks.",
    )
      .waitFor();
    await expect(page.locator("[data-log-row] [data-safety=disk]")).toHaveCount(1);

    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.locator("[data-outcome=committed]").waitFor();
    await page.locator("[data-request=ok]").waitFor();
    await page.locator("[data-log-row] [data-safety=applied]").nth(2).waitFor();
  },
);

pageTest(
  "the drawing hint and the exam's topics are shown at the right time",
  "blank",
  async ({ page, url }) => {
    const hint = page.getByText(en.watch.drawHint);
    await openRun(page, url);
    await expect(hint).toHaveCount(0);
    await page.keyboard.press("p");
    await expect(hint).toBeVisible();

    await page.goto(`${url}#/learn/exam`);

    await expect(page.locator("[data-topic]").first()).toBeVisible();
  },
);
