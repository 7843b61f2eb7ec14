/// <reference lib="dom" />
// `deno task play`, the first command of most visitors and the tool of those who work on the page.

import assert from "node:assert/strict";
import { servePage } from "#workers/tools/cli/page_server.ts";
import { browserTest } from "../support/browser.ts";

// Each request costs time at each visit. Served module by module, the page takes a thousand.
browserTest("the task that serves the sources bundles them", "harness", async ({ page }) => {
  const served = await servePage("");
  try {
    let requestCount = 0;
    page.on("request", () => requestCount += 1);

    const first = await page.goto(served.url);
    assert.match(
      await first!.text(),
      /opening-ring/,
      "the address leads to the page, not to Vite's waiting page",
    );
    await page.locator("[data-role=leader]").first().waitFor();

    assert.ok(requestCount < 50, `${requestCount} requests before the first leader`);
    // Vite shows a page of its own while it bundles again. That names no icon, so the browser asks for the
    // usual one.
    assert.equal((await page.request.get(`${served.url}favicon.ico`)).status(), 200);
    assert.match(await (await fetch(`${served.url}zh/sizing`)).text(), /<h2 id="split-brain"/);
    // Without a file, Vite's own route would answer 500.
    for (const path of ["__open-in-editor", "__OPEN-in-editor/"]) {
      assert.equal((await page.request.get(served.url + path)).status(), 404);
    }
    const foreign = await page.request.get(served.url, { headers: { origin: "http://localhost:8080" } });
    assert.equal(foreign.headers()["access-control-allow-origin"], undefined);
  } finally {
    // The page would complain about its missing server.
    await page.goto("about:blank");
    served.close();
  }
});
