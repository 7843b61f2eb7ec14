/// <reference lib="dom" />
// The page beside reviewed pictures: the first visit, the stage, the log, a member and the space-time
// diagram, in light and dark, in both languages, on a desktop and on a phone. `pictures.ts` describes how to
// renew them.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest } from "../../support/browser.ts";
import { differenceFrom } from "../../support/pictures.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** One language, and the pictures taken in it: the end of their names, with the colour scheme. */
interface Look {
  readonly language: "en" | "zh";
  readonly schemes: Readonly<Record<string, "light" | "dark">>;
}

const LOOKS: readonly Look[] = [
  { language: "en", schemes: { light: "light", dark: "dark" } },
  { language: "zh", schemes: { zh: "light" } },
];
const TAKES_ALL = IS_LONG_FORM || Deno.args.includes("--rewrite");
/** The short form takes each picture in one look. */
const looksOr = (one: Look) => TAKES_ALL ? LOOKS : [one];
const DESK = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };

for (const look of looksOr({ language: "zh", schemes: { zh: "light" } })) {
  browserTest(
    `the first visit looks as it was reviewed: ${look.language}`,
    "scripted",
    async ({ page, url }) => {
      const book = new Book(page, look);
      await book.open(url, "fresh", DESK);
      await book.take("first-run");
      await page.setViewportSize(PHONE);
      await book.take("first-run-phone");
      book.close();
    },
  );
}

for (const look of looksOr({ language: "en", schemes: { light: "light" } })) {
  browserTest(
    `the playground looks as it was reviewed: ${look.language}`,
    "scripted",
    async ({ page, url }) => {
      await page.addInitScript(() => localStorage.setItem("flotilla.seen", "yes"));
      const book = new Book(page, look);
      await book.open(url, "wall", DESK);
      await page.locator("[data-line]:not([hidden])").first().waitFor();
      await book.take("watch");
      await page.getByRole("switch").click();
      await page.locator("[data-member]").first().click();
      await book.take("stage", ".stage");
      await book.take("matrix", ".matrix");
      await book.take("inspector", ".inspector");
      await page.locator("[data-drawer=spacetime]").click();
      await book.take("space-time", ".pane.spacetime");
      book.close();
    },
  );
}

for (const look of looksOr({ language: "en", schemes: { dark: "dark" } })) {
  browserTest(`a phone looks as it was reviewed: ${look.language}`, "scripted", async ({ page, url }) => {
    await page.addInitScript(() => localStorage.setItem("flotilla.seen", "yes"));
    const book = new Book(page, look);
    await book.open(url, "wall", PHONE);
    await page.locator("[data-newest]").waitFor();
    await book.take("phone-stage");
    await page.locator(".views button").first().click();
    await book.take("phone-log");
    book.close();
  });
}

/** A screenshot that still differs after this many attempts counts as changed. */
const SETTLING_COUNT_MAX = 5;

/** Takes one look's pictures, and reports all that differ at once. */
class Book {
  readonly #page: Page;
  readonly #look: Look;
  readonly #differences: string[] = [];

  constructor(page: Page, look: Look) {
    this.#page = page;
    this.#look = look;
  }

  async open(url: string, scene: string, viewport: { width: number; height: number }): Promise<void> {
    await this.#page.setViewportSize(viewport);
    await this.#page.goto(`${url}?scene=${scene}&lang=${this.#look.language}`);
    await this.#page.locator("html[data-scripted]").waitFor();
  }

  /** @param part left out: everything that is visible. */
  async take(name: string, part?: string): Promise<void> {
    // A drawer's contents are loaded when it is first opened.
    await this.#page.locator(".pane > .wait, .inspector .wait").waitFor({ state: "detached" });
    await this.#page.evaluate(() => document.fonts.ready.then(() => undefined));
    for (const [look, colorScheme] of Object.entries(this.#look.schemes)) {
      await this.#page.emulateMedia({ colorScheme });
      const from = part === undefined ? this.#page : this.#page.locator(part).first();
      let difference: string | null = null;
      // Most changes are drawn by the second frame from now, and a stage of another size a few frames later.
      for (let i = 0; i < SETTLING_COUNT_MAX; i++) {
        await this.#page.evaluate(() =>
          new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))
        );
        const png = await from.screenshot({ animations: "disabled", caret: "hide" });
        difference = await differenceFrom(`${name}-${look}`, png);
        if (difference === null) break;
      }
      if (difference !== null) this.#differences.push(difference);
    }
  }

  close(): void {
    assert.deepEqual(this.#differences, []);
  }
}
