/// <reference lib="dom" />
// A snapshot file in the page: figures, keys, history, and files that are not snapshots.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { snapshotEn } from "#web/pages/snapshot/en.ts";
import { snapshotZh } from "#web/pages/snapshot/zh.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { give } from "./page_steps.ts";
import { sampleSnapshot } from "./sample_snapshot.ts";

declare const flotilla: FlotillaConsole;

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
    assert.match(summary, /\d kB/);
    assert.doesNotMatch(await page.locator("main").innerText(), /skip-hash-check/);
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

pageTest("wherever a value or a list is cut, a button leads to the rest", "blank", async ({ page, url }) => {
  const lines = Array.from({ length: 12 }, (_, at) => `line ${at + 1}`).join("\n");
  const file = sampleSnapshot((kv) => {
    const put = (key: string, value: string) => kv.apply(putRequest({ key: utf8(key), value: utf8(value) }));
    put("config", `\ufeff${lines}`);
    put("large", `${"x".repeat(100_000)}END`);
    for (const end of "ab") put(`long${"-".repeat(300)}${end}`, "");
    for (let count = 1; count <= 130; count++) put("counter", `n${count}`);
    for (let id = 1; id <= 54; id++) {
      kv.apply({ kind: "leaseGrant", id: id.toString(16).padStart(16, "0"), ttl: 60 });
    }
  });
  await page.goto(`${url}#/snapshot`);
  await give(page, "backup.db", file);
  const history = page.locator(".history");
  const find = async (key: string, count = 1) => {
    await page.getByRole("searchbox").fill(key);
    await page.waitForSelector(`[data-found='${count}']`);
    await page.locator(".key").getByText(key).first().waitFor();
  };

  const leases = page.getByRole("region", { name: snapshotEn.leases });
  await leases.getByText("50 of 55").waitFor();
  await leases.getByRole("button", { name: snapshotEn.more(5) }).click();
  await expect(leases.getByRole("listitem")).toHaveCount(55);

  for (const [key, whole] of [["config", /\\ufeffline 1[^]*line 12/], ["large", /END/]] as const) {
    await find(key);
    assert.doesNotMatch(await page.locator("tbody").innerText(), /line 5|END/);
    await page.getByRole("button", { name: /Show all/ }).click();
    await history.getByText(whole).waitFor();
  }

  await find("long", 2);
  assert.equal(new Set(await page.locator(".key").allInnerTexts()).size, 2);
  await page.locator(".key").last().click();
  await history.getByText(/-b$/).waitFor();

  await find("counter");
  await page.getByRole("button", { name: "counter" }).click();
  await history.getByText("100 of 130").waitFor();
  await history.getByRole("button", { name: snapshotEn.more(30) }).evaluate((button) => {
    button.click();
    button.click();
  });
  await expect(history.getByRole("listitem")).toHaveCount(130);
  await page.getByRole("button", { name: "counter" }).click();
});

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
    await page.getByText(/restore db \\\s+--skip-hash-check/).first().waitFor();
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

pageTest(
  "a snapshot of the tab's own cluster can be saved for its restore commands",
  "site",
  async (test) => {
    const { page, url } = test;
    await page.waitForFunction(() => flotilla.leader());
    await page.evaluate(() => flotilla.put("kept", "in the file"));
    await page.goto(`${url}#/snapshot`);
    await page.getByRole("button", { name: snapshotEn.own }).click();
    const save = page.getByRole("button", { name: snapshotEn.save });
    await save.waitFor();

    const [download] = await Promise.all([page.waitForEvent("download"), save.click()]);

    await page.getByText(`restore ${download.suggestedFilename()}`).first().waitFor();
    await give(page, "saved.db", Deno.readFileSync(await download.path()));
    await page.getByText("restore saved.db").first().waitFor();
    await page.waitForSelector("[data-hash-verdict=matches]");
    await page.getByRole("row").filter({ hasText: "kept" }).getByText("in the file").waitFor();
    await expect(save).toHaveCount(0);
  },
);
