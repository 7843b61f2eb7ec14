/// <reference lib="dom" />
// A run that is not correct Raft says so wherever it is opened, and any other run says nothing.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { playShared } from "#workers/tools/run/saved_run.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { openRun } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const FILE = galleryFile(galleryRecord("moreThanHalf")!);
const RULE_OFF = "Raft with rule 6 switched off: “More than half, never half”";
const bandOf = (page: Page) => page.locator("[data-rule-band]");

async function shareOf(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Share", exact: true }).first().click();
  return await page.locator("[data-run-link]").inputValue();
}

pageTest(
  "a shared run of the gallery names its rule on a phone, in a branch, after a reload and when shared again",
  "blank",
  async ({ page, url, asAnotherVisitor }) => {
    await page.goto(`${url}#/run?g=moreThanHalf`);
    await expect(bandOf(page)).toContainText(RULE_OFF);
    await page.evaluate(() => flotilla.speed(1));
    await page.locator("[data-violation]").waitFor();
    const link = await shareOf(page);
    let again = "";

    await asAnotherVisitor(async (page) => {
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(link);
      await expect(bandOf(page)).toContainText(RULE_OFF);

      await page.evaluate(async () => {
        await flotilla.lookAt(100);
        await flotilla.crash("infra2");
      });
      await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
      await expect(bandOf(page)).toContainText(RULE_OFF);
      again = await shareOf(page);

      await page.evaluate(() => flotilla.pauseClock());
      // The tab's time is virtual, and the mark of an earlier save is still there.
      await page.waitForTimeout(2_000);
      await page.locator("[data-last-run=kept]").waitFor({ state: "attached" });
      await page.reload();
      await page.getByRole("button", { name: "Open your last run on this link" }).click();
      await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
      await expect(bandOf(page)).toContainText(RULE_OFF);
    });

    assert.equal((await playShared(again)).lines[0], RULE_OFF);
    await page.goto(again.replace("?lang=en", "?embed=1&lang=zh"));
    await page.locator("[data-embed=still]").waitFor();
    await expect(bandOf(page)).toContainText("拿掉了第 6 条规则");
  },
);

pageTest("a file names its rule, and the run before it does not", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await expect(bandOf(page)).toHaveCount(0);

  await page.getByRole("button", { name: "Files", exact: true }).click();
  const buffer = Buffer.from(runFileToText(FILE));
  await page.locator("input[type=file]").setInputFiles({
    name: "run.json",
    mimeType: "application/json",
    buffer,
  });

  await expect(bandOf(page)).toContainText(RULE_OFF);
  await page.locator("[data-lane]").first().click();
  await expect(bandOf(page)).toHaveCount(0);
});

Deno.test("the terminal names the rule of a link and of the gallery's address, and none for correct Raft", async () => {
  const { broken: _, ...plan } = FILE.plan;

  const [link, address, sound, unknown] = await Promise.all(
    [await runQuery(FILE), "g=moreThanHalf", await runQuery({ ...FILE, plan }), "g=none"].map((query) =>
      playShared(`#/run?${query}`)
    ),
  );

  assert.equal(link!.lines[0], RULE_OFF);
  assert.deepEqual(address, link);
  assert.match(sound!.lines[0]!, /^4 members/);
  assert.deepEqual(unknown, { lines: ['the gallery has no rule called "none"'], code: 1 });
});
