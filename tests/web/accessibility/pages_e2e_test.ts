/// <reference lib="dom" />
// axe checks the pages under "More", on a laptop and on a phone. Page tests check what they say.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import { MOMENTS } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { momentsEn } from "#web/pages/classic_scenarios/en.ts";
import { galleryEn } from "#web/pages/gallery/en.ts";
import { galleryZh } from "#web/pages/gallery/zh.ts";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import { snapshotZh } from "#web/pages/snapshot/zh.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { give } from "../../snapshot/page_steps.ts";
import { sampleSnapshot } from "../../snapshot/sample_snapshot.ts";
import { browserTest } from "../../support/browser.ts";
import { alertWith } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { violationsOf } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const FILE = sampleSnapshot();
const checkAxe = async (page: Page) => assert.deepEqual(await violationsOf(page, "#app"), [], page.url());
const scrollsSideways = (page: Page) =>
  page.evaluate(() => document.documentElement.scrollWidth > innerWidth);

browserTest("the pages break no rule of axe", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/possible?logs=1 1/1 1/-`);
  await page.waitForSelector("[data-verdict=possible]");
  await checkAxe(page);

  await page.goto(`${url}#/snapshot`);
  await page.getByRole("button", { name: snapshotEn.choose }).waitFor();
  await checkAxe(page);
  await give(page, "backup.db", FILE);
  await page.waitForSelector("[data-found='152']");
  await checkAxe(page);

  await page.goto(`${url}#/moments`);
  await page.waitForFunction(
    (count) => [...document.images].filter(({ naturalWidth }) => naturalWidth > 0).length === count,
    MOMENTS.length,
  );
  await checkAxe(page);
  await page.getByRole("link", { name: momentsEn.moments["disk-rot"]!.title }).click();
  await page.waitForSelector("[data-member='infra3'][data-state='refused']");
  await checkAxe(page);

  await page.goto(`${url}#/gallery`);
  await page.getByRole("heading", { name: galleryEn.title }).waitFor();
  await checkAxe(page);
  await page.locator("[data-rule=moreThanHalf] a").focus();
  await page.keyboard.press("Enter");
  await expect(page.locator("[data-open=moreThanHalf] h2")).toBeFocused();
  await page.keyboard.press("Tab");
  await expect(page.locator('[data-open] input[value="A"]')).toBeFocused();
  await page.locator("[data-rule=oneVotePerTerm] a").click();
  await page.waitForSelector("[data-open=oneVotePerTerm]");
  await expect(page.locator("[data-rule=oneVotePerTerm] a")).toBeFocused();
  await runToViolation(page, "A");
  await page.locator("[data-parting]").waitFor();
  await checkAxe(page);
});

browserTest(
  "on a phone, in Chinese, the pages fit and break no rule of axe",
  "blank",
  async ({ page, url }) => {
    const open = (path: string) => page.goto(`${url}?lang=zh#/${path}`);
    await page.setViewportSize({ width: 390, height: 844 });

    await open("snapshot");
    await give(page, "猫.png", utf8("no database at all"));
    await alertWith(page, "猫.png").waitFor();
    await checkAxe(page);
    await give(page, "db", FILE.subarray(0, FILE.length - 32));
    await page.getByRole("button", { name: snapshotZh.readAnyway }).click();
    await page.waitForSelector("[data-hash-verdict=missing]");
    await checkAxe(page);
    assert.equal(await scrollsSideways(page), false);

    await open("moments/nothing-here");
    await alertWith(page, "nothing-here").waitFor();
    await checkAxe(page);

    // One of the two leaders is at the bottom of the stage.
    await open("gallery/moreThanHalf");
    await page.getByRole("heading", { name: galleryZh.rules.moreThanHalf.title }).waitFor();
    assert.equal(await scrollsSideways(page), false);
    await checkAxe(page);
    await runToViolation(page, "A");
    await checkAxe(page);
    const stage = (await page.locator(".phone > .stage").boundingBox())!;
    const sheet = (await page.locator("[data-violation]").boundingBox())!;
    assert(sheet.y >= stage.y + stage.height - 1, "the violation's sheet covers no member");
  },
);

async function runToViolation(page: Page, guess: string): Promise<void> {
  await page.locator(`[data-open] input[value="${guess}"]`).check();
  await page.locator("[data-act=run]").click();
  await page.waitForSelector("[data-rule-band]");
  await page.evaluate(() => flotilla.speed(0.2));
  await page.waitForSelector("[data-violation]");
  await page.waitForSelector("[data-rule-outcome]");
}
