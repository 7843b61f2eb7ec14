/// <reference lib="dom" />
// Branches and saved sessions of a live cluster: the simulator replaces the real workers, and everything that the members had
// acknowledged still holds.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { founders } from "#core/cluster/member_list.ts";
import { openRun, readRunText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { additionTo } from "#workers/browser/leader_requests.ts";
import { browserTest } from "../support/browser.ts";
import type { Harness } from "../support/harness/main.ts";
import { accountOf } from "../support/page_parts.ts";
import { steadyLeader, turnOnAllControls, waitForAllMembers } from "../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;
declare const harness: Harness;

browserTest(
  "a branch has every acknowledged write, also of a crashed member, however late the page is",
  "harness",
  async ({ page }) => {
    await open(page);

    const outcome = await page.evaluate(async () => {
      const cluster = harness.cluster!;
      cluster.speed(1);
      await harness.put("k", "0");
      const { id, name } = cluster.frame.members.find(({ view }) => view!.role === "follower")!;
      // The page sends a request, but handles no report in this time: the members continue among themselves.
      const answers: Promise<{ revision: number }>[] = [];
      for (let count = 1; count <= 4; count++) {
        answers.push(harness.put("k", String(count)));
        for (const untilMs = performance.now() + 60; performance.now() < untilMs;);
      }
      await harness.actOn("crash", name);
      const revisions = (await Promise.all(answers)).map(({ revision }) => revision);
      const run = await cluster.branchAt(cluster.now());
      const known = Math.max(...run.sim.views().map(({ revision }) => revision));
      run.act({ kind: "restart", member: id });
      run.advanceTo(run.nowMs + 3_000);
      return { lostCount: Math.max(...revisions) - known, violation: run.violation };
    });
    assert.deepEqual(outcome, { lostCount: 0, violation: null });
  },
);

browserTest("a saved session has an added member, also after a reload", "site", async ({ page }) => {
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await turnOnAllControls(page);
  await steadyLeader(page);
  await waitForAllMembers(page);
  await page.evaluate(() => flotilla.addMember(true));
  await waitForAllMembers(page);
  assert.deepEqual(await savedStates(page), ["running", "running", "running", "running"]);

  await page.reload();
  await page.waitForFunction(() => flotilla.leader() !== null);
  await steadyLeader(page);
  await waitForAllMembers(page);
  await page.evaluate(() => flotilla.crash("infra4"));
  assert.deepEqual(await savedStates(page), ["running", "running", "running", "stopped"]);
});

browserTest("the account of a saved session explains its writes", "site", async ({ page }) => {
  await page.getByRole("button", { name: "Skip the intro" }).click();
  await turnOnAllControls(page);
  await steadyLeader(page);
  await waitForAllMembers(page);
  await page.evaluate(() => flotilla.put("x", "1"));
  const path = await saveSession(page);

  await page.getByRole("button", { name: "Files", exact: true }).click();
  await page.locator("input[type=file]").setInputFiles(path);

  await page.getByText("This is a recording.").waitFor();
  await accountOf(page).getByText(/once [23] of 3 disks had it/).first().waitFor();
});

browserTest("an added member is recorded as joining only when it is started", "harness", async ({ page }) => {
  await open(page);
  const { request } = additionTo(founders(3), { learner: true, unixSeconds: 1 });
  const recorded = () =>
    page.evaluate(async () => (await harness.cluster!.actionsSince(0)).map(({ action }) => action.kind));

  await page.evaluate((request) => harness.cluster!.request(null, request), request);
  await page.waitForFunction(() => harness.cluster!.frame.members.length === 4);
  assert.deepEqual(await recorded(), ["request"]);

  await page.evaluate(() => harness.actOn("restart", "infra4"));
  assert.deepEqual(await recorded(), ["request", "join"]);
});

/** @returns the path of the file. */
async function saveSession(page: Page): Promise<string> {
  await page.getByRole("button", { name: "Share this moment" }).click();
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Download this run" }).click(),
  ]);
  await page.getByText("The run is saved as a file.").waitFor();
  return await download.path();
}

/** The members' states at the end of the saved session, by name. */
async function savedStates(page: Page): Promise<string[]> {
  const { sim } = openRun(readRunText(await Deno.readTextFile(await saveSession(page))).file).run;
  return sim.ids.map((id) => sim.member(id)).sort((a, b) => a.info.name.localeCompare(b.info.name))
    .map(({ state }) => state);
}

async function open(page: Page): Promise<void> {
  await page.evaluate(() => harness.openCluster({ seed: 7 }));
  await page.waitForFunction(() =>
    harness.cluster!.frame.members.every(({ state, view }) => state === "running" && view!.leader !== null)
  );
  // A leader adds no member before it has an answer from every voter.
  await page.waitForFunction(() =>
    harness.cluster!.frame.members.some(({ id, view }) =>
      view?.role === "leader" &&
      view.progress.every(({ peer, heardTicksAgo }) => peer === id || heardTicksAgo !== null)
    )
  );
}
