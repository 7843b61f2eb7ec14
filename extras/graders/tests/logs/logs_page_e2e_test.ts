// What only a browser shows of the page "Log analysis": its real worker, and its accessibility.

import assert from "node:assert/strict";
import { browserTest } from "#tests/support/browser.ts";
import { violationsOf } from "#tests/support/watch_steps.ts";

browserTest("the example's contradiction is accessible", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/logs`);

  await page.locator("[data-act=example]").click();
  await page.locator("[data-rule=leaderCompleteness]").waitFor();
  await page.locator("[data-member=S0][data-role=leader][data-term='2']").waitFor();

  assert.deepEqual(await violationsOf(page, "#app"), []);
});
