/// <reference lib="dom" />
// A student's code in a browser: checked in workers under the site's Content-Security-Policy, played in the
// page.

import assert from "node:assert/strict";
import { browserTest } from "#tests/support/browser.ts";
import { expect } from "#tests/support/shown.ts";

declare const codeHarness: typeof import("./harness.ts").codeHarness;

browserTest(
  "a student's code is checked in workers, and its failing run plays in the page",
  "harness",
  async ({ page }) => {
    const code = { kind: "rule", decision: "vote", functionName: "mayVote" } as const;
    const [twice, endless] = await page.evaluate(async (code) => [
      await codeHarness.checkCode({ ...code, source: "const mayVote = () => true;" }),
      await codeHarness.checkCode({ ...code, source: "function mayVote() { while (true); }" }),
    ], code);
    assert(twice!.kind === "breaks");
    const broken = await page.evaluate(
      ({ run, atMs }) => codeHarness.playCode(run, Math.ceil(atMs) + 1),
      twice as { run: string; atMs: number },
    );

    assert.equal(broken, "oneLeaderPerTerm");
    assert(endless!.kind === "fails");
    assert.equal(endless.reason, "endless");
  },
);

browserTest(
  "a long list of passed tests does not push the top bar out of the window",
  "blank",
  async ({ page, url }) => {
    const solution = new URL("../content/whole/answers/figure-2.js", import.meta.url);
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(`${url}#/write/raft/2`);
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(await Deno.readTextFile(solution));

    await page.keyboard.press("Control+Enter");

    await expect(page.locator("[data-answer=held]")).toBeInViewport({ timeout: 60_000 });
    assert.equal((await page.locator(".top-bar").boundingBox()).y, 0);
  },
);
