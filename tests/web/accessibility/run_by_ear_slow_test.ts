/// <reference lib="dom" />
// In random runs, a listener is told all that a reader finds under "What happened".

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { listen } from "../../support/announcements.ts";
import { pageWalk } from "../../support/in_process.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

declare const flotilla;

const ACTION_COUNT = 14;
/** Longer than the announcer rests, so that no summary is needed, and some longer than an election. */
const PAUSES_MS = [1_400, 1_400, 4_000];
const KEYS = ["x", "/registry/pods/default/web-1", "名字"];

for (const [seed, size] of IS_LONG_FORM ? [[1, 3], [2, 3], [3, 4], [4, 5], [5, 5]] : [[4, 5]]) {
  pageWalk(`each action and outcome is spoken, seed ${seed}`, seed, async ({ page, url }) => {
    const random = new Prng(seed);
    await page.goto(`${url}#/run?s=${seed}&n=${size}&p=teach&r=etcd&at=1500`);
    await page.waitForSelector("[data-tool=write]");
    const before = await page.evaluate(shownLines);
    const heard = await listen(page);
    await page.evaluate(() => (flotilla.speed(1 / 4), flotilla.resumeClock()));

    const shown = new Set<string>();
    for (let count = 0; count < ACTION_COUNT; count++) {
      await page.evaluate(act, { draw: random.below(1000), key: random.pick(KEYS), value: `${count}` });
      await page.waitForTimeout(random.pick(PAUSES_MS));
      for (const line of await page.evaluate(shownLines)) shown.add(line);
    }
    await page.waitForTimeout(PAUSES_MS[0]);

    const speech = squeezed((await heard()).join(""));
    const news = [...shown].filter((line) => !before.includes(line));
    assert(news.length >= ACTION_COUNT / 2, `too little happened: ${news}`);
    assert.deepEqual(news.filter((line) => !speech.includes(squeezed(line))), []);
  });
}

/** Runs in the page. Half of the actions are writes, most of them to a leader, which may be cut off. */
function act({ draw, key, value }) {
  const members = flotilla.members();
  const { name, role } = members[draw % members.length];
  const leader = members.find(({ role }) => role === "leader")?.name ?? name;
  const actions = [
    () => flotilla.put(key, value, leader),
    () => flotilla.put(key, value, leader),
    () => flotilla.put(key, value, name),
    () =>
      Promise.all(members.filter((one) => one.name !== leader).map((one) => flotilla.cut(leader, one.name))),
    () => flotilla.heal(),
    () => role === "stopped" ? flotilla.restart(name) : flotilla.crash(name),
  ];
  actions[Math.floor(draw / 10) % actions.length]().catch(() => {});
}

/** Runs in the page. Returns the actions, and the outcomes that no later event changes. */
function shownLines() {
  const textsOf = (selector) => [...document.querySelectorAll(selector)].map((one) => one.textContent.trim());
  const outcomes = textsOf(".account li > :first-child").map((line) => line.replace("Why?", ""));
  const isFinal = (line) => /won term|stepped down|Lost:|discarded|Committed in|came back/.test(line);
  return [...textsOf(".account .title b"), ...outcomes.filter(isFinal)];
}

function squeezed(text: string): string {
  return text.replace(/[\s\u200b\u2060]/g, "");
}
