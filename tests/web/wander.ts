/// <reference lib="dom" />
// Simulated visitors that press any visible control: a random test of the page, as the hunter's faults are
// for the core. Each has a seed that draws the screen, the language and the first page, and then every click,
// key and word. Errors of the page, a page wider than its window, and a page that no longer responds are
// reported with the steps before them.
//
//   deno task wander                            ten visitors from seed 1 on
//   deno task wander --seed 108 --visitors 1    this one again
//
// The page has clocks of its own, so a seed repeats the same steps only while nothing else on the page
// changes their timing.

import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import { defineCommand, readArguments } from "#workers/tools/cli/tool.ts";
import { closeAll, listenForComplaints, visit } from "../support/browser.ts";

const COMMAND = defineCommand({
  name: "deno task wander",
  usage: ["[FLAGS]"],
  about: "Random visitors click through the page. Any error in its console is reported.",
  flags: {
    seed: { value: "N", range: [0, 2 ** 31], default: 1, help: "seed of the first visitor" },
    visitors: { value: "N", range: [1, 100_000], default: 10, help: "number of visitors" },
    steps: { value: "N", range: [1, 100_000], default: 150, help: "actions of each visitor" },
  },
});

const PAGE_NAMES =
  "#/ #/ #/ #/ #/lab #/incidents #/incidents/quota-full #/setup #/moments #/attach #/snapshot #/learn #/learn/4 #/learn/10 #/learn/12 #/run?g=moreThanHalf";
const KEYS = (
  "Escape Enter Tab Space ArrowLeft ArrowRight ArrowUp ArrowDown Home End Shift+ArrowRight Control+k " +
  "? / 1 2 3 b c d e g i k l m p r s t u v x z"
).split(" ");
const WORDS = [
  "0",
  "-1",
  "7",
  "1e9",
  "put a 1",
  "get a --prefix -w table",
  "del a --prefix",
  "watch a",
  "lease grant 10",
  "txn",
  "member list",
  "member remove 1",
  "member add x --peer-urls=http://10.0.1.13:2380",
  "goreman run stop infra1",
  "127.0.0.1:1",
  "中文键",
  "x".repeat(300),
];
/** The browser's errors for addresses that do not answer: visitors may type any address. */
const ABOUT_ADDRESSES = /ERR_|Failed to load resource|CORS policy/;
const STEPS_REMEMBERED = 12;

interface Thing {
  readonly x: number;
  readonly y: number;
  readonly name: string;
  readonly takesWords: boolean;
}

const { seed: firstSeed, visitors, steps } = readArguments(COMMAND).flags;

let found = 0;
for (let seed = firstSeed; seed < firstSeed + visitors; seed++) {
  const complaints = await visit("site", (page, url) => wander(page, url, new Prng(seed)));
  found += complaints.length;
  console.log(`seed ${seed}: ${complaints.length === 0 ? "nothing to complain of" : complaints.join("\n")}`);
}
await closeAll();
Deno.exit(found === 0 ? 0 : 1);

/**
 * Runs one visitor on the page.
 * @returns each error once, with the steps that led to it.
 */
async function wander(page: Page, url: string, prng: Prng): Promise<readonly string[]> {
  const pick = <T>(from: readonly T[]): T => from[prng.below(from.length)]!;
  const heard: string[] = [];
  const told = new Map<string, string>();
  const done: string[] = [];
  listenForComplaints(page, heard);
  page.setDefaultTimeout(10_000);
  const size = prng.below(3) === 0 ? { width: 390, height: 844 } : { width: 1280, height: 800 };
  await page.setViewportSize(size);
  await page.emulateMedia({ colorScheme: pick(["light", "dark"]) });
  await page.goto(`${url}?lang=${pick(["en", "zh"])}${pick(PAGE_NAMES.split(" "))}`);
  done.push(`${size.width} pixels wide at ${page.url().slice(url.length)}`);

  for (let step = 0; step < steps; step++) {
    try {
      done.push(await act(page, prng, size));
      await page.waitForTimeout(prng.below(8) === 0 ? 1_200 : 60 + prng.below(200));
      const tooWide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      if (tooWide > 1) heard.push(`${tooWide} pixels wider than its window`);
    } catch (error) {
      heard.push(`does not answer: ${(error as Error).message.split("\n")[0]}`);
    }
    const news = heard.splice(0).filter((one) => !ABOUT_ADDRESSES.test(one));
    for (const one of news) {
      const key = one.slice(0, 100);
      const way = done.slice(-STEPS_REMEMBERED).join(" | ");
      if (!told.has(key)) told.set(key, `\n  ${one}\n  after ${step + 1} steps: ${way}`);
    }
    if (news.length > 0 || !page.url().startsWith(url)) await page.goto(url);
  }
  return [...told.values()];
}

/**
 * One action of a visitor.
 * @returns its description.
 */
async function act(
  page: Page,
  prng: Prng,
  { width, height }: { width: number; height: number },
): Promise<string> {
  const dice = prng.below(100);
  if (dice < 12) {
    const key = KEYS[prng.below(KEYS.length)]!;
    await page.keyboard.press(key);
    return `key ${key}`;
  }
  if (dice < 14) {
    await page.goBack();
    return "back";
  }
  if (dice < 15) {
    await page.reload();
    return "reload";
  }
  if (dice < 20) {
    await page.mouse.move(prng.below(width), prng.below(height));
    await page.mouse.down();
    await page.mouse.move(prng.below(width), prng.below(height), { steps: 6 });
    await page.mouse.up();
    return "drag";
  }
  const things = await page.evaluate(visibleControls);
  const thing = things[prng.below(Math.max(1, things.length))];
  if (thing === undefined) return "nothing to press";
  await page.mouse.click(thing.x, thing.y, { button: prng.below(10) === 0 ? "right" : "left" });
  if (!thing.takesWords) return thing.name;
  const words = WORDS[prng.below(WORDS.length)]!;
  await page.keyboard.type(words);
  if (prng.below(5) > 0) await page.keyboard.press("Enter");
  return `${thing.name}: ${words.slice(0, 40)}`;
}

/** The controls that are visible and can be pressed now. Runs in the page. */
function visibleControls(): Thing[] {
  const pressable =
    "button, a[href], [role=tab], [role=menuitem], [role=gridcell], [data-member], [data-link], [data-flight], summary, input, select, textarea";
  return [...document.querySelectorAll<HTMLElement>(pressable)].flatMap((element) => {
    const box = element.getBoundingClientRect();
    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    const top = document.elementFromPoint(x, y);
    if (top === null || !(element === top || element.contains(top))) return [];
    // Other sites, and the browser's own file dialog, are not part of the test.
    if (element instanceof HTMLAnchorElement && element.origin !== location.origin) return [];
    const type = element instanceof HTMLInputElement ? element.type : "";
    if (type === "file") return [];
    const name = (element.getAttribute("aria-label") ?? element.textContent ?? "").trim().slice(0, 40);
    const takesWords = element instanceof HTMLTextAreaElement || ["text", "search", "number"].includes(type);
    return [{ x, y, name: `${element.tagName.toLowerCase()} ${name}`, takesWords }];
  });
}
