/// <reference lib="dom" />
// Leaves a page for another window, and returns, as with Alt+Tab. The headless shell has no windows, so this
// sends the events that a full browser does.

import type { Page } from "playwright-core";

export async function visitAnotherWindow(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const send = (type: string, bubbles: boolean) => {
      const focused = document.activeElement;
      if (focused !== document.body) focused?.dispatchEvent(new FocusEvent(type, { bubbles }));
    };
    send("blur", false);
    send("focusout", true);
    dispatchEvent(new FocusEvent("blur"));
    await new Promise(requestAnimationFrame);
    dispatchEvent(new FocusEvent("focus"));
    send("focus", false);
    send("focusin", true);
    await new Promise(requestAnimationFrame);
  });
}
