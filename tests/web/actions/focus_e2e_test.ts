/// <reference lib="dom" />
// Letters act on the cluster. A letter that is meant as text must therefore reach its field, whatever was
// pressed before, and a control must keep the focus while the cluster changes.

import assert from "node:assert/strict";
import type { Locator, Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { openRun } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

/** Each letter of it triggers an action on the cluster when it is pressed on the stage. */
const LETTERS = "xcrab";

browserTest(
  "letters reach the field that is meant, and otherwise the stage",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.speed(1 / 8));

    for (const check of [openedFieldsGetFocus, clicksLeaveKeysToStage, controlsLeaveTypingToField]) {
      await check(page);
      assert.equal(await faultCount(page), 0, check.name);
    }
    await menusReturnFocus(page);
  },
);

async function openedFieldsGetFocus(page: Page): Promise<void> {
  const ways: readonly (readonly [string, () => Promise<void>])[] = [
    ["the magnifier", () => page.locator("[data-find]").click()],
    ["the magnifier by key", () => page.keyboard.press("/")],
    ["the terminal's tab", () => page.locator("[data-drawer=terminal]").click()],
    ["the terminal's key", () => page.keyboard.press("k")],
  ];
  for (const [name, open] of ways) {
    await open();
    // At once: text typed while the field is loading belongs to it, too.
    await page.keyboard.type(LETTERS);
    await page.waitForFunction((text) => {
      const field = document.querySelector<HTMLInputElement>(".palette input, #terminal-line");
      return field === document.activeElement && field?.value === text;
    }, LETTERS).catch((cause) => {
      throw new Error(name, { cause });
    });
    for (const _ of LETTERS) await page.keyboard.press("Backspace");
    await page.keyboard.press("Escape");
    await page.locator(".palette, #terminal-line").waitFor({ state: "detached" });
  }
}

async function clicksLeaveKeysToStage(page: Page): Promise<void> {
  const speed = page.getByRole("combobox", { name: /speed/i });
  const uses: readonly (readonly [string, () => Promise<void>])[] = [
    ["a button", () => page.locator("[data-theme-choice]").first().click()],
    ["a list", async () => {
      await speed.focus();
      await speed.dispatchEvent("pointerdown");
      await speed.selectOption({ label: "1/2" });
    }],
    ["a tab", async () => {
      await page.keyboard.press("1");
      await page.getByRole("tab", { name: "Disk" }).click();
    }],
    ["a member", () => page.locator("[data-member=infra3]").click()],
  ];
  for (const [name, use] of uses) {
    await use();
    for (const state of ["paused", "running"]) {
      await page.keyboard.press("Space");
      await page.locator(`[data-clock=${state}]`).waitFor().catch((cause) => {
        throw new Error(`${name}: ${state}`, { cause });
      });
    }
  }
  await page.keyboard.press("Escape");
}

async function controlsLeaveTypingToField(page: Page): Promise<void> {
  await page.locator("[data-drawer=terminal]").click();
  const prompt = page.locator("#terminal-line");
  const controls = page.locator(".pane.terminal button");
  await controls.first().waitFor();

  for (let at = 0; at < await controls.count(); at++) {
    await prompt.fill("");
    await controls.nth(at).click();
    const before = await prompt.inputValue();
    await page.keyboard.type(LETTERS);
    assert.equal(await prompt.inputValue(), before + LETTERS, await controls.nth(at).innerText());
  }
  await prompt.fill("");
  await page.keyboard.press("Escape");

  await page.keyboard.press("1");
  await page.getByRole("tab", { name: "Keys" }).click();
  const key = page.getByLabel("Key", { exact: true });
  for (const control of ["Get", "Delete", "Put"]) {
    await key.fill("");
    await key.fill("name");
    await page.getByRole("button", { name: control, exact: true }).click();
    await page.keyboard.press("End");
    await page.keyboard.type(LETTERS);
    await expect(key, control).toHaveValue(`name${LETTERS}`);
  }
}

/** A closed menu returns the focus to its member, and Crash keeps it when it becomes Restart. */
async function menusReturnFocus(page: Page): Promise<void> {
  await page.locator("[data-member=infra1]").press("Enter");
  await page.getByRole("menuitem", { name: /^Crash/ }).waitFor();
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-member=infra1]")).toBeFocused();

  await page.getByRole("textbox", { name: "Value" }).waitFor();
  await page.getByRole("button", { name: "Actions" }).press("Enter");
  await page.getByRole("menuitem", { name: /^Crash/ }).press("Enter");

  await expect(page.getByRole("button", { name: "Actions" })).toBeFocused();
}

browserTest(
  "text typed while a form loads, or loses its leader, does not act on the cluster",
  "site",
  async ({ page }) => {
    /** Opens a form, and types before its script has arrived. */
    const typeEarly = async (script: RegExp, opener: Locator) => {
      const { promise: typed, resolve } = Promise.withResolvers<void>();
      await page.route(script, (route) => typed.then(() => route.continue()));
      await opener.click();
      await page.keyboard.type(LETTERS);
      resolve();
    };
    const first = await (await page.waitForFunction(() => flotilla.leader())).jsonValue();
    await page.getByRole("button", { name: /^Crash the leader/ }).click();
    await page.evaluate(() => flotilla.speed(1 / 4));
    await page.waitForFunction((first) => ![null, first].includes(flotilla.leader()), first);
    const stopped = () =>
      page.evaluate(() =>
        flotilla.members().filter(({ role }) => role === "stopped").map(({ name }) => name)
      );

    await page.getByRole("button", { name: "Open", exact: true }).click();
    await page.getByRole("button", { name: "Write through which member?" }).click();
    await typeEarly(/KeysPanel/, page.getByRole("menuitem", { name: /^Another key/ }));
    const key = page.getByLabel("Key", { exact: true });
    await key.waitFor();
    await page.keyboard.type("s");
    await expect(key).toHaveValue(`${LETTERS}s`);
    assert.deepEqual(await stopped(), [first]);

    // With two of three members down, no leader can follow.
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await page.locator("[data-member][data-role=stopped]").nth(1).waitFor();
    const both = await stopped();
    await page.keyboard.type("2x");
    await expect(key).toHaveValue(`${LETTERS}s2x`);

    await typeEarly(/PlacementMenu/, page.locator("[data-placement]"));
    await page.locator("[data-placement-form]").waitFor();
    assert.deepEqual(await stopped(), both);
  },
);

/** The number of actions whose effect the cluster shows: members that are down, links that are cut. */
function faultCount(page: Page): Promise<number> {
  return page.evaluate(() =>
    flotilla.members().filter(({ role }) => role === "stopped").length + flotilla.cuts().length
  );
}
