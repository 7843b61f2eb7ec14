/// <reference lib="dom" />
// A shared run with a student's code says so for as long as it is open, and not only while it asks for consent.
// Shared code is shown for as long as its link is the address.

import { runQuery } from "#workers/share/run_link.ts";
import { codeQuery } from "../web/code_link.ts";
import { pageTest } from "#tests/support/in_process.ts";
import { expect } from "#tests/support/shown.ts";

pageTest(
  "a run that is allowed to play names the student's function",
  "blank",
  async ({ page, url, complaints }) => {
    const source = "function mayVote() { return true; }";
    const learner = { kind: "rule", decision: "vote", functionName: "mayVote", source } as const;
    const plan = { size: 3, profile: "teaching", rules: "textbook", seed: 1, learner } as const;
    await page.goto(
      `${url}#/run?${await runQuery({ plan, actions: [], from: null, eventsBefore: 0, at: null })}`,
    );

    await page.getByRole("button", { name: "Play the run" }).click();

    await expect(page.locator("[data-rule-band]")).toHaveText(
      /a student’s code: their function mayVote replaces/,
    );
    // The run opens paused, and the next frame shows that it plays.
    await page.getByRole("button", { name: "Pause the clock" }).waitFor();
    // The test's tab cannot stream WebAssembly, so the sandbox says that it loads it whole.
    complaints.splice(
      0,
      Infinity,
      ...complaints.filter((one) => !/wasm streaming|ArrayBuffer instantiation/.test(one)),
    );
  },
);

pageTest(
  "a friend's code stays at another milestone, and Back takes it away",
  "blank",
  async ({ page, url }) => {
    const editor = page.locator(".cm-content");
    await page.goto(`${url}#/write/raft`);
    await page.getByRole("button", { name: "Start over" }).click();
    await page.goto(`${url}#/write/raft?${await codeQuery("// A friend's")}`);
    await page.locator("[data-origin=link]").waitFor();

    await page.getByRole("link", { name: /^2\./ }).click();
    await page.getByText("stage 2 of 4").waitFor();
    await expect(editor).toHaveText("// A friend's");
    await page.goBack();
    await page.goBack();

    await expect(editor).toHaveText(/function/);
    await expect(page.locator("[data-origin=link]")).toHaveCount(0);
  },
);
