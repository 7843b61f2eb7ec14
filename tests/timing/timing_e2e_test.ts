/// <reference lib="dom" />
// What only a browser shows of Timing and its hundred crashes: drags, the focus, a real worker, and small windows.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest } from "../support/browser.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { coveredControls } from "../web/monkey/screen_faults.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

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
  await page.locator("[data-result=running] .cross").first().waitFor({ state: "attached" });
  await page.getByRole("button", { name: "Stop", exact: true }).press("Enter");

  await expect(slider(page, "Heartbeat")).toHaveAttribute("aria-valuetext", "30 ms");
  await expect(page.getByRole("link", { name: "Show the last results" })).toHaveCount(0);
  assert.deepEqual(await violationsOf(page, PANEL), []);
  await page.keyboard.press("Escape");
  await expect(page.locator(PANEL)).toHaveCount(0);
  await expect(opener).toBeFocused();
});

const PHONES = [[320, 568, "zh-CN"], [844, 390, "en-US"], [390, 844, "en-US"]] as const;

for (const [width, height, locale] of IS_LONG_FORM ? PHONES : PHONES.slice(0, 2)) {
  browserTest(
    `at ${width}×${height}, seven buttons, the panel and its result fit`,
    { viewport: { width, height }, hasTouch: true, locale },
    async ({ page, url }) => {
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
      assert.equal(await page.locator(PANEL).evaluate((panel) => panel.scrollWidth - panel.clientWidth), 0);
      assert.deepEqual(await violationsOf(page, PANEL), []);
      // The hundred crashes take most of the time, so the short form has them on the narrowest screen.
      if (!IS_LONG_FORM && width > 320) return;
      await page.locator(`${PANEL} .start button`).tap();
      await page.locator("[data-result=complete]").waitFor();

      assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth), 0);
      assert.deepEqual(await violationsOf(page, "main"), []);
    },
  );
}

browserTest(
  "a press beside a dot plays its crash, and Back returns to that dot",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/watch/crashes?n=5&timeouts=150-180&seed=101&v=6`);
    await expect(page.locator("[data-finding]")).toHaveText(/182 ms.*358 ms or more.*31 of 100/s);
    const { x, y, width } = (await page.locator("circle.moreTerms").last().boundingBox())!;

    await page.mouse.click(x + width + 5, y);
    await page.getByRole("link", { name: "Play it in Watch" }).click();
    await expect(page.locator("[data-played]")).toHaveText(/Crash 80: 577 ms, 3 terms/);
    await page.goBack();

    await expect(page.getByRole("slider")).toHaveAttribute("aria-valuetext", "Crash 80: 577 ms, 3 terms");
  },
);

const clusterHeight = (page: Page) =>
  page.locator(".stage [data-member]").evaluateAll((members) => {
    const boxes = members.map((one) => one.querySelector("circle")!.getBoundingClientRect());
    return Math.max(...boxes.map(({ bottom }) => bottom)) - Math.min(...boxes.map(({ top }) => top));
  });

browserTest(
  "at 150%, the list folds, and the cluster is no smaller on the screen; a laptop at 100% keeps its list",
  "blank",
  async ({ page, url }) => {
    const fold = page.getByRole("button", { name: "What happened" });
    /** As Chromium shows a window of this size. */
    const show = async (width: number, height: number, zoom: number) => {
      await page.evaluate((value) => void Object.defineProperty(window, "outerWidth", { value }), width);
      await page.setViewportSize({ width: Math.round(width / zoom), height: Math.round(height / zoom) });
    };
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openPaused(page, `${url}#/run?s=1&n=5`);

    for (const [width, height] of [[1280, 720], [1920, 945], ...IS_LONG_FORM ? [[1920, 1080]] : []]) {
      await show(width, height, 1);
      await fold.waitFor({ state: "detached" });
      await page.evaluate(() =>
        new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
      );
      const usualHeight = await clusterHeight(page);
      await show(width, height, 1.5);
      await fold.click();
      await accountOf(page).waitFor();

      const zoomedHeight = 1.5 * await clusterHeight(page);
      assert(zoomedHeight >= usualHeight, `${width}×${height}: ${zoomedHeight} and ${usualHeight} px`);
    }
  },
);

for (const [width, height] of [[390, 664], [802, 293]] as const) {
  browserTest(
    `at ${width}×${height}, the first change moves no control, and every button can be reached`,
    { viewport: { width, height }, hasTouch: true },
    async ({ page, url }) => {
      await page.goto(`${url}#/watch/timing`);
      const more = page.getByRole("button", { name: "Lose more messages" });
      await more.scrollIntoViewIfNeeded();
      const boxesOf = () => Promise.all([more, page.locator(PANEL)].map((one) => one.boundingBox()));
      const before = await boxesOf();

      await more.tap();
      await page.locator("[data-unsaved]").waitFor();

      assert.deepEqual(await boxesOf(), before);
      const covered = await page.locator(`.actions button:visible, ${PANEL} button`).evaluateAll((buttons) =>
        buttons.filter((button) => {
          button.scrollIntoView({ block: "center" });
          const { left, width, bottom } = button.getBoundingClientRect();
          return !button.contains(document.elementFromPoint(left + width / 2, bottom - 2));
        }).map((button) => button.textContent)
      );
      assert.deepEqual(covered, []);
    },
  );
}
