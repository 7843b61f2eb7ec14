/// <reference lib="dom" />
// A seeded random walk over the visible buttons and keys of a live cluster. walk.ts checks more rules, without
// the page.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { assertShown } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

/** Runs `read` with a blank tab, which opens a shared link. */
type WithReader = (read: (reader: Page) => Promise<void>) => Promise<void>;

const nowOf = (page: Page) => page.evaluate(() => Math.floor(flotilla.run().nowMs));
/** A button that is off says why when it is pressed. */
const press = (page: Page, tool: string) => page.locator(`[data-tool=${tool}]`).click({ force: true });

const storyOf = (page: Page) =>
  page.evaluate(() => [
    // Only the sender's headings say "You".
    ...[...document.querySelectorAll<HTMLElement>("[data-section]")].flatMap((chapter) => [
      chapter.dataset["section"] + (chapter.querySelector("[aria-current]") ? " (current)" : ""),
      ...[...chapter.querySelectorAll("li p")].map((row) => row.textContent),
    ]),
    ...flotilla.members().map(({ name, role, term, lastIndex, commit }) =>
      `${name} ${role} ${term} ${commit}/${lastIndex}`
    ),
  ]);

/** Each begins and ends paused, in the present. */
const MOVES: Record<string, (page: Page, prng: Prng, withReader: WithReader) => Promise<unknown>> = {
  write: (page) => press(page, "write").then(() => step(page, "ArrowRight")),
  crash: (page) => press(page, "crash").then(() => step(page, ".")),
  partition: (page, prng) => page.keyboard.press(prng.pick(["i", "h"])).then(() => step(page, "ArrowRight")),
  add: (page) => page.keyboard.press("+").then(() => step(page, "PageDown")),
  async undo(page) {
    if (await page.locator("[data-tool=undo][aria-disabled=true]").count() > 0) return;
    const letter = await page.evaluate(() => flotilla.run().letter);
    await press(page, "undo");
    await page.waitForFunction((letter) => flotilla.run().letter !== letter, letter);
    await step(page, "ArrowRight");
  },
  async backAndForth(page) {
    const atMs = await nowOf(page);
    await step(page, "ArrowLeft");
    assert.equal(await step(page, "ArrowRight"), atMs);
    await page.locator(".track[data-at=now]").waitFor();
  },
  async play(page, prng) {
    const untilMs = await nowOf(page) + prng.pick([20, 150]);
    await page.keyboard.press(prng.pick(["[", "]"]));
    await page.locator("[data-clock]").click();
    await page.locator("[data-clock=running]").waitFor();
    await page.waitForFunction((ms) => flotilla.run().nowMs > ms, untilMs);
    await pause(page);
    await page.evaluate(() => flotilla.speed(1 / 8));
  },
  async playThePast(page) {
    const endMs = await nowOf(page), fromMs = await step(page, "Shift+ArrowLeft");
    // Read in the same task as the press, so that no time can have passed.
    const startMs = await page.locator("[data-clock]").evaluate((
      button: HTMLElement,
    ) => (button.click(), flotilla.run().nowMs));
    assert(startMs < endMs || endMs - fromMs < 40, `Play jumps from ${fromMs} to ${startMs}`);
    await page.waitForFunction((ms) => flotilla.run().nowMs > ms + 2, endMs);
    await page.locator("[data-clock=running]").waitFor();
    await pause(page);
    await goLive(page);
  },
  async share(page, _prng, withReader) {
    await page.getByRole("button", { name: "Share", exact: true }).click();
    const link = await page.locator("[data-run-link]").inputValue();
    await page.keyboard.press("Escape");
    await withReader(async (reader) => {
      await reader.goto(link);
      await reader.locator("section.account").waitFor();
      await assertShown(async () => {
        const [seen, read] = [await storyOf(page), await storyOf(reader)];
        return `${seen}` === `${read}` ? "the same story" : { seen, read };
      }, "the same story");
    });
  },
  async chapter(page, prng) {
    await pressChapter(page, prng);
    await goLive(page);
  },
  async shareThePast(page, prng, withReader) {
    await step(page, "ArrowLeft");
    await MOVES.share(page, prng, withReader);
    await goLive(page);
  },
  async reload(page) {
    await page.reload();
    await begin(page);
  },
};

export async function walkPage(page: Page, seed: number, withReader: WithReader): Promise<void> {
  const prng = new Prng(seed), names = Object.keys(MOVES);
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await begin(page);

  const moves = Array.from({ length: 10 }, () => prng.pick(names));
  for (const [at, name] of [...moves, "chapter", "shareThePast", "share"].entries()) {
    await MOVES[name](page, prng, withReader).catch((cause) => {
      throw new Error(`${name}, after ${moves.slice(0, at).join(", ")}`, { cause });
    });
  }
}

async function pause(page: Page): Promise<void> {
  if (await page.locator("[data-clock=running]").count() > 0) await page.locator("[data-clock]").click();
  await page.locator("[data-clock=paused]").waitFor();
}

async function pressChapter(page: Page, prng: Prng): Promise<void> {
  const number = await prng.pick(await page.locator("[data-chapter]").all()).getAttribute("data-chapter");
  await page.locator(`[data-chapter="${number}"]`).click();
  await page.locator(`[data-chapter="${number}"][aria-current]`).waitFor();
  await page.locator("[data-clock=paused]").waitFor();
}

async function goLive(page: Page): Promise<void> {
  await page.keyboard.press("n");
  await page.locator(".track[data-at=now]").waitFor();
}

/** Returns the time that the step has reached. */
async function step(page: Page, key: string): Promise<number> {
  const fromMs = await nowOf(page), direction = /Left|Up/.test(key) ? -1 : 1;
  await page.keyboard.press(key);
  await assertShown(async () => Math.sign(await nowOf(page) - fromMs), direction, `${key} does not move`);
  await page.locator("[data-clock=paused]").waitFor();
  await page.locator("[data-step]").waitFor();
  return await nowOf(page);
}

async function begin(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    globalThis.flotilla?.leader() && flotilla.members().slice(0, 3).every(({ term }) => term > 0)
  );
  await page.evaluate(() => flotilla.speed(1 / 8));
  await page.locator("[data-clock=running]").waitFor();
  await pause(page);
  await press(page, "read");
}
