// One short visit to the page "Incidents". incidents_page_slow_test.ts plays whole incidents.

import { pageTest } from "#tests/support/in_process.ts";
import { type } from "./page_steps.ts";

pageTest("an incident opens from the list, and its terminal answers", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/incidents`);
  await page.getByRole("link", { name: "The database is full" }).click();
  await page.locator("[data-drill=quota-full]").waitFor();

  await type(page, "etcdctl alarm list", "alarm:NOSPACE");
});
