/// <reference lib="dom" />
// The ten-minute route on sizing, from the list of lessons to the Sizing page.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown } from "../support/shown.ts";
import { violationsOf } from "../web/drawer_steps.ts";
import { answer, startStep, waitForPhase } from "./page_steps.ts";

const lesson = readCourse(["04-tolerance"]).lessons[0]!;

browserTest("the table shows only the results that the reader has seen", "blank", async ({ page, url }) => {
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
  assert.deepEqual(await violationsOf(page, "#app"), []);
});

browserTest(
  "the route ends with the recommendation, and each choice opens in Sizing",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lesson, "messages");
    await page.locator("[data-goal]").click();
    await page.getByRole("button", { name: "Finish" }).click();

    for (const [choice, placement] of [["five", "2+2+1"], ["three", "1+1+1"]]) {
      await page.getByRole("heading", { name: "Run three or five members." }).waitFor();
      await page.getByRole("link", { name: `Plan a cluster of ${choice}` }).click();
      await page.waitForFunction(
        (text) => [...document.querySelectorAll("input")].some(({ value }) => value === text),
        placement,
      );
      assert.doesNotMatch(await page.locator("#app").innerText(), /30 ms to C/, "all three zones are near");
      await page.goBack();
    }
  },
);

browserTest("the addresses of merged lessons open their steps", "blank", async ({ page, url }) => {
  for (
    const [address, step] of [["5", "four"], ["clean-cut/count", "half"], ["cost-of-size/1", "messages"]]
  ) {
    await page.goto(`${url}#/learn/${address}`);
    await page.waitForSelector(`[data-lesson='04-tolerance'][data-step=${step}]`);
  }
  await page.goto(`${url}zh/lessons/odd-sizes/`);
  await page.getByRole("heading", { name: "三个还是五个？", exact: true }).waitFor();
});
