/// <reference lib="dom" />
// Keeps the evidence of a failed browser test: Playwright's trace, and a picture of each tab.

import { mkdirSync } from "node:fs";
import type { BrowserContext } from "playwright-core";
import { pathOf } from "#workers/command/project.js";
import { EMPTY_PAGE } from "./warm_tabs.ts";

const FOLDER = "tests/out/traces";
const PICTURE_MS_MAX = 10_000;
/** Recording the DOM and the network at every step slows the page, so it is off by default. */
const HAS_SNAPSHOTS = Boolean(Deno.env.get("FLOTILLA_TRACE_DOM"));

export async function startTrace(context: BrowserContext, title: string): Promise<void> {
  await context.tracing.start({ title, snapshots: HAS_SNAPSHOTS });
}

/** Never throws, so that it cannot hide the test's own error. */
export async function keepTrace(context: BrowserContext, title: string): Promise<void> {
  const stem = `${FOLDER}/${title.replace(/\W+/g, "-").slice(0, 120)}`;
  try {
    mkdirSync(pathOf(FOLDER), { recursive: true });
    await context.tracing.stop({ path: pathOf(`${stem}.zip`) });
    console.error(`the trace is in ${stem}.zip`);
    const shown = context.pages().filter((page) =>
      page.url() !== "about:blank" && !page.url().endsWith(EMPTY_PAGE)
    );
    for (const [at, page] of shown.entries()) {
      // The style undoes `disablePainting`.
      const style = "html:root { opacity: 1 !important }";
      await page.screenshot({ path: pathOf(`${stem}-${at + 1}.png`), style, timeout: PICTURE_MS_MAX });
    }
  } catch (error) {
    console.error(`some evidence was not kept: ${String(error).split("\n")[0]}`);
  }
}
