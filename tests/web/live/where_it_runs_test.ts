/// <reference lib="dom" />
// The inspector names what the browser's developer tools show of a live member.

import assert from "node:assert/strict";
import { pageTest } from "../../support/in_process.ts";
import { inspectorOf } from "../../support/page_parts.ts";
import { openPlayground } from "../../support/watch_steps.ts";

pageTest("the inspector names a member's worker, and a database that exists", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("2");
  const section = inspectorOf(page).locator("section", { hasText: "Where it runs" });
  await section.waitFor();

  const [worker, database] = await section.locator("dd").allInnerTexts();

  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
  assert.deepEqual([worker, database], ["infra2", databases.find((name) => name!.endsWith("/infra2"))]);
});
