/// <reference lib="dom" />
// The drawer with the clients' history.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { openRun, steadyLeader } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest("the jump to a violation shows the moment of the stale answer", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const leader = await steadyLeader(page);
  const behind = leader === "infra1" ? "infra2" : "infra1";
  await page.evaluate(() => flotilla.put("x", "1"));
  await page.evaluate(([a, b]) => flotilla.cut(a, b), [leader, behind] as const);
  await page.evaluate((at) => flotilla.put("x", "2", at), leader);
  // A paused member answers late, so the read's start and its answer are different moments.
  await page.evaluate((name) => flotilla.pause(name), behind);
  const read = page.evaluate((at) => flotilla.get("x", { at, serializable: true }), behind);
  const sentAtMs = await page.evaluate(() => flotilla.run().nowMs);
  await page.waitForFunction((ms) => flotilla.run().nowMs > ms + 100, sentAtMs);
  await page.evaluate((name) => flotilla.resume(name), behind);
  await read;
  await page.waitForFunction((ms) => flotilla.run().nowMs > ms + 400, sentAtMs);
  await page.keyboard.press("v");

  await page.getByRole("button", { name: "Jump to the first violation" }).click();

  await page.waitForFunction(
    (ms) => parseFloat(document.querySelector("[data-now]")!.textContent) * 1000 < ms,
    sentAtMs + 300,
  );
  const shownMs = parseFloat(await page.locator("[data-now]").innerText()) * 1000;
  assert.ok(shownMs > sentAtMs + 100, `shows ${shownMs} ms, and the read began at ${sentAtMs} ms`);
  await expect(page.locator("[data-verdict=stale]")).toBeVisible();
});
