/// <reference lib="dom" />
// The log matrix with hundreds of entries scrolls like any page.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "hundreds of entries scroll smoothly, and stay while the log grows",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const write = (count: number) =>
      page.evaluate(
        (count) =>
          Promise.all(Array.from({ length: count }, (_, at) => flotilla.put(`k${at % 5}`, String(at)))),
        count,
      );
    await write(180);
    const oldest = () =>
      page.locator("[data-column]").evaluateAll((heads) =>
        Math.min(...heads.map((head) => Number(head.getAttribute("data-column"))))
      );
    await page.waitForFunction(() =>
      [...document.querySelectorAll("[data-column]")].some((head) =>
        Number(head.getAttribute("data-column")) > 180
      )
    );

    const matrix = (await page.locator(".matrix .drawing").boundingBox())!;
    await page.mouse.move(matrix.x + 200, matrix.y + 60);
    // Half a column further each time: the cells move with the wheel, without jumps.
    const before = await page.locator("[data-column]").nth(1).boundingBox();
    await page.mouse.wheel(0, -30);
    await page.waitForFunction((x) => {
      const heads = [...document.querySelectorAll("[data-column]")];
      return heads.every((head) => Math.abs(head.getBoundingClientRect().x - x) > 3);
    }, before!.x);
    await page.mouse.wheel(0, -4000);
    await page.waitForFunction(() =>
      Number(document.querySelector("[data-column]")?.getAttribute("data-column")) < 150
    );
    const seen = await oldest();
    await write(12);
    assert.equal(await oldest(), seen, "whoever looks back stays where they are");
    await page.getByRole("button", { name: "Newest", exact: true }).click();
    await page.waitForFunction(() =>
      [...document.querySelectorAll("[data-column]")].some((head) =>
        Number(head.getAttribute("data-column")) > 192
      )
    );
  },
);
