/// <reference lib="dom" />
// Pages without a cluster, each in a fresh profile of Chromium: how soon their heading is drawn, and what
// they cost while nothing moves.

import type { Page } from "playwright-core";
import { closeAll, visit } from "../support/browser.ts";

const ROUND_COUNT = 3;
/** After the heading: pictures arrive, and the browser ends its own start. */
const SETTLE_MS = 3_000;
const IDLE_MS = 3_000;

console.log("page        drawn, ms   workers   idle, share of a core (median of three visits)");
for (const pageName of ["setup", "write", "learn", "possible"]) {
  const visits = [];
  for (let round = 0; round < ROUND_COUNT; round++) {
    visits.push(await visit("site", (page, url) => measure(page, `${url}#/${pageName}`)));
  }
  const [drawnMs, workers, share] = [0, 1, 2].map((at) =>
    visits.map((one) => one[at]!).sort((a, b) => a - b)[ROUND_COUNT >> 1]!
  );
  console.log(
    `#/${pageName}`.padEnd(12) + drawnMs!.toFixed(0).padStart(9) + String(workers).padStart(10) +
      share!.toFixed(3).padStart(9),
  );
}
await closeAll();

async function measure(page: Page, address: string): Promise<readonly number[]> {
  await page.goto(address, { waitUntil: "commit" });
  const drawn = await page.waitForFunction(() => document.querySelector("h1") !== null && performance.now());
  await page.waitForTimeout(SETTLE_MS);
  const before = await processorSeconds(page);
  await page.waitForTimeout(IDLE_MS);
  const idleSeconds = await processorSeconds(page) - before;
  return [Number(await drawn.jsonValue()), page.workers().length, idleSeconds / (IDLE_MS / 1000)];
}

/** Of the processes that run pages and their workers. */
async function processorSeconds(page: Page): Promise<number> {
  const devtools = await page.context().browser()!.newBrowserCDPSession();
  const { processInfo } = await devtools.send("SystemInfo.getProcessInfo");
  await devtools.detach();
  return processInfo.filter(({ type }) => type === "renderer").reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
