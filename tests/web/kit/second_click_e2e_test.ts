/// <reference lib="dom" />
// Real double clicks and quick presses: the second never lands on a new control, and always counts on the same one.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { accountOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const HUMAN = { delay: 65 };

browserTest(
  "a double click answers one question of the exam, and keys answer at any pace",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/exam?seed=1`);

    for (const number of [2, 3]) {
      await page.locator("[data-answer]").first().dblclick(HUMAN);
      await page.getByText(`Question ${number} of 19`).waitFor();
    }
    for (let count = 0; count < 2; count++) await page.locator("[data-answer]").first().press("Enter");

    await page.getByText("Question 5 of 19").waitFor();
  },
);

browserTest(
  "quick presses of Write and Undo all count, and so do taps, but Crash does not become Restart",
  { hasTouch: true },
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    const writes = accountOf(page).getByText(/^You wrote x=/);

    await page.locator("[data-tool=write]").click({ clickCount: 4, ...HUMAN });
    await expect(writes).toHaveCount(4);
    await page.locator("[data-tool=undo]").dblclick(HUMAN);
    await expect(writes).toHaveCount(2);
    await page.evaluate(() => flotilla.resumeClock());
    const { x, y } = (await page.locator("[data-tool=write]").boundingBox())!;
    for (let count = 0; count < 4; count++) await page.touchscreen.tap(x + 20, y + 10);
    await expect(writes).toHaveCount(6);
    await page.locator("[data-tool=crash]").dblclick(HUMAN);

    await expect(page.locator("[data-tool=crash]")).toHaveText(/^Restart/);
    await expect(accountOf(page).getByText(/^You restarted/)).toHaveCount(0);
  },
);

browserTest("a double click on a lesson's reload button reloads once", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/crash/tab`);
  await page.getByText("It restarts with its keys").dblclick(HUMAN);
  let loadCount = 0;
  page.on("domcontentloaded", () => loadCount += 1);

  await page.getByRole("button", { name: "Reload this page" }).dblclick(HUMAN);

  await page.getByText("A whole cluster can recover from its disks.").waitFor();
  assert.equal(loadCount, 1);
  assert.equal(new URL(page.url()).hash, "#/learn/crash/tab");
});
