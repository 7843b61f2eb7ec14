/// <reference lib="dom" />
// Checks that the page shows what a lesson describes: client responses, and members that have not started.

import assert from "node:assert/strict";
import { readCourse } from "#lessons/course.ts";
import { lessonNamed } from "#web/addresses/lessons.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { assertShown, expect } from "../../support/shown.ts";
import { showAllControls, startStep } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

pageTest(
  "what a client got is shown in the caption, on the stage and in the history",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("stale-leader"), "write");

    await page.locator("[data-goal=write]").click();
    await expect(page.locator("[data-caption]")).toHaveText(/The write timed out/, { useInnerText: true });
    await showAllControls(page);
    await page.getByRole("region", { name: "What happened" }).getByText(/^Timed out/).last().waitFor();

    await page.locator("[data-goal=heal]").click();
    await page.locator("[data-request]").getByText("→ 8").waitFor();
    await page.getByRole("button", { name: /^History/ }).click();
    await page.locator(".history .op").nth(2).waitFor();
  },
);

pageTest(
  "a member that was added and has not started is drawn and counts",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("membership"));

    await page.locator("[data-goal=add]").click();

    await page.getByRole("button", { name: "infra2, not started" }).waitFor();
    await expect(page.locator("[data-caption]")).toHaveText(/1 of the 2 votes/, { useInnerText: true });
    assert.equal(await page.evaluate(() => flotilla.members().length), 2);
  },
);

pageTest(
  "an election stops at the timeout, the requests, the votes and the win, and says why",
  "blank",
  async ({ page, url }) => {
    const count = (selector: string) => () => page.locator(selector).count();
    const voters = count("[data-member][aria-label$='voted for infra3']");
    const press = async (goal: string, next: string) => {
      await page.locator(`[data-goal=${goal}]`).click();
      await page.locator(`[data-goal=${next}]`).waitFor();
    };
    await startStep(page, url, lessonCalled("election"));

    await press("crash", "timeout");
    await press("timeout", "requests");
    await page.getByRole("button", { name: "infra3, 1 vote, term 3, voted for itself" }).waitFor();
    await press("requests", "votes");
    await assertShown(count("[data-flight]"), 3);
    await assertShown(voters, 0);
    await press("votes", "count");
    await assertShown(voters, 3);
    await assertShown(count("[data-role=leader]"), 0);
    await page.locator("[data-goal=count]").click();
    await page.locator("[data-evidence]").waitFor();
    await page.locator("[data-ballot]").getByRole("button", { name: "Why?" }).click();

    await assertShown(count("[data-why] tr"), 5);
  },
);

pageTest(
  "with all controls, a step still says that its cluster is new",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/prevote/trial`);

    await showAllControls(page);

    await page.locator("[data-lesson]").getByText("New cluster").waitFor();
  },
);
