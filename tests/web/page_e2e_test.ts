/// <reference lib="dom" />
// The page in a real Chromium: a first visit, real storage, the themes, and a phone.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { LIVE_SPEED, openPlayground, openRun, turnOnAllControls } from "../support/watch_steps.ts";
import { leaderName, waitForLeader, waitForOneHash } from "./page_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "the first visit's members appear on the circles of its first frame, and it fits a small laptop",
  "site",
  async ({ page, url }) => {
    await waitForLeader(page);
    const first = await leaderName(page);

    await expect(page.locator("h2")).toHaveText(/cluster like etcd/, { useInnerText: true });
    // What a small laptop's browser leaves of its screen.
    await page.setViewportSize({ width: 1366, height: 625 });
    const countdown = page.getByText("crash automatically");
    await page.waitForFunction(() => innerHeight === 625);
    const overhang = () =>
      countdown.evaluate((line) =>
        Math.max(
          0,
          line.getBoundingClientRect().bottom - line.closest("main")!.getBoundingClientRect().bottom,
        )
      );
    await assertShown(overhang, 0);
    // Any key stops the countdown.
    await page.keyboard.press("Shift");
    await assertOnCircles(page, url);
    await page.setViewportSize({ width: 1366, height: 625 });
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await page.locator(`[data-member=${first}][data-role=stopped]`).waitFor();
    await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);
    await page.locator(`[data-role=leader]:not([data-member=${first}])`).waitFor();
    await page.evaluate(() => flotilla.speed(1 / 8));
    await page.getByRole("link", { name: "Learn how it works" }).waitFor();
    const heading = page.getByRole("heading", { name: "The cluster is not." });
    assert(
      (await heading.boundingBox())!.y >= (await page.locator("main").boundingBox())!.y,
      "the heading is cut off",
    );
  },
);

browserTest(
  "a reload restores the keys and the theme, and shows how much was replayed",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    const panel = () => page.locator(".stage").evaluate((stage) => getComputedStyle(stage).backgroundColor);
    await page.locator("[data-theme-choice]").click();
    await page.locator("[data-theme-choice]").click();
    await assertShown(panel, "rgb(20, 29, 38)");
    const { revision } = await page.evaluate(() => flotilla.put("x", "7"));
    const hash = await waitForOneHash(page, { revision });

    await page.reload();

    await page.getByRole("heading", { name: /infra1–infra3 replayed \d+ entries from disk/ }).waitFor();
    await expect(page.locator("[data-replayed]")).toHaveAttribute("data-replayed", /^[1-9]/);
    const overflow = () => page.locator(".report").evaluate((node) => node.scrollWidth - node.clientWidth);
    await assertShown(overflow, 0, "the report fits its column");
    await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);
    await waitForLeader(page);
    // Entries on the disks are applied only up to the known commit index: the new leader commits the rest.
    assert.equal(await waitForOneHash(page, { wanted: hash }), hash);
    assert.equal(await panel(), "rgb(20, 29, 38)");
  },
);

browserTest(
  "a phone shows everything without scrolling sideways, with targets of 44 pixels",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await openRun(page, url);

    await turnOnAllControls(page);
    for (const tab of ["Log", "Member", "Keys", "Cluster"]) {
      await page.getByRole("navigation").getByRole("button", { name: tab }).click();
      const overflow = await page.evaluate(() => {
        const inside = [...document.querySelectorAll("button, h1, h2, p, input, select")];
        return inside.filter((node) => node.getBoundingClientRect().right > innerWidth + 1).map((node) =>
          node.textContent
        );
      });
      assert.deepEqual(overflow, [], tab);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, tab);
      await expect(page.locator("[data-member]"), "the stage stays in sight").toHaveCount(3);
    }
    const small = await page.locator("header button, nav button, .actions button, .transport button")
      .evaluateAll((nodes) =>
        nodes.filter((node) =>
          node.getBoundingClientRect().height < 44 || node.getBoundingClientRect().width < 44
        ).length
      );
    assert.equal(small, 0);

    await page.locator("[data-member=infra1]").click();
    await page.getByRole("dialog").getByRole("menuitem", { name: /^Pause/ }).click();
    await page.locator("[data-member=infra1][data-role=paused]").waitFor();
  },
);

async function assertOnCircles(page: Page, url: string): Promise<void> {
  const html = await (await fetch(url)).text();
  for (
    const size of [{ width: 1280, height: 720 }, { width: 1920, height: 1080 }, { width: 390, height: 844 }]
  ) {
    await page.setViewportSize(size);
    await page.waitForFunction((html) => {
      const first = new DOMParser().parseFromString(html, "text/html");
      const ring = document.body.appendChild(first.querySelector(".opening-ring")!);
      const middles = (selector: string) =>
        [...document.querySelectorAll(selector)].map((one) => {
          const { x, y, width, height } = one.getBoundingClientRect();
          return [x + width / 2, y + height / 2] as const;
        });
      const [circles, discs] = [middles(".opening-ring i"), middles("[data-member] .hit")];
      ring.remove();
      return discs.length === 3 &&
        discs.every(([x, y], at) => Math.hypot(x - circles[at]![0], y - circles[at]![1]) < 3);
    }, html);
  }
}
