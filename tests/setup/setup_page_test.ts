// The setup page, without a browser.

import { pageTest } from "../support/in_process.ts";

pageTest("the setup page computes the members' IDs", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/setup/machines`);

  await page.locator("[data-id]", { hasText: "c7c6b5d4a7ab669c" }).waitFor();
});
