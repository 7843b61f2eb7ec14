/// <reference lib="dom" />
// Navigation in the real page, with downloads that are slow or fail.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { committed, onScreen, openAnew, PAGES, scriptNamed, turnBack } from "./slow_pages.ts";
import { alertsOf } from "../../support/page_parts.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

/** Pages of text, with a cluster of their own, and with a link's cluster. navigation_test.ts tries every order. */
const SAMPLE = ["lab", "learn/forced-recovery/even", "run?n=7", "write", "setup"];

browserTest(
  "going back from a page that is still loading changes nothing",
  "blank",
  async ({ page, url }) => {
    const names = IS_LONG_FORM ? Object.keys(PAGES) : SAMPLE, downloads: string[] = [];
    page.on("request", (request) => downloads.push(request.url()));

    for (const [at, to] of names.entries()) {
      // Each turn ends where the next begins. Only a script that has not been loaded yet can be held back.
      if (at === 0 || downloads.some((one) => scriptNamed(PAGES[to]!).test(one))) {
        downloads.length = 0;
        await openAnew(page, url, names.at(at - 1)!);
      }
      await turnBack(page, url, to);
    }
  },
);

browserTest(
  "every navigation names the window and moves the focus to the heading",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await committed(page);

    for (const name of ["gallery", "write", "learn", "logs", "setup"]) {
      const before = await page.title();
      await page.goto(`${url}#/${name}`);
      await page.waitForFunction((before) => document.title !== before, before);
      assert.equal(
        await page.title(),
        `${(await page.locator("h1:focus").textContent())!.trim()} · Flotilla`,
      );
    }
  },
);

browserTest("an abandoned link does not replace a lesson's cluster", "blank", async ({ page, url }) => {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const script = scriptNamed("run_modules");
  await page.route(script, (route) => released.then(() => route.continue()));
  const [request] = await Promise.all([
    page.waitForRequest(script),
    page.goto(`${url}#/run?n=7`, { waitUntil: "commit" }),
  ]);
  await page.getByRole("navigation", { name: "Pages" }).waitFor();
  await page.evaluate(() => location.hash = "#/learn/forced-recovery/even");
  await committed(page);

  release();
  await page.evaluate(`import("${request.url()}").then(() => new Promise((done) => setTimeout(done)))`);

  assert.equal((await onScreen(page)).memberCount, 4);
  await page.goto(`${url}#/`);
  await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.members().length === 3);
});

browserTest(
  "a failed download shows a message, and can be tried again",
  "blank",
  async ({ page, url, complaints }) => {
    let blocked: RegExp | null = null;
    await page.route(
      /\/assets\//,
      (route) => blocked?.test(route.request().url()) ? route.abort() : route.continue(),
    );
    await page.goto(`${url}#/setup`);
    await committed(page);
    const loadedAt = await page.evaluate(() => performance.timeOrigin);
    const cases = [
      ["GalleryPage", () => page.goto(`${url}#/gallery`), page.locator("h1")],
      ["Palette", () => page.keyboard.press("Control+k"), page.getByRole("combobox")],
    ] as const;

    for (const [name, open, opened] of cases) {
      blocked = scriptNamed(name);
      await open();
      await alertsOf(page).getByRole("button", { name: "Reload the page" }).waitFor();
      assert.ok((await onScreen(page)).hasTopBar);
      blocked = null;
      await page.getByRole("button", { name: "Try again" }).click();
      await opened.waitFor();
    }
    assert.equal(await page.evaluate(() => performance.timeOrigin), loadedAt, "these need no reload");

    await page.keyboard.press("Escape");
    blocked = /./;
    await page.goto(`${url}#/learn/forced-recovery/even`);
    await alertsOf(page).waitFor();
    blocked = null;
    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator("[data-member=infra4]").first().waitFor();
    assert.deepEqual(complaints.splice(0).filter((one) => !one.includes("ERR_FAILED")), []);
  },
);
