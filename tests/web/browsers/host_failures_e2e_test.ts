/// <reference lib="dom" />
// The browser lets the page down: storage is cleared, a download fails, the hosting tab closes. The
// page names the cause and offers a way on.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { LIVE_SPEED, openPlayground, waitForAllMembers } from "../../support/watch_steps.ts";
import { alertsOf, alertWith } from "../../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

browserTest("cleared site data is named, and a new cluster starts and is saved", "site", async (test) => {
  const { page, context, url } = test;
  await openPlayground(page);
  await page.evaluate(() => flotilla.put("k", "old"));

  const devtools = await context.newCDPSession(page);
  await devtools.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: "all" });

  await alertWith(page, "The browser deleted this site’s data").waitFor();
  await untilLed(page);
  assert.equal(await page.evaluate(() => flotilla.get("k")), null);
  await page.evaluate(() => flotilla.put("k", "new"));
  assert.equal(await page.locator("[data-violation]").count(), 0);
  await page.reload();
  await untilLed(page);
  assert.match(JSON.stringify(await page.evaluate(() => flotilla.get("k"))), /new/);
});

browserTest(
  "a panel that fails to draw and a failed download of the history are reported, and can be tried again",
  "blank",
  async (test) => {
    const { page, url, complaints } = test;
    await page.route(/historian_worker/, (route) => route.abort());
    await page.route(/EventList.*\.js/, (route) =>
      route.fulfill({
        contentType: "text/javascript",
        body: `let count = 0;
        export default (anchor) => { if (count++ === 0) throw new Error("planted"); anchor.before("drawn again"); };`,
      }));
    await page.goto(url);
    await openPlayground(page);

    await page.keyboard.press("l");
    await alertWith(page, "could not be drawn").waitFor();
    await page.evaluate(() => flotilla.crash("infra1"));
    await page.locator("[data-role=stopped]").waitFor();
    await page.getByRole("button", { name: "Try again" }).click();
    await page.getByText("drawn again").waitFor();
    const uncaught = () => complaints.splice(0).filter((text) => text.startsWith("uncaught"));
    assert.deepEqual(uncaught().map((text) => text.includes("planted")), [true]);

    await page.keyboard.press("u");
    await alertWith(page, "history cannot be read").getByRole("button", { name: "Reload" }).waitFor();
    await page.unroute(/historian_worker/);
    await page.keyboard.press("u");

    await page.waitForFunction(() => flotilla.members().every(({ role }) => role !== "stopped"));
    assert.deepEqual(uncaught(), []);
  },
);

browserTest("a member whose worker cannot be loaded comes with a Reload button", "blank", async (test) => {
  const { page, url, complaints } = test;
  await page.route(/member_worker/, (route) => route.abort());

  await page.goto(url);

  await alertWith(page, "could not be loaded").getByRole("button", { name: "Reload" }).waitFor();
  assert.deepEqual(complaints.splice(0).filter((text) => text.startsWith("uncaught")), []);
});

browserTest(
  "a second tab simulates a cluster, says why after a link's error, and takes over when the first one leaves",
  "site",
  async ({ page, context, url }) => {
    await untilLed(page);
    await page.evaluate(() => flotilla.put("k", "saved"));
    const second = await context.newPage();
    await second.goto(`${url}#/run?s=zz&n=3`);
    await second.waitForFunction(() => flotilla.members().length > 0);
    await alertWith(second, "cannot be opened").getByRole("button").click();
    await alertWith(second, "another tab is running your saved cluster").getByRole("button").click();
    await alertsOf(second).waitFor({ state: "detached" });
    await second.goto(url);
    await alertWith(second, "another tab").waitFor();
    await untilLed(second);
    await second.evaluate(() => flotilla.put("k", "simulated"));
    assert.equal((await second.evaluate(() => flotilla.get("k")))?.value, "simulated");

    // A page in the back/forward cache gives up its cluster, and loads again when it returns.
    await page.evaluate(() => dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true })));
    await Promise.all([
      second.waitForEvent("load"),
      second.getByRole("button", { name: "Open the saved cluster" }).click(),
    ]);

    await untilLed(second);
    assert.equal((await second.evaluate(() => flotilla.get("k")))?.value, "saved");
    await Promise.all([
      page.waitForEvent("load"),
      page.evaluate(() =>
        setTimeout(() => dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true })))
      ),
    ]);
  },
);

async function untilLed(page: Page): Promise<void> {
  await page.waitForFunction(() => Reflect.get(globalThis, "flotilla")?.members?.().length > 0);
  await page.evaluate((speed) => flotilla.speed(speed), LIVE_SPEED);
  await page.evaluate(() => flotilla.resumeClock());
  await page.waitForFunction(() => flotilla.leader() !== null);
  await waitForAllMembers(page);
}
