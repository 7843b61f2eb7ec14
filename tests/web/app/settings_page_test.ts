/// <reference lib="dom" />
// Language, theme and cluster size.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { headlineOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground, proposeSize } from "../../support/watch_steps.ts";
import { waitForLeader } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "language and theme are switched at once and stored; an address can select Chinese",
  "site",
  async ({ page, url }) => {
    await openPlayground(page);

    await page.getByRole("button", { name: "中", exact: true }).click();
    await page.locator("html[lang=zh-Hans]").waitFor();
    await headlineOf(page).getByText("领导者").first().waitFor();
    await page.locator("[data-theme-choice]").click();
    await page.locator("[data-theme-choice]").click();
    assert.equal(await page.evaluate(() => document.documentElement.dataset["theme"]), "dark");

    await page.reload();
    await waitForLeader(page);
    await page.locator("html[lang=zh-Hans]").waitFor();
    await page.locator("html[data-theme=dark]").waitFor();
    assert.match(
      (await page.locator("[data-role=leader]").getAttribute("aria-label"))!,
      /^infra\d，领导者，任期 \d+，已提交 \d+ \/ \d+$/,
    );

    await page.goto(`${url}?lang=en`);
    await waitForLeader(page);
    await page.locator("html[lang=en]").waitFor();
  },
);

pageTest("another size begins another cluster after a confirmation", "site", async ({ page }) => {
  await openPlayground(page);

  await proposeSize(page, 9);
  await expect(page.locator("[data-member]"), "nothing is thrown away before a yes").toHaveCount(3);
  await page.getByRole("alertdialog").getByRole("button", { name: "Start over" }).click();

  await page.waitForFunction(() => flotilla.members().length === 9);
  await waitForLeader(page);
  await expect(page.locator("[data-member]")).toHaveCount(9);
});

pageTest(
  "a link opens in the language it names, and the language is stored",
  "site",
  async ({ page, url }) => {
    const language = () => page.evaluate(() => document.documentElement.lang);
    await page.goto(`${url}#/lab?lang=zh`);
    await page.reload();
    assert.equal(await language(), "zh-Hans");
    await page.goto(url);
    await page.locator("[data-role=leader]").first().waitFor();
    assert.equal(await language(), "zh-Hans");

    await page.getByRole("button", { name: "EN", exact: true }).click();
    assert.equal(new URL(page.url()).searchParams.get("lang"), "en");
    await page.goto(`${page.url().split("#")[0]}#/lab?lang=zh`);
    assert.equal(await language(), "en", "what stands before the # is the newer wish");
  },
);

pageTest(
  "an address in another language opens its page, and names the two languages",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?lang=fr#/snapshot`);

    await page.locator("[data-notice]", { hasText: "lang=en and lang=zh" }).waitFor();
    await page.getByRole("heading", { level: 1, name: /snapshot/i }).waitFor();
  },
);
