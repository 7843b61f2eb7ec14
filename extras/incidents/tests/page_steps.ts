// Steps of the tests of the page "Incidents", in this process or in a browser.

import type { Page } from "playwright-core";

/** Enters a line in the terminal, and waits for its output and the next prompt. */
export async function type(page: Page, line: string, printed: string | RegExp): Promise<void> {
  const count = await page.locator("[role=log] pre").filter({ hasText: printed }).count();
  if (line !== "") await page.keyboard.insertText(line);
  await page.keyboard.press("Enter");
  await page.locator("[role=log] pre").filter({ hasText: printed }).nth(count).waitFor();
  await page.locator("[role=log] label", { hasText: "$" }).waitFor();
}

/** Presses a button with the keyboard. */
export async function press(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name }).first().focus();
  await page.keyboard.press("Enter");
}
