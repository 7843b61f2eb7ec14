// The ten-minute route on sizing.

import { readCourse } from "#lessons/course.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown } from "../support/shown.ts";
import { answer, waitForPhase } from "./page_steps.ts";

const lesson = readCourse(["04-tolerance"]).lessons[0]!;

pageTest("the table shows only the results that the reader has seen", "blank", async ({ page, url }) => {
  const cells = async () => (await page.locator("[data-sizes] tbody td").allInnerTexts()).join(", ");
  await page.goto(`${url}#/learn?part=sizing`);
  await page.getByText("The ten-minute route").waitFor();
  await page.getByRole("link", { name: "Three or five?" }).click();
  await assertShown(cells, "?, ?, ?, ?, ?, ?, ?, ?, ?");

  await answer(page, lesson.steps[0]!);
  for (const goal of ["crash", "write"]) await page.locator(`[data-goal=${goal}]`).click();

  await assertShown(cells, "2 of 3, 3 of 4, 3 of 5, ✓ works, ✓ works, ✓ works, ?, ?, ?");
  await page.locator("[data-act=show]").click();
  await waitForPhase(page, "revealed");
  await assertShown(cells, /✕ stops, ✕ stops, ✓ works$/);
});

pageTest("the addresses of merged lessons open their steps", "blank", async ({ page, url }) => {
  for (
    const [address, step] of [["5", "four"], ["clean-cut/count", "half"], ["cost-of-size/1", "messages"]]
  ) {
    await page.goto(`${url}#/learn/${address}`);
    await page.waitForSelector(`[data-lesson='04-tolerance'][data-step=${step}]`);
  }
  await page.goto(`${url}#/learn/tolerance/revive`);
  await page.waitForSelector("[data-lesson='09-crash'][data-step=revive]");
});
