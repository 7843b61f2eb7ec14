// Browser tests: a site built as it ships, served under a strict Content-Security-Policy, opened in a real
// Chromium. Each test gets a new tab with empty storage (warm_tabs.ts), and leaves a trace if it fails.
// Use one only for layout, pictures, focus, accessibility, real workers and storage, slow downloads and second
// tabs. Wording, logic and keys belong in a page test (in_process.ts), which costs a fraction of the time.
//
// Any error of a page (an uncaught error, a refused script, a console error) fails its test, even if the page
// still works. Tests always wait for something that the page shows, with a time limit.
//
// - Starting a live cluster takes longer than most tests. Outside the playground, pass "blank" instead of
//   "site" and open your own URL. In the playground, `openRun` (tests/support/watch_steps.ts) opens a simulated
//   cluster.
// - Any member can win an election, including a restarted leader, and a vote can be split. At `speed(1)`, a busy
//   machine also causes extra elections: use `LIVE_SPEED`. If it matters who leads, name the leader with
//   `makeLeader`.
// - Look for a text about the cluster within one part of the page (page_parts.ts). Names match by substring and
//   ignore case, so short ones need `exact`.
// - `flotilla.speed(20)` plays lessons and other runs at twenty times real time.
// - The page is laid out but not painted. Before a screenshot, run `document.adoptedStyleSheets = []` in it.
// - Read the page with Playwright's `expect` (shown.ts) or a locator's `waitFor`, which both wait. Only
//   check for something that must never appear, such as an alert, by reading once: it might vanish during a wait.

import { cp } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from "playwright-core";
import { expect } from "playwright/test";
import { CHROMIUM_FLAGS, CJK_FONT, SHORT_VISIT_FLAGS, TEST_BROWSER } from "./chromium.ts";
import { isFile } from "./programs.ts";
import { FRAME_MS, openContext, type PageChanges, STEP_MS_MAX } from "./browser_context.ts";
import { useWaiting } from "./shown.ts";
import { keepTrace, startTrace } from "./traces.ts";
import { EMPTY_PAGE, openWarmTab, type WarmTab } from "./warm_tabs.ts";

/** Longest time of a whole test. Calls of `evaluate` have no time limit of their own. */
const TEST_MS_MAX = 240_000;
const POLL_MS = 40;
/** Characters of the page's text that a failed test prints. */
const SHOWN_LENGTH_MAX = 1_500;

export type SiteName =
  /** The site itself, from `web/`. */
  | "site"
  /**
   * An empty page that offers single modules of `workers/browser` on `window`, from `tests/support/harness/`.
   */
  | "harness"
  /** The site's own page over scripted clusters whose clock has stopped, from `tests/golden/site/`. */
  | "scripted";

/**
 * "blank" serves the site without opening a URL. Use it when a test does not need the playground's live
 * cluster, which takes a second to start. Options do the same for another visitor, such as one with a phone.
 */
export type Opened = SiteName | "blank" | BrowserContextOptions;

export interface BrowserTest {
  /**
   * Opened at the site's first page, with its console. Tests of a "scripted" or "blank" page open the
   * address that they need.
   */
  readonly page: Page;
  /**
   * `context.newPage()` is a second tab of the same visitor. Later tests get this context too, so a test that
   * changes a whole context takes one from `newVisitor`.
   */
  readonly context: Pick<BrowserContext, "newPage"> & Pick<WarmTab, "newCDPSession">;
  readonly url: string;
  /** The errors of the page so far. A test that causes an error on purpose removes it from this list. */
  readonly complaints: string[];
}

/** Registers a test that runs in Chromium. Without one it is skipped, and the summary says so. */
export function browserTest(name: string, opened: Opened, run: (test: BrowserTest) => Promise<void>): void {
  Deno.test({
    name,
    ignore: TEST_BROWSER === null,
    // The browser outlives each test and is closed with its file.
    sanitizeOps: false,
    sanitizeResources: false,
    fn: () => runInBrowser(name, opened, run),
  });
}

/** Adds every page and worker error of a tab to `complaints`. For tabs that a test opens itself. */
export function listenForComplaints(page: Page, complaints: string[]): void {
  page.on("pageerror", (error) => complaints.push(`uncaught: ${error.stack ?? error.message}`));
  page.on("console", (line) => {
    if (line.type() === "error") complaints.push(`console: ${line.text()}`);
  });
}

export const ROOTS: Readonly<Record<SiteName, string>> = {
  site: "web",
  harness: "tests/support/harness",
  scripted: "tests/golden/site",
};

const POLICY =
  "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; style-src 'self' 'unsafe-inline'; " +
  // The page that attaches connects to clusters at any address.
  "connect-src 'self' http: https:; img-src 'self' data:; base-uri 'none'; form-action 'none'";
const MEDIA_TYPES: Readonly<Record<string, string>> = {
  html: "text/html; charset=utf-8",
  js: "text/javascript; charset=utf-8",
  css: "text/css; charset=utf-8",
  svg: "image/svg+xml",
  json: "application/json",
  wasm: "application/wasm",
  woff2: "font/woff2",
  png: "image/png",
  webmanifest: "application/manifest+json",
};

/** Service workers are blocked, except in the tests of offline use. */
const VISITOR = { viewport: { width: 1280, height: 800 }, serviceWorkers: "block" } as const;

let browser: Promise<Browser> | null = null;
const servers = new Map<SiteName, Promise<StaticServer>>();

export interface StaticServer {
  readonly url: string;
  close(): Promise<void>;
}

Deno.test.afterAll(closeAll);

const patientExpect = expect.configure({ timeout: STEP_MS_MAX });
useWaiting({
  expect: patientExpect,
  async until(what, holds) {
    await patientExpect.poll(holds, { intervals: [POLL_MS] }).toBe(true).catch((cause) => {
      throw new Error(`waited in vain for ${what()}`, { cause });
    });
  },
});

/** Launches Chromium. If the fonts of the golden screenshots are installed, it is restricted to them. */
function launch(flags: readonly string[] = []): Promise<Browser> {
  const fonts = isFile(CJK_FONT)
    ? { FONTCONFIG_FILE: fileURLToPath(new URL("./fonts.conf", import.meta.url)) }
    : {};
  return chromium.launch({
    executablePath: TEST_BROWSER!,
    args: [...CHROMIUM_FLAGS, ...flags],
    env: { ...Deno.env.toObject(), ...fonts },
  });
}

/** Ends the browser and the servers. Test files need not call it. */
export async function closeAll(): Promise<void> {
  await (await browser)?.close();
  for (const server of await Promise.allSettled(servers.values())) {
    if (server.status === "fulfilled") await server.value.close();
  }
}

/** A tab of a new visitor, with no page opened yet, for measurements: `url` is the address of the site. */
export async function visit<T>(site: SiteName, run: (page: Page, url: string) => Promise<T>): Promise<T> {
  if (!servers.has(site)) servers.set(site, serve(site));
  const { url } = await servers.get(site)!;
  browser ??= launch();
  const context = await (await browser).newContext(VISITOR);
  context.setDefaultTimeout(STEP_MS_MAX);
  try {
    return await run(await context.newPage(), url);
  } finally {
    await context.close();
  }
}

/** A context for what a test's own lacks, such as a second visitor. It costs a new renderer. The caller closes it. */
export async function newVisitor(
  options: BrowserContextOptions,
  changes: Partial<PageChanges> = {},
): Promise<BrowserContext> {
  browser ??= launch();
  return await openContext(await browser, { ...VISITOR, ...options }, { frameMs: FRAME_MS, ...changes });
}

/** Runs `run` with a blank page in a separate context, for tests that need several visitors at once. */
export async function withVisitor(
  site: SiteName,
  complaints: string[],
  run: (page: Page, url: string) => Promise<void>,
): Promise<void> {
  const { url } = await servers.get(site)!;
  await using context = await newVisitor({});
  const page = await context.newPage();
  listenForComplaints(page, complaints);
  await run(page, url);
}

async function runInBrowser(
  name: string,
  opened: Opened,
  run: (test: BrowserTest) => Promise<void>,
): Promise<void> {
  const site = opened === "harness" || opened === "scripted" ? opened : "site";
  if (!servers.has(site)) servers.set(site, serve(site));
  const { url } = await servers.get(site)!;
  browser ??= launch(SHORT_VISIT_FLAGS);
  // The clock of scripted clusters advances with the frames.
  const changes = opened === "scripted" ? { frameMs: 0 } : {};
  const visitor = { ...VISITOR, ...typeof opened === "object" ? opened : {} };
  await using tab = await openWarmTab(url, visitor, (options) => newVisitor(options, changes));
  const { page } = tab, context = page.context();
  await startTrace(context, name);
  const complaints: string[] = [];
  const { promise: tooLong, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(new Error(`still not done after ${TEST_MS_MAX} ms`)), TEST_MS_MAX);
  try {
    listenForComplaints(page, complaints);
    if (opened === "site" || opened === "harness") await page.goto(url);
    if (opened === "site") await page.waitForFunction(() => "help" in Reflect.get(globalThis, "flotilla"));
    const own = { newPage: () => context.newPage(), newCDPSession: tab.newCDPSession };
    await Promise.race([run({ page, context: own, url, complaints }), tooLong]);
    if (complaints.length > 0) throw new Error(`the page complained:\n${complaints.splice(0).join("\n")}`);
  } catch (error) {
    if (complaints.length > 0) console.error(`the page complained:\n${complaints.join("\n")}`);
    const shown = await page.locator("body").innerText({ timeout: 2_000 }).catch(() => null);
    if (shown) console.error(`the page showed: ${shown.replace(/\s+/g, " ").slice(0, SHOWN_LENGTH_MAX)}`);
    await keepTrace(context, name);
    throw error;
  } finally {
    clearTimeout(timer);
  }
  await context.tracing.stop();
  await tab.release();
}

/** The folder of the sites that all files of a test run share; a file that is run alone builds its own. */
const SHARED_SITES = Deno.env.get("FLOTILLA_SITES");

/** Serves a site, built as it ships, on a free port of the loopback interface. */
async function serve(site: SiteName): Promise<StaticServer> {
  if (SHARED_SITES) return serveFolder(`${SHARED_SITES}/${site}`);
  const folder = await buildSite(site);
  const server = serveFolder(folder);
  return {
    url: server.url,
    close: async () => {
      await server.close();
      await Deno.remove(folder, { recursive: true });
    },
  };
}

/**
 * Makes a production build of a site in `folder`. The default is a temporary folder, which the caller may
 * change and must remove.
 */
export async function buildSite(site: SiteName, folder?: string): Promise<string> {
  folder ??= await Deno.makeTempDir({ prefix: "flotilla-site-" });
  if (SHARED_SITES) {
    await cp(`${SHARED_SITES}/${site}`, folder, { recursive: true });
    return folder;
  }
  const repository = fileURLToPath(new URL("../../", import.meta.url));
  // Loaded only where a site is built: most test files receive a built one.
  const { build } = await import("vite");
  await build({
    configFile: `${repository}vite.config.ts`,
    root: repository + ROOTS[site],
    logLevel: "warn",
    // The contract suites use node's assert; the harness contains the part of it that they need.
    resolve: { alias: { "node:assert/strict": `${repository}tests/support/harness/node_assert.ts` } },
    build: { outDir: folder, emptyOutDir: true },
  });
  return folder;
}

/** A plain static host: it serves the files of `folder` below `under` and nothing else. */
export function serveFolder(folder: string, under = "/"): StaticServer {
  const server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen: () => {} }, async (request) => {
    const path = new URL(request.url).pathname;
    if (path === `/${EMPTY_PAGE}`) {
      return new Response("", { headers: { "content-type": MEDIA_TYPES["html"]! } });
    }
    const asked = path.endsWith("/") ? `${path}index.html` : path;
    const file = `/${asked.slice(under.length)}`;
    try {
      if (!asked.startsWith(under)) throw new Deno.errors.NotFound();
      const bytes = await Deno.readFile(folder + file);
      const type = MEDIA_TYPES[file.slice(file.lastIndexOf(".") + 1)] ?? "application/octet-stream";
      return new Response(bytes, {
        headers: {
          "content-type": type,
          "content-security-policy": POLICY,
          // Asset names contain a content hash, so they can be cached, and the next test need not compile
          // them again.
          ...(file.startsWith("/assets/") ? { "cache-control": "max-age=86400, immutable" } : {}),
        },
      });
    } catch {
      // A browser requests this by itself; its absence is not an error of the page.
      return new Response(null, { status: path === "/favicon.ico" ? 204 : 404 });
    }
  });
  return { url: `http://127.0.0.1:${server.addr.port}${under}`, close: () => server.shutdown() };
}
