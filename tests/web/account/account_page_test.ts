/// <reference lib="dom" />
// "What happened" on the default screen of Watch.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { showAllControls } from "../../lessons/page_steps.ts";
import { pageTest } from "../../support/in_process.ts";
import { accountOf } from "../../support/page_parts.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground } from "../../support/watch_steps.ts";
import { openWatch, press, says, valuesOn } from "../default_screen.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "Why? shows the ballot, replays it, and shows the code that the members run",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await press(page, "Crash the leader");
    const won = accountOf(page).locator("[data-section=crash] li", { hasText: / won / }).first();

    await won.getByRole("button", { name: "Why?" }).click();

    await expect(won).toHaveText(/timer ran out after \d+ ms[^]*voted for itself[^]*was down/, {
      useInnerText: true,
    });
    await expect(page.locator(".member .selected-halo")).toHaveCount(2);

    await press(page, "Replay");
    await page.locator(".track:not([data-at=now])").waitFor();
    await expect(page.locator("[data-role=leader]")).toHaveCount(0);
    const next = won.getByRole("button", { name: /^Next step/ });
    const stepCount = Number(/\/(\d+)/.exec(await next.innerText())![1]);
    for (let step = 1; step < stepCount; step++) await next.filter({ hasText: `(${step}/` }).click();
    await expect(page.locator("[data-step]")).toHaveText(/is the leader in term/, { useInnerText: true });
    await won.getByRole("button", { name: /^Back to the present/ }).click();

    await press(page, "The rule and its code");
    const code = (await page.locator("dialog code", { hasText: "function isUpToDate" }).textContent())!;
    const source = await Deno.readTextFile(new URL("../../../core/member/raft/rules.ts", import.meta.url));
    assert(code.includes("return") && source.includes(`${code}\n\n`), code);
    await page.getByRole("link", { name: /without this rule/ }).first().click();
    await page.waitForURL(/gallery\/oneVotePerTerm/);
  },
);

pageTest(
  "a write in the minority says why it fails, and Events keeps the disks of the commit",
  "site",
  async ({ page }) => {
    await openWatch(page);
    const follower = await page.evaluate(() =>
      flotilla.members().find(({ role }) => role === "follower")!.name
    );
    await page.locator(`[data-member=${follower}]`).click({ button: "right" });
    await page.getByRole("menuitem", { name: "Isolate" }).click();
    await expect(page.locator("[data-headline] h2")).toHaveText(
      RegExp(`carry on.\\s+${follower} cannot commit`),
      { useInnerText: true },
    );
    await accountOf(page).locator("[data-section=isolate] li", {
      hasText: RegExp(`${follower} tried.* to start an election while it could not reach a quorum`),
    }).first().waitFor();

    await press(page, "Write x=1");
    await press(page, "Write through which member?");
    await page.getByRole("menuitem", { name: `Through ${follower}` }).click();
    await says(page, /Timed out: no leader known/);
    await press(page, "Heal the network");
    await assertShown(() => valuesOn(page), "1,1,1");

    await page.keyboard.press("l");
    await page.locator(".pane.events").getByText("x=1 is on 2 of 3 disks: committed.").waitFor();
  },
);

pageTest(
  "the account beside a lesson stays in a window that narrows and widens",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/election`);
    await showAllControls(page);
    await accountOf(page).waitFor();

    await page.setViewportSize({ width: 820, height: 1100 });
    await accountOf(page).waitFor();
    await page.setViewportSize({ width: 1366, height: 768 });

    await accountOf(page).waitFor();
  },
);

pageTest(
  "Start over keeps the size, and empties the store, the account and the stage",
  "site",
  async ({ page }) => {
    await openWatch(page);
    await page.evaluate(() => flotilla.put("old", "1"));
    await says(page, /Committed/);
    await page.locator("[data-request]").first().waitFor();

    await page.locator("[data-placement]").click();
    await page.locator("[data-placement-form]").getByRole("button", { name: "Start over" }).click();

    await expect(accountOf(page)).toHaveText(/^1\s+The cluster started(?![^]*You wrote)[^]* won\s/, {
      useInnerText: true,
    });
    await expect(page.locator("[data-request]")).toHaveCount(0);
    assert.equal(await page.evaluate(() => flotilla.members().length), 3);
    assert.equal(await page.evaluate(() => flotilla.get("old")), null);
  },
);

pageTest("an open Why? stays while later requests fold its series", "site", async ({ page }) => {
  await openPlayground(page);
  const put = (count: number) =>
    page.evaluate(async (count) => {
      for (let at = 0; at < count; at++) await flotilla.put("x", `${at}`);
    }, count);
  await put(3);
  await accountOf(page).getByRole("button", { name: "Why?" }).last().click();

  await put(12);

  await accountOf(page).getByRole("button", { name: /more requests/ }).waitFor();
  await page.locator("[data-why]").waitFor();
});
