// The order in which the parts of the page receive a new frame, over a sequence of simulated screen frames.

import assert from "node:assert/strict";
import { FrameSchedule } from "#web/watch/frame_schedule.ts";

Deno.test("stage and logs are updated in turn, never in one screen frame, and both get the last update", () => {
  const waiting: FrameRequestCallback[] = [];
  const frameMs = 16;
  let told = "";
  let nowMs = performance.now();
  const before = globalThis.requestAnimationFrame;
  globalThis.requestAnimationFrame = (callback) => waiting.push(callback);
  try {
    const turns = new FrameSchedule(() => (told += "s"), () => (told += "l"));
    const frame = (hasNews: boolean): void => {
      nowMs += frameMs;
      const due = waiting.splice(0);
      if (hasNews) turns.frameArrived();
      for (const callback of due) callback(nowMs);
      told += " ";
    };

    for (let count = 0; count < 20; count++) frame(true);
    assert.match(told, /^s l (s ){6,7}l (s )+/);

    told = "";
    for (let count = 0; count < 10; count++) frame(false);
    assert.match(told, /^ *(s )? *l +$/);
    assert.equal(waiting.length, 0, "with nobody waiting nothing runs");
  } finally {
    globalThis.requestAnimationFrame = before;
  }
});
