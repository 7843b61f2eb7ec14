// A failing run that the fuzzer found, opened in the page: the stage is frozen at the moment of the
// violation.

import { Buffer } from "node:buffer";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { failingRun } from "#core/cluster/timeline/failing_run.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { drawBrokenPlan } from "#core/cluster/verification/gallery.ts";
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import { BROKEN_SEEDS, huntBroken } from "../simulator/broken_seeds.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { turnOnAllControls } from "../support/watch_steps.ts";

for (
  const [key, who] of [
    ["higherTermEndsLeadership", "the checkers of the page"],
    // Only the fuzzer checks the whole run, so the file contains its result.
    ["askBeforeTerm", "the hunter alone"],
  ] as const
) {
  pageTest(
    `a fuzzer's run file opens paused at the violation, as seen by ${who}`,
    "site",
    async ({ page }) => {
      const run = foundWithout(key);
      await page.locator("[data-role=leader]").first().waitFor();
      await page.getByRole("button", { name: "Skip the intro" }).click();
      await turnOnAllControls(page);
      await page.getByRole("button", { name: "Files", exact: true }).click();
      await page.locator("input[type=file]").setInputFiles({
        name: `${key}.json`,
        mimeType: "application/json",
        buffer: Buffer.from(runFileToText(fileOf(run))),
      });

      const freeze = page.locator(`[data-violation=${run.violation!.invariant}]`);
      await freeze.waitFor();
      await page.locator("[data-clock=paused]").waitFor();
      await freeze.getByRole("heading", { name: INVARIANT_NAMES.en[run.violation!.invariant]! }).waitFor();
      await expect(freeze).toHaveText(new RegExp(`Violated at event ${run.violation!.eventNumber}\\b`), {
        useInnerText: true,
      });
      await assertShown(() => page.locator("[data-run-hash]").getAttribute("data-run-hash"), run.hash);
    },
  );
}

function foundWithout(key: BrokenRuleKey): SimRun {
  const found = huntBroken(key, BROKEN_SEEDS[key].seed, 1) ?? huntBroken(key)!;
  return failingRun(drawBrokenPlan(key, found.seed), found);
}
