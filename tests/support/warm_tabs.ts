/// <reference lib="dom" />
// New tabs in a renderer that has loaded and compiled the site's scripts before, which halves the cost of
// opening a page. A new context always gets a new renderer. So a context outlives its test, and an empty page of
// the site keeps its renderer alive. A tab which that page opens runs in the same process. Further tabs of a
// test get renderers of their own, as a visitor's do.
//
// No tab is used twice, so routes, init scripts and emulation end with their test. A context is used again only
// after a test has passed, and only once it is seen to hold no lock and no stored data.

import type { BrowserContext, BrowserContextOptions, CDPSession, Page } from "playwright-core";

export interface WarmTab extends AsyncDisposable {
  readonly page: Page;
  /** A session that ends with the test, and so do its overrides. */
  newCDPSession(page: Page): Promise<CDPSession>;
  /** Ends the visit, and offers the context to a later test. Without this, disposal closes the context. */
  release(): Promise<void>;
}

/** The path of the empty page on a test's server. */
export const EMPTY_PAGE = "empty-page.html";

/** How long the workers of the last visit get to give up their locks, before their context is dropped. */
const RELEASE_MS_MAX = 2_000;

interface Keeper {
  readonly emptyPage: Page;
  readonly devtools: CDPSession;
  /** Those that the context has shown since it was last cleared. */
  readonly origins: Set<string>;
}

/** The contexts that no test uses, by their site and options. */
const idle = new Map<string, Keeper>();

export async function openWarmTab(
  url: string,
  { viewport, reducedMotion = null, ...fixed }: BrowserContextOptions,
  openContext: (options: BrowserContextOptions) => Promise<BrowserContext>,
): Promise<WarmTab> {
  const key = JSON.stringify([url, Object.entries(fixed).sort()]);
  const keeper = await takeIdle(key) ?? await openKeeper(await openContext(fixed), url);
  const { emptyPage } = keeper, context = emptyPage.context();
  const [page] = await Promise.all([emptyPage.waitForEvent("popup"), emptyPage.evaluate(openUnrelatedTab)]);
  await Promise.all([page.setViewportSize(viewport!), page.emulateMedia({ reducedMotion })]);
  const earlier = context.pages();
  let hasSession = false, isReleased = false;
  return {
    page,
    newCDPSession: (page) => (hasSession = true, context.newCDPSession(page)),
    async release() {
      await Promise.all(context.pages().filter((one) => !earlier.includes(one)).map((one) => one.close()));
      // Chromium empties a renderer's memory cache whenever a debugger leaves one of its tabs.
      await (hasSession || page.isClosed() ? page.close() : page.goto("about:blank"));
      idle.set(key, keeper);
      isReleased = true;
    },
    [Symbol.asyncDispose]: async () => void (isReleased || await context.close()),
  };
}

async function openKeeper(context: BrowserContext, url: string): Promise<Keeper> {
  const origins = new Set<string>();
  context.on("page", (page) => {
    page.on(
      "framenavigated",
      (frame) => /^http/.test(frame.url()) && origins.add(new URL(frame.url()).origin),
    );
  });
  const emptyPage = await context.newPage();
  await emptyPage.goto(url + EMPTY_PAGE);
  return { emptyPage, devtools: await context.newCDPSession(emptyPage), origins };
}

/** An idle context, in which nothing is left of its last visitor. */
async function takeIdle(key: string): Promise<Keeper | null> {
  const keeper = idle.get(key);
  if (keeper === undefined) return null;
  idle.delete(key);
  const { emptyPage, devtools, origins } = keeper;
  if (await emptyPage.evaluate(locksAreReleased, RELEASE_MS_MAX)) {
    for (const origin of origins) {
      await devtools.send("Storage.clearDataForOrigin", { origin, storageTypes: "all" });
    }
    origins.clear();
    await emptyPage.context().clearPermissions();
    if (await emptyPage.evaluate(storesNothing)) return keeper;
  }
  await emptyPage.context().close();
  return null;
}

/** Runs in the page. */
function openUnrelatedTab(): void {
  open()!.opener = null;
}

/** Runs in the page. */
async function locksAreReleased(withinMs: number): Promise<boolean> {
  const { held = [] } = await navigator.locks.query(), signal = AbortSignal.timeout(withinMs);
  await Promise.allSettled(held.map(({ name }) => navigator.locks.request(name!, { signal }, () => {})));
  return (await navigator.locks.query()).held!.length === 0;
}

/** Runs in the page. */
async function storesNothing(): Promise<boolean> {
  // The last writes of a tab in this renderer can reach the browser after it has cleared the storage.
  localStorage.clear();
  return (await indexedDB.databases()).length === 0;
}
