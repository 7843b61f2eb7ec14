/// <reference lib="dom" />
// The broken-Raft gallery: a guess first, then the run up to the violation, with the correct core
// beside it.

import assert from "node:assert/strict";
import { BROKEN_RULES } from "#core/cluster/broken_rules.ts";
import { galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { galleryEn } from "#web/pages/gallery/en.ts";
import { galleryZh } from "#web/pages/gallery/zh.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { runsEn } from "#web/watch/text/runs_en.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "after a guess, the run continues to the violation beside the correct core, and the rule is marked as seen",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.locator('a[href="#/gallery"]').first().click();
    await page.getByRole("heading", { name: galleryEn.title }).waitFor();
    await expect(page.locator("[data-rule]")).toHaveCount(BROKEN_RULES.length);

    await page.locator("[data-rule=oneVotePerTerm] a").click();
    await page.waitForSelector("[data-open=oneVotePerTerm]");
    // The question's two candidates, and the third member's vote, have raised every term.
    await expect(page.locator("[data-open] figure")).toHaveText(/^\s*2\s*2\s*2\s*1/);
    await assertShown(() => page.locator("[data-act=run]").isDisabled(), true, "nothing runs before a guess");
    await page.locator('[data-open] input[value="A"]').check();
    await page.locator("[data-act=run]").click();
    await page.waitForSelector("[data-rule-band=oneVotePerTerm]");
    await page.evaluate(() => flotilla.speed(0.2));

    const freeze = page.locator("[data-violation=oneLeaderPerTerm]");
    await freeze.waitFor();
    const { events } = galleryRecord("oneVotePerTerm")!;
    await expect(freeze).toHaveText(new RegExp(`event ${events}\\b`), { useInnerText: true });
    await page.waitForSelector("[data-rule-outcome=oneVotePerTerm]");
    await expect(freeze).toHaveText(/You said A\. The answer is B\.[\s\S]*the third member's/, {
      useInnerText: true,
    });
    await expect(freeze).toHaveText(/replaced by\s*return true;/);
    const halves = page.locator("[data-twin] .half h2");
    await expect(halves).toHaveText([runsEn.withoutRule, runsEn.withRule], { useInnerText: true });
    await expect(page.locator("[data-parting]")).toHaveText(/The runs differ from 0\.[1-9]/, {
      useInnerText: true,
    });
    const parted = await page.locator("[data-twin] header p").allInnerTexts();
    assert.match(parted[0]!, /votes for|grants its vote/);
    assert.match(parted[1]!, /rejects|does not grant/);

    await page.locator("[data-rule-band] a").click();
    await page.waitForSelector("[data-rule=oneVotePerTerm][data-seen=true]");
    await assertShown(
      () => page.locator('[data-open] input[value="A"]').isDisabled(),
      true,
      "a guess is made once",
    );
    await page.reload();
    await page.waitForSelector("[data-rule=oneVotePerTerm][data-seen=true]");
    await expect(page.locator("[data-open] [data-act=run]")).toBeEnabled();
  },
);

pageTest(
  "where no rule is violated, time stops after a sufficient run",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?g=onlyPresentLeaderHoldsOff`);
    await page.waitForSelector("[data-rule-band]");
    await page.evaluate(() => flotilla.speed(1));
    const end = page.locator("[data-ended=onlyPresentLeaderHoldsOff]");
    await end.waitFor();
    await page.waitForSelector("[data-rule-outcome]");
    await expect(end).toHaveText(/No election in the last 4 s/, { useInnerText: true });
    await expect(page.locator("[data-parting]")).toHaveText(/The runs differ from 0\.576 s/);
  },
);

pageTest(
  "on a phone, in Chinese, each rule opens on a page of its own",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${url}?lang=zh#/gallery`);
    await page.getByRole("heading", { name: galleryZh.title }).waitFor();
    await page.locator("[data-rule=readAsksQuorum] a").click();
    await page.getByRole("heading", { name: galleryZh.rules.readAsksQuorum.title }).waitFor();
    await expect(page.locator("[data-rule]").first()).toBeHidden();
    await expect(page.getByText(galleryZh.beside)).toHaveCount(0);
    await page.locator('[data-open] input[value="B"]').check();
    await page.locator("[data-act=run]").click();
    await page.waitForSelector("[data-rule-band]");
    await page.evaluate(() => flotilla.speed(0.2));
    await page.waitForSelector("[data-violation=linearizable]");
    await page.waitForSelector("[data-rule-outcome]");
  },
);

pageTest(
  "an address of an unknown rule shows the list of rules",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?g=noSuchRule`);
    await page.getByText(galleryEn.unknown("noSuchRule")).waitFor();
  },
);

pageTest(
  "the runs are said to differ where only a response or a start does",
  "blank",
  async ({ page, url }) => {
    for (const [key, seconds] of [["snapshotBeforeCut", "0.401"], ["readAsksQuorum", "0.424"]]) {
      await page.goto(`${url}#/run?g=${key}`);
      await page.waitForSelector(`[data-rule-band=${key}]`);
      await expect(page.locator("[data-parting]")).toHaveText(runsEn.notParted);

      await page.evaluate(() => flotilla.speed(1));

      await page.waitForSelector(`[data-rule-outcome=${key}]`);
      await expect(page.locator("[data-parting]")).toHaveText(runsEn.partedAt(seconds!));
    }
  },
);

pageTest(
  "the recorded outcome is not told once the visitor has changed the run",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?g=randomTimeouts`);
    await page.waitForSelector("[data-rule-band]");
    await page.evaluate(() => flotilla.speed(20));
    await page.locator("[data-ended=randomTimeouts]").waitFor();

    await page.evaluate(() => flotilla.crash("infra1"));

    await page.locator("[data-ended]").waitFor({ state: "detached" });
  },
);
