/// <reference lib="dom" />
// The command palette: entries are found by a few letters of either language, on every page, with the
// keyboard alone.

import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { openRun } from "../../support/watch_steps.ts";

pageTest(
  "actions, terms and pages are found in both languages, and opened with Enter",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const palette = page.getByRole("dialog", { name: "Find" });
    const ask = page.locator(".palette input");

    await page.keyboard.press("/");
    await ask.fill("crash infra2");
    await page.locator("[data-found=verb][aria-selected=true]").filter({ hasText: "infra2: Crash" })
      .waitFor();
    await page.keyboard.press("Enter");
    await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
    await expect(palette).toHaveCount(0);

    // A disabled action is found with its reason, and does nothing.
    await page.keyboard.press("Control+k");
    await ask.fill("infra2 isolate");
    await ask.fill("infra2 elect");
    const off = page.getByRole("option", { name: /infra2: Elect/ });
    await off.filter({ hasText: "Not now: infra2 is stopped." }).waitFor();
    await expect(off).toHaveAttribute("aria-disabled", "true");
    await page.keyboard.press("Enter");
    await expect(palette).toHaveCount(1);

    // A link is found by its two ends.
    await ask.fill("cut infra1 infra3");
    await page.getByRole("option", { name: /infra1–infra3: Cut both ways/ }).waitFor();

    // The glossary explains in place, whichever language is used.
    await ask.fill("法定人数");
    await page.getByRole("option", { name: /^quorum/ }).filter({ hasText: "More than half" }).waitFor();
    await ask.fill("no such thing here");
    await palette.getByText("No results for").waitFor();
    await ask.fill("sizing");
    await page.keyboard.press("Enter");
    await page.waitForURL(/#\/lab/);

    await page.getByRole("button", { name: /^Find/ }).click();
    await ask.fill("中文");
    await page.keyboard.press("Enter");
    await page.locator("html[lang=zh-Hans]").waitFor();
  },
);

pageTest(
  "the words that people type find an answer, in the essay and the lessons too",
  "blank",
  async ({ page, url }) => {
    const answers = {
      "fault tolerance": "page",
      "latency": "essay",
      "p99": "essay",
      "failover": "essay",
      "split brain": "essay",
      "data center": "essay",
      "availability zone": "essay",
      "witness": "lesson",
      "arbiter": "essay",
      "retry": "lesson",
      "idempotent": "lesson",
      "ReadIndex": "lesson",
      "NOSPACE": "incident",
      "2 nodes": "essay",
      "install": "page",
      "容错": "page",
      "脑裂": "essay",
    };
    await page.goto(`${url}#/setup`);
    await page.locator("[data-find]").click();

    for (const [question, kind] of Object.entries(answers)) {
      await page.locator(".palette input").fill(question);
      await page.locator(`[data-found=${kind}]`).first().waitFor();
    }
  },
);

pageTest("the Enter that ends a composition runs nothing", "site", async ({ page }) => {
  await page.locator("[data-role=leader]").first().waitFor();
  await page.keyboard.press("Control+k");
  const field = page.locator("[aria-controls=palette-list]");
  await field.fill("lessons");
  await page.locator("#palette-list [role=option]").first().waitFor();

  // As Safari reports it.
  await field.dispatchEvent("keydown", { key: "Enter", keyCode: 229, isComposing: false });

  await expect(field).toBeVisible();
  await field.dispatchEvent("keydown", { key: "Enter", keyCode: 13 });
  await field.waitFor({ state: "hidden" });
});
