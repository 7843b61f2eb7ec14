/// <reference lib="dom" />
// Actions on the stage by hand: a lasso around members, a knife through links, keys, and undo.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import {
  openPlayground,
  openRun,
  steadyLeader,
  violationsOf,
  waitForAllMembers,
} from "../../support/watch_steps.ts";
import { accountOf } from "../../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

interface Point {
  readonly x: number;
  readonly y: number;
}

browserTest(
  "a lasso separates two members, one pulled out of the ring is isolated, and the knife cuts the links it crosses",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url, 5);

    await separateByLasso(page);
    await pullOut(page);
    await cutWithKnife(page);
  },
);

async function separateByLasso(page: Page): Promise<void> {
  await draw(page, await boxAround(page, ["infra2", "infra3"], 20));
  const menu = page.getByRole("menu", { name: "infra2 and infra3" });
  await menu.waitFor();
  assert.deepEqual(await violationsOf(page, "[role=menu]"), []);
  await expect(menu.getByRole("menuitem", { name: "Restart them" })).toHaveText(
    /Not now: none of them is stopped/,
    { useInnerText: true },
  );
  await menu.getByRole("menuitem", { name: "Isolate them" }).click();

  await page.waitForFunction(() => flotilla.cuts().length === 12);
  const parted = await page.evaluate(() => flotilla.cuts().map((cut) => cut.join(" ")));
  assert.ok(!parted.includes("infra2 infra3"), "they hear each other");
  // The same with the keyboard: the group is still selected.
  await page.keyboard.press("i");
  await page.waitForFunction(() => flotilla.cuts().length === 0);
  await page.keyboard.press("Escape");
}

/** Released inside the ring, the member stays. */
async function pullOut(page: Page): Promise<void> {
  const place = await middle(page, "infra2");
  await draw(page, [place, { x: place.x - 60, y: place.y + 40 }]);
  assert.equal(await page.evaluate(() => flotilla.cuts().length), 0);
  await draw(page, [place, { x: place.x + 130, y: place.y - 60 }]);
  await page.waitForFunction(() => flotilla.cuts().length === 8);
  await expect(page.getByRole("menu"), "it was no click").toHaveCount(0);
  await page.evaluate(() => flotilla.heal());
  await page.waitForFunction(() => flotilla.cuts().length === 0);
}

/** With Alt it cuts only one way. */
async function cutWithKnife(page: Page): Promise<void> {
  const [a, b] = [await middle(page, "infra3"), await middle(page, "infra4")];
  const x = (a.x + b.x) / 2;
  const through = [{ x, y: a.y - 12 }, { x, y: a.y + 30 }];

  await page.keyboard.press("p");
  await page.keyboard.down("Alt");
  await draw(page, through);
  await page.keyboard.up("Alt");
  await page.waitForFunction(() => flotilla.cuts().length > 0);
  assert.deepEqual(await page.evaluate(() => flotilla.cuts()), [["infra3", "infra4"]]);

  await page.keyboard.press("p");
  await draw(page, through);
  await page.waitForFunction(() => flotilla.cuts().length === 2);
  // One stroke is one action.
  await page.keyboard.press("u");
  await page.waitForFunction(() => flotilla.run().kind === "run" && flotilla.cuts().length === 1);
}

browserTest(
  "a finger draws a lasso, and a phone has a knife and an undo button",
  "site",
  async ({ page, context, url }) => {
    await openPlayground(page);
    await page.close();
    const phone = await context.newPage();
    await phone.setViewportSize({ width: 390, height: 844 });
    await phone.goto(url);
    await phone.locator("[data-role=leader]").first().waitFor();
    await waitForAllMembers(phone);

    await draw(phone, await boxAround(phone, ["infra3"]));
    await phone.getByRole("menuitem", { name: "Isolate" }).click();
    await phone.waitForFunction(() => flotilla.cuts().length === 4);
    await phone.getByRole("button", { name: /^Undo/ }).click();
    await phone.waitForFunction(() => flotilla.run().kind === "run" && flotilla.cuts().length === 0);

    await phone.getByRole("button", { name: "Partition", exact: true }).click();
    await phone.getByRole("menuitem", { name: "Draw your own" }).click();
    // Measured now, since buttons that come and go move the stage.
    const [a, b] = [await middle(phone, "infra2"), await middle(phone, "infra3")];
    const x = (a.x + b.x) / 2;
    await draw(phone, [{ x, y: a.y - 14 }, { x, y: a.y + 30 }]);
    await phone.waitForFunction(() => flotilla.cuts().length === 2);
  },
);

browserTest(
  "starting over can be undone: the old cluster is restored from its disks",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.put("kept", "yes"));
    await page.getByRole("button", { name: "More members" }).click();
    await page.getByRole("alertdialog").getByRole("button", { name: "Start over" }).click();
    await page.waitForFunction(() => flotilla.members().length === 4 && flotilla.leader() !== null);
    assert.equal(await page.evaluate(() => flotilla.get("kept")), null);

    await page.keyboard.press("u");

    await page.waitForFunction(() => flotilla.members().length === 3 && flotilla.leader() !== null);
    assert.equal((await page.evaluate(() => flotilla.get("kept")))?.value, "yes");
    assert.equal(await page.evaluate(() => flotilla.run().kind), "live");
  },
);

browserTest(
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
    await page.getByRole("alert").filter({ hasText: "Not now: all members are running." }).waitFor();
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
    await page.getByRole("alert").filter({ hasText: "Not now: no link is cut." }).waitFor();

    await page.keyboard.press("?");
    const sheet = page.getByRole("region", { name: "Shortcuts" });
    assert.deepEqual(await violationsOf(page, ".help"), []);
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

browserTest(
  "a link opens in the language it names, and the language is stored",
  "site",
  async ({ page, url }) => {
    const language = () => page.evaluate(() => document.documentElement.lang);
    await page.goto(`${url}#/lab?lang=zh`);
    await page.reload();
    assert.equal(await language(), "zh-Hans");
    await page.goto(url);
    await page.locator("[data-role=leader]").first().waitFor();
    assert.equal(await language(), "zh-Hans");

    await page.getByRole("button", { name: "EN", exact: true }).click();
    assert.equal(new URL(page.url()).searchParams.get("lang"), "en");
    await page.goto(`${page.url().split("#")[0]}#/lab?lang=zh`);
    assert.equal(await language(), "en", "what stands before the # is the newer wish");
  },
);

async function middle(page: Page, name: string): Promise<Point> {
  const box = (await page.locator(`[data-member=${name}] .disc`).boundingBox())!;
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** Corners of a box around these members, with a margin. */
async function boxAround(page: Page, names: readonly string[], margin = 50): Promise<readonly Point[]> {
  const places = await Promise.all(names.map((name) => middle(page, name)));
  const [left, right] = [
    Math.min(...places.map(({ x }) => x)) - margin,
    Math.max(...places.map(({ x }) => x)) + 50,
  ];
  const [top, bottom] = [
    Math.min(...places.map(({ y }) => y)) - margin,
    Math.max(...places.map(({ y }) => y)) + 50,
  ];
  return [{ x: left, y: top }, { x: right, y: top }, { x: right, y: bottom }, { x: left, y: bottom }];
}

async function draw(page: Page, stroke: readonly Point[]): Promise<void> {
  const [first, ...rest] = stroke;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 6 });
  await page.mouse.up();
}
