// The top bar while the page below it changes.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

pageTest("a page's part of the top bar leaves with the page", "blank", async ({ page, url }) => {
  const bar = page.locator(".top-bar");
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto(`${url}#/learn`);
    await page.locator("[data-lesson-row]").first().waitFor();
    const plain = await bar.textContent();

    for (const name of ["gallery", "run?n=7", "learn/two-sites/even", "setup"]) {
      await page.goto(`${url}#/${name}`);
      await expect(bar).not.toHaveText(plain);
      await expect(bar).toHaveCount(1);
      await page.goto(`${url}#/learn`);
      await expect(bar).toHaveText(plain);
    }
  }
});
