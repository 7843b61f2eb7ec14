/// <reference lib="dom" />
// The page "Write Raft" in Chromium: from the wrong code that an exercise begins with to a right answer, by
// keyboard alone, and code from a link that would hang the page.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";
import { runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { writeEn } from "../web/en.ts";
import { codeQuery } from "../web/code_link.ts";
import { CODE } from "#workers/browser/record_store.ts";
import { reloadWhenStored } from "#tests/support/reload.ts";
import { browserTest } from "#tests/support/browser.ts";
import { openRun, violationsOf } from "#tests/support/watch_steps.ts";
import { layoutFaults } from "#tests/support/text_boxes.ts";
import { assertShown, expect } from "#tests/support/shown.ts";

declare const flotilla: FlotillaConsole;

const RIGHT = `function mayVote(votedFor, candidate) {
  return votedFor === null || votedFor === candidate;
}
`;

browserTest(
  "by keyboard alone, a wrong rule fails, is corrected, and passes, which a second tab learns",
  "blank",
  async ({ page, context, url }) => {
    await page.goto(`${url}#/learn`);
    await tabTo(page, "nav button[aria-expanded]");
    await page.keyboard.press("Enter");
    await tabTo(page, "nav summary");
    await page.keyboard.press("Enter");
    await tabTo(page, 'a[href="#/write"]');
    await page.keyboard.press("Enter");
    await tabTo(page, "[data-exercise] a");
    await page.keyboard.press("Enter");
    await tabTo(page, ".cm-content");

    await page.keyboard.press("Control+Enter");
    await page.locator("[data-answer=breaks][data-promise=oneLeaderPerTerm]").waitFor();
    await expect(page.locator(".code-wrong")).toHaveText(/return true/, { useInnerText: true });
    await page.locator("[data-twin]").waitFor();
    assert.deepEqual(await faultsOf(page), []);
    for (const width of [390, 880]) {
      await page.setViewportSize({ width, height: 844 });
      await page.locator("[data-run-side]").waitFor();
      assert.deepEqual(await faultsOf(page), []);
    }
    await page.setViewportSize({ width: 1280, height: 800 });

    await page.keyboard.press("Control+A");
    await page.keyboard.type("vot");
    await expect(page.locator(".cm-tooltip-autocomplete li[aria-selected]")).toHaveText(/^votedFor/, {
      useInnerText: true,
    });
    const other = await context.newPage();
    await other.goto(page.url());
    await other.locator(".cm-content").waitFor();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(RIGHT);
    await page.keyboard.press("Control+Enter");
    await page.locator("[data-answer=held]").waitFor();
    await other.locator("[data-done='1']").waitFor();
    assert.deepEqual(await faultsOf(page), []);
    await page.keyboard.press("Escape");
    await tabTo(page, "[data-next]");

    // The browser keeps the code and what is done.
    await reloadWhenStored(page, CODE);
    await expect(page.locator(".cm-line").first()).toHaveText(RIGHT.split("\n")[0], { useInnerText: true });
    await expect(page.locator("[data-done]")).toHaveAttribute("data-done", "1");
  },
);

browserTest(
  "code from a link is shown, runs only when asked to, and an endless loop leaves the page usable",
  "blank",
  async ({ page, url }) => {
    const code = "function mayVote() {\n  while (true);\n}\n";
    await page.goto(`${url}#/write/who-gets-my-vote?${await codeQuery(code)}`);
    await page.locator("[data-origin=link]").waitFor();
    await expect(page.locator(".cm-line").nth(1)).toHaveText("  while (true);", { useInnerText: true });
    await assertShown(() => page.locator("[data-act=run-code]").isVisible(), true, "nothing runs yet");

    await page.locator("[data-act=run-code]").click();
    const answer = page.locator("[data-answer=fails][data-reason=endless]");
    await answer.waitFor();
    await expect(answer).toHaveText(/line 2/, { useInnerText: true });
    const note = page.locator(".code-note-stop");
    await expect(note).toHaveText(/[a-z]{3}/, { useInnerText: true });
    await page.getByRole("button", { name: "中", exact: true }).click();
    await note.filter({ hasText: /^[^a-z]+$/ }).waitFor();
    await page.getByRole("button", { name: "EN", exact: true }).click();
    await page.getByRole("button", { name: writeEn.mine }).click();
    await expect(page.locator(".cm-line").nth(1)).toHaveText(/return true/, { useInnerText: true });
  },
);

browserTest(
  "a saved run with code in it is shown first, and plays to its violation when asked to",
  "blank",
  async ({ page, url }) => {
    const plan = {
      size: 3,
      profile: "teaching",
      rules: "textbook",
      seed: 1,
      learner: {
        kind: "rule",
        decision: "quorum",
        functionName: "enough",
        source: "const enough = () => 1;",
      },
    } as const;
    // Both candidates lead the first term, each by its own vote.
    const actions = initialMembers(3).slice(1).map(({ id }) => ({
      atMs: 100,
      action: { kind: "elect", member: id } as const,
    }));
    const text = runFileToText({ plan, actions, from: null, eventsBefore: 0, at: null });
    await openRun(page, url);
    await page.getByRole("button", { name: "Files", exact: true }).click();
    await page.locator("input[type=file]").setInputFiles({
      name: "anna.json",
      mimeType: "application/json",
      buffer: Buffer.from(text),
    });
    await expect(page.locator("[data-run-with-code] pre")).toHaveText(/const enough/, { useInnerText: true });

    await page.locator("[data-act=play-run]").click();

    await playUntil(page, "[data-violation=oneLeaderPerTerm]");
  },
);

browserTest(
  "a whole algorithm passes its first stage, runs a cluster on the stage, and loses nothing by a later failure",
  { viewport: { width: 1280, height: 560 } },
  async ({ page, url }) => {
    const solution = new URL("../content/whole/answers/figure-2.js", import.meta.url);
    await page.goto(`${url}#/write/raft/1`);
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(await Deno.readTextFile(solution));
    await page.keyboard.press("Control+Enter");
    await page.locator("[data-answer=held]").waitFor();
    // The list of passed tests does not push the top bar out of a low window.
    await expect(page.locator("[data-answer=held]")).toBeInViewport();
    assert.equal((await page.locator(".top-bar").boundingBox())!.y, 0);
    await page.locator("[data-test=minority][data-state=held]").waitFor();
    assert.deepEqual(await faultsOf(page), []);

    // A verdict stays with its stage.
    const passed = page.locator("[data-test][data-state=held]"), passedCount = await passed.count();
    await page.locator("[data-next]").click();
    await expect(page).toHaveURL(/raft\/2$/);
    await expect(page.locator("[data-answer]")).toHaveCount(0);

    await page.setViewportSize({ width: 1280, height: 800 });
    await page.locator("[data-own]").click();
    await playUntil(page, "[data-role=leader]");
    await page.locator("[data-act=own-crash]").click();
    await page.locator("[data-role=stopped]").waitFor();
    await playUntil(page, "[data-role=leader]");
    assert.deepEqual(await faultsOf(page), []);

    await page.goto(`${url}#/write/raft/1`);
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText("throw 1;");
    await page.keyboard.press("Control+Enter");
    await page.locator("[data-answer=fails]").waitFor();
    await page.goto(`${url}#/write/raft/2`);
    await expect(passed).toHaveCount(passedCount);
  },
);

browserTest(
  "two tabs share their code, what is replaced can be taken back, and a failed save shows until it has worked",
  "blank",
  async ({ page, url }) => {
    const address = `${url}#/write/who-gets-my-vote`, other = await page.context().newPage();
    for (const tab of [page, other]) await tab.goto(address);
    await other.locator(".cm-content").waitFor();
    await page.locator(".cm-content").click();
    await page.keyboard.press("Control+A");
    // A wrong rule gets its verdict much sooner than a right one.
    await page.keyboard.insertText(RIGHT.replace("votedFor === candidate", "votedFor !== null"));
    await page.locator("[data-act=run-code]").dblclick();
    await page.locator("[data-answer=breaks]").waitFor();
    await other.locator(".cm-content").getByText("votedFor === null").waitFor();

    await other.locator("[data-act=start-over]").click();
    await page.locator(".cm-content").getByText("return true").waitFor();
    await expect(page.locator("[data-answer]"), "the verdict goes with its code").toHaveCount(0);
    for (const friend of ["first", "second"]) {
      await other.goto(`${address}?${await codeQuery(`// ${friend} friend`)}`);
      await other.locator("[data-origin=link]").waitFor();
      await other.locator("[data-act=run-code]").click();
      await other.locator("[data-answer=fails]").waitFor();
    }

    await reloadWhenStored(page, CODE);
    await page.getByRole("button", { name: writeEn.earlier(2) }).click();
    assert.deepEqual(await faultsOf(page), []);
    await page.locator("[data-version=typed]").getByRole("button", { name: writeEn.restore }).click();
    await other.locator(".cm-content").getByText("votedFor === null").waitFor();
    await other.close();

    await page.locator(".cm-content").click();
    const working = await page.evaluateHandle(() => {
      const { put } = IDBObjectStore.prototype;
      IDBObjectStore.prototype.put = () => {
        throw new DOMException("", "QuotaExceededError");
      };
      return put;
    });

    await page.keyboard.type("/* mine */");

    await page.locator("[data-not-kept]").waitFor();
    // In one step, because a write that is still under way would take the button away.
    await working.evaluate((put) => {
      IDBObjectStore.prototype.put = put;
      document.querySelector<HTMLElement>("[data-not-kept] button")!.click();
    });
    await page.locator("[data-not-kept]").waitFor({ state: "detached" });
    await page.reload();
    await page.locator(".cm-content").getByText("/* mine */").waitFor();
  },
);

/** Sets the speed at every poll, because a run that is still opening would begin in slow motion. */
async function playUntil(page: Page, selector: string): Promise<void> {
  await page.waitForFunction((selector) => {
    if (flotilla.members().length > 0) flotilla.speed(1);
    return document.querySelector(selector) !== null;
  }, selector);
}

/** Presses Tab until an element has the focus that the selector names. */
async function tabTo(page: Page, selector: string): Promise<void> {
  await page.locator(selector).first().waitFor();
  for (let presses = 0; presses < 80; presses++) {
    if (await page.evaluate((selector) => document.activeElement?.matches(selector) ?? false, selector)) {
      return;
    }
    await page.keyboard.press("Tab");
  }
  assert.fail(`Tab never comes to ${selector}`);
}

async function faultsOf(page: Page): Promise<readonly string[]> {
  return [...await page.evaluate(layoutFaults), ...await violationsOf(page, "#app")];
}
