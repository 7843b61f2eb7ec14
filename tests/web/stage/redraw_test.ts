// How often the page redraws, and how many messages the stage draws under load.

import assert from "node:assert/strict";
import { RedrawThrottle } from "#web/watch/state/display/redraw_throttle.ts";
import { fewAtOnce, isCrowded } from "#web/watch/model/message_sampling.ts";
import { settled } from "./fault_scenes.ts";
import { frameOf, put } from "./staged_runs.ts";
import { stubGlobals } from "#tests/support/stub_globals.ts";

/** The changes that are drawn while three arrive in each of 60 animation frames, and afterwards. */
function drawnAt(intervalMs) {
  const waiting = [], tasks = [], drawn = [], drawnInFrames = [];
  let nowMs = 0, newest = 0;
  using _ = stubGlobals({
    requestAnimationFrame: (callback) => waiting.push(callback),
    MessageChannel: class {
      port1 = { close() {} };
      port2 = { postMessage: () => tasks.push(this.port1.onmessage) };
    },
    performance: { now: () => nowMs },
  });
  const throttle = new RedrawThrottle(() => drawn.push(newest));
  for (let count = 1; count <= 90; count++) {
    for (let burst = 0; count <= 60 && burst < 3; burst++) {
      newest += 1;
      throttle.request(intervalMs);
    }
    nowMs += 20;
    const before = drawn.length;
    for (const callback of waiting.splice(0)) callback();
    drawnInFrames.push(...drawn.slice(before));
    for (const task of tasks.splice(0)) task();
  }
  assert.equal(waiting.length, 0, "with nothing left to draw, nothing runs");
  return { drawn, drawnInFrames };
}

Deno.test("a slow run is drawn once in each animation frame", () => {
  assert.deepEqual(drawnAt(0).drawnInFrames, Array.from({ length: 60 }, (_, at) => 3 * (at + 1)));
});

Deno.test("under load the page redraws less often, between two frames, and ends with the last change", () => {
  assert.deepEqual(drawnAt(200), { drawn: [3, 33, 63, 93, 123, 153, 180], drawnInFrames: [] });
});

Deno.test("one write is no crowd; in one of many writes, few messages are drawn, each until it lands", () => {
  const { run, leader, followers, ask, wait } = settled([9]);
  const playing = () => ({ ...frameOf(run), clock: { paused: false } });
  ask(leader, put("x", "2"));
  for (let ms = 0; ms < 60; ms += 2) {
    wait(2);
    assert(!isCrowded(playing(), false));
  }
  const thinOut = fewAtOnce();
  let before = [];

  for (let count = 0; count < 30; count++) {
    ask(leader, put("x", `${count}`));
    if (count === 29) run.act({ kind: "elect", member: followers[0] });
    wait(2);
    const { flights } = playing();
    const drawn = thinOut(flights, true).map(({ messageId }) => messageId);
    const votes = flights.filter(({ kind }) => /vote/i.test(kind));
    const due = [...votes, ...flights.filter(({ messageId }) => before.includes(messageId))];

    assert(drawn.length <= 8 + votes.length && due.every(({ messageId }) => drawn.includes(messageId)));
    before = drawn;
  }
  assert(before.length > 8, "the votes are drawn too");
  assert(isCrowded(playing(), false));
  assert(!isCrowded(frameOf(run), true), "a paused run shows every message");
});
