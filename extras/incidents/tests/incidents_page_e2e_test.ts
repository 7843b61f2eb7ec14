/// <reference lib="dom" />
// The page "Incidents" in a real Chromium, by the keyboard: an incident gets worse, the report names the
// command, one goes back to it, and solves it.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import type { Page } from "playwright-core";
import { playWay } from "./play_way.ts";
import { buildReport, findDamage } from "../core/report/report.ts";
import { reportFileText } from "../core/report/report_file.ts";
import { readCases } from "../content/cases.ts";
import type { FlotillaConsole } from "#web/watch/console/console_api.ts";
import { isSshLogin } from "../core/command_kinds.ts";
import { browserTest } from "#tests/support/browser.ts";
import { violationsOf } from "#tests/support/watch_steps.ts";
import { layoutFaults } from "#tests/support/text_boxes.ts";
import { assertShown, expect } from "#tests/support/shown.ts";

declare const flotilla: FlotillaConsole;

const DAY = "2026-01-31";

async function type(page: Page, line: string, printed: string | RegExp): Promise<void> {
  const count = await page.locator("[role=log] pre").filter({ hasText: printed }).count();
  await page.keyboard.type(`${line}\n`);
  await page.locator("[role=log] pre").filter({ hasText: printed }).nth(count).waitFor();
  await page.locator("[role=log] label", { hasText: "$" }).waitFor();
}

/** Types the beginning of a line, and Tab. */
async function completed(page: Page, typed: string, whole: string): Promise<void> {
  await page.keyboard.type(typed);
  await page.keyboard.press("Tab");
  await page.waitForFunction(
    (text) => document.querySelector<HTMLInputElement>("#terminal-line")!.value === text,
    whole,
  );
}

/** Presses a button as somebody without a mouse does. */
async function press(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name }).first().focus();
  await page.keyboard.press("Enter");
}

browserTest(
  "an incident gets worse, its report leads back to the command, and a larger quota solves it",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/incidents`);
    await page.getByRole("link", { name: "The database is full" }).focus();
    await page.keyboard.press("Enter");
    await page.locator("[data-drill=quota-full]").waitFor();

    // While the tab is hidden, the clock stands still.
    for (const isHidden of [true, false]) {
      await page.evaluate((hidden) => {
        Object.defineProperty(document, "hidden", { configurable: true, value: hidden });
        document.dispatchEvent(new Event("visibilitychange"));
      }, isHidden);
      await page.locator(`[data-held=${isHidden}]`).waitFor();
    }

    // The terminal has the focus.
    await type(page, "etcdctl put test 1", "Error: etcdserver: mvcc: database space exceeded");
    await completed(page, "etcdctl alarm l", "etcdctl alarm list ");
    await type(page, "", "alarm:NOSPACE");
    const traffic = page.locator("[data-traffic]");
    await traffic.getByText("All writes fail. Reads succeed.").waitFor();
    await type(page, "ssh infra2 systemctl stop etcd", "ssh infra2 systemctl stop");
    await type(page, "ssh infra3 systemctl stop etcd", "ssh infra3 systemctl stop");
    await page.locator("[data-machine=infra3][data-state=stopped]").waitFor();
    // Reads fail now, which they did not before.
    await type(page, "etcdctl get test", /DeadlineExceeded|deadline exceeded|timed out/i);
    await traffic.getByText("All requests fail.").waitFor();
    const number = await page.locator("pre.command", { hasText: "get test" }).getAttribute("data-number");
    await assertShown(() => traffic.locator("[data-number]").last().getAttribute("data-number"), number);
    await press(page, "Show a solution");
    await press(page, "End the drill");

    const worst = page.locator("[data-harm=true]", { hasText: "systemctl stop etcd" }).first();
    await worst.getByText("Made it worse.").waitFor();
    await expect(worst).toHaveText(/Without it, .*reads.* would have succeeded/, { useInnerText: true });
    await worst.getByRole("button", { name: "Go back to this moment" }).focus();
    await page.keyboard.press("Enter");

    await page.locator("[data-machine=infra3][data-state=runs]").waitFor();
    assert.doesNotMatch(await page.getByRole("log").innerText(), /infra3 systemctl stop/);
    await page.locator("#terminal-line").focus();
    const larger =
      "sed -i s/8388608/33554432/ etcd.service && systemctl daemon-reload && systemctl restart etcd && sleep 3 && hostname";
    await type(page, "systemctl start etcd", "systemctl start");
    for (const name of ["infra1", "infra2", "infra3"]) {
      await type(page, `ssh ${name}`, `ssh ${name}`);
      await type(page, larger, new RegExp(`^${name}$`));
    }
    await type(page, "etcdctl alarm disarm", "alarm:NOSPACE");
    await page.locator("[data-solved]").waitFor();
    await traffic.getByText("Solved. All requests succeed.").waitFor();
    await press(page, "See the report");

    await page.getByRole("heading", { name: /^Solved after \d/ }).waitFor();
    await page.goto(`${url}#/incidents`);
    await page.locator("[data-incident=quota-full][data-solved=true]", {
      hasText: /Solved in .* with \d+ commands/,
    }).waitFor();
  },
);

browserTest(
  "a drill goes on after a reload, a file is edited and kept, and Escape leaves the terminal",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/incidents/quota-full`);
    await page.locator("[data-drill]").waitFor();
    await type(page, "hostname > name.txt", "hostname > name.txt");
    await page.keyboard.type("vi etcd.service\n");
    const editor = page.getByRole("textbox", { name: "etcd.service on infra1" });
    await editor.fill((await editor.inputValue()).replace("8388608", "9388608"));
    await page.keyboard.press("Control+s");
    await page.getByText("--quota-backend-bytes=9388608").waitFor();
    const waiting = page.getByRole("status").filter({ hasText: "systemctl restart etcd" });
    await waiting.waitFor();
    await page.locator("[role=log] label", { hasText: "$" }).waitFor();
    await page.locator("#terminal-line").focus();
    await page.keyboard.type("systemctl daemon-reload; systemctl restart etcd\n");
    await page.locator(".saved").waitFor({ state: "detached" });

    await page.reload();
    await page.locator("[data-drill]").waitFor();
    await type(page, "cat name.txt", /^infra1$/);
    await page.getByText("--quota-backend-bytes=9388608").waitFor();

    await page.keyboard.type("not sent");
    await page.keyboard.press("Escape");
    assert.notEqual(await page.evaluate(() => document.activeElement?.id), "terminal-line");
    await expect(page.locator("#terminal-line")).toHaveValue("not sent");

    // Another incident in between, and the list.
    await page.evaluate(() => (location.hash = "#/incidents/wrong-url"));
    await page.locator("[data-drill=wrong-url]").waitFor();
    await page.evaluate(() => (location.hash = "#/incidents"));
    await page.locator("[data-incident=wrong-url]", { hasText: "Continue" }).waitFor();
    await page.locator("[data-incident=quota-full]", { hasText: "Continue" }).getByRole("link").click();
    await page.locator("[data-drill=quota-full]").waitFor();
    await page.getByText("--quota-backend-bytes=9388608").waitFor();

    await press(page, "Show a solution");
    await press(page, "End the drill");
    await page.locator("[data-report] [data-command]").nth(2).waitFor();
    await page.reload();
    await page.locator("[data-report=quota-full] [data-command]").nth(2).waitFor();
    await expect(page.getByRole("main")).toHaveText(/You looked at the solution/, { useInnerText: true });
  },
);

browserTest(
  "a report from a file is drawn without a drill, and another file is refused",
  "blank",
  async ({ page, url }) => {
    const { slug, incident, ways } = readCases(["quota-full"])[0]!;
    const drill = playWay(incident, ways.find(({ kind }) => kind === "worse")!, DAY);
    const search = findDamage(drill);
    let next = search.next();
    while (next.done !== true) next = search.next();
    const report = {
      ...buildReport(drill, slug, { hints: 0, ring: false, solution: false }),
      harm: next.value,
    };
    const file = (text: string) => ({
      name: "drill.json",
      mimeType: "application/json",
      buffer: Buffer.from(text),
    });

    await page.goto(`${url}#/incidents`);
    const input = page.locator("input[type=file]");
    await input.setInputFiles(file('{"flotillaRun":2}'));
    await page.getByRole("alert").getByText("not a drill report").waitFor();
    await input.setInputFiles(file(reportFileText(report)));

    await page.locator("[data-report=quota-full][data-solved=true]").waitFor();
    await expect(page.locator("[data-harm=true]").first()).toHaveText(/systemctl stop[^]*Made it worse/, {
      useInnerText: true,
    });
    await expect(page.getByRole("button", { name: "Go back to this moment" })).toHaveCount(0);
    await expect(page.locator("[data-number]")).toHaveCount(
      report.commands.filter(({ line }) => !isSshLogin(line)).length,
    );
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("link", { name: "Incidents" }).click();
    await page.locator("[data-incident]").first().waitFor();

    // As `flotilla incident` opens it.
    await page.route("**/runs/drill.json", (route) => route.fulfill({ body: reportFileText(report) }));
    await page.goto(`${url}?again#/incidents?file=drill.json`);
    await page.locator("[data-report=quota-full]").waitFor();
  },
);

browserTest(
  "a slowly loading report does not redirect a visitor who has left",
  "blank",
  async ({ page, url }) => {
    const { slug, incident, ways } = readCases(["quota-full"])[0]!;
    const drill = playWay(incident, ways[0]!, DAY);
    const report = reportFileText(buildReport(drill, slug, { hints: 0, ring: false, solution: false }));
    const input = page.locator("input[type=file]");
    const file = { name: "drill.json", mimeType: "application/json", buffer: Buffer.from(report) };
    await page.route("**/runs/drill.json", (route) => route.fulfill({ body: report }));
    const openings = {
      chosen: () => input.setInputFiles(file),
      served: () => page.evaluate(() => location.hash = "#/incidents?file=drill.json"),
    };
    const addresses: Record<string, string> = {};

    for (const [name, open] of Object.entries(openings)) {
      await page.goto(`${url}?${name}#/incidents`);
      await input.waitFor({ state: "attached" });
      const reading = await page.evaluateHandle(() => {
        const reading = { began: Promise.withResolvers<void>(), text: Promise.withResolvers<string>() };
        File.prototype.text = Response.prototype.text = () => (reading.began.resolve(), reading.text.promise);
        return reading;
      });
      await open();
      await reading.evaluate(({ began }) => began.promise);
      await page.evaluate(() => location.hash = "#/incidents/quota-full");
      await input.waitFor({ state: "detached" });

      addresses[name] = await reading.evaluate(async ({ text }, report) => {
        text.resolve(report);
        await new Promise((done) => setTimeout(done));
        return location.hash;
      }, report);
    }

    assert.deepEqual(addresses, { chosen: "#/incidents/quota-full", served: "#/incidents/quota-full" });
  },
);

browserTest(
  "list, drill and report have no fault of layout or accessibility, in both languages and on small screens",
  "blank",
  async ({ page, url }) => {
    const faults: string[] = [];
    const look = async (...about: readonly (string | number)[]) => {
      const found = [...await page.evaluate(layoutFaults), ...await violationsOf(page, "#app")];
      const tooWide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      if (tooWide > 0) found.push(`${tooWide} px wider than the window`);
      faults.push(...found.map((fault) => `${about.join(" ")}: ${fault}`));
    };
    const screens = [["en", "light", 1440, 900], ["zh", "dark", 1280, 720], ["zh", "light", 390, 844], [
      "en",
      "dark",
      320,
      568,
    ]] as const;
    for (const [language, colorScheme, width, height] of screens) {
      const about = [language, colorScheme, width] as const;
      await page.setViewportSize({ width, height });
      await page.emulateMedia({ colorScheme });
      await page.goto(`${url}?lang=${language}#/incidents`);
      await page.locator("[data-incident]").first().waitFor();
      await look(...about, "list");
      await page.locator("[data-incident=quota-full] a").click();
      await page.locator("[data-drill]").waitFor();
      const tabs = page.locator("[data-drill-tabs] button:visible");
      if (width < 500) await tabs.first().waitFor();
      for (const tab of await tabs.all()) {
        await tab.click();
        await look(...about, await tab.innerText());
      }
      if (await tabs.count() > 0) await tabs.first().click();
      await page.locator("aside .seg button").last().click();
      for (const at of [0, 1] as const) await page.locator("aside footer .btn").nth(at).click();
      await page.locator("[data-ring]").waitFor();
      await look(...about, "with help");
      await page.locator("aside footer .btn").last().click();
      await page.locator("[data-report]").waitFor();
      await look(...about, "report");
    }

    assert.deepEqual(faults, []);
  },
);

browserTest(
  "the playground's cluster waits while the page is open, and goes on afterwards",
  "site",
  async ({ page }) => {
    const nowMs = () => page.evaluate(() => flotilla.run().nowMs);
    await page.locator("[data-role=leader]").first().waitFor();

    await page.evaluate(() => (location.hash = "#/incidents"));
    await page.locator("[data-incident]").first().waitFor();
    const stoodAtMs = await nowMs();
    await page.locator("[data-incident=quota-full] a").click();
    await page.locator("[data-drill]").waitFor();
    assert.equal(await nowMs(), stoodAtMs);

    await page.evaluate(() => (location.hash = "#/"));
    await page.waitForFunction((before) => flotilla.run().nowMs > before, stoodAtMs);
  },
);

browserTest(
  "a drill whose worker cannot be loaded says so, and begins when it can",
  "blank",
  async ({ page, url, complaints }) => {
    const worker = "**/drill_worker*";
    await page.route(worker, (route) => route.abort());
    await page.goto(`${url}#/incidents/one-endpoint`);
    await page.getByRole("alert").getByText("could not be loaded").waitFor();
    complaints.length = 0;

    await page.unroute(worker);
    await page.getByRole("button", { name: "Start again" }).click();

    await page.locator("[data-drill=one-endpoint]").waitFor();
  },
);
