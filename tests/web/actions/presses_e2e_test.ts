/// <reference lib="dom" />
// Keyboard users need at most twice as many presses as mouse users: for a crash, a write, the first lesson,
// and an exercise of "Write Raft", from the page's first focus on. Text that is typed into a field is not
// counted.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { readCourse } from "#lessons/course.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { openKeyForm } from "../../support/watch_steps.ts";
import { waitForPhase } from "../../lessons/page_steps.ts";
import { committed } from "../app/slow_pages.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

interface Presses {
  keys: number;
  clicks: number;
  /** What was pressed, for the message of a failure. */
  readonly log: string[];
}
declare const presses: Presses;
declare const flotilla: FlotillaConsole;

const [lesson] = readCourse().lessons;
const RIGHT =
  "function mayVote(votedFor, candidate) {\n  return votedFor === null || votedFor === candidate;\n}\n";

/** How a reader does what the page asks for. */
interface Hands {
  crash(page: Page): Promise<void>;
  write(page: Page): Promise<void>;
  /** Goes to a page, from anywhere. */
  visit(page: Page, name: string, address: string): Promise<void>;
  open(page: Page, link: string): Promise<void>;
  /** Chooses the option at this place, and commits the guess. */
  guess(page: Page, place: number): Promise<void>;
  act(page: Page): Promise<void>;
  next(page: Page): Promise<void>;
  check(page: Page, code: string): Promise<void>;
}

const MOUSE: Hands = {
  crash: (page) => page.getByRole("button", { name: /^Crash the leader/ }).click(),
  async write(page) {
    await page.getByRole("button", { name: "Open", exact: true }).click();
    await openKeyForm(page);
    await page.keyboard.type("x");
    await page.getByRole("textbox", { name: "Value" }).click();
    await page.keyboard.type("7");
    await page.getByRole("button", { name: "Put", exact: true }).click();
  },
  async visit(page, _name, address) {
    const link = page.locator(`nav a[href="${address}"]`);
    if (await link.count() === 0) await page.getByRole("button", { name: "More", exact: true }).click();
    if (!await link.first().isVisible()) await page.locator("nav summary").click();
    await link.first().click();
  },
  open: (page, link) => page.locator(link).first().click(),
  guess: (page, place) => page.locator("button[data-option]").nth(place).click(),
  act: (page) => page.locator("[data-goal]").click(),
  next: (page) => page.locator("[data-act=next]").click(),
  async check(page, code) {
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(code);
    await page.locator("[data-act=run-code]").click();
  },
};

const KEYS: Hands = {
  crash: (page) => page.keyboard.press("x"),
  write: (page) => page.keyboard.press("c"),
  async visit(page, name) {
    await page.keyboard.press("Control+k");
    await page.locator("[aria-controls=palette-list]").waitFor();
    await page.keyboard.type(name);
    await page.locator("#palette-list [role=option]").first().waitFor();
    await page.keyboard.press("Enter");
  },
  async open(page, link) {
    await tabTo(page, link);
    await page.keyboard.press("Enter");
  },
  async guess(page, place) {
    await page.keyboard.press("Enter");
    for (let tab = 0; tab < place; tab++) await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
  },
  act: (page) => page.keyboard.press("Enter"),
  next: (page) => page.keyboard.press("Enter"),
  async check(page, code) {
    await tabTo(page, ".cm-content");
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(code);
    await page.keyboard.press("Control+Enter");
  },
};

/** Presses Tab until this element has the focus, as a screen reader user would. */
async function tabTo(page: Page, selector: string): Promise<void> {
  // A view that has opened moves the focus to its heading. Presses before that would be counted, and lost.
  await page.locator(selector).first().waitFor();
  await page.locator("h1:focus").waitFor();
  for (let pressed = 0; pressed < 25; pressed++) {
    const isThere = await page.evaluate(
      (wanted) => document.activeElement?.matches(wanted) ?? false,
      selector,
    );
    if (isThere) return;
    await page.keyboard.press("Tab");
  }
  throw new Error(`25 presses of Tab do not lead to ${selector}`);
}

/** Runs in the page. */
function countPresses(): void {
  const counted: Presses = { keys: 0, clicks: 0, log: [] };
  Object.assign(globalThis, { presses: counted });
  const isText = ({ key, ctrlKey, target }: KeyboardEvent) =>
    key.length === 1 && !ctrlKey && (target as Element).matches("input:not([type=radio]), .cm-content");
  addEventListener("keydown", (event) => {
    if (event.key === "Control" || isText(event)) return;
    counted.keys += 1;
    counted.log.push(event.key);
  }, true);
  addEventListener("pointerdown", ({ target }) => {
    counted.clicks += 1;
    counted.log.push((target as Element).textContent!.trim().slice(0, 30));
  }, true);
}

async function journey(page: Page, hands: Hands): Promise<void> {
  const first = await (await page.waitForFunction(() => flotilla.leader())).jsonValue();
  await hands.crash(page);
  // At the pace of the intro, each split vote would take seven seconds.
  await page.evaluate(() => flotilla.speed(1 / 4));
  await page.waitForFunction((first) => ![null, first].includes(flotilla.leader()), first);
  await hands.write(page);
  await page.waitForFunction(() => flotilla.members().some(({ revision }) => revision > 1));

  await hands.visit(page, "lessons", "#/learn");
  await page.waitForSelector("[data-lesson-row]");
  await hands.open(page, "[data-lesson-row] a");
  for (const [at, { id, goals }] of lesson!.steps.entries()) {
    await page.waitForSelector(`[data-lesson][data-step="${id}"]`);
    await committed(page);
    await page.evaluate(() => flotilla.speed(1));
    await hands.guess(page, at % 3);
    for (const goal of goals.slice(1)) {
      await expect(page.locator(`[data-goal="${goal.id}"]`)).toBeFocused();
      await hands.act(page);
    }
    await waitForPhase(page, "revealed");
    await hands.next(page);
  }
  await waitForPhase(page, "done");
  // Checking an exercise takes most of the time, so only the soak tier goes on.
  if (!IS_LONG_FORM) return;

  await hands.visit(page, "write raft", "#/write");
  await page.waitForSelector("[data-exercise]");
  await hands.open(page, "[data-exercise] a");
  await hands.check(page, RIGHT);
  await page.locator("[data-answer=held]").waitFor();
}

browserTest("without a mouse, people need at most twice the presses", "site", async ({ page, url }) => {
  const counted: Presses[] = [];
  for (const hands of [MOUSE, KEYS]) {
    await page.evaluate(countPresses);
    await journey(page, hands);
    counted.push(await page.evaluate(() => presses));
    if (hands === KEYS) break;
    // Another first visit.
    await page.goto("about:blank");
    const devtools = await page.context().newCDPSession(page);
    await devtools.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: "all" });
    await page.goto(url);
  }
  const [mouse, keys] = counted as [Presses, Presses];
  // Ctrl+A in the editor is a key for both.
  assert.deepEqual([mouse.keys, keys.clicks], [IS_LONG_FORM ? 1 : 0, 0]);
  assert.ok(
    keys.keys <= 2 * mouse.clicks,
    `${keys.keys} keys: ${keys.log.join(" ")}\n${mouse.clicks} clicks: ${mouse.log.join(" | ")}`,
  );
});
