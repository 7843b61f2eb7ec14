// A link with a seed must show the same run to every visitor: event for event, also in another engine.

import assert from "node:assert/strict";
import { runHunt } from "#core/cluster/verification/hunt.ts";
import { browserTest } from "../../support/browser.ts";
import type { Harness } from "../../support/harness/main.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const harness: Harness;

const SEEDS = IS_LONG_FORM ? [7, 21, 54, 143, 204] : [7, 143];

browserTest("random seeds give the same trace in Chromium as in Deno", "harness", async ({ page }) => {
  const here = SEEDS.map((seed) => runHunt(seed).traceHash);

  const there = await page.evaluate((seeds) => harness.traceHashes(seeds), SEEDS);

  assert.deepEqual(there, here);
});
