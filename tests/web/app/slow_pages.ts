/// <reference lib="dom" />
// Leaves a page while its scripts are held back, and checks that their late arrival changes nothing.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";

/** An address, and a script that it cannot open without. */
export const PAGES: Readonly<Record<string, string>> = {
  "setup": "SetupPage",
  "learn": "LearnPage",
  "lab": "SizingPage",
  "learn/forced-recovery/even": "LearnPage",
  "run?n=7": "run_modules",
  "gallery": "GalleryPage",
  "moments/split-vote": "MomentsPage",
  "write": "WritePage",
  "run?g=oneVotePerTerm": "open_rule",
  "learn/exam": "ExamPage",
  "incidents": "IncidentsPage",
  "attach": "AttachPage",
  "possible": "PossiblePage",
  "logs": "LogsPage",
  "snapshot": "SnapshotPage",
  "will-it-start": "CheckPage",
  "play": "PlayPage",
};

export const scriptNamed = (name: string) => new RegExp(`/${name}[^/]*\\.js`);

/** Waits until the page that is loading has been committed. */
export async function committed(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    document.querySelector("main") && !document.querySelector("[data-navigating]")
  );
}

export function onScreen(page: Page) {
  return page.evaluate(() => ({
    title: document.title,
    heading: document.querySelector("h1")?.textContent,
    hasTopBar: document.querySelector(".top-bar") !== null,
    memberCount: globalThis.flotilla?.members().length ?? 0,
  }));
}

/** Loads the site anew, so that it has only the scripts of this address. */
export async function openAnew(page: Page, url: string, address: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(`${url}#/${address}`);
  await committed(page);
}

/** Navigates to `to`, and presses Back before that has loaded. Then goes forward after all. */
export async function turnBack(page: Page, url: string, to: string): Promise<void> {
  const from = new URL(page.url()).hash;
  const before = await onScreen(page);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const script = scriptNamed(PAGES[to]!);
  await page.route(script, (route) => released.then(() => route.continue()), { times: 1 });

  const [request] = await Promise.all([page.waitForRequest(script), page.goto(`${url}#/${to}`)]);
  assert.deepEqual(await onScreen(page), { ...before, hasTopBar: true }, `${from} while ${to} loads`);
  await page.goBack();
  await committed(page);
  release();
  // The page's own import began earlier, so it continues first.
  await page.evaluate(`import("${request.url()}").then(() => new Promise((done) => setTimeout(done)))`);
  assert.deepEqual(await onScreen(page), before, `${from} after ${to} has arrived`);

  await page.goForward();
  await page.waitForFunction(
    ({ title, memberCount }) =>
      document.title !== title || (globalThis.flotilla?.members().length ?? 0) !== memberCount,
    before,
  );
  await committed(page);
  assert.match(await page.evaluate(() => document.activeElement!.tagName), /^(?!BODY)/, `the focus in ${to}`);
}
