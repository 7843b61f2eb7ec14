// `deno task lessons --play`: completes lessons in Chromium through their visible controls, and reports what
// is out of view. With `--pictures`, it saves a contact sheet of each lesson: every step in its three states.

import type { Browser } from "playwright-core";
import { LANGUAGES } from "#core/base/language.ts";
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { lessonNameOf } from "#web/addresses/lessons.ts";
import { closeAll, listenForComplaints, visit } from "../../support/browser.ts";
import { completeLesson, type ScreenName, SCREENS } from "./reader.ts";

export interface PlayOptions {
  /** Left out: all. */
  readonly language?: string;
  readonly screen?: string;
  readonly pictures?: string;
  readonly windows?: string;
}

interface Pairing {
  readonly lesson: Lesson;
  readonly language: string;
  readonly screen: ScreenName;
}

/** @returns the number of faults. */
export async function playLessons(lessons: readonly Lesson[], options: PlayOptions): Promise<number> {
  const languages = options.language === undefined ? LANGUAGES : [options.language];
  const screens = (options.screen === undefined ? Object.keys(SCREENS) : [options.screen]) as ScreenName[];
  const windows = Number(options.windows ?? 1);
  if (!Number.isInteger(windows) || windows < 1) throw new Error("--windows takes a whole number from 1");
  const waiting = screens.flatMap((screen) =>
    languages.flatMap((language) => lessons.map((lesson): Pairing => ({ lesson, language, screen })))
  );
  let faultCount = 0;
  await visit("site", (first, url) =>
    Promise.all(Array.from({ length: windows }, async () => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        const name = `${lessonNameOf(next.lesson)}-${next.language}-${next.screen}`;
        const sheet = options.pictures && `${options.pictures}/${name}.png`;
        const faults = await play(first.context().browser()!, { ...next, url, sheet });
        faultCount += faults.length;
        console.log([`${name}: ${faults.length === 0 ? "completed" : "faults"}`, ...faults].join("\n  "));
      }
    })));
  await closeAll();
  return faultCount;
}

async function play(
  browser: Browser,
  { lesson, language, screen, url, sheet }: Pairing & {
    readonly url: string;
    readonly sheet: string | undefined;
  },
): Promise<readonly string[]> {
  await using context = await browser.newContext({
    ...SCREENS[screen],
    reducedMotion: "reduce",
    serviceWorkers: "block",
  });
  const page = await context.newPage();
  const faults: string[] = [];
  const images: string[] = [];
  const shoot = async () =>
    void images.push((await page.screenshot({ type: "jpeg", quality: 90 })).toString("base64"));
  listenForComplaints(page, faults);
  try {
    const found = await completeLesson(page, lesson, {
      site: `${url}?lang=${language}`,
      onScreen: async ({ step, phase, action }) => {
        const lastGoal = lesson.steps.find(({ id }) => id === step)?.goals.at(-1);
        if (sheet && (phase !== "running" || action?.goal === (lastGoal?.id ?? null))) await shoot();
      },
    });
    faults.push(...found);
  } catch (error) {
    faults.push((error as Error).message);
    await shoot();
  }
  if (sheet) {
    await using canvas = await browser.newPage({ viewport: { width: 2000, height: 100 } });
    const grid = `display: grid; grid-template-columns: repeat(${screen === "phone" ? 6 : 3}, 1fr); gap: 6px`;
    const cells = images.map((image) => `<img width="100%" src="data:image/jpeg;base64,${image}">`);
    await canvas.setContent(`<body style="${grid}; background: gray">${cells.join("")}`);
    await canvas.screenshot({ path: sheet, fullPage: true });
  }
  return faults;
}
