/// <reference lib="dom" />
// "Be a member" in a browser, which can double-click, and reports the workers that a page starts.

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
