/// <reference lib="dom" />
// The goals of a lesson's step, and the ways in which a reader can reach them.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pageTest } from "../../support/in_process.ts";
import { reloadWhenStored } from "../../support/reload.ts";
import { expect } from "../../support/shown.ts";
import { answer, showAllControls, startStep, waitForPhase } from "../page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

pageTest("actions from the menus count as the step's goals", "blank", async ({ page, url }) => {
  await startStep(page, url, lessonCalled("forced-recovery"), "force");
  await page.getByRole("button", { name: /^infra4, Site B/ }).waitFor();

  await chooseFromMenu(page, "[data-member=infra4]", /^Force/);
  await page.locator("[data-goal=read]").waitFor();
  await chooseFromMenu(page, "[data-member=infra4]", /^Read/);

  await page.locator("[data-evidence=A]").waitFor();
  await expect(page.locator(".lost"), "x=2 and x=3 on three members").toHaveCount(6);

  await startStep(page, url, lessonCalled("tie-breaker"), "learner");
  await chooseFromMenu(page, "[data-site=A]", /^Fail/);
  await page.locator("[data-goal=promote]").click();
  await expect(page.locator("[data-caption]")).toHaveText(/membership change timed out/, {
    useInnerText: true,
  });
});

pageTest(
  "after other actions, the next button still leads to the evidence",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("tie-breaker"));
    await page.locator("[data-goal=before]").click();
    await page.locator("[data-goal=fail]").waitFor();

    await page.evaluate(() => flotilla.startOver({ size: 3 }));
    await page.getByText(learnEn.undoes).waitFor();
    await page.locator("[data-act=show]").click();

    await page.locator("[data-evidence=C]").waitFor();
    await page.evaluate(() => flotilla.crash("infra5"));
    await page.locator("[data-evidence]").waitFor({ state: "detached" });
  },
);

pageTest(
  "a goal gives the same run whether it is watched, skipped or restored",
  "blank",
  async ({ page, url }) => {
    const end = async () => {
      await page.locator("[data-evidence]").waitFor();
      return await page.evaluate(() => flotilla.run().hash);
    };
    await startStep(page, url, lessonCalled("meet-the-crew"), "crash");
    await page.locator("[data-goal]").click();
    const watched = await end();

    await page.locator("[data-act=again]").click();
    await page.evaluate(() => flotilla.speed(1 / 200));
    await answer(page, lessonCalled("meet-the-crew").steps[1]!);
    await page.locator("[data-act=hurry]").click();
    const skipped = await end();
    await reloadWhenStored(page, PROGRESS);

    assert.ok(watched);
    assert.deepEqual([skipped, await end()], [watched, watched]);
  },
);

pageTest("choosing an answer starts the play, and names its action", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/meet-the-crew`);

  await page.getByRole("button", { name: "The link is broken" }).click();

  await page.locator("[data-narration]").getByText("Crash infra2").waitFor();
  await page.getByRole("button", { name: "infra2, stopped" }).waitFor();
  await page.locator("[data-goal=cut]").waitFor();
});

pageTest(
  "where finding the action is the exercise, help is never the large button",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn/linearizable`);
    await answer(page, lessonCalled("linearizable").steps[0]!);
    await page.locator("[data-act=hint]").waitFor();

    await expect(page.locator("main .btn.primary, [data-act=show]")).toHaveCount(0);
    await page.locator("[data-act=hint]").click();
    await page.locator("[data-act=show]").waitFor();
    await expect(page.locator("main .btn.primary")).toHaveCount(0);
  },
);

pageTest("saving the files on the setup page completes its step", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/real-thing/machines`);
  await answer(page, lessonCalled("real-thing").steps.at(-1)!);

  await page.locator("[data-goal=save]").click();
  await page.getByRole("button", { name: /^Save/ }).first().click();
  await page.goBack();

  await waitForPhase(page, "revealed");
});

pageTest(
  "machines are started by hand: a refusal names the flag, and members of one cluster are drawn as one group",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonCalled("static-start");
    await page.goto(`${url}${lessonHash(lesson)}`);
    const card = (name: string) => page.locator(`[data-card=${name}]`);
    const start = (name: string) =>
      card(name).getByRole("button", { name: learnEn.machines.edit.start, exact: true });
    await showAllControls(page);
    await expect(start("etcd0"), "nothing starts before a guess").toBeDisabled();
    await answer(page, lesson.steps[0]!);
    await start("etcd2").click();
    await page.locator("[data-log=etcd2]").getByText("Start etcd0 or etcd1.").waitFor();
    await start("etcd0").click();
    await expect(page.locator("[data-cluster=A]:has(.quorum) [data-machine]")).toHaveCount(3);

    await page.locator("[data-act=next]").click();
    await answer(page, lesson.steps[1]!);
    await start("etcd2").click();
    await page.locator("[data-log=etcd2]").getByText(/but missing from/).waitFor();
    await expect(page.locator("[data-flag] mark")).toHaveText(["10.0.1.99:2380"], { useInnerText: true });

    await card("etcd2").getByLabel("--initial-advertise-peer-urls").fill("http://10.0.1.12:2380");
    await card("etcd2").getByLabel("--initial-cluster-token").fill("other");
    await start("etcd2").click();
    await page.waitForSelector("[data-cluster=B] [data-machine=etcd2][data-state=waiting]");
    await page.getByRole("button", { name: learnEn.machines.advice }).click();
    await page.locator("[data-log=etcd2]").getByText("rename /var/lib/etcd2").waitFor();
  },
);

async function chooseFromMenu(page: Page, target: string, action: RegExp): Promise<void> {
  await page.locator(target).click();
  await page.getByRole("menuitem", { name: action }).first().click();
}

pageTest(
  "a wait plays by itself, and the next action waits for its press",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonCalled("tolerance");
    await page.goto(`${url}${lessonHash(lesson, "maintenance")}`);
    await answer(page, lesson.steps.find(({ id }) => id === "maintenance")!);
    await page.locator("[data-goal=crash]").click();

    await page.getByText("No cluster has a leader.").waitFor();
    await page.getByText(learnEn.playsByItself).waitFor();
    await page.getByText("Only the cluster of five had enough votes left.").waitFor();

    await page.waitForTimeout(20_000);
    await expect(page.locator("[data-goal=write]")).toHaveCount(1);
  },
);

pageTest("an election plays from the answer to its end without a press", "blank", async ({ page, url }) => {
  const lesson = lessonCalled("election");
  await page.goto(`${url}${lessonHash(lesson, "crash")}`);

  await answer(page, lesson.steps[0]!);

  for (const sentence of Object.values(lesson.steps[0]!.texts.en.meanwhile)) {
    await page.locator(".story").getByText(sentence).waitFor();
  }
  await waitForPhase(page, "revealed");
});

pageTest(
  "a wait stays for a reader who takes all controls, or starts over",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("election"), "crash");
    await page.locator("[data-goal=crash]").click();
    await page.getByText(learnEn.playsByItself).waitFor();
    await page.locator("[data-act=reset]").click();
    await page.waitForTimeout(20_000);
    await page.locator("[data-goal=crash]").click();
    await page.getByText(learnEn.playsByItself).waitFor();

    await showAllControls(page);
    await page.waitForTimeout(20_000);

    await expect(page.locator("[data-goal=timeout]")).toHaveCount(1);
  },
);
