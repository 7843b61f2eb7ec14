/// <reference lib="dom" />
// The setup page in Chromium: its layout, its accessibility, and its archive.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { TUTORIALS } from "#core/etcd/setup/mod.ts";
import { formToQuery, resized } from "#web/pages/setup/form.ts";
import { browserTest } from "../support/browser.ts";
import { violationsOf } from "../support/watch_steps.ts";
import { expect } from "../support/shown.ts";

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
  "axe finds nothing, and a name and an address of any length stay within the page",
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

    await page.setViewportSize({ width: 1280, height: 800 });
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

function widerThanItself(page: Page): Promise<boolean> {
  return page.evaluate(() => document.documentElement.scrollWidth > innerWidth);
}
