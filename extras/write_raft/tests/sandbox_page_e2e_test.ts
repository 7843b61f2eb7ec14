/// <reference lib="dom" />
// A student's code in a browser: checked in workers under the site's Content-Security-Policy, played in the
// page.

import assert from "node:assert/strict";
import { browserTest } from "#tests/support/browser.ts";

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
