// The parts of the playground that talk about the cluster. They repeat each other, depending on the leader
// and on timing. So tests look for a text within one part.

import type { Locator, Page } from "playwright-core";

export const accountOf = (page: Page): Locator => page.getByRole("region", { name: "What happened" });
export const headlineOf = (page: Page): Locator => page.locator("[data-headline]");
export const inspectorOf = (page: Page): Locator => page.locator(".inspector");
/** The members and links, without the words that lie over them. */
export const drawingOf = (page: Page): Locator => page.locator(".stage > svg");
/** The top bar's whole sentence, without the short form that replaces it on narrow screens. */
export const quorumOf = (page: Page): Locator => page.locator("header .quorum .words:not([aria-hidden])");
/** The page's notice, and the errors that stand in place of a part. */
export const alertsOf = (page: Page): Locator => page.locator("[data-notice], [role=alert]");
export const alertWith = (page: Page, text: string): Locator => alertsOf(page).filter({ hasText: text });
export const openTab = (page: Page, name: "What happened" | "Members"): Promise<void> =>
  page.getByRole("tab", { name }).click();
