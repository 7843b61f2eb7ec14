/// <reference lib="dom" />
// The player in the page: the console, the staged log repair, the story's pages, and what Share warns of.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { accountOf } from "../support/page_parts.ts";
import { assertShown, expect } from "../support/shown.ts";
import { steadyLeader } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "while paused, a button's write waits, and the console's reports the pause",
  "site",
  async ({ page }) => {
    await page.getByRole("button", { name: "Skip the intro" }).click();
    await steadyLeader(page);
    await page.locator("[data-clock=running]").click();
    await page.locator("[data-clock=paused]").waitFor();
    const pausedAtMs = await page.evaluate(() => flotilla.run().nowMs);

    await page.locator("[data-tool=write]").click();
    assert.match(
      await page.evaluate(() => flotilla.put("k", "v").then(String, String)),
      /the clock is paused/,
    );

    assert.equal(await page.evaluate(() => flotilla.run().nowMs), pausedAtMs);
    await expect(accountOf(page).getByText("Still waiting")).toHaveCount(2);
    await page.locator("[data-clock=paused]").click();
    await expect(accountOf(page).getByText("Committed in")).toHaveCount(2);
  },
);

browserTest(
  "the staged repair shows the compared cells, the next index and the message of each step",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1`);
    await page.locator("[data-tool=cluster]").click();
    await page.getByRole("menuitem", { name: "A log repair" }).click();
    await page.locator("[data-step]", { hasText: "healed" }).waitFor();
    const { y } = (await accountOf(page).boundingBox())!;

    await page.keyboard.press("PageDown");
    for (
      const [caption, compared, also] of [
        ["do you have entry 11", 11, "[data-next='12']"],
        ["says no", 11, "[data-label]:text-is('no')"],
        ["goes back to entry 9", 9, "[data-next='10']"],
        ["drops x=2 and x=3", 10, "[data-outcome=discard]"],
      ] as const
    ) {
      await page.keyboard.press("PageDown");
      await page.locator("[data-step]", { hasText: caption }).waitFor();
      await expect(page.locator(`[data-compared='${compared}']`)).toHaveCount(2);
      await page.locator(also).waitFor({ state: "attached" });
    }

    await page.locator("[data-outcome=discard]").getByRole("button", { name: "Why?" }).click();
    await page.getByRole("button", { name: "Replay" }).click();
    await page.getByRole("button", { name: "Next step (1/5)" }).click();
    await page.locator("[data-step]", { hasText: "do you have entry 11" }).waitFor();
    assert.equal((await accountOf(page).boundingBox())!.y, y, "the account has moved");

    await page.getByRole("button", { name: "Hide" }).click();
    await page.getByRole("button", { name: "Play from the start" }).click();
    await assertShown(() => accountOf(page).evaluate(({ scrollTop }) => scrollTop), 0);
  },
);

browserTest("a presenter's keys and Back turn the story's pages", "blank", async ({ page, url }) => {
  const shows = (text: string) => page.locator("[data-story=waiting]", { hasText: text }).waitFor();
  await page.goto(`${url}#/run?s=1`);
  await page.locator("[data-tool=cluster]").click();
  await page.getByRole("menuitem", { name: "A partition, step by step" }).click();
  await shows("Every member has x=1");

  await page.keyboard.press("ArrowRight");
  await shows("still thinks it leads");
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await shows("Every member has x=1");
  await assertShown(() => page.evaluate(() => flotilla.cuts().length), 0);
  await page.keyboard.press("PageDown");
  await shows("still thinks it leads");
  await page.keyboard.press("PageDown");
  await shows("stuck on one disk");

  for (
    const [key, text] of [["PageUp", "still thinks it leads"], ["PageUp", "Every member has x=1"], [
      "PageDown",
      "still thinks it leads",
    ]]
  ) {
    await page.keyboard.press(key);
    await shows(text);
  }
  await expect(page.getByRole("button", { name: "Now", exact: true }), "an earlier page stays in the past")
    .toBeVisible();
});

browserTest("Share says so when a run is too long for a link", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/run?s=1&at=150`);
  await page.getByRole("button", { name: "Play from the start" }).waitFor();
  await page.evaluate(() => {
    flotilla.speed(1);
    flotilla.resumeClock();
    return flotilla.put("noise", crypto.getRandomValues(new Uint32Array(10_000)).join(""));
  });

  await page.getByRole("button", { name: "Share", exact: true }).click();

  await page.getByText("This run is too long for a link.").waitFor();
  await page.getByText("include earlier values").waitFor();
  await expect(page.locator("[data-run-link]")).toHaveCount(0);
});

browserTest("an embedded recording plays from its start", "blank", async ({ page, url }) => {
  await page.goto(`${url}?embed=1${Deno.readTextFileSync("tests/player/format_12/link_undo.txt").trim()}`);

  await page.getByRole("button", { name: "Play from the start" }).click();

  await page.locator(".track:not([data-at=now])").waitFor();
  await page.evaluate(() => flotilla.speed(1));
  await page.locator(".track[data-at=now]").waitFor();
  await page.locator("[data-clock=running]").waitFor();
});
