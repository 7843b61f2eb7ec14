/// <reference lib="dom" />
// Another run is shown on the stage: a lesson, a link, a branch, a cluster that was started over. All state,
// waits and actions of the page belong to the run in which they began.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { showAllControls } from "../lessons/page_steps.ts";
import { expect } from "../support/shown.ts";
import { openPlayground, openRun, steadyLeader, waitForAllMembers } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

/** Three members after their first hundred milliseconds, before any action. */
const LINK = "#/run?s=7c1f&n=3&p=teach&r=etcd&at=100";

browserTest(
  "a run's events do not leak into the next run in the same lane",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await undoCrash(page);
    for (let count = 0; count < 20; count++) await page.evaluate(() => flotilla.put("x", "long"));
    await page.evaluate((name) => flotilla.crash(name), "infra1");
    await page.locator(".track .cross").first().waitFor();

    await page.evaluate(() => flotilla.startOver());
    await page.waitForFunction(() => flotilla.run().kind === "live" && flotilla.leader() !== null);
    await expect(page.locator(".track .cross")).toHaveCount(0);

    await undoCrash(page);
    await page.evaluate(() => flotilla.put("x", "short"));
    await page.locator("[data-invariants=held]").waitFor();
    assert.equal(await page.locator("[data-violation]").count(), 0);
  },
);

browserTest(
  "undo applies to the run on the stage: two presses undo two actions, and a lesson has none of the playground's",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.crash("infra1"));
    await page.keyboard.press("u");
    await page.keyboard.press("u");
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await page.evaluate(() => flotilla.crash("infra2"));
    await page.keyboard.press("u");
    await page.locator("[data-lane=C][aria-pressed=true]").waitFor();
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
    await expect(page.locator("[data-lane]")).toHaveCount(3);

    await page.evaluate(() => flotilla.crash("infra3"));
    await page.locator("[data-tool=undo][aria-disabled=false]").waitFor();
    await page.getByRole("button", { name: /^Compare with/ }).click();
    await page.locator("[data-twin]").waitFor();
    await page.evaluate(() => (location.hash = "#/learn/1"));
    await showAllControls(page);
    await page.waitForFunction(() => flotilla.run().letter === "D");
    await expect(page.locator("[data-twin]"), "the lesson has the stage for itself").toHaveCount(0);
    await expect(page.locator("[data-tool=undo]")).toHaveAttribute("aria-disabled", "true");
  },
);

browserTest("an action during a slow undo applies to the undo's branch", "site", async ({ page }) => {
  const { promise: acted, resolve } = Promise.withResolvers<void>();
  await page.route(/run_modules/, (route) => acted.then(() => route.continue()));
  await openPlayground(page);
  await page.evaluate(() => flotilla.crash("infra1"));
  await page.locator("[data-role=stopped]").waitFor();

  await page.keyboard.press("u");
  await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
  await page.evaluate(() => void flotilla.cut("infra2", "infra3"));
  resolve();

  await page.waitForFunction(() => flotilla.cuts().length === 2);
  assert.equal(await page.evaluate(() => flotilla.run().letter), "B");
});

browserTest(
  "while the clock is paused, undo takes back one action, and those before it stay",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    const stopped = (count: number) =>
      page.waitForFunction(
        (count) => flotilla.members().filter(({ role }) => role === "stopped").length === count,
        count,
      );
    await page.evaluate(async () => {
      flotilla.pauseClock();
      await flotilla.crash("infra1");
      await flotilla.restart("infra1");
      await flotilla.crash("infra2");
      await flotilla.crash("infra3");
    });
    await stopped(2);

    await page.keyboard.press("u");
    await stopped(1);
    assert.equal(await page.evaluate(() => flotilla.members()[1]?.role), "stopped");
    await page.keyboard.press("u");
    await stopped(0);
  },
);

browserTest(
  "another size and other rules are chosen together, and an added member counts",
  "blank",
  async ({ page, url }) => {
    await openRun(page, url);
    await page.evaluate(() => flotilla.addMember());
    await page.waitForFunction(() => flotilla.members().length === 4);
    const question = page.getByRole("alertdialog");

    await page.getByRole("button", { name: "Fewer members" }).click();
    await question.filter({ hasText: "new one of 3?" }).waitFor();
    await page.getByRole("combobox", { name: "Rules" }).selectOption("textbook teaching");

    await question.filter({ hasText: "new one of 3?" }).waitFor();
    await page.getByRole("button", { name: "More members" }).click();
    await question.filter({ hasText: "(textbook Raft)?" }).waitFor();
  },
);

browserTest(
  "the keys panel shows the keys of the run on the stage, and its client waits for no other run",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => flotilla.put("mine", "1"));
    await page.keyboard.press("1");
    await page.getByRole("tab", { name: "Keys" }).click();
    await page.getByRole("button", { name: "mine", exact: true }).waitFor();
    // A single running member commits nothing, and time passes so slowly that no client gives up.
    const leader = await steadyLeader(page);
    await page.evaluate(async (leader) => {
      flotilla.speed(1 / 1000);
      for (const { name } of flotilla.members()) if (name !== leader) await flotilla.cut(leader, name);
      flotilla.put("mine", "2", leader).catch(() => {});
    }, leader);
    await page.locator("[data-answer=waiting]").waitFor();

    await page.evaluate((link) => (location.hash = link), LINK);
    await page.waitForFunction(() => flotilla.run().kind === "run");

    await page.locator("[data-answer=idle]").waitFor();
    await expect(page.locator("[data-verb=put]")).toBeEnabled();
    await page.getByRole("button", { name: "mine", exact: true }).waitFor({ state: "detached" });
  },
);

browserTest("reading the keys does not change a recorded run", "site", async ({ page }) => {
  await openPlayground(page);
  await page.evaluate(() => (location.hash = "#/moments/clean-cut-of-four"));
  await page.waitForFunction(() => flotilla.members().length === 4);
  await page.keyboard.press("1");
  await page.getByRole("tab", { name: "Keys" }).click();
  await page.getByText("Keys appear when the recording ends").waitFor();
  assert.ok(await page.evaluate(() => flotilla.cuts().length) > 0);

  await page.evaluate(() => flotilla.speed(1));
  await page.evaluate(() => flotilla.resumeClock());

  // The recording ends when the partition is removed.
  await page.waitForFunction(() => flotilla.cuts().length === 0);
  await page.getByText("Keys appear when the recording ends").waitFor({ state: "detached" });
});

browserTest("the load ends with its cluster, and starts again with the next", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.locator("[data-load=false]").click();
  await answered(page);

  await page.evaluate(() => flotilla.startOver());
  await page.locator("[data-load=false]").waitFor();
  await page.waitForFunction(() => flotilla.leader() !== null);
  await page.evaluate(() => flotilla.speed(1));
  await page.locator("[data-load=false]").click();
  await answered(page);

  // A recorded run continues as it was recorded.
  await page.evaluate((link) => (location.hash = link), LINK);
  await page.waitForFunction(() => flotilla.run().kind === "run");
  await page.locator("[data-load=false]").waitFor();
});

browserTest(
  "a returning visitor who opens a link sees the captions of that run, not the report about the visitor's own disks",
  "site",
  async ({ page, url }) => {
    await openPlayground(page);
    await page.reload();
    await page.locator(".report h2").waitFor();

    await page.goto(`${url}${LINK}`);

    await page.waitForFunction(() => flotilla.run().kind === "run");
    await page.locator(".words .caption").waitFor();
    await page.locator(".stage .key svg").first().waitFor();
  },
);

browserTest(
  "on a page without a stage, no key and no listed action reaches the cluster in the background",
  "site",
  async ({ page }) => {
    await openPlayground(page);
    await page.evaluate(() => (location.hash = "#/learn/linearizable"));
    await page.locator("[data-table=board]").waitFor();

    await page.keyboard.press("x");
    await page.keyboard.press("Control+k");
    await page.locator(".palette input").fill("crash infra1");
    await page.locator(".palette [aria-selected=true], .palette .none").first().waitFor();
    await expect(page.locator("[data-found=verb]")).toHaveCount(0);
    await page.keyboard.press("Escape");
    assert.deepEqual(
      await page.evaluate(() => flotilla.members().filter(({ role }) => role === "stopped")),
      [],
    );

    // The actions are available again beside a lesson's own cluster, and after it.
    await page.evaluate(() => (location.hash = "#/learn/1"));
    await showAllControls(page);
    await page.locator("[data-lane=B]").waitFor();
    await page.keyboard.press("x");
    await page.locator("[data-role=stopped]").waitFor();
    await page.evaluate(() => (location.hash = "#/"));
    await page.locator("[data-lesson]").waitFor({ state: "detached" });
    await page.keyboard.press("u");
    await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
  },
);

browserTest(
  "a second tab gets a simulated cluster that works, and says why",
  "site",
  async ({ page, context, url }) => {
    await openPlayground(page);
    // The cluster lives in the first tab.
    const other = await context.newPage();
    await other.goto(url);
    await other.getByRole("alert").filter({ hasText: "another tab is running your saved cluster" }).waitFor();
    await other.evaluate(() => flotilla.speed(1));
    await other.locator("[data-role=leader]").first().waitFor();

    await other.evaluate(() => flotilla.put("tab", "second"));

    assert.equal(await other.evaluate(async () => (await flotilla.get("tab"))?.value), "second");
    assert.equal(await page.evaluate(() => flotilla.get("tab")), null);
  },
);

/** Crashes the leader and undoes it: the result is a branch of three running members. */
async function undoCrash(page: Page): Promise<void> {
  await waitForAllMembers(page);
  await page.evaluate((name) => flotilla.crash(name), await steadyLeader(page));
  await page.keyboard.press("u");
  await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
  await page.evaluate(() => flotilla.speed(1));
  await page.waitForFunction(() => flotilla.leader() !== null);
}

/** Waits until the started load gets answers. */
async function answered(page: Page): Promise<void> {
  await page.waitForFunction(() =>
    Number(document.querySelector<HTMLElement>("[data-answered]")?.dataset["answered"]) > 3
  );
}
