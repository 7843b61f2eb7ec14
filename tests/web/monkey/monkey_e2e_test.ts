// Random visitors: one visit to each kind of page, and 10,000 actions in the long form. `deno task wander` tries others.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { runMonkey } from "./monkey.ts";
import { SCREENS } from "./steps.ts";

/** The short form visits a small page. walk_e2e_test.ts has a random walk on live members. */
const SEEDS = IS_LONG_FORM ? Array.from({ length: 50 }, (_, at) => at + 1) : [8];

/** The main pages on small screens, with a wait for each screen to settle. */
const SETTLED_VISITS = [
  { seed: 3, home: "learn/meet-the-crew", screen: SCREENS.phone, locale: "zh-CN", hasTouch: true },
  { seed: 4, home: "lab", screen: SCREENS.smallLandscape, locale: "en-US", hasTouch: true },
  { seed: 1, home: "run?n=3&s=7c1f&at=1500", screen: SCREENS.landscape, locale: "en-US", hasTouch: true },
  { seed: 2, home: "run?n=9&s=7c1f&at=1500", screen: SCREENS.smallLaptop, locale: "zh-CN", hasTouch: false },
];

for (const seed of SEEDS) {
  browserTest(
    `random actions cause no exception, false violation or fault of the screen, seed ${seed}`,
    "blank",
    async ({ url }) => {
      const { faults } = await runMonkey(url, {
        seed,
        stepCount: IS_LONG_FORM ? 200 : 10,
        isLive: seed % 4 === 3,
      });

      assert.deepEqual(faults, []);
    },
  );
}

// In the short form, the last test visits a simulated cluster, and room_e2e_test.ts shows it on these screens.
for (const visit of IS_LONG_FORM ? SETTLED_VISITS : SETTLED_VISITS.slice(0, 2)) {
  const { home, screen: { width, height }, locale } = visit;
  browserTest(
    `nothing is covered or cut at ${home}, ${width}×${height}, ${locale}`,
    "blank",
    async ({ url }) => {
      const { faults } = await runMonkey(url, {
        ...visit,
        stepCount: IS_LONG_FORM ? 60 : 10,
        isSettled: true,
      });

      assert.deepEqual(faults, []);
    },
  );
}

browserTest("a seed repeats its visit", "blank", async ({ url }) => {
  const visit = { seed: 1, stepCount: IS_LONG_FORM ? 60 : 8 };
  const first = await runMonkey(url, visit);

  const second = await runMonkey(url, visit);

  assert.deepEqual(second, { steps: first.steps, faults: [] });
});
