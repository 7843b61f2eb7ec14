/// <reference lib="dom" />
// Opens a new visitor's browser context, whose pages spend as little processor time as a test allows.

import type { Browser, BrowserContext, BrowserContextOptions } from "playwright-core";

/** Longest wait of any single step; a busy machine needs some reserve. */
export const STEP_MS_MAX = 60_000;

/**
 * Throttles animation, since 60 frames per second take a third of a page's CPU time. A simulated run falls
 * behind if frames are more than 120 ms apart.
 */
export const FRAME_MS = 80;

/** How the pages of a context differ from a visitor's. */
export interface PageChanges {
  /**
   * The minimum interval between animation frames. If positive, pages are laid out but not painted. 0 means
   * normal rendering.
   */
  readonly frameMs: number;
}

export async function openContext(
  browser: Browser,
  visitor: BrowserContextOptions,
  { frameMs }: PageChanges,
): Promise<BrowserContext> {
  const context = await browser.newContext(visitor);
  context.setDefaultTimeout(STEP_MS_MAX);
  await context.addInitScript(stubConsoleApi);
  await context.addInitScript(muteAnnouncer);
  if (frameMs > 0) {
    await context.addInitScript(throttleFrames, frameMs);
    await context.addInitScript(disablePainting);
  }
  return context;
}

/**
 * Runs in the page. Stubs the `flotilla` console API, so that tests can poll it before the real one has
 * loaded.
 */
function stubConsoleApi(): void {
  Object.assign(globalThis, { flotilla: { leader: () => null, members: () => [], run: () => ({}) } });
}

/**
 * Runs in the page. Makes it transparent to skip painting; elements can still be measured, clicked and read.
 * Tests that check colours or opacity, or take screenshots, must temporarily remove this style sheet, which
 * is the only adopted one.
 */
export function disablePainting(): void {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("html { opacity: 0 !important }");
  document.adoptedStyleSheets = [sheet];
}

/** Runs in the page. The announcer repeats texts for a while, so a locator would find them twice by chance. */
function muteAnnouncer(): void {
  const { replaceChildren } = Element.prototype;
  Element.prototype.replaceChildren = function (...nodes) {
    if (!this.hasAttribute("data-announcer")) replaceChildren.apply(this, nodes);
  };
}

/** Runs in the page. Throttles animation frames to one per `intervalMs`. */
export function throttleFrames(intervalMs: number): void {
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
