/// <reference lib="dom" />
// The page when IndexedDB never responds.

import { pageTest } from "../../support/in_process.ts";
import { alertWith } from "../../support/page_parts.ts";

pageTest(
  "with a silent IndexedDB the page is drawn, and then simulates its cluster",
  "blank",
  async (test) => {
    const { page, url } = test;
    await page.evaluate(() => void (indexedDB.open = () => new IDBOpenDBRequest()));

    await page.goto(url);

    await page.locator(".page-layout .opening-ring").waitFor({ state: "attached" });
    await alertWith(page, "storage is not responding").getByRole("button", { name: "Reload" }).waitFor();
    await page.locator("[data-role=leader]").waitFor();
  },
);
