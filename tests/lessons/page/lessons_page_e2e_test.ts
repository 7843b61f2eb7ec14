/// <reference lib="dom" />
// The lessons in a real Chromium: the focus, the pointer, and a slow download.

import assert from "node:assert/strict";
import { closingExam } from "#core/teaching/lessons/exam/closing_exam.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { answer, waitForPhase } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

const SEED = 1;

browserTest("a key right after a guess reaches the stage", "blank", async ({ page, url }) => {
  await page.goto(`${url}${lessonHash(lessonCalled("meet-the-crew"), "write")}`);
  await page.locator("[data-prediction] button").first().focus();
  // It comes before the next frame, in which the browser takes the focus from the disabled answer.
  await page.locator("[data-lesson]").evaluate((lesson) => {
    const x = new KeyboardEvent("keydown", { key: "x", bubbles: true });
    const observer = new MutationObserver(() => document.activeElement!.dispatchEvent(x));
    observer.observe(lesson, { attributeFilter: ["data-phase"] });
  });

  await page.keyboard.press("Enter");

  await page.waitForFunction(() => flotilla.members().some(({ role }) => role === "stopped"));
});

browserTest(
  "a point is placed with the mouse",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonNamed(lessons, "linearizable")!;
    await page.goto(`${url}#/learn/linearizable/unanswered`);
    await answer(page, lesson.steps[2]!);
    const [moved, one, other] = await Promise.all(
      [0, 2, 3].map((at) => page.locator(`[data-point="${at}"]`).boundingBox()),
    );
    await page.mouse.move(moved!.x + 22, moved!.y + 22);
    await page.mouse.down();
    await page.mouse.move((one!.x + other!.x) / 2 + 22, moved!.y + 22);
    await page.mouse.up();
    await waitForPhase(page, "revealed");
  },
);

browserTest(
  "a slowly loading explanation does not navigate after the visitor has left",
  "blank",
  async ({ page, url }) => {
    const items = closingExam(SEED);
    const { promise: left, resolve } = Promise.withResolvers<void>();
    const script = /show_explanation-.*\.js$/;
    await page.route(script, (route) => left.then(() => route.continue()));
    await page.goto(`${url}#/learn/exam?seed=${SEED}`);
    for (const item of items) {
      await page.locator(`[data-answer="${item.kind === "sizing" ? item.options[0] : "no"}"]`).click();
    }
    const excluded = items.findIndex((item) => item.kind === "picture" && item.verdict.kind === "impossible");
    const [request] = await Promise.all([
      page.waitForRequest(script),
      page.locator(`[data-show="${excluded}"]`).click(),
    ]);
    await page.evaluate(() => location.hash = "#/logs");
    await page.locator("[data-exam]").waitFor({ state: "detached" });

    resolve();
    // The page's own import began earlier, so it goes on first.
    await page.evaluate(`import("${request.url()}").then(() => new Promise((done) => setTimeout(done)))`);

    assert.equal(await page.evaluate(() => location.hash), "#/logs");
  },
);
