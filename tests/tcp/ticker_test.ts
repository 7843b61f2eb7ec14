import assert from "node:assert/strict";
import { startTicker } from "#workers/deno/ticker.ts";

/** The times of the ticks, if each timer fires this much too late. */
function tickTimes(delaysMs: readonly number[]): number[] {
  const real = { setTimeout, now: performance.now };
  let nowMs = 0, next;
  const times: number[] = [];
  globalThis.setTimeout = (fire, ms) => void (next = { fire, atMs: nowMs + ms });
  performance.now = () => nowMs;
  try {
    startTicker(100, () => times.push(nowMs));
    for (const delayMs of delaysMs) {
      nowMs = next.atMs + delayMs;
      next.fire();
    }
  } finally {
    globalThis.setTimeout = real.setTimeout;
    performance.now = real.now;
  }
  return times;
}

Deno.test("late and early timers do not move the later ticks", () => {
  assert.deepEqual(tickTimes([3, 30, -1, 2, 0]), [103, 230, 299, 402, 500]);
});

Deno.test("a stall gives one tick and not all that it has missed, which would start an election", () => {
  assert.deepEqual(tickTimes([0, 5_050, 0, 0]), [100, 5_250, 5_300, 5_400]);
});
