/// <reference lib="dom" />
// Questions about the future, asked on the stage of the playground.

import assert from "node:assert/strict";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";

declare const flotilla: FlotillaConsole;

browserTest(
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

browserTest(
  "a question about the past returns to its time after playback, and closes on seeking",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/moments/figure-8`);
    await page.locator('[data-column="13"]').waitFor();
    const atMs = await page.evaluate(async () => {
      const atMs = flotilla.run().nowMs - 5;
      await flotilla.lookAt(atMs);
      return atMs;
    });
    await page.locator('[data-column="13"]').click();
    await page.keyboard.press("q");
    await page.getByRole("button", { name: "Show it" }).click();
    await page.getByRole("button", { name: "Back to my run" }).click();
    await page.getByRole("button", { name: "Show it" }).waitFor();
    assert.equal(await page.evaluate(() => flotilla.run().nowMs), atMs);

    await page.evaluate((ms) => flotilla.lookAt(ms), atMs - 200);

    await page.locator(".answer").waitFor({ state: "detached" });
  },
);

browserTest(
  "resizing while an answer plays in a lesson restarts the lesson's cluster, not the user's",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/1`);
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

browserTest(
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

browserTest(
  "in an embedded page the answer stands beside the ring, and its future plays",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 640, height: 400 });
    await page.goto(`${url}?embed=1&play=1#/run?n=3`);
    await page.locator("[data-role=leader]").first().waitFor();
    const follower = await page.locator("[data-role=follower]").first().getAttribute("data-member");
    await page.locator(`[data-member=${follower}]`).click({ button: "right" });

    await page.locator("[data-ask=lead]").click();

    await page.locator(".answer .verdict", { hasText: "Yes." }).waitFor();
    const places = await page.evaluate(() =>
      [".answer", "[data-role=leader]"].map((part) => document.querySelector(part)!.getBoundingClientRect())
        .map(({ left, right }) => ({ left, right }))
    );
    assert.ok(places[0]!.right <= places[1]!.left, "the answer covers the leader");
    await page.getByRole("button", { name: "Show it" }).click();
    await page.getByRole("button", { name: "Back to my run" }).waitFor();
  },
);

// The members learn of a slower clock later than the page, so for a while they act in the page's future.
browserTest(
  "a question about the present knows an entry that was written just after the clock slowed down",
  "site",
  async ({ page }) => {
    await page.waitForFunction(() => flotilla.leader() !== null);
    await page.evaluate(() => flotilla.speed(1));
    await page.waitForFunction(() => flotilla.members().every(({ joined }) => joined === 3));
    await page.evaluate(() => flotilla.put("x", "1"));
    await page.waitForFunction(() => flotilla.members().every(({ revision }) => revision === 2));

    const because = await page.evaluate(async () => {
      const leader = flotilla.leader()!;
      const lastIndex = () => flotilla.members().find(({ name }) => name === leader)!.lastIndex;
      // As on a busy machine, the workers get the news 50 ms late.
      const { postMessage } = Worker.prototype;
      const held: (() => void)[] = [];
      Worker.prototype.postMessage = function (this: Worker, ...values) {
        held.push(() => Reflect.apply(postMessage, this, values));
      };
      flotilla.speed(1 / 1000);
      await new Promise((resolve) => setTimeout(resolve, 50));
      Worker.prototype.postMessage = postMessage;
      for (const send of held) send();
      const index = lastIndex() + 1;
      flotilla.put("y", "2", leader).catch(() => {});
      while (lastIndex() < index) await new Promise((resolve) => setTimeout(resolve));
      return (await flotilla.ask({ lost: index })).because;
    });

    assert.doesNotMatch(because, /It is lost/);
  },
);
