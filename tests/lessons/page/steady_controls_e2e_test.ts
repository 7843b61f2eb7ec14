/// <reference lib="dom" />
// On a phone, no control moves under a finger, and a double tap presses only one.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { waitForPhase } from "../page_steps.ts";
import { SCREENS, waitOutDoubleTap } from "../playthrough/reader.ts";

browserTest("a double tap on Next step leaves the next question open", {
  ...SCREENS.phone,
  reducedMotion: "reduce",
}, async ({ page, context, url }) => {
  const input = await context.newCDPSession(page);
  await page.goto(`${url}#/learn/two-sites`);
  await page.getByRole("button", { name: "Fail site A" }).tap();
  const { x, y, width, height } = (await page.locator("[data-act=next]").boundingBox())!;
  const startSeconds = Date.now() / 1000;
  /** The taps carry their own times, so a busy machine cannot stretch the gap between them. */
  const tapAt = async (seconds: number) => {
    const timestamp = startSeconds + seconds;
    const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
    const click = await page.evaluateHandle(() => ({
      seen: new Promise((resolve) => addEventListener("click", () => resolve(true), true)),
    }));
    await input.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints, timestamp });
    await input.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [], timestamp });
    await click.evaluate(({ seen }) => seen);
  };

  await tapAt(0);
  await waitForPhase(page, "asking");
  await tapAt(0.15);

  assert.equal(await page.locator("[data-lesson]").getAttribute("data-phase"), "asking");
  await waitOutDoubleTap(page);
  await page.touchscreen.tap(x + width / 2, y + height / 2);
  await waitForPhase(page, "running");
});

browserTest("votes and growing logs move no button on a small phone", {
  viewport: { width: 320, height: 640 },
  reducedMotion: "reduce",
}, async ({ page, url }) => {
  await page.goto(`${url}#/learn/commit/keep`);
  const buttons = page.locator("[data-move]");
  const places = () => buttons.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  await buttons.first().waitFor();
  await page.evaluate(() => document.fonts.ready);
  const before = await places();

  for (const name of ["infra4: Campaign", "infra2: Campaign", "Continue", "infra3: Campaign", "Continue"]) {
    await page.getByRole("button", { name }).click();

    assert.deepEqual(await places(), before, name);
  }
});
