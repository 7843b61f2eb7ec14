// The log survives a change of size that turns an entry into a fold.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

/** A run of five members, with more entries than fit. */
const LINK = Deno.readTextFileSync(new URL("folding_link.txt", import.meta.url)).trim();

pageTest("a link opens although the log folds as it is first laid out", "blank", async ({ page, url }) => {
  await page.goto(`${url}${LINK}`);
  await page.locator("section.account").waitFor();

  await page.getByRole("button", { name: /^Show entries/ }).first().waitFor();
  await expect(page.locator("[data-log-row]")).toHaveCount(5);
});
