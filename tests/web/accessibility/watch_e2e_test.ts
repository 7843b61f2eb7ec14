/// <reference lib="dom" />
// axe checks the panels of Watch. Page tests check what they say.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { inspectorOf } from "../../support/page_parts.ts";
import { makeLeader, openPlayground, violationsOf } from "../../support/watch_steps.ts";
import { openTab } from "../inspector/tabs.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "the palette, the list of keys, a followed entry, the disk tab and the drawers break no rule of axe",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await makeLeader(page, "infra1");
    await page.evaluate(async () => {
      const { revision } = await flotilla.put("x", "7");
      while (flotilla.members().some((member) => member.revision < revision)) {
        await new Promise(requestAnimationFrame);
      }
      flotilla.pauseClock();
    });

    await page.keyboard.press("/");
    await page.locator(".palette input").fill("crash infra2");
    await page.locator("[data-found=verb][aria-selected=true]").waitFor();
    assert.deepEqual(await violationsOf(page, ".palette"), []);
    await page.keyboard.press("Escape");

    await page.keyboard.press("?");
    assert.deepEqual(await violationsOf(page, ".help"), []);
    await page.keyboard.press("Escape");

    await page.locator(".cell-op", { hasText: "x=7" }).first().click();
    await page.locator("[data-followed]").getByText("It is committed").waitFor();
    assert.deepEqual(await violationsOf(page, ".matrix"), []);
    await page.keyboard.press("Escape");

    await openTab(page, "infra1", "disk");
    await page.locator("[data-record=hardState]").last().click();
    await inspectorOf(page).getByRole("heading", { name: "Term, vote and commit" }).waitFor();
    assert.deepEqual(await violationsOf(page, ".inspector"), []);

    await page.keyboard.press("Escape");
    const drawers = ["spacetime", "meters", "events", "terminal"];
    for (const [turn, [colorScheme, language]] of ([["light", "EN"], ["dark", "中"]] as const).entries()) {
      await page.emulateMedia({ colorScheme });
      await page.getByRole("button", { name: language, exact: true }).click();
      await page.getByRole("button", { name: language, exact: true, pressed: true }).waitFor();
      for (const name of drawers.filter((_, at) => IS_LONG_FORM || at % 2 !== turn)) {
        await page.locator(`[data-drawer=${name}]`).click();
        await page.locator(`.pane.${name} h2, #terminal-line`).first().waitFor();
        if (name === "spacetime") {
          await page.locator("[data-drawer=history]").click();
          await page.locator(".pane.history h2").waitFor();
        }
        assert.deepEqual(await violationsOf(page, ".drawer"), [], `${colorScheme} ${name}`);
      }
    }
  },
);
