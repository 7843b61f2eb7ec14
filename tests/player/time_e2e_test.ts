/// <reference lib="dom" />
// The time bar over real workers: the pointer, the layout, and a link that opens the same moment on a new
// page and in Deno.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { openRun } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { browserTest } from "../support/browser.ts";
import { accountOf, alertWith, headlineOf } from "../support/page_parts.ts";
import { assertShown, expect } from "../support/shown.ts";
import { turnOnAllControls } from "../support/watch_steps.ts";
import { runThroughFailover, seekTo } from "./time_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "the pointer seeks, and a link opens the same event with the same hash on a new page, and in Deno",
  "site",
  async ({ page, url }) => {
    const { atMs } = await runThroughFailover(page);
    await lookBack(page);
    await seekTo(page, atMs);
    await page.evaluate(() =>
      flotilla.elect(flotilla.members().find(({ role }) => role === "follower")!.name)
    );
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.resumeClock());
    await page.waitForFunction((forkedAtMs) => flotilla.run().nowMs > forkedAtMs + 300, atMs);
    await page.evaluate(() => flotilla.pauseClock());
    const shared = await page.evaluate(() => flotilla.run());

    await page.getByRole("button", { name: "Share this moment" }).click();
    const link = await page.locator("[data-run-link]").inputValue();
    const [address, run] = link.split("#/run?");
    assert.equal(address, `${url}?lang=en`, "it opens in the language in which it was shared");

    const query = new URLSearchParams(run);
    const reading = await readRunQuery(query);
    assert.equal(reading.kind, "run");
    if (reading.kind !== "run") return;
    const here = openRun(reading.file);
    assert.ok(here.kind === "open" && here.agrees);
    assert.equal(here.run.eventNumber, shared.eventNumber);
    assert.equal(here.run.hash, shared.hash);

    await page.goto("about:blank");
    await page.goto(link);
    await turnOnAllControls(page);
    await page.locator("[data-run-hash]").waitFor();
    await page.waitForFunction((hash) => flotilla.run().hash === hash, shared.hash);
    assert.equal(await page.evaluate(() => flotilla.run().eventNumber), shared.eventNumber);
    // Only a browser's decompression reports a stream that ends early.
    await page.evaluate(() => location.hash = "#/run?v=12&j=AAAA");
    await alertWith(page, "a part of it is missing").waitFor();
  },
);

browserTest(
  "the account keeps its place during a replay, and six runs leave room for the timeline",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1`);
    await page.locator("[data-tool=cluster]").click();
    await page.getByRole("menuitem", { name: "A log repair" }).click();
    await page.locator("[data-step]", { hasText: "healed" }).waitFor();
    const { y } = (await accountOf(page).boundingBox())!;
    await page.keyboard.press("PageDown");
    for (const caption of ["do you have entry 11", "says no", "goes back to entry 9", "drops x=2 and x=3"]) {
      await page.keyboard.press("PageDown");
      await page.locator("[data-step]", { hasText: caption }).waitFor();
    }

    await page.locator("[data-outcome=discard]").getByRole("button", { name: "Why?" }).click();
    await page.getByRole("button", { name: "Replay" }).click();
    await page.getByRole("button", { name: "Next step (1/5)" }).click();
    await page.locator("[data-step]", { hasText: "do you have entry 11" }).waitFor();
    assert.equal((await accountOf(page).boundingBox())!.y, y, "the account has moved");
    await page.getByRole("button", { name: "Hide" }).click();
    await page.getByRole("button", { name: "Play from the start" }).click();
    await assertShown(() => accountOf(page).evaluate(({ scrollTop }) => scrollTop), 0);

    await turnOnAllControls(page);
    for (let count = 0; count < 10; count++) {
      const letter = await page.evaluate(() => flotilla.run().letter);
      await page.keyboard.press("f");
      await page.waitForFunction((letter) => flotilla.run().letter !== letter, letter);
    }
    await expect(page.locator("[data-lane]")).toHaveCount(6);
    const { width } = (await page.locator(".track").first().boundingBox())!;
    assert(width >= 280, `the timeline is ${width} px wide`);
  },
);

/** Presses a chapter's segment, and drags to a moment in it. */
async function lookBack(page: Page): Promise<void> {
  const track = page.getByRole("slider", { name: "Timeline" });
  const box = (await track.boundingBox())!, crash = page.locator("[data-section=crash] [data-chapter]");
  const segment = page.locator(`[data-segment="${await crash.getAttribute("data-chapter")}"] .hit`);
  const atMs = async () => Number(await track.getAttribute("data-at"));
  const { x, y, width } = (await segment.boundingBox())!;

  await page.mouse.click(x + width / 2, y + 30);

  await expect(crash).toHaveAttribute("aria-current", "step");
  await headlineOf(page).locator("[data-step]").waitFor();
  await assertShown(async () => await atMs() > 0, true);
  assert.deepEqual(await track.boundingBox(), box, "the track keeps its place under the pointer");
  const startMs = await atMs();

  await page.mouse.down();
  await page.mouse.move(x + width / 2 + 8, y + 30);
  await page.mouse.up();

  await assertShown(async () => await atMs() > startMs, true);
}
