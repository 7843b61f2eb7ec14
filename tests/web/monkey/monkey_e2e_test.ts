// Random visitors: eight visits in `all`, and 10,000 actions in `soak`. `deno task wander` tries others.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { runMonkey } from "./monkey.ts";

const [visitorCount, stepCount] = IS_LONG_FORM ? [50, 200] : [8, 100];

for (let seed = 1; seed <= visitorCount; seed++) {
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
  const first = await runMonkey(url, { seed: 1, stepCount: 60 });

  const second = await runMonkey(url, { seed: 1, stepCount: 60 });

  assert.deepEqual(second.steps, first.steps);
});
