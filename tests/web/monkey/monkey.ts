/// <reference lib="dom" />
// A seeded, impatient visitor who clicks, types, drags and navigates at random. Live members have clocks of
// their own, so a seed does not repeat a visit exactly; each fault is reported with the steps before it.

import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import { verbatim } from "#core/base/reason.ts";
import { withDeadline } from "#workers/browser/deadline.ts";
import { listenForComplaints, newVisitor } from "../../support/browser.ts";
import { fenceIn, visibleFaults } from "./in_page.ts";
import { nextStep, SCREENS } from "./steps.ts";

const LESSONS = Array.from({ length: 24 }, (_, at) => `learn/${at + 1}`);
const OTHER_PAGES = [
  "incidents/quota-full",
  "setup/machines",
  "moments",
  "snapshot",
  "possible",
  "run?g=moreThanHalf",
];
/** Where the visitors start, by seed: every other one in the playground. */
const HOMES = [OTHER_PAGES, [""], LESSONS, [""], ["lab"], [""], ["run?sites=2+2+1"], [""]];
const STEPS_REMEMBERED = 14;
const STEP_SECONDS_MAX = 90;
/** Errors of a step that a navigation has interrupted. */
const INTERRUPTED =
  /context was destroyed|interrupted by another navigation|ERR_ABORTED|Not attached to an active page/;

/** @returns each fault once, with the steps that led to it. */
export async function runMonkey(
  url: string,
  { seed, stepCount }: Record<"seed" | "stepCount", number>,
): Promise<readonly string[]> {
  const prng = new Prng(seed);
  await using context = await newVisitor({
    viewport: prng.pick(SCREENS),
    locale: prng.pick(["en-US", "en-US", "zh-CN"]),
    acceptDownloads: false,
  });
  // Whatever the monkey types, nothing but the site is contacted.
  await context.route(({ href }) => !href.startsWith(url), (route) => route.abort("blockedbyclient"));
  await context.routeWebSocket(/./, (socket) => socket.close());
  await context.addInitScript(fenceIn);
  const page = await context.newPage(), heard: string[] = [], faults = new Map<string, string>();
  listenForComplaints(page, heard);
  const home = `${url}#/${prng.pick(HOMES[seed % HOMES.length]!)}`, steps: string[] = [];
  await open(page, home);

  const step = async (): Promise<void> => {
    const hasStrayed = page.url().split("#")[1]?.split("?")[0] !== home.split("#")[1]!.split("?")[0];
    if (!page.url().startsWith(url) || (hasStrayed && prng.chance(200))) await open(page, home);
    const [description, perform] = await nextStep(page, prng);
    steps.push(description);
    await perform();
    await page.waitForTimeout(prng.pick([0, 0, 0, 0, 30, 200]));
    // The page gets a few frames to catch up with a new address or size.
    if ((await page.evaluate(visibleFaults)).length === 0) return;
    await page.locator("[data-navigating]").waitFor({ state: "detached" });
    for (let count = 0; count < 3; count++) await page.evaluate(() => new Promise(requestAnimationFrame));
    heard.push(...await page.evaluate(visibleFaults));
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
      const where = `seed ${seed}, step ${steps.length}, at ${
        page.url().slice(url.length, url.length + 100)
      }`;
      if (!faults.has(key)) {
        faults.set(key, `${fault}\n  ${where}: ${steps.slice(-STEPS_REMEMBERED).join(" | ")}`);
      }
    }
  }
  return [...faults.values()];
}

async function open(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await page.locator("main").first().waitFor({ state: "attached" });
}
