/// <reference lib="dom" />
// A drag of the timeline seeks once per animation frame, and never after its end.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { openRun } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "a drag on a slow page ends when it is released or cancelled, and Space then plays",
  "blank",
  async (test) => {
    const { page, url } = test;
    await openRun(page, url);
    await page.evaluate(() => flotilla.speed(1 / 80));
    for (const ending of ["pointerup", "pointercancel"]) {
      const track = page.getByRole("slider", { name: "Timeline" });
      const { x, y, width } = (await track.boundingBox())!;
      const atMs = async () => Number(await track.getAttribute("data-at"));

      await page.mouse.move(x + width * 0.9, y + 30);
      await page.mouse.down();
      await page.mouse.move(x + width * 0.6, y + 30);
      await assertShown(async () => await atMs() > 0, true);
      await page.locator("[data-clock=paused]").waitFor();

      const frames = await page.evaluateHandle(holdFrames);
      const heldMs = await atMs();
      await page.mouse.move(x + width * 0.1, y + 30);
      assert.equal(await atMs(), heldMs, "a move waits for the next frame");
      await (ending === "pointerup" ? page.mouse.up() : track.dispatchEvent(ending));
      assert(await atMs() < heldMs, "the end of the drag does not wait");
      await page.keyboard.press("Space");
      await frames.evaluate((held) => held.release());

      await expect(page.locator("[data-clock=running]")).toBeVisible();
      await page.keyboard.press("n");
      await page.locator(".track[data-at=now]").waitFor();
    }
  },
);

/** Runs in the page. Lets the pending animation frame pass, and postpones all later ones. */
async function holdFrames(): Promise<{ release(): Promise<void> }> {
  const request = requestAnimationFrame;
  const held: FrameRequestCallback[] = [];
  globalThis.requestAnimationFrame = (callback) => -held.push(callback);
  await new Promise(request);
  return {
    async release() {
      globalThis.requestAnimationFrame = request;
      for (const callback of held) request(callback);
      // The second frame shows what the first has changed.
      await new Promise(request);
      await new Promise(request);
    },
  };
}
