// What a screen reader is told in Watch.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { listen } from "../../support/announcements.ts";
import { pageTest } from "../../support/in_process.ts";
import { assertShown } from "../../support/shown.ts";
import { openPlayground } from "../../support/watch_steps.ts";
import { openTerminal, type } from "../drawers/terminal_steps.ts";

declare const flotilla: FlotillaConsole;

const WORDS = {
  "en-US": {
    isolateLeader: "Isolate the leader",
    isolateFollower: "Isolate a follower",
    timedOut: /Timed out/,
    lostWrite: /You cut off.*You wrote x=1.*won term.*You healed.*discarded x=1.*x=1: Lost/,
    unfinished: /Still waiting|is asking/,
    sides: /^(?=.*cannot commit)(?=.*still had a quorum)/,
  },
  "zh-CN": {
    isolateLeader: "孤立领导者",
    isolateFollower: "孤立一个跟随者",
    timedOut: /超时/,
    lostWrite: /你隔离了.*写入 x=1.*当选.*你恢复了网络.*丢弃了 x=1.*x=1 的结果：写入丢失/,
    unfinished: /等待|正在/,
    sides: /^(?=.*什么都无法提交)(?=.*仍有多数派)/,
  },
};

const useTool = (page: Page, tool: string) => page.click(`[data-tool=${tool}]`);

/** Opens a run, and listens from the moment when it has a leader and is quiet. */
async function listenToRun(page: Page, url: string): ReturnType<typeof listen> {
  await page.goto(`${url}#/run?s=7c1f&n=3&p=teach&r=etcd&at=100`);
  await page.waitForSelector("[data-tool=write]");
  await page.evaluate(() => (flotilla.speed(1), flotilla.resumeClock()));
  await page.waitForTimeout(3_000);
  return listen(page);
}

async function partition(page: Page, name: string): Promise<void> {
  await useTool(page, "cluster");
  await page.getByRole("menuitem", { name }).click();
}

for (const [locale, words] of Object.entries(WORDS)) {
  const visitor = { opens: "blank", locale } as const;

  pageTest(`a lost write is spoken once, after its causes (${locale})`, visitor, async ({ page, url }) => {
    const heard = await listenToRun(page, url);
    await page.evaluate(() => flotilla.speed(1 / 8));

    await partition(page, words.isolateLeader);
    await useTool(page, "write");
    await page.evaluate(() => flotilla.speed(1));
    await assertShown(heard, words.timedOut);
    await useTool(page, "heal");

    await assertShown(heard, words.lostWrite);
    const sentences = await heard();
    assert.deepEqual(sentences, [...new Set(sentences)]);
    assert.doesNotMatch(`${sentences}`, words.unfinished);
  });

  pageTest(`a lasting partition falls silent (${locale})`, visitor, async ({ page, url }) => {
    const heard = await listenToRun(page, url);

    await partition(page, words.isolateFollower);
    await assertShown(heard, words.sides);
    const news = await heard();
    await page.waitForTimeout(4_000);

    assert.deepEqual(await heard(), news);
  });
}

pageTest("several seeks are summed up", "blank", async ({ page, url }) => {
  const heard = await listenToRun(page, url);
  await partition(page, "Isolate a follower");
  await assertShown(heard, /still had a quorum/);
  await useTool(page, "heal");
  await assertShown(heard, /You healed/);
  await page.waitForTimeout(1_500);
  const later = await listen(page);

  await page.click(".account [data-chapter='1']");
  await page.click(".account [data-chapter='3']");
  await page.waitForTimeout(2_000);

  assert.deepEqual(await later(), ["You healed the network."]);
});

pageTest("a burst of writes is summed up", "blank", async ({ page, url }) => {
  const heard = await listenToRun(page, url);

  await page.evaluate(() => Promise.all(Array.from({ length: 20 }, (_, at) => flotilla.put("k", `${at}`))));
  await page.waitForTimeout(2_000);

  assert.deepEqual(await heard(), ["Many requests were sent. “What happened” lists them."]);
});

pageTest("a load is confirmed, and summed up when it ends", "site", async ({ page }) => {
  await openPlayground(page);
  await page.keyboard.press("m");
  await page.waitForTimeout(2_000);
  const heard = await listen(page);

  await page.getByRole("button", { name: "Stress" }).click();
  await page.waitForTimeout(500);
  await page.getByRole("button", { name: "Stop", exact: true }).click();
  await page.waitForTimeout(2_000);

  assert.match(`${await heard()}`, /^You started a generated load\.,The load ended: \d+ writes\.$/);
});

pageTest("each refusal is spoken, and an undo before where it has led", "blank", async ({ page, url }) => {
  const heard = await listenToRun(page, url);
  const refusal = "Not now: no link is cut.";

  await page.keyboard.press("h");
  await assertShown(heard, [refusal]);
  await page.keyboard.press("h");
  await assertShown(heard, [refusal, refusal]);
  await useTool(page, "crash");
  await assertShown(heard, /won term/);
  const later = await listen(page);
  await useTool(page, "undo");

  await assertShown(later, /^Undone: You crashed .*,.* is the leader in term 2\.$/);
});

pageTest(
  "the terminal's output is spoken without its echo, and counted if it is long",
  "site",
  async ({ page }) => {
    await openTerminal(page);
    await page.waitForTimeout(2_000);
    const heard = await listen(page);

    await type(page, "etcdctl version");
    await assertShown(heard, /^etcdctl version: [\d.]+,API version: [\d.]+$/);
    const later = await listen(page);
    await type(page, "etcdctl help");

    await assertShown(later, /And \d+ more lines\.$/);
    assert.equal((await later()).length, 9);
  },
);

pageTest("the timeline's value does not follow a running clock", "blank", async ({ page, url }) => {
  await listenToRun(page, url);
  const value = () =>
    page.getByRole("slider", { name: "Timeline" }).evaluate((slider) =>
      ["now", "max", "text"].map((part) => slider.getAttribute(`aria-value${part}`))
    );
  const assertSteady = async () => {
    const before = await value();
    await page.waitForTimeout(300);
    assert.deepEqual(await value(), before);
    return before[2];
  };

  assert.equal(await assertSteady(), "Now");
  await page.evaluate(() => flotilla.speed(1 / 8));
  await page.click(".account [data-chapter='1']");
  await page.click("[data-clock=paused]");
  await page.waitForSelector("[data-clock=running]");
  assert.equal(await assertSteady(), "Replaying");
  await page.click("[data-clock=running]");
  await page.waitForSelector("[data-clock=paused]");
  assert.match(await assertSteady(), / s · Chapter 1/);
});
