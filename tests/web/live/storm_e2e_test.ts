/// <reference lib="dom" />
// A storm over real Workers: members are terminated at random moments under writes, links are cut, the tab is
// reloaded and a second one opened. All answers to clients of the page are linearizable, and no acknowledged
// write is lost.

import assert from "node:assert/strict";
import type { Page } from "playwright-core";
import { Prng } from "#core/base/prng.ts";
import {
  checkLinearizable,
  type SequentialModel,
  type TimedOperation,
} from "#core/cluster/verification/linearizability.ts";
import type { FlotillaConsole } from "#web/watch/layout/console/console_api.ts";
import { browserTest } from "../../support/browser.ts";
import { openPlayground } from "../../support/watch_steps.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla: FlotillaConsole;
declare const heard: Heard[];

/** The requests of one client, as the page recorded them. Times are milliseconds since 1970. */
interface Heard {
  readonly key: string;
  /** The value written; null for a read. */
  readonly wrote: string | null;
  readonly invokedMs: number;
  returnedMs: number | null;
  read: string | null;
}

interface Register extends TimedOperation {
  readonly key: string;
  readonly wrote: string | null;
  readonly read: string | null;
}

const ROUNDS = IS_LONG_FORM ? 4 : 2;
/** The storm waits for these, so that a slow machine checks no shorter history. */
const ANSWERS_PER_FAULT = 6;
const KEYS = ["a", "b"];

const registers: SequentialModel<ReadonlyMap<string, string>, Register> = {
  initial: new Map(),
  keysOf: ({ key }) => [key],
  apply: ({ key, wrote, read }, state) => {
    if (wrote !== null) return [new Map([...state, [key, wrote]])];
    return (state.get(key) ?? null) === read ? [state] : [];
  },
  nameOf: (state) => [...state].sort().join(),
};

browserTest(
  "answers are linearizable while workers end at random under load, the tab is reloaded and another is opened",
  "site",
  async ({ page, context, url }) => {
    const prng = new Prng(11);
    const all: Heard[] = [];
    await openPlayground(page);
    await page.evaluate(() => flotilla.speed(1));
    for (let round = 0; round < ROUNDS; round++) {
      await begin(page, round);
      for (let blow = 0; blow < 3; blow++) {
        await injectFault(page, prng);
        await awaitAnswers(page, (blow + 1) * ANSWERS_PER_FAULT);
      }
      if (round === ROUNDS - 1) {
        // A second tab leaves the cluster alone.
        const second = await context.newPage();
        await second.goto(url);
        await second.getByText("another tab is running your saved cluster").waitFor();
        await second.close();
      }
      all.push(
        ...await page.evaluate(() => {
          // From here on no client sends a request that would not be recorded.
          Object.assign(window, { resting: heard });
          return heard;
        }),
      );
      if (round % 2 === 0) {
        await page.reload();
        await page.waitForSelector("[data-member]");
        await page.evaluate(() => flotilla.speed(1));
        await page.waitForFunction(() => flotilla.leader() !== null);
      }
    }
    await page.evaluate(() => flotilla.heal());
    for (const key of KEYS) {
      const read = await page.evaluate(async (wanted) => {
        for (let attempt = 0; attempt < 20; attempt++) {
          const answer = await flotilla.get(wanted).then(
            (found) => ({ value: found?.value ?? null }),
            () => null,
          );
          if (answer !== null) return answer.value;
        }
        throw new Error("nobody answers after the storm");
      }, key);
      const nowMs = Date.now();
      all.push({ key, wrote: null, invokedMs: nowMs, returnedMs: nowMs + 1, read });
    }

    const verdict = checkLinearizable(registers, inOrder(all));
    assert.equal(verdict.kind, "linearizable", JSON.stringify(verdict));
  },
);

/** Three writers and a reader, on the page, until it is closed. */
async function begin(page: Page, round: number): Promise<void> {
  await page.evaluate(({ round, keys }) => {
    const notes: Heard[] = [];
    Object.assign(window, { heard: notes });
    const now = () => performance.timeOrigin + performance.now();
    const live = async (client: number): Promise<void> => {
      for (let count = 0; (window as { resting?: unknown }).resting !== notes; count++) {
        const key = keys[(client + count) % keys.length]!;
        const wrote = client === 0 ? null : `${round}/${client}/${count}`;
        const note: Heard = { key, wrote, invokedMs: now(), returnedMs: null, read: null };
        notes.push(note);
        try {
          if (wrote === null) note.read = (await flotilla.get(key))?.value ?? null;
          else await flotilla.put(key, wrote);
          note.returnedMs = now();
        } catch {
          // The outcome is unknown.
          await new Promise((turn) => setTimeout(turn, 20));
        }
      }
    };
    for (let client = 0; client < 4; client++) void live(client);
  }, { round, keys: KEYS });
}

/** @param count since the round began. */
async function awaitAnswers(page: Page, count: number): Promise<void> {
  await page.waitForFunction(
    (count) => heard.filter(({ returnedMs }) => returnedMs !== null).length >= count,
    count,
  );
}

async function injectFault(page: Page, prng: Prng): Promise<void> {
  const names = await page.evaluate(() => flotilla.members().map(({ name }) => name));
  const victim = prng.chance(500)
    ? await page.evaluate(() => flotilla.leader()) ?? names[0]!
    : prng.pick(names);
  const other = names.find((name) => name !== victim)!;
  const forMs = prng.between(150, 500);
  if (prng.chance(700)) {
    await page.evaluate((name) => flotilla.crash(name).catch(() => {}), victim);
    await page.waitForTimeout(forMs);
    await page.evaluate((name) => flotilla.restart(name).catch(() => {}), victim);
  } else {
    await page.evaluate(([a, b]) => flotilla.cut(a!, b!), [victim, other]);
    await page.waitForTimeout(forMs);
    await page.evaluate(() => flotilla.heal());
  }
  await page.waitForTimeout(prng.between(100, 400));
}

/** The positions of all calls and answers in one order. */
function inOrder(all: readonly Heard[]): readonly Register[] {
  const times = all.flatMap((note, at) => [
    { atMs: note.invokedMs, at, isCall: true },
    ...(note.returnedMs === null ? [] : [{ atMs: note.returnedMs, at, isCall: false }]),
  ]);
  // At the same instant calls come first: two operations that touch count as overlapping.
  times.sort((a, b) => a.atMs - b.atMs || Number(b.isCall) - Number(a.isCall));
  const places = new Map(times.map(({ at, isCall }, place) => [`${at} ${isCall}`, place]));
  return all.map(({ key, wrote, read, returnedMs }, at) => ({
    key,
    wrote,
    read,
    invokedAt: places.get(`${at} true`)!,
    returnedAt: returnedMs === null ? null : places.get(`${at} false`)!,
  }));
}
