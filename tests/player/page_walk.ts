/// <reference lib="dom" />
// A seeded random walk over the visible buttons and keys of a live cluster. walk.ts checks more rules, without
// the page.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { assertShown } from "../support/shown.ts";
import { alertsOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

/** Runs `read` with a blank tab, which opens a shared link. */
type WithReader = (read: (reader: Page) => Promise<void>) => Promise<void>;

/** What a browser and a tab in this process do differently. */
interface Walker {
  /** Each action is first made and undone once. */
  readonly undoesEachAction?: boolean;
  /** Only these moves, instead of all. */
  readonly moves?: readonly string[];
  readonly withReader: WithReader;
  /** Keeps each worker busy in turn. */
  delayWorkers(busyMs: number): Promise<void>;
}

const nowOf = (page: Page) => page.evaluate(() => Math.floor(flotilla.run().nowMs));
/** A button that is off says why when it is pressed. */
const press = (page: Page, tool: string) => page.locator(`[data-tool=${tool}]`).click({ force: true });

const chaptersOf = (page: Page) =>
  page.locator("[data-section]").evaluateAll((all) => all.map((one) => one.getAttribute("data-section")));

const titlesOf = (page: Page) => page.locator("[data-chapter] b").allInnerTexts();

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
const MOVES: Record<string, (page: Page, prng: Prng, walker: Walker) => Promise<unknown>> = {
  write: (page) => press(page, "write").then(() => step(page, "ArrowRight")),
  crash: (page) => press(page, "crash").then(() => step(page, ".")),
  partition: (page, prng) => page.keyboard.press(prng.pick(["i", "h"])).then(() => step(page, "ArrowRight")),
  add: (page) => page.keyboard.press("+").then(() => step(page, "PageDown")),
  async resize(page, prng) {
    await page.locator(`[data-resize=${prng.pick(["add", "remove"])}]`).click({ force: true });
    await playFor(page, 1_500);
    await page.keyboard.press("Escape");
  },
  async startOverAndUndo(page) {
    await page.locator("[data-placement]").click();
    await page.getByRole("button", { name: "Start over" }).click();
    await assertShown(() => chaptersOf(page), ["start"]);
    await page.locator("[data-tool=undo][aria-disabled=false]").click();
    await page.locator("[data-section]").nth(1).waitFor();
    await playFor(page, 600);
  },
  async panels(page) {
    const stateOf = () =>
      page.evaluate(() => [flotilla.run().letter, flotilla.run().nowMs, flotilla.members()]);
    const before = await stateOf();
    await page.keyboard.press("1");
    for (const tab of await page.locator(".inspector [role=tab]").all()) await tab.click();
    await page.keyboard.press("Escape");
    for (const key of ["s", "v", "m", "l"]) {
      await page.keyboard.press(key);
      await page.locator(".drawer").first().waitFor();
      await page.keyboard.press(key);
    }
    assert.deepEqual(await stateOf(), before);
  },
  async delayWorkers(page, _prng, { delayWorkers }) {
    await page.keyboard.press("h");
    await page.keyboard.press("b");
    await playFor(page, 1_500);
    const before = await storyOf(page);
    const isSteady = await page.evaluate(() => flotilla.members().every(({ leader }) => leader !== null));
    await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
    await delayWorkers(800);
    await playFor(page, 100);
    if (isSteady) assert.deepEqual(await storyOf(page), before);
  },
  async undo(page) {
    if (await page.locator("[data-tool=undo][aria-disabled=true]").count() > 0) return;
    const letter = await page.evaluate(() => flotilla.run().letter);
    await press(page, "undo");
    await page.waitForFunction((letter) => flotilla.run().letter !== letter, letter);
    await step(page, "ArrowRight");
  },
  async actAndUndo(page, prng) {
    const titles = () => titlesOf(page);
    for (let round = 0; round < 3; round++) {
      // The second action shares its moment with the first.
      const earlier = await titles();
      await page.keyboard.press("c");
      await assertShown(async () => `${await titles()}` !== `${earlier}`, true);
      await assertNewestIsCurrent(page);
      const before = await titles();
      const hasLeader = await page.evaluate(() => flotilla.leader() !== null);
      await page.keyboard.press(prng.pick(hasLeader ? ["c", "g", "x", "z", "r", "d"] : ["c", "g"]));
      await assertShown(async () => `${await titles()}` !== `${before}`, true);
      await assertNewestIsCurrent(page);
      if (prng.chance(500)) await playFor(page, 300);

      await page.keyboard.press("u");

      await alertsOf(page).getByText("Undone").waitFor();
      await assertShown(titles, before);
    }
    await step(page, "ArrowRight");
  },
  async actInAnEarlierChapter(page, prng) {
    await page.keyboard.press("c");
    await step(page, "ArrowRight");
    const before = await titlesOf(page);
    await page.locator("[data-chapter]").nth(prng.between(1, before.length - 1)).click();
    await page.locator("[data-clock=paused]").waitFor();
    const letter = await page.evaluate(() => flotilla.run().letter);

    await page.keyboard.press("g");

    await page.waitForFunction((letter) => flotilla.run().letter !== letter, letter);
    await assertNewestIsCurrent(page, /^You read/);
    await page.keyboard.press("u");
    await assertShown(() => titlesOf(page), before);
    await goLive(page);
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
  async share(page, _prng, { withReader }) {
    await page.getByRole("button", { name: "Share", exact: true }).click();
    await page.locator("[data-run-link]").waitFor();
    if (await page.locator("[data-later=leftOut]").count() > 0) {
      await page.getByRole("checkbox", { name: "Share the whole run" }).check();
      await page.locator("[data-later=included]").waitFor();
    }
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
  async shareThePast(page, prng, walker) {
    await step(page, "ArrowLeft");
    await MOVES.share(page, prng, walker);
    await goLive(page);
  },
  async reload(page) {
    const before = await keptChaptersOf(page);
    await page.reload();
    await page.getByRole("button", { name: "Open your last run" }).click();
    // The list can be a moment behind the run that is saved.
    await assertShown(async () => (await chaptersOf(page)).slice(0, before.length), before);
    await page.getByRole("button", { name: "Back to your cluster" }).click();
    await begin(page);
  },
};

/** The moves that are one press. */
const ACTIONS = ["write", "crash", "partition", "add", "resize"];

/** A press that is refused makes no chapter, and leaves nothing to undo. */
async function tryAndUndo(page: Page, act: () => Promise<unknown>): Promise<void> {
  const before = await titlesOf(page);
  await act();
  if (`${await titlesOf(page)}` === `${before}`) return;
  await assertNewestIsCurrent(page);

  await page.keyboard.press("u");

  await assertShown(() => titlesOf(page), before);
  await step(page, "ArrowRight");
}

export async function walkPage(page: Page, seed: number, walker: Walker): Promise<void> {
  const prng = new Prng(seed), names = walker.moves ?? Object.keys(MOVES);
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await begin(page);

  const move = async (name: string) => {
    if (walker.undoesEachAction && ACTIONS.includes(name)) {
      await tryAndUndo(page, () => MOVES[name](page, prng, walker));
    }
    const before = await chaptersOf(page);
    await MOVES[name](page, prng, walker);
    await assertNewestIsCurrent(page);
    // A reload checks the run that it keeps, and Undo leaves an action behind on purpose.
    if (name !== "reload" && name !== "undo") {
      assert.deepEqual((await chaptersOf(page)).slice(0, before.length), before);
    }
  };

  // Every move once, in a random order.
  const moves = names.map((name) => ({ name, place: prng.nextUint32() })).sort((a, b) => a.place - b.place)
    .map(({ name }) => name);
  const lastMoves = walker.moves ? ["share"] : ["chapter", "shareThePast", "share"];
  for (const [at, name] of [...moves, ...lastMoves].entries()) {
    await move(name).catch((cause) => {
      throw new Error(`${name}, after ${moves.slice(0, at).join(", ")}`, { cause });
    });
  }
}

/** Reads the mark and the list in one task. A redraw between the two could add a chapter that is not kept yet. */
async function keptChaptersOf(page: Page): Promise<readonly string[]> {
  const chapters = await page.waitForFunction(() => {
    if (document.querySelector("[data-last-run=kept]") === null) return false;
    return [...document.querySelectorAll("[data-section]")].map((one) => one.getAttribute("data-section"));
  });
  return await chapters.jsonValue();
}

async function assertNewestIsCurrent(page: Page, title = /./): Promise<void> {
  const newest = () =>
    page.locator("[data-chapter]").last().evaluate((
      one,
    ) => [one.hasAttribute("aria-current"), one.querySelector("b")!.textContent]);
  await assertShown(async () => {
    const [isCurrent, text] = await newest();
    return (isCurrent && title.test(text.trim())) || `the newest chapter is "${text}", current: ${isCurrent}`;
  }, true);
}

async function pause(page: Page): Promise<void> {
  if (await page.locator("[data-clock=running]").count() > 0) await page.locator("[data-clock]").click();
  await page.locator("[data-clock=paused]").waitFor();
}

async function playFor(page: Page, ms: number): Promise<void> {
  const untilMs = await nowOf(page) + ms;
  await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
  await page.waitForFunction((untilMs) => flotilla.run().nowMs > untilMs, untilMs);
  await page.locator("[data-clock=running]").waitFor();
  await pause(page);
  await page.evaluate(() => flotilla.speed(1 / 8));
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
