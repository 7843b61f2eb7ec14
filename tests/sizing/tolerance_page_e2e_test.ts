/// <reference lib="dom" />
// The fault tolerance table in a real Chromium.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest } from "../support/browser.ts";
import { assertShown } from "../support/shown.ts";

const row = (page: Page, loss: string, table = "mine") =>
  page.locator(`[data-table=${table}] [data-loss="${loss}"]`);
const cells = async (page: Page, loss: string, table = "mine") =>
  (await row(page, loss, table).locator("td").allInnerTexts()).map((text) => text.trim()).filter(Boolean)
    .join(" ");

async function open(page: Page, url: string, query: string): Promise<void> {
  await page.goto("about:blank");
  await page.goto(`${url}#/lab?${query}`);
  await row(page, "none").waitFor();
}

browserTest(
  "the table follows typing and dragging, survives bad input, and is kept in the address",
  "room",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await open(page, url, "");
    const field = page.getByLabel("Members per site");
    assert.equal(await cells(page, "site:A"), "stop risks data loss");
    assert.equal(await cells(page, "site:A", "compared"), "continue – 30 30 0");
    const bottom = await page.locator(".notes").evaluate((notes) => notes.getBoundingClientRect().bottom);
    assert.ok(bottom <= 768, `both tables and their notes fit a laptop screen: ${bottom}`);

    const byNextFrame = await field.evaluate(async (input: HTMLInputElement) => {
      input.value = "2＋2";
      input.dispatchEvent(new Event("input", { bubbles: true }));
      await new Promise(requestAnimationFrame);
      return document.querySelector("[data-verdict]")!.textContent;
    });
    assert.equal(byNextFrame, "Stops if either site A or site B fails.");
    await page.getByText("it can lose the last acknowledged writes").waitFor();

    await field.fill("<b>=2");
    await page.getByText("A site's name starts with a letter").waitFor();
    assert.equal(await cells(page, "link:A-B"), "stop one side only*");

    await field.fill("fra=3, ams=2");
    await page.locator("[data-site=fra] [draggable]").first().dragTo(page.getByLabel("Add a site").first());
    assert.equal(await field.inputValue(), "fra=2,ams=2,C=1");
    await page.getByLabel("fra–C").fill("80");
    await page.getByLabel("Suggested placement").fill("3+1L");
    await page.waitForURL(/vs=3\+1L.*rtt=2-80/);

    await open(page, url, page.url().split("?").at(-1)!);
    assert.equal(await cells(page, "site:ams"), "continue 80 – 80 0");
    assert.equal(await cells(page, "site+member:fra", "compared"), "stop backup only");
    await page.getByLabel("Stop comparing").click();
    await page.getByRole("button", { name: "fra=3,ams=3,C=3" }).click();
    await page.getByText("It survives every loss in this table.").waitFor();
  },
);

browserTest(
  "a row plays in the simulator, can be forced, and opens in the playground",
  "site",
  async ({ page, url }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await open(page, url, "sites=3+2&vs=2+2+1");
    await page.getByText("A leader needs 3 votes and can get only 2. Writes stop.").waitFor();
    await page.getByRole("button", { name: "Force a new cluster" }).click();
    await page.getByText("The last acknowledged write is lost.").waitFor();

    await row(page, "site:A", "compared").getByRole("button").press("Enter");
    await page.getByText(/Writes resume after [\d.]+ s\. The leader in [BC] commits in 30 ms\./).waitFor();
    await assertShown(() => page.locator("[data-outcome] [data-role=stopped]").count(), 2);

    await page.getByRole("button", { name: "Open in the playground" }).click();
    await page.waitForURL(/#\/run\?/);
    await page.waitForFunction(() => document.querySelectorAll("[data-member]").length === 5);
    await page.goBack();
    assert.equal(await page.getByLabel("Compared with").inputValue(), "2+2+1");
  },
);

browserTest("on a phone a row opens to its figures and its run", "room", async ({ page, url }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, url, "sites=northamerica-northeast1-a=3,europe-west3=3,ap-southeast-1a=3");
  await assertShown(() => page.locator("[data-table]").count(), 1);

  await row(page, "member").click();
  await page.locator("[data-outcome]").waitFor();

  await assertShown(() => page.locator(".opened dl").innerText(), /Further failures tolerated\s+3/);
  assert.equal(await page.locator("main").evaluate((main) => main.scrollWidth), 390);
  assert.equal(
    await page.locator("[data-table]").evaluate((table) => table.scrollWidth - table.clientWidth),
    0,
  );
});

browserTest(
  "an answer shows its placements in the table, and links to a lesson that exists",
  "room",
  async ({ page, url }) => {
    await open(page, url, "");

    await page.getByRole("button", { name: "Compare 1+1 with 2+1+1" }).click();

    assert.equal(await cells(page, "site:A", "compared"), "stop a copy survives*");
    const slugs = [...Deno.readDirSync(new URL("../../lessons", import.meta.url))].map(({ name }) =>
      name.replace(/^\d+-/, "")
    );
    const links = await page.getByRole("link", { name: "Take the lesson" }).evaluateAll((all) =>
      all.map((a) => a.getAttribute("href")!)
    );
    assert.ok(
      links.length > 0 && links.every((link) => slugs.includes(link.replace("#/learn/", ""))),
      `${links}`,
    );
  },
);

browserTest("no column of the two tables is cut off on a laptop", "room", async ({ page, url }) => {
  await open(page, url, "");
  const hiddenWidths = () =>
    page.locator("[data-table]").evaluateAll((tables) =>
      tables.map((table) => table.scrollWidth - table.clientWidth).join()
    );

  for (const width of [1366, 1280, 1024]) {
    await page.setViewportSize({ width, height: 768 });
    await assertShown(hiddenWidths, "0,0");
  }
});
