/// <reference lib="dom" />
// The default screen of Watch: a first visit, Undo, and the switch for all controls.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { accountOf } from "../support/page_parts.ts";
import { expect } from "../support/shown.ts";
import { openWatch, press, says } from "./default_screen.ts";
import { leaderName, waitForLeader } from "./page_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "after Undo, the page says that the run is a copy, and leads back",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await press(page, "Write x=1");
    await says(page, /Committed/);
    await press(page, "Crash the leader");
    assert.equal(await page.locator("[data-unsaved]").count(), 0);

    await press(page, "Undo");
    await page.getByText("This is a simulated copy.").waitFor();
    await expect(accountOf(page)).toHaveText(/^(?![^]*You crashed)[^]*You wrote x=1/, { useInnerText: true });
    await press(page, "Back to your saved cluster");

    await page.locator("[data-unsaved]").waitFor({ state: "detached" });
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.leader() !== null);
  },
);

pageTest(
  "All controls is off at first and is remembered",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await expect(page.locator("[data-drawer], [data-seed], .stop select, [data-lane], .count, .match-mark"))
      .toHaveCount(0);

    await page.getByRole("switch", { name: "All controls" }).click();
    await page.reload();
    await page.locator("[data-drawer=events]").waitFor();
  },
);

pageTest(
  "a first visit shows a leader and one button, and the cluster survives the crash that it causes",
  "site",
  async ({ page }) => {
    await waitForLeader(page);
    const first = await leaderName(page);

    await expect(page.locator("h2")).toHaveText(/cluster like etcd/, { useInnerText: true });
    await page.getByText("crash automatically").waitFor();
    await page.getByRole("button", { name: "Crash the leader" }).click();
    await page.locator(`[data-member=${first}][data-role=stopped]`).waitFor();
    await page.evaluate(() => flotilla.speed(1));
    await page.locator(`[data-role=leader]:not([data-member=${first}])`).waitFor();
    await page.evaluate(() => flotilla.speed(1 / 8));
    await page.getByRole("link", { name: "Learn how it works" }).waitFor();
    await page.getByRole("heading", { name: "The cluster is not." }).waitFor();
    await page.getByRole("button", { name: `Bring ${first} back` }).waitFor();
    await page.keyboard.press("x");
    await page.locator(`[data-member=${first}]:not([data-role=stopped])`).waitFor();
    await page.getByRole("button", { name: "Open", exact: true }).click();

    await waitForLeader(page);
    assert.notEqual(await leaderName(page), first);
    await page.getByRole("region", { name: "Log matrix" }).waitFor();
  },
);
