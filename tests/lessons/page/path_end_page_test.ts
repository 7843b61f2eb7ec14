/// <reference lib="dom" />
// The last two lessons of the path, and the list of lessons with the progress that releases stored.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { OWN_SERVICE } from "#core/teaching/lessons/mod.ts";
import { learnEn } from "#web/pages/lessons/en.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pathOf } from "#workers/command/project.js";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import PROGRESS_OF_0_12 from "./progress_of_0_12.json" with { type: "json" };

/** The lessons of the path in release 0.5.0, with their numbers of steps. */
const RELEASED_PATH = {
  "01-meet-the-crew": 3,
  "02-election": 5,
  "03-commit": 4,
  "08-stale-leader": 4,
  "04-tolerance": 6,
  "20-two-sites": 5,
  "real-thing": 4,
};
const GOALS = ["Stop site A", "Write x=2", "Bring site A back"];

pageTest(
  "lesson 7 plays first, and its one command then stays to the end",
  "blank",
  async ({ page, url }) => {
    const commands = page.locator("main pre");
    await page.goto(`${url}#/learn/your-cluster`);
    await page.getByRole("button", { name: GOALS[0] }).waitFor();
    await expect(commands).toHaveCount(0);

    for (const name of GOALS) await page.getByRole("button", { name }).click();

    await expect(commands).toHaveText([/cluster start --open --sites 2\+2\+1/]);
    await page.getByRole("button", { name: "Finish" }).click();
    await page.getByRole("heading", { name: learnEn.pathFinished }).waitFor();
    await expect(commands).toHaveText([/cluster start --open --sites 2\+2\+1/]);
  },
);

pageTest(
  "a path that was finished in a release keeps its ticks",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    await page.getByText("0 of 8").waitFor();
    const records = Object.entries(RELEASED_PATH).map(([slug, step]) => {
      const progress = { slug, step, stepId: "", revealed: false, said: {}, decidedAt: {} };
      return [slug, { progress, done: true }];
    });
    await page.evaluate(store, { ...PROGRESS, records: Object.fromEntries(records) });

    await page.reload();

    await page.getByText("6 of 8").waitFor();
    await expect(page.locator("[data-lesson-row][data-state=done]")).toHaveCount(7);

    await page.goto(`${url}#/learn/your-cluster`);
    for (const name of [...GOALS, "Finish"]) await page.getByRole("button", { name }).click();
    await page.getByRole("link", { name: learnEn.nextLesson }).click();
    await page.getByRole("heading", { name: "A service crashes" }).waitFor();
    await page.goto(`${url}#/learn`);

    await page.getByText("7 of 8").waitFor();
  },
);

pageTest(
  "seven lessons that release 0.12.0 saw finished stay so, and so do the answers on leases",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/learn`);
    await page.getByText("0 of 8").waitFor();
    await expect(page.getByText(learnEn.clusterFinished)).toHaveCount(0);
    await page.evaluate(store, { ...PROGRESS, records: PROGRESS_OF_0_12 });

    await page.reload();

    await page.getByText(learnEn.clusterFinished).waitFor();
    await expect(page.locator("[data-lesson-row][data-state=done]")).toHaveCount(7);
    await page.getByText("2 of 5 steps").waitFor();
    await page.goto(`${url}#/learn/leases/leader`);
    await page.getByRole("heading", { name: "A new leader renews every lease." }).waitFor();
  },
);

pageTest(
  "the path ends with the commands that the guide prints and CI runs",
  "blank",
  async ({ page, url }) => {
    const progress = { slug: OWN_SERVICE, step: 3, stepId: "", revealed: false, said: {}, decidedAt: {} };
    await page.goto(`${url}#/learn`);
    await page.evaluate(store, { ...PROGRESS, records: { [OWN_SERVICE]: { progress, done: true } } });
    await page.reload();
    await page.goto(`${url}#/learn/service-discovery/done`);
    await page.getByRole("link", { name: learnEn.beyond }).waitFor();

    const commands = await page.locator("main pre").allTextContents();

    assert.equal(commands.length, 3);
    for (const guide of ["docs/service-discovery.md", "docs/service-discovery.zh.md"]) {
      const lines = readFileSync(pathOf(guide), "utf8").split("\n");
      assert.deepEqual(commands.filter((command) => !lines.includes(command.trim())), []);
    }
  },
);

/** Runs in the page. */
function store({ database, table, records }: typeof PROGRESS & { records: object }): Promise<void> {
  return new Promise((resolve) => {
    const request = indexedDB.open(database, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(table);
    request.onsuccess = () => {
      const transaction = request.result.transaction(table, "readwrite");
      for (const [slug, record] of Object.entries(records)) transaction.objectStore(table).put(record, slug);
      transaction.oncomplete = () => resolve(request.result.close());
    };
  });
}
