/// <reference lib="dom" />
// What a reader has done stays done, through Back and reloads, until the reader starts over.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { closingExam } from "#core/teaching/lessons/exam/closing_exam.ts";
import { rightAnswer } from "#web/pages/lessons/exam/exam.svelte.ts";
import { yourTurnEn } from "#web/pages/lessons/your_turn/en.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pageTest } from "../../support/in_process.ts";
import { reloadWhenStored } from "../../support/reload.ts";
import { expect } from "../../support/shown.ts";
import { waitForPhase } from "../page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;

async function playStep(page: Page): Promise<void> {
  await waitForPhase(page, "asking");
  const step = await page.locator("[data-lesson]").getAttribute("data-step");
  await page.locator("button[data-option=A], button[data-option=link]").click();
  const next = page.locator("[data-act=next]");
  // N presses the step's buttons.
  while (await next.count() === 0) await page.keyboard.press("n");
  await next.click();
  await page.locator(`[data-step="${step}"]`).waitFor({ state: "detached" });
}

pageTest("Back after a reload finds each step answered, and lowers nothing", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/learn`);
  await page.locator("[data-lesson-row] a").first().click();
  for (let count = 0; count < 3; count++) await playStep(page);
  const fourth = page.url();

  await reloadWhenStored(page, PROGRESS);
  await waitForPhase(page, "asking");
  for (let count = 0; count < 3; count++) {
    await page.goBack();
    await expect(page.locator("[data-verdict] .mine")).toHaveAttribute(
      "data-option",
      count < 2 ? "A" : "link",
    );
  }
  await page.goBack();

  await page.getByText("3 of 4 steps").waitFor();
  await page.locator("[data-lesson-row] a").first().click();
  await page.waitForURL((now) => now.href === fourth);
});

pageTest(
  "a finished lesson stays finished when one of its steps is opened again",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/meet-the-crew/write`);
    await playStep(page);
    await page.goto(`${url}#/learn`);
    const row = page.locator("[data-lesson-row]").first();
    await expect(row).toHaveAttribute("data-state", "done");

    await page.goto(`${url}#/learn/meet-the-crew/write`);
    await waitForPhase(page, "revealed");
    await reloadWhenStored(page, PROGRESS);
    await page.goto(`${url}#/learn`);

    await expect(row).toHaveAttribute("data-state", "done");
  },
);

pageTest("only played steps are ticked, and starting over asks again", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/learn/meet-the-crew/write`);
  await playStep(page);

  await expect(page.locator("[data-takeaways] li").filter({ hasText: "✓" })).toHaveCount(1);
  await expect(page.getByRole("link", { name: /^Not played yet/ })).toHaveCount(3);

  await page.locator(".links a").last().click();
  await waitForPhase(page, "asking");
  await reloadWhenStored(page, PROGRESS);
  await page.goto(`${url}#/learn/meet-the-crew/write`);
  await page.waitForSelector("[data-step=write][data-phase=asking]");
});

pageTest(
  "a reload keeps the moves of an unfinished goal, and an undo of one",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/tolerance/stairs`);
    for (let count = 0; count < 2; count++) await page.locator("[data-move=crash]").first().click();
    await page.getByRole("button", { name: /^(Continue|Now try|Next)/ }).click();
    await page.locator("[data-move=crash]").first().click();
    await page.locator("[data-act=undo]").click();

    await reloadWhenStored(page, PROGRESS);

    await expect(page.locator("[data-move=crash]")).toHaveCount(4);
  },
);

pageTest(
  "lesson 7 runs the design that solved the brief, to its end",
  STILL,
  async ({ page, url }) => {
    const press = (name: string | RegExp) => page.getByRole("button", { name }).click();
    await page.goto(`${url}#/learn/tolerance/your-turn?seed=10002`);
    for (const site of "ABC") await press(new RegExp(`^Add .* ${site}$`));
    await press(yourTurnEn.breakIt);
    await page.getByRole("link", { name: yourTurnEn.run }).click();
    for (const name of ["Stop site A", "Write x=2", "Bring site A back", "Finish"]) await press(name);
    await page.getByText("--sites 1+1+1").waitFor();

    await page.goto(`${url}#/learn/tolerance/your-turn?seed=10002`);
    await page.locator("[data-act=reset]").or(page.getByRole("button", { name: /^Remove .* C$/ })).first()
      .click();
    await press(/^Add .* A$/);
    await press(yourTurnEn.breakIt);
    await page.locator("[data-judgement]").waitFor();
    await reloadWhenStored(page, PROGRESS);
    await page.goto(`${url}#/learn/your-cluster/done`);

    await page.getByText("Run your design as real processes").waitFor();
    await page.getByText("--sites 1+1+1").waitFor();
    assert.match(
      (await page.locator(".onward a").last().getAttribute("href"))!,
      /setup\/machines\?sites=1\+1\+1/,
    );
  },
);

pageTest(
  "without a design, lesson 7 and its files are for an example",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/your-cluster`);
    await page.getByRole("heading", { name: "Run an example design: 2+2+1" }).waitFor();
    await page.locator("[data-act=skip]").click();
    await page.getByText("Run the example design as real processes").waitFor();

    await page.locator(".onward a").last().click();

    await page.getByText("tolerates 2 failures").first().waitFor();
  },
);

pageTest("a wait does not play by itself while Why? is open", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/election/crash`);
  await page.locator("button[data-option]").first().click();
  await page.getByRole("button", { name: "Why?" }).first().click();

  await page.waitForTimeout(20_000);

  await expect(page.locator("[data-why]")).toHaveCount(1);
  await waitForPhase(page, "running");
  await page.getByRole("button", { name: "Hide" }).click();
  await waitForPhase(page, "revealed");
});

pageTest("progress of format 1 keeps its place, and grows from there", STILL, async ({ page, url }) => {
  await page.goto(`${url}#/learn`);
  await page.getByText("0 of 8").waitFor();
  await page.evaluate(async ({ database, table }) => {
    const request = indexedDB.open(database);
    await new Promise((resolve) => request.onsuccess = resolve);
    // As release 0.11.0 stored it.
    const progress = {
      slug: "01-meet-the-crew",
      step: 3,
      stepId: "write",
      revealed: false,
      said: {},
      decidedAt: {},
    };
    request.result.transaction(table, "readwrite").objectStore(table).put(
      { progress, done: false },
      progress.slug,
    );
  }, PROGRESS);
  await reloadWhenStored(page, PROGRESS);
  await page.getByText("3 of 4 steps").waitFor();

  await page.goto(`${url}#/learn/meet-the-crew/crash`);
  await waitForPhase(page, "asking");
  await page.goto(`${url}#/learn/meet-the-crew`);
  await page.waitForSelector("[data-step=write]");
  await playStep(page);

  await expect(page.locator("[data-takeaways] li").filter({ hasText: "✓" })).toHaveCount(4);
});

pageTest(
  "the exam takes over a tab's older answers, resumes, and keeps the best result",
  STILL,
  async ({ page, url }) => {
    const rights = closingExam(1).map(rightAnswer);
    await page.goto(`${url}#/learn`);
    await page.evaluate(
      (answers) => sessionStorage.setItem("flotilla.exam.1", answers),
      JSON.stringify(rights.slice(0, -1)),
    );
    await page.goto(`${url}#/learn/exam?seed=1`);
    await page.getByText("Question 19 of 19").waitFor();
    await page.goto(`${url}#/learn`);
    await reloadWhenStored(page, PROGRESS);
    await page.locator("[data-exam-row] a").click();
    await page.locator(`[data-answer="${rights.at(-1)}"]`).click();

    await page.getByRole("button", { name: "Take this exam again" }).click();
    for (const _ of rights) await page.locator("[data-answer]").first().click();
    await page.goto(`${url}#/learn`);

    await page.locator("[data-exam-row]").getByText("19 of 19").waitFor();
  },
);
