// A step that the tests of the inspector share.

import type { Page } from "playwright-core";

export async function openTab(page: Page, member: string, tab: string): Promise<void> {
  await page.locator(`[data-member=${member}]`).click();
  await page.locator(`#tab-${tab}`).click();
}
