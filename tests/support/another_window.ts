/// <reference lib="dom" />
// Leaves a page for another window, and returns, as with Alt+Tab. The headless shell has no windows, so this
// sends the events that a full browser does.

import type { Page } from "playwright-core";

/** @param nextFrame for a page whose clock is paused. */
export async function visitAnotherWindow(
  page: Page,
  nextFrame: () => Promise<unknown> = () => page.evaluate(() => new Promise(requestAnimationFrame)),
): Promise<void> {
  for (const isLeaving of [true, false]) {
    await page.evaluate((isLeaving) => {
      const focused = document.activeElement === document.body ? null : document.activeElement;
      if (!isLeaving) dispatchEvent(new FocusEvent("focus"));
      focused?.dispatchEvent(new FocusEvent(isLeaving ? "blur" : "focus"));
      focused?.dispatchEvent(new FocusEvent(isLeaving ? "focusout" : "focusin", { bubbles: true }));
      if (isLeaving) dispatchEvent(new FocusEvent("blur"));
    }, isLeaving);
    await nextFrame();
  }
}
