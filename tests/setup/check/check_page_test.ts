// Tests what "Will it start?" says, and what its controls do.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "../../support/in_process.ts";
import { expect } from "../../support/shown.ts";
import { correctMembers, WRITERS } from "./generated.ts";

const CORRECT = WRITERS.shell(correctMembers("shell", 3));
const verdictOf = (page: Page) => page.locator("[data-config-outcome]");

pageTest("an example's fault is marked, corrected and undone", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/setup`);
  await page.getByRole("link", { name: /Will it start/ }).click();
  await page.getByRole("button", { name: "Different tokens" }).click();

  await expect(verdictOf(page)).toHaveText(
    "Only partly: etcd0 and etcd1 form a cluster, but etcd2 waits for a majority.",
  );
  await expect(page.locator(".line.marked")).toHaveText(/--initial-cluster-token staging/);
  await page.getByText("Give it a new, empty data directory, and keep the old one.").waitFor();

  await page.getByRole("button", { name: "Apply the correction" }).click();
  await expect(verdictOf(page)).toHaveText("Yes: all three form one cluster.");
  await page.getByRole("button", { name: "Copy this file" }).waitFor();

  await page.getByRole("button", { name: "Undo" }).click();
  await expect(verdictOf(page)).toHaveAttribute("data-config-outcome", "partly");
});

pageTest(
  "pasted text stays text, and is neither stored nor put in the address",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup/check`);
    const box = page.getByLabel("Paste each machine’s file.");

    await box.fill(CORRECT.replace("--name kv2", "--name '<img/src=s3cret>'"));
    await expect(verdictOf(page)).toHaveText(/but <img\/src=s3cret> fails to start/);
    await box.fill(CORRECT.replace("trial", "$s3cret"));
    await expect(verdictOf(page)).toHaveText(/Cannot tell: +\$s3cret +is not defined here/);

    const kept = await page.evaluate(() =>
      JSON.stringify([location.href, { ...localStorage }, { ...sessionStorage }])
    );
    assert.doesNotMatch(kept, /s3cret/);
  },
);

pageTest(
  "the generator's files lead to the check, with their release, in Chinese too",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}?lang=zh#/setup?release=3.4`);

    await page.getByRole("link", { name: "能启动吗？", exact: true }).click();

    await expect(verdictOf(page)).toHaveText("能：3 个成员组成一个集群。");
    await expect(page.getByRole("combobox")).toHaveValue("3.4");
  },
);
