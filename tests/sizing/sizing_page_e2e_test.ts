/// <reference lib="dom" />
// The Sizing page in a real Chromium: its layout, dragging, and accessibility.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { assertRow, open, press, row } from "./page_steps.ts";

browserTest(
  "long names and five sites fit every screen, in both languages",
  "blank",
  async ({ page, url }) => {
    for (const [lang, sites] of [["en", "northamerica-northeast1-a=3,europe-west3=2"], ["zh", "2+2+2+2+1"]]) {
      await openStill(page, `${url}?lang=${lang}#/lab?sites=${sites}`, 390);
      await row(page, "member").click();
      await page.locator(".opened [data-outcome=continue]").waitFor();
      const small = await page.locator("main :is(button, a):not(p *):visible").evaluateAll((all) =>
        all.filter((node) => node.getBoundingClientRect().height < 44).map((node) => node.textContent)
      );
      assert.deepEqual(small, [], lang);

      for (const width of [390, 800, 1024, 1280]) {
        await page.setViewportSize({ width, height: 768 });
        await assertShown(
          () => page.locator("main").evaluate((main) => main.scrollWidth - main.clientWidth),
          0,
        );
      }
    }
  },
);

browserTest(
  "on a phone, a selected row plays within the screen, and the description opens as a sheet",
  "blank",
  async ({ page, url }) => {
    await openStill(page, `${url}#/lab?sites=2+2+1`, 390);

    await row(page, "link:A-B").click();

    await page.locator(".opened [data-outcome=continue]").waitFor();
    await assertShown(async () => {
      const [chosen, picture] = [
        await row(page, "link:A-B").boundingBox(),
        await page.locator(".opened").boundingBox(),
      ];
      return chosen!.y > 0 && picture!.y + picture!.height <= 768;
    }, true);

    await press(page, /Edit$/);
    await page.getByRole("dialog").getByLabel("Members per site").fill("x, y, z");
    await page.getByRole("dialog").getByRole("button", { name: "Zones" }).click();
    await press(page, "Show the answers");
    await assertRow(page, "none", "3 ms | 5 ms | 5 ms");
  },
);

browserTest(
  "the sizes fit the screen, a member is dragged, and chosen rows show in forced colours and break no rule of axe",
  "blank",
  async ({ page, url }) => {
    await openStill(page, `${url}#/lab`);
    const field = page.getByLabel(/Members per (site|zone)/);
    assert.ok((await page.locator("[data-members='9']").boundingBox())!.y < 700);
    await page.emulateMedia({ forcedColors: "active" });
    await expect(page.locator("[data-tolerance] tr.chosen").first()).toHaveCSS("outline-style", "solid");
    await page.emulateMedia({ forcedColors: null });

    await field.fill("fra=3, ams=2");
    await page.locator("[data-site=fra] [draggable]").first().dragTo(page.getByLabel(/Add a (site|zone)/));
    await expect(field).toHaveValue("fra=2,ams=2,C=1");

    await openStill(page, `${url}#/lab?sites=3+2`);
    await press(page, "Play it");
    await press(page, "Use 2+2+1");
    await expect(page.locator("[data-outcome=continue] [data-role=stopped]")).toHaveCount(2);
    await row(page, "site:C").getByRole("button").press("ArrowDown");
    await page.getByText("A leader in C would reach every site").waitFor();
    assert.deepEqual(await violationsOf(page, "main"), []);

    await page.emulateMedia({ forcedColors: "active" });
    await expect(page.locator("tr.selected").first()).toHaveCSS("outline-style", "solid");
  },
);

async function openStill(page: Page, address: string, width?: number): Promise<void> {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, address, width === undefined ? {} : { width });
}

browserTest(
  "withdrawing the answers moves nothing, and breaks no rule of axe",
  "blank",
  async ({ page, url }) => {
    await openStill(page, `${url}#/lab?sites=1`);
    const boxes = () =>
      page.locator("[data-sheet], [data-answer], [data-part], main footer").evaluateAll((all) =>
        all.map((one) => JSON.stringify(one.getBoundingClientRect()))
      );
    await page.getByLabel(/Members per (site|zone)/).fill("3 masters + 2");
    const before = await boxes();

    await page.keyboard.type(" nodes\n");

    await page.locator("[data-no-answer] h2").waitFor();
    assert.equal(await page.locator("[data-answer=survive] h2").isVisible(), false);
    assert.deepEqual(await boxes(), before);
    assert.deepEqual(await violationsOf(page, "main"), []);
  },
);
