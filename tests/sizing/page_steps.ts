// Steps that the tests of the Sizing page share.

import type { Page } from "playwright-core";
import { assertShown } from "../support/shown.ts";

export const row = (page: Page, loss: string) => page.locator(`[data-loss="${loss}"]`).first();
export const press = (page: Page, name: string | RegExp) =>
  page.getByRole("button", { name, exact: true }).click();
export const assertRow = (page: Page, loss: string, expected: string) =>
  assertShown(
    async () =>
      (await row(page, loss).locator("td").allInnerTexts()).map((text) => text.trim()).filter(Boolean).join(
        " | ",
      ),
    expected,
  );

export async function open(page: Page, address: string, width = 1366): Promise<void> {
  await page.goto("about:blank");
  await page.setViewportSize({ width, height: 768 });
  await page.goto(address);
  await row(page, "none").waitFor();
}
