/// <reference lib="dom" />
// Another run takes the stage while its code is still loading.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { openPlayground } from "../support/watch_steps.ts";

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
