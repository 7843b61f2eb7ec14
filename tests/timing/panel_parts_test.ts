// The pure parts of the Timing panel.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { etcdTimersOf } from "#core/teaching/timing/etcd_timers.ts";
import { rangeWith, typedAmount } from "#core/teaching/timing/typed_amount.ts";
import { rulerMsFor } from "#web/watch/parts/timing/ruler.ts";

Deno.test("an amount is read as people type it, and anything else is refused", () => {
  const spellings = ["1500", " 1500 ms", "1,500", "1 500", "1.5s", "1,5 S", "１５００", "1。5秒", "1500毫秒"];
  for (const text of spellings) assert.equal(typedAmount(text, "ms"), 1500, text);
  for (const text of ["2.5", "2,5%", "２．５％"]) assert.equal(typedAmount(text, "%"), 2.5, text);
  for (const text of ["", "fast", "-5", "1e3", "1.2.3", "5%", "180-330", "0x10"]) {
    assert.equal(typedAmount(text, "ms"), null, text);
  }
  assert.equal(typedAmount("5 ms", "%"), null);

  const prng = new Prng(1);
  for (let count = 0; count < 5_000; count++) {
    const text = Array.from({ length: prng.below(8) }, () => prng.pick([..."0159,.。 ms秒%-e"])).join("");
    const amount = typedAmount(text, "ms");
    assert(amount === null || (Number.isFinite(amount) && amount >= 0), text);
  }
});

Deno.test("a typed end that passes the other takes the range along", () => {
  const limits = { min: 30, max: 6_000, grain: 30 };
  const typed = (end: number, value: number) => rangeWith([180, 330], { end, value, limits });

  assert.deepEqual([typed(0, 330), typed(1, 180)], [[330, 330], [180, 180]]);
  assert.deepEqual([typed(0, 600), typed(1, 120), typed(0, 6_000)], [[600, 750], [30, 120], [6_000, 6_000]]);
});

Deno.test("the ruler fits its times", () => {
  assert.deepEqual([[330], [1_200], [60, 1_201]].map((times) => rulerMsFor(times, 30)), [1200, 1200, 2400]);
});

Deno.test("etcd's flags are given only for timers that it can have", () => {
  const of = (heartbeatMs: number, ...electionMs: number[]) => etcdTimersOf({ heartbeatMs, electionMs });

  assert.equal(of(100, 1_000, 1_900).flags, "--heartbeat-interval=100 --election-timeout=1000");
  assert.equal(of(60, 300, 570).flags, "--heartbeat-interval=60 --election-timeout=300");
  assert.equal(of(60, 270, 510).kind, "tooFewHeartbeats");
  assert.deepEqual([of(100, 1_000, 1_800).kind, of(100, 1_000, 2_100).kind], ["otherSpread", "otherSpread"]);
});
