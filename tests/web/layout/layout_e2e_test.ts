/// <reference lib="dom" />
// Texts and controls of the page do not overlap, whatever is open on it and however small the window is.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { layoutFaults } from "../../support/text_boxes.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

/** The short form has the largest cluster in the smallest window. */
const SIZES = IS_LONG_FORM ? [3, 5, 9] : [9];
const DESKS = IS_LONG_FORM ? [[1280, 720], [1366, 768], [1440, 900]] : [[1280, 720]];
/** A laptop of 1280 × 800 at 200%, the smallest phone, and a usual one. */
const PHONES = [[640, 400], [320, 568], [390, 844]] as const;
const LANGUAGES = ["EN", "中"];
const DRAWERS = ["spacetime", "history", "meters", "terminal", "events"] as const;

/**
 * Simulated clusters of each size, on the playground's stage and beside a lesson: live ones take seconds to
 * start.
 */
const PLACES:
  readonly (readonly [name: string, open: (page: Page, url: string, size: number) => Promise<void>])[] = [
    ["the playground", async (page, url, size) => {
      await page.goto(`${url}#/run?s=7c1f&n=${size}&p=teach&r=etcd&at=100`);
    }],
    ["a lesson", async (page, url, size) => {
      await page.goto(`${url}#/learn/prevote/trial`);
      await page.waitForFunction(() => flotilla.run().kind === "run");
      await page.evaluate((size) => flotilla.startOver({ size }), size);
    }],
  ];

for (const [placeAt, [place, open]] of PLACES.entries()) {
  browserTest(
    `in ${place} no text overlaps or is cut off`,
    "blank",
    async ({ page, url }) => {
      await page.emulateMedia({ reducedMotion: "reduce" });
      await page.addInitScript(() =>
        location.protocol === "http:" &&
        Object.assign(localStorage, { "flotilla.seen": "yes", "flotilla.allControls": "on" })
      );
      const faults: string[] = [];
      const look = async (...about: readonly (string | number)[]) => {
        faults.push(...(await faultsNow(page)).map((fault) => `${about.join(" ")}: ${fault}`));
      };
      // Each size meets each width in one language here and in the other one at the other place.
      const speak = async (turn: number): Promise<string> => {
        const language = LANGUAGES[(turn + placeAt) % LANGUAGES.length]!;
        const header = page.locator("header");
        await header.getByRole("button", { name: language, exact: true }).click();
        await header.getByRole("button", { name: language, exact: true, pressed: true }).waitFor();
        return language;
      };

      let turn = 3 * placeAt;
      for (const [sizeAt, size] of SIZES.entries()) {
        await page.setViewportSize({ width: 1440, height: 900 });
        await open(page, url, size);
        await split(page, size);
        for (const [widthAt, [width, height]] of DESKS.entries()) {
          await page.setViewportSize({ width, height });
          const language = await speak(sizeAt + widthAt);
          for (const isSelected of [false, true]) {
            await select(page, isSelected);
            await look(size, language, width, isSelected ? "selected" : "");
            // The arrangements share the drawers out, and the first place's unselected ones take two.
            for (let count = isSelected || placeAt > 0 ? 1 : 2; count > 0; count--) {
              const drawer = page.locator(`[data-drawer=${DRAWERS[turn++ % DRAWERS.length]}]`);
              await drawer.click();
              await page.locator(".drawer .pane > :not(.wait)").first().waitFor();
              await look(size, language, width, isSelected ? "selected" : "", await drawer.innerText());
              await drawer.click();
            }
          }
          await select(page, false);
        }
        const language = await speak(sizeAt);
        for (
          const [width, height] of PHONES.filter((_, at) => placeAt === 0 ? IS_LONG_FORM || at < 2 : at === 2)
        ) {
          await page.setViewportSize({ width, height });
          for (const tab of await phoneTabs(page)) {
            await tab.click();
            await look(size, language, `${width} x ${height}`, await tab.innerText());
          }
        }
        await page.setViewportSize({ width: 390, height: 844 });
        await page.locator("[data-member=infra2]").dispatchEvent("click");
        await page.getByRole("dialog").waitFor();
        await look(size, language, "phone with a member's sheet");
        await page.keyboard.press("Escape");
      }

      assert.deepEqual(faults, [], `${faults.length} faults`);
    },
  );
}

browserTest(
  "no text overlaps in the list of lessons, even in its narrowest columns",
  "blank",
  async ({ page, url }) => {
    for (const language of ["en", "zh"]) {
      await page.goto(`${url}?lang=${language}#/learn`);
      await page.locator("[data-lesson-row]").first().waitFor();
      for (const width of [1100, 1280]) {
        await page.setViewportSize({ width, height: 800 });

        assert.deepEqual(await faultsNow(page), [], `${language} at ${width}`);
      }
    }
  },
);

/** Partitions a cluster of this size while a client waits for an answer: its labels are at their longest. */
async function split(page: Page, size: number): Promise<void> {
  await page.waitForFunction(
    (size) => flotilla.run().kind === "run" && flotilla.members().length === size,
    size,
  );
  await page.evaluate(() => (flotilla.resumeClock(), flotilla.speed(4)));
  await page.waitForFunction((size) => {
    const members = flotilla.members();
    return members.length === size && members.every(({ joined }) => joined === size);
  }, size);
  await page.evaluate(async () => {
    const names = flotilla.members().map(({ name }) => name);
    const leader = flotilla.leader()!;
    const others = names.filter((name) => name !== leader);
    const few = [leader, ...others].slice(0, Math.floor(names.length / 2));
    await Promise.all(
      few.flatMap((a) => names.filter((b) => !few.includes(b)).map((b) => flotilla.cut(a, b))),
    );
    flotilla.put("x", "1", leader).catch(() => {});
  });
  await page.locator("[data-role=candidate], [data-role=pre-candidate]").first().waitFor();
  await page.evaluate(() => flotilla.pauseClock());
}

/** They appear some frames after the window has become narrow, and `all` does not wait. */
async function phoneTabs(page: Page): Promise<readonly Locator[]> {
  const tabs = page.locator("nav.tabs button");
  await tabs.first().waitFor();
  return await tabs.all();
}

/** Selects a member, or none. */
async function select(page: Page, isWanted: boolean): Promise<void> {
  await page.keyboard.press(isWanted ? "2" : "Escape");
  await page.locator(".inspector").waitFor({ state: isWanted ? "visible" : "detached" });
  await page.locator(".inspector .wait").waitFor({ state: "detached" });
}

async function faultsNow(page: Page): Promise<readonly string[]> {
  // The effects of a changed size are drawn by the third frame.
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
  });
  return await page.evaluate(layoutFaults);
}
