/// <reference lib="dom" />
// The pages that the tests of a process use one after the other. Another context for each test costs more processor time
// than most tests take: a window is opened, and all scripts are compiled again.

import type { Browser, BrowserContext, BrowserContextOptions, CDPSession, Page } from "playwright-core";

/** Methods whose effect outlasts another opening of the page. After a call, the next test gets another context. */
const LASTING = {
  page: ["addInitScript", "close", "exposeBinding", "exposeFunction", "route", "setExtraHTTPHeaders"],
  context: ["addInitScript", "close", "grantPermissions", "newCDPSession", "newPage", "route", "setOffline"],
} as const;
const EVENTS = [
  "console",
  "dialog",
  "download",
  "pageerror",
  "popup",
  "request",
  "response",
  "worker",
] as const;
/** Longest wait of any single step; a busy machine needs some reserve. */
export const STEP_MS_MAX = 60_000;
const STORAGE = "cookies,file_systems,indexeddb,local_storage,cache_storage";

export interface Visit {
  readonly page: Page;
  readonly context: BrowserContext;
  readonly devtools: CDPSession;
  isSpoiled: boolean;
}

/** How the pages of a context differ from a visitor's. */
export interface PageChanges {
  /**
   * The least time between two animation frames. The pages are laid out but not drawn; 0: all is drawn, as often as the
   * browser likes.
   */
  readonly frameMs: number;
}

export class SharedPages {
  readonly #visitor: BrowserContextOptions;
  readonly #changes: PageChanges;
  readonly #free: Visit[] = [];

  constructor(visitor: BrowserContextOptions, changes: PageChanges) {
    this.#visitor = visitor;
    this.#changes = changes;
  }

  /** An empty page whose browser stores nothing of `url`. */
  async take(browser: Browser, url: string): Promise<Visit> {
    const visit = this.#free.pop() ?? await this.#open(browser);
    const { page, devtools } = visit;
    await devtools.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: STORAGE });
    await page.setViewportSize(this.#visitor.viewport!);
    await page.emulateMedia({ media: null, colorScheme: null, reducedMotion: null, forcedColors: null });
    await page.mouse.move(0, 0);
    return visit;
  }

  /** @param isDone false after a failure, whose steps may still be running. */
  async giveBack(visit: Visit, isDone: boolean): Promise<void> {
    const { page, context } = visit;
    if (!isDone || visit.isSpoiled) return await context.close();
    for (const name of EVENTS) page.removeAllListeners(name);
    // The page clears local storage too, because its own writes can reach the browser after `take` has cleared it. An
    // empty page has no storage.
    await page.evaluate(() => (sessionStorage.clear(), localStorage.clear())).catch(() => {});
    // Now, not before the next test: until then this one's cluster would use the processor.
    await page.goto("about:blank");
    this.#free.push(visit);
  }

  async #open(browser: Browser): Promise<Visit> {
    const context = await openContext(browser, this.#visitor, this.#changes);
    const page = await context.newPage();
    const visit = { page, context, devtools: await context.newCDPSession(page), isSpoiled: false };
    const spoil = () => (visit.isSpoiled = true);
    for (const name of LASTING.page) callBefore(page, name, spoil);
    for (const name of LASTING.context) callBefore(context, name, spoil);
    return visit;
  }
}

export async function openContext(
  browser: Browser,
  visitor: BrowserContextOptions,
  { frameMs }: PageChanges,
): Promise<BrowserContext> {
  const context = await browser.newContext(visitor);
  context.setDefaultTimeout(STEP_MS_MAX);
  await context.addInitScript(expectConsole);
  if (frameMs > 0) {
    await context.addInitScript(drawRarely, frameMs);
    await context.addInitScript(drawNothing);
  }
  return context;
}

function callBefore<T extends object>(target: T, name: keyof T & string, call: () => void): void {
  const original = target[name] as (...args: unknown[]) => unknown;
  Object.assign(target, {
    [name]: (...args: unknown[]) => {
      call();
      return original.apply(target, args);
    },
  });
}

/** Runs in the page: until its console is there, tests that wait for a leader or for members learn that there are none. */
function expectConsole(): void {
  Object.assign(globalThis, { flotilla: { leader: () => null, members: () => [], run: () => ({}) } });
}

/**
 * Runs in the page: makes it transparent, so that no pixel is computed. Everything can still be measured, clicked and read.
 * Whatever judges colours or opacity, or takes a screenshot, removes this style sheet meanwhile: it is the only adopted one.
 */
function drawNothing(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("html { opacity: 0 !important }");
  document.adoptedStyleSheets = [sheet];
}

/** Runs in the page: leaves so many milliseconds between two animation frames. */
function drawRarely(intervalMs: number): void {
  const nextFrame = requestAnimationFrame;
  const callbacks = new Map<number, FrameRequestCallback>();
  let count = 0;
  let isDue = false;
  const draw = (nowMs: number): void => {
    isDue = false;
    for (const id of [...callbacks.keys()]) {
      const callback = callbacks.get(id);
      if (!callbacks.delete(id)) continue;
      try {
        callback!(nowMs);
      } catch (error) {
        reportError(error);
      }
    }
  };
  globalThis.requestAnimationFrame = (callback) => {
    if (!isDue) setTimeout(() => nextFrame(draw), intervalMs);
    isDue = true;
    callbacks.set(++count, callback);
    return count;
  };
  globalThis.cancelAnimationFrame = (id) => void callbacks.delete(id);
}
