/// <reference lib="dom" />
// The setup page turns a form into commands and files, and keeps the form in its address.

import assert from "node:assert/strict";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";

pageTest(
  "the tutorial's machines become its commands; localhost causes a warning, is underlined and can be corrected",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup/machines`);
    await page.getByRole("heading", { name: "Run a real cluster" }).waitFor();
    const ids = await page.locator("[data-id]").allInnerTexts();
    assert.deepEqual(ids.slice(0, 2), ["c7c6b5d4a7ab669c", "98389d05774d579c"]);

    const peer = page.getByLabel("Peer URL, machine 3");
    await peer.fill("http://localhost:2380");

    await page.getByText("etcd0 and etcd1 cannot reach etcd2.").waitFor();
    await expect(page.locator("[data-cluster-id]")).toHaveAttribute("data-cluster-id", "eb86ae09b666c59");
    // In the machine's own three flags, and in every machine's list: 2 + 3 for etcd2, one each for the
    // others.
    await expect(page.locator("pre u")).toHaveCount(5);
    await page.getByRole("button", { name: "Use 10.0.1.12" }).click();
    await expect(peer).toHaveValue("http://10.0.1.12:2380");
    await expect(page.locator("pre u")).toHaveCount(0);

    await page.getByRole("button", { name: "4 members, 1 can fail" }).click();
    await page.getByText("4 members tolerate only 1 failure, the same as 3.").waitFor();
    await expect(page.getByLabel("Name, machine 4")).toHaveValue("etcd3");
    await page.getByRole("button", { name: "3 members, 1 can fail" }).click();

    await page.getByRole("button", { name: "systemd units" }).click();
    await page.getByRole("button", { name: "etcd1", exact: true }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a file" }).click();
    const saved = await download;
    assert.equal(saved.suggestedFilename(), "etcd-etcd1.service");
    const unit = await Deno.readTextFile((await saved.path())!);
    assert.match(unit, /Type=notify\nExecStart=\/usr\/local\/bin\/etcd \\\n {2}--name etcd1 /);
    await page.getByText("Saved.").waitFor();

    await page.locator("select:has(option[value=tenNet])").selectOption("local");
    // goreman looks for a file of exactly this name.
    await page.getByRole("button", { name: "Procfile", exact: true }).click();
    const another = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a file" }).click();
    assert.equal((await another).suggestedFilename(), "Procfile");
  },
);

pageTest(
  "a link restores the whole form, and the rehearsal starts as many members",
  "blank",
  async ({ page, url, asAnotherVisitor }) => {
    await page.goto(`${url}#/setup/machines`);
    await page.getByRole("combobox").selectOption("local");
    await page.getByRole("button", { name: "5 members, 2 can fail" }).click();
    await page.getByRole("button", { name: "discovery service" }).click();
    await page.getByText("The members cannot find each other.").waitFor();
    await page.getByLabel("Service and token").fill("http://127.0.0.1:8087/abc");
    await page.waitForFunction(() =>
      location.hash.includes("8087") && location.hash.includes("by=discovery")
    );
    const link = page.url();

    await asAnotherVisitor(async (other) => {
      await other.goto(link);

      await expect(other.getByLabel("Service and token")).toHaveValue("http://127.0.0.1:8087/abc");
      await expect(other.locator("tr[data-machine]")).toHaveCount(5);
      await expect(other.locator("pre[data-file]").first()).toHaveText(
        /--discovery http:\/\/127\.0\.0\.1:8087\/abc/,
        { useInnerText: true },
      );
    });
    await page.getByRole("button", { name: "Try five members in the playground" }).click();
    await page.getByRole("button", { name: "Start it" }).click();
    await page.locator("[data-member=infra5]").waitFor();
  },
);
