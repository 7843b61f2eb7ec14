/// <reference lib="dom" />
// The still pictures of the guides, for record_pictures.ts.

import type { Browser, Locator, Page } from "playwright-core";
import { crashesHash, TWO_RANGES_QUERY } from "#web/addresses/crashes.ts";
import { pathOf } from "#workers/command/project.js";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { viewOf } from "#workers/tools/local_cluster/commands/view.ts";
import { Terminal, threeMembers } from "../../join/terminal.ts";
import { indexedPng } from "../../support/indexed_png.ts";
import { withBench } from "../../support/tools.ts";

/** Each language's query, and the suffix of its files. */
const LANGUAGES = [["", ""], ["?lang=zh", ".zh"]];

/** In the order of the list in docs/page.md, with the place of each number as shares of the part's size. */
const WATCH_PARTS = [
  [".centre > .state", 0.8, 0.28],
  [".stage", 0.12, 0.2],
  [".matrix .drawing", 0.5, -0.08],
  ["[data-tool=write]", -0.3, 0.5],
  [".side", 0.52, 0.04],
  ["footer.time", 0.91, 0.5],
];

async function newPage(browser: Browser, height = 720): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height }, deviceScaleFactor: 1.5 });
  await page.addInitScript(() => localStorage.setItem("flotilla.seen", "yes"));
  return page;
}

async function save(name: string, shown: Page | Locator, clip?: object): Promise<void> {
  const png = await shown.screenshot({ animations: "disabled", clip });
  await Deno.writeFile(pathOf(`docs/pictures/${name}.png`), indexedPng([{ png, shownMs: 0 }], 128));
}

export async function recordTable(browser: Browser, url: string): Promise<void> {
  const page = await newPage(browser, 900);
  for (const [query, suffix] of LANGUAGES) {
    await page.goto(`${url}${query}#/sizing`);
    await save(`table${suffix}`, page.locator("[data-tolerance] > table"));
  }
}

export async function recordLesson(browser: Browser, url: string): Promise<void> {
  const page = await newPage(browser);
  for (const [query, suffix] of LANGUAGES) {
    await page.goto(`${url}${query}#/learn/meet-the-crew/crash`);
    await page.locator("[data-member]").first().waitFor();
    await save(`lesson${suffix}`, page, { x: 0, y: 0, width: 1280, height: 580 });
  }
}

export async function recordWatch(browser: Browser, url: string): Promise<void> {
  for (const [query, suffix] of LANGUAGES) {
    const page = await newPage(browser);
    await page.goto(`${url}${query}`);
    await page.locator("[data-role=leader]").first().waitFor();
    await page.waitForFunction(() => flotilla.members().filter(({ joined }) => joined === 3).length === 3);
    const leader = await page.evaluate(() => flotilla.put("x", "1").then(() => flotilla.leader()));
    await page.keyboard.press("i");
    await page.locator("[data-tool=write]").click();
    await page.waitForFunction((old) => ![old, null].includes(flotilla.leader()), leader);
    await page.locator("[data-tool=write]").click();
    await page.locator(".stage").getByText(/^x\D+3$/).nth(1).waitFor();
    await page.mouse.move(0, 0);
    await page.evaluate(numberParts, WATCH_PARTS);
    await save(`watch${suffix}`, page);
    await page.close();
  }
}

export async function recordTiming(browser: Browser, url: string): Promise<void> {
  for (const [query, suffix] of LANGUAGES) {
    const page = await newPage(browser, 800);
    await page.goto(`${url}${query}${crashesHash(TWO_RANGES_QUERY)}`);
    await page.locator("[data-result=complete]").nth(1).waitFor();
    await page.getByRole("slider").first().press("End");
    await page.getByRole("slider").first().blur();
    await save(`timing${suffix}`, page.locator("main"));
    await page.close();
  }
}

function numberParts(parts): void {
  parts.forEach(([selector, across, down], index) => {
    const { x, y, width, height } = document.querySelector(selector).getBoundingClientRect();
    const badge = document.body.appendChild(document.createElement("div"));
    badge.textContent = index + 1;
    badge.style.cssText = `position: fixed; z-index: 999; left: ${x + across * width}px; top: ${
      y + down * height
    }px;
      translate: -50% -50%; width: 34px; border-radius: 6px; font: bold 22px/34px sans-serif; text-align: center;
      color: white; background: #b3124f`;
  });
}

/** This and the terminal start real members, which need etcd's usual ports. */
export function recordLiveView(browser: Browser, url: string): Promise<void> {
  return withBench(async (bench) => {
    await threeMembers(bench, "--name infra1");
    const site = () => Promise.resolve({ url, close: () => {} });
    const control = new PageControl(viewOf(["http://localhost:2379"]), site);
    bench.keep({ kill: () => control.close() });
    const page = await newPage(browser);
    // A narrower top bar cuts its sentence short.
    await page.setViewportSize({ width: 1400, height: 720 });
    await page.goto(control.url);
    await page.locator("[data-member]:has(.rings)").nth(2).waitFor();
    await page.locator("[data-member][data-role=leader]").press("Enter");
    await page.getByRole("menuitem", { name: /^Isolate/ }).click();
    await page.locator(".side").getByText("was elected").waitFor();
    await page.locator("[data-tool=write]").click();
    await page.locator(".matrix .drawing").getByText("x=1").nth(1).waitFor();
    await page.mouse.move(0, 0);
    await save("live-view", page);
    await page.getByText("中", { exact: true }).click();
    await page.getByText("发生了什么").first().waitFor();
    await save("live-view.zh", page);
  });
}

/** What the member says, with "…" for the lines of its log. */
export async function recordTerminal(browser: Browser): Promise<void> {
  let printed = "";
  await withBench(async (bench) => {
    const first = await new Terminal(bench, "flotilla member").serving();
    for (const joined of [/infra2 joined.*\n/, /infra3 joined.*\n/]) {
      new Terminal(bench, "flotilla member --join localhost:2379");
      await first.says(joined);
    }
    // The guides give the commands of a clone, as does a member that its launcher has started.
    printed = first.text.replace(/^group \d+/, "$ flotilla member").replaceAll(" flotilla ", " ./flotilla ");
  });
  const said = printed.replace(/(^(raft)?\d{4}\D.*\n+)+/gm, "…\n");
  const page = await browser.newPage({ deviceScaleFactor: 1.5 });
  await page.setContent(
    `<pre style="width: 904px; padding: 20px; font: 15px/22px monospace; white-space: pre-wrap;
    color: #e8e6df; background: #16202a"></pre>`,
  );
  await page.locator("pre").evaluate((box, text) => box.textContent = text, said.trim());
  await save("terminal", page.locator("pre"));
}
