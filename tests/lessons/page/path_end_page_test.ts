/// <reference lib="dom" />
// The last lesson of the path, and the list of lessons with the finished progress of release 0.5.0.

import { learnEn } from "#web/pages/lessons/en.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";

/** The lessons of the released path, with their numbers of steps. */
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
  "the last lesson plays first, and its one command then stays to the end",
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
    await page.getByText("0 of 7").waitFor();
    await page.evaluate(storeFinished, { ...PROGRESS, stepCounts: RELEASED_PATH });

    await page.reload();

    await page.getByText("6 of 7").waitFor();
    await expect(page.locator("[data-lesson-row][data-state=done]")).toHaveCount(7);

    await page.goto(`${url}#/learn/your-cluster`);
    for (const name of [...GOALS, "Finish"]) await page.getByRole("button", { name }).click();
    await page.getByRole("link", { name: learnEn.beyond }).click();

    await page.getByText("7 of 7").waitFor();
  },
);

/** Runs in the page. */
function storeFinished(
  { database, table, stepCounts }: typeof PROGRESS & { stepCounts: Record<string, number> },
): Promise<void> {
  return new Promise((resolve) => {
    const request = indexedDB.open(database, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(table);
    request.onsuccess = () => {
      const transaction = request.result.transaction(table, "readwrite");
      for (const [slug, step] of Object.entries(stepCounts)) {
        const progress = { slug, step, stepId: "", revealed: false, said: {}, decidedAt: {} };
        transaction.objectStore(table).put({ progress, done: true }, slug);
      }
      transaction.oncomplete = () => resolve(request.result.close());
    };
  });
}
