// Short random visits to the main pages on small screens, by a visitor who lets each screen settle.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { runMonkey } from "./monkey.ts";
import { SCREENS } from "./steps.ts";

const VISITS = [
  { home: "run?n=3&s=7c1f&at=1500", screen: SCREENS.landscape, locale: "en-US", hasTouch: true },
  { home: "run?n=9&s=7c1f&at=1500", screen: SCREENS.smallLaptop, locale: "zh-CN", hasTouch: false },
  { home: "learn/meet-the-crew", screen: SCREENS.phone, locale: "zh-CN", hasTouch: true },
  { home: "lab", screen: SCREENS.smallLandscape, locale: "en-US", hasTouch: true },
];

for (const [at, visit] of VISITS.entries()) {
  const { home, screen: { width, height }, locale } = visit;
  browserTest(
    `nothing is covered or cut at ${home}, ${width}×${height}, ${locale}`,
    "blank",
    async (test) => {
      const { faults } = await runMonkey(test.url, {
        ...visit,
        seed: at + 1,
        stepCount: IS_LONG_FORM ? 60 : 15,
        isSettled: true,
      });

      assert.deepEqual(faults, []);
    },
  );
}
