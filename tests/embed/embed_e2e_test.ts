/// <reference lib="dom" />
// Clusters in a page of another origin, whose Content-Security-Policy allows the site's origin and nothing
// else.

import assert from "node:assert/strict";
import type { AddressInfo } from "node:net";
import type { Frame, Page } from "playwright-core";
import { readSite } from "#workers/command/site/site_files.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { browserTest, buildSite } from "../support/browser.ts";
import { expect } from "../support/shown.ts";
import { layoutFaults } from "../support/text_boxes.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

browserTest(
  "two embedded clusters stay paused until clicked, run side by side, pause while hidden, and pass keys back",
  "harness",
  async ({ page }) => {
    await withHost(async ({ site, host }) => {
      const requests: string[] = [];
      page.on("request", (request) => requests.push(request.url()));
      await page.goto(host);
      await page.evaluate(drawEverything);
      const [first, second] = [page.locator("#first"), page.locator("#second")];
      await first.getByRole("button").waitFor();
      const own = requests.filter((url) => url.startsWith(site)).map((url) => url.slice(site.length)).sort();
      assert.deepEqual(own, ["embed.js", "pictures/cluster-5.svg", "pictures/split-vote.svg"]);

      const words = await first.locator("span").boundingBox();
      const picture = await first.locator("button img").boundingBox();
      assert(words!.y >= picture!.y + picture!.height, "the picture covers the words");

      await page.evaluate(() => {
        const told: string[] = [];
        for (const kind of ["start", "leader"]) {
          document.querySelector("#second")!.addEventListener(kind, (event) => {
            told.push(`${kind} ${(event as CustomEvent).detail.member ?? ""}`.trim());
            document.body.dataset["told"] = told.join();
          });
        }
      });
      await first.getByRole("button").click();
      const moment = await frameOf(page, "moments");
      await moment.locator("[data-embed=begun]").waitFor();
      await checkPauseAndKeys(page, moment);
      await second.getByRole("button").click();
      const cluster = await frameOf(page, "run");

      // The moment is past its split vote when a later term has a leader.
      await moment.locator("[data-role=leader]").first().waitFor();
      await cluster.locator("[data-role=leader]").first().waitFor();
      await expect(cluster.locator("[data-member]")).toHaveCount(5);
      assert.equal(await cluster.evaluate(() => document.documentElement.dataset["theme"]), "dark");
      await page.waitForFunction(() => /^start,leader infra\d/.test(document.body.dataset["told"] ?? ""));
      assert.equal(await cluster.evaluate(() => indexedDB.databases().then(({ length }) => length)), 0);

      // A press on a member opens what can be done to it, inside the frame.
      await cluster.locator("[data-role=leader]").click();
      await cluster.getByRole("menuitem", { name: /Crash/ }).click();
      await cluster.locator("[data-role=stopped]").waitFor();

      await page.goto("about:blank");
      await using silent = await page.context().browser()!.newContext({ javaScriptEnabled: false });
      const reader = await silent.newPage();
      await reader.goto(host);
      const image = reader.locator("#first img");
      await image.waitFor();
      assert((await image.boundingBox())!.height > 100, "the picture stands in the page");
    });
  },
);

browserTest(
  "an element follows its lang and any notation of colour, and a finished run reports only its elections",
  "harness",
  ({ page }) =>
    withHost(async ({ host }) => {
      await page.goto(host);
      const run = Deno.readTextFileSync("tests/player/format_12/link_lecture.txt").trim();

      const themes = await page.evaluate(async (run) => {
        await customElements.whenDefined("flotilla-cluster");
        const colours = ["oklch(0.95 0.01 250)", "oklch(0.2 0.1 280)", "lab(95 0 0)", "#eee", "#111"];
        const elements = colours.map((color) => {
          const element = document.createElement("flotilla-cluster");
          element.style.color = color;
          element.setAttribute("lang", "zh");
          element.setAttribute("run", run);
          return document.body.appendChild(element);
        });
        const terms: number[] = [];
        elements[0].id = "finished";
        elements[0].addEventListener("leader", ({ detail }) => {
          document.body.dataset["terms"] = (terms.push(detail.term), terms.join());
        });
        return elements.map((element) => element.shadowRoot.querySelector("button").className);
      }, run);
      await page.locator("#finished").getByRole("button", { name: "运行这个 Raft 集群" }).click();
      await page.waitForFunction(() => document.body.dataset["terms"]);

      assert.deepEqual(themes, ["dark", "light", "dark", "dark", "light"]);
      // The run begins in term 2, and ends in term 4.
      assert.match(await page.evaluate(() => document.body.dataset["terms"]!), /^2\b/);
    }),
);

const SIZES = [[350, 400], [560, 320], [760, 480]] as const;
const ADDRESSES = ["lang=zh#/moments/stale-leader", "lang=en#/run?n=9", "theme=dark#/learn/election"];

browserTest(
  "no text overlaps in an embedded page of any usual size",
  "blank",
  async ({ page, url }) => {
    const checkSizes = async (name: string, turn: number): Promise<void> => {
      // The short form gives each address one size.
      for (const [width, height] of SIZES.filter((_, at) => IS_LONG_FORM || at === turn)) {
        await page.setViewportSize({ width, height });
        // The stage measures itself, and is drawn anew.
        await page.waitForFunction(
          ([width, height]) => {
            const stage = document.querySelector(".stage")!;
            const isDrawn = Number(stage.querySelector("svg")!.getAttribute("width")) === stage.clientWidth;
            return innerWidth === width && innerHeight === height && isDrawn;
          },
          [width, height] as const,
        );
        assert.deepEqual(await page.evaluate(layoutFaults), [], `${name} at ${width}x${height}`);
      }
    };
    for (const [turn, address] of ADDRESSES.entries()) {
      await page.goto(`${url}?embed=1&${address}`);
      await page.locator("[data-embed=still]").waitFor();
      await checkSizes(`${address}, still,`, turn);
      await page.locator("[data-embed] .btn.primary").click();
      await page.locator("[data-role=leader]").first().waitFor();
      await checkSizes(address, turn);
    }
  },
);

async function checkPauseAndKeys(page: Page, frame: Frame): Promise<void> {
  const first = page.locator("#first");
  const clockIs = (expected: "paused" | "running") =>
    frame.waitForFunction(
      (wanted) => document.querySelector("[data-clock]")!.getAttribute("data-clock") === wanted,
      expected,
    );
  await clockIs("running");
  // As a deck fades to its next slide.
  await first.evaluate((element: HTMLElement) => (element.style.opacity = "0"));
  await clockIs("paused");
  await first.evaluate((element: HTMLElement) => (element.style.opacity = "1"));
  await clockIs("running");

  await page.evaluate(() =>
    addEventListener(
      "keydown",
      ({ key }) => (document.body.dataset["keys"] = `${document.body.dataset["keys"] ?? ""}${key} `),
    )
  );
  await page.keyboard.press("PageDown");
  await page.waitForFunction(() => document.body.dataset["keys"] === "PageDown ");
  await page.keyboard.press("Escape");
  await page.waitForFunction(() => document.activeElement === document.body);
  await page.keyboard.press("ArrowRight");
  await page.waitForFunction(() => document.body.dataset["keys"] === "PageDown ArrowRight ");
}

/** The tests' page is laid out and not drawn, so its clusters would count as unseen, and wait. */
function drawEverything(): void {
  document.adoptedStyleSheets = [];
}

async function frameOf(page: Page, pageName: string): Promise<Frame> {
  const isWanted = (frame: Frame) => frame.url().includes(`#/${pageName}`);
  return page.frames().find(isWanted) ??
    await page.waitForEvent("framenavigated", { predicate: isWanted });
}

/** The site as `flotilla play` serves it, and a page of another origin around it. */
async function withHost(
  run: (addresses: { readonly site: string; readonly host: string }) => Promise<void>,
): Promise<void> {
  const folder = await buildSite("site");
  const server = siteServer(readSite(folder));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const html = `<!doctype html><html lang="en"><title>A course</title><body>
    <script type="module" src="${origin}/embed.js"></script>
    <flotilla-cluster id="first" moment="split-vote"><img src="${origin}/pictures/split-vote.svg" alt="A split vote"></flotilla-cluster>
    <flotilla-cluster id="second" members="5" theme="dark"></flotilla-cluster>`;
  const host = Deno.serve(
    { hostname: "127.0.0.1", port: 0, onListen: () => {} },
    (request) =>
      new URL(request.url).pathname === "/"
        ? new Response(html, {
          headers: {
            "content-type": "text/html; charset=utf-8",
            "content-security-policy":
              `default-src 'none'; script-src ${origin}; frame-src ${origin}; img-src ${origin}`,
          },
        })
        : new Response(null, { status: 204 }),
  );
  try {
    await run({ site: `${origin}/`, host: `http://127.0.0.1:${host.addr.port}/` });
  } finally {
    await host.shutdown();
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
    await Deno.remove(folder, { recursive: true });
  }
}
