/// <reference lib="dom" />
// A seeded walk against a model of the rule for the visitor's work: each of their chapters stays within two
// presses, until they undo it or are warned of its loss. Each chapter writes a different key.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import { shuffled } from "#core/teaching/possible/exam.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageWalk } from "../support/in_process.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { steadyLeader, turnOnAllControls, waitForAllMembers } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const LINKS = ["#/run?n=3", "#/run?n=1"];
const OFFER = /^(Back to (run|your (last run|work))|Open your)/;

class Visitor {
  readonly #page: Page;
  readonly #url: string;
  readonly #prng: Prng;
  /** The chapters that must stay reachable, and whether each was made on a link. */
  readonly #owed = new Map<string, { isOnLink: boolean }>();
  /** Those that a warning says would be lost to a reload or a seventh run. */
  readonly #warned = { reload: new Set<string>(), crowding: new Set<string>() };
  readonly #keysOfRun = new Map<number, readonly string[]>();
  #count = 0;

  constructor(page: Page, url: string, seed: number) {
    this.#page = page;
    this.#url = url;
    this.#prng = new Prng(seed);
  }

  async act(): Promise<void> {
    const key = `k${++this.#count}`;
    await this.#page.evaluate((key) => void flotilla.put(key, "v").catch(() => {}), key);
    await this.#page.locator("[data-chapter]").filter({ hasText: `${key}=v` }).waitFor();
    this.#owed.set(key, { isOnLink: this.#isOnLink });
    await this.#page.evaluate(() => flotilla.resumeClock());
  }

  async actInThePast(): Promise<void> {
    const chapters = this.#page.locator("[data-chapter]").filter({ hasText: "=v" });
    if (await chapters.count() > 0) await chapters.nth(this.#prng.below(await chapters.count())).click();
    await this.#settle();
    await this.act();
  }

  async branch(): Promise<void> {
    await this.#page.keyboard.press("f");
  }

  async undo(): Promise<void> {
    const button = this.#page.locator("[data-tool=undo]");
    if (await button.getAttribute("aria-disabled") === "true") return;
    const key = (await this.#shownKeys()).at(-1)!;
    await button.click();
    await this.#page.getByText(`Undone: You wrote ${key}=v`).waitFor();
    this.#owed.delete(key);
  }

  async openALink(): Promise<void> {
    await this.#page.goto(this.#url + this.#prng.pick(LINKS));
    await this.#arrive();
  }

  async goToWatch(): Promise<void> {
    await this.#page.getByRole("link", { name: "Watch" }).first().click();
    await this.#arrive();
  }

  async lookElsewhereAndGoBack(): Promise<void> {
    const hash = this.#prng.pick(["#/lab", "#/learn/meet-the-crew/write"]);
    await this.#page.goto(this.#url + hash);
    await this.#page.waitForTimeout(1_000);
    await this.#page.goBack();
    await this.#arrive();
  }

  async reload(): Promise<void> {
    await this.#page.waitForTimeout(1_000);
    await this.#page.reload();
    for (const key of this.#warned.reload) this.#owed.delete(key);
    this.#warned.reload.clear();
    this.#keysOfRun.clear();
    await this.#arrive();
  }

  /** Presses every offer, returns to the run on the stage, and reads the warnings. */
  async check(trail: string): Promise<void> {
    await this.#settle();
    const shown = await this.#shownKeys();
    const { letter: lane } = await this.#page.evaluate(() => flotilla.run());
    const found = new Set(shown);
    const keysByOffer = new Map<string, readonly string[]>();
    this.#keysOfRun.set(numberOf(lane), shown);
    this.#readWarnings(await this.#offers(), keysByOffer, shown);
    for (const { id } of await this.#offers()) {
      const at = (await this.#offers()).findIndex((offer) => offer.id === id);
      if (at < 0) continue;
      await this.#page.getByRole("button", { name: OFFER }).nth(at).click();
      await this.#settle();
      const keys = await this.#shownKeys();
      keysByOffer.set(id, keys);
      this.#keysOfRun.set(numberOf(await this.#page.evaluate(() => flotilla.run().letter)), keys);
      keys.forEach((key) => found.add(key));
      // Opening an earlier run can close one without work.
      const chip = this.#page.locator(`[data-lane=${lane}]`);
      if (await chip.count() > 0) await chip.click();
      await this.#settle();
    }

    // A link's page does not offer the visitor's own runs; the next visit to Watch does.
    const due = [...this.#owed].filter(([, { isOnLink }]) => isOnLink || !this.#isOnLink).map(([key]) => key);
    const missing = due.filter((key) => !found.has(key));
    assert.deepEqual(missing.filter((key) => !this.#warned.crowding.has(key)), [], trail);
    for (const key of missing) this.#owed.delete(key);
    this.#readWarnings(await this.#offers(), keysByOffer, shown);
    const [, crowded] = /closes run (\d+)/.exec(await this.#page.locator("body").innerText()) ?? [];
    this.#keysOfRun.get(Number(crowded))?.forEach((key) => this.#warned.crowding.add(key));
  }

  #readWarnings(offers, keysByOffer, shown): void {
    const keysOf = ({ id }) => keysByOffer.get(id) ?? this.#keysOfRun.get(Number(id)) ?? [];
    const safe = [...shown, ...offers.filter(({ text }) => !text.includes("reload")).flatMap(keysOf)];
    for (const offer of offers) {
      const onlyThere = keysOf(offer).filter((key) => !safe.includes(key));
      if (offer.text.includes("A reload loses it")) onlyThere.forEach((key) => this.#warned.reload.add(key));
      if (offer.text.includes("closes it")) keysOf(offer).forEach((key) => this.#warned.crowding.add(key));
    }
  }

  #offers(): Promise<readonly { id: string; text: string }[]> {
    return this.#page.getByRole("button", { name: OFFER }).evaluateAll((buttons) =>
      buttons.map(({ parentElement: { dataset, textContent } }) => ({
        id: dataset.otherRun ?? dataset.earlierRun,
        text: textContent,
      }))
    );
  }

  async #shownKeys(): Promise<readonly string[]> {
    const titles = await this.#page.locator("[data-chapter]").allInnerTexts();
    return titles.flatMap((title) => /(k\d+)=v/.exec(title)?.[1] ?? []);
  }

  get #isOnLink(): boolean {
    return this.#page.url().includes("#/run");
  }

  async #arrive(): Promise<void> {
    await this.#page.waitForTimeout(600);
    await this.#page.locator("[data-tool=write]").waitFor();
    await this.#page.evaluate(() => (flotilla.speed(1 / 2), flotilla.resumeClock()));
    await this.#page.waitForFunction(() => flotilla.leader());
  }

  #settle(): Promise<void> {
    return this.#page.waitForTimeout(400);
  }
}

/** Lane "A" is run 1. */
const numberOf = (letter: string) => letter.charCodeAt(0) - 64;

// deno-fmt-ignore
const STEPS = [
  "act", "act", "act", "actInThePast", "actInThePast", "actInThePast", "branch", "undo", "undo",
  "openALink", "goToWatch", "lookElsewhereAndGoBack", "reload",
] as const;

for (let seed = 1; seed <= (IS_LONG_FORM ? 60 : 1); seed++) {
  pageWalk(`no chapter of the visitor is lost without a word, seed ${seed}`, seed, async ({ page, url }) => {
    await page.getByRole("button", { name: "Skip the intro" }).click();
    await turnOnAllControls(page);
    await waitForAllMembers(page);
    await steadyLeader(page);
    const prng = new Prng(seed), visitor = new Visitor(page, url, seed);
    const trail: string[] = [];

    for (const step of shuffled(IS_LONG_FORM ? [...STEPS, ...STEPS] : [...STEPS], prng)) {
      trail.push(step);
      await visitor[step]();
      await visitor.check(trail.join(" "));
    }
  });
}
