/// <reference lib="dom" />
// Sites in the page: the menu that places members, the stage's boxes and links, and what a reload keeps.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground, waitForAllMembers } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const sitesOf = (page: Page) =>
  page.evaluate(() => Object.values(flotilla.sites()).map(({ length }) => length));

pageTest(
  "a live cluster keeps its sites and moves over a reload, and in a branch",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.locator("[data-placement]").click();
    await page.getByLabel("Members per site").fill("2+x");
    await page.locator("[data-placement-form] [role=alert]").waitFor();
    await page.getByLabel("Members per site").fill("2+1+1L");
    await page.keyboard.press("Enter");
    await page.waitForSelector('[data-member=infra4][data-role="learner"]');
    await page.waitForSelector("[data-role=leader]");
    await expect(page.locator("[data-trunk]")).toHaveCount(3);
    await expect(page.locator("[data-link]")).toHaveCount(0);

    await page.evaluate(async () => {
      flotilla.speed(1 / 4);
      await flotilla.move("infra2", "C");
      await flotilla.roundTrip("A", "B", 40);
      await flotilla.put("x", "1");
    });
    await page.reload();
    await page.waitForSelector("[data-role=leader]");
    await waitForAllMembers(page);

    assert.deepEqual(await sitesOf(page), [1, 1, 2]);
    await expect(page.locator('[data-trunk="A B"]')).toHaveAttribute("aria-label", /40 ms/);
    const tookMs = await page.evaluate(async () => {
      flotilla.speed(1 / 4);
      // Members act on whole milliseconds.
      const startMs = Math.floor(flotilla.run().nowMs);
      await flotilla.put("x", "2");
      return flotilla.run().nowMs - startMs;
    });
    assert.ok(tookMs >= 30, `every quorum needs a site that is 30 ms away, and the write took ${tookMs} ms`);

    await page.evaluate(() => flotilla.force("infra1"));
    await page.getByText("Invariants are not checked").waitFor();
    assert.deepEqual(await sitesOf(page), [1, 1, 2]);
  },
);

pageTest(
  "a member that is added to a live site that is cut off is cut off, too",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.locator("[data-placement]").click();
    await page.getByLabel("Members per site").fill("2+1L");
    await page.keyboard.press("Enter");
    await page.waitForSelector('[data-member=infra3][data-role="learner"]');
    await page.evaluate(() => flotilla.speed(1 / 4));
    await page.waitForFunction(() => flotilla.members().every(({ joined }) => joined === 3));
    await page.evaluate(() => flotilla.cutSites("A", "B"));

    await page.evaluate(() => flotilla.addMember());

    await page.waitForFunction(() => flotilla.cuts().length === 6);
  },
);

pageTest(
  "the placement form keeps its answer during typing, and never starts a refused text's beginning",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.locator("[data-placement]").click();
    const form = page.locator("[data-placement-form]");
    await page.getByLabel("Members per site").fill("");

    await page.keyboard.type("3 masters + 2 nodes");
    await expect(form.getByRole("textbox")).toHaveCount(2);
    await expect(form.getByRole("alert")).toHaveCount(0);
    await page.keyboard.press("Enter");

    await form.getByRole("alert").getByText("“masters” and “nodes”").waitFor();
    await expect(form.getByRole("textbox")).toHaveCount(1);
    await expect(page.locator("[data-member=infra4]")).toHaveCount(0);
    await form.getByRole("button", { name: "2+2+1" }).click();
    await expect(page.getByLabel("Members per site")).toHaveValue("2+2+1");
    await expect(form.getByRole("alert")).toHaveCount(0);
  },
);
