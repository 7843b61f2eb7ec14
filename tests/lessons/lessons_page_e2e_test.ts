/// <reference lib="dom" />
// The lessons in a real Chromium: the index, and what a reader can do besides pressing the buttons.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { reloadWhenStored } from "../support/reload.ts";
import { browserTest } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { answer, showAllControls, startStep, waitForPhase } from "./page_steps.ts";

declare const flotilla: FlotillaConsole;

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

async function chooseFromMenu(page: Page, target: string, action: RegExp): Promise<void> {
  await page.locator(target).click();
  await page.getByRole("menuitem", { name: action }).first().click();
}

browserTest("actions from the menus count as the step's goals", "blank", async ({ page, url }) => {
  await startStep(page, url, lessonCalled("two-sites"), "force");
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

browserTest(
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

browserTest(
  "a goal gives the same run whether it is watched, skipped or restored",
  "blank",
  async ({ page, url }) => {
    const end = async () => {
      await page.locator("[data-evidence]").waitFor();
      return await page.evaluate(() => flotilla.run().hash);
    };
    await startStep(page, url, lessonCalled("1"));
    await page.locator("[data-goal]").click();
    const watched = await end();

    await page.locator("[data-act=again]").click();
    await answer(page, lessonCalled("1").steps[0]!);
    await page.evaluate(() => flotilla.speed(1 / 200));
    await page.locator("[data-goal]").click();
    await page.locator("[data-act=hurry]").click();
    const skipped = await end();
    await reloadWhenStored(page, PROGRESS);

    assert.ok(watched);
    assert.deepEqual([skipped, await end()], [watched, watched]);
  },
);

browserTest(
  "a wrong prediction gets feedback, manual actions complete the step, and progress is saved",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    const numbered = lessons.filter(({ part }) => part !== "challenges");
    await page.getByRole("heading", { name: learnEn.title }).waitFor();
    await expect(page.locator("[data-lesson-row]")).toHaveCount(numbered.length);
    await expect(page.locator("[data-lesson-row]:visible")).toHaveCount(7);
    assert.deepEqual(
      await page.locator("[data-lesson-row] .n").allTextContents(),
      numbered.map((_, at) => `${at + 1}`),
    );
    assert.deepEqual(await violationsOf(page, "#app"), []);
    await page.getByRole("link", { name: lessonCalled("1").texts.en.question }).click();
    await waitForPhase(page, "asking");
    await expect(page.locator("[data-act=show]"), "nothing runs before a guess").toHaveCount(0);
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.locator("[data-prediction=next] input[value=A]").check();
    await page.locator("[data-guess=next]").click();
    await waitForPhase(page, "running");
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.crash(flotilla.leader()!));
    await waitForPhase(page, "revealed");
    const verdict = page.locator("[data-verdict=next]");
    await expect(verdict).toHaveAttribute("data-right", "false");
    await expect(verdict).toHaveText(/your prediction\s+Two of the three/, { useInnerText: true });
    await expect(verdict.locator(".right .reason")).toHaveText(/\S/, { useInnerText: true });
    await assertShown(
      () => page.locator("[data-announcement]").textContent(),
      /wrong. The answer: They hold an election/,
    );
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.locator("[data-act=next]").click();
    await page.waitForSelector("[data-step=back][data-phase=asking]");
    await reloadWhenStored(page, PROGRESS);
    await page.waitForSelector("[data-lesson][data-step=back]");
    await page.goto(`${url}#/learn`);
    await page.waitForSelector("[data-lesson-row='01-meet-the-crew'][data-state=begun]");
  },
);

browserTest("a key right after a guess reaches the stage", "blank", async ({ page, url }) => {
  await page.goto(`${url}${lessonHash(lessonCalled("1"), "write")}`);
  await page.locator("[data-prediction] input").first().press("Space");
  // It comes before the next frame, in which the browser takes the focus from the disabled answer.
  await page.locator("[data-lesson]").evaluate((lesson) => {
    const x = new KeyboardEvent("keydown", { key: "x", bubbles: true });
    const observer = new MutationObserver(() => document.activeElement!.dispatchEvent(x));
    observer.observe(lesson, { attributeFilter: ["data-phase"] });
  });

  await page.keyboard.press("Enter");

  await page.waitForFunction(() => flotilla.members().some(({ role }) => role === "stopped"));
});

browserTest("an order can be sorted, and stays labelled as a prediction", "blank", async ({ page, url }) => {
  await startStep(page, url, lessonCalled("moving-members"), "move");

  await expect(page.locator("fieldset")).toHaveText(/your prediction, not yet tested\s+Add infra6/, {
    useInnerText: true,
  });
  await page.locator("[data-site=C]").waitFor();
});

browserTest("saving the files on the setup page completes its step", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/learn/real-thing/machines`);
  await answer(page, lessonCalled("real-thing").steps.at(-1)!);

  await page.locator("[data-goal=save]").click();
  await page.getByRole("button", { name: /^Save/ }).first().click();
  await page.goBack();

  await waitForPhase(page, "revealed");
});

browserTest(
  "with all controls, a typed command counts, the step can start over, and the playground keeps the cluster",
  "blank",
  async ({ page, url }) => {
    await startStep(page, url, lessonCalled("stale-leader"));
    await showAllControls(page);
    await page.getByRole("tab", { name: "Terminal" }).or(page.getByRole("button", { name: "Terminal" }))
      .click();
    await page.locator("#terminal-line").fill("partition n1,n2 | n3,n4,n5");
    await page.locator("#terminal-line").press("Enter");
    await page.locator("[data-goal=write]").waitFor();

    await page.locator("[data-act=reset]").click();
    for (const goal of ["cut", "write", "stale"]) await page.locator(`[data-goal=${goal}]`).click();

    await page.getByRole("link", { name: learnEn.sandbox }).click();
    await page.waitForFunction(() => flotilla.run().kind === "run" && flotilla.members().length === 5);
    await page.goBack();
    await page.waitForSelector("[data-lesson='08-stale-leader'][data-phase=revealed]");

    await page.goto(`${url}#/learn/99`);
    await page.getByRole("alert").filter({ hasText: learnEn.unknown }).waitFor();
  },
);

browserTest(
  "other rules chosen above the stage create another cluster for the lesson, and the reader's own is kept unchanged",
  "site",
  async ({ page }) => {
    await page.locator("[data-role=leader]").first().waitFor();
    await page.evaluate(() => flotilla.put("own", "1"));
    await page.evaluate((hash) => (location.hash = hash), lessonHash(lessonCalled("2"), "trial"));
    await answer(page, lessonCalled("2").steps.find(({ id }) => id === "trial")!);
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.startOver({ rules: "textbook" }));
    await showAllControls(page);

    await page.getByRole("combobox", { name: "Rules" }).selectOption("etcd teaching");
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

browserTest(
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
    await startStep(page, url, lessonCalled("2"));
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

browserTest(
  "machines are started by hand: a refusal names the flag, and members of one cluster are drawn as one group",
  "blank",
  async ({ page, url }) => {
    const lesson = lessonCalled("10");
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
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await card("etcd2").getByLabel("--initial-advertise-peer-urls").fill("http://10.0.1.12:2380");
    await card("etcd2").getByLabel("--initial-cluster-token").fill("other");
    await start("etcd2").click();
    await page.waitForSelector("[data-cluster=B] [data-machine=etcd2][data-state=waiting]");
    await page.getByRole("button", { name: learnEn.machines.advice }).click();
    await page.locator("[data-log=etcd2]").getByText("rename /var/lib/etcd2").waitFor();
    assert.deepEqual(await violationsOf(page, "#app"), []);
  },
);
