// Tests that deadlines fire and can be cancelled.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { Deadline } from "#workers/deno/grpc/deadline.ts";
import { stubGlobals } from "../../support/stub_globals.ts";

Deno.test("each open call's deadline fires on time, and a call that ends soon gets no timer", () => {
  let nowMs = 0, timerCount = 0;
  const timers = new Map(), prng = new Prng(1), calls = [];
  using _ = stubGlobals({
    performance: { now: () => nowMs },
    setTimeout: (run, ms) => (timers.set(++timerCount, { run, atMs: nowMs + ms }), timerCount),
    clearTimeout: (id) => timers.delete(id),
  });
  const passMs = (ms) => {
    for (const endMs = nowMs + ms; nowMs < endMs;) {
      nowMs += 1;
      for (const [id, { run, atMs }] of timers) if (atMs <= nowMs && timers.delete(id)) run();
    }
  };

  for (let count = 0; count < 1_000; count++) {
    const deadlines = [5_000, 10_000].map((ms) => new Deadline(ms, assert.fail));
    passMs(count % 10 === 0 ? 200 : 0);
    assert.equal(timers.size, 1, "only the sweep has a timer");
    for (const deadline of count % 2 === 0 ? deadlines : deadlines.reverse()) deadline.cancel();
  }

  for (let count = 0; count < 500; count++) {
    const ms = 1 + prng.below(count % 2 === 0 ? 200 : 3_000), call = { dueMs: nowMs + ms, firedMs: null };
    calls.push(Object.assign(call, { deadline: new Deadline(ms, () => call.firedMs = nowMs) }));
    passMs(prng.below(20));
    const chosen = calls[Math.max(0, count - prng.below(60))];
    if (chosen.firedMs === null) chosen.dueMs = null;
    chosen.deadline.cancel();
  }
  passMs(3_100);
  assert.deepEqual(calls.map(({ firedMs }) => firedMs), calls.map(({ dueMs }) => dueMs));
  assert.equal(timers.size, 0);
});

Deno.test("a deadline fires unless it is cancelled, whether before or after its timer is set", async () => {
  const passed: string[] = [];
  const last = Promise.withResolvers<void>();
  const start = (name: string, ms: number, then = () => {}) =>
    new Deadline(ms, () => {
      passed.push(name);
      then();
    });

  start("short", 1);
  start("short, cancelled", 2).cancel();
  start("cancelled at once", 60).cancel();
  start("long", 70, () => later.cancel());
  const later = start("cancelled later", 100);
  start("last", 130, last.resolve);
  await last.promise;

  assert.deepEqual(passed, ["short", "long", "last"]);
});

Deno.test("a deadline that has passed sets no negative timer, which would print a warning", () => {
  const delays: number[] = [];
  using _ = stubGlobals({ setTimeout: (_run: unknown, ms: number) => delays.push(ms) });

  new Deadline(-5, () => {});

  assert.deepEqual(delays, [0]);
});
