/// <reference lib="dom" />
// The Sizing page plays a failure, offers recovery, and turns requirements into flags.

import assert from "node:assert/strict";
import { essayQuestions } from "#lessons/course.ts";
import { pageTest } from "../support/in_process.ts";
import { expect } from "../support/shown.ts";
import { open, press, row } from "./page_steps.ts";

const STILL = { opens: "blank", reducedMotion: "reduce" } as const;

pageTest("a row plays, offers recovery, and opens in Watch", STILL, async ({ page, url }) => {
  await open(page, `${url}#/lab?sites=3+1L`, { folds: ["survive", "fast", "fit"] });
  await page.locator("[data-outcome=stop] [data-recovery=restore-only]").waitFor();
  await expect(page.getByRole("button", { name: "Play it" })).toHaveCount(0);
  await press(page, "Show the steps");
  await page.getByRole("dialog").getByText("--skip-hash-check").first().waitFor();
  await page.keyboard.press("Escape");

  await page.getByLabel("Members per site").fill("3+2");
  await press(page, "Play it");
  await page.getByText("The last acknowledged write is lost.").waitFor();
  await press(page, "Use 2+2+1");
  await expect(page.locator("[data-outcome=continue] [data-role=stopped]")).toHaveCount(2);
  await row(page, "site:C").getByRole("button").press("ArrowDown");
  await page.getByText("A leader in C would reach every site").waitFor();
  const anchors = await page.locator("a[href^='sizing/#']").evaluateAll((all: HTMLAnchorElement[]) =>
    all.map(({ hash }) => hash.slice(1))
  );
  assert.ok(
    anchors.length > 3 && anchors.every((id) => essayQuestions().en.some((one) => one.id === id)),
    `${anchors}`,
  );
  await page.getByText("Try this loss on real processes").click();
  await page.getByText("Expect A: OK, B: not served, C: OK.").waitFor();

  await page.waitForURL(/sites=2\+2\+1/);
  await press(page, "Open in Watch");
  await page.waitForFunction(() => document.querySelectorAll("[data-member]").length === 5);
  await page.goBack();
  await expect(page.getByLabel("Members per site")).toHaveValue("2+2+1");
});

pageTest(
  "requirements and a workload lead to a placement, its flags and Set up",
  STILL,
  async ({ page, url }) => {
    await page.goto(`${url}#/lab/planner?zone=0&zones=2&links=own&rtt=90-180.5-170&disk=hard`);
    await page.locator("[data-impossible]").getByText("Surviving a site takes three sites").waitFor();
    await page.getByLabel("Members per site").fill("A, B, C");
    await page.getByRole("button", { name: "Disk too slow" }).waitFor();

    await press(page, /^Workload/);
    await page.getByLabel("History limit").fill("5");
    await page.getByRole("alert").getByText("like 30s").waitFor();
    await page.getByLabel("History limit").fill("none");
    await page.getByLabel("Writes per second").fill("0.5k");
    await page.getByText("Without these flags, the database fills up.").waitFor();
    await page.getByText("--auto-compaction-retention=45m").waitFor();

    await page.getByRole("link", { name: "Set it up" }).click();
    await expect(page.getByText("--heartbeat-interval 190").first()).toContainText(
      /190 \\\n {2}--election-timeout 1900/,
    );
    assert.match(page.url(), /quota=8589934592&retention=45m/);
  },
);
