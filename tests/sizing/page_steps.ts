// Steps that the tests of the Sizing page share.

import type { Page } from "playwright-core";
import { assertShown } from "../support/shown.ts";

/** Two data centres, a cloud region and 600 Kubernetes nodes. */
export const STRETCHED =
  "#/lab?choose=dc1,dc2,cloud&survive=site&rtt=dc1-dc2=3,dc1-cloud=25,dc2-cloud=25&workload=kubernetes&scale=600";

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

export const sheet = (page: Page) => page.locator("[data-sheet]");
export const headline = (page: Page) => sheet(page).locator("h2");
export const placementField = (page: Page) => page.getByLabel(/Members per (site|zone)/);

/** @param folds the sections to unfold. */
export async function open(
  page: Page,
  address: string,
  { width = 1366, folds = ["survive"] } = {},
): Promise<void> {
  await page.goto("about:blank");
  await page.setViewportSize({ width, height: 768 });
  await page.goto(address);
  await sheet(page).waitFor();
  for (const fold of folds) {
    const folded = page.locator(`[data-fold=${fold}][aria-expanded=false]`);
    if (await folded.count() > 0) await folded.click();
  }
}
