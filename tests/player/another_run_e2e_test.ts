/// <reference lib="dom" />
// Another run takes the stage while its code is still loading, or because another tab has the cluster.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { openPlayground } from "../support/watch_steps.ts";
import { alertsOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

browserTest("an action during a slow undo applies to the undo's branch", "site", async ({ page }) => {
  const { promise: acted, resolve } = Promise.withResolvers<void>();
  await page.route(/run_modules/, (route) => acted.then(() => route.continue()));
  await openPlayground(page);
  await page.evaluate(() => flotilla.crash("infra1"));
  await page.locator("[data-role=stopped]").waitFor();

  await page.keyboard.press("u");
  await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
  await page.evaluate(() => void flotilla.cut("infra2", "infra3"));
  resolve();

  await page.waitForFunction(() => flotilla.cuts().length === 2);
  assert.equal(await page.evaluate(() => flotilla.run().letter), "B");
});

browserTest(
  "a second tab gets a simulated cluster that works, and says why",
  "site",
  async ({ page, context, url }) => {
    // The cluster lives in the first tab.
    await page.waitForFunction(() => flotilla.leader() !== null);
    const other = await context.newPage();
    await other.goto(url);
    await alertsOf(other).filter({ hasText: "another tab is running your saved cluster" }).waitFor();
    await other.evaluate(() => flotilla.speed(1));
    await other.locator("[data-role=leader]").first().waitFor();

    await other.evaluate(() => flotilla.put("tab", "second"));

    assert.equal(await other.evaluate(async () => (await flotilla.get("tab"))?.value), "second");
    assert.equal(await page.evaluate(() => flotilla.get("tab")), null);
  },
);
