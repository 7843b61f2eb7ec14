// The boards of lessons, the sheet, and the questions with a free answer.

import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import { reviseEn } from "#web/pages/lessons/revise/en.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { answer, waitForPhase } from "../page_steps.ts";

const { lessons } = readCourse();

pageTest(
  "points are placed with keys, and a wrong claim is refused",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonNamed(lessons, "linearizable")!;
    await page.goto(`${url}#/learn/linearizable`);
    await answer(page, lesson.steps[0]!);
    await page.getByRole("button", { name: "No valid order" }).click();
    await page.getByText("There is a valid order.").waitFor();

    await page.getByRole("slider", { name: "C writes x=2" }).press("ArrowRight");
    await waitForPhase(page, "revealed");
  },
);

pageTest(
  "a free answer and its ticks are kept, and a missed point leads to its run",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/explain/joint`);
    await page.getByRole("textbox").fill("<b>both</b> lists");
    await page.locator("[data-act=points]").click();
    await page.getByRole("checkbox").first().check();
    await expect(page.getByRole("link", { name: reviseEn.explain.see })).toHaveCount(2);

    await page.goto(`${url}#/learn/exam`);
    await page.locator("[data-topic=joint]").getByRole("link", { name: reviseEn.explain.had(1) }).click();

    await expect(page.getByRole("textbox")).toHaveValue("<b>both</b> lists");
  },
);
