// "Be a member" in the page: its links.

import { pageTest } from "#tests/support/in_process.ts";
import { expect } from "#tests/support/shown.ts";

pageTest(
  "a link holds a whole game, and its rules lead to their exercises and back",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/play/figure-8?a=yyy.yny.y.ny.nnnny.nyny.nyy.nyn.nnyny.nn`);

    await expect(page.locator("[data-summary]")).toHaveText(/9 of 10 rounds, and 30 of 31 answers right/, {
      useInnerText: true,
    });
    await page.getByRole("link", { name: "Write this rule" }).nth(1).click();
    await page.getByRole("heading", { name: "What is committed" }).waitFor();
    await page.locator("[data-play]").click();
    await page.getByRole("heading", { name: "Figure 8" }).waitFor();
  },
);

pageTest(
  "opens URLs with an invalid game or no class",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/play/nothing?a=%3Cb%3E.yyyyyyyyyyyyyyyy`);
    for (const mistake of ["#/play/nothing", "a=<b>.yyyyyyyyyyyyyyyy"]) {
      await page.getByRole("alert").getByText(mistake).waitFor();
      await page.getByRole("link", { name: "Open the page without it" }).click();
    }
    await page.getByRole("heading", { name: "The first vote" }).waitFor();

    await page.goto(`${url}#/play/hall`);
    await page.locator("[data-link=noClass] a").click();

    await page.locator("[data-part=figure-8]").waitFor();
  },
);
