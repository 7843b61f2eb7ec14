/// <reference lib="dom" />
// The Timing panel and its hundred crashes, from the default screen of Watch.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { runQuery } from "#workers/share/run_link.ts";
import { listen } from "../support/announcements.ts";
import { pageTest } from "../support/in_process.ts";
import { accountOf, headlineOf } from "../support/page_parts.ts";
import { assertShown, expect } from "../support/shown.ts";
import { openWatch, press, says } from "../web/default_screen.ts";

declare const flotilla: FlotillaConsole;

const USUAL = { roundTripMs: 24, heartbeatMs: 60, electionMs: [180, 330], lossPerMille: 0 };
const panelOf = (page: Page) => page.getByRole("region", { name: "Timing", exact: true });
const slider = (page: Page, name: string) => page.getByRole("slider", { name, exact: true });
const field = (page: Page, name: string) => page.getByRole("textbox", { name });
const timingOn = async (page: Page) =>
  JSON.parse(JSON.stringify(await page.evaluate(() => flotilla.timing())));
const findingOn = (page: Page) => page.locator("[data-finding]");
const results = (page: Page) => page.locator("[data-result=complete]");
const bannerOf = (page: Page) => page.locator("[data-played]");
const follow = (page: Page, name: string) => page.getByRole("link", { name }).click();
const chaptersOn = async (page: Page) => (await accountOf(page).innerText()).match(/You [^\n]+?\./g) ?? [];

async function openTiming(page: Page): Promise<void> {
  await openWatch(page);
  await press(page, "Timing");
  await panelOf(page).waitFor();
}

async function type(page: Page, name: string, text: string): Promise<void> {
  await field(page, name).fill(text);
  await field(page, name).dispatchEvent("change");
}

async function crashHundredTimes(page: Page, finding: RegExp): Promise<void> {
  await press(page, "Crash the leader 100 times");
  await expect(findingOn(page)).toHaveText(finding);
}

const BREAKAGES = [
  { dial: "Round trip", ms: 800, headline: /No leader: votes arrive too late/ },
  { dial: "Heartbeat", ms: 600, headline: /No leader lasts: heartbeats arrive too late/ },
  {
    dial: "Longest election timeout",
    ms: 30,
    headline: /No leader: the timers run out together/,
    crashes: true,
  },
];

for (const { dial, ms, headline, crashes } of BREAKAGES) {
  pageTest(
    `"${dial}" breaks a live cluster, the headline says why, and Undo cures it`,
    "site",
    async ({ page }) => {
      await openTiming(page);

      await slider(page, dial).fill(String(ms));
      if (crashes) await press(page, "Crash the leader");

      await expect(headlineOf(page)).toHaveText(headline);
      await page.getByRole("button", { name: "Timing (changed)" }).waitFor();
      if (crashes) await press(page, "Undo");
      await press(page, "Undo");
      await page.getByRole("button", { name: "Timing", exact: true }).waitFor();
      await expect(headlineOf(page)).toHaveText(/is the leader in term 2/);
      assert.deepEqual(await timingOn(page), USUAL);
    },
  );
}

pageTest(
  "steps in a row are one chapter, and a shortcut right after them comes second",
  "site",
  async ({ page }) => {
    await openTiming(page);

    for (const ms of ["30", "40", "50"]) await slider(page, "Round trip").fill(ms);
    await page.keyboard.press("r");
    await accountOf(page).getByText(/You crashed/).first().waitFor();
    for (const _ of [1, 2]) await press(page, "Lose more messages");
    await accountOf(page).getByText(/You set message loss/).first().waitFor();

    const [first, second, ...rest] = await chaptersOn(page);
    assert.deepEqual(
      [first, rest.at(-1)],
      ["You set the round trip to 50 ms.", "You set message loss to 10%."],
    );
    assert.match(second, /^You crashed/);
    assert.equal(rest.filter((title) => title.startsWith("You set")).length, 1);
    await page.evaluate(() => flotilla.pauseClock());
  },
);

pageTest("U right after a step takes back that step, and no earlier action", "site", async ({ page }) => {
  await openTiming(page);
  await press(page, "Write x=1");
  await accountOf(page).getByText(/committed/).first().waitFor();

  await slider(page, "Heartbeat").fill("90");
  await page.keyboard.press("u");

  await page.getByText("Undone: You set the heartbeat interval to 90 ms.").waitFor();
  assert.deepEqual([await timingOn(page), (await chaptersOn(page)).length], [USUAL, 1]);
});

pageTest("a typed value is taken, rounded or refused, and the panel says which", "site", async ({ page }) => {
  await openTiming(page);

  await expect(panelOf(page).getByText(/etcd/)).toHaveCount(0);
  await type(page, "Round trip", "5 s");
  await panelOf(page).getByText("Type a number from 0 to 4000 ms, not “5 s”.").waitFor();
  assert.equal(await field(page, "Round trip").inputValue(), "24");
  assert.equal(await page.getByText("This is a simulated copy.").count(), 0);
  await type(page, "Heartbeat", "１００");
  await panelOf(page).getByText("“１００” was rounded to 90 ms").waitFor();
  await type(page, "Shortest election timeout", "1.5s");
  await accountOf(page).getByText(/You set the election timeout to 1500–1650 ms/).first().waitFor();

  assert.deepEqual(await timingOn(page), { ...USUAL, heartbeatMs: 90, electionMs: [1500, 1650] });
  assert.equal(await slider(page, "Heartbeat").getAttribute("max"), "2400");
  await panelOf(page).getByText("etcd has no such range").waitFor();
});

pageTest("a rounding is stated for as long as its value holds", "site", async ({ page }) => {
  const remark = page.locator("[data-remark]");
  await openTiming(page);

  await type(page, "Shortest election timeout", "150");
  await type(page, "Longest election timeout", "155");
  await type(page, "Round trip", "30");
  await expect(remark).toHaveText(/“155” was rounded to 150 ms.*So all timeouts are equal/);
  await crashHundredTimes(page, /Timeouts: 150 ms.*In a minute/s);
  await expect(remark).toHaveText(/“155” was rounded/);
  await type(page, "Longest election timeout", "300");
  await expect(remark).toHaveCount(0);
  await follow(page, "Back to the cluster");
  await panelOf(page).getByText("“155” was rounded").waitFor();
  await press(page, "Presets");
  await press(page, "Back to this cluster’s own values");

  await expect(remark).toHaveCount(0);
  await page.getByRole("button", { name: "Timing", exact: true }).waitFor();
});

pageTest(
  "the dials follow a rewind, and a link has the change",
  "site",
  async ({ page, asAnotherVisitor }) => {
    await openTiming(page);
    const beforeMs = await page.evaluate(() => Math.floor(flotilla.run().nowMs) - 1);
    await type(page, "Round trip", "800");
    await says(page, /votes arrive too late/);
    await page.evaluate(() => flotilla.pauseClock());
    await press(page, "Share");
    const link = await page.getByRole("textbox", { name: /link/i }).first().inputValue();
    await page.keyboard.press("Escape");

    await page.evaluate((ms) => flotilla.lookAt(ms), beforeMs);

    assert.equal(await field(page, "Round trip").inputValue(), "24");
    await asAnotherVisitor(async (reader) => {
      await reader.goto(link);
      await reader.getByText("The timing has changed: the round trip is 800 ms.").first().waitFor();
      await reader.evaluate(() => flotilla.lookAt(null));
      await press(reader, "Timing (changed)");
      assert.equal(await field(reader, "Round trip").inputValue(), "800");
    });
  },
);

pageTest(
  "results are compared in threes, and leave the visitor's cluster as it was",
  "site",
  async ({ page }) => {
    await openTiming(page);
    const heard = await listen(page);

    await crashHundredTimes(
      page,
      /^A new leader in 2\d\d ms \(median\)\. Slowest tenth: .*no crash: 0 elections/s,
    );
    await crashHundredTimes(page, /Seeds: 101–200\. \d+ of 100 crashes needed another term/);
    await type(page, "Round trip", "800");
    await crashHundredTimes(page, /^100 of 100 had no leader after 10 s.*60\.0 s without a leader/s);
    await assertShown(heard, /100 of 100 had no leader after 10 s\. Even without a stall, .* In a minute/);
    await expect(results(page).last().locator(".cross")).toHaveCount(100);
    await type(page, "Round trip", "50");
    await crashHundredTimes(page, /Round trip: 50 ms\. \d+ of 100/);

    assert.match(page.url(), /#\/watch\/crashes\?n=3&rtt=24,800,50&seed=101&v=\d+$/);
    await follow(page, "Back to the cluster");
    await panelOf(page).getByText("In a minute with no crash: 0 elections.").waitFor();
    assert.deepEqual([await chaptersOn(page), await timingOn(page)], [[], USUAL]);
    assert.equal(await page.evaluate(() => flotilla.run().kind), "live");
  },
);

pageTest(
  "the slowest dot plays its split votes, and Escape returns to it",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/watch/crashes?n=5&timeouts=150–180,150–300&seed=101&lang=en`);
    await expect(results(page)).toHaveCount(2);
    const [narrow, wide] = [0, 1].map((at) => page.getByRole("slider").nth(at));

    await wide.press("ArrowUp");
    await expect(findingOn(page)).toHaveText(/182 ms \(median\)\. Slowest tenth: 358 ms or more.*31 of 100/s);
    await page.keyboard.press("End");
    await page.keyboard.press("Enter");
    await accountOf(page).getByText(/after 577 ms without a leader/).first().waitFor();
    assert.match(await accountOf(page).innerText(), /a split vote/);
    await page.keyboard.press("Escape");

    await expect(narrow).toHaveAttribute("aria-valuetext", "Crash 80: 577 ms, 3 terms");
  },
);

pageTest("work on a link is on the stage again after a played crash", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/run?n=5`);
  await expect(headlineOf(page)).toHaveText(/is the leader/);
  await press(page, "Write x=1");
  await accountOf(page).getByText(/committed/).first().waitFor();
  await press(page, "Timing");
  await crashHundredTimes(page, /A new leader in/);
  await page.getByRole("slider").press("Enter");
  await follow(page, "Back to the 100 crashes");

  await follow(page, "Back to the cluster");

  await panelOf(page).waitFor();
  await accountOf(page).getByText(/You wrote x=1/).first().waitFor();
  await page.evaluate(() => flotilla.pauseClock());
});

for (const hasDot of [false, true]) {
  pageTest(
    `a link that was only watched is where it was after ${hasDot ? "a played crash" : "the results"}`,
    "blank",
    async ({ page, url }) => {
      await page.goto(`${url}#/run?n=5&s=1`);
      await press(page, "Timing");
      await page.evaluate(() => flotilla.resumeClock());
      await expect(headlineOf(page)).toHaveText(/is the leader/);
      await page.evaluate(() => flotilla.pauseClock());
      await page.evaluate(() => flotilla.lookAt(100));
      const placeOn = async () => JSON.stringify(await page.evaluate(() => flotilla.run()));
      const before = await placeOn();

      await crashHundredTimes(page, /A new leader in/);
      if (hasDot) {
        await page.getByRole("slider").press("Enter");
        await follow(page, "Back to the 100 crashes");
      }
      await follow(page, "Back to the cluster");

      await panelOf(page).waitFor();
      assert.equal(await placeOn(), before);
      assert.equal(JSON.parse(before).nowMs, 100);
    },
  );
}

pageTest(
  "a rule of the gallery keeps its two runs and its words across a played crash",
  "blank",
  async ({ page, url }) => {
    const go = (hash: string) => page.evaluate((next) => void (location.hash = next), hash);
    const shownOn = async () => [
      await page.evaluate(() => flotilla.run().nowMs),
      await page.locator(".banner").first().innerText(),
      await page.locator("[data-member]").count(),
    ];
    await page.goto(`${url}#/run?g=oneVotePerTerm`);
    await page.locator("[data-violation]").waitFor();
    const before = await shownOn();

    await go("#/watch/crashes?n=9&crash=1");
    await page.locator("[data-played]").waitFor();
    await go("#/run?g=oneVotePerTerm");
    await page.locator("[data-played]").waitFor({ state: "detached" });

    await page.locator("[data-violation]").waitFor();
    assert.deepEqual(await shownOn(), before);
  },
);

pageTest(
  "a leader that stepped down before its crash has both times named",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/watch/crashes?n=5&heartbeat=600&crash=15`);

    await accountOf(page).getByText(/after 161 ms without a leader/).first().waitFor();

    await expect(bannerOf(page)).toHaveText(/95 ms.*since the crash; since the earlier step-down, 161 ms/s);
  },
);

pageTest("a played crash says that a violation has cut it short", "blank", async ({ page, url }) => {
  const query = "n=4&rules=textbook&loss=20&timeouts=150-180&without=oneVotePerTerm&crash=11";

  await page.goto(`${url}#/watch/crashes?${query}`);

  await page.locator("[data-violation]").waitFor();
  await expect(bannerOf(page)).toHaveText(/Crash 11: \d+ ms.*A violation stops the playback/s);
});

pageTest(
  "a scenario's own disks and clocks are not passed off as the trials'",
  "blank",
  async ({ page, url }) => {
    const limits = { diskDelayMsMin: 40, diskDelayMsMax: 40, clockDriftPerMille: 100 };
    const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "etcd", seed: 1, limits } });
    await page.goto(`${url}#/run?${await runQuery(fileOf(run))}`);
    await press(page, "Timing");
    await panelOf(page).getByText("with the preset’s disks and clocks, not this run’s").waitFor();

    await crashHundredTimes(page, /A new leader in/);

    await page.getByText("Disk writes: 1–3 ms · Clock drift: 0%").waitFor();
    await follow(page, "Back to the cluster");
    await panelOf(page).getByText("Show the last results").waitFor();
    await expect(panelOf(page).getByText("In a minute")).toHaveCount(0);
  },
);

pageTest("a bad value is named in place of the results", "blank", async ({ page, url }) => {
  await page.goto(`${url}#/watch/crashes?timeouts=150-300,150-155`);

  await expect(page.getByRole("alert")).toHaveText(/timeouts=150-155.*30 ms/s);
  await expect(page.locator("[data-result]")).toHaveCount(0);
});

pageTest("presets lead back, and etcd's asks for a new cluster", "site", async ({ page }) => {
  await openTiming(page);
  await page.evaluate(() => flotilla.timing({ lossPerMille: 50, heartbeatMs: 30 }));
  await accountOf(page).getByText(/You set the heartbeat interval to 30 ms and message loss to 5%/).first()
    .waitFor();

  await press(page, "Presets");
  await press(page, "Back to this cluster’s own values");
  await page.getByRole("button", { name: "Timing", exact: true }).waitFor();
  await press(page, "Presets");
  await press(page, /^etcd’s timeouts/);
  await press(page, "Start over");

  await panelOf(page).getByText("--heartbeat-interval=100 --election-timeout=1000").waitFor();
  await expect(headlineOf(page)).toHaveText(/is the leader/);
});

pageTest(
  "with sites, the panel shows their longest round trip, and leads to it",
  "blank",
  async ({ page, url }) => {
    await page.goto(`${url}#/run?s=1&sites=2+2+1&rtt=A-B=2,A-C=30,B-C=40`);
    await press(page, "Timing");

    await expect(panelOf(page)).toHaveText(/Longest round trip\s+Set by the sites\s+40 ms/);
    await crashHundredTimes(page, /A new leader in/);
    assert.match(page.url(), /n=2\+2\+1&rtt=A-B=2,A-C=30,B-C=40&/);
    await follow(page, "Back to the cluster");
    await press(page, "Set by the sites");
    await page.getByRole("dialog").waitFor();
    await page.evaluate(() => flotilla.pauseClock());
  },
);

pageTest("the console refuses a mistake before it leaves the live cluster", "site", async ({ page }) => {
  await openWatch(page);
  const mistakes = [
    [{ heartbeat: 90 }, /any of roundTripMs, heartbeatMs/],
    [{ heartbeatMs: 100 }, /a multiple of 30 ms/],
    [{ electionMs: 300 }, /the shortest and the longest/],
    [{ roundTripMs: "100" }, /0 to 4000 ms/],
    [100, /takes an object/],
  ];

  for (const [change, why] of mistakes) {
    await assert.rejects(page.evaluate((one) => flotilla.timing(one), change), why);
  }

  assert.deepEqual([await timingOn(page), await page.evaluate(() => flotilla.run().kind)], [USUAL, "live"]);
});

for (
  const [locale, query, title] of [
    ["en-US", "heartbeat interval", "Timing"],
    ["en-US", "election timeout", "Timing"],
    ["zh-CN", "心跳间隔", "时间参数"],
    ["zh-CN", "选举超时", "时间参数"],
  ]
) {
  pageTest(
    `the search for "${query}" leads from another page to the panel`,
    { opens: "blank", locale },
    async ({ page, url }) => {
      await page.goto(`${url}#/gallery`);
      await page.locator("h1").first().waitFor();

      await page.keyboard.press("/");
      await page.getByRole("combobox").fill(query);
      await page.getByRole("option", { name: new RegExp(`^${title}`) }).click();

      await page.getByRole("region", { name: title, exact: true }).waitFor();
      await page.waitForFunction(() => flotilla.leader() !== null);
    },
  );
}

pageTest("on a phone, lesson 2's address opens the panel for a first visitor", {
  opens: "blank",
  viewport: { width: 390, height: 844 },
}, async ({ page, url }) => {
  const lesson = Deno.readTextFileSync(new URL("../../lessons/02-election/en.md", import.meta.url));
  await page.goto(url + /\[Timing\]\((.+?)\)/.exec(lesson)![1]);
  await page.waitForFunction(() => globalThis.flotilla?.leader());

  await crashHundredTimes(page, /A new leader in 2\d\d ms/);
  await press(page, "Settings");
  await type(page, "Longest election timeout", "180");
  await crashHundredTimes(
    page,
    /A new leader in \d\.\d+ s.*Slowest tenth: no leader.*had no leader after 6 s/s,
  );

  await expect(results(page).first()).toHaveText(/Timeouts\s+180–330 ms/);
  await follow(page, "Play the slowest crash");
  await expect(bannerOf(page)).toHaveText(/Crash \d+: no leader/);
  await page.evaluate(() => flotilla.pauseClock());
});
