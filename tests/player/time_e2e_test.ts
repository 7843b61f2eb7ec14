/// <reference lib="dom" />
// The time bar over a real cluster: back by mouse and by key, the present again, a branch by acting in the
// past, two runs side by side, a link and a file that open the same moment in another visitor's browser and
// in Deno.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";
import { plainToJson } from "#core/cluster/timeline/saved_runs/plain_json.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { packState } from "#core/cluster/timeline/saved_runs/state_text.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { zh } from "#web/text/zh.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { browserTest, newVisitor } from "../support/browser.ts";
import { assertShown, expect } from "../support/shown.ts";
import { turnOnAllControls } from "../support/watch_steps.ts";
import { headlineOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

browserTest(
  "the time bar seeks back and forth, invalid runs are rejected, and a violation freezes the stage",
  "site",
  async ({ page, url }) => {
    await runThroughFailover(page);

    await lookBack(page);
    await openBrokenRuns(page, url);
    await openViolation(page);
  },
);

/** By mouse to any moment, by key from event to event, and back to the present. */
async function lookBack(page: Page): Promise<void> {
  const track = page.getByRole("slider", { name: "Timeline" });
  const box = (await track.boundingBox())!;

  await page.mouse.click(box.x + box.width * 0.75, box.y + 40);
  await page.locator(".track:not([data-at=now])").waitFor();
  await headlineOf(page).locator("[data-step]").waitFor();
  await assertShown(async () => Number(await track.getAttribute("data-at")) > 0, true);
  assert.deepEqual(await track.boundingBox(), box, "the track keeps its place under the pointer");

  const at = () => track.getAttribute("data-at").then(Number);
  const from = await at();
  await page.keyboard.press(",");
  await waitForAt(page, "<", from);
  await page.waitForFunction(() =>
    Number(document.querySelector<HTMLElement>(".track")!.dataset["event"]) > 0
  );
  await expect(track).toHaveAttribute("aria-valuetext", /.{11}/);
  await assertShown(() => playheadMatchesCaption(page), true);
  const back = await at();
  await page.keyboard.press("Shift+ArrowLeft");
  await waitForAt(page, "<", back);
  const further = await at();
  await page.keyboard.press(".");
  await waitForAt(page, ">", further);
  // The very first moments: there was no leader then, and a slow member had not even started.
  await page.evaluate(() => flotilla.lookAt(0));
  await page.waitForFunction(() =>
    [...document.querySelectorAll<HTMLElement>("[data-member]")].every(({ dataset }) =>
      dataset["role"] !== "leader" && Number(dataset["term"]) <= 1
    )
  );

  await page.getByRole("button", { name: "Now", exact: true }).click();
  await page.locator(".track[data-at=now]").waitFor();
  await page.locator("[data-role=leader]").first().waitFor();
  await page.locator(".words .caption", { hasText: /is the leader|committed/ }).waitFor();
}

/** Whether the words at the playhead are the beginning of the caption. */
function playheadMatchesCaption(page: Page): Promise<boolean> {
  return page.evaluate(() => {
    const [short, long] = [".track .now", "[data-step]"].map((part) =>
      document.querySelector(part)?.textContent.trim().replace(/…$/, "") ?? ""
    );
    return short !== "" && long!.startsWith(short!);
  });
}

/** Broken links, those of a newer version and a file that is not a run each show a message. */
async function openBrokenRuns(page: Page, url: string): Promise<void> {
  const notice = page.getByRole("alert");
  const cases: readonly (readonly [string, RegExp])[] = [
    ["#/run?s=zz&n=3", /cannot be opened: its size, timing, rules or seed are invalid/],
    ["#/run?s=1&n=3&j=%%%25", /cannot be opened: a part of it is missing/],
    ["#/run?s=1&n=3&j=AAAA", /cannot be opened|is not a Flotilla run/],
    [
      "#/run?v=3&s=1&n=3&c=AAAA",
      /cannot be opened: the cluster in it cannot be read|a part of it is missing/,
    ],
    [
      "#/run?v=4&s=1&n=3&c=AAAA",
      /cannot be opened: the cluster in it cannot be read|a part of it is missing/,
    ],
    ["#/run?v=5&s=1&n=3&c=AAAA", /newer version/],
    ["#/run?v=12&j=AAAA", /a part of it is missing/],
    ["#/run?v=99&s=1&n=3", /newer version/],
    ["#/run?s=1&n=3&at=999999999", /never reaches event|cannot be opened/],
  ];
  for (const [hash, sentence] of cases) {
    await page.goto(url + hash);
    await notice.filter({ hasText: sentence }).waitFor();
  }
  await page.getByRole("button", { name: "Files", exact: true }).click();
  await page.locator("input[type=file]").setInputFiles({
    name: "x.json",
    mimeType: "application/json",
    buffer: Buffer.from("{}"),
  });
  await notice.filter({ hasText: /is not a Flotilla run/ }).waitFor();
  await page.getByRole("button", { name: "中", exact: true }).click();
  await notice.filter({ hasText: zh.runs.notOpened.notARun("") }).waitFor();
  await page.getByRole("button", { name: "EN", exact: true }).click();
  // The cluster is unchanged.
  await expect(page.locator("[data-member]")).toHaveCount(3);
}

/** The page shows the rule, the event and the members. */
async function openViolation(page: Page): Promise<void> {
  await page.locator("[data-invariants=held]").waitFor();
  await assertShown(
    async () => Number(await page.locator("[data-invariants]").getAttribute("data-checks")) > 5,
    true,
  );

  await page.getByRole("button", { name: "Files", exact: true }).click();
  await page.locator("input[type=file]").setInputFiles({
    name: "broken.json",
    mimeType: "application/json",
    buffer: Buffer.from(brokenRun()),
  });
  await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
  await page.evaluate(() => flotilla.resumeClock());

  await page.locator("[data-violation=logMatching]").waitFor();
  await page.locator("[data-invariants=broken]").waitFor();
  await page.locator("[data-clock=paused]").waitFor();
  await expect(page.locator("[data-violation]")).toHaveText(/Violated at event \d+: infra\d and infra\d/, {
    useInnerText: true,
  });
  await expect(page.locator(".violated")).toHaveCount(2);
}

browserTest(
  "acting in the past begins a branch; the original run stays, and both are shown side by side",
  "site",
  async ({ page }) => {
    const { atMs } = await runThroughFailover(page);
    await seekTo(page, atMs);
    const follower = await page.evaluate(() =>
      flotilla.members().find(({ role }) => role === "follower")!.name
    );
    const stopped = page.locator(`[data-member=${follower}][data-role=stopped]`);

    await page.evaluate((name) => flotilla.crash(name), follower);

    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await stopped.waitFor();
    // The first run does not have the change.
    await page.locator("[data-lane=A]").click();
    await stopped.waitFor({ state: "detached" });
    await page.locator("[data-lane=B]").click();
    await stopped.waitFor();
    await page.getByRole("button", { name: "Compare with run 1" }).click();
    await page.locator("[data-twin]").waitFor();
    await expect(page.locator(`[data-member=${follower}]`)).toHaveCount(2);
    await page.locator("[data-parting]").waitFor();
    await expect(page.locator("[data-parting]")).toHaveText(/The runs differ from/, { useInnerText: true });
    await page.getByRole("button", { name: "End the comparison" }).click();
    await expect(page.locator("[data-twin]")).toHaveCount(0);
  },
);

browserTest(
  "a branch still shows the disk of a member that had crashed before it began",
  "site",
  async ({ page }) => {
    await runThroughFailover(page);
    const crashed = page.locator("[data-member][data-role=stopped]");
    const name = (await crashed.getAttribute("data-member"))!;
    const lastIndex = () =>
      page.evaluate((name) => flotilla.members().find((one) => one.name === name)!.lastIndex, name);
    const before = await lastIndex();
    assert.ok(before > 0);
    const branchedAtMs = await page.evaluate(() => Math.floor(flotilla.run().nowMs));
    await seekTo(page, branchedAtMs);

    await page.evaluate(() =>
      flotilla.elect(flotilla.members().find(({ role }) => role === "follower")!.name)
    );
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();

    assert.equal(await lastIndex(), before);
    await page.waitForFunction((ms) => flotilla.run().nowMs > ms, branchedAtMs);
    await seekTo(page, branchedAtMs);
    assert.equal(await lastIndex(), before);
  },
);

browserTest(
  "a link opens the same event with the same hash for another visitor, and in Deno",
  "site",
  async ({ page, url }) => {
    const { atMs } = await runThroughFailover(page);
    await seekTo(page, atMs);
    await page.evaluate(() =>
      flotilla.elect(flotilla.members().find(({ role }) => role === "follower")!.name)
    );
    await page.locator("[data-lane=B][aria-pressed=true]").waitFor();
    await page.evaluate(() => flotilla.speed(1));
    await page.evaluate(() => flotilla.resumeClock());
    await page.waitForFunction(() => flotilla.run().eventNumber > 0 && flotilla.run().nowMs > 0);
    await page.waitForTimeout(300);
    await page.evaluate(() => flotilla.pauseClock());
    const shared = await page.evaluate(() => flotilla.run());

    await page.getByRole("button", { name: "Share this moment" }).click();
    const link = await page.locator("[data-run-link]").inputValue();
    const [address, run] = link.split("#/run?");
    assert.equal(address, `${url}?lang=en`, "it opens in the language in which it was shared");

    const query = new URLSearchParams(run);
    const reading = await readRunQuery(query);
    assert.equal(reading.kind, "run");
    if (reading.kind !== "run") return;
    const here = openRun(reading.file);
    assert.ok(here.kind === "open" && here.agrees);
    assert.equal(here.run.eventNumber, shared.eventNumber);
    assert.equal(here.run.hash, shared.hash);

    const stranger = await newVisitor({});
    try {
      const other = await stranger.newPage();
      await other.goto(link);
      await turnOnAllControls(other);
      await other.locator("[data-run-hash]").waitFor();
      await other.waitForFunction((hash) => flotilla.run().hash === hash, shared.hash);
      assert.equal(await other.evaluate(() => flotilla.run().eventNumber), shared.eventNumber);
    } finally {
      await stranger.close();
    }
  },
);

/**
 * A cluster that has written, lost its leader and elected another; returns a moment with a leader, soon after
 * the start.
 */
async function runThroughFailover(page: Page): Promise<{ atMs: number }> {
  await page.locator("[data-role=leader]").first().waitFor();
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await turnOnAllControls(page);
  await page.evaluate(() => flotilla.speed(1));
  await page.evaluate(() => flotilla.put("x", "1"));
  await page.evaluate(() => flotilla.put("x", "2"));
  await waitUntilIdle(page, { entryCount: 10, writeCount: 2 });
  const atMs = await page.evaluate(() => flotilla.run().nowMs);
  const leader = await page.evaluate(() => flotilla.leader()!);
  await page.evaluate((name) => flotilla.crash(name), leader);
  await page.waitForFunction((name) => ![null, name].includes(flotilla.leader()), leader);
  await page.evaluate(() => flotilla.put("x", "3"));
  await waitUntilIdle(page, { entryCount: 12, writeCount: 3 });
  return { atMs };
}

/**
 * Waits until no write is on its way: a member that crashes during a write may have it on its disk or not,
 * and a report that arrives after the clock has stopped would change the picture. The log begins with three
 * members, an empty entry, their three names and the cluster's version; then come this page's writes, and an
 * empty entry of each new leader. A member that asks twice to publish its name adds entries, so the writes
 * are counted, too.
 */
async function waitUntilIdle(page: Page, counts: { entryCount: number; writeCount: number }): Promise<void> {
  await page.waitForFunction(({ entryCount, writeCount }) => {
    const up = flotilla.members().filter(({ role }) => role !== "stopped");
    return up.every(({ lastIndex, applied, revision }) =>
      lastIndex >= entryCount && revision > writeCount && applied === lastIndex &&
      lastIndex === up[0]!.lastIndex
    );
  }, counts);
}

async function seekTo(page: Page, ms: number): Promise<void> {
  await page.evaluate((ms) => flotilla.lookAt(ms), ms);
  await page.locator(`.track[data-at="${ms}"]`).waitFor();
}

/**
 * A run whose cluster has one committed entry that differs in one member's memory: no correct run has this
 * state.
 */
function brokenRun(): string {
  const plan: ClusterPlan = { size: 3, profile: "teaching", rules: "etcd", seed: 9 };
  const run = new SimRun({ plan });
  run.advanceTo(1_500);
  const state = structuredClone(packState(run.sim.capture())) as ReturnType<SimRun["sim"]["capture"]>;
  const [first] = state.slots;
  const text = runFileToText({ ...fileOf(run), from: null });
  // The other members' logs may share the entry, so it is replaced and not changed.
  const { log } = first!.member!.consensus.raft.core;
  const entry = log.entries.at(-1)!;
  const data = entry.data.map((byte, at) => (at === entry.data.length - 1 ? byte ^ 1 : byte));
  Object.assign(log, { entries: log.entries.with(-1, { ...entry, data }) });
  return plainToJson({ ...JSON.parse(text), actions: [], from: state, eventsBefore: 100, at: undefined });
}

browserTest(
  "an embedded page shows the run and its time, and nothing around them",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?embed=1#/run?s=7c1f&n=5&p=teach&r=etcd&at=100`);

    await page.waitForFunction(() => document.querySelectorAll("[data-member]").length === 5);
    await page.locator(".track").waitFor();
    await expect(page.locator("header")).toHaveCount(0);
    await expect(page.locator("[data-drawer]")).toHaveCount(0);
    assert.equal(await page.evaluate(() => flotilla.run().kind), "run");
  },
);

/** Waits until the moment on the stage is before (or after) another. */
async function waitForAt(page: Page, side: "<" | ">", ms: number): Promise<void> {
  await page.waitForFunction(
    ({ side, ms }) => {
      const atMs = Number(document.querySelector<HTMLElement>(".track")!.dataset["at"]);
      return side === "<" ? atMs < ms : atMs > ms;
    },
    { side, ms },
  );
}
