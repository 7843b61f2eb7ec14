/// <reference lib="dom" />
// The site's offline copy: it opens without a network from any folder, and a newer version waits for a
// confirmation.

import assert from "node:assert/strict";
import { chromium, type Page } from "playwright-core";
import {
  browserTest,
  buildSite,
  listenForComplaints,
  newVisitor,
  serveFolder,
} from "../../support/browser.ts";
import { CHROMIUM, CHROMIUM_FLAGS } from "../../support/chromium.ts";
import { violationsOf } from "../../support/watch_steps.ts";
import { HOST, listen } from "#workers/command/site/serve.js";
import { readSite } from "#workers/command/site/site_files.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { assertShown, expect } from "../../support/shown.ts";

declare const clients: { matchAll(): Promise<unknown[]> };

browserTest("the site opens from its copy without its server, below any folder", "blank", async () => {
  const folder = await buildSite("site");
  const server = serveFolder(folder, "/some/where/");
  const visitor = await newVisitor({ serviceWorkers: "allow" });
  const complaints: string[] = [];
  try {
    const page = await visitor.newPage();
    listenForComplaints(page, complaints);
    await page.goto(`${server.url}#/lab`);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    assert.equal(
      await page.evaluate(async () => (await navigator.serviceWorker.ready).scope),
      server.url,
    );
    assert.deepEqual(complaints, []);

    await server.close();
    // Sizing has loaded none of Watch.
    await page.getByRole("link", { name: "Watch", exact: true }).click();
    await page.locator("[data-role=leader]").first().waitFor();
    // A part that the first visit never loaded.
    await page.goto(`${server.url}?lang=zh#/setup`);
    await page.locator("html[lang=zh-Hans] [data-quick-start]").waitFor();
    assert.equal(await page.locator("[role=alert], [data-notice]").count(), 0);
    // A plain page without its final slash, with a figure that needs its worker.
    await page.goto(`${server.url}zh/sizing?from=a-link`);
    await page.locator("[data-figure=lead]").getByRole("button", { name: "A" }).click();
    await page.getByText("最快也要 2 ms").waitFor();
  } finally {
    await visitor.close();
    await server.close().catch(() => {});
    await Deno.remove(folder, { recursive: true });
  }
});

browserTest(
  "a newer version replaces a page once it is accepted there, and leaves another its files",
  "blank",
  async () => {
    const folder = await buildSite("site"), assets = await shrinkCopy(folder);
    const server = serveFolder(folder);
    const visitor = await newVisitor({ serviceWorkers: "allow" });
    try {
      const [lecture, page] = [await visitor.newPage(), await visitor.newPage()];
      await lecture.goto(`${server.url}#/run?s=7c1f&n=5&at=300`);
      await lecture.waitForFunction(() => navigator.serviceWorker.controller !== null);
      await publishNewer(folder);
      // The newer version lacks the chunk that Share downloads.
      const worker = await Deno.readTextFile(`${folder}/sw.js`);
      await Deno.writeTextFile(`${folder}/sw.js`, worker.replace(/assets\/offer-[\w-]+\.js/, "sw.js"));
      // The update succeeds only if it reuses the assets that the browser already has.
      for (const asset of assets) await Deno.remove(`${folder}/${asset}`);
      await (await visitor.newCDPSession(lecture)).send("Network.clearBrowserCache");
      await page.goto(`${server.url}sizing/`);
      assert.equal(await editionOf(page), "second", "the guide is fresh at the next load");
      await page.goto(`${server.url}#/setup`);
      assert.equal(await editionOf(page), null, "the copy that is there serves until somebody says yes");
      assert.deepEqual(await violationsOf(page, "[data-newer-version]"), []);

      await accept(page);

      await lecture.getByRole("button", { name: "Share", exact: true }).click();
      await lecture.locator("[data-run-link]").waitFor();
      assert.equal(await editionOf(lecture), null);
      await page.close();
      // The older copy goes only if the service worker knows of no other tab.
      const tabCount = () =>
        visitor.serviceWorkers().at(-1)!.evaluate(async () => (await clients.matchAll()).length);
      await assertShown(tabCount, 1);
      await lecture.keyboard.press("Escape");

      await accept(lecture);

      await lecture.locator("[data-member]").first().waitFor();
      await expect(lecture.locator("[data-newer-version]")).toHaveCount(0);
      await assertShown(() => copyCountIn(lecture), 1, "the older copy is gone");
    } finally {
      await visitor.close();
      await server.close();
      await Deno.remove(folder, { recursive: true });
    }
  },
);

browserTest("a page that a command serves on a random port stores no copy", "blank", async () => {
  const folder = await buildSite("site");
  const server = siteServer(readSite(folder));
  const visitor = await newVisitor({ serviceWorkers: "allow" });
  try {
    const page = await visitor.newPage();
    const url = await listen(server, 0, HOST);

    const [response] = await Promise.all([page.waitForResponse(/sw\.js$/), page.goto(`${url}#/setup`)]);

    assert.equal(response.status(), 204);
    assert.deepEqual(await page.evaluate(() => navigator.serviceWorker.getRegistrations()), []);
  } finally {
    await visitor.close();
    server.close().closeAllConnections();
    await Deno.remove(folder, { recursive: true });
  }
});

browserTest("Chromium finds no obstacle to installing the site", "blank", async () => {
  const folder = await buildSite("site");
  const server = serveFolder(folder, "/below/");
  // The headless shell cannot install sites, and does not check whether they are installable.
  const browser = await chromium.launch({ executablePath: CHROMIUM!, args: [...CHROMIUM_FLAGS] });
  const visitor = await browser.newContext();
  try {
    const page = await visitor.newPage();
    await page.goto(`${server.url}#/setup`);
    const devtools = await visitor.newCDPSession(page);
    const manifest = await devtools.send("Page.getAppManifest");
    const { installabilityErrors } = await devtools.send("Page.getInstallabilityErrors");

    assert.deepEqual(manifest.errors, []);
    // A private window, which a test's visitor uses, cannot install anything.
    assert.deepEqual(installabilityErrors.map(({ errorId }) => errorId), ["in-incognito"]);
    const icons = JSON.parse(manifest.data!).icons as readonly { src: string }[];
    for (const { src } of icons) assert.equal((await page.request.get(server.url + src)).status(), 200, src);
  } finally {
    await browser.close();
    await server.close();
    await Deno.remove(folder, { recursive: true });
  }
});

/**
 * Leaves most of the site's hundreds of files out of its copy, because storing them is slow.
 * @returns the assets that stay in it.
 */
async function shrinkCopy(folder: string): Promise<readonly string[]> {
  const worker = await Deno.readTextFile(`${folder}/sw.js`);
  const [list] = /(?<=SITE_FILES = )\[.*\]/.exec(worker)!;
  const kept = (JSON.parse(list) as string[]).filter((file) =>
    /^assets\/(index|offer)-/.test(file) || !/^(assets|pictures|lessons|zh)\//.test(file)
  );
  await Deno.writeTextFile(`${folder}/sw.js`, worker.replace(list, JSON.stringify(kept)));
  return kept.filter((file) => file.startsWith("assets/"));
}

async function accept(page: Page): Promise<void> {
  await page.locator("[data-newer-version]").getByRole("button", { name: "Load it" }).click();
  await page.waitForFunction(() => document.documentElement.dataset["edition"] === "second");
}

function copyCountIn(page: Page): Promise<number> {
  return page.evaluate(async () => (await caches.keys()).length);
}

function editionOf(page: Page): Promise<string | null> {
  return page.evaluate(() => document.documentElement.dataset["edition"] ?? null);
}

/**
 * The changes that the next build would make to the folder: another page, and a service worker with another
 * version.
 */
async function publishNewer(folder: string): Promise<void> {
  for (const file of [`${folder}/index.html`, `${folder}/sizing/index.html`]) {
    const page = await Deno.readTextFile(file);
    await Deno.writeTextFile(file, page.replace('<html lang="en"', '<html data-edition="second" lang="en"'));
  }
  const worker = await Deno.readTextFile(`${folder}/sw.js`);
  const newer = worker.replace(/SITE_VERSION = "[0-9a-f]+"/, 'SITE_VERSION = "0123456789abcdef"');
  assert.notEqual(newer, worker);
  await Deno.writeTextFile(`${folder}/sw.js`, newer);
}
