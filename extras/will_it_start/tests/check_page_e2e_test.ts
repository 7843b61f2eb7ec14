/// <reference lib="dom" />
// Tests the focus, layout and accessibility of "Will it start?" in Chromium.

import assert from "node:assert/strict";
import { browserTest } from "#tests/support/browser.ts";
import { expect } from "#tests/support/shown.ts";
import { violationsOf } from "#tests/support/watch_steps.ts";
import { correctMembers, WRITERS } from "./generated.ts";

const CORRECT = WRITERS.unit(correctMembers("unit", 9));
const FAULTY = CORRECT.replace(/trial(?![^]*trial)/, "s3cret");

browserTest(
  "a paste is corrected and copied by keyboard, and nothing of it is sent",
  "blank",
  async ({ page, url }) => {
    const sent: string[] = [];
    page.on("request", (request) => sent.push(request.url() + request.postData()));
    await page.goto(`${url}#/will-it-start`);
    await page.locator("[data-config-box]").focus();
    await page.evaluate(() =>
      navigator.clipboard.writeText = (text) => Promise.resolve(void Reflect.set(globalThis, "copied", text))
    );

    await page.keyboard.insertText(FAULTY);
    await expect(page.locator(".line.marked")).toBeInViewport();
    // Past the nine members and the link to the line.
    for (const key of [...Array(11).fill("Tab"), "Enter"]) await page.keyboard.press(key);
    await expect(page.getByRole("button", { name: "Undo" })).toBeFocused();
    for (const key of ["Tab", "Enter"]) await page.keyboard.press(key);

    assert.equal(
      await page.evaluate(() => Reflect.get(globalThis, "copied")),
      CORRECT.split("# machine 8\n")[1],
    );
    assert.doesNotMatch(sent.join(), /s3cret/);
  },
);

browserTest(
  "nine members fit a laptop and a phone, axe finds nothing, and a name leads to its band, whose label covers no text",
  "blank",
  async ({ page, url }) => {
    for (const [language, colorScheme, width] of [["en", "light", 1366], ["zh", "dark", 390]] as const) {
      await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
      await page.setViewportSize({ width, height: 800 });
      await page.goto(`${url}?lang=${language}#/will-it-start`);
      const box = page.locator("[data-config-box]");

      await box.fill(FAULTY);

      await expect(page.locator("[data-machine]")).toHaveCount(9);
      assert.deepEqual(await violationsOf(page, "body"), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false);
      assert.ok(
        await box.evaluate((one) => one.scrollHeight <= one.clientHeight + 1),
        "the marks wrap as the text does",
      );

      await box.fill(WRITERS.procfile(correctMembers("procfile", 9)));

      for (const key of [...Array(8).fill("Tab"), "Enter"]) await page.keyboard.press(key);

      await expect(box).toBeFocused();
      assert.match(await box.evaluate((one) => one.value.slice(one.selectionStart)), /^p7: etcd/);
      await expect(page.locator("[data-band]").nth(7)).toBeInViewport();
      const coveredPx = await page.evaluate(() => {
        const label = document.querySelectorAll("[data-band]")[7]!.getBoundingClientRect();
        const texts = [...document.querySelectorAll(".line span")].flatMap((
          span,
        ) => [...span.getClientRects()]);
        const below = texts.filter(({ left }) => left < label.right);
        return Math.max(
          0,
          ...below.map(({ top, bottom }) => Math.min(bottom, label.bottom) - Math.max(top, label.top)),
        );
      });
      // A text's box is a little taller than its letters.
      assert.ok(coveredPx <= 2, `${coveredPx} px at a width of ${width}`);
    }
  },
);
