/// <reference lib="dom" />
// The player in the page: the console, the story's pages, Share and embedded runs.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { accountOf, alertWith } from "../support/page_parts.ts";
import { assertShown, expect } from "../support/shown.ts";
import { openRun, steadyLeader } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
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
    await expect(accountOf(page).getByText(/2 writes.*Each committed/)).toHaveCount(1);
  },
);

pageTest("a presenter's keys and Back turn the story's pages", "blank", async ({ page, url }) => {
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
    const [key, text] of [
      ["PageUp", "still thinks it leads"],
      ["PageUp", "Every member has x=1"],
      ["PageDown", "still thinks it leads"],
    ]
  ) {
    await page.keyboard.press(key);
    await shows(text);
  }
  await expect(page.getByRole("button", { name: "Now", exact: true }), "an earlier page stays in the past")
    .toBeVisible();
});

pageTest("Share says so when a run is too long for a link", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/run?s=1&at=150`);
  await page.getByRole("button", { name: "Play from the start" }).waitFor();
  await page.evaluate(() => {
    flotilla.speed(1);
    flotilla.resumeClock();
    return flotilla.put("noise", crypto.getRandomValues(new Uint32Array(10_000)).join(""));
  });

  await page.getByRole("button", { name: "Share", exact: true }).click();
  await page.getByRole("button", { name: "Copy the link" }).click();

  await page.getByText("This run is too long for a link.").waitFor();
  await expect(page.locator("[data-run-link]")).toHaveCount(0);
});

pageTest("an embedded recording plays from its start", "blank", async ({ page, url }) => {
  await page.goto(`${url}?embed=1${Deno.readTextFileSync("tests/player/format_12/link_undo.txt").trim()}`);

  await page.getByRole("button", { name: "Play from the start" }).click();

  await page.locator(".track:not([data-at=now])").waitFor();
  await page.evaluate(() => flotilla.speed(1));
  await page.locator(".track[data-at=now]").waitFor();
  await page.locator("[data-clock=running]").waitFor();
});

pageTest(
  "an embed of a step that is gone says so, and links to the lessons",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?embed=1#/learn/election/2`);

    await page.getByText('there is no lesson "election/2"').waitFor();
    await expect(page.locator("footer a")).toHaveAttribute("href", /#\/learn\/election\/2$/);
  },
);

pageTest(
  "an embedded page shows the run and its time, and nothing around them",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?embed=1#/run?s=7c1f&n=5&p=teach&r=etcd&at=100`);

    await page.waitForFunction(() => document.querySelectorAll("[data-member]").length === 5);
    await page.locator(".track").waitFor();
    await expect(page.locator("header")).toHaveCount(0);
    await expect(page.locator("[data-drawer]")).toHaveCount(0);
    assert.equal(await page.evaluate(() => flotilla.run().kind), "run");
  },
);

pageTest(
  "Stop at says why the clock stopped, and does not carry over into a lesson",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const stopAt = page.getByRole("combobox", { name: "Stop at" });
    await stopAt.selectOption("candidate");
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await alertWith(page, "Paused because “Stop at” is set to “next candidate”.").waitFor();

    await page.evaluate(() => (location.hash = "#/learn/meet-the-crew"));
    await page.locator("[data-lesson][data-step]").waitFor();

    await expect(stopAt).toHaveValue("never");
  },
);
