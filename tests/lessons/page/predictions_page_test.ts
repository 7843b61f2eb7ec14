/// <reference lib="dom" />
// The index of lessons, predictions, and saved progress.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pageTest } from "../../support/in_process.ts";
import { reloadWhenStored } from "../../support/reload.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { startStep, waitForPhase } from "../page_steps.ts";
import { listen } from "../../support/announcements.ts";

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

pageTest(
  "a wrong prediction gets feedback, and progress is saved",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    const numbered = lessons.filter(({ part }) => part !== "challenges");
    await page.getByRole("heading", { name: learnEn.title }).waitFor();
    await expect(page.locator("[data-lesson-row]")).toHaveCount(numbered.length);
    await expect(page.locator("[data-lesson-row]:visible")).toHaveCount(8);
    assert.deepEqual(
      await page.locator("[data-lesson-row] .n").allTextContents(),
      numbered.map((_, at) => `${at + 1}`),
    );
    await page.getByRole("link", { name: lessonCalled("meet-the-crew").texts.en.question }).click();
    await page.getByRole("link", { name: "Three members, one leader" }).click();
    await page.waitForSelector("[data-step=crash][data-phase=asking]");
    await expect(page.locator("[data-act=show]"), "nothing runs before a guess").toHaveCount(0);

    const heard = await listen(page);
    await page.getByRole("button", { name: "They wait for infra1" }).click();
    await waitForPhase(page, "revealed");
    const verdict = page.locator("[data-verdict=next]");
    await expect(verdict).toHaveAttribute("data-right", "false");
    await expect(verdict).toHaveText(/your prediction\s+Two of three/, { useInnerText: true });
    await expect(verdict.locator(".right .reason")).toHaveText(/\S/, { useInnerText: true });
    await assertShown(
      heard,
      /wrong. The answer: They hold an election/,
    );

    await page.locator("[data-act=next]").click();
    await page.waitForSelector("[data-step=back][data-phase=asking]");
    await assertShown(heard, /The old leader returns/);
    assert.equal((await heard()).filter((line) => /infra[23] is the leader/.test(line)).length, 1);
    await reloadWhenStored(page, PROGRESS);
    await page.waitForSelector("[data-lesson][data-step=back]");
    await page.goto(`${url}#/learn`);
    await page.waitForSelector("[data-lesson-row='01-meet-the-crew'][data-state=begun]");
  },
);

pageTest("an order can be sorted, and stays labelled as a prediction", "blank", async ({ page, url }) => {
  await startStep(page, url, lessonCalled("moving-members"), "move");

  await expect(page.locator("fieldset")).toHaveText(/your prediction, not yet tested\s+Add infra6/, {
    useInnerText: true,
  });
  await page.locator("[data-site=C]").waitFor();
});
