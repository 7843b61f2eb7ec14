/// <reference lib="dom" />
// The command palette on a phone, and its way to the guide.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";

declare const flotilla: FlotillaConsole;

browserTest("on a phone the list is opened from the menu", "site", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole("button", { name: "Menu" }).click();
  await page.getByRole("button", { name: /^Find/ }).click();
  await page.locator(".palette input").fill("isolate the leader");
  const box = (await page.getByRole("dialog", { name: "Find" }).boundingBox())!;
  assert.ok(box.x >= 0 && box.x + box.width <= 390, `${box.x} ${box.width}`);
  const option = page.getByRole("option", { name: /Isolate the leader/ });
  assert.ok((await option.boundingBox())!.height >= 28);
  await option.click();
  await page.waitForFunction(() => flotilla.cuts().length === 4);

  // Other pages have a taller top bar, which must not cover the field.
  await page.evaluate(() => location.hash = "#/setup");
  await page.locator("[data-quick-start]").waitFor();
  await page.locator("[data-find]").click();
  await page.locator(".palette input").click();
  await page.locator(".palette input").fill("脑裂");
  await page.locator("[data-found=essay]").first().click();
  await page.waitForURL(`${url}sizing/#split-brain`);
});

browserTest(
  "Chinese that is typed while the search loads keeps its order",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/lab`);
    await page.locator("[data-sheet]").waitFor();
    const typed = Promise.withResolvers<void>();
    await page.route("**/assets/*.js", (route) => typed.promise.then(() => route.continue()));

    await page.keyboard.press("/");
    await page.locator("input.visually-hidden:focus").waitFor();
    await page.keyboard.type("五台机器 leader挂了");
    typed.resolve();

    assert.equal(await page.getByRole("combobox", { name: /./ }).first().inputValue(), "五台机器 leader挂了");
  },
);
