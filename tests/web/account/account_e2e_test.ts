// "What happened" is true, complete and in order on a real browser's workers.

import assert from "node:assert/strict";
import { planOfSeed } from "../../support/account/random_visit.ts";
import { browserTest } from "../../support/browser.ts";
import type { Harness } from "../../support/harness/main.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { open } from "../live/cluster_page.ts";

declare const harness: Harness;

// The first seed has a reload. account_slow_test.ts has more seeds, and a flood.
for (let seed = 1; seed <= (IS_LONG_FORM ? 200 : 1); seed++) {
  browserTest(
    `the account agrees with the clients, disks and members, seed ${seed}`,
    "harness",
    async ({ page }) => {
      const floodCount = seed % 48 === 2 ? 1_050 : 0;

      for (const [at, stepCount] of (seed % 4 === 1 ? [12, 4] : [14]).entries()) {
        if (at > 0) await page.reload();
        await page.waitForFunction(() => "harness" in globalThis);
        await open(page, planOfSeed(seed));
        await page.evaluate((scale) => harness.cluster!.speed(scale), seed % 7 === 3 ? 1 / 3 : 1);
        const { faults, text, lineCount } = await page.evaluate((options) => harness.visit(options), {
          seed: seed + at * 1000,
          stepCount,
          floodCount,
        });

        assert(faults.length === 0 && lineCount > 0, [text, ...faults].join("\n"));
      }
    },
  );
}
