/// <reference lib="dom" />
// A snapshot file opened in a real Chromium: figures, keys, history, files that are not snapshots, and a
// cluster from it.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";
import { utf8 } from "#core/base/bytes.ts";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import { snapshotZh } from "#web/pages/snapshot/zh.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { browserTest } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { sampleSnapshot } from "./sample_snapshot.ts";
import { expect } from "../support/shown.ts";

declare const flotilla: FlotillaConsole;

const FILE = sampleSnapshot();
async function give(page: Page, name: string, bytes: Uint8Array): Promise<void> {
  const file = { name, mimeType: "application/octet-stream", buffer: Buffer.from(bytes) };
  await page.setInputFiles("main input[type=file]", file);
}

browserTest(
  "a snapshot opens with its figures, keys are found, and a key shows its history",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    await page.getByRole("button", { name: snapshotEn.choose }).waitFor();
    assert.deepEqual(await violationsOf(page, "#app"), []);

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
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await page.getByRole("searchbox").fill("olou");
    await page.waitForSelector("[data-found='1']");
    await page.getByRole("button", { name: "colour" }).click();
    await page.waitForFunction(() => document.querySelectorAll(".history li").length === 3);
    await expect(page.locator(".history")).toHaveText(/blue[\s\S]*green[\s\S]*red/, { useInnerText: true });
    await page.getByRole("searchbox").fill("nowhere");
    await page.getByText(snapshotEn.noneFound).waitFor();
  },
);

browserTest(
  "for files that are not snapshots the error is shown, on a phone and in Chinese",
  "blank",
  async ({ page, url }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`${url}?lang=zh#/snapshot`);
    await give(page, "猫.png", utf8("no database at all"));
    await page.getByRole("alert").filter({ hasText: "猫.png" }).waitFor();
    assert.deepEqual(await violationsOf(page, "#app"), []);

    await give(page, "cut.db", FILE.subarray(0, 9000));
    await page.getByRole("alert").filter({ hasText: "cut.db" }).waitFor();
    await expect(page.getByRole("button", { name: snapshotZh.readAnyway })).toHaveCount(0);

    await give(page, "db", FILE.subarray(0, FILE.length - 32));
    await page.getByRole("alert").filter({ hasText: "SHA-256" }).waitFor();
    await page.getByRole("button", { name: snapshotZh.readAnyway }).click();
    await page.waitForSelector("[data-hash-verdict=missing]");
    assert.deepEqual(await violationsOf(page, "#app"), []);
    const isWide = await page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
    assert.equal(isWide, false);
  },
);

browserTest(
  "a cluster starts with the keys of a snapshot, and keeps them after a reload",
  "site",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    await give(page, "backup.db", FILE);
    await page.getByRole("button", { name: snapshotEn.restoreHere(3) }).click();
    await page.getByRole("button", { name: snapshotEn.restore, exact: true }).click();

    await page.waitForSelector("[data-member='infra3']");
    await page.evaluate(() => flotilla.speed(1));
    await page.waitForFunction(() => flotilla.leader() !== null);
    assert.equal(await page.evaluate(async () => (await flotilla.get("colour"))?.value), "blue");
    await page.evaluate(() => flotilla.put("colour", "black"));
    const members = await page.evaluate(() =>
      flotilla.members().map(({ name, revision }) => ({ name, revision }))
    );
    assert.equal(members.length, 3);
    assert.ok(members.every(({ revision }) => revision >= 157), JSON.stringify(members));

    await page.reload();
    await page.waitForFunction(() => typeof flotilla === "object" && flotilla.leader() !== null);
    assert.equal(await page.evaluate(async () => (await flotilla.get("colour"))?.value), "black");
    assert.equal(await page.evaluate(async () => (await flotilla.get("k/001"))?.value), "value 1");
  },
);

browserTest(
  "choosing another file while one is being read shows no error",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/snapshot`);
    await page.evaluate(() => void (Blob.prototype.arrayBuffer = () => new Promise(() => {})));

    await give(page, "first.db", FILE);
    await give(page, "second.db", FILE);

    await expect(page.locator("main :is(.wait, .warn)")).toHaveText([
      snapshotEn.reading("second.db"),
    ], { useInnerText: true });
  },
);
