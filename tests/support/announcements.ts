/// <reference lib="dom" />
// Lets a page test read what a screen reader is told: the announcer's sentences, and each heading that gets the
// focus.

import type { Page } from "playwright-core";

/** Starts to listen. The result reads every sentence since then, in order. */
export async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.locator("body > [data-announcer][aria-live=polite]").evaluate((region) => {
    const heard: string[] = [];
    const observer = new MutationObserver((records) => {
      const added = records.flatMap(({ addedNodes }) => [...addedNodes]);
      heard.push(...added.flatMap(({ textContent }) => textContent!.split("\n")));
    });
    observer.observe(region, { childList: true });
    document.addEventListener("focusin", ({ target }) => {
      if (target.matches("h1, h2, legend")) heard.push(target.textContent.replace(/\s+/g, " ").trim());
    });
    Object.assign(document, { heard });
  });
  return () => page.evaluate(() => [...Reflect.get(document, "heard")]);
}
