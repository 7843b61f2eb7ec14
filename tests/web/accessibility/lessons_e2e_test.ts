/// <reference lib="dom" />
// axe checks the lessons and the exam. Page tests check what they say.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { closingExam } from "#core/teaching/lessons/exam/closing_exam.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonHash, lessonNamed } from "#web/addresses/lessons.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { answer, showAllControls, waitForPhase } from "../../lessons/page_steps.ts";
import { browserTest } from "../../support/browser.ts";
import { violationsOf } from "../../support/watch_steps.ts";

const { lessons } = readCourse();
const lessonCalled = (name: string) => lessonNamed(lessons, name)!;

const SEED = 1;

const checkAxe = async (page: Page) => assert.deepEqual(await violationsOf(page, "#app"), [], page.url());

browserTest("the lessons break no rule of axe", { reducedMotion: "reduce" }, async ({ page, url }) => {
  await page.goto(`${url}#/learn`);
  await page.getByRole("heading", { name: learnEn.title }).waitFor();
  await checkAxe(page);
  await page.getByRole("link", { name: lessonCalled("meet-the-crew").texts.en.question }).click();
  await waitForPhase(page, "asking");
  await checkAxe(page);
  await page.getByRole("link", { name: "Three members, one leader" }).click();
  await page.locator("[data-prediction=next] [data-option=A]").click();
  await page.locator("[data-verdict=next][data-right=false]").waitFor();
  await checkAxe(page);

  await page.goto(`${url}#/learn/commit/keep`);
  await page.getByRole("button", { name: "infra5: Campaign" }).press("Enter");
  await page.locator(".deciding").first().waitFor();
  await checkAxe(page);

  await page.goto(`${url}#/learn/tolerance`);
  await page.getByRole("button", { name: "infra1: Crash" }).click();
  await checkAxe(page);

  await page.goto(`${url}#/learn/tolerance/zones`);
  await page.getByRole("button", { name: "Four members" }).click();
  await page.locator("[data-goal=write]").click();
  await waitForPhase(page, "revealed");
  await checkAxe(page);

  await page.goto(`${url}#/learn/linearizable`);
  await answer(page, lessonCalled("linearizable").steps[0]!);
  await page.getByRole("button", { name: "No valid order" }).click();
  await page.getByText("There is a valid order.").waitFor();
  await checkAxe(page);

  await page.goto(`${url}#/learn/explain/joint`);
  await page.getByRole("textbox").fill("both lists");
  await page.locator("[data-act=points]").click();
  await page.getByRole("checkbox").first().check();
  await checkAxe(page);

  const lesson = lessonCalled("static-start"),
    card = page.locator("[data-card=etcd2]"),
    log = page.locator("[data-log=etcd2]");
  const start = (name: string) =>
    page.locator(`[data-card=${name}]`).getByRole("button", {
      name: learnEn.machines.edit.start,
      exact: true,
    }).click();
  await page.goto(`${url}${lessonHash(lesson)}`);
  await page.locator(`[data-lesson="${lesson.slug}"]`).waitFor();
  await showAllControls(page);
  await answer(page, lesson.steps[0]!);
  for (const name of ["etcd2", "etcd0"]) await start(name);
  await page.locator("[data-act=next]").click();
  await answer(page, lesson.steps[1]!);
  await start("etcd2");
  await log.getByText(/but missing from/).waitFor();
  await checkAxe(page);
  await card.getByLabel("--initial-advertise-peer-urls").fill("http://10.0.1.12:2380");
  await card.getByLabel("--initial-cluster-token").fill("other");
  await start("etcd2");
  await page.getByRole("button", { name: learnEn.machines.advice }).click();
  await log.getByText("rename /var/lib/etcd2").waitFor();
  await checkAxe(page);
});

browserTest(
  "the exam, its result and an explanation break no rule of axe, and a late one does not navigate",
  "blank",
  async ({ page, url }) => {
    const items = closingExam(SEED);
    await page.goto(`${url}#/learn/exam?seed=${SEED}`);
    await page.waitForSelector("[data-exam=asking]");
    await checkAxe(page);

    for (const item of items) {
      await page.locator(
        `[data-answer="${item.kind === "sizing" ? item.options[0] : "no"}"]`,
      ).click();
    }
    await page.waitForSelector("[data-exam=done]");
    await checkAxe(page);

    const { promise: left, resolve } = Promise.withResolvers<void>();
    const script = /show_explanation-.*\.js$/;
    await page.route(script, (route) => left.then(() => route.continue()));
    const excluded = items.findIndex((item) => item.kind === "picture" && item.verdict.kind === "impossible");
    const [request] = await Promise.all([
      page.waitForRequest(script),
      page.locator(`[data-show="${excluded}"]`).click(),
    ]);
    await page.evaluate(() => location.hash = "#/logs");
    await page.locator("[data-exam]").waitFor({ state: "detached" });
    resolve();
    // The page's own import began earlier, so it goes on first.
    await page.evaluate(`import("${request.url()}").then(() => new Promise((done) => setTimeout(done)))`);
    assert.equal(await page.evaluate(() => location.hash), "#/logs");

    await page.goBack();
    const joint = items.findIndex((item) => item.kind === "case" && item.asked.topic === "joint");
    await page.locator(`[data-show="${joint}"]`).click();
    await page.locator("[data-voter-lists]").getByText(/old.*new/).first().waitFor();
    await checkAxe(page);
  },
);
