/// <reference lib="dom" />
// A seeded, impatient visitor who clicks, taps, types, drags and navigates at random. The page's time passes only in
// fixed steps (paused_page.ts), so a seed repeats its visit. Each visit's steps are saved in tests/out/monkey.

import { lessonName } from "#core/teaching/lessons/evidence/mod.ts";
import { lessonSlugs } from "#lessons/course.ts";
import { Prng } from "#core/base/prng.ts";
import { verbatim } from "#core/base/reason.ts";
import { withDeadline } from "#workers/browser/deadline.ts";
import { listenForComplaints, newVisitor } from "../../support/browser.ts";
import { fenceIn, visibleFaults } from "./in_page.ts";
import { SCREEN_CHECKS, shownRing } from "./screen_faults.ts";
import { type Habits, nextStep, SCREENS } from "./steps.ts";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { openPausedPage, type PausedPage } from "./paused_page.ts";

export interface Visit extends Habits {
  /** The address after `#/`. */
  readonly home: string;
  readonly screen: { readonly width: number; readonly height: number };
  readonly locale: string;
  /** Whether the playground has live members. Their timing differs each time, and so may the visit. */
  readonly isLive: boolean;
}

const LESSONS = lessonSlugs().map((slug) => `learn/${lessonName(slug)}`);
const OTHER_PAGES = [
  "incidents/quota-full",
  "setup/machines",
  "moments",
  "snapshot",
  "possible",
  "run?g=moreThanHalf",
];
const CLUSTERS = ["run?sites=2+2+1", "run?n=9"];
/** Where the visitors start, by seed: every other one in the playground. */
const HOMES = [OTHER_PAGES, [""], LESSONS, [""], ["lab"], [""], CLUSTERS, [""]];
/** The screen is checked on Watch, in the lessons and on Sizing. */
const MAIN_PAGES = /^[^#]*(#\/?((run|learn|lab)\b.*)?)?$/;
const STEPS_REMEMBERED = 14;
const STEP_SECONDS_MAX = 90;
/** Errors of a step that a navigation has interrupted. */
const INTERRUPTED =
  /context was destroyed|interrupted by another navigation|ERR_ABORTED|Not attached to an active page/;

/**
 * @param chosen what the seed does not decide.
 * @returns all steps, and each fault once, with the last steps before it.
 */
export async function runMonkey(
  url: string,
  { seed, stepCount, ...chosen }: Record<"seed" | "stepCount", number> & Partial<Visit>,
): Promise<Record<"steps" | "faults", readonly string[]>> {
  const prng = new Prng(seed);
  const visit = { ...randomVisit(seed, prng), ...chosen };
  const { screen, locale, hasTouch, isLive } = visit;
  await using context = await newVisitor(
    { viewport: screen, locale, hasTouch, acceptDownloads: false },
    { frameMs: 0 },
  );
  // Whatever the monkey types, nothing but the site is contacted.
  await context.route(({ href }) => !href.startsWith(url), (route) => route.abort("blockedbyclient"));
  await context.routeWebSocket(/./, (socket) => socket.close());
  await context.addInitScript(fenceIn);
  await context.addInitScript(() =>
    addEventListener("pointerdown", () => Reflect.set(globalThis, "hasUsedPointer", true), true)
  );
  const paused = await openPausedPage(context, { seed, isLive }), { page } = paused;
  const heard: string[] = [], faults = new Map<string, string>();
  listenForComplaints(page, heard);
  const home = `${url}#/${visit.home}`, steps: string[] = [];
  await open(paused, home);

  let wantsRing = true;
  const step = async (): Promise<void> => {
    const hasStrayed = page.url().split("#")[1]?.split("?")[0] !== home.split("#")[1]!.split("?")[0];
    if (!page.url().startsWith(url) || (hasStrayed && prng.chance(200))) await open(paused, home);
    const next = await nextStep(paused, prng, visit);
    steps.push(next.description);
    await next.perform();
    await paused.untilOpen();
    for (let count = prng.pick([1, 1, 1, 1, 1, 3]); count > 0; count--) await paused.tick();
    // Until the first press on a page, the browser decides about the ring.
    const isUntouched = await page.evaluate(() => !Reflect.has(globalThis, "hasUsedPointer"));
    wantsRing = isUntouched || (next.wantsRing ?? wantsRing);
    heard.push(...await lastingFaults(paused, wantsRing));
  };
  for (let isStuck = false; steps.length < stepCount && !isStuck;) {
    await withDeadline(step(), STEP_SECONDS_MAX, verbatim("the page does not respond")).catch(
      ({ message }: Error) => {
        isStuck = !INTERRUPTED.test(message);
        if (isStuck) heard.push(message);
      },
    );
    for (const fault of heard.splice(0).filter((text) => !text.includes("ERR_BLOCKED_BY_CLIENT"))) {
      const key = fault.replace(/\d+/g, "#").slice(0, 60);
      const { width, height } = page.viewportSize()!;
      const address = page.url().slice(url.length, url.length + 100);
      const where = `seed ${seed}, step ${steps.length}, ${width}×${height}, at ${address}`;
      if (!faults.has(key)) {
        faults.set(key, `${fault}\n  ${where}: ${steps.slice(-STEPS_REMEMBERED).join(" | ")}`);
      }
    }
  }
  const path = saveSteps({ seed, home: visit.home }, steps);
  return { steps, faults: [...faults.values()].map((fault) => `${fault}\n  all steps: ${path}`) };
}

function randomVisit(seed: number, prng: Prng): Visit {
  const screen = prng.pick(Object.values(SCREENS));
  return {
    screen,
    locale: prng.pick(["en-US", "zh-CN"]),
    home: prng.pick(HOMES[seed % HOMES.length]!),
    hasTouch: screen.width < 1000,
    isSettled: false,
    isLive: false,
  };
}

/** The page gets a few frames to catch up with a new address or size. */
async function lastingFaults({ page, tick }: PausedPage, wantsRing: boolean): Promise<readonly string[]> {
  const look = async () => {
    const screenChecks = [...SCREEN_CHECKS, ...wantsRing ? [] : [shownRing]];
    const checks = [visibleFaults, ...MAIN_PAGES.test(page.url()) ? screenChecks : []];
    return (await Promise.all(checks.map((check) => page.evaluate(check)))).flat();
  };
  const first = await look();
  if (first.length === 0) return [];
  for (let count = 0; count < 3; count++) await tick();
  return (await look()).filter((fault) => first.includes(fault));
}

async function open({ page, untilOpen }: PausedPage, address: string): Promise<void> {
  await page.goto(address);
  await untilOpen();
}

function saveSteps(
  { seed, home }: { readonly seed: number; readonly home: string },
  steps: readonly string[],
): string {
  const path = fileURLToPath(
    new URL(`../../out/monkey/${seed} ${home.replace(/\W+/g, "-")}.txt`, import.meta.url),
  );
  Deno.mkdirSync(dirname(path), { recursive: true });
  Deno.writeTextFileSync(path, steps.map((step) => `${step}\n`).join(""));
  return path;
}
