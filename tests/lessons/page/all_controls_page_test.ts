/// <reference lib="dom" />
// A lesson beside the whole playground.

import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { showAllControls, startStep, waitForPhase } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

pageTest(
  "with all controls, a typed command counts, the step can start over, and the playground keeps the cluster",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("stale-leader"), "linear");
    await showAllControls(page);
    await page.getByRole("tab", { name: "Terminal" }).or(page.getByRole("button", { name: "Terminal" }))
      .click();
    await page.locator("#terminal-line").fill("partition n1,n2 | n3,n4,n5");
    await page.locator("#terminal-line").press("Enter");
    await page.locator("[data-goal=read]").waitFor();

    await page.locator("[data-act=reset]").click();
    for (const goal of ["cut", "read"]) await page.locator(`[data-goal=${goal}]`).click();

    await page.getByRole("link", { name: learnEn.sandbox }).click();
    await page.waitForFunction(() => flotilla.run().kind === "run" && flotilla.members().length === 5);
    await page.goBack();
    await page.waitForSelector("[data-lesson='08-stale-leader'][data-phase=revealed]");

    await page.goto(`${url}#/learn/99`);
    await page.getByText(learnEn.unknown).waitFor();
  },
);

pageTest(
  "a lesson continues after an undo; events before the question still do not fulfil a condition",
  "blank",
  async ({ page, url }) => {
    const undoFollower = async () => {
      await page.evaluate(() =>
        flotilla.crash(flotilla.members().find(({ role }) => role === "follower")!.name)
      );
      await page.locator("[data-role=stopped]").waitFor();
      await page.keyboard.press("u");
      await page.locator("[data-role=stopped]").waitFor({ state: "detached" });
    };
    await startStep(page, url, lessonCalled("election"));
    await showAllControls(page);
    await undoFollower();
    // There was an election before the question.
    await page.waitForSelector("[data-goal=crash]");
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await waitForPhase(page, "revealed");

    // The next step has a cluster of its own, without any actions.
    await page.locator("[data-act=next]").click();
    await page.waitForSelector("[data-step=split][data-phase=asking]");
    await page.waitForSelector("[data-tool=undo][aria-disabled=true]");
    await expect(page.locator("[data-lane]")).toHaveCount(2);
  },
);
