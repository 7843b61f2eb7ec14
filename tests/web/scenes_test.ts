/// <reference lib="dom" />
// The scenes of the Partition menu.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { openWatch, press, says } from "./default_screen.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "one press each stages a split vote, two leaders and an isolated follower",
  "site",
  async ({ page }) => {
    const choose = async (name: string) => {
      await press(page, "Partition");
      assert.doesNotMatch(await page.getByRole("menu").innerText(), /iptables|Add infra/);
      await page.getByRole("menuitem", { name }).click();
    };
    const startOver = async () => {
      await page.evaluate(() => flotilla.startOver({ size: 5, rules: "textbook" }));
      await page.evaluate(() => flotilla.speed(1 / 8));
      await page.waitForFunction(() =>
        flotilla.members().every(({ joined, applied }, _, all) =>
          joined === 5 && all.every(({ lastIndex }) => lastIndex === applied)
        )
      );
    };
    await openWatch(page);

    await startOver();
    await choose("Leave the leader with a minority");
    await page.locator("[data-headline]").getByText(/^Two leaders/).waitFor();
    await says(page, /won term.*was still the leader/);
    await startOver();
    await choose("Isolate a follower");
    await says(page, /campaigned (for .*s )?in terms \d+ to \d+ while it could not reach a quorum/);
    await startOver();
    await choose("Cause a split vote");
    await says(page, /campaigned in|is asking for votes/);
    await says(page, /a split vote/);
  },
);
