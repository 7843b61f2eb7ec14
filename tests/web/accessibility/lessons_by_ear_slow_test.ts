/// <reference lib="dom" />
// A reader takes the lessons with the Enter key, and listens.

import assert from "node:assert/strict";
import { asExample } from "#core/teaching/lessons/course/own_design.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { withFullStop } from "#web/kit/announcer.ts";
import { newControlFilter } from "../../lessons/page/control_kinds.ts";
import { listen } from "../../support/announcements.ts";
import { pageWalk } from "../../support/in_process.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

/** The first of these that is on the page leads on. */
const WAYS_ON = [
  "[data-act=next]",
  "[data-act=continue]",
  "button[data-option]",
  "[data-guess]",
  "button[data-goal]",
  "[data-act=skip]",
  "[data-act=hint], [data-act=show]",
];
const PRESS_COUNT_MAX = 80;
/** Longer than the announcer takes to say what is waiting. */
const QUIET_MS = 1_500;
/** These need a reload, or members outside the page. */
const LEFT_OUT = /-crash$|^real-thing$/;

const hasNewControl = newControlFilter();
const lessons = readCourse().lessons.filter(({ slug }) => !LEFT_OUT.test(slug)).filter((lesson) =>
  IS_LONG_FORM || lesson.steps.filter((step) => hasNewControl(step, lesson)).length > 0
);

for (const [turn, language] of ["en", "zh"].entries()) {
  // The short form takes each lesson in one language, in turns.
  for (const lesson of lessons.filter((_, at) => IS_LONG_FORM || at % 2 === turn)) {
    pageWalk(`${lesson.slug} can be followed by ear (${language})`, 1, async ({ page, url }) => {
      await page.goto(`${url}?lang=${language}#/learn`);
      await page.waitForSelector("[data-lesson-row]");

      const presses = await takeLesson(page, lesson);

      for (const { pressed, heard, hasFocus } of presses) {
        const sentences = heard.map(withFullStop);
        assert(sentences.length > 0, `"${pressed}" was answered with silence`);
        assert.deepEqual(sentences, [...new Set(sentences)], `"${pressed}" repeated itself`);
        assert(hasFocus, `"${pressed}" dropped the focus`);
      }
      // This reader has no design, so "your-cluster" shows an example.
      const shown = lesson.slug === "27-your-cluster" ? asExample(lesson) : lesson;
      for (const { id, texts } of shown.steps) {
        const { title, takeaway } = texts[language];
        const sentences = presses.filter(({ step }) => step === id).flatMap(({ heard }) =>
          heard.map(withFullStop)
        );
        assert.equal(
          sentences.lastIndexOf(withFullStop(title)),
          0,
          `the title comes first, and once: ${sentences}`,
        );
        assert(sentences.at(-1).endsWith(withFullStop(takeaway)), `the verdict comes last: ${sentences}`);
      }
    });
  }
}

/** @returns for each press: the step that it led to, and what was said. */
async function takeLesson(page, lesson) {
  const heardSoFar = await listen(page);
  const presses = [];
  let heardCount = 0;
  let control = page.locator(`a[href="${lessonHash(lesson)}"]`).first();
  while (control !== null) {
    const pressed = await control.textContent();
    assert(presses.length < PRESS_COUNT_MAX, `the lesson is stuck at "${pressed}"`);
    await control.press("Enter");
    await page.waitForSelector("[data-lesson][data-playing=false]");
    await page.locator("[aria-busy=true]").first().waitFor({ state: "detached" });
    await page.waitForTimeout(QUIET_MS);

    const heard = (await heardSoFar()).slice(heardCount);
    const step = await page.locator("[data-lesson]").getAttribute("data-step");
    const hasFocus = await page.evaluate(() => document.activeElement !== document.body);
    heardCount += heard.length;
    presses.push({ pressed, step, heard, hasFocus });
    control = await wayOn(page);
  }
  return presses;
}

async function wayOn(page) {
  for (const field of await page.locator("fieldset input:not([disabled])").all()) {
    if (await field.getAttribute("type") === "checkbox") await field.check();
    else await field.fill("1");
  }
  for (const selector of WAYS_ON) {
    if (await page.locator(selector).count() > 0) return page.locator(selector).first();
  }
  return null;
}
