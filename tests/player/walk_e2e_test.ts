// A seeded random walk over the player's buttons and keys, on real workers.

import { browserTest } from "../support/browser.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { walkPage } from "./page_walk.ts";

/** They depend on real workers and storage. page_walk_slow_test.ts makes every move. */
const SHORT_WALK = ["write", "crash", "delayWorkers", "reload"];

for (let seed = 1; seed <= (IS_LONG_FORM ? 100 : 1); seed++) {
  browserTest(
    `the player's buttons and keys keep their rules on live workers, seed ${seed}`,
    "site",
    ({ page, context }) =>
      walkPage(page, seed, {
        ...!IS_LONG_FORM && { moves: SHORT_WALK },
        async withReader(read) {
          await using reader = await context.newPage();
          await read(reader);
        },
        async delayWorkers(busyMs) {
          for (const worker of page.workers()) {
            await worker.evaluate((busyMs) => {
              const untilMs = Date.now() + busyMs;
              while (Date.now() < untilMs);
            }, busyMs);
          }
        },
      }),
  );
}
