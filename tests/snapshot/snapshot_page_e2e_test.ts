/// <reference lib="dom" />
// A cluster is restored from a snapshot file onto real workers and storage.

import assert from "node:assert/strict";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { LIVE_SPEED } from "../support/watch_steps.ts";
import { give } from "./page_steps.ts";
import { sampleSnapshot } from "./sample_snapshot.ts";

declare const flotilla: FlotillaConsole;

const FILE = sampleSnapshot();

browserTest(
  "a cluster starts with the keys of a snapshot, and keeps them after a reload",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    await give(page, "backup.db", FILE);
    await page.getByRole("button", { name: snapshotEn.restoreHere(3) }).click();
    await page.getByRole("button", { name: snapshotEn.restore, exact: true }).click();

    await page.waitForSelector("[data-member='infra3']");
    await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);
    await page.waitForFunction(() => flotilla.leader() !== null);
    assert.equal(await page.evaluate(async () => (await flotilla.get("colour"))?.value), "blue");
    await page.evaluate(() => flotilla.put("colour", "black"));
    const members = await page.evaluate(() =>
      flotilla.members().map(({ name, revision }) => ({ name, revision }))
    );
    assert.equal(members.length, 3);
    assert.ok(members.every(({ revision }) => revision >= 157), JSON.stringify(members));

    await page.reload();
    await page.waitForFunction((speed) => (flotilla.speed?.(speed), flotilla.leader() !== null), LIVE_SPEED);
    assert.equal(await page.evaluate(async () => (await flotilla.get("colour"))?.value), "black");
    assert.equal(await page.evaluate(async () => (await flotilla.get("k/001"))?.value), "value 1");
  },
);
