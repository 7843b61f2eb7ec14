/// <reference lib="dom" />
// The lessons in a real Chromium: the focus and the pointer.

import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { answer, waitForPhase } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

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
