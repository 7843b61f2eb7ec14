/// <reference lib="dom" />
// A run as a list of chapters: a shared lecture, and classic scenarios.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { pageTest } from "../support/in_process.ts";
import { accountOf, alertWith, headlineOf } from "../support/page_parts.ts";
import { assertShown, expect } from "../support/shown.ts";

/** Ten minutes with five members, shared from the start of its third chapter. Never regenerate it. */
const LECTURE = Deno.readTextFileSync("tests/player/format_13/link_lecture.txt").trim();
const PHONE = { opens: "blank", viewport: { width: 390, height: 844 } } as const;

const titlesOn = (page: Page) => page.locator("[data-chapter] b").allTextContents();
const currentOn = (page: Page) => page.locator("[data-chapter][aria-current]").getAttribute("data-chapter");
const nowOn = (page: Page) => page.evaluate(() => flotilla.run().nowMs);

pageTest(
  "the reader of a lecture sees every chapter, and reaches each with one press",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + LECTURE);
    await assertShown(() => currentOn(page), "3");
    const titles = await titlesOn(page);

    assert.match(
      titles.join("\n"),
      /^The cluster started.*\n.*x=1.*\n.*crashed.*\n.*restarted.*\n.*cut off.*\n.*x=2.*\n.*x=3.*\n.*healed\.$/,
    );
    assert.doesNotMatch(titles.join(), /You/);
    await expect(page.locator(".track [data-segment]")).toHaveCount(8);
    await expect(page.locator("[data-silence]")).not.toHaveCount(0);
    // Chapters 5 and 6 begin at the same moment.
    for (
      const [number, caption] of [
        [8, /healed/],
        [2, /wrote x/],
        [5, /wrote x|cut/],
        [6, /wrote x/],
        [4, /restarted/],
      ]
    ) {
      await page.locator(`[data-chapter="${number}"]`).click();

      await assertShown(() => currentOn(page), String(number));
      await expect(headlineOf(page).locator("h2")).toHaveText(caption);
      await page.locator("[data-clock=paused]").waitFor();
    }
  },
);

pageTest(
  "an earlier chapter's lines are one press away, and a later one gives nothing away",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + LECTURE);
    await assertShown(() => currentOn(page), "3");
    const committed = accountOf(page).getByText("Committed in").first();
    assert.deepEqual(
      [await committed.isVisible(), await accountOf(page).getByText("discarded x=2").isVisible()],
      [false, false],
    );

    await accountOf(page).getByRole("button", { name: "Show 1 more line" }).click();

    await committed.waitFor();
    assert.equal(await currentOn(page), "3");
  },
);

pageTest(
  "a step is told once, as the headline, and the state returns while the run plays",
  "blank",
  async ({ page, url }) => {
    await page.goto(url + LECTURE);
    await expect(headlineOf(page).locator("h2")).toHaveText(/crashed/);
    await expect(page.locator("[data-step]")).toHaveCount(1);

    await page.locator("[data-clock]").click();

    await expect(headlineOf(page).locator("h2")).toHaveText(/No leader/);
    await expect(page.locator("[data-step]")).toHaveCount(0);
  },
);

pageTest("Play skips a silence on auto, and plays it at a chosen speed", "blank", async ({ page, url }) => {
  await page.goto(url + LECTURE);
  await assertShown(() => currentOn(page), "3");
  const silenceMs = await nowOn(page) - 400;
  const playedIn = async (speed: string) => {
    await page.getByRole("combobox", { name: "Speed" }).selectOption(speed);
    await page.evaluate((ms) => flotilla.lookAt(ms), silenceMs);
    await page.locator("[data-clock=paused]").click();
    await page.waitForTimeout(800);
    await page.locator("[data-clock=running]").click();
    return await nowOn(page) - silenceMs;
  };

  const [skippedMs, playedMs] = [await playedIn("auto"), await playedIn(String(1 / 80))];

  assert(skippedMs > 380 && skippedMs < 400, `auto played ${skippedMs} ms of 400`);
  assert(playedMs < 20, `1/80 played ${playedMs} ms`);
});

pageTest("only what the reader does says You, and ends the recording", "blank", async ({ page, url }) => {
  await page.goto(url + LECTURE);
  await page.locator('[data-chapter="4"]').click();
  await assertShown(() => currentOn(page), "4");
  await page.getByText("in this recording").waitFor();

  await page.getByRole("button", { name: /^Write x/ }).click();

  await assertShown(async () => (await titlesOn(page)).map((title) => title.startsWith("You")), [
    false,
    false,
    false,
    false,
    true,
  ]);
  await expect(page.getByText("in this recording")).toHaveCount(0);
});

pageTest("the crash that the intro performs by itself is not the visitor's", "site", async ({ page }) => {
  await page.locator("[data-role=leader]").waitFor();
  await page.waitForFunction(() => flotilla.leader() === null);

  await page.getByRole("button", { name: "Skip the intro" }).click();

  await expect(page.locator("[data-section=crash] b")).toHaveText(/^infra\d, the leader, crashed\.$/);
});

pageTest("Figure 8's four acts are chapters", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/moments/figure-8`);
  await assertShown(async () => (await titlesOn(page)).map((title) => title.slice(0, 3)), [
    "The",
    "(a)",
    "(b)",
    "(c)",
    "(d)",
  ]);

  await accountOf(page).getByRole("button", { name: "(c)" }).click();

  await assertShown(() => currentOn(page), "4");
  await accountOf(page).getByText("On a majority, 3 of 5 disks").waitFor();
});

pageTest(
  "a scenario lists the chapters that it has not reached, and a press plays up to one",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/moments/clean-cut-of-four`);
    const healing = accountOf(page).getByRole("button", { name: "The network was healed." });
    await healing.waitFor();
    assert.notEqual(await page.evaluate(() => flotilla.cuts().length), 0);

    await healing.click();

    await assertShown(() => page.evaluate(() => flotilla.cuts().length), 0);
    await expect(healing).toHaveAttribute("aria-current", "step");
    await page.locator("[data-clock=paused]").waitFor();
  },
);

pageTest("if a replay fails midway, the earlier chapters still play", "blank", async ({ page, url }) => {
  const plan = { size: 3, profile: "teaching", rules: "etcd", seed: 1 } as const;
  const actions = [new SimRun({ plan }).sim.idOf("infra2"), "0000000000000001"].map((member, at) => (
    { atMs: 500 + 100 * at, action: { kind: "crash", member } }
  ));
  const at = { eventNumber: 5_000, atMs: 0, hash: "" };

  await page.goto(`${url}#/run?${await runQuery({ plan, actions, from: null, eventsBefore: 0, at })}`);

  await alertWith(page, "Its earlier chapters still play.").waitFor();
  await accountOf(page).getByRole("button", { name: /infra2.* crashed/ }).click();
  await assertShown(() => nowOn(page), 500);
});

pageTest("on a phone, the chapter's bar opens the list", PHONE, async ({ page, url }) => {
  await page.goto(url + LECTURE);
  const bar = page.locator("[data-chapter-bar]");
  await expect(bar).toHaveText(/3 of 8/);

  await bar.click();
  await page.locator('[data-chapter="8"]').click();

  await expect(bar).toHaveText(/8 of 8\s+The network was healed/);
  await expect(accountOf(page)).toHaveCount(0);
});
