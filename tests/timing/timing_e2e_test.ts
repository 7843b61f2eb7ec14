/// <reference lib="dom" />
// What only a browser shows of the Timing panel: drags, the focus, a real worker, and its fit on a phone.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest, listenForComplaints, newVisitor } from "../support/browser.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { coveredControls } from "../web/monkey/screen_faults.ts";

const PANEL = "[data-timing]";
const THUMB_WIDTH = 24;
const slider = (page: Page, name: string) => page.getByRole("slider", { name, exact: true });
const chapter = (page: Page, title: string) => accountOf(page).getByText(title, { exact: true });

async function openPaused(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator("[data-tool=timing]").waitFor();
  await page.evaluate(() => flotilla.pauseClock());
}

/** Presses the election timeout's track at one time, and lets go at another. */
async function drag(page: Page, fromMs: number, toMs: number, whileHeld = async () => {}): Promise<void> {
  const { x, y, width, height } = (await slider(page, "Shortest election timeout").boundingBox())!;
  const placeOf = (ms: number) => [x + THUMB_WIDTH / 2 + (width - THUMB_WIDTH) * ms / 1_200, y + height / 2];
  await page.mouse.move(...placeOf(fromMs));
  await page.mouse.down();
  await page.mouse.move(...placeOf(toMs), { steps: 6 });
  await whileHeld();
  await page.mouse.up();
}

browserTest(
  "a drag is one chapter, and two handles in one place can be parted",
  "blank",
  async ({ page, url }) => {
    await openPaused(page, `${url}#/run?s=1`);
    await page.locator("[data-tool=timing]").click();

    await drag(page, 330, 0, async () => {
      await expect(slider(page, "Longest election timeout")).toHaveAttribute("aria-valuetext", "180 ms");
      assert.deepEqual((await page.evaluate(() => flotilla.timing())).electionMs, [180, 330]);
    });
    await chapter(page, "You set every election timeout to 180 ms.").waitFor();
    await drag(page, 170, 90);
    await chapter(page, "You set the election timeout to 90–180 ms.").waitFor();
    await drag(page, 180, 1_500);

    await chapter(page, "You set the election timeout to 90–1200 ms.").waitFor();
    await expect(accountOf(page).getByText(/^You set/)).toHaveCount(3);
  },
);

browserTest("by keys alone: open, step, crash, stop and close", "blank", async ({ page, url }) => {
  await openPaused(page, `${url}#/run?s=1&n=9`);
  const opener = page.locator("[data-tool=timing]");
  await opener.press("Enter");
  await expect(page.getByRole("heading", { name: "Timing" })).toBeFocused();

  for (const key of ["Tab", "Tab", "Tab", "Tab"]) await page.keyboard.press(key);
  await expect(slider(page, "Round trip")).toBeFocused();
  for (const key of ["End", "ArrowLeft", "ArrowLeft"]) await page.keyboard.press(key);
  await chapter(page, "You set the round trip to 1180 ms.").waitFor();
  await expect(slider(page, "Round trip")).toBeFocused();
  // Hopeless, and with so many heartbeats that it takes seconds.
  await page.evaluate(() => flotilla.timing({ heartbeatMs: 30, electionMs: [6_000, 6_000] }));
  await page.getByRole("button", { name: "Crash the leader 100 times" }).press("Enter");
  await page.locator("[data-experiment=running] svg > *").first().waitFor({ state: "attached" });
  await expect(page.getByRole("button", { name: "Stop", exact: true })).toBeFocused();
  await page.keyboard.press("Enter");

  await page.locator(PANEL).getByText(/Stopped after \d\d? crash/).waitFor();
  assert.deepEqual(await violationsOf(page, PANEL), []);
  await page.keyboard.press("Escape");
  await expect(page.locator(PANEL)).toHaveCount(0);
  await expect(opener).toBeFocused();
});

for (
  const [width, height, locale] of [[320, 568, "zh-CN"], [390, 844, "en-US"], [844, 390, "en-US"]] as const
) {
  browserTest(
    `at ${width}×${height}, seven buttons and the panel fit`,
    "blank",
    async ({ url, complaints }) => {
      await using context = await newVisitor({ viewport: { width, height }, hasTouch: true, locale });
      const page = await context.newPage();
      listenForComplaints(page, complaints);
      await openPaused(page, `${url}#/run?s=1`);

      const boxes = await page.locator(".actions button").evaluateAll((all) =>
        all.map((one) => one.getBoundingClientRect().toJSON())
      );
      const overlaps = boxes.filter((a) =>
        boxes.some((b) => a.top === b.top && a.left < b.left && a.right > b.left + 1)
      );
      assert.deepEqual([overlaps, new Set(boxes.map(({ top }) => top)).size], [[], 2]);
      await page.locator("[data-tool=timing]").tap();
      await page.locator(PANEL).waitFor();
      assert.deepEqual(await page.evaluate(coveredControls), []);
      await page.locator(`${PANEL} .start button`).tap();
      await page.locator("[data-experiment=latest]").waitFor();

      assert.equal(await page.locator(PANEL).evaluate((panel) => panel.scrollWidth - panel.clientWidth), 0);
      assert.deepEqual(await violationsOf(page, PANEL), []);
    },
  );
}
