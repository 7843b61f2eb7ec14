/// <reference lib="dom" />
// Drawers in a real Chromium: they open and close by key, and count and draw the events, in both languages
// and themes.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground, openRun, violationsOf } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "space-time and history open side by side, and messages can be inspected",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.put("x", "1"));
    await page.keyboard.press("s");
    await page.keyboard.press("v");
    await page.evaluate(() => flotilla.speed(1 / 10));
    // While the clock runs, the messages move out of the diagram.
    await page.evaluate(() => flotilla.put("x", "2").then(() => flotilla.pauseClock()));

    await page.locator("[data-ray=append]").first().waitFor();
    await page.getByRole("button", { name: "Freeze" }).click();
    await page.locator("[data-ray=append]").last().focus();
    await page.keyboard.press("Enter");
    await page.getByRole("dialog", { name: "Message" }).getByText(/append .*term \d/).waitFor();
    await page.locator("[data-verdict=linearizable]").waitFor();
    await expect(page.locator("[data-outcome=ok]").nth(1)).toBeAttached();
    await page.getByTitle("Hide infra1").click();
    await page.getByRole("button", { name: "Show infra1" }).waitFor();
    await page.keyboard.press("Escape");
    await page.keyboard.press("s");
    await page.keyboard.press("v");
    await page.locator(".drawer").waitFor({ state: "detached" });
  },
);

browserTest("the load drives the meters, and an outage leaves a gap", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.getByRole("button", { name: "Stress" }).click();
  await page.waitForFunction(() =>
    Number(document.querySelector("[data-answered]")?.getAttribute("data-answered")) > 40
  );
  await page.waitForFunction(() =>
    ["Write throughput", "Messages sent by the leader", "Bytes sent by the leader", "Disk syncs, all members"]
      .every((title) =>
        [...document.querySelectorAll("figure")].some((meter) =>
          meter.textContent?.includes(title) && Number(meter.dataset["value"]?.replace(/,/g, "")) > 0
        )
      )
  );
  const before = (await (await page.waitForFunction(() => flotilla.leader())).jsonValue())!;
  await page.evaluate((leader) => flotilla.crash(leader), before);
  await page.waitForFunction((old) => ![null, old].includes(flotilla.leader()), before);
  await page.locator("figure .hole").first().waitFor();
  await page.getByRole("button", { name: "Stop", exact: true }).click();
});

browserTest("the load's menus show the load that runs, and change it", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.locator("[data-drawer=meters]").click();
  const menus = page.locator(".pane.meters .load select");
  const chosen = () =>
    menus.locator("option:checked").allInnerTexts().then((all) => all.map((one) => one.trim()));

  await page.getByRole("button", { name: "Stress" }).click();
  await assertShown(chosen, ["16", "0", "at full speed", "10", "linearizable", "the leader"]);

  await page.locator("[data-answered]:not([data-answered='0'])").waitFor();
  await page.evaluate(() => flotilla.pauseClock());
  await menus.first().selectOption("0");
  await page.locator("[data-answered='0']").waitFor();

  await page.locator("[data-drawer=events]").click();
  await page.locator("[data-drawer=meters]").click();
  await assertShown(chosen, ["0", "0", "at full speed", "10", "linearizable", "the leader"]);
});

browserTest("a cluster of another size is compared with the previous one", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  // A line needs two whole seconds of cluster time.
  await page.waitForFunction(() => flotilla.run().nowMs > 4_000);
  await expect(page.locator("[data-overlay]")).toHaveCount(0);

  await page.evaluate(() => flotilla.startOver({ size: 5 }));
  await page.locator("[data-overlay='3']").waitFor();
  await page.locator("figure", { hasText: "Messages sent by the leader" }).getByText(/^with 3: \d+$/)
    .waitFor();
  await expect(page.locator("figure .line.ghost")).toHaveCount(5);

  await page.getByRole("button", { name: "Hide it" }).click();
  await expect(page.locator("[data-overlay], .pane.meters .ghost")).toHaveCount(0);
});

browserTest("the meters draw two outages that begin at the same instant", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.locator("[data-drawer=meters]").click();
  await page.locator(".pane.meters h2").waitFor();
  await page.evaluate(() => flotilla.pauseClock());
  const leader = await page.evaluate(() => flotilla.leader()!);

  for (const verb of ["pause", "resume", "pause"] as const) {
    await page.evaluate(([verb, name]) => flotilla[verb](name), [verb, leader] as const);
    await page.waitForFunction((leads) => (flotilla.leader() !== null) === leads, verb === "resume");
  }

  await page.waitForFunction(() => {
    const holes = document.querySelectorAll(".pane.meters figure:first-of-type .hole");
    const starts = [...holes].map((hole) => hole.getAttribute("x"));
    return starts.length > 1 && starts.at(-1) === starts.at(-2);
  });
});

browserTest("no drawer breaks a rule of axe, in either language or theme", "blank", async ({ page, url }) => {
  await openRun(page, url);
  await page.evaluate(() => flotilla.put("x", "1"));
  const found: string[] = [];
  for (const scheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme: scheme });
    for (const name of ["spacetime", "meters", "events", "terminal"] as const) {
      await page.locator(`[data-drawer=${name}]`).click();
      await page.locator(`.pane.${name} h2, #terminal-line`).first().waitFor();
      if (name === "spacetime") {
        await page.locator("[data-drawer=history]").click();
        await page.locator(".pane.history h2").waitFor();
      }
      for (const line of await violationsOf(page, ".drawer")) found.push(`${scheme} ${name}: ${line}`);
    }
    await page.locator("[data-drawer=terminal]").click();
    await page.getByRole("button", { name: "中", exact: true }).click();
    await page.locator("html[lang^=zh]").waitFor();
  }
  assert.deepEqual(found, []);
});
