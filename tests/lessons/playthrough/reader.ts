/// <reference lib="dom" />
// A reader who guesses wrong, and then presses whatever filled button is on screen, or else the help.
// Presses go to screen
// coordinates, so nothing is scrolled into view, and a control that is hidden or covered stops the lesson.

import assert from "node:assert/strict";
import type { BrowserContextOptions, Page } from "playwright-core";
import type { Language } from "#core/base/language.ts";
import { type Lesson, type LessonStep, parseScenario } from "#core/teaching/lessons/mod.ts";
import { readCourse } from "#lessons/course.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { DOUBLE_TAP_MS, DOUBLE_TAP_PIXELS } from "#web/kit/second_click.ts";
import { browserTest } from "../../support/browser.ts";
import { readScreen, type Screen, type Spot } from "./screen.ts";
import { pictureFaults } from "./final_pictures.ts";

export const SCREENS = {
  desktop: { viewport: { width: 1440, height: 900 } },
  laptop: { viewport: { width: 1366, height: 768 } },
  phone: { viewport: { width: 390, height: 740 }, hasTouch: true, isMobile: true },
} satisfies Record<string, BrowserContextOptions>;

export type ScreenName = keyof typeof SCREENS;

/** Registers a test for each part of the course. With reduced motion, a button's result appears at once. */
export function testEveryLesson(
  screen: ScreenName,
  language: Language,
  reducedMotion: "reduce" | "no-preference",
): void {
  for (
    const [part, lessons] of Map.groupBy(
      readCourse().lessons,
      ({ part, slug }) => reducedMotion === "reduce" ? part : slug,
    )
  ) {
    browserTest(
      `visible controls complete ${part}: ${screen}, ${language}`,
      { ...SCREENS[screen], reducedMotion },
      async ({ page, url }) => {
        const faults: string[] = [];

        for (const lesson of lessons) {
          faults.push(...await completeLesson(page, lesson, { site: `${url}?lang=${language}` }));
        }

        assert.deepEqual(faults, []);
      },
    );
  }
}

/**
 * @returns what was wrong with the screens on the way.
 * @throws when the lesson cannot be completed.
 */
export async function completeLesson(
  page: Page,
  lesson: Lesson,
  { site, onScreen }: { readonly site: string; readonly onScreen?: (screen: Screen) => Promise<void> },
): Promise<readonly string[]> {
  const faults: string[] = [];
  const seen = new Set<LessonStep>();
  await page.goto(site + lessonHash(lesson));
  for (let state = "";;) {
    const screen = await nextScreen(page, lesson, state);
    const step = lesson.steps.find(({ id }) => id === screen.step);
    const { phase, action } = screen;
    state = screen.state;
    faults.push(...screen.faults.map((fault) => `${lesson.slug} ${state}: ${fault}`));
    await onScreen?.(screen);
    if (step === undefined) return faults;
    if (phase === "revealed" && screen.labelCount !== Object.keys(step.texts.en.evidence).length) {
      faults.push(`${lesson.slug} ${state}: the evidence is missing`);
    }
    if (phase === "revealed" && site.endsWith("lang=en")) {
      faults.push(
        ...pictureFaults(lesson, step, screen.picture).map((fault) => `${lesson.slug} ${state}: ${fault}`),
      );
    }
    if (!seen.has(step) && screen.saysNewCluster !== (startsCluster(step) && [...seen].some(startsCluster))) {
      faults.push(`${lesson.slug} ${state}: does not say truly whether its cluster is new`);
    }
    seen.add(step);
    if (phase === "asking") await guess(page, screen, step);
    if (action === null) continue;
    // These steps need members outside the browser, which real_thing_e2e_test.ts starts.
    if (action.isLink) await page.locator("[data-act=skip]").click();
    else await press(page, action);
  }
}

function startsCluster({ setUp }: LessonStep): boolean {
  return parseScenario(setUp).some(({ command }) => command.name === "cluster");
}

async function nextScreen(page: Page, { slug }: Lesson, before: string): Promise<Screen> {
  try {
    const found = await page.waitForFunction(readScreen, [slug, before] as const, { polling: 20 });
    return (await found.jsonValue())!;
  } catch (cause) {
    throw new Error(`${slug} is stuck at "${before}"`, { cause });
  }
}

/** A wrong guess takes more room than a right one. An order is left as it is, which is never right. */
async function guess(page: Page, { state, inputs }: Screen, { predictions }: LessonStep): Promise<void> {
  const { options, right } = predictions.find(({ id }) => state.endsWith(` ${id}`))!;
  const wrong = options.find((option) => !right.includes(option));
  for (const input of inputs.filter(({ type, value }) => type === "text" || value === wrong)) {
    await press(page, input);
    if (input.type === "text") await page.keyboard.type("5");
  }
}

const lastTaps = new WeakMap<Page, Spot>();

async function press(page: Page, { x, y }: Spot): Promise<void> {
  if (page.viewportSize()!.width !== SCREENS.phone.viewport.width) return await page.mouse.click(x, y);
  const last = lastTaps.get(page);
  const isSameSpot = last !== undefined && Math.hypot(x - last.x, y - last.y) < 2 * DOUBLE_TAP_PIXELS;
  if (isSameSpot) await waitOutDoubleTap(page);
  await page.touchscreen.tap(x, y);
  lastTaps.set(page, { x, y });
}

/** The page ignores the second half of a double tap, and only time tells it from a new tap. */
export async function waitOutDoubleTap(page: Page): Promise<void> {
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await page.waitForTimeout(DOUBLE_TAP_MS);
}
