// Tests what "Will it start?" says, and what its controls do.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { pageTest } from "#tests/support/in_process.ts";
import { expect } from "#tests/support/shown.ts";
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
  "a typo in every list is corrected in each, and a second mistake is said to remain",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);
    const box = page.getByLabel("Paste each machine’s file.");
    const note = page.locator("[data-correction]");
    const apply = page.getByRole("button", { name: "Apply the correction" });
    const withTypo = CORRECT.replaceAll("kv2=http://10.7.0.13", "kv2=http://10.7.0.31");

    await box.fill(withTypo.replace("trial", "other"));
    await apply.click();
    await expect(note).toHaveText(/^\s*Changed lines 2, 16, 30\. More remains to be fixed/);
    await apply.click();
    await expect(note).toHaveText(/^\s*Corrected\./);
    await expect(box).toHaveValue(CORRECT);

    await box.fill(withTypo);
    await expect(page.locator(".line.marked").filter({ hasText: "10.7.0.31" })).toHaveCount(3);
    await apply.click();
    await expect(verdictOf(page)).toHaveText("Yes: all three form one cluster.");
    await expect(note).toHaveText(/Corrected\..*etcdctl member update/s);
  },
);

pageTest("the address can name the language", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/will-it-start?lang=zh`);

  await expect(page.locator("h1")).toHaveText("能启动吗？");
});

pageTest(
  "pasted text stays text, and is neither stored nor put in the address",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);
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

const FILES = WRITERS.environment(correctMembers("environment", 3)).replace(/^[^#]*/, "");
const bandsOf = (page: Page) => page.locator("[data-band]").allTextContents();

pageTest(
  "each member has a band and a result, and its commented-out name is restored",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);

    await page.getByLabel("Paste each machine’s file.").fill(
      `My files:\n${FILES.replace('ETCD_NAME="kv1"', "#$&")}`,
    );

    await expect(verdictOf(page)).toHaveText(
      "Only partly: kv0 and kv2 form a cluster, but the second member fails to start.",
    );
    assert.deepEqual(await bandsOf(page), ["kv0", "no name", "kv2"]);
    await expect(page.locator("[data-member-result=exits]")).toHaveText(
      /It exits: its name is not in its list/,
    );

    await page.getByRole("button", { name: "Apply the correction" }).click();

    await expect(page.getByLabel("Paste each machine’s file.")).toHaveValue(`My files:\n${FILES}`);
    await page.getByRole("heading", { name: "If it still fails, check these in order" }).waitFor();
  },
);

pageTest(
  "an unclear boundary gets no verdict until the reader has marked it",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);
    const touching = FILES.replace(/\n?# machine \d\n/g, "").replace('ETCD_NAME="kv1"\n', "");

    await page.getByLabel("Paste each machine’s file.").fill(touching);
    await expect(verdictOf(page)).toHaveText(
      "Cannot tell: it is unclear where one file ends and the next begins.",
    );
    await page.getByRole("button", { name: "It begins at line 22" }).click();

    await expect(verdictOf(page)).toHaveAttribute("data-config-outcome", "partly");
  },
);

pageTest(
  "a single file is called sound, and a pasted log comes before a yes",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);
    const box = page.getByLabel("Paste each machine’s file.");

    await box.fill(FILES.split("# machine 1")[0]!);
    await expect(verdictOf(page)).toHaveText(
      "This file is sound. Cannot tell about the cluster: there is no file for kv1 and kv2.",
    );

    await box.fill(`${FILES}\nMar 03 09:12:40 kv0 etcd[911]: request cluster ID mismatch (got 1a want 2b)`);
    await expect(verdictOf(page)).toHaveText(/^\s*The log shows a cluster ID mismatch\./);
    await expect(page.getByText("ready to serve client requests")).toHaveCount(0);
  },
);

pageTest(
  "files that say existing get no correction, and a long log counts beside them",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/will-it-start`);
    const box = page.getByLabel("Paste each machine’s file.");
    const files = FILES.replaceAll('"new"', '"existing"');
    const line = "Mar 03 09:12:40 kv0 etcd[911]: request cluster ID mismatch (got 1a want 2b)\n";

    await box.fill(files + line.repeat(4_000));
    await expect(verdictOf(page)).toHaveText(
      /The log shows a cluster ID mismatch.*at least one member has data/s,
    );
    assert.deepEqual(await bandsOf(page), ["kv0", "kv1", "kv2"]);

    await box.fill(FILES.replace("trial", "other") + line);
    await expect(verdictOf(page)).toHaveText(/The log shows a cluster ID mismatch.*Only partly/s);

    await box.fill(files);
    await expect(verdictOf(page)).toHaveText("These files restart a cluster, and cannot found one.");
    await expect(page.getByRole("button", { name: "Apply the correction" })).toHaveCount(0);
  },
);

pageTest("a pasted log is not labelled as unread", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/will-it-start`);

  await page.locator("[data-config-box]").fill('etcd --name a\n{"level":"warn","msg":"slow"}\nAny ideas?\n');

  await expect(page.locator(".line").filter({ hasText: "not read" })).toContainText("Any ideas?");
});
