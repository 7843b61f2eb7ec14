/// <reference lib="dom" />
// The default screen of Watch on live workers: its buttons are in view, and keep their places.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { accountOf } from "../support/page_parts.ts";
import { assertShown } from "../support/shown.ts";
import { makeLeader, violationsOf } from "../support/watch_steps.ts";
import { says, valuesOn } from "./default_screen.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

declare const flotilla: FlotillaConsole;

/** story_test.ts plays the story without a split vote. */
const STORIES = [[390, 740, true], ...IS_LONG_FORM ? [[1366, 768, false] as const] : []] as const;

for (const [width, height, isSplit] of STORIES) {
  const title = `the partition story waits at each step at ${width}×${height}${
    isSplit ? ", through a split vote" : ""
  }`;
  browserTest(title, "site", async ({ page }) => {
    await page.setViewportSize({ width, height });
    const step = async (name: string | RegExp) => {
      await page.locator("[data-story=waiting]").getByRole("button", { name }).waitFor();
      await page.locator("[data-clock=paused]").waitFor();
      await press(page, name);
    };

    await press(page, "Cause a partition");
    await step(/^Cut off infra/);
    const old = (await page.evaluate(() => flotilla.leader()))!;
    await step(`Write to ${old}`);
    await says(page, /Still waiting, with a copy on 1 of 3 disks/);
    await page.getByRole("button", { name: "See the election" }).waitFor();
    if (isSplit) await startRivalCampaigns(page, old);
    await step("See the election");
    await step(new RegExp(`^Write to (?!${old})`));
    await step("Read on both sides");
    await says(page, /Got x=1\. Stale: x=3 was already committed/);
    await assertShown(() => valuesOn(page), "1,3,3");
    await step("Heal the network");
    await step("Keep playing");

    await page.locator("[data-clock=running]").waitFor();
    await assertShown(() => valuesOn(page), "3,3,3");
    if (width < 800) await page.locator("[data-chapter-bar]").click();
    await says(page, new RegExp(`${old} discarded x=2`));
    const election = (await accountOf(page).textContent())!.split("You cut off")[1]!;
    // The rivals can tie again by chance, and three failures share one line.
    assert.match(
      election,
      isSplit ? /(split vote|Elections failed)[^]*won/ : /won\s+term \d+\s+with 2 of 3 votes/,
    );
    assert.equal(await page.evaluate(() => flotilla.run().kind), "live");
    if (width < 800) await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await press(page, "Write x=4");
    await assertShown(() => valuesOn(page), "4,4,4");
  });
}

browserTest(
  "buttons stay in view and in place, code loads on demand, and short windows show every member",
  "site",
  async ({ page }) => {
    const loaded = () =>
      page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name).join());
    const places = () =>
      page.locator("[data-tool]").evaluateAll((all) =>
        all.map((one) => Math.round(one.getBoundingClientRect().x))
      );
    const hiddenCount = async () =>
      (await Promise.all([0, 1, 2].map((at) => isInView(page.locator("[data-member] .disc").nth(at)))))
        .filter((is) => !is).length;
    await press(page, "Skip the intro");
    await makeLeader(page, "infra1");
    const before = await places();

    // In this window the explanation ends at the bottom of the list, and a replay makes it a line longer.
    await page.setViewportSize({ width: 1280, height: 620 });
    await press(page, "Crash the leader");
    const won = accountOf(page).locator("[data-section=crash] li", { hasText: / won / }).first();
    await won.getByRole("button", { name: "Why?" }).click();
    await won.getByText("timer ran out").first().waitFor();
    assert.deepEqual(await places(), before, "the buttons keep their places");
    assert.deepEqual(await violationsOf(page, "main"), []);
    await press(page, "Replay");
    await assertShown(() => isInView(page.getByRole("button", { name: "The rule and its code" })), true);
    assert.doesNotMatch(await loaded(), /RuleSheet/);
    await press(page, "The rule and its code");
    await page.locator("dialog code", { hasText: "function isUpToDate" }).waitFor();
    await page.keyboard.press("Escape");
    await page.evaluate(() => flotilla.lookAt(null));

    await press(page, "Undo");
    await press(page, "Back to your saved cluster");
    await page.waitForFunction(() => flotilla.run().kind === "live");
    for (const name of ["Write through which member?", "Partition"]) {
      await assertShown(() => isInView(page.getByRole("button", { name, exact: true })), true);
    }

    for (const [width, height] of [[683, 325], [844, 390]] as const) {
      await page.setViewportSize({ width, height });
      await page.locator(width < 800 ? ".phone" : ".app").waitFor();
      await assertShown(hiddenCount, 0);
    }
    await page.keyboard.press("l");
    await page.locator(".pane.events").waitFor();
    await assertShown(hiddenCount, 0);
  },
);

function isInView(part: Locator): Promise<boolean> {
  return part.evaluate((node) =>
    new Promise<boolean>((resolve) =>
      new IntersectionObserver(([seen]) => resolve(seen!.intersectionRatio > 0.99)).observe(node)
    )
  );
}

/** Presses a button without scrolling to it. */
async function press(page: Page, name: string | RegExp): Promise<void> {
  const button = page.getByRole("button", { name, exact: true });
  await assertShown(() => isInView(button), true);
  await button.click();
}

/**
 * Does what two timers do that run out together. It calls the workers directly, as Comlink would, because an
 * action of the visitor ends the story.
 */
async function startRivalCampaigns(page: Page, leader: string): Promise<void> {
  for (const worker of page.workers()) {
    await worker.evaluate((leader) => {
      if (!/infra/.test(self.name) || self.name.includes(leader)) return;
      const argumentList = [-1, { kind: "campaign" }].map((value) => ({ type: "RAW", value }));
      dispatchEvent(
        new MessageEvent("message", {
          data: { id: "rival", type: "APPLY", path: ["request"], argumentList },
        }),
      );
    }, leader);
  }
}
