// Every screen of a lesson has an address, and Back returns to it as the reader left it.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { waitForPhase } from "../page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;

pageTest("Back returns to a solved goal, with the reader's own moves", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/learn/two-sites`);
  await page.getByRole("button", { name: "Fail site B" }).click();
  await page.getByRole("button", { name: "Fail site A" }).click();
  await page.locator("[data-act=next]").click();
  await waitForPhase(page, "asking");

  await page.goBack();

  await page.waitForSelector("[data-step=larger][data-phase=revealed]");
  await page.getByRole("img", { name: "put x=2, ✕ timed out" }).waitFor();
});

pageTest(
  "Back from another lesson returns to the conclusion, and then to the answer",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/meet-the-crew/write`);
    await page.locator("button[data-option=A]").click();
    await page.locator("[data-act=next]").click();
    await page.locator("main a.primary").click();
    await page.waitForSelector("[data-lesson='02-election']");

    await page.goBack();
    await waitForPhase(page, "done");
    await page.goBack();

    await expect(page.locator("[data-verdict] .mine")).toHaveAttribute("data-option", "A");
    await page.locator("[data-act=again]").click();
    await waitForPhase(page, "asking");
  },
);

pageTest("a link to a conclusion does not finish the lesson", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/learn/election/done`);

  await page.waitForSelector("[data-step=crash][data-phase=asking]");
});
