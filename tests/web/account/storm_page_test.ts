/// <reference lib="dom" />
// Elections that keep failing, and the times that the page states, on the page.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { listen } from "../../support/announcements.ts";
import { pageTest } from "../../support/in_process.ts";
import { accountOf, headlineOf, inspectorOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { turnOnAllControls } from "../../support/watch_steps.ts";
import { openWatch, press, says } from "../default_screen.ts";

declare const flotilla: FlotillaConsole;

const slowAllLinks = (page: Page) =>
  page.evaluate(async () => {
    for (const [a, b] of [[1, 2], [1, 3], [2, 3]]) {
      await flotilla.link(`infra${a}`, `infra${b}`, { delayMs: 400 });
    }
    flotilla.speed(1);
  });

pageTest(
  "a live storm is one line and a headline, also in the past and in Chinese",
  "site",
  async ({ page }) => {
    await openWatch(page);
    const heard = await listen(page);
    await slowAllLinks(page);

    await says(page, /have been failing for [3-9]\.\d+ s.*: votes arrive too late/);
    await expect(headlineOf(page)).toHaveText(
      /No leader: votes arrive too late\.\s+A round trip took 8\d\d ms/,
    );
    await expect(accountOf(page).locator(".current [data-outcome=election]")).toHaveCount(0);
    const stormMs = await page.evaluate(() => Math.floor(flotilla.run().nowMs));
    await press(page, "Heal the network");
    await says(page, /won term \d+ with 2 of 3 votes, after [3-9]\.\d\d s without a leader/);
    await expect(headlineOf(page)).toHaveText(/is the leader/);

    const spoken = (await heard()).filter((text) => /^(Elections|Pre-votes)/.test(text));
    assert.match(spoken.at(0)!, /have been failing/);
    assert.match(spoken.at(-1)!, /failed for .*: votes arrived too late/);
    assert(spoken.length <= 3, spoken.join("\n"));
    await page.evaluate((ms) => (flotilla.pauseClock(), flotilla.lookAt(ms)), stormMs - 1);
    await page.getByRole("button", { name: "中", exact: true }).click();
    await expect(headlineOf(page)).toHaveText(/选不出领导者：.?选票到得太晚/);
  },
);

pageTest(
  "a live cluster's aligned timers split the vote, and its recording replays",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await page.keyboard.press("a");
    await accountOf(page).getByText("The election timers are aligned.").waitFor();

    await press(page, "Crash the leader");

    await says(page, /a split vote/);
    await says(page, /won term 4/);
    await page.evaluate(() => flotilla.pauseClock());
    const told = await accountOf(page).locator("[data-line]").allInnerTexts();
    await press(page, "Share");
    await page.goto(await page.getByRole("textbox", { name: /link/i }).first().inputValue());
    await page.getByText("crashed").first().waitFor();
    await page.evaluate(() => flotilla.lookAt(null));
    await says(page, /won term 4/);
    assert.deepEqual(await accountOf(page).locator("[data-line]").allInnerTexts(), told);
  },
);

pageTest("Timing and the flags give a cluster's own timeout", "blank", async ({ page, url }) => {
  const plan = {
    size: 3,
    seed: 1,
    profile: "etcd",
    rules: "etcd",
    behaviour: BEHAVIOUR,
    limits: { electionTicks: 50 },
  };
  await page.goto(
    `${url}#/run?${await runQuery({ plan, actions: [], from: null, eventsBefore: 0, at: null })}`,
  );
  await page.locator("[data-member=infra2]").waitFor();
  await turnOnAllControls(page);

  await page.locator("[data-member=infra2]").click();
  await inspectorOf(page).getByRole("tab", { name: "Flags" }).click();

  await expect(inspectorOf(page)).toHaveText(/--election-timeout\s*5000/);
  await press(page, "Timing");
  await page.getByText("--heartbeat-interval=100 --election-timeout=5000").waitFor();
  assert.equal(await page.getByRole("textbox", { name: "Longest election timeout" }).inputValue(), "9900");
});
