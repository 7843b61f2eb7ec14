/// <reference lib="dom" />
// Actions on live members: disk faults, a transfer of leadership, the removal of a member, an undone start over.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { LIVE_SPEED, makeLeader, openPlayground } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "a live member's disk fills up and is freed, leadership is transferred, and a member is removed",
  "site",
  async ({ page }) => {
    const [heir, full] = ["infra2", "infra3"];
    await makeLeader(page, "infra1");
    await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);

    await page.evaluate(async (name) => {
      await flotilla.fillDisk(name);
      await flotilla.put("x", "1");
    }, full);
    await page.waitForSelector(`[data-member=${full}]:is([data-state=stopped], [data-state=refused])`);
    await page.evaluate(async (name) => {
      await flotilla.freeDisk(name);
      await flotilla.restart(name);
    }, full);
    await page.waitForFunction(() => new Set(flotilla.members().map(({ hash }) => hash)).size === 1);

    await page.evaluate((name) => flotilla.transfer(name), heir);
    await page.waitForFunction((name) => flotilla.leader() === name, heir);

    await page.evaluate((name) => flotilla.slowDisk(name, 40), full);
    await page.evaluate(() => flotilla.put("x", "2"));
    const refused = await page.evaluate(
      (name) => flotilla.slowDisk(name, -1).catch((error: Error) => error.message),
      full,
    );
    assert.match(String(refused), /the delay must be 0 to/);

    await page.evaluate((name) => flotilla.remove(name), full);
    await page.evaluate(() => flotilla.put("x", "3"));
    await page.waitForFunction(
      (name) => flotilla.members().filter((m) => m.name !== name).every((m) => m.revision >= 4),
      full,
    );
    // Only a learner can be promoted.
    const reason = await page.evaluate(
      (name) => flotilla.promote(name).catch((error: Error) => error.message),
      heir,
    );
    assert.match(String(reason), /learner/);
  },
);

pageTest("an undo during a start over waits for it, and takes it back", "site", async ({ page }) => {
  await openPlayground(page);

  await page.evaluate(async () => {
    const started = flotilla.startOver({ size: 5 });
    await new Promise((resume) => setTimeout(resume));
    dispatchEvent(new KeyboardEvent("keydown", { key: "u" }));
    await started;
  });

  await page.waitForFunction(() => flotilla.members().length === 3 && flotilla.leader() !== null);
  assert.equal(page.tab.workers.length, 3 + 1, "the members and the historian");
});
