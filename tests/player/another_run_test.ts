/// <reference lib="dom" />
// Another run takes the stage: a lesson, a link, a branch, a cluster that was started over. Events and actions
// belong to the run in which they began.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { showAllControls } from "../lessons/page_steps.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { openPlayground, openRun, steadyLeader, waitForAllMembers } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "a run's events do not leak into the next run in the same lane",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await undoCrash(page);
    for (let count = 0; count < 20; count++) await page.evaluate(() => flotilla.put("x", "long"));
    await page.evaluate((name) => flotilla.crash(name), "infra1");
    await page.locator(".track [data-segment='20']").waitFor();

    await page.evaluate(() => flotilla.startOver());
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.leader() !== null);
    await expect(page.locator(".track [data-segment]")).toHaveCount(1);

    await undoCrash(page);
    await page.evaluate(() => flotilla.put("x", "short"));
    await page.locator("[data-invariants=held]").waitFor();
    assert.equal(await page.locator("[data-violation]").count(), 0);
  },
);

pageTest(
  "undo applies to the run on the stage: two presses undo two actions, and a lesson has none of the playground's",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.crash("infra1"));
    await page.keyboard.press("u");
    await page.keyboard.press("u");
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await page.evaluate(() => flotilla.crash("infra2"));
    await page.keyboard.press("u");
    await page.locator("[data-lane=C][aria-pressed=true]").waitFor();
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
    await expect(page.locator("[data-lane]")).toHaveCount(3);

    await page.evaluate(() => flotilla.crash("infra3"));
    await page.locator("[data-tool=undo][aria-disabled=false]").waitFor();
    await page.getByRole("button", { name: /^Compare with/ }).click();
    await page.locator("[data-twin]").waitFor();
    await page.evaluate(() => (location.hash = "#/learn/meet-the-crew/crash"));
    await showAllControls(page);
    await page.waitForFunction(() => flotilla.run().letter === "D");
    await expect(page.locator("[data-twin]"), "the lesson has the stage for itself").toHaveCount(0);
    await expect(page.locator("[data-tool=undo]")).toHaveAttribute("aria-disabled", "true");
  },
);

pageTest(
  "while the clock is paused, undo takes back one action, and those before it stay",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const stopped = (count: number) =>
      page.waitForFunction(
        (count) => flotilla.members().filter(({ role }) => role === "stopped").length === count,
        count,
      );
    await page.evaluate(async () => {
      flotilla.pauseClock();
      await flotilla.crash("infra1");
      await flotilla.restart("infra1");
      await flotilla.crash("infra2");
      await flotilla.crash("infra3");
    });
    await stopped(2);

    await page.keyboard.press("u");
    await stopped(1);
    assert.equal(await page.evaluate(() => flotilla.members()[1]?.role), "stopped");
    await page.keyboard.press("u");
    await stopped(0);
  },
);

pageTest(
  "on a page without a stage, no key and no listed action reaches the cluster in the background",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => (location.hash = "#/learn/linearizable"));
    await page.locator("[data-table=board]").waitFor();

    await page.keyboard.press("x");
    await page.keyboard.press("Control+k");
    await page.locator(".palette input").fill("crash infra1");
    await page.locator(".palette [aria-selected=true], .palette .none").first().waitFor();
    await expect(page.locator("[data-found=verb]")).toHaveCount(0);
    await page.keyboard.press("Escape");
    assert.deepEqual(
      await page.evaluate(() => flotilla.members().filter(({ role }) => role === "stopped")),
      [],
    );

    // The actions are available again beside a lesson's own cluster, and after it.
    await page.evaluate(() => (location.hash = "#/learn/meet-the-crew/crash"));
    await showAllControls(page);
    await page.locator("[data-lane=B]").waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-role=stopped]").waitFor();
    await page.evaluate(() => (location.hash = "#/"));
    await page.locator("[data-lesson]").waitFor({ state: "detached" });
    await page.keyboard.press("u");
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
  },
);

/** Crashes the leader and undoes it: the result is a branch of three running members. */
async function undoCrash(page: Page): Promise<void> {
  await waitForAllMembers(page);
  await page.evaluate((name) => flotilla.crash(name), await steadyLeader(page));
  await page.keyboard.press("u");
  await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
  await page.evaluate(() => flotilla.speed(1));
  await page.waitForFunction(() => flotilla.leader() !== null);
}
