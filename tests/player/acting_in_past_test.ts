/// <reference lib="dom" />
// An action in the past begins a branch.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { turnOnAllControls } from "../support/watch_steps.ts";
import { expect } from "../support/shown.ts";
import { runThroughFailover, seekTo } from "./time_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "acting in the past begins a branch; the original run stays, and both are shown side by side",
  "site",
  async ({ page }) => {
    const { atMs } = await runThroughFailover(page);
    await seekTo(page, atMs);
    const follower = await page.evaluate(() =>
      flotilla.members().find(({ role }) => role === "follower")!.name
    );
    const stopped = page.locator(`[data-member=${follower}][data-role=stopped]`);

    await page.evaluate((name) => flotilla.crash(name), follower);

    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await stopped.waitFor();
    // The first run does not have the change.
    await page.locator("[data-lane=A]").click();
    await stopped.waitFor({ state: "detached" });
    await page.getByRole("button", { name: "Compare with run 2" }).waitFor();
    await page.locator("[data-lane=B]").click();
    await stopped.waitFor();
    await page.getByRole("button", { name: "Compare with run 1" }).click();
    await page.locator("[data-twin]").waitFor();
    await expect(page.locator(`[data-member=${follower}]`)).toHaveCount(2);
    await page.locator("[data-parting]").waitFor();
    await expect(page.locator("[data-parting]")).toHaveText(/The runs differ from/, { useInnerText: true });
    await page.getByRole("button", { name: "End the comparison" }).click();
    await expect(page.locator("[data-twin]")).toHaveCount(0);
  },
);

pageTest(
  "a branch still shows the disk of a member that had crashed before it began",
  "site",
  async ({ page }) => {
    await runThroughFailover(page);
    const crashed = page.locator("[data-member][data-role=stopped]");
    const name = (await crashed.getAttribute("data-member"))!;
    const lastIndex = () =>
      page.evaluate((name) => flotilla.members().find((one) => one.name === name)!.lastIndex, name);
    const before = await lastIndex();
    assert.ok(before > 0);
    const branchedAtMs = await page.evaluate(() => Math.floor(flotilla.run().nowMs));
    await seekTo(page, branchedAtMs);

    await page.evaluate(() =>
      flotilla.elect(flotilla.members().find(({ role }) => role === "follower")!.name)
    );
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();

    assert.equal(await lastIndex(), before);
    await page.waitForFunction((ms) => flotilla.run().nowMs > ms, branchedAtMs);
    await seekTo(page, branchedAtMs);
    assert.equal(await lastIndex(), before);
  },
);

pageTest(
  "a branch that has outrun the run beside it says where that one ends",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1&n=3&p=teach&r=etcd&at=40`);
    await page.waitForFunction(() => flotilla.run().kind === "run");
    await turnOnAllControls(page);
    await page.evaluate(() => flotilla.lookAt(10));
    await page.keyboard.press("f");
    await page.getByRole("button", { name: /^Compare with/ }).click();
    await expect(page.locator("[data-parting]")).toHaveText("No difference so far");

    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await page.waitForFunction(() => flotilla.leader() !== null);
    await page.evaluate(() => flotilla.pauseClock());

    await expect(page.locator("[data-parting]")).toHaveText(
      /^Run \d ends at 0\.\d+ s\. Until then, the runs agree\.$/,
    );
  },
);
