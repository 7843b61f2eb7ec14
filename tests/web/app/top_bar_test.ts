/// <reference lib="dom" />
// The top bar while the page below it changes.

import assert from "node:assert/strict";
import { hashOf, PAGE_NAMES } from "#web/addresses/place.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

/** These are reached through Watch and "Real cluster". */
const INNER_PAGES = ["run", "attach"];

pageTest("a page's part of the top bar leaves with the page", "blank", async ({ page, url }) => {
  const bar = page.locator(".top-bar");
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await page.goto(`${url}#/learn`);
    await page.locator("[data-lesson-row]").first().waitFor();
    const plain = await bar.textContent();

    for (const name of ["gallery", "run?n=7", "learn/forced-recovery/even", "setup/machines"]) {
      await page.goto(`${url}#/${name}`);
      await expect(bar).not.toHaveText(plain);
      await expect(bar).toHaveCount(1);
      await page.goto(`${url}#/learn`);
      await expect(bar).toHaveText(plain);
    }
  }
});

pageTest(
  "the top bar reaches every page, folds the extras, and its menu closes with Escape",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await page.locator("[data-quick-start]", { hasText: "cluster start" }).waitFor();
    const nav = page.getByRole("navigation", { name: "Pages" });
    const more = nav.getByRole("button", { name: "More" });
    const addresses = () =>
      nav.getByRole("link").evaluateAll((links) => links.map((link) => link.getAttribute("href")));
    assert.deepEqual(await addresses(), ["#/", "#/lab", "#/setup", "#/learn"]);

    await more.click();
    assert.deepEqual((await addresses()).slice(4), ["#/moments", "#/gallery", "glossary/"]);
    await nav.getByText("Extras").click();
    assert.deepEqual(
      (await addresses()).sort(),
      [...PAGE_NAMES.filter((name) => !INNER_PAGES.includes(name)).map((name) => hashOf(name)), "glossary/"]
        .sort(),
    );
    await page.keyboard.press("Escape");
    await expect(more).toHaveAttribute("aria-expanded", "false");

    await more.click();
    await nav.getByText("Extras").click();
    await nav.getByRole("link", { name: "Snapshot" }).click();
    await nav.locator("button[aria-current][aria-expanded=false]").waitFor();

    await more.click();
    await expect(nav.getByRole("link", { name: "Snapshot" })).toHaveAttribute("aria-current", "page");
  },
);

pageTest(
  '"Real cluster" leads to the live view, and stays the current link',
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    const realCluster = page.getByRole("navigation", { name: "Pages" }).getByRole("link", {
      name: /real cluster/i,
    });

    await realCluster.click();
    await page.getByRole("navigation", { name: "Run a real cluster" }).getByRole("link", {
      name: "Live view",
    }).click();

    await page.getByRole("heading", { name: "Attach to a running cluster" }).waitFor();
    await expect(realCluster).toHaveAttribute("aria-current", "page");
  },
);
