/// <reference lib="dom" />
// The legend draws each mark as the stage does.

import assert from "node:assert/strict";
import type { Locator } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../../support/in_process.ts";
import { openRun, steadyLeader } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const MEANINGS = {
  leader: /Leader$/,
  follower: /Follower$/,
  learner: /Learner/,
  stopped: /Stopped$/,
  candidate: /Candidate or/,
};

/** Without the class that makes it thin. */
async function outlineIn(part: Locator): Promise<string[]> {
  const classes = await part.locator(".outline").first().getAttribute("class");
  return classes!.split(" ").filter((name) => name !== "row");
}

pageTest("the legend outlines each role as the stage does", "blank", async ({ page, url }) => {
  await openRun(page, url, 5);
  const leader = await steadyLeader(page);
  const onStage = new Map<string, string[]>();
  const look = async (role: string) =>
    onStage.set(role, await outlineIn(page.locator(`[data-member][data-role=${role}]`).first()));
  await page.evaluate(() => flotilla.addMember(true));
  for (const role of ["leader", "follower", "learner"]) await look(role);
  await page.evaluate((name) => flotilla.crash(name), leader);
  for (const role of ["stopped", "candidate"]) await look(role);
  await page.evaluate(() => flotilla.pauseClock());

  await page.getByRole("button", { name: "Legend" }).click();

  const rows = page.getByRole("dialog", { name: "Legend" }).getByRole("listitem");
  for (const [role, hasText] of Object.entries(MEANINGS)) {
    assert.deepEqual(await outlineIn(rows.filter({ hasText }).first()), onStage.get(role), role);
  }
});
