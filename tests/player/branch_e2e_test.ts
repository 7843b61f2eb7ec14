/// <reference lib="dom" />
// Branches of a live cluster: the simulator replaces the real workers, and everything that the members had
// acknowledged still holds.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { founders } from "#core/cluster/member_list.ts";
import { additionTo } from "#workers/browser/leader_requests.ts";
import { browserTest } from "../support/browser.ts";
import type { Harness } from "../support/harness/main.ts";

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
