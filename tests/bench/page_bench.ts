/// <reference lib="dom" />
// The site in a fresh profile of real Chromium: how soon it is interactive, what a frame costs while a
// cluster runs, and how quickly a past moment is shown when the time bar is dragged.

import { mean } from "d3";
import type { Page } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import type { KvStore } from "#core/member/kv/kv_store.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { isChosen } from "#workers/tools/bench/comparison.ts";
import { sampleSnapshot } from "../snapshot/sample_snapshot.ts";
import { closeAll, visit } from "../support/browser.ts";
import { frameTimes, quantile, waitInPage } from "./frame_times.ts";
import { measureLiveView } from "./live_view_costs.ts";
import { stepTime } from "./stepped_time.ts";

declare const flotilla: FlotillaConsole;

const ROUND_COUNT = 5;
const FRAMES_PER_SECOND = 60;
const LONG_LOAD = { scale: 1 / 40, realMs: 25 * 60_000 };

const CASES = {
  visit: () => medianOf("page, first visit to running members, ms", () => firstMembersMs()),
  idle: idleFrames,
  stepped: steppedLoad,
  longest: longestLiveFrame,
  lecture: framesAfterLongLoad,
  scrubbing,
  sizing: measuringAll,
  snapshot: openingSnapshot,
  crashes: () => medianOf("100 crashes of 9 members, ms", () => hundredCrashesMs()),
  attached: () => measureLiveView(report),
};
for (const [name, measure] of Object.entries(CASES)) if (isChosen(name)) await measure();
await closeAll();

/** From opening the page until running members are drawn. The intro then shows their election slowly. */
function firstMembersMs(): Promise<number> {
  return visit("site", async (page, url) => {
    const startedMs = performance.now();
    await page.goto(url);
    // A locator would look only twice a second.
    await page.waitForFunction(() => document.querySelector('[data-role="follower"]') !== null);
    return performance.now() - startedMs;
  });
}

async function medianOf(what: string, measure: () => Promise<number>): Promise<void> {
  const times: number[] = [];
  for (let round = 0; round < ROUND_COUNT; round++) times.push(await measure());
  times.sort((a, b) => a - b);
  report(what, quantile(times, 0.5), `${Math.round(times[0]!)} to ${Math.round(times.at(-1)!)}`);
}

/** Main-thread milliseconds of a frame. Target for the 95th percentile: 8. */
async function idleFrames(): Promise<void> {
  await visit("site", async (page, url) => {
    await openWith(page, url, 5);
    await page.evaluate(() => flotilla.speed(1 / 80));
    await waitInPage(page, 2_000);
    const costs = await frameTimes(page, 8_000);
    const note = `p95; median ${quantile(costs, 0.5).toFixed(1)}, ${costs.length} frames`;
    report("frame, 5 members in teaching time, ms", quantile(costs, 0.95), note, 1);
  });
}

/** Main-thread milliseconds in a second of a simulated run under load. Target: at most 5% of the frames are late. */
async function steppedLoad(): Promise<void> {
  await visit("site", async (page, url) => {
    await page.goto(`${url}#/run?n=9&s=7`);
    await page.locator("[data-member]").first().waitFor();
    await page.evaluate(stepTime);
    await page.evaluate(async () => {
      flotilla.speed(1);
      flotilla.resumeClock();
      while (flotilla.run().nowMs < 700) await new Promise(requestAnimationFrame);
    });
    await page.evaluate(startWriters);
    await waitInPage(page, 3_000);
    const costs = await frameTimes(page, 6_000);
    const lateShare = costs.filter((ms) => ms > 1_000 / FRAMES_PER_SECOND).length / costs.length;
    const note = `p95 of a frame ${quantile(costs, 0.95).toFixed(1)}, ${(100 * lateShare).toFixed(0)}% late`;
    report("9 members, 8 writers, stepped, ms/s", mean(costs)! * FRAMES_PER_SECOND, note);
  });
}

/** The same load on live members. A percentile would depend on how many frames the machine drops. Target: 50. */
async function longestLiveFrame(): Promise<void> {
  await visit("site", async (page, url) => {
    await openWith(page, url, 9);
    await page.evaluate(startWriters);
    await waitInPage(page, 2_000);
    const costs = await frameTimes(page, 8_000);
    report("9 live members, 8 writers, longest frame", costs.at(-1)!, `ms; of ${costs.length} frames`);
  });
}

/** Runs in the page. Each of eight writers writes again as soon as its last write is answered. */
function startWriters(): void {
  const write = (writer: number, count: number): void => {
    flotilla.put(`k${writer}`, String(count)).catch(() => {}).finally(() =>
      setTimeout(() => write(writer, count + 1), 5)
    );
  };
  flotilla.speed(1 / 80);
  for (let writer = 0; writer < 8; writer++) write(writer, 1);
}

/**
 * The mean cost of a frame at the end of a long load, as a ratio to its beginning. The time between them passes at
 * full speed. Target: 1.5.
 */
async function framesAfterLongLoad(): Promise<void> {
  await visit("site", async (page, url) => {
    const meanCostMs = async () => {
      await page.evaluate((scale) => flotilla.speed(scale), LONG_LOAD.scale);
      return mean(await frameTimes(page, 12_000))!;
    };
    await openWith(page, url, 3);
    await page.keyboard.press("m");
    await page.locator("button[data-load]").click();
    await page.keyboard.press("m");
    const firstMs = await meanCostMs();

    await page.evaluate(() => flotilla.speed(1));
    const endMs = await page.evaluate(() => flotilla.run().nowMs) + LONG_LOAD.realMs * LONG_LOAD.scale;
    await page.waitForFunction((ms) => flotilla.run().nowMs > ms, endMs, { timeout: 300_000 });
    const lastMs = await meanCostMs();
    const note = `${firstMs.toFixed(1)} ms, then ${lastMs.toFixed(1)} ms`;
    report("frame after 25 minutes' load, ratio", lastMs / firstMs, note, 2);
  });
}

/**
 * A hundred random moments of a live run. Target: 120 ms at the 95th percentile, and every replay equal to
 * its recording.
 */
async function scrubbing(): Promise<void> {
  await visit("site", async (page, url) => {
    await openWith(page, url, 5);
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(async () => {
      for (let count = 0; count < 200; count++) {
        await flotilla.put(`k${count % 7}`, String(count)).catch(() => {});
      }
    });
    const { spentMs, disagreed, spanMs } = await page.evaluate(async () => {
      const { nowMs } = flotilla.run();
      const spentMs: number[] = [];
      let disagreed = 0;
      for (let at = 0; at < 100; at++) {
        const wantedMs = 1_500 + Math.random() * (nowMs - 1_600);
        const startedMs = performance.now();
        await flotilla.lookAt(wantedMs);
        spentMs.push(performance.now() - startedMs);
        if (document.querySelector("[data-disagrees]") !== null) disagreed += 1;
      }
      return { spentMs, disagreed, spanMs: nowMs };
    });
    spentMs.sort((a, b) => a - b);
    report(
      "scrubbing to a moment of a live run, ms",
      quantile(spentMs, 0.95),
      `p95; median ${quantile(spentMs, 0.5).toFixed(0)}, of ${
        (spanMs / 1_000).toFixed(1)
      } s of cluster time, ${disagreed} of 100 disagreed`,
    );
  });
}

/** Every failure and every cut of all nine sizes, and the years. Wanted: 20 s on two cores. */
async function measuringAll(): Promise<void> {
  await visit("site", async (page, url) => {
    await page.goto(`${url}fault-tolerance/`);
    await page.locator("[data-hydrated]").getByText("Check by simulation").click();
    const startedMs = performance.now();
    await page.getByRole("button", { name: "Simulate", exact: true }).click();
    await page.locator("[data-simulation=finished]").waitFor({ timeout: 120_000 });
    report("sizing lab, all measured, s", (performance.now() - startedMs) / 1_000, "wanted: 20", 1);
  });
}

/** Ten times the size of a small Kubernetes cluster's snapshot: 200,000 keys in 100 MB. */
async function openingSnapshot(): Promise<void> {
  const path = Deno.makeTempFileSync({ suffix: ".db" }), value = new Uint8Array(400).fill(97);
  const addKeys = (kv: KvStore) => {
    for (let at = 0; at < 200_000; at++) {
      kv.apply(putRequest({ key: utf8(`/registry/pods/default/web-${at}`), value }));
    }
  };
  Deno.writeFileSync(path, sampleSnapshot(addKeys));
  const untilFound = async (page: Page, count: number, act: () => Promise<void>) => {
    const startedMs = performance.now();
    await act();
    await page.waitForFunction((count) => document.querySelector(`[data-found="${count}"]`), count);
    return performance.now() - startedMs;
  };
  await visit("site", async (page, url) => {
    await page.goto(`${url}#/snapshot`);
    const input = page.locator("main input[type=file]");
    await input.waitFor({ state: "attached" });
    const openMs = await untilFound(page, 200_152, () => input.setInputFiles(path));
    report("opening a snapshot of 100 MB, ms", openMs, "until its keys are listed");
    const searchMs = await untilFound(
      page,
      111,
      () => page.locator("main input[type=search]").fill("web-1999"),
    );
    report("searching its 200,000 keys, ms", searchMs, "111 found");
  }).finally(() => Deno.removeSync(path));
}

/** From the press until the last figure, with the start of the worker. */
function hundredCrashesMs(): Promise<number> {
  return visit("site", async (page, url) => {
    await page.goto(`${url}#/run?n=9&s=7`);
    await page.locator("[data-tool=timing]").click();
    const button = page.getByRole("button", { name: "Crash the leader 100 times" });
    await button.waitFor();
    const startedMs = performance.now();
    await button.click();
    await page.waitForFunction(() => document.body.textContent!.includes("In a minute with no crash"));
    return performance.now() - startedMs;
  });
}

async function openWith(page: Page, url: string, size: number): Promise<void> {
  await page.goto(url);
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await page.waitForFunction(() => flotilla.leader() !== null);
  await page.evaluate((members) => flotilla.startOver({ size: members }), size);
  await page.waitForFunction(
    (members) => flotilla.members().length === members && flotilla.leader() !== null,
    size,
  );
}

function report(what: string, value: number, note: string, digits = 0): void {
  console.log(`${what.padEnd(42)} ${value.toFixed(digits).padStart(10)}   (${note})`);
}
