/// <reference lib="dom" />
// The site in browsers that lack things: the oldest supported ones, older ones, and those that withhold
// storage or locks.

import assert from "node:assert/strict";
import compat from "@mdn/browser-compat-data" with { type: "json" };
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest, buildSite, serveFolder } from "../../support/browser.ts";
import { alertWith } from "../../support/page_parts.ts";
import { expect } from "../../support/shown.ts";
import { LIVE_SPEED, waitForAllMembers } from "../../support/watch_steps.ts";

declare const flotilla: FlotillaConsole;

const BASELINE = { safari: 16.4, firefox: 115, chrome: 109 };

const WITHHELD: Readonly<Record<string, () => void>> = {
  "blocks storage": () => void Object.defineProperty(globalThis, "indexedDB", { value: undefined }),
  "not over plain http": () => {
    Object.defineProperty(globalThis, "isSecureContext", { value: false });
    for (const name of ["locks", "storage", "clipboard", "serviceWorker"]) {
      Reflect.deleteProperty(Navigator.prototype, name);
    }
    for (const name of ["randomUUID", "subtle"]) Reflect.deleteProperty(Crypto.prototype, name);
  },
};

browserTest(
  "the site works with only the functions of Safari 16.4, Firefox 115 and Chrome 109, and no storage manager",
  "blank",
  ({ context, complaints }) =>
    withBaselineSite(async (url) => {
      const page = await context.newPage();
      page.on("pageerror", (error) => complaints.push(String(error.stack)));
      await page.addInitScript(() => {
        for (const name of ["storage", "clipboard"]) Reflect.deleteProperty(Navigator.prototype, name);
      });
      await page.goto(url);
      assert.deepEqual(await page.evaluate(() => [typeof new Set().union, typeof indexedDB.databases]), [
        "undefined",
        "undefined",
      ]);

      await write(page);
      await waitForAllMembers(page);
      await page.evaluate(() => flotilla.addMember(true));
      await page.evaluate(() => flotilla.startOver({ size: 1 }));
      await write(page);
      assert.equal(await page.evaluate(() => flotilla.run().kind), "live");

      await page.goto(`${url}#/possible?logs=1 2/1 3/1`);
      await page.locator("[data-verdict=possible]").waitFor();
      await page.goto(`${url}#/incidents/quota-full`);
      await page.locator("[data-machine=infra3][data-state=runs]").waitFor();
      for (const pageName of "learn play moments lab gallery write logs setup attach snapshot".split(" ")) {
        const title = await page.title();
        await page.goto(`${url}#/${pageName}`);
        await page.waitForFunction(
          (before) => document.title !== before && document.title.endsWith(" · Flotilla"),
          title,
        ).catch(async (cause) => {
          const shown = (await page.locator("body").innerText()).slice(0, 300);
          throw new Error(`${pageName} does not open: ${await page.title()}: ${shown}`, { cause });
        });
      }
      await page.close();
    }),
);

browserTest("an older browser is told which versions work", "blank", async ({ context, url }) => {
  const page = await context.newPage();
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, "CompressionStream"));
  // Such a browser cannot parse the page's modules.
  await page.route("**/assets/*.js", (route) => route.abort());

  await page.goto(url);

  await expect(page.getByRole("alert")).toHaveText(/too old.*Safari 16\.4, Firefox 115, Chrome 109/, {
    useInnerText: true,
  });
});

for (const [reason, withhold] of Object.entries(WITHHELD)) {
  browserTest(
    `a simulated cluster takes writes, and one line says why: ${reason}`,
    "blank",
    async ({ page, url }) => {
      await page.addInitScript(withhold);

      await page.goto(url);

      await alertWith(page, reason).waitFor();
      await page.evaluate(() => flotilla.startOver({ size: 5 }));
      await write(page);
    },
  );
}

/** By MDN's compatibility data, as "Owner.member": what at least one browser of the baseline lacks. */
function newerFunctions(): string[] {
  const isNewer = (feature) =>
    Object.entries(BASELINE).some(([browser, oldest]) =>
      ![feature.__compat?.support[browser]].flat().some((support) =>
        support?.version_added && parseFloat(support.version_added.replace("≤", "")) <= oldest
      )
    );
  // Libraries test for a newer interface as a whole, and then use all of it.
  const interfaces = Object.entries(compat.api).filter(([, feature]) => !isNewer(feature));
  return [...Object.entries(compat.javascript.builtins), ...interfaces].flatMap(([owner, members]) =>
    Object.entries(members)
      .filter(([name, feature]) =>
        /^[a-zA-Z0-9]+(_static)?$/.test(name) && name !== owner && isNewer(feature)
      )
      .map(([name]) => `${owner}.${name.replace("_static", "")}`)
  );
}

/** Runs in the page and in each worker. */
function removeFunctions(names: string[]): void {
  for (const [owner, name] of names.map((path) => path.split("."))) {
    const type = owner === "TypedArray" ? Object.getPrototypeOf(Uint8Array) : globalThis[owner];
    for (const holder of [type, type?.prototype, owner === "Window" && globalThis].filter(Boolean)) {
      if (typeof Object.getOwnPropertyDescriptor(holder, name)?.value === "function") delete holder[name];
    }
  }
}

/** A copy of the site whose scripts find only the baseline's functions. */
async function withBaselineSite(run: (url: string) => Promise<void>): Promise<void> {
  const folder = await buildSite("site");
  const prelude = `(${removeFunctions})(${JSON.stringify(newerFunctions())});\n`;
  for (const { name } of Deno.readDirSync(`${folder}/assets`)) {
    const path = `${folder}/assets/${name}`;
    if (/(?<!^job)_worker-.*\.js$/.test(name)) {
      Deno.writeTextFileSync(path, prelude + Deno.readTextFileSync(path));
    }
  }
  // This script runs before the page's modules.
  Deno.writeTextFileSync(
    `${folder}/old_browser.js`,
    prelude + Deno.readTextFileSync(`${folder}/old_browser.js`),
  );
  const server = serveFolder(folder);
  try {
    await run(server.url);
  } finally {
    await server.close();
    await Deno.remove(folder, { recursive: true });
  }
}

async function write(page: Page): Promise<void> {
  // In slow motion, an election with a split vote can outlast a step's time limit.
  await page.waitForFunction((liveSpeed) => {
    flotilla.speed?.(flotilla.run().kind === "run" ? 1 : liveSpeed);
    return flotilla.leader() !== null;
  }, LIVE_SPEED);
  await page.locator("[data-role=leader]").first().waitFor();
  await page.evaluate(() => flotilla.put("x", "7"));
  assert.equal((await page.evaluate(() => flotilla.get("x")))?.value, "7");
}
