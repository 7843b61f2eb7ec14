/// <reference lib="dom" />
// Navigation in the real page, with downloads that are slow or fail.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { committed, onScreen, PAGES, scriptNamed, turnBack } from "./slow_pages.ts";
import { expect } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "going back from a page that is still loading changes nothing",
  "blank",
  async ({ page, url }) => {
    const names = Object.keys(PAGES);

    for (const [at, to] of names.entries()) await turnBack(page, url, [names.at(at - 1)!, to]);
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

for (const width of [1280, 390]) {
  for (
    const [from, to] of [[null, "learn"], ["setup", "lab"], [null, "run?n=7"], [
      "setup",
      "learn/two-sites/even",
    ]]
  ) {
    browserTest(
      `"More" stays open when ${to} has loaded, ${width} px wide`,
      "blank",
      async ({ page, url }) => {
        const { promise: released, resolve: release } = Promise.withResolvers<void>();
        await page.route(scriptNamed(PAGES[to]), (route) => released.then(() => route.continue()));
        await page.setViewportSize({ width, height: 800 });
        if (from !== null) await page.goto(`${url}#/${from}`).then(() => committed(page));
        await page.goto(`${url}#/${to}`, { waitUntil: "commit" });
        await expect(page.locator("[data-navigating]")).toBeAttached();
        const more = page.getByRole("navigation", { name: "Pages" }).getByRole("button");
        await more.click();

        release();
        await committed(page);

        // On a phone, a lesson's top bar has only the way back.
        if (width < 800 && to.startsWith("learn/")) await page.goBack();
        else {
          await expect(more).toBeFocused();
          await page.getByRole("link", { name: "Raft bug gallery", exact: true }).first().click();
          await expect(page).toHaveURL(/#\/gallery$/);
        }
        await expect(more).toHaveAttribute("aria-expanded", "false");
      },
    );
  }
}

browserTest(
  '"More" closes when the visitor leaves it, but not when the page moves the focus',
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup`);
    await committed(page);
    const nav = page.getByRole("navigation", { name: "Pages" }), more = nav.getByRole("button");
    const exits = [
      () => nav.getByRole("link").last().press("Tab"),
      () => page.keyboard.press("Escape"),
      () => page.locator(".brand").click(),
    ];

    for (const leave of exits) {
      await more.press("Enter");
      await page.locator("main button").first().focus();
      await expect(more).toHaveAttribute("aria-expanded", "true");
      await leave();
      await expect(more).toHaveAttribute("aria-expanded", "false");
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
  await page.evaluate(() => location.hash = "#/learn/two-sites/even");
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
      await page.getByRole("alert").getByRole("button", { name: "Reload the page" }).waitFor();
      assert.ok((await onScreen(page)).hasTopBar);
      blocked = null;
      await page.getByRole("button", { name: "Try again" }).click();
      await opened.waitFor();
    }
    assert.equal(await page.evaluate(() => performance.timeOrigin), loadedAt, "these need no reload");

    await page.keyboard.press("Escape");
    blocked = /./;
    await page.goto(`${url}#/learn/two-sites/even`);
    await page.getByRole("alert").waitFor();
    blocked = null;
    await page.getByRole("button", { name: "Try again" }).click();
    await page.locator("[data-member=infra4]").first().waitFor();
    assert.deepEqual(complaints.splice(0).filter((one) => !one.includes("ERR_FAILED")), []);
  },
);
