/// <reference lib="dom" />
// A snapshot file in the page: figures, keys, history, and files that are not snapshots.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import { snapshotZh } from "#web/pages/snapshot/zh.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { give } from "./page_steps.ts";
import { sampleSnapshot } from "./sample_snapshot.ts";

const FILE = sampleSnapshot();

pageTest(
  "a snapshot opens with its figures, keys are found, and a key shows its history",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    await page.getByRole("button", { name: snapshotEn.choose }).waitFor();

    await give(page, "backup.db", FILE);
    await page.waitForSelector("[data-hash-verdict=matches]");
    const summary = await page.locator(".summary").innerText();
    for (const figure of ["157", "3.4.0", "infra1", "8211f1d0f64f3269", "00000000000000aa", "600 s, 1 key"]) {
      assert.ok(summary.includes(figure), `${figure} in ${summary}`);
    }
    await page.waitForSelector("[data-found='152']");
    await expect(page.locator("tbody tr")).toHaveCount(100);
    await page.getByRole("button", { name: snapshotEn.more(52) }).click();
    await page.waitForFunction(() => document.querySelectorAll("tbody tr").length === 152);

    await page.getByRole("searchbox").fill("olou");
    await page.waitForSelector("[data-found='1']");
    await page.getByRole("button", { name: "colour" }).click();
    await page.waitForFunction(() => document.querySelectorAll(".history li").length === 3);
    await expect(page.locator(".history")).toHaveText(/blue[\s\S]*green[\s\S]*red/, { useInnerText: true });
    await page.getByRole("searchbox").fill("nowhere");
    await page.getByText(snapshotEn.noneFound).waitFor();
  },
);

pageTest(
  "for files that are not snapshots the error is shown, on a phone and in Chinese",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${url}?lang=zh#/snapshot`);
    await give(page, "猫.png", utf8("no database at all"));
    await page.getByRole("alert").filter({ hasText: "猫.png" }).waitFor();

    await give(page, "cut.db", FILE.subarray(0, 9000));
    await page.getByRole("alert").filter({ hasText: "cut.db" }).waitFor();
    await expect(page.getByRole("button", { name: snapshotZh.readAnyway })).toHaveCount(0);

    await give(page, "db", FILE.subarray(0, FILE.length - 32));
    await page.getByRole("alert").filter({ hasText: "SHA-256" }).waitFor();
    await page.getByRole("button", { name: snapshotZh.readAnyway }).click();
    await page.waitForSelector("[data-hash-verdict=missing]");
  },
);

pageTest(
  "choosing another file while one is being read shows no error",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    // The page shares this class with the test.
    const { arrayBuffer } = Blob.prototype;
    using _restore = { [Symbol.dispose]: () => void Object.assign(Blob.prototype, { arrayBuffer }) };
    Blob.prototype.arrayBuffer = () => new Promise(() => {});

    await give(page, "first.db", FILE);
    await give(page, "second.db", FILE);

    await expect(page.locator("main :is(.wait, .warn)")).toHaveText([
      snapshotEn.reading("second.db"),
    ], { useInnerText: true });
  },
);
