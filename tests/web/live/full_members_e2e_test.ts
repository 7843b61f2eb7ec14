/// <reference lib="dom" />
// Members in a tab refuse writes long before its memory is used up. The page says so, and its advice makes
// room again.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { en } from "#web/text/en.ts";
import { browserTest } from "../../support/browser.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground } from "../../support/watch_steps.ts";
import { alertWith } from "../../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "full members reject writes but keep running, and the page explains how to free space",
  "blank",
  async ({ page, context, url }) => {
    if (!IS_LONG_FORM) {
      // Members take a share of what the browser grants: here about 40 MB each, instead of 67.
      const devtools = await context.newCDPSession(page);
      await devtools.send("Storage.overrideQuotaForOrigin", {
        origin: new URL(url).origin,
        quotaSize: 2 ** 30,
      });
    }
    await page.goto(url);
    await openPlayground(page);
    // Two are the fewest that hold too much for a branch.
    await page.evaluate(() => flotilla.startOver({ size: 2 }).then(() => flotilla.speed(1)));
    await page.waitForFunction(() => flotilla.members().length === 2 && flotilla.leader() !== null);

    assert.match(await fill(page), /database space exceeded/);
    await alertWith(page, en.keys.noSpace).waitFor();
    await expect(page.locator("[data-member]:not([data-role=stopped])")).toHaveCount(2);
    await page.getByRole("button", { name: en.error.dismiss }).click();

    // The history can be viewed, but there is too much data to start a simulated run from it.
    const refusal = await page.evaluate(async () => {
      await flotilla.lookAt(flotilla.run().nowMs - 100);
      const reason = await flotilla.crash("infra1").then(() => "a branch began", String);
      await flotilla.lookAt(null);
      return reason;
    });
    assert.match(refusal, /too much data for a branch/);

    await page.evaluate(() => flotilla.del("large"));
    const revision = await page.evaluate(() =>
      Math.max(...flotilla.members().map(({ revision }) => revision))
    );
    await page.keyboard.press("k");
    for (
      const [line, output] of [
        [`etcdctl compact ${revision}`, `compacted revision ${revision}`],
        ["etcdctl defrag --cluster", "Finished defragmenting"],
        ["etcdctl alarm disarm", "alarm:NOSPACE"],
      ] as const
    ) {
      await page.locator("#terminal-line").fill(line);
      await page.keyboard.press("Enter");
      await page.locator("[role=log]").getByText(output).last().waitFor();
    }
    assert.ok((await page.evaluate(() => flotilla.put("small", "1"))).revision > revision);
  },
);

/**
 * Puts large values until one is refused for lack of room.
 * @returns the reason.
 */
function fill(page: Page): Promise<string> {
  return page.evaluate(async () => {
    let count = 0, reason = "nothing was refused";
    const write = async (): Promise<void> => {
      while (count < 2_000) {
        try {
          await flotilla.put("large", String(count++).padEnd(500_000));
        } catch (error) {
          // A busy machine may also answer too late.
          if (!String(error).includes("space")) continue;
          reason = String(error);
          count = 2_000;
        }
      }
    };
    await Promise.all(Array.from({ length: 3 }, write));
    return reason;
  });
}
