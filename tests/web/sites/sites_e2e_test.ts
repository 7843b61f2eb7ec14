/// <reference lib="dom" />
// Sites in a real Chromium: the menu that places members, the stage's boxes and links, and what a reload
// keeps.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import {
  openPlayground,
  turnOnAllControls,
  violationsOf,
  waitForAllMembers,
} from "../../support/watch_steps.ts";
import { accountOf, quorumOf } from "../../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

const sitesOf = (page: Page) =>
  page.evaluate(() => Object.values(flotilla.sites()).map(({ length }) => length));

async function middleOf(page: Page, selector: string): Promise<[number, number]> {
  const { x, y, width, height } = (await page.locator(selector).boundingBox())!;
  return [x + width / 2, y + height / 2];
}

browserTest(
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
      const startMs = flotilla.run().nowMs;
      await flotilla.put("x", "2");
      return flotilla.run().nowMs - startMs;
    });
    assert.ok(tookMs >= 30, `every quorum needs a site that is 30 ms away, and the write took ${tookMs} ms`);

    await page.evaluate(() => flotilla.force("infra1"));
    await page.getByText("Invariants are not checked").waitFor();
    assert.deepEqual(await sitesOf(page), [1, 1, 2]);
  },
);

browserTest(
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

browserTest(
  "a forced restart shows a split brain, and no broken invariant",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?sites=3+2`);
    await page.waitForSelector("[data-member=infra5]");
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.waitForSelector("[data-role=leader]");
    await page.evaluate(() => flotilla.cutSites("A", "B"));
    await page.locator("[data-member=infra4]").focus();
    await page.keyboard.press("Enter");

    await page.getByRole("menuitem", { name: "Force a new cluster" }).click();
    await quorumOf(page).getByText("Two clusters accept writes.").waitFor({ state: "attached" });
    await page.evaluate(async () => {
      await flotilla.put("x", "old", "infra1");
      await flotilla.put("x", "new", "infra4");
      await flotilla.healSites("A");
    });

    await page.waitForSelector("[data-site=A][data-down=true]");
    await turnOnAllControls(page);
    await page.getByText("Invariants are not checked").waitFor();
    assert.equal(await page.locator(".violated").count(), 0);
  },
);

browserTest(
  "sites fail, links are cut and members move, by mouse and by keyboard",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?sites=2+2+1&rtt=A-B=4`);
    await page.waitForSelector("[data-member=infra5]");
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.waitForSelector("[data-role=leader]");
    await quorumOf(page).getByText("It survives the loss of any one site.").waitFor({ state: "attached" });
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.locator("[data-site=A]").click({ position: { x: 20, y: 12 } });
    await page.getByRole("menuitem", { name: "Fail site A" }).click();
    await accountOf(page).getByText(/^You crashed infra1 and infra2/).waitFor();
    await quorumOf(page).getByText("Sites B and C have it, with none to spare.").waitFor({
      state: "attached",
    });
    await page.locator('[data-trunk="B C"]').focus();
    await page.keyboard.press("x");
    await page.waitForSelector("[data-quorum=lost]");
    await page.keyboard.press("Enter");
    await page.getByRole("menuitem", { name: "Heal the link" }).click();
    await page.locator("[data-site=A]").focus();
    await page.keyboard.press("x");
    await quorumOf(page).getByText("It survives the loss of any one site.").waitFor({ state: "attached" });

    await page.mouse.move(...await middleOf(page, "[data-member=infra5]"));
    await page.mouse.down();
    await page.mouse.move(...await middleOf(page, "[data-member=infra1]"), { steps: 3 });
    await page.getByText("This makes 3+2.").waitFor();
    await page.mouse.up();
    await page.waitForSelector("[data-site=C]", { state: "detached" });
    assert.deepEqual(await sitesOf(page), [3, 2]);

    for (const name of ["infra3", "infra4"]) {
      await page.locator(`[data-member=${name}]`).focus();
      await page.keyboard.press("Enter");
      await page.getByRole("menuitem", { name: "Move to site A" }).click();
    }
    await page.waitForFunction(() => document.querySelectorAll("[data-link]").length === 10);
  },
);
