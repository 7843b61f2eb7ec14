/// <reference lib="dom" />
// What a lesson says can be seen on the stage at that moment: the answers of its clients, and each member that counts.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { readCourse } from "#lessons/course.ts";
import type { FlotillaConsole } from "#web/console_api.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown } from "../support/shown.ts";
import { answer, openLesson, phase } from "./hands.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

/** Opens the list of commands. @returns a function that runs one and waits for its result. */
async function openCommands(page: Page): Promise<(command: string) => Promise<void>> {
  await page.getByText("Commands", { exact: true }).click();
  return async (command) => {
    const field = page.getByRole("textbox", { name: "Type a command" });
    await field.fill(command);
    await field.press("Enter");
    await page.locator("[data-answer] b").getByText(command, { exact: true }).waitFor();
  };
}

browserTest(
  "what a client got in a lesson is shown on the stage, beside the command and in the history",
  "room",
  async ({ page, url }) => {
    const lesson = lessonCalled("8");
    await openLesson(page, url, lesson);
    await answer(page, lesson.steps[0]!);
    await phase(page, "running");
    await page.evaluate(() => flotilla.speed(20));
    const run = await openCommands(page);

    await run("partition n1,n2 | n3,n4,n5");
    await run("run until=term=3");
    await run("get x serializable at=n1");
    await page.locator(".client-box").getByText("x=7", { exact: true }).waitFor();
    await assertShown(() => page.locator("[data-answer]").innerText(), /x=7/);

    await run("get x at=n1");
    await page.locator(".client-box").getByText(/Outcome unknown:\s*request\s*timed\s*out/)
      .waitFor();
    await page.getByRole("button", { name: /^History/ }).click();
    await page.locator(".history .op").nth(2).waitFor();
  },
);

browserTest(
  "a member that was added and has not started is drawn and counts",
  "room",
  async ({ page, url }) => {
    const lesson = lessonCalled("12");
    await openLesson(page, url, lesson);
    await answer(page, lesson.steps[0]!);
    await phase(page, "running");
    await page.evaluate(() => flotilla.speed(20));

    const run = await openCommands(page);
    await run("member add n2");
    await page.locator("[data-member=infra2][data-role=stopped]").waitFor();
    assert.equal(await page.evaluate(() => flotilla.members().length), 2);
    await run("start n2");
    // Either of the two may win the next election.
    await page.locator("[data-member=infra2]:is([data-role=follower], [data-role=leader])").waitFor();
  },
);
