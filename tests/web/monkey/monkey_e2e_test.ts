// Random visitors: one visit to each kind of page, and 10,000 actions in the long form. `deno task wander` tries others.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { runMonkey } from "./monkey.ts";

/** The short form visits a lesson, live members, Sizing, a large cluster and a small page. */
const SEEDS = IS_LONG_FORM ? Array.from({ length: 50 }, (_, at) => at + 1) : [2, 3, 4, 6, 8];
const stepCount = IS_LONG_FORM ? 200 : 15;

for (const seed of SEEDS) {
  browserTest(
    `random actions cause no exception, false violation or fault of the screen, seed ${seed}`,
    "blank",
    async ({ url }) => {
      const { faults } = await runMonkey(url, { seed, stepCount, isLive: seed % 4 === 3 });

      assert.deepEqual(faults, []);
    },
  );
}

browserTest("a seed repeats its visit", "blank", async ({ url }) => {
  const visit = { seed: 1, stepCount: IS_LONG_FORM ? 60 : 10 };
  const first = await runMonkey(url, visit);

  const second = await runMonkey(url, visit);

  assert.deepEqual(second, { steps: first.steps, faults: [] });
});
