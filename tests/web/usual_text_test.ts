// The screens on which most page tests end. The other transcripts only count the lines that these show.

import { pageTest } from "../support/in_process.ts";
import { openPlayground, waitForAllMembers } from "../support/watch_steps.ts";

pageTest("the playground", "site", async ({ page }) => {
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await waitForAllMembers(page);
  await page.waitForTimeout(2_000);
});

pageTest("the playground with all controls", "site", async ({ page }) => {
  await openPlayground(page);
  await page.waitForTimeout(2_000);
});

pageTest("the list of lessons", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn`);
  await page.getByRole("heading", { level: 1 }).waitFor();
  await page.waitForTimeout(600);
});

pageTest("the sizing page", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/lab`);
  await page.getByRole("heading", { level: 1 }).waitFor();
  await page.waitForTimeout(600);
});
