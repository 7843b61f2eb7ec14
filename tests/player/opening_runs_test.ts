/// <reference lib="dom" />
// Links and files that cannot be opened, and a run that violates an invariant.

import { Buffer } from "node:buffer";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { galleryFile, galleryRecord } from "#core/cluster/timeline/gallery/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { plainToJson } from "#core/cluster/encoding/plain_json.ts";
import { fileOf, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { packState } from "#core/cluster/encoding/state_text.ts";
import { zh } from "#web/text/zh.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { assertShown, expect } from "../support/shown.ts";
import { openPlayground } from "../support/watch_steps.ts";
import { runThroughFailover } from "./time_steps.ts";
import { alertsOf } from "../support/page_parts.ts";

declare const flotilla: FlotillaConsole;

pageTest(
  "a broken link, one of a newer version and a file that is not a run each show a message",
  "site",
  async ({ page, url }) => {
    await openPlayground(page);
    const notice = alertsOf(page);
    const cases: readonly (readonly [string, RegExp])[] = [
      ["#/run?s=zz&n=3", /cannot be opened: its field "s" is missing or invalid/],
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
  },
);

pageTest(
  "a violation freezes the stage, and names the rule, the event and the members",
  "site",
  async ({ page }) => {
    await runThroughFailover(page);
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
  },
);

/**
 * A run whose cluster has one committed entry that differs in one member's memory: no correct run has this
 * state. Its members lack a rule, or the run would be refused as damaged.
 */
function brokenRun(): string {
  const plan: ClusterPlan = {
    size: 3,
    profile: "teaching",
    rules: "etcd",
    seed: 9,
    broken: "appendNamesPrevious",
  };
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

pageTest("damage to a saved cluster that shows late is not called a violation", "site", async ({ page }) => {
  const run = new SimRun({ plan: { size: 3, profile: "etcd", rules: "etcd", seed: 1 } });
  run.advanceTo(3_000);
  const saved = { ...fileOf(run), from: run.sim.capture(), eventsBefore: run.eventNumber };
  const file = JSON.parse(runFileToText(saved));
  const [damaged, other] = file.from.slots;
  damaged.disk = other.disk;
  await openPlayground(page);
  await page.getByRole("button", { name: "Files", exact: true }).click();
  const buffer = Buffer.from(JSON.stringify(file));
  await page.locator("input[type=file]").setInputFiles({
    name: "x.json",
    mimeType: "application/json",
    buffer,
  });
  await page.waitForFunction(() => flotilla.run().kind === "run");

  await page.evaluate((name) => flotilla.crash(name), damaged.info.name);
  await page.getByRole("button", { name: /^Restart infra/ }).click();

  await alertsOf(page).getByText("may be damaged, or Flotilla may have a bug").waitFor();
  await expect(page.locator("[data-violation]")).toHaveCount(0);
  await expect(page.locator("[data-invariants]")).toHaveText(/No invariant is checked/);
});

pageTest(
  "a violation after a saved cluster with a weakened rule warns of the file",
  "site",
  async ({ page }) => {
    const record = galleryRecord("oneVotePerTerm")!;
    const file = galleryFile(record);
    const run = new SimRun({ ...file, from: new SimRun(file).sim.capture() });
    run.advanceTo(record.endMs + 1);
    const buffer = Buffer.from(runFileToText(fileOf(run)));
    await openPlayground(page);
    await page.getByRole("button", { name: "Files", exact: true }).click();

    await page.locator("input[type=file]").setInputFiles({
      name: "x.json",
      mimeType: "application/json",
      buffer,
    });

    await expect(page.locator("[data-violation=oneLeaderPerTerm]")).toContainText(
      "damage to the file could also",
    );
  },
);
