/// <reference lib="dom" />
// The page's times and counts of events, which transcripts leave out.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { openRun, steadyLeader } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "the clock, a chapter, an event and the hash show the run's own figures",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const leader = await steadyLeader(page);
    await page.evaluate(() => flotilla.pauseClock());

    await page.evaluate((name) => flotilla.crash(name), leader);
    await page.keyboard.press("l");

    const { nowMs, eventNumber, hash } = await page.evaluate(() => flotilla.run());
    const seconds = (digits: number) => `${(nowMs / 1000).toFixed(digits)} s`;
    await expect(page.locator("[data-now]")).toHaveText(
      `${seconds(3)} of cluster time · event ${eventNumber}`,
    );
    await expect(page.locator("[data-section]").last()).toContainText(seconds(2));
    await expect(page.locator(".drawer").getByRole("button", { name: seconds(3) }).first()).toBeVisible();
    await expect(page.locator("[data-run-hash]")).toHaveText(hash!.slice(0, 6));
    const invariants = page.locator("[data-invariants]");
    const checkCount = Number(await invariants.getAttribute("data-checks"));
    assert.ok(checkCount > 0);
    await expect(invariants).toContainText(`over ${checkCount} checks`);
  },
);
