// Page tests: the real components, workers and members run in this process, in a DOM library and virtual time.
// They read like browser tests, and share their steps. Each test is a new visitor, and is repeatable: delays
// are constant, and a seed decides every random number, and so the first leader.
//
// Any error of the page or a worker fails the test, and so does a final text that differs from its transcript
// (transcript.ts). There is no layout, no network and only one tab, so test those, and focus, pictures and
// accessibility, in a browser (browser.ts).

import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Locator, Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import { pageBundle, ROOT } from "./dom/bundle.ts";
import { expectInProcess } from "./dom/expect.ts";
import type { DomLocator } from "./dom/locator.ts";
import { DomPage } from "./dom/page.ts";
import { linesOf, shortened } from "./dom/page_text.ts";
import { Site, SITE_URL, Tab } from "./dom/tab.ts";
import type { Device } from "./dom/window.ts";
import { useWaiting } from "./shown.ts";
import { CONSTANT_DELAYS, type Delays, randomDelays } from "./simulated_tab/delays.ts";
import { Transcript } from "./transcript.ts";

interface Visit {
  readonly page: Page;
  readonly url: string;
  /** The errors of the page so far. A test that causes an error on purpose removes it from this list. */
  readonly complaints: string[];
}

export interface PageTest extends Visit {
  /** Adds what a part of the page says now to the transcript, for a text that is gone by the test's end. */
  note(title: string, part: Locator): Promise<void>;
  /** Runs `run` with a blank tab and empty storage. The test's own tab stands still meanwhile. */
  asAnotherVisitor(run: (page: Page) => Promise<void>): Promise<void>;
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
  const transcript = new Transcript(callingTestFile(), name);
  const fn = async () => {
    const lines: string[] = [];
    const note = async (title: string, part: Locator) => {
      await part.waitFor();
      lines.push(`# ${title}`, ...linesOf((part as unknown as DomLocator).element()!));
    };
    await withVisitor(visitor, async (visit) => {
      if (opens === "site") await openPlayground(visit.page);
      await run({ ...visit, note, asAnotherVisitor });
      const { window, history } = (visit.page as unknown as DomPage).tab;
      lines.push(
        `# ${shortened(history.url.hash || "#/")}`,
        ...linesOf(window.document.body, transcript.leftOut),
      );
    });
    transcript.compare(lines);
  };
  // The DOM library keeps timers of its own.
  Deno.test({ name, fn, sanitizeOps: false, sanitizeResources: false });
}

/**
 * A walk or a search on the playground. The seed also decides every delay, so each message shifts all later
 * ones, and there is no transcript.
 */
export function pageWalk(
  name: string,
  seed: number,
  run: (test: Omit<PageTest, "note">) => Promise<void>,
): void {
  const fn = () =>
    withVisitor({ seed, delays: randomDelays(new Prng(seed)) }, async (visit) => {
      await openPlayground(visit.page);
      await run({ ...visit, asAnotherVisitor });
    });
  Deno.test({ name, fn, sanitizeOps: false, sanitizeResources: false });
}

/** Read from the stack, because test files share a process, and Deno's test context names only its entry. */
function callingTestFile(): string {
  // For example: at file:///clone/tests/web/story_test.ts:12:1
  const frame = /(?<url>file:\S+_test\.ts):\d+:\d+/.exec(new Error().stack!);
  if (frame === null) throw new Error("call pageTest while a _test.ts file loads");
  return relative(ROOT, fileURLToPath(frame.groups!.url!)).replaceAll("\\", "/");
}

async function openPlayground(page: Page): Promise<void> {
  await page.goto(SITE_URL);
  await page.waitForFunction(() => "help" in Reflect.get(globalThis, "flotilla"));
}

function asAnotherVisitor(run: (page: Page) => Promise<void>): Promise<void> {
  return withVisitor({}, ({ page }) => run(page));
}

async function withVisitor(
  { seed = 1, delays = CONSTANT_DELAYS, ...device }: Visitor & { readonly delays?: Delays },
  run: (visit: Visit) => Promise<void>,
): Promise<void> {
  site ??= pageBundle().then(Site.open);
  const tab = new Tab(await site, { ...LAPTOP, ...device }, { seed, delays }),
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
