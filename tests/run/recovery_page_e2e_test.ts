/// <reference lib="dom" />

import assert from "node:assert/strict";
import { printProcedure } from "#core/etcd/procedures/procedures.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "when only a learner survives, its menu restores, but neither forces nor moves",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?sites=3+1L`);
    await page.waitForSelector("[data-member=infra4]");
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.waitForSelector("[data-role=leader]");
    await page.waitForSelector("[data-member=infra4][data-role=learner]");
    await assert.rejects(page.evaluate(() => flotilla.put("x", "1", "infra4")), /not supported for learner/);
    await page.evaluate(() => flotilla.failSite("A"));
    await assert.rejects(page.evaluate(() => flotilla.force("infra4")), /removed all voters/);
    await assert.rejects(page.evaluate(() => flotilla.move("infra1", "B")), /needs a quorum/);
    await page.locator("[data-member=infra4]").focus();
    await page.keyboard.press("Enter");

    for (const name of ["Force a new cluster", "Move to site A"]) {
      await page.getByRole("menuitem", { name, disabled: true }).waitFor();
    }
    await page.getByRole("menuitem", { name: "Restore from its snapshot" }).click();

    await page.waitForSelector("[data-member=infra4][data-role=leader]");
    await page.evaluate(() => flotilla.put("x", "1"));
  },
);

browserTest(
  "the guide prints the tested recovery commands, and the command that replays them",
  "blank",
  async ({ page, url }) => {
    await page.goto(new URL("sizing/#recover", url).href);
    const steps = page.locator("details", { hasText: "restore from the newest surviving disk" });
    const evidence = page.locator(".evidence", { hasText: "lesson:guide/recover" });

    await steps.locator("summary").click();
    await evidence.getByText("Checked against etcd 3.5.30").click();

    await assertShown(
      () => steps.locator("pre").allInnerTexts(),
      printProcedure("restore", "en").steps.map(({ command }) => command),
    );
    await expect(evidence.locator("pre")).toHaveText(/flotilla run lesson:guide\/recover --etcd etcd$/, {
      useInnerText: true,
    });
  },
);
