/// <reference lib="dom" />
// Browser tests share contexts (tests/support/warm_tabs.ts), but nothing that they store or change.

import assert from "node:assert/strict";
import { browserTest } from "../../support/browser.ts";

for (const turn of ["first", "second"]) {
  browserTest(`the ${turn} of two tests finds nothing of an earlier one`, "harness", async ({ page }) => {
    const found = await page.evaluate(async () => ({
      items: localStorage.length + sessionStorage.length,
      databases: await indexedDB.databases(),
      locks: (await navigator.locks.query()).held,
      clipboard: (await navigator.permissions.query({ name: "clipboard-read" as PermissionName })).state,
      width: innerWidth,
      opener,
    }));

    assert.deepEqual(found, {
      items: 0,
      databases: [],
      locks: [],
      clipboard: "prompt",
      width: 1280,
      opener: null,
    });
    await page.context().grantPermissions(["clipboard-read"]);
    await page.setViewportSize({ width: 400, height: 400 });
    await page.evaluate(async () => {
      sessionStorage["left"] = localStorage["left"] = "behind";
      addEventListener("pagehide", () => localStorage["last"] = "words");
      await new Promise((opened) => indexedDB.open("left").onsuccess = opened);
      await new Promise((held) => navigator.locks.request("left", () => new Promise(held)));
    });
  });
}
