// The staged log repair, as the log matrix and the account show it.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

pageTest(
  "the staged repair shows the compared cells, the next index and the message of each step",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1`);
    await page.locator("[data-tool=cluster]").click();
    await page.getByRole("menuitem", { name: "A log repair" }).click();
    await page.locator("[data-step]", { hasText: "healed" }).waitFor();

    await page.keyboard.press("PageDown");
    for (
      const [caption, compared, also] of [
        ["do you have entry 11", 11, page.locator("[data-next='12']", { hasText: /next/i })],
        ["says no", 11, page.locator("[data-label]", { hasText: "no: log mismatch" })],
        ["goes back to entry 9", 9, page.locator("[data-next='10']")],
        ["drops x=2 and x=3", 10, page.locator("[data-outcome=discard]")],
      ] as const
    ) {
      await page.keyboard.press("PageDown");
      await page.locator("[data-step]", { hasText: caption }).waitFor();
      await expect(page.locator(`[data-compared='${compared}']`)).toHaveCount(2);
      await also.waitFor({ state: "attached" });
    }

    await page.locator("[data-outcome=discard]").getByRole("button", { name: "Why?" }).click();
    await page.getByRole("button", { name: "Replay" }).click();
    await page.getByRole("button", { name: "Next step (1/5)" }).click();
    await page.locator("[data-step]", { hasText: "do you have entry 11" }).waitFor();
  },
);
