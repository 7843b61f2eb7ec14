// Undo takes back one action, on live members and in the simulator alike.

import assert from "node:assert/strict";
import { ARCHIVE_COUNT_MAX, keepByTime, lastActionIn } from "#workers/browser/event_log.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { makeLeader, openPlayground, openRun } from "../support/watch_steps.ts";
import { alertsOf } from "../support/page_parts.ts";

const titlesOf = (page) => page.locator("[data-chapter] b").allInnerTexts();

async function runFor(page, ms) {
  const untilMs = await page.evaluate(() => flotilla.run().nowMs) + ms;
  await page.waitForFunction((untilMs) => flotilla.run().nowMs > untilMs, untilMs);
}

for (const [kind, opens, open] of [["live", "site", openPlayground], ["simulated", "blank", openRun]]) {
  pageTest(`each Undo takes back one chapter, and names it: ${kind}`, opens, async ({ page, url }) => {
    await open(page, url);
    for (
      const name of [
        /^Crash the leader/,
        /^Restart infra/,
        /^Write x=/,
        /^Read x/,
        /^Write x=/,
        /^Add infra4/,
      ]
    ) {
      await page.getByRole("button", { name }).click();
      await runFor(page, 900);
    }
    const titles = await titlesOf(page);
    const undo = page.locator("[data-tool=undo]");
    assert.equal(titles.length, 7);

    while (titles.length > 1) {
      const last = titles.pop();
      await expect(undo).toHaveAttribute("title", `Undo (U): ${last}`);
      await undo.click();
      await alertsOf(page).getByText(`Undone: ${last}`).waitFor();
      await assertShown(() => titlesOf(page), titles);
    }

    await expect(undo).toHaveAttribute("aria-disabled", "true");
  });

  pageTest(`earlier requests of the same paused moment survive: ${kind}`, opens, async ({ page, url }) => {
    await open(page, url);
    await page.locator("[data-clock=running]").click();
    await page.locator("[data-clock=paused]").waitFor();
    for (const key of "cccx") await page.keyboard.press(key);
    await expect(page.locator("[data-chapter]")).toHaveCount(5);

    for (const key of "uu") await page.keyboard.press(key);
    await expect(page.locator("[data-chapter]")).toHaveCount(3);
    await page.locator("[data-clock=paused]").click();

    await expect(page.locator("[data-fate=committed]")).toHaveCount(2);
    assert.equal((await page.evaluate(() => flotilla.get("x"))).value, "2");
  });

  pageTest(
    `an addition that is under way survives the Undo of a later action: ${kind}`,
    opens,
    async ({ page, url }) => {
      await open(page, url);
      await makeLeader(page, "infra2");
      for (const key of ["1", "i", "Escape"]) await page.keyboard.press(key);
      await page.evaluate(() => flotilla.speed(1 / 1000));
      await page.getByRole("button", { name: "Add infra4" }).click();
      await runFor(page, 2);
      await page.keyboard.press("c");
      assert.equal(await page.evaluate(() => flotilla.members().length), 3);

      await page.keyboard.press("u");
      await alertsOf(page).getByText("Undone: You wrote").waitFor();
      await page.evaluate(() => flotilla.speed(1));

      await page.waitForFunction(() => flotilla.members()[3]?.leader === "infra2");
      assert.equal(await page.evaluate(() => flotilla.cuts().length), 6);
    },
  );

  pageTest(`a terminal command is one action: ${kind}`, opens, async ({ page, url }) => {
    await open(page, url);
    await page.evaluate(() => flotilla.put("x", "1"));
    await page.keyboard.press("k");
    await page.locator(".terminal textarea, .terminal input").last().fill("goreman run restart etcd1");
    await page.keyboard.press("Enter");
    await page.locator("[data-outcome=recovered]").waitFor();

    await page.locator("[data-tool=undo]").click();

    await expect(page.locator("[data-chapter]")).toHaveCount(2);
  });

  pageTest(
    `a load is one chapter with counts, also in a link, and one action: ${kind}`,
    opens,
    async ({ page, url, asAnotherVisitor }) => {
      await open(page, url);
      await page.evaluate(() => flotilla.put("x", "1"));
      await page.keyboard.press("v");
      await page.getByRole("button", { name: /^Stress/ }).click();
      const untilAnswered = (count) =>
        page.waitForFunction(
          (count) => +document.querySelector("[data-answered]")?.getAttribute("data-answered") > count,
          count,
        );
      await untilAnswered(0);
      const midwayMs = await page.evaluate(() => flotilla.run().nowMs);
      await untilAnswered(30);
      await page.getByRole("button", { name: "Stop", exact: true }).click();
      await runFor(page, 200);
      const counts = `${await page.evaluate(() => flotilla.members()[0].revision - 2)} writes`;
      const checkChapters = async (shown) => {
        await shown.locator("[data-load]", { hasText: counts }).waitFor();
        await expect(shown.locator("[data-chapter]")).toHaveCount(3);
      };
      await checkChapters(page);
      await page.evaluate((ms) => flotilla.lookAt(ms), midwayMs);
      await expect(page.locator("[data-chapter] [data-load]")).toHaveCount(0);
      await page.evaluate(() => flotilla.lookAt(null));
      await page.getByRole("button", { name: /^Share/ }).click();
      const link = await page.locator("[data-run-link]").inputValue();
      await asAnotherVisitor(async (reader) => {
        await reader.goto(link);
        await checkChapters(reader);
      });

      await page.locator("[data-tool=undo]").click();

      await expect(page.locator("[data-chapter]")).toHaveCount(2);
      await page.waitForFunction(() => flotilla.members().every(({ revision }) => revision === 2));
    },
  );

  pageTest(
    `a member that is added in a partition joins the leader's side: ${kind}`,
    opens,
    async ({ page, url }) => {
      await open(page, url);
      await makeLeader(page, "infra2");
      await page.keyboard.press("1");
      await page.keyboard.press("i");
      await page.keyboard.press("Escape");
      await page.locator("[data-section=isolate]").waitFor();
      const before = await titlesOf(page);

      await page.getByRole("button", { name: "Add infra4" }).click();
      await page.waitForFunction(() => flotilla.members()[3]?.leader === "infra2");

      await page.evaluate(() => flotilla.put("x", "1"));
      assert.equal(await page.evaluate(() => flotilla.cuts().length), 6);
      await expect(page.locator("[data-chapter]")).toHaveCount(before.length + 2);
      await expect(page.locator("[data-outcome=notStarted]")).toHaveCount(0);
    },
  );
}

pageTest("a paused run differs from the one whose action was undone", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.evaluate(() => flotilla.pauseClock());
  for (const key of "xu") await page.keyboard.press(key);

  await page.getByRole("button", { name: /^Compare with/ }).click();

  await page.locator("[data-parting] button").waitFor();
});

pageTest("a refusal goes when its cause does", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.evaluate(() => flotilla.pauseClock());
  await page.getByRole("button", { name: "Crash the leader" }).click();
  await page.getByRole("button", { name: /^Restart/ }).waitFor();
  await page.getByRole("button", { name: "Add infra4" }).click();
  await page.keyboard.press("+");
  const refusals = page.locator("[role=alertdialog], [role=alert], [data-notice]");
  await expect(refusals).toHaveCount(2);

  await page.evaluate(() => flotilla.resumeClock());

  await expect(refusals).toHaveCount(0);
});

Deno.test("a load whose beginning is no longer kept is not undone in part", () => {
  const archive = [];
  const note = (atMs, id) => keepByTime(archive, { atMs, event: { kind: "operator", press: { id } } });
  for (let atMs = 0; atMs < ARCHIVE_COUNT_MAX; atMs++) note(atMs, 1);
  assert.equal(lastActionIn(archive).atMs, 0);

  note(ARCHIVE_COUNT_MAX, 1);
  assert.equal(lastActionIn(archive), null);

  note(ARCHIVE_COUNT_MAX, 2);
  assert.equal(lastActionIn(archive), archive.at(-1));
});
