/// <reference lib="dom" />
// The headline keeps to its room whatever it says, and the members to theirs.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { headlineOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground, openRun, waitForAllMembers } from "../../support/watch_steps.ts";
import { SCREEN_CHECKS } from "../monkey/screen_faults.ts";
import { SCREENS } from "../monkey/steps.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

const { landscape, phone, smallLandscape, smallLaptop, smallPhone, tablet } = SCREENS;
const WINDOWS = [
  smallLaptop,
  tablet,
  { width: 932, height: 430 },
  landscape,
  smallLandscape,
  phone,
  smallPhone,
];
const CLUSTERS = [["sites=3+3+3", "zh-CN"], ["n=3", "en-US"], ...IS_LONG_FORM ? [["n=9", "en-US"]] : []];

for (const [turn, [cluster, locale]] of CLUSTERS.entries()) {
  // In the short form, the clusters share the windows out.
  const windows = WINDOWS.filter((_, at) => IS_LONG_FORM || at % CLUSTERS.length === turn);
  browserTest(
    `a partition moves and covers nothing: ${cluster}, ${locale}`,
    { locale, hasTouch: true },
    async ({ page, url }) => {
      await openCluster(page, `${url}#/run?${cluster}&s=7c1f`);
      const before = await onScreens(page, windows, () => page.evaluate(placesOfParts));

      await splitAndVote(page);

      const placesAndFaults = async () => [...await page.evaluate(placesOfParts), ...await faultsOf(page)];
      assert.deepEqual(await onScreens(page, windows, placesAndFaults), before);
      await page.setViewportSize(smallLaptop);
      await page.keyboard.press("l");
      await page.locator(".drawer .pane > :not(.wait)").first().waitFor();
      assert.deepEqual(await onScreens(page, windows, () => faultsOf(page)), [], "with a drawer");
    },
  );
}

browserTest(
  "during a partition, a cut headline opens whole, and in landscape a tap on Write writes",
  { hasTouch: true },
  async ({ page, url }) => {
    const more = page.getByRole("button", { name: "The whole headline" });
    await openCluster(page, `${url}#/run?n=3&s=7c1f`);
    await page.keyboard.press("i");
    await expect(headlineOf(page)).toContainText("cannot commit anything");
    await expect(more).toHaveCount(0);

    await page.setViewportSize(smallPhone);
    await more.press("Enter");

    const whole = page.getByRole("dialog", { name: "The whole headline" });
    await expect(whole.getByText(/only one side can have it\.$/)).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
    await expect(more).toBeFocused();

    await page.setViewportSize(landscape);
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await expect(headlineOf(page)).toContainText("carry on");
    const { x, y, width, height } = (await page.locator("[data-tool=write]").boundingBox())!;

    await page.touchscreen.tap(x + width / 2, y + height / 2);

    await page.getByText(/^You wrote x=1/).waitFor();
  },
);

browserTest(
  "the top bar ends its sentence when sites have lost their quorum",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize(smallLaptop);
    await openCluster(page, `${url}#/run?sites=2+2+1&s=7c1f`);

    for (const name of ["infra1", "infra2", "infra3"]) {
      await page.evaluate(
        (name) => flotilla.crash(name),
        name,
      );
    }

    await page.locator("[data-quorum=lost]").waitFor();
    assert.deepEqual(await faultsOf(page), []);
  },
);

browserTest(
  "a notice, and the runs of a branch, cover no control, and in a short window the terminal opens in view",
  { hasTouch: true },
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.pauseClock());
    await page.keyboard.press("f");
    await page.locator("[data-lane]").first().waitFor();

    await page.keyboard.press("b");

    await page.locator("[data-notice]").waitFor();
    const windows = IS_LONG_FORM ? WINDOWS : [smallLaptop, smallLandscape, smallPhone];
    assert.deepEqual(await onScreens(page, windows, () => faultsOf(page)), []);

    await page.setViewportSize(landscape);
    await page.locator("[data-drawer=terminal]").click();
    await expect(page.locator("#terminal-line")).toBeInViewport();
  },
);

browserTest(
  "on small screens, the intro with a notice, Share, a story and a lesson are whole",
  "site",
  async ({ page, url }) => {
    const faults: string[] = [];
    const look = async (part: string) => {
      await page.locator(part).waitFor();
      await drawn(page);
      faults.push(...await faultsOf(page));
    };
    await page.setViewportSize(landscape);
    await page.getByRole("button", { name: /^Crash the leader/ }).waitFor();
    await page.evaluate(() => flotilla.pauseClock());
    await page.keyboard.press("h");
    await look("[data-notice]");

    await page.locator("[data-notice]").getByRole("button").click();
    await page.evaluate(() => flotilla.resumeClock());
    await openPlayground(page);
    await page.setViewportSize(smallLandscape);
    await page.getByRole("button", { name: /^Share/ }).click();
    await look("[data-run-link]");
    await page.keyboard.press("Escape");

    await page.setViewportSize(landscape);
    await page.locator(".centre [data-tool=cluster]").click();
    await page.getByRole("menuitem", { name: "A partition, step by step" }).click();
    await look(".centre:not(:has([data-headline]))");

    await page.setViewportSize(smallPhone);
    await page.goto(`${url}#/learn/meet-the-crew/crash`);
    await page.locator("[data-explains]").first().click();
    await look("[data-lesson] aside");

    assert.deepEqual(faults, []);
  },
);

/** Opens a simulated cluster, and pauses it once it has a leader. */
async function openCluster(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.waitForFunction(() => flotilla.run().kind === "run");
  await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
  await waitForAllMembers(page);
  await page.evaluate(() => (flotilla.pauseClock(), flotilla.speed("auto")));
}

/** Cuts off the leader with a minority, and pauses in the election. The headline is then at its longest. */
async function splitAndVote(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const [names, leader] = [flotilla.members().map(({ name }) => name), flotilla.leader()!];
    const few = [leader, ...names.filter((name) => name !== leader)].slice(0, names.length >> 1);
    const many = names.filter((name) => !few.includes(name));
    await Promise.all(few.flatMap((a) => many.map((b) => flotilla.cut(a, b))));
  });
  await page.keyboard.press("a");
  await page.evaluate(() => (flotilla.speed(1 / 16), flotilla.resumeClock()));
  await page.waitForFunction(
    (leader) =>
      flotilla.members().some(({ name, role }) => name !== leader && /^(candidate|leader)$/.test(role)) &&
      (flotilla.pauseClock(), true),
    await page.evaluate(() => flotilla.leader()),
  );
}

async function onScreens(
  page: Page,
  windows: typeof WINDOWS,
  look: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const found: string[] = [];
  for (const size of windows) {
    await page.setViewportSize(size);
    await page.locator(size.width < 800 ? ".phone" : ".centre").waitFor();
    await page.waitForFunction(() =>
      document.querySelectorAll(".stage [data-member]").length === flotilla.members().length
    );
    await drawn(page);
    found.push(...(await look()).map((line) => `${size.width}×${size.height}: ${line}`));
  }
  return found;
}

async function faultsOf(page: Page): Promise<readonly string[]> {
  return (await Promise.all(SCREEN_CHECKS.map((check) => page.evaluate(check)))).flat();
}

/** The effects of a changed size are drawn by the second frame. */
function drawn(page: Page): Promise<void> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  });
}

/** Runs in the page. */
function placesOfParts(): string[] {
  return [".stage", ".actions"].map((part) => {
    const { top, bottom } = document.querySelector(part)!.getBoundingClientRect();
    return `${part} from ${top} to ${bottom}`;
  });
}
