/// <reference lib="dom" />
// A seeded, impatient visitor who clicks, taps, types, drags and navigates at random. Live members have clocks of
// their own, so a seed does not repeat a visit exactly; each fault is reported with the steps before it.

import { lessonName } from "#core/teaching/lessons/evidence/mod.ts";
import { lessonSlugs } from "#lessons/course.ts";
import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import { verbatim } from "#core/base/reason.ts";
import { withDeadline } from "#workers/browser/deadline.ts";
import { listenForComplaints, newVisitor } from "../../support/browser.ts";
import { fenceIn, visibleFaults } from "./in_page.ts";
import { SCREEN_CHECKS, scrollPositions, shownContent, shownRing } from "./screen_faults.ts";
import { type Habits, nextStep, SCREENS, type Step } from "./steps.ts";

export interface Visit extends Habits {
  /** The address after `#/`. */
  readonly home: string;
  readonly screen: { readonly width: number; readonly height: number };
  readonly locale: string;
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
 * @returns each fault once, with the steps that led to it.
 */
export async function runMonkey(
  url: string,
  { seed, stepCount, ...chosen }: Record<"seed" | "stepCount", number> & Partial<Visit>,
): Promise<readonly string[]> {
  const prng = new Prng(seed);
  const visit = { ...randomVisit(seed, prng), ...chosen };
  const { screen, locale, hasTouch } = visit;
  await using context = await newVisitor({ viewport: screen, locale, hasTouch, acceptDownloads: false });
  // Whatever the monkey types, nothing but the site is contacted.
  await context.route(({ href }) => !href.startsWith(url), (route) => route.abort("blockedbyclient"));
  await context.routeWebSocket(/./, (socket) => socket.close());
  await context.addInitScript(fenceIn);
  await context.addInitScript(() =>
    addEventListener("pointerdown", () => Reflect.set(globalThis, "hasUsedPointer", true), true)
  );
  const page = await context.newPage(), heard: string[] = [], faults = new Map<string, string>();
  listenForComplaints(page, heard);
  const home = `${url}#/${visit.home}`, steps: string[] = [];
  await open(page, home);

  let wantsRing = true;
  const step = async (): Promise<void> => {
    const hasStrayed = page.url().split("#")[1]?.split("?")[0] !== home.split("#")[1]!.split("?")[0];
    if (!page.url().startsWith(url) || (hasStrayed && prng.chance(200))) await open(page, home);
    const next = await nextStep(page, prng, visit);
    steps.push(next.description);
    heard.push(...await perform(page, next));
    await page.waitForTimeout(prng.pick([0, 0, 0, 0, 30, 200]));
    // Until the first press on a page, the browser decides about the ring.
    const isUntouched = await page.evaluate(() => !Reflect.has(globalThis, "hasUsedPointer"));
    wantsRing = isUntouched || (next.wantsRing ?? wantsRing);
    heard.push(...await lastingFaults(page, wantsRing));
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
  return [...faults.values()];
}

function randomVisit(seed: number, prng: Prng): Visit {
  const screen = prng.pick(Object.values(SCREENS));
  return {
    screen,
    locale: prng.pick(["en-US", "zh-CN"]),
    home: prng.pick(HOMES[seed % HOMES.length]!),
    hasTouch: screen.width < 1000,
    isSettled: false,
  };
}

/** @returns a scroll that the step did not ask for. */
async function perform(page: Page, step: Step): Promise<readonly string[]> {
  if (!step.staysPut || !MAIN_PAGES.test(page.url())) {
    await step.perform();
    return [];
  }
  await page.locator("[data-navigating]").waitFor({ state: "detached" });
  // The content is read first and last, so that no change between the two positions is missed.
  const content = await page.evaluate(shownContent);
  const before = await page.evaluate(scrollPositions);
  await step.perform();
  const after = await page.evaluate(scrollPositions);
  const hasMoved = after !== before && await page.evaluate(shownContent) === content;
  return hasMoved ? [`scrolled from ${before} to ${after}`] : [];
}

/** The page gets a few frames to catch up with a new address or size. */
async function lastingFaults(page: Page, wantsRing: boolean): Promise<readonly string[]> {
  const look = async () => {
    const screenChecks = [...SCREEN_CHECKS, ...wantsRing ? [] : [shownRing]];
    const checks = [visibleFaults, ...MAIN_PAGES.test(page.url()) ? screenChecks : []];
    return (await Promise.all(checks.map((check) => page.evaluate(check)))).flat();
  };
  const first = await look();
  if (first.length === 0) return [];
  await settle(page);
  return (await look()).filter((fault) => first.includes(fault));
}

async function settle(page: Page): Promise<void> {
  await page.locator("[data-navigating]").waitFor({ state: "detached" });
  await page.evaluate(async () => {
    for (let count = 0; count < 3; count++) await new Promise(requestAnimationFrame);
    const moves = document.getAnimations().filter((one) => one instanceof CSSTransition);
    await Promise.allSettled(moves.map(({ finished }) => finished));
  });
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator("main").first().waitFor({ state: "attached" });
}
