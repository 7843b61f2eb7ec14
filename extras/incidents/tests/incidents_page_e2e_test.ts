/// <reference lib="dom" />
// What only a browser shows of the page "Incidents": its layout, focus, storage and slow downloads.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { press, type } from "./page_steps.ts";
import { playWay } from "./play_way.ts";
import { buildReport } from "../core/report/report.ts";
import { reportFileText } from "../core/report/report_file.ts";
import { readCases } from "../content/cases.ts";
import { browserTest } from "#tests/support/browser.ts";
import { violationsOf } from "#tests/support/watch_steps.ts";
import { layoutFaults } from "#tests/support/text_boxes.ts";
import { expect } from "#tests/support/shown.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";

const DAY = "2026-01-31";
/** The first two already have each language, theme and layout. */
const SCREENS = [
  ["zh", "dark", 1280, 720],
  ["en", "light", 320, 568],
  ["en", "light", 1440, 900],
  ["zh", "dark", 390, 844],
] as const;

browserTest(
  "a drill begins once its worker loads and goes on after a reload, a file is kept, and Escape leaves the terminal",
  "blank",
  async ({ page, url, complaints }) => {
    await page.route("**/drill_worker*", (route) => route.abort());
    await page.goto(`${url}#/incidents/quota-full`);
    await page.getByRole("alert").getByText("could not be loaded").waitFor();
    complaints.length = 0;
    await page.unroute("**/drill_worker*");
    await page.getByRole("button", { name: "Start again" }).click();
    await page.locator("[data-drill]").waitFor();
    await type(page, "hostname > name.txt", "hostname > name.txt");
    await page.keyboard.type("vi etcd.service\n");
    const editor = page.getByRole("textbox", { name: "etcd.service on infra1" });
    await editor.fill((await editor.inputValue()).replace("8388608", "9388608"));
    await page.keyboard.press("Control+s");
    await page.getByText("--quota-backend-bytes=9388608").waitFor();
    const waiting = page.getByRole("status").filter({ hasText: "systemctl restart etcd" });
    await waiting.waitFor();
    await page.locator("[role=log] label", { hasText: "$" }).waitFor();
    await page.locator("#terminal-line").focus();
    await page.keyboard.type("systemctl daemon-reload; systemctl restart etcd\n");
    await page.locator(".saved").waitFor({ state: "detached" });

    await page.reload();
    await page.locator("[data-drill]").waitFor();
    await type(page, "cat name.txt", /^infra1$/);
    await page.getByText("--quota-backend-bytes=9388608").waitFor();

    await page.keyboard.type("not sent");
    await page.keyboard.press("Escape");
    assert.notEqual(await page.evaluate(() => document.activeElement?.id), "terminal-line");
    await expect(page.locator("#terminal-line")).toHaveValue("not sent");

    // Another incident in between, and the list.
    await page.evaluate(() => (location.hash = "#/incidents/wrong-url"));
    await page.locator("[data-drill=wrong-url]").waitFor();
    await page.evaluate(() => (location.hash = "#/incidents"));
    await page.locator("[data-incident=wrong-url]", { hasText: "Continue" }).waitFor();
    await page.locator("[data-incident=quota-full]", { hasText: "Continue" }).getByRole("link").click();
    await page.locator("[data-drill=quota-full]").waitFor();
    await page.getByText("--quota-backend-bytes=9388608").waitFor();

    await press(page, "Show a solution");
    await press(page, "End the drill");
    await page.locator("[data-report] [data-command]").nth(2).waitFor();
    await page.reload();
    await page.locator("[data-report=quota-full] [data-command]").nth(2).waitFor();
    await expect(page.getByRole("main")).toHaveText(/You looked at the solution/, { useInnerText: true });
  },
);

browserTest(
  "a slowly loading report does not redirect a visitor who has left",
  "blank",
  async ({ page, url }) => {
    const { slug, incident, ways } = readCases(["quota-full"])[0]!;
    const drill = playWay(incident, ways[0]!, DAY);
    const report = reportFileText(buildReport(drill, slug, { hints: 0, ring: false, solution: false }));
    const input = page.locator("input[type=file]");
    const file = { name: "drill.json", mimeType: "application/json", buffer: Buffer.from(report) };
    await page.route("**/runs/drill.json", (route) => route.fulfill({ body: report }));
    const openings = {
      chosen: () => input.setInputFiles(file),
      served: () => page.evaluate(() => location.hash = "#/incidents?file=drill.json"),
    };
    const addresses: Record<string, string> = {};

    for (const [name, open] of Object.entries(openings)) {
      await page.goto(`${url}?${name}#/incidents`);
      await input.waitFor({ state: "attached" });
      const reading = await page.evaluateHandle(() => {
        const reading = { began: Promise.withResolvers<void>(), text: Promise.withResolvers<string>() };
        File.prototype.text = Response.prototype.text = () => (reading.began.resolve(), reading.text.promise);
        return reading;
      });
      await open();
      await reading.evaluate(({ began }) => began.promise);
      await page.evaluate(() => location.hash = "#/incidents/quota-full");
      await input.waitFor({ state: "detached" });

      addresses[name] = await reading.evaluate(async ({ text }, report) => {
        text.resolve(report);
        await new Promise((done) => setTimeout(done));
        return location.hash;
      }, report);
    }

    assert.deepEqual(addresses, { chosen: "#/incidents/quota-full", served: "#/incidents/quota-full" });
  },
);

browserTest(
  "list, drill and report have no fault of layout or accessibility, in both languages and on small screens",
  "blank",
  async ({ page, url }) => {
    const faults: string[] = [];
    const look = async (...about: readonly (string | number)[]) => {
      const found = [...await page.evaluate(layoutFaults), ...await violationsOf(page, "#app")];
      const tooWide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      if (tooWide > 0) found.push(`${tooWide} px wider than the window`);
      faults.push(...found.map((fault) => `${about.join(" ")}: ${fault}`));
    };
    for (const [language, colorScheme, width, height] of IS_LONG_FORM ? SCREENS : SCREENS.slice(0, 2)) {
      const about = [language, colorScheme, width] as const;
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await page.goto(`${url}?lang=${language}#/incidents`);
      await page.locator("[data-incident]").first().waitFor();
      await look(...about, "list");
      await page.locator("[data-incident=quota-full] a").click();
      await page.locator("[data-drill]").waitFor();
      const tabs = page.locator("[data-drill-tabs] button:visible");
      if (width < 500) await tabs.first().waitFor();
      for (const tab of await tabs.all()) {
        await tab.click();
        await look(...about, await tab.innerText());
      }
      if (await tabs.count() > 0) await tabs.first().click();
      await page.locator("aside .seg button").last().click();
      for (const at of [0, 1] as const) await page.locator("aside footer .btn").nth(at).click();
      await page.locator("[data-ring]").waitFor();
      await look(...about, "with help");
      await page.locator("aside footer .btn").last().click();
      await page.locator("[data-report]").waitFor();
      await look(...about, "report");
    }

    assert.deepEqual(faults, []);
  },
);
