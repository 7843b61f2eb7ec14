/// <reference lib="dom" />
// The closing exam in the page.

import assert from "node:assert/strict";
import { closingExam } from "#core/teaching/lessons/exam/closing_exam.ts";
import { examEn } from "#web/pages/lessons/exam/en.ts";
import { pageTest } from "../../support/in_process.ts";
import { turnOnAllControls } from "../../support/watch_steps.ts";

const SEED = 1;

pageTest(
  "the exam lists lessons to review, replays a wrong answer, and saves its result",
  "blank",
  async ({ page, url }) => {
    const items = closingExam(SEED);
    const chosenAnswer = (item: (typeof items)[number]) => item.kind === "sizing" ? item.options[0] : "no";
    const rights = items.map((item) =>
      (item.kind !== "picture" ? item.answer : item.verdict.kind === "possible" ? "yes" : "no") ===
      chosenAnswer(item)
    );
    await page.goto(`${url}#/learn/exam?seed=${SEED}`);
    await page.waitForSelector("[data-exam=asking]");

    for (const [at, item] of items.entries()) {
      if (at === 2) {
        await page.reload();
        await page.getByText(examEn.questionOf(3, items.length)).waitFor();
      }
      await page.locator(`[data-answer="${chosenAnswer(item)}"]`).click();
    }

    await page.getByRole("heading", { name: examEn.result(rights.filter(Boolean).length, 19) }).waitFor();
    const marks = await page.locator("[data-right]").evaluateAll((all) =>
      all.map((one) => (one as HTMLElement).dataset.right === "true")
    );
    assert.deepEqual(marks, rights);
    await page.getByRole("link", { name: /Lesson \d+/ }).first().waitFor();

    const lost = items.findIndex((item) =>
      item.kind === "future" && item.question.kind === "lost" && item.answer === "yes"
    );
    await page.locator(`[data-show="${lost}"]`).click();
    await page.locator(".answer li[aria-current=step]").first().waitFor();
    await turnOnAllControls(page);
    await page.locator("[data-lane]").first().waitFor();
    const laneCount = () => page.locator("[data-lane]").count();
    const before = await laneCount();
    await page.getByRole("link", { name: examEn.toExam }).click();
    await page.waitForSelector("[data-exam=done]");
    await page.locator(`[data-show="${lost}"]`).click();
    await page.locator(".answer li[aria-current=step]").first().waitFor();
    await page.waitForFunction((count) => document.querySelectorAll("[data-lane]").length === count, before);
    await page.getByRole("link", { name: examEn.toExam }).click();
    await page.waitForSelector("[data-exam=done]");

    // The "Can this happen?" page names the violated rule, and links back.
    const excluded = items.findIndex((item) => item.kind === "picture" && item.verdict.kind === "impossible");
    await page.locator(`[data-show="${excluded}"]`).click();
    await page.getByRole("link", { name: examEn.toExam }).click();
    await page.waitForSelector("[data-exam=done]");

    // A joint consensus question opens its own cluster, which shows both configurations.
    const joint = items.findIndex((item) => item.kind === "case" && item.asked.topic === "joint");
    await page.locator(`[data-show="${joint}"]`).click();
    await page.locator("[data-voter-lists]").getByText(/old.*new/).first().waitFor();
    await page.getByRole("link", { name: examEn.toExam }).click();
    await page.waitForSelector("[data-exam=done]");

    await page.locator("[data-act=another]").click();
    await page.waitForSelector("[data-exam=asking]");
    assert.notEqual(new URL(page.url()).hash, `#/learn/exam?seed=${SEED}`);
    await page.evaluate(() => (location.hash = "#/learn"));
    await page.locator("[data-exam-row]").getByText(/of 19 right/).waitFor();
  },
);
