/// <reference lib="dom" />
// "Be a member" in the page.

import assert from "node:assert/strict";
import { browserTest } from "#tests/support/browser.ts";
import { expect } from "#tests/support/shown.ts";

browserTest(
  "a wrong vote loses x=7, is marked in the story, and can be taken back",
  "blank",
  async ({ page, url }) => {
    const workers: string[] = [];
    page.on("worker", (worker) => workers.push(worker.url()));
    await page.goto(`${url}#/play/missing-write`);
    await page.locator("[data-start]").click();
    await page.getByRole("heading", { name: "infra2 asks for your vote in term 2." }).waitFor();
    await expect(page.locator("[data-seat] .disc.unheard")).toHaveCount(2);

    await page.keyboard.press("y");
    await page.locator("[data-outcome=lost]").waitFor();

    await expect(page.locator("[data-line=answer]")).toHaveText(
      /infra4 \(you\) votes for infra2.*your answer/s,
      { useInnerText: true },
    );
    await expect(page.locator("[data-log]")).toHaveCount(5);
    assert.match(page.url(), /#\/play\/missing-write\?a=\.\.y$/);
    await page.locator("[data-take-back]").click();
    await page.locator("[data-answer=no]").dblclick();
    await page.getByRole("heading", { name: "infra5 asks for your vote in term 3." }).waitFor();
    await page.locator("[data-answer=yes]").click();
    await page.locator("[data-outcome=kept]").waitFor();
    await expect(page.locator("[data-grade=right]")).toHaveCount(2);
    assert.deepEqual(workers, []);
  },
);

browserTest(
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

browserTest(
  "opens URLs with an invalid game or no class",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/play/nothing?a=%3Cb%3E.yyyyyyyyyyyyyyyy`);
    await page.getByRole("heading", { name: "The first vote" }).waitFor();

    await page.goto(`${url}#/play/hall`);
    await page.locator("[data-link=noClass] a").click();

    await page.locator("[data-part=figure-8]").waitFor();
  },
);
