/// <reference lib="dom" />
// A lesson leaves the reader's own cluster unchanged.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { answer, showAllControls, waitForPhase } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

pageTest(
  "other rules chosen above the stage create another cluster for the lesson, and the reader's own is kept unchanged",
  "site",
  async ({ page }) => {
    await page.locator("[data-role=leader]").first().waitFor();
    await page.evaluate(() => flotilla.put("own", "1"));
    await page.evaluate((hash) => (location.hash = hash), lessonHash(lessonCalled("prevote"), "trial"));
    await page.locator("[data-step=trial]").waitFor();
    await showAllControls(page);
    await answer(page, lessonCalled("prevote").steps[1]!);
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.startOver({ rules: "textbook" }));

    await page.getByRole("combobox", { name: "Rules" }).selectOption("etcd");
    const question = page.getByRole("alertdialog").filter({ hasText: "Your own cluster is kept" });
    await question.getByRole("button", { name: "Start over" }).click();
    await page.locator("[data-role=leader]").first().waitFor();
    await waitForPhase(page, "running");
    await page.evaluate(async () => {
      const [first, ...others] = flotilla.members().map(({ name }) => name).filter((name) =>
        name !== flotilla.leader()
      );
      for (const other of [...others, flotilla.leader()!]) await flotilla.cut(first!, other);
    });
    await page.locator("[data-role=pre-candidate]").waitFor();
    await page.evaluate(() => flotilla.heal());
    await waitForPhase(page, "revealed");

    await page.locator("[data-lane=A]").click();
    await page.evaluate(() => flotilla.resumeClock());
    assert.equal((await page.evaluate(() => flotilla.get("own")))?.value, "1");
  },
);
