// A seeded random walk over the player's buttons and keys, in virtual time.

import { pageWalk } from "../support/in_process.ts";
import { walkPage } from "./page_walk.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

async function delayWorkers({ tab: { loop, workers } }, busyMs: number): Promise<void> {
  for (const worker of workers) {
    worker.stalledUntilMs = loop.nowMs + busyMs;
    await loop.pass(busyMs + 300);
  }
}

for (let seed = 1; seed <= (IS_LONG_FORM ? 4 : 1); seed++) {
  pageWalk(
    `the player's buttons and keys keep their rules, seed ${seed}`,
    seed,
    ({ page, asAnotherVisitor }) =>
      walkPage(page, seed, {
        undoesEachAction: true,
        withReader: asAnotherVisitor,
        delayWorkers: (busyMs) => delayWorkers(page, busyMs),
      }),
  );
}
