/// <reference lib="dom" />
// Tests the setup page, which turns a form into configuration files, in Chromium.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { TUTORIALS } from "#core/etcd/setup/mod.ts";
import { formToQuery, resized } from "#web/pages/setup/form.ts";
import { browserTest } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { expect } from "../support/shown.ts";

browserTest(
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

browserTest(
  "a link restores the whole form, and the rehearsal starts as many members",
  "site",
  async ({ page, url }) => {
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

    const other = await page.context().newPage();
    await other.goto(link);

    await expect(other.getByLabel("Service and token")).toHaveValue("http://127.0.0.1:8087/abc");
    await expect(other.locator("tr[data-machine]")).toHaveCount(5);
    await expect(other.locator("pre[data-file]").first()).toHaveText(
      /--discovery http:\/\/127\.0\.0\.1:8087\/abc/,
      { useInnerText: true },
    );
    await other.close();
    await page.getByRole("button", { name: "Try five members in the playground" }).click();
    await page.getByRole("button", { name: "Start it" }).click();
    await page.locator("[data-member=infra5]").waitFor();
  },
);

browserTest(
  "the files for production follow the release and the chosen parts, and are saved as one archive",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/setup/machines`);
    await page.getByRole("button", { name: "DNS", exact: true }).click();
    await page.getByRole("button", { name: "For production" }).click();
    await page.getByRole("button", { name: "Use a static list" }).click();

    await page.getByLabel("File", { exact: true }).selectOption(
      "all/etc/systemd/system/etcd.service.d/corruption-check.conf",
    );
    await page.getByText("ETCD_FEATURE_GATES").waitFor();
    await page.getByRole("button", { name: "3.5" }).click();
    await page.getByText("Support for etcd 3.5 ends in July 2027.").first().waitFor();
    await page.getByRole("button", { name: "3.4" }).click();
    await page.getByText("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK").waitFor();
    await page.getByLabel("Metrics").uncheck();
    await expect(page.getByLabel("Alerts")).toBeDisabled();
    await page.waitForFunction(() => location.hash.includes("release=3.4&without=metrics"));
    assert.deepEqual(await violationsOf(page, "body"), []);

    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: /^Save all/ }).click();
    const { stdout } = await new Deno.Command("tar", { args: ["-tvf", (await (await download).path())!] })
      .output();
    const listed = new TextDecoder().decode(stdout);
    assert.match(listed, /^-rwxr-xr-x .* etcd-setup\/certificates\.sh$/m);
    assert.doesNotMatch(listed, /monitoring/);
    await page.setViewportSize({ width: 390, height: 800 });
    assert.equal(await widerThanItself(page), false);
  },
);

browserTest(
  "a name and an address of any length stay within the page",
  "blank",
  async ({ page, url }) => {
    const machines = [["x".repeat(200), "10.0.1.10"], ["a?", `10.0${"x".repeat(150)}`]] as const;
    const form = resized(TUTORIALS.tenNet, machines.length);
    const query = formToQuery({
      ...form,
      machines: machines.map(([name, host]) => ({
        name,
        peerUrl: `http://${host}:2380`,
        clientUrl: `http://${host}:2379`,
      })),
    });
    await page.goto(`${url}#/setup?${query}`);
    await page.getByText("xxx").first().waitFor();

    assert.equal(await widerThanItself(page), false);
  },
);

browserTest(
  "axe finds nothing, in either language and theme, wide and on a phone",
  "blank",
  async ({ page, url }) => {
    const found: string[] = [];
    await page.goto(`${url}#/setup/machines`);
    await page.getByLabel("Peer URL, machine 3").fill("http://localhost:2380");
    for (const [scheme, width] of [["light", 1440], ["dark", 390]] as const) {
      // Otherwise the buttons' old background fades out while their contrast is measured.
      await page.emulateMedia({ colorScheme: scheme, reducedMotion: "reduce" });
      await page.setViewportSize({ width, height: 900 });
      for (const line of await violationsOf(page, "body")) found.push(`${scheme} ${width}: ${line}`);
      assert.equal(await widerThanItself(page), false, `${width} px: nothing to scroll sideways`);
      await page.getByRole("button", { name: "中", exact: true }).click();
      await page.locator("html[lang^=zh]").waitFor();
    }
    assert.deepEqual(found, []);
  },
);

function widerThanItself(page: Page): Promise<boolean> {
  return page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
}
