/// <reference lib="dom" />
// The boards of lessons, the sheet, and the questions with a free answer.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import { reviseEn } from "#web/pages/lessons/revise/en.ts";
import { browserTest } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { answer, waitForPhase } from "./page_steps.ts";
import { expect } from "../support/shown.ts";

const { lessons } = readCourse();

browserTest(
  "points are placed with keys and with the mouse, and a wrong claim is refused",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonNamed(lessons, "linearizable")!;
    await page.goto(`${url}#/learn/linearizable`);
    await answer(page, lesson.steps[0]!);
    await page.getByRole("button", { name: "No valid order" }).click();
    await page.getByText("There is a valid order.").waitFor();
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.getByRole("slider", { name: "C writes x=2" }).press("ArrowRight");
    await waitForPhase(page, "revealed");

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
  "a free answer and its ticks are kept, and a missed point leads to its run",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/explain/joint`);
    await page.getByRole("textbox").fill("<b>both</b> lists");
    await page.locator("[data-act=points]").click();
    await page.getByRole("checkbox").first().check();
    await expect(page.getByRole("link", { name: reviseEn.explain.see })).toHaveCount(2);
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.goto(`${url}#/learn/exam`);
    await page.locator("[data-topic=joint]").getByRole("link", { name: reviseEn.explain.had(1) }).click();

    await expect(page.getByRole("textbox")).toHaveValue("<b>both</b> lists");
  },
);
