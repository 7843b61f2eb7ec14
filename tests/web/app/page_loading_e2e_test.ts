/// <reference lib="dom" />
// The visitor's own cluster runs only where a page asks for it.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { showAllControls } from "../../lessons/page_steps.ts";
import { browserTest } from "../../support/browser.ts";
import { expect } from "../../support/shown.ts";
import { committed, scriptNamed } from "./slow_pages.ts";
import { alertsOf } from "../../support/page_parts.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "Sizing and the lists download none of Watch, and no page of text or lesson starts a member or a recorder",
  "blank",
  async ({ page, url }) => {
    const workers: string[] = [], requested: string[] = [];
    page.on("worker", (worker) => workers.push(worker.url()));
    page.on("request", (request) => requested.push(request.url()));
    const visit = async (...addresses: string[]) => {
      for (const address of addresses) {
        if (IS_LONG_FORM) await page.goto("about:blank");
        const before = await page.title();
        await page.goto(`${url}#/${address}`);
        await page.waitForFunction((before) => document.title !== before, before);
        await committed(page);
      }
    };

    await visit("gallery", "moments", "possible", "lab");
    assert.deepEqual(requested.filter((file) => /\/(session|watch|host|member_worker)-/.test(file)), []);

    await visit("setup", "write", "learn", "logs", "learn/meet-the-crew");
    await page.locator("[data-member]").first().waitFor();
    assert.deepEqual(workers.filter((worker) => /member|historian/.test(worker)), []);

    await showAllControls(page);
    await page.locator("[data-lane=A]").click();
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.leader() !== null);
    assert.ok(workers.some((worker) => /member/.test(worker)));
  },
);

browserTest(
  "Watch's address requests Watch before the site's script has arrived",
  "blank",
  async ({ page, url }) => {
    const watch = page.waitForRequest(scriptNamed("watch-"));
    await page.route(scriptNamed("index-"), (route) => watch.then(() => route.continue()));

    await page.goto(`${url}#/?lang=zh`);

    await page.locator("[data-member]").first().waitFor();
  },
);

browserTest("pages of text open in a browser that cannot hold a cluster", "blank", async ({ page, url }) => {
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "BroadcastChannel"));
  await page.goto(`${url}#/setup`);
  await page.locator("h1").waitFor();

  await page.evaluate(() => location.hash = "#/");

  await alertsOf(page).filter({ hasText: "has no BroadcastChannel" }).waitFor();
});

browserTest("a menu that is opened while a view appears stays open", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/incidents`);
  await page.waitForFunction(() => document.title.endsWith(" · Flotilla"));
  const more = page.getByRole("button", { name: "More", exact: true });

  // The second time, the button has the focus from the start.
  for (const address of ["#/incidents/no-such-one", "#/incidents"]) {
    await more.evaluate(async (button, hash) => {
      location.hash = hash;
      await new Promise((changed) => addEventListener("hashchange", changed, { once: true }));
      // The page has seen the address by now, and has not yet looked for the heading.
      await new Promise((next) => setTimeout(next));
      button.focus();
      (button as HTMLElement).click();
    }, address);
    await page.waitForFunction(() => document.title.endsWith(" · Flotilla"));
    await expect(more, address).toHaveAttribute("aria-expanded", "true");
  }
});

browserTest(
  "a slowly loading link does not navigate after the visitor has left",
  "blank",
  async ({ page, url }) => {
    const { promise: left, resolve } = Promise.withResolvers<void>();
    const script = /open_rule.*\.js$/;
    await page.route(script, (route) => left.then(() => route.continue()));
    const [request] = await Promise.all([
      page.waitForRequest(script),
      page.goto(`${url}#/run?g=no-such-rule`),
    ]);
    await page.evaluate(() => location.hash = "#/logs");
    await page.locator("h1:not(.brand)").waitFor();

    resolve();
    // The page's own import began earlier, so it goes on first.
    await page.evaluate(`import("${request.url()}").then(() => new Promise((done) => setTimeout(done)))`);

    assert.equal(await page.evaluate(() => location.hash), "#/logs");
  },
);
