/// <reference lib="dom" />
// Questions about the future, asked on the stage of the playground.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "resizing while an answer plays in a lesson restarts the lesson's cluster, not the user's",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/meet-the-crew/crash`);
    await page.waitForFunction(() => flotilla.run().kind === "run" && flotilla.leader() !== null);
    await page.evaluate(() => flotilla.pauseClock());
    await page.locator("[data-role=follower]").first().click({ button: "right" });
    await page.locator("[data-ask=lead]").click();
    await page.getByRole("button", { name: "Show it" }).click();
    await page.getByRole("button", { name: "Back to my run" }).waitFor();

    await page.evaluate(() => flotilla.startOver({ size: 5 }));

    await page.waitForFunction(() => flotilla.members().length === 5);
    assert.equal(await page.evaluate(() => flotilla.run().kind), "run");
  },
);

pageTest(
  "answers questions about a live cluster from the console and a member's menu",
  "site",
  async ({ page }) => {
    await page.waitForFunction(() => flotilla.members().every(({ joined }) => joined === 3));
    const answers = await page.evaluate(async () => [
      await flotilla.ask({ lost: 3 }),
      await flotilla.ask({ stop: "infra3" }),
      await flotilla.ask({ lead: "infra9" }).catch((error: Error) => error.message),
    ]);
    assert.deepEqual(answers.map((answer) => typeof answer === "string" ? answer : answer.answer), [
      "no",
      "yes",
      "there is no member infra9",
    ]);

    await page.locator("[data-member=infra2]").click({ button: "right" });
    await page.locator("[data-ask=stop]").click();

    await page.locator(".answer .verdict", { hasText: "Yes." }).waitFor();
  },
);

pageTest(
  "plays an answer as a branch without changing the run",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/moments/figure-8`);
    await page.locator('[data-column="13"]').click();
    await page.keyboard.press("q");
    await page.locator(".answer .verdict", { hasText: "Yes." }).waitFor();
    const before = await page.evaluate(() => flotilla.run());

    await page.getByRole("button", { name: "Show it" }).click();
    await page.evaluate(() => flotilla.speed(20));
    await page.locator(".answer li:last-child[aria-current=step]").waitFor();
    assert.notEqual(await page.evaluate(() => flotilla.run().letter), before.letter);
    await page.getByRole("button", { name: "Back to my run" }).click();

    assert.deepEqual(await page.evaluate(() => flotilla.run()), before);
  },
);
