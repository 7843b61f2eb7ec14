/// <reference lib="dom" />
// What helps a user of the keys leaves a user of the pointer alone, and the reverse.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { visitAnotherWindow } from "../../support/another_window.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { openRun } from "../../support/watch_steps.ts";
import { scrollPositions, shownRing } from "../monkey/screen_faults.ts";

declare const flotilla;

/** What a user of the pointer does on Watch. */
const USES: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  async "a choice in Write's menu"(page) {
    await page.getByRole("button", { name: "Write through which member?" }).click();
    await page.getByRole("menuitem", { name: /infra1/ }).click();
  },
  async "Share, and Escape"(page) {
    await page.getByRole("button", { name: /^Share/ }).click();
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
  },
  async "the legend, and Escape"(page) {
    await page.getByRole("button", { name: "Legend" }).click();
    await page.getByRole("dialog").waitFor();
    await page.keyboard.press("Escape");
  },
  async "a tab of the inspector, and Escape"(page) {
    await page.locator("[data-member=infra2]").click();
    await page.getByRole("tab", { name: "Disk" }).click();
    await page.keyboard.press("Escape");
  },
  async "the text of What happened, and Shift"(page) {
    await page.locator(".account [data-line] span").last().click();
    await page.keyboard.press("Shift");
  },
  async "a drag that leaves the timeline, and Escape"(page) {
    await page.getByRole("slider", { name: "Timeline" }).dragTo(page.locator(".stage"));
    await page.keyboard.press("Escape");
  },
  async "the switch"(page) {
    await page.getByRole("switch").click();
  },
};

browserTest("after the mouse there is no ring, and the keys act on the stage", "blank", async (test) => {
  const { page, url } = test;
  await openRun(page, url);
  await page.evaluate(() => {
    flotilla.speed(1 / 80);
    // The page has taken a key if it prevents its default.
    addEventListener("keydown", (event) => Reflect.set(globalThis, "wasTaken", event.defaultPrevented));
  });
  for (const [name, use] of Object.entries(USES)) {
    await use(page);
    await page.getByRole("dialog").waitFor({ state: "detached" });
    assert.deepEqual(await page.evaluate(shownRing), [], name);

    await page.keyboard.press("PageUp");
    assert.ok(await page.evaluate("wasTaken"), `${name}: a clicker steps`);
    await page.locator("[data-clock=paused]").waitFor();
    await page.keyboard.press("Space");
    await page.locator("[data-clock=running]").waitFor();
    assert.deepEqual(await page.evaluate(shownRing), [], `${name}, and Space`);

    await page.keyboard.press("3");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("menu"), name).toBeVisible();
    for (const _ of ["the menu", "the selection"]) await page.keyboard.press("Escape");
  }
});

browserTest(
  "after the mouse, the keys get the ring and their lists back, and no drag or focus is left behind",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url, 8);
    await page.evaluate(() => flotilla.speed(1 / 80));
    const choices = page.getByRole("button", { name: "Write through which member?" });

    await choices.click();
    await expect(page.getByRole("menuitem").first()).toBeFocused();
    await page.keyboard.press("ArrowDown");
    assert.equal((await page.evaluate(shownRing)).length, 1);
    await page.keyboard.press("Escape");
    await expect(choices).toBeFocused();

    await choices.click();
    await page.keyboard.press("Escape");
    await page.keyboard.press("Tab");
    assert.deepEqual(await page.evaluate(shownRing), ['a ring around button "Read x"']);

    // Page Down scrolls a list that Tab has reached, and does not step.
    await page.locator(".account").press("PageDown");
    await page.evaluate(() => new Promise(requestAnimationFrame));
    await expect(page.locator("[data-clock=running]")).toBeVisible();

    // A drag that is released off the stage leaves no member on the pointer.
    const stage = (await page.locator(".stage").boundingBox())!;
    await page.locator("[data-member=infra1]").hover();
    await page.mouse.down();
    await page.mouse.move(stage.x - 100, stage.y);
    await page.mouse.up();

    await page.mouse.move(stage.x + 5, stage.y + 5);

    await page.evaluate(() => new Promise(requestAnimationFrame));
    assert.equal(await page.locator(".stage").getByText("Isolate").count(), 0);

    // A click without a pointer, on a button that disables itself, leaves the focus in its group.
    await page.evaluate(() => flotilla.speed(1));
    await page.locator("[data-resize=add]").evaluate((button: HTMLElement) => {
      button.focus();
      button.click();
    });
    await expect(page.locator("[data-resize=add]")).toHaveAttribute("disabled");
    await expect(page.locator(".stepper")).toBeFocused();
  },
);

const PLACES = [["sizing/", "main figure button"], ["#/lab", "[data-tolerance] button"]] as const;

for (const [address, control] of PLACES) {
  browserTest(`a return from another window keeps the place in ${address}`, "blank", async (test) => {
    const { page, url } = test;
    await page.setViewportSize({ width: 1280, height: 400 });
    await page.goto(url + address);
    const button = page.locator(control).first();
    for (const [press, key] of [["click", "Alt"], ["click", "Control+c"], ["Enter", "Alt"]]) {
      await (press === "click" ? button.click() : button.press(press));
      await page.evaluate(scrollPositions);
      await page.locator("main :is(a, button):visible").last().scrollIntoViewIfNeeded();
      await expect(button).not.toBeInViewport();
      const before = await page.evaluate(scrollPositions);

      await page.keyboard.press(key);
      await visitAnotherWindow(page);

      assert.equal(await page.evaluate(scrollPositions), before, `${press}, ${key}`);
    }
  });
}
