/// <reference lib="dom" />
// A class of 60 plays three rounds: five phones are browsers, the others small clients. In each round one
// phone is locked and one loses its connection while it is asked. Measures how soon the projector shows an
// answer, and how long a lost phone is waited for.

import { chromium, type Page } from "playwright-core";
import { readSite } from "#workers/command/site/site_files.js";
import { openClass } from "../tools/main.js";
import { buildSite } from "#tests/support/browser.ts";
import { CHROMIUM_FLAGS, TEST_BROWSER } from "#tests/support/chromium.ts";
import { FakePhone } from "./class_phones.ts";

const ROUNDS = ["first-vote", "two-candidates", "missing-write"];
const BROWSER_COUNT = 5;
const SMALL_COUNT = 55;

const site = await buildSite("site");
const { relay, projectorUrl, close } = await openClass({ site: readSite(site), host: "127.0.0.1", port: 0 });
const browser = await chromium.launch({ executablePath: TEST_BROWSER, args: [...CHROMIUM_FLAGS] });
const shownMs: number[] = [];
const waitedMs = { locked: [] as number[], vanished: [] as number[] };
try {
  const projector = await open(projectorUrl, 1920, 1080);
  const phones: Page[] = [];
  for (let at = 0; at < BROWSER_COUNT; at++) {
    phones.push(await open(`${relay.address}#${relay.code}`, 390, 760));
    await phones[at]!.locator(at % 2 === 0 ? "#yes" : "#no").click();
    await phones[at]!.locator("#code").waitFor({ state: "hidden" });
  }
  const small: FakePhone[] = [];
  for (let at = 0; at < SMALL_COUNT; at++) {
    small.push(await FakePhone.join(relay, at % 2 === 0 ? "right" : "left"));
  }
  for (const round of ROUNDS) {
    await projector.locator(`[data-phones="${BROWSER_COUNT + SMALL_COUNT}"]`).waitFor();
    const lost = loseTwo(projector, small);
    await projector.locator(`[data-round=${round}]`).click();
    while (await projector.locator("[data-over]").count() === 0) {
      for (const phone of phones) await answer(phone, projector);
    }
    console.log(`${round}: ${await projector.locator("h1").innerText()}`);
    for (const phone of await Promise.all(lost)) phone.comeBack();
    await projector.locator("[data-do=rounds]").click();
  }
  shownMs.sort((a, b) => a - b);
  console.log(
    `from a press to the projector's next picture, ${shownMs.length} answers: median ${
      shownMs[shownMs.length >> 1]
    } ms, ` +
      `slowest ${shownMs.at(-1)} ms`,
  );
  console.log(`until Raft answers for a locked phone: at most ${Math.max(...waitedMs.locked)} ms`);
  console.log(`until Raft answers for a phone out of reach: at most ${Math.max(...waitedMs.vanished)} ms`);
} finally {
  await browser.close();
  close();
  await Deno.remove(site, { recursive: true });
}

async function open(url: string, width: number, height: number): Promise<Page> {
  const page = await (await browser.newContext({ viewport: { width, height }, serviceWorkers: "block" }))
    .newPage();
  await page.goto(url);
  return page;
}

/** The time at which the projector first shows fewer of the cluster's phones still deciding. */
function fewerThinkAt(projector: Page, letter: string, count: number): Promise<number> {
  return projector.evaluate(([letter, count]) =>
    new Promise<number>((resolve) => {
      const tile = document.querySelector<HTMLElement>(`[data-cluster=${letter}]`)!;
      const look = () =>
        requestAnimationFrame(Number(tile.dataset.thinking) < count ? () => resolve(Date.now()) : look);
      look();
    }), [letter, count] as const);
}

async function thinkingIn(projector: Page, letter: string): Promise<number> {
  return Number(await projector.locator(`[data-cluster=${letter}]`).getAttribute("data-thinking"));
}

/** The browsers are cluster A, and answer one after the other. */
async function answer(phone: Page, projector: Page): Promise<void> {
  await phone.waitForTimeout(120);
  if (await phone.locator("#yes[aria-pressed=false]:visible").count() === 0) return;
  // Answer buttons ignore presses just after they appear.
  await phone.waitForTimeout(550);
  const count = await thinkingIn(projector, "A");
  // The last answer can raise the next question at once, and then the number stays.
  const shown = count > 1 ? fewerThinkAt(projector, "A", count) : null;
  const pressedAt = await phone.evaluate(() => (document.getElementById("yes")!.click(), Date.now()));
  if (shown !== null) shownMs.push(await shown - pressedAt);
}

/** All others say yes at once. The two are lost at their first question. */
function loseTwo(projector: Page, small: readonly FakePhone[]): readonly Promise<FakePhone>[] {
  for (const phone of small) phone.onQuestion = () => void phone.answer(true);
  const voters = small.filter(({ screen }) => screen?.seat === 3);
  return (["locked", "vanished"] as const).map((how, at) =>
    new Promise((resolve) => {
      const phone = voters[at]!;
      phone.onQuestion = async ({ words }) => {
        const lostAt = Date.now();
        if (how === "locked") await phone.lock();
        else phone.vanish();
        waitedMs[how].push(await fewerThinkAt(projector, words.en.head!.at(-1)!, 1) - lostAt);
        resolve(phone);
      };
    })
  );
}
