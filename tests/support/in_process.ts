// Page tests: the real components, workers and members run in this process, in a DOM library and virtual time.
// They read like browser tests, and share their steps. Each test is a new visitor, and is repeatable: a seed
// decides every delay and every random number, and so the first leader.
//
// Any error of the page or a worker fails the test. There is no layout, no network and only one tab, so test
// those, and focus, pictures and accessibility, in a browser (browser.ts).

import type { Page } from "playwright-core";
import { pageBundle } from "./dom/bundle.ts";
import { expectInProcess } from "./dom/expect.ts";
import type { DomLocator } from "./dom/locator.ts";
import { DomPage } from "./dom/page.ts";
import { Site, SITE_URL, Tab } from "./dom/tab.ts";
import type { Device } from "./dom/window.ts";
import { useWaiting } from "./shown.ts";

export interface PageTest {
  readonly page: Page;
  readonly url: string;
  /** The errors of the page so far. A test that causes an error on purpose removes it from this list. */
  readonly complaints: string[];
}

/** "site" opens the playground, with live members. With "blank", the test opens its own address. */
type Opened = "site" | "blank";

type Visitor = Partial<Device> & { readonly seed?: number };

const LAPTOP: Device = {
  viewport: { width: 1280, height: 800 },
  locale: "en-US",
  reducedMotion: "no-preference",
};
const SHOWN_LENGTH_MAX = 1_500;

let site: Promise<Site> | null = null;

export function pageTest(
  name: string,
  how: Opened | Visitor & { readonly opens: Opened },
  run: (test: PageTest) => Promise<void>,
): void {
  const { opens, ...visitor } = typeof how === "string" ? { opens: how } : how;
  const fn = () =>
    withVisitor(visitor, async (test) => {
      if (opens === "site") {
        await test.page.goto(SITE_URL);
        await test.page.waitForFunction(() => "help" in Reflect.get(globalThis, "flotilla"));
      }
      await run(test);
    });
  // The DOM library keeps timers of its own.
  Deno.test({ name, fn, sanitizeOps: false, sanitizeResources: false });
}

/** Runs `run` with a blank tab and empty storage. Inside a test, the test's own tab stands still meanwhile. */
export async function withVisitor(
  { seed = 1, ...device }: Visitor,
  run: (test: PageTest) => Promise<void>,
): Promise<void> {
  site ??= pageBundle().then((bundle) => new Site(bundle));
  const tab = new Tab(await site, { ...LAPTOP, ...device }, seed),
    page = new DomPage(tab),
    { complaints } = tab;
  using _waiting = useWaiting({
    expect: (locator, message) => expectInProcess(locator as DomLocator, message),
    until: (what, holds) => page.until(what, holds),
  });
  try {
    await run({ page: page as unknown as Page, url: SITE_URL, complaints });
    if (complaints.length > 0) throw new Error(`the page complained:\n${complaints.splice(0).join("\n")}`);
  } catch (error) {
    if (complaints.length > 0) console.error(`the page complained:\n${complaints.join("\n")}`);
    const shown = tab.window.document.body.innerText.replace(/\s+/g, " ");
    console.error(`the page showed: ${shown.slice(0, SHOWN_LENGTH_MAX)}`);
    throw error;
  } finally {
    page.close();
  }
}
