/// <reference lib="dom" />
// Undo and branches at their edges: in the past, during a start over, in long chains, around a new member.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { openPlayground, openRun, steadyLeader } from "../../support/watch_steps.ts";
import { headlineOf } from "../../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

const untilRun = (page: Page, letter: string) =>
  page.waitForFunction((letter) => flotilla.run().letter === letter, letter);

browserTest("an action in the past can be undone", "site", async ({ page }) => {
  await openPlayground(page);
  await steadyLeader(page);
  await page.evaluate(() => flotilla.put("k", "v"));
  await page.keyboard.press(",");
  await headlineOf(page).locator("[data-step]").waitFor();
  await page.keyboard.press("x");
  await page.locator("[data-role=stopped]").waitFor();

  await page.keyboard.press("u");

  await untilRun(page, "C");
  await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
});

browserTest("an undo during a start over waits for it, and takes it back", "site", async ({ page }) => {
  await openPlayground(page);

  await page.evaluate(async () => {
    const started = flotilla.startOver({ size: 5 });
    await new Promise((resume) => setTimeout(resume));
    dispatchEvent(new KeyboardEvent("keydown", { key: "u" }));
    await started;
  });

  await page.waitForFunction(() => flotilla.members().length === 3 && flotilla.leader() !== null);
  await assertShown(
    async () => page.workers().filter((worker) => /member_worker/.test(worker.url())).length,
    3,
  );
});

browserTest("a chain of branches keeps six runs, and all of its past", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("f");
  await untilRun(page, "B");
  await page.evaluate(() => flotilla.put("k", "v").then(() => flotilla.crash("infra1")));

  for (const letter of "CDEFGHIJKL") {
    await page.keyboard.press("f");
    await untilRun(page, letter);
  }

  await expect(page.locator("[data-lane]")).toHaveCount(6);
  const { width } = (await page.locator(".track").first().boundingBox())!;
  assert(width >= 280, `the timeline is ${width} px wide`);
  await page.keyboard.press("u");
  await untilRun(page, "M");
  await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
});

browserTest(
  "a member that was added and not started is named, and hinders no isolation",
  "blank",
  async (test) => {
    const { page, url } = test;
    await openRun(page, url);
    await page.evaluate(() => flotilla.speed(20));
    await page.waitForFunction(() => flotilla.run().nowMs > 6_000);
    await page.keyboard.press("k");
    await page.locator(".pane.terminal .wait").waitFor({ state: "detached" });
    await page.keyboard.type("etcdctl member add infra4 --learner --peer-urls=http://127.0.0.1:42380\n");
    await page.waitForFunction(() => flotilla.members().length === 4);

    await assert.rejects(
      page.evaluate(() => flotilla.cut("infra1", "infra4")),
      /infra4 was added but has not started/,
    );
    for (const [key, cutCount] of [["1", 0], ["i", 4], ["i", 0]] as const) {
      await page.locator("body").dispatchEvent("keydown", { key, code: key === "1" ? "Digit1" : "KeyI" });
      await assertShown(() => page.evaluate(() => flotilla.cuts().length), cutCount);
    }
  },
);

browserTest("the list of invariants has those that this run checks", "site", async ({ page }) => {
  const listed = () => page.locator("[data-invariants] + ul li").allInnerTexts();
  await openPlayground(page);

  await page.getByRole("button", { name: "6 invariants hold" }).click();
  await assertShown(async () => (await listed()).length, 6);
  await page.evaluate(() => location.hash = "#/run?g=oneVotePerTerm");

  await assertShown(async () => (await listed()).map((text) => text.slice(2)), ["One leader per term"]);
});
