/// <reference lib="dom" />
// The fault tolerance table in a real Chromium, wherever it stands.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { browserTest, newVisitor } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { expect } from "../support/shown.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

const STATIC_PAGES = ["fault-tolerance/", "sizing/", "lessons/tolerance/"];
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

async function rowsOf(page: Page): Promise<string[]> {
  await page.locator("[data-members='9']").waitFor();
  return (await page.locator("[data-members]").allInnerTexts()).map((row) => row.replace(/\s+/g, " ").trim());
}

browserTest(
  "every page has the same table, which reads without JavaScript",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/lab`);
    const rows = await rowsOf(page);
    await using context = await newVisitor({ javaScriptEnabled: false });
    const plain = await context.newPage();

    assert.equal(rows[4], "5 3 2 2+2+1 20 min 4× survives a failure during maintenance");
    for (const path of STATIC_PAGES) {
      await plain.goto(url + path);
      assert.deepEqual(await rowsOf(plain), rows, path);
    }
  },
);

browserTest(
  "a row of a static page shows the rest, also on a phone, and opens in Sizing",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${url}fault-tolerance/`);

    // Each column has one heading.
    const bottoms = await page.locator("[data-tolerance] > table > thead th").evaluateAll((headings) =>
      headings.map((heading) => heading.getBoundingClientRect())
        .filter(({ height }) => height > 10)
        .map(({ bottom }) => Math.round(bottom))
    );

    assert.deepEqual([bottoms.length, new Set(bottoms).size], [5, 1]);
    await page.locator("[data-hydrated]").getByRole("button", { name: "5 members" }).click();
    assert.match(await page.locator("[data-details]").innerText(), /20 min[^]*16 of 32[^]*4 copies/);

    await page.setViewportSize({ width: 1280, height: 800 });
    await press(page, "4 members");

    assert.match(
      await page.locator("[data-details]").innerText(),
      /2\+1\+1[^]*not zone A[^]*3 of 7[^]*35,000 writes/,
    );
    assert.deepEqual(await violationsOf(page, "[data-tolerance]"), []);
    await page.getByRole("link", { name: "Open in Sizing" }).click();
    await expect(page.getByLabel("Members per zone")).toHaveValue("2+1+1");
  },
);

browserTest("the table fits every screen without sideways scrolling", "blank", async ({ page, url }) => {
  for (
    const address of [
      "#/lab",
      "zh/fault-tolerance/",
      ...IS_LONG_FORM ? ["?lang=zh#/lab", "fault-tolerance/"] : [],
    ]
  ) {
    await page.goto(url + address);
    await page.locator(address.includes("#") ? "[data-tolerance]" : "[data-hydrated]").waitFor();
    await page.locator("[data-members='5']").click();
    await page.locator("[data-tolerance] summary").first().click();
    for (const width of [320, 390, 768, 1366]) {
      await page.setViewportSize({ width, height: 768 });

      const outside = await page.locator("[data-tolerance] :is(tbody th, td, dd)").evaluateAll((all) =>
        all.filter((cell) =>
          cell.getBoundingClientRect().right > innerWidth || cell.scrollWidth > cell.clientWidth + 1
        )
          .map((cell) => cell.textContent)
      );

      assert.deepEqual(outside, [], `${address} at ${width}`);
    }
  }
});

browserTest(
  "the simulation can be cancelled, agrees in every figure, fills the CSV, and says that it needs workers",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}fault-tolerance/`);
    await page.locator("[data-hydrated]").getByText("Check by simulation").click();
    await press(page, "Simulate");
    await press(page, "Cancel");
    await page.locator("[data-simulation=cancelled]").waitFor();

    if (!IS_LONG_FORM) await page.evaluate(simulateSmallSizes);
    await press(page, "Simulate");

    // Thousands of simulated clusters take minutes on a busy machine.
    await page.locator("[data-simulation=finished]").waitFor({ timeout: 600_000 });
    await page.getByText(`${IS_LONG_FORM ? "72 of 72" : "40 of 40"} simulated figures agree`).waitFor();
    const lines = (await download(page, "This table (CSV)")).trim().split("\r\n").map((line) =>
      line.split(",")
    );
    const column = (name: string) => lines.slice(1).map((fields) => fields[lines[0]!.indexOf(name)]);
    assert.equal(column("toleratedFailures measured").join(""), IS_LONG_FORM ? "001122334" : "00112");
    assert.equal(column("commitUpdatesPerWrite")[2], "4");
    assert.equal(
      (await download(page, "All failure combinations (CSV)")).trim().split("\r\n").length,
      1 + 1022,
    );
    assert.match(
      await download(page, "Simulated outages (CSV)"),
      /^members,years,outages,[^\r]*\r\n1,\d+,[1-9]/,
    );

    await page.evaluate(() => Object.defineProperty(globalThis, "Worker", { value: undefined }));
    await press(page, "Simulate");
    await page.getByText("The simulation needs Web Workers").waitFor();
    assert.equal((await rowsOf(page)).length, 9);
  },
);

browserTest("the table's released addresses open it with their settings", "blank", async ({ page, url }) => {
  for (const address of ["#/lab/figures?up=90&links=regions", "sizing/?up=90&links=regions#cost"]) {
    await page.goto("about:blank");
    await page.goto(url + address);

    await page.getByText("70 ms between sites").waitFor();
    assert.match((await rowsOf(page))[0]!, /^1 1 0 1 3[67] days/);
  }
});

/** Runs in the page. Empties the workers' tasks for more than five members, which measured_slow_test.ts runs. */
function simulateSmallSizes(): void {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message, ...rest) {
    const task = message.argumentList?.find(({ value }) => value?.to !== undefined)?.value;
    if ((task?.size ?? task?.plan.locations.length) > 5) task.to = task.from;
    postMessage.call(this, message, ...rest);
  };
}

async function download(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), press(page, button)]);
  return await Deno.readTextFile(await file.path());
}
