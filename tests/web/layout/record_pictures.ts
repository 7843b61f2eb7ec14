/// <reference lib="dom" />
// Records pictures from the built site. Look at each before it is committed.
//
//   deno run -A tests/web/layout/record_pictures.ts             all pictures of the manual
//   deno run -A tests/web/layout/record_pictures.ts watch       some of them: see MANUAL
//   deno run -A tests/web/layout/record_pictures.ts previews    the images of link previews, in web/public/previews
//
// A page without a preview image of its own uses the essay's.

import { existsSync } from "node:fs";
import { type Browser, chromium, type Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { buildSite, serveFolder } from "../../support/browser.ts";
import { CHROMIUM_FLAGS, TEST_BROWSER } from "../../support/chromium.ts";
import { indexedPng } from "../../support/indexed_png.ts";
import {
  recordLesson,
  recordLiveView,
  recordTable,
  recordTerminal,
  recordTiming,
  recordWatch,
} from "./guide_pictures.ts";

declare const flotilla: FlotillaConsole;

const ROOT = new URL("../../../", import.meta.url);
const FRAME_MS = 100;
/** How long the README's picture rests on its first frame, and on the story's end. */
const OPENING_MS = 5_000;
const ENDING_MS = 2_500;

const MANUAL = {
  readme: recordReadme,
  table: recordTable,
  watch: recordWatch,
  timing: recordTiming,
  lesson: recordLesson,
  terminal: recordTerminal,
  live: recordLiveView,
};
const RECORDERS = { ...MANUAL, previews: recordPreviews };

const names = Deno.args.length > 0 ? Deno.args : Object.keys(MANUAL);
if (!names.every((name) => name in RECORDERS)) throw new Error(`choose from ${Object.keys(RECORDERS)}`);
const folder = await buildSite("site");
const server = serveFolder(folder);
const browser = await chromium.launch({ executablePath: TEST_BROWSER!, args: [...CHROMIUM_FLAGS] });
try {
  for (const name of names) {
    await RECORDERS[name](browser, server.url);
    await Promise.all(browser.contexts().map((context) => context.close()));
  }
} finally {
  await browser.close();
  await server.close();
  await Deno.remove(folder, { recursive: true });
}

/**
 * Five live members. The leader crashes and returns; then a partition cuts off its successor, and heals.
 * Many viewers show only the first frame, so the loop begins just before the healing, where the page tells most.
 */
async function recordReadme(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 860 }, serviceWorkers: "block" });
  await page.addInitScript(() => localStorage.setItem("flotilla.seen", "yes"));
  await page.goto(url);
  await page.locator("[data-role=leader]").first().waitFor();
  // In real time, the first members would campaign in vain while the others start, and fill the account.
  await page.evaluate(() => flotilla.startOver({ size: 5 }).then(() => flotilla.speed(1 / 40)));
  await page.waitForFunction(() => flotilla.members().filter(({ joined }) => joined === 5).length === 5);
  await page.keyboard.press("0");
  const clip = (await page.locator("main").first().boundingBox())!;
  const shots: { png: Uint8Array; shownMs: number }[] = [];
  const film = async (isDone: () => Promise<boolean>, moreCount: number) => {
    for (let left = moreCount; left > 0; left -= Number(await isDone())) {
      const [png] = await Promise.all([page.screenshot({ clip }), page.waitForTimeout(FRAME_MS)]);
      shots.push({ png, shownMs: FRAME_MS });
    }
  };
  const always = () => Promise.resolve(true);
  const replaced = (old: string) => async () => ![old, null].includes(await leaderOf(page));

  const write = () => page.locator("[data-tool=write]").click().then(() => page.mouse.move(0, 0));

  await write();
  await film(always, 30);
  const first = (await leaderOf(page))!;
  await page.evaluate((name) => flotilla.crash(name), first);
  await film(replaced(first), 20);
  await page.evaluate((name) => flotilla.restart(name), first);
  await film(always, 25);
  const second = (await leaderOf(page))!;
  await page.getByRole("button", { name: "Partition", exact: true }).click();
  await page.getByRole("menuitem", { name: "Leave the leader with a minority" }).click();
  await write();
  await film(replaced(second), 20);
  await write();
  await film(async () => await page.locator(".stage").getByText("x is 3").count() === 3, 2);
  const opening = shots.length - 1;
  await page.evaluate(() => flotilla.heal());
  await film(async () => await page.locator("[data-outcome=discard]").count() > 0, 40);
  shots[opening].shownMs = OPENING_MS;
  shots.at(-1).shownMs = ENDING_MS;
  const loop = [...shots.slice(opening), ...shots.slice(0, opening)];
  await Deno.writeFile(new URL("docs/pictures/playground.png", ROOT), indexedPng(loop, 255));
}

function leaderOf(page: Page): Promise<string | null> {
  return page.evaluate(() => flotilla.leader());
}

/** The top of a page. A lesson gets its cluster instead, which serves both languages. */
async function recordPreviews(browser: Browser, url: string): Promise<void> {
  const page = await browser.newPage({
    viewport: { width: 800, height: 420 },
    deviceScaleFactor: 1.5,
    reducedMotion: "reduce",
  });
  const sitemap = await (await fetch(`${url}sitemap.xml`)).text();
  for (const [, path] of sitemap.matchAll(/<loc>\.\/([^<]+)\/<\/loc>/g)) {
    const lesson = /lessons\/(.+)/.exec(path!)?.[1];
    const picture = `pictures/lesson-${lesson}.svg`;
    if (lesson && (path!.startsWith("zh/") || !existsSync(`${folder}/${picture}`))) continue;
    await page.goto(`${url}${path}/`);
    await page.addStyleTag({
      content: `header nav, .to-contents, main > p:not(h2 + p), figcaption { display: none !important }
        [data-props] ~ * { visibility: hidden }`,
    });
    if (lesson) {
      await page.locator("main").evaluate(async (main, source) => {
        const image = Object.assign(new Image(620), { src: source });
        main.replaceChildren(image);
        image.style.marginLeft = "40px";
        await image.decode();
      }, url + picture);
    }
    const png = indexedPng([{ png: await page.screenshot(), shownMs: 0 }], 64);
    await Deno.writeFile(new URL(`web/public/previews/${path!.replaceAll("/", "-")}.png`, ROOT), png);
  }
}
