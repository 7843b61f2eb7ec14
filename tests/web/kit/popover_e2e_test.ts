/// <reference lib="dom" />
// Every popover takes the focus, closes at Escape and at a press outside, and returns the focus.

import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { openRun } from "../../support/watch_steps.ts";

const POPOVER = ":is([role=dialog], [role=menu])";

browserTest(
  "each popover takes and returns the focus, closes at a press outside, and comes into view in a low window",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.pauseClock());

    for (const opener of await page.locator("button[aria-haspopup]:visible").all()) {
      await opener.press("Enter");
      await page.locator(`${POPOVER}:focus-within`).waitFor();
      await page.keyboard.press("Escape");
      await expect(opener).toBeFocused();

      await opener.press("Enter");
      await page.locator(POPOVER).waitFor();
      await page.mouse.click(2, 400);
      await expect(page.locator(POPOVER)).toHaveCount(0);
    }

    const share = page.getByRole("button", { name: "Share this moment" });
    await share.press("Enter");
    await page.getByRole("button", { name: "Embed" }).press("Enter");
    await page.locator(`${POPOVER}:focus-within [data-embed-lines=frame]`).waitFor();
    await page.keyboard.press("Escape");
    await expect(share).toBeFocused();

    await page.evaluate(() => flotilla.resumeClock());
    await page.evaluate(() => flotilla.put("token", "secret"));
    await page.setViewportSize({ width: 780, height: 390 });
    await page.getByRole("button", { name: "Time", exact: true }).click();

    await page.getByRole("button", { name: "Share this moment" }).click();
    await expect(page.getByText("Nothing is copied yet.").first()).toBeInViewport({ ratio: 0.9 });
    await page.getByRole("button", { name: "Copy the link" }).click();
    await expect(page.locator("[data-run-link]")).toBeInViewport({ ratio: 0.9 });
  },
);
