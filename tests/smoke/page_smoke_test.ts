/// <reference lib="dom" />
// One pass through the built site in a real browser.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";

declare const flotilla: FlotillaConsole;

browserTest("the page elects a leader, and keeps a write over a reload", "site", async ({ page }) => {
  const awaitLeader = () => page.waitForFunction(() => "leader" in flotilla && flotilla.leader() !== null);
  await awaitLeader();
  await page.evaluate(() => flotilla.put("x", "7"));

  await page.reload();
  await awaitLeader();

  assert.equal((await page.evaluate(() => flotilla.get("x")))?.value, "7");
});
