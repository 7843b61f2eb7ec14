/// <reference lib="dom" />
// A phone's overlays belong to the page on which they were opened.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

pageTest("on a phone an overlay closes when another page opens", {
  opens: "site",
  viewport: { width: 390, height: 844 },
}, async ({ page }) => {
  await page.locator("[data-role=leader]").first().waitFor();
  const sheet = page.locator(".sheet");

  await page.getByRole("button", { name: "Skip the intro" }).click();
  await page.getByRole("switch").check();
  // Two lessons share one stage; the lab has none.
  for (const hash of ["#/learn/election", "#/learn/meet-the-crew/crash", "#/"]) {
    await page.locator("nav.tabs").getByRole("button", { name: "Cluster" }).click();
    await page.locator("[data-member]").first().dispatchEvent("click");
    await sheet.waitFor();
    await page.evaluate((hash) => (location.hash = hash), hash);
    await sheet.waitFor({ state: "detached" });
  }
  await page.locator("[data-member]").first().dispatchEvent("click");
  await sheet.waitFor();
  await page.evaluate(() => (location.hash = "#/lab"));
  await page.locator("[data-member]").first().waitFor({ state: "detached" });
  await page.goBack();
  await page.locator("[data-member]").first().waitFor();
  await expect(sheet).toHaveCount(0);
});
