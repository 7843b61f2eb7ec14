// The picture says each thing once, holds still, and explains its marks.

import assert from "node:assert/strict";
import { nextToTimeOut } from "#core/cluster/frame/reading.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { addressOf, settled } from "./fault_scenes.ts";
import { frameOf, put } from "./staged_runs.ts";

function writeInFlight(key: string) {
  const { run, leader, ask, wait } = settled([3]);
  ask(leader, put(key, "up"));
  wait(2);
  return addressOf(run);
}

pageTest("beside a log, a write is on its messages, and not on the discs", "blank", async ({ page, url }) => {
  await page.goto(url + await writeInFlight("/registry/pods/default/web-1"));

  await expect(page.locator("[data-carried]").first()).toHaveText(/^….*\/web-1=up$/);
  await expect(page.locator("[data-copy], [data-label]")).toHaveCount(0);
});

pageTest("without a log, the discs have their copies", {
  opens: "blank",
  viewport: { width: 390, height: 800 },
}, async ({ page, url }) => {
  await page.goto(url + await writeInFlight("y"));

  await page.getByRole("button", { name: "Terminal" }).click();

  await expect(page.locator("[data-copy]")).toHaveCount(1);
});

pageTest("the default screen has a legend, and says why the first term is 2", "site", async ({ page }) => {
  await page.getByRole("button", { name: "Skip the intro" }).click();

  await page.locator("[data-line]", { hasText: "won term 2" }).getByRole("button", { name: "Why?" }).click();
  await page.getByRole("button", { name: "Legend" }).click();

  await page.getByText("Term 1 has no leader").waitFor();
  await page.getByRole("dialog", { name: "Legend" }).getByText("Vote dots").waitFor();
});

Deno.test("the member that is named to time out next keeps its name, and does time out first", () => {
  for (let seed = 1; seed <= (IS_LONG_FORM ? 12 : 3); seed++) {
    const { run, leader, wait } = settled([5], { seed }), names = new Set();
    run.act({ kind: "crash", member: leader });
    wait(30);

    for (let next = nextToTimeOut(frameOf(run)); next !== null; next = nextToTimeOut(frameOf(run))) {
      names.add(next.member.name);
      wait(2);
    }

    assert.equal(names.size, 1, `seed ${seed}`);
    assert(run.sim.views().some(({ name, role }) => names.has(name) && role !== "follower"), `seed ${seed}`);
  }
});
