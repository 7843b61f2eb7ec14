/// <reference lib="dom" />
// What visitors bring along: a browser that translates, forced colours, a battery.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground, openRun } from "../../support/watch_steps.ts";
import { committed, PAGES } from "../app/slow_pages.ts";

declare const flotilla: FlotillaConsole;

const textOf = async (page: Page) => (await page.locator("main").textContent())!.replace(/[«»]/g, "");

browserTest(
  "Sizing says the same with a translator that replaces or merges its text",
  "blank",
  async (test) => {
    const { page, url } = test;
    // A wider page plays an outage beside the table, which keeps changing the text.
    await page.setViewportSize({ width: 1100, height: 800 });
    await page.goto(`${url}#/lab`);
    const field = page.getByLabel(/Members per (site|zone)/);
    const expected = new Map<string, string>();
    for (const placement of ["1+1", "3+1L", "2+2+1"]) {
      await field.fill(placement);
      expected.set(placement, await textOf(page));
    }
    assert.equal(new Set(expected.values()).size, 3);

    for (const mergesFirst of [true, false]) {
      for (const [placement, text] of expected) {
        await translate(page, mergesFirst);
        await field.fill(placement);

        await assertShown(() => textOf(page), text);
        await expect(page.locator("main font").nth(5), "text that did not change stays translated")
          .toBeAttached();
      }
    }
  },
);

browserTest(
  "a translated playground stops calling a crashed member the leader, and its links take forced colours",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const leader = (await page.evaluate(() => flotilla.leader()))!;
    const saysLeads = async () => (await textOf(page)).includes(`${leader} is the leader`);
    await assertShown(saysLeads, true);
    await translate(page);

    await page.evaluate((name) => flotilla.crash(name), leader);

    await assertShown(saysLeads, false);

    await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });

    const strokes = await page.locator("svg .link").evaluateAll((links) =>
      links.map((link) => getComputedStyle(link).stroke)
    );
    await page.emulateMedia({ forcedColors: null, colorScheme: null });

    assert(strokes.length >= 3);
    for (const stroke of strokes) assert(Math.max(...stroke.match(/\d+/g)!.map(Number)) >= 128, stroke);
  },
);

browserTest("no page requests animation frames while nothing moves", "site", async ({ page }) => {
  await openPlayground(page);
  await page.evaluate(() => flotilla.pauseClock());
  await untilStill(page, "the paused playground");
  await page.keyboard.press(",");
  await untilStill(page, "the past");
  await page.evaluate(() => flotilla.resumeClock());

  for (const address of ["learn/meet-the-crew", ...Object.keys(PAGES)]) {
    await page.evaluate((address) =>
      new Promise((changed) => {
        addEventListener("hashchange", changed, { once: true });
        location.hash = `#/${address}`;
      }), address);
    await committed(page);
    // These play by themselves.
    if (/^(run|moments)/.test(address)) await page.evaluate(() => flotilla.pauseClock());
    await untilStill(page, address);
  }
});

/** Replaces text nodes as translators do. The "translation" only adds «marks», so that texts can be compared. */
function translate(page: Page, mergesFirst = false): Promise<void> {
  return page.evaluate((mergesFirst) => {
    if (mergesFirst) document.body.normalize();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const nodes: Text[] = [];
    while (walker.nextNode()) nodes.push(walker.currentNode as Text);
    for (const node of nodes) {
      if (node.data.trim() === "" || node.parentElement!.closest("font, svg, script, style, textarea")) {
        continue;
      }
      node.replaceWith(Object.assign(document.createElement("font"), { textContent: `«${node.data}»` }));
    }
  }, mergesFirst);
}

/** Waits until ten frames in a row have passed in which the page requested none. */
async function untilStill(page: Page, where: string): Promise<void> {
  const isStill = await page.evaluate(async () => {
    const request = requestAnimationFrame;
    let stillCount = 0;
    globalThis.requestAnimationFrame = (callback) => (stillCount = 0, request(callback));
    for (let count = 0; count < 200 && stillCount < 10; count++, stillCount++) await new Promise(request);
    globalThis.requestAnimationFrame = request;
    return stillCount >= 10;
  });
  assert(isStill, `${where} keeps requesting animation frames`);
}
