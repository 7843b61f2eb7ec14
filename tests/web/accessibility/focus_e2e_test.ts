/// <reference lib="dom" />
// The focus is never hidden or dropped, and nothing needs dragging (WCAG 2.4.11 and 2.5.7).

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { HANDOVER_MS } from "#web/kit/focus_keeper.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla, stops;

/** A laptop, at 100% and at 200% zoom. */
const SIZES = [{ width: 1366, height: 650 }, { width: 683, height: 325 }];
/** Each address, with a part that is drawn late. */
const PAGES = {
  "run?s=7c1f&n=3&p=teach&r=etcd&at=1500": "[data-tool=write]",
  "learn": "[data-lesson-row]",
  "learn/meet-the-crew/crash": "[data-option]",
  "learn/tolerance": "[data-move]",
  "learn/tolerance/your-turn": "[data-brief]",
  "lab": "[data-tolerance]",
  "setup": "main pre, main code",
  "attach": "main form input",
};
const KEYS = ["Tab", "Shift+Tab"];
const STOP_COUNT_MAX = 200;

browserTest("the focus is visible at every stop of the main pages", "blank", async ({ page, url }) => {
  const hidden: string[] = [];
  for (const [turn, [address, part]] of Object.entries(PAGES).entries()) {
    await page.goto(`${url}#/${address}`);
    for (const [at, size] of SIZES.entries()) {
      // Bars hide the most at 200%. At 100%, the short form checks only the playground.
      if (!IS_LONG_FORM && at === 0 && turn > 0) continue;
      await page.setViewportSize(size);
      await page.evaluate(() => new Promise(requestAnimationFrame));
      await page.waitForSelector(part, { state: "attached" });
      // The short form goes forwards at one size, and backwards at the other.
      for (const key of IS_LONG_FORM ? KEYS : [KEYS[(turn + at) % KEYS.length]]) {
        const names = await hiddenStops(page, key);
        hidden.push(...names.map((name) => `${address}, ${size.width} px, ${key}: ${name}`));
      }
    }
  }
  assert.deepEqual(hidden, []);
});

/** Goes once around the page, from its first control. */
async function hiddenStops(page: Page, key: string): Promise<readonly string[]> {
  const hidden: string[] = [];
  await page.locator("button.skip").focus();
  for (let count = 0; count < STOP_COUNT_MAX; count++) {
    await page.keyboard.press(key);
    const { name, isVisible, isSilent, isFirst } = await page.evaluate(describeFocus);
    if (isFirst && count > 3) return hidden;
    if (!isVisible) hidden.push(name);
    if (isSilent) hidden.push(`${name} is in a drawing without a role`);
  }
  return [...hidden, "the focus is trapped"];
}

/** Runs in the page. */
async function describeFocus() {
  const focused = document.activeElement!;
  const control = focused.closest("label") ?? focused;
  const shares = [0.5, 0.1, 0.9];
  const isSeen = () =>
    focused === document.body ||
    [...control.getClientRects()].some(({ left, top, width, height }) =>
      height > innerHeight ||
      shares.some((x) =>
        shares.some((y) => control.contains(document.elementFromPoint(left + x * width, top + y * height)))
      )
    );
  if (!isSeen()) await new Promise(requestAnimationFrame);
  const name = (focused.ariaLabel ?? control.textContent!).slice(0, 40);
  // Orca takes such a drawing for another document, and says nothing at the Tab into or out of it.
  const isSilent = focused.closest("svg:not([role=none], [role][aria-label])") !== null;
  return { name, isVisible: isSeen(), isSilent, isFirst: focused.matches("button.skip") };
}

browserTest("the intro pauses, and no press drops the focus", "site", async ({ page }) => {
  await page.locator("footer [data-clock=running]").click();
  await page.locator(".paused button").press("Enter");
  await expect(page.locator(".stage")).toBeFocused();

  await page.getByRole("button", { name: "Crash the leader" }).press("Enter");
  await expect(page.getByRole("button", { name: /^Bring infra\d back/ })).toBeFocused();

  await page.getByRole("button", { name: "Open", exact: true }).press("Enter");
  await expect(page.locator("[data-headline] h2")).toBeFocused();

  await page.locator("[data-tool=write]").click();
  const read = page.getByRole("button", { name: /^Read x/ });
  await read.evaluate((button: HTMLElement) => {
    button.focus();
    button.click();
  });
  await expect(read).toBeFocused();

  await page.setViewportSize({ width: 844, height: 340 });
  await expect(read).toBeInViewport({ ratio: 1 });
});

browserTest("Skip the intro leads to the headline, in an update of its own", "site", async ({ page }) => {
  const skip = page.getByRole("button", { name: "Skip the intro" });
  await page.locator("footer [role=slider]").waitFor();
  await skip.focus();
  await page.evaluate(() => {
    globalThis.stops = [];
    addEventListener("focusin", ({ target }) => {
      stops.push(target.localName);
      setTimeout(() => stops.push("task"));
    });
  });

  await page.keyboard.press("Enter");

  await expect(page.locator("[data-headline] h2")).toBeFocused();
  assert.deepEqual(await page.evaluate(() => stops.slice(0, 3)), ["section", "task", "h2"]);
});

browserTest(
  "at 200% zoom, a lesson and a new step beside the playground begin with their titles in view",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize(SIZES[1]);
    await page.goto(`${url}#/learn`);

    await page.getByRole("link", { name: "Two of five members" }).first().press("Enter");
    await page.waitForSelector("[data-step=quorum] h1:focus");
    await page.waitForSelector(".drawing [data-member]");

    await expect(page.locator("h1:focus")).toBeInViewport({ ratio: 1 });

    await page.goto(`${url}#/learn/meet-the-crew/crash`);
    await page.locator("button[data-option]").first().click();
    await page.evaluate(() => flotilla.speed(20));
    await page.locator("[data-act=next]").waitFor();
    await page.getByRole("switch").click();

    await page.locator("[data-act=next]").press("Enter");

    await expect(page.getByRole("heading", { name: "The old leader returns" })).toBeInViewport({ ratio: 1 });
  },
);

browserTest(
  "at 200% zoom, a puzzle is not squeezed into a strip, and a click on its bar moves a point",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize(SIZES[1]);
    await page.goto(`${url}#/learn/linearizable`);
    await page.waitForSelector(".drawing .track");

    const hiddenHeight = await page.locator(".drawing").evaluate((one) =>
      one.scrollHeight - one.clientHeight
    );

    assert.equal(hiddenHeight, 0);

    await page.setViewportSize(SIZES[0]);
    await page.locator("[data-option]").first().click();
    const point = page.locator("[data-point='0'][aria-disabled=false]");
    const before = await point.getAttribute("style");
    const bar = page.locator(".track .bar").first();

    await bar.click({ position: { x: (await bar.boundingBox())!.width - 8, y: 15 } });

    await assertShown(async () => await point.getAttribute("style") !== before, true);
  },
);

browserTest("a key that is quicker than the focus reaches the new step", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/meet-the-crew/crash`);
  await page.locator("button[data-option]").first().click();
  await page.evaluate(() => flotilla.speed(20));
  await page.locator("[data-act=next]").waitFor();
  // Only a key can end the handover now.
  await page.evaluate((handoverMs) => {
    const later = setTimeout;
    globalThis.setTimeout = (task, ms) => ms === handoverMs ? 0 : later(task, ms);
  }, HANDOVER_MS);

  await page.locator("[data-act=next]").press("Enter");
  await page.waitForSelector("[data-step=back] button[data-option]");
  await page.keyboard.press("Enter");

  await expect(page.locator("button[data-option]").first()).toBeFocused();
});
