/// <reference lib="dom" />
// The guide's cost table in a real Chromium: all values measured in workers, cancelled, shared, on a
// phone, in Chinese, and with invalid settings.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest } from "../support/browser.ts";

browserTest(
  "all values are measured with progress shown, also in two parts, and agree in every cell",
  "blank",
  async ({ page, url }) => {
    await openTable(page, url);
    assert.equal(await page.locator("[data-agreement]:not([data-agreement=unmeasured])").count(), 0);

    await page.getByRole("button", { name: "Check by simulation" }).click();
    await cancelHalfway(page);
    await page.getByRole("button", { name: "Simulate the rest" }).click();
    const shown = await page.waitForFunction(() => {
      const bar = document.querySelector("progress");
      return bar !== null && bar.value > 20 && bar.value < 90 ? bar.value : null;
    });
    assert.ok(Number(await shown.jsonValue()) > 20);
    await waitUntilMeasured(page);

    const agreements = await page.locator("[data-agreement]").evaluateAll((cells) =>
      cells.map((cell) => cell.getAttribute("data-agreement"))
    );
    // Eight figures for each of nine sizes; a single member cannot be partitioned.
    assert.equal(agreements.length, 9 * 8 - 1);
    assert.deepEqual(agreements.filter((agreement) => agreement !== "same" && agreement !== "near"), []);
    const tolerated = await page.locator("td.lose .measured > span:first-child").allInnerTexts();
    assert.deepEqual(tolerated.map((text) => Number(text.replace("= ", ""))), [0, 0, 1, 1, 2, 2, 3, 3, 4]);
    const tried = await page.locator("[data-tried]").evaluateAll((rows) =>
      rows.map((row) => Number(row.getAttribute("data-tried")))
    );
    assert.deepEqual(tried, [2, 4, 8, 16, 32, 64, 128, 256, 512]);
    assert.ok(await page.locator("[data-not-seen]").count() >= 1, "nine members fail too rarely to be seen");

    const table = await download(page, "This table (CSV)");
    const lines = table.trim().split("\r\n").map((line) => line.split(","));
    assert.equal(lines.length, 10);
    const column = lines[0]!.indexOf("toleratedFailures measured");
    assert.deepEqual(lines.slice(1).map((fields) => fields[column]), [
      "0",
      "0",
      "1",
      "1",
      "2",
      "2",
      "3",
      "3",
      "4",
    ]);
    const [renamed, released] = ["commitUpdatesPerWrite", "commitNewsPerWrite"]
      .map((name) => lines.slice(1).map((fields) => fields[lines[0]!.indexOf(name)]));
    assert.deepEqual([released, released![2]], [renamed, "4"]);
    assert.ok(!table.includes("false"), "no figure disagrees");
    const failures = await download(page, "All failure combinations (CSV)");
    assert.equal(failures.trim().split("\r\n").length, 1 + 1022);
    assert.match(
      await download(page, "Simulated outages (CSV)"),
      /^members,years,outages,[^\r]*\r\n1,\d+,[1-9]/,
    );
    const picture = await download(page, "Charts (SVG)");
    const shapes = await page.evaluate((text) => {
      const svg = new DOMParser().parseFromString(text, "image/svg+xml");
      return {
        error: svg.querySelector("parsererror") !== null,
        pictures: svg.querySelectorAll("svg > svg").length,
      };
    }, picture);
    assert.deepEqual(shapes, { error: false, pictures: 9 + 9 + 2 + 2 });

    // After a slider moves, values that do not depend on it stay measured; the years are simulated again
    // automatically.
    await page.locator("[data-cost-table]").getByRole("slider").press("ArrowLeft");
    assert.equal(await page.locator("[data-agreement=unmeasured]").count(), 0);
    await waitUntilMeasured(page);
  },
);

/** What was measured so far stays, also when another preset is looked at meanwhile. */
async function cancelHalfway(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    [...document.querySelectorAll("[data-tried]")].some((row) => Number(row.getAttribute("data-tried")) > 0)
  );
  await page.getByRole("button", { name: "Cancel" }).click();
  await page.getByText("Cancelled. The results so far are kept.").waitFor();
  const tried = await triedCount(page);
  assert.ok(tried > 0 && tried < 1022, `${tried}`);

  await page.getByRole("button", { name: "Simulate the rest" }).waitFor();
  await page.getByRole("button", { name: "three regions" }).click();
  assert.equal(await triedCount(page), tried, "another preset throws nothing away, and starts nothing");
  assert.equal(await page.locator("[data-measuring=cancelled]").count(), 1);
  await page.getByRole("button", { name: "one rack" }).click();
}

browserTest(
  "a released address of the table leads to the guide, with its settings",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/lab/figures?up=99.9&links=regions&shared=zone`);
    await page.waitForURL(/sizing\/.*#cost$/);

    assert.equal(
      await page.locator("[data-cost-table]").getByRole("slider").getAttribute("aria-valuetext"),
      "99.9% of the time",
    );
    for (const pressed of ["three regions", "shared sites"]) {
      assert.equal(await page.getByRole("button", { name: pressed }).getAttribute("aria-pressed"), "true");
    }
  },
);

browserTest(
  "settings at and beyond their limits are answered with a message",
  "blank",
  async ({ page, url }) => {
    await openTable(page, url);
    const slider = page.locator("[data-cost-table]").getByRole("slider");

    await slider.press("Home");
    await page.getByText("If members are never up, no cluster size helps.").waitFor();
    assert.match(await page.locator("tr[data-size='9'] .up").innerText(), /^0\.00%/);
    await slider.press("End");
    await page.getByText("one is as good as nine").waitFor();
    assert.match(await page.locator("tr[data-size='1'] .up").innerText(), /^100\.00%/);

    const field = page.getByLabel("Member availability in per cent");
    await field.fill("150");
    await page.getByRole("alert").filter({ hasText: "must be between 0 and 1" }).waitFor();
    await field.fill("a lot");
    await page.getByRole("alert").filter({ hasText: "from 0 to 100" }).waitFor();
    await field.fill("99.95");
    await page.locator("tr[data-size='1'] .up").filter({ hasText: "99.950%" }).waitFor();

    await page.getByRole("button", { name: "shared racks" }).click();
    await page.getByRole("alert").filter({ hasText: "Racks and sites are up only" }).waitFor();
  },
);

browserTest(
  "without workers the formulas stay and the page shows the reason",
  "blank",
  async ({ context, url, complaints }) => {
    const page = await context.newPage();
    await openTable(page, url);
    await page.evaluate(() => Object.defineProperty(globalThis, "Worker", { value: undefined }));

    await page.getByRole("button", { name: "Check by simulation" }).click();

    await page.getByText("The simulation needs Web Workers").waitFor();
    assert.match(await page.locator("tr[data-size='3'] .up").innerText(), /99\.970%/);
    assert.deepEqual(complaints, []);
  },
);

browserTest(
  "on a phone and in Chinese the table stays within the screen, with targets of 44 pixels",
  "blank",
  async ({ context, url, complaints }) => {
    for (const lang of ["en", "zh"]) {
      const page = await context.newPage();
      page.on("pageerror", (error) => complaints.push(error.message));
      // The media features of a touch screen.
      const session = await context.newCDPSession(page);
      await session.send("Emulation.setTouchEmulationEnabled", { enabled: true });
      await session.send("Emulation.setEmitTouchEventsForMouse", { enabled: true, configuration: "mobile" });
      await page.setViewportSize({ width: 390, height: 844 });
      await page.goto(`${url}${lang === "zh" ? "zh/" : ""}sizing/?shared=zone#cost`);
      await page.locator("tr[data-size]").first().waitFor();

      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390, lang);
      const outside = await page.evaluate(() =>
        [...document.querySelectorAll("button, h1, h2, p, input, select, a")].filter((node) =>
          node.getBoundingClientRect().right > innerWidth + 1
        ).map((node) => node.textContent)
      );
      assert.deepEqual(outside, [], lang);
      const small = await page.evaluate(() =>
        [...document.querySelectorAll("[data-cost-table] :is(button, a, select, input):not(dd *, p *)")]
          .filter((node) => node.getBoundingClientRect().height < 44).map((node) =>
            node.textContent || node.id
          )
      );
      assert.deepEqual(small, [], lang);
      const edge = await page.evaluate(() => {
        const scroll = document.querySelector(".scroll")!;
        scroll.scrollLeft = 400;
        return document.querySelector("tr[data-size='3'] th")!.getBoundingClientRect().left;
      });
      assert.ok(edge >= 0 && edge < 20, `the first column stays: ${edge}`);
      await page.close();
    }
  },
);

async function openTable(page: Page, url: string): Promise<void> {
  // Start from a blank page, so that no state carries over.
  await page.goto("about:blank");
  await page.goto(`${url}sizing/#cost`);
  await page.locator("tr[data-size]").first().waitFor();
}

async function waitUntilMeasured(page: Page): Promise<void> {
  // Thousands of simulated clusters take minutes on a busy machine.
  await page.locator("[data-measuring=complete]").waitFor({ timeout: 600_000 });
}

function triedCount(page: Page): Promise<number> {
  return page.locator("[data-tried]").evaluateAll((rows) =>
    rows.reduce((sum, row) => sum + Number(row.getAttribute("data-tried")), 0)
  );
}

async function download(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: button }).click(),
  ]);
  return await Deno.readTextFile(await file.path());
}
