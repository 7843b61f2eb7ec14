/// <reference lib="dom" />
// The keys of Watch.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { accountOf, alertsOf, inspectorOf } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { openPlayground, openRun, steadyLeader } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "keys trigger actions, and never while a visitor types in a field",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);

    await page.keyboard.press("2");
    await inspectorOf(page).getByRole("heading", { name: "infra2", exact: true }).waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-member=infra2]:not([data-role=stopped])").waitFor();
    await page.keyboard.press("Space");
    await page.locator("[data-clock=paused]").waitFor();
    await page.keyboard.press("Space");
    await page.locator("[data-clock=running]").waitFor();

    await page.getByRole("tab", { name: "Keys" }).click();
    await page.getByLabel("Key", { exact: true }).fill("");
    await page.keyboard.type("xzhe 1");
    await expect(page.getByLabel("Key", { exact: true })).toHaveValue("xzhe 1");
    await expect(page.locator("[data-role=stopped], [data-role=paused]")).toHaveCount(0);
  },
);

pageTest(
  "every key of the list does what its entry describes, until the keys are switched off",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await steadyLeader(page);

    await page.keyboard.press("c");
    await page.locator("[data-request=ok]").getByText("put x=1").waitFor();
    await page.keyboard.press("g");
    await page.locator("[data-request=ok]").getByText("→ 1").waitFor();
    await page.keyboard.press("a");
    await accountOf(page).getByText("The election timers are aligned.").first().waitFor();
    await page.keyboard.press("t");
    await accountOf(page).getByText("The election timers are staggered.").first().waitFor();
    const leader = await steadyLeader(page);
    const oldTerm = await page.evaluate(() => flotilla.members()[0]!.term);
    await page.keyboard.press("r");
    await accountOf(page).getByText(`You restarted ${leader}`).waitFor();
    // The restarted member may win again.
    await page.waitForFunction(
      (old) => flotilla.members().every(({ term, leader }) => term > old && leader !== null),
      oldTerm,
    );
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
    await page.evaluate((name) => flotilla.crash(name), leader);
    await page.locator("[data-role=stopped]").waitFor();
    await page.keyboard.press("b");
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
    await page.keyboard.press("b");
    await alertsOf(page).filter({ hasText: "Not now: all members are running." }).waitFor();
    await page.waitForFunction(() => flotilla.leader() !== null);
    await page.keyboard.press("Shift+Digit1");
    await page.keyboard.press("Shift+Digit2");
    await expect(page.locator("[data-member][aria-pressed=true]")).toHaveCount(2);
    await page.keyboard.press("Escape");
    await page.keyboard.press("3");
    await page.keyboard.press("Enter");
    await page.getByRole("menu", { name: "infra3" }).waitFor();
    await page.keyboard.press("Escape");
    // A disabled action shows its reason, however it is triggered.
    await page.evaluate(() => flotilla.heal());
    await page.waitForFunction(() => flotilla.cuts().length === 0);
    await page.keyboard.press("h");
    await alertsOf(page).filter({ hasText: "Not now: no link is cut." }).waitFor();

    await page.keyboard.press("?");
    const sheet = page.getByRole("dialog", { name: "Shortcuts" });
    await sheet.getByText("ask what can happen next").waitFor();
    await sheet.getByRole("checkbox").uncheck();
    await page.keyboard.press("Escape");
    await page.keyboard.press("x");
    await page.keyboard.press("Space");
    await expect(page.locator("[data-role=stopped]")).toHaveCount(0);
    await expect(page.locator("[data-clock=paused]")).toHaveCount(0);
    await page.reload();
    await page.locator("[data-role=leader]").first().waitFor();
    await page.keyboard.press("?");
    await expect(sheet, "it is remembered").toHaveCount(0);
  },
);

pageTest(
  "a member's menu selects that member, and a link's menu keeps the selection",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.keyboard.press("1");
    const selected = page.locator("[data-member][aria-pressed=true]");

    await page.locator("[data-member=infra3]").click({ button: "right" });
    await page.getByRole("menu", { name: "infra3" }).waitFor();
    await page.keyboard.press("Escape");
    await expect(selected).toHaveAttribute("data-member", "infra3");
    await page.locator("[data-link] ~ .hit").first().dispatchEvent("contextmenu");
    await page.getByRole("menuitem", { name: /Cut both ways/ }).waitFor();

    await expect(selected).toHaveAttribute("data-member", "infra3");
  },
);

pageTest("shortcuts work on Russian and German keyboards", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const press = (init: KeyboardEventInit) => page.locator("body").dispatchEvent("keydown", init);

  // Option+6 is "]", and not the sixth member.
  assert.equal(
    await page.evaluate(() =>
      document.body.dispatchEvent(
        new KeyboardEvent("keydown", {
          key: "]",
          code: "Digit6",
          altKey: true,
          bubbles: true,
          cancelable: true,
        }),
      )
    ),
    false,
  );
  await press({ key: "ч", code: "KeyX" });
  await page.locator("[data-role=stopped]").waitFor();
  await press({ key: "а", code: "KeyF" });
  await page.waitForFunction(() => flotilla.run().letter === "C");
  await press({ key: "л", code: "KeyK", ctrlKey: true });
  await page.getByRole("dialog").waitFor();
});

pageTest("Shift adds a member to the group, or takes only that one out", "blank", async ({ page, url }) => {
  await openRun(page, url);
  const groupAfter = async (...keys: readonly string[]) => {
    for (const key of keys) await page.keyboard.press(key);
    return await page.locator("[data-member][aria-pressed=true]").evaluateAll((all) =>
      all.map((one) => one.getAttribute("data-member"))
    );
  };

  assert.deepEqual(
    await groupAfter("3", "Shift+Digit1"),
    ["infra1", "infra3"],
    "the selected member is its first",
  );
  assert.deepEqual(await groupAfter("Shift+Digit2"), ["infra1", "infra2", "infra3"]);
  assert.deepEqual(await groupAfter("Shift+Digit1"), ["infra2", "infra3"]);
});
