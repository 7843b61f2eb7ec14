// The pure parts of the Timing panel.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { isClusterPlan } from "#core/cluster/plan.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { etcdTimersOf } from "#core/teaching/timing/etcd_timers.ts";
import { crashLeader } from "#core/teaching/timing/failover_trials.ts";
import { trialClusterOf } from "#core/teaching/timing/trial_cluster.ts";
import { BEYOND_WIDTH, dotsOf, PLOT_HEIGHT, rulerMsFor } from "#web/watch/parts/timing/ruler.ts";
import { summaryOf } from "#web/watch/parts/timing/summary.ts";
import { rangeWith, typedAmount } from "#web/watch/parts/timing/typed_amount.ts";
import { frameOf, newRun } from "../web/stage/staged_runs.ts";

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

Deno.test("the ruler fits its times, and every failover has a dot in the plot", () => {
  assert.deepEqual([[330], [1_200], [1_201, Infinity]].map((times) => rulerMsFor(times, 30)), [
    1200,
    1200,
    2400,
  ]);
  const same = Array(100).fill({ ms: 600, termCount: 1 });
  const mixed = [{ ms: 300, termCount: 1 }, { ms: 5_000, termCount: 4 }, ...Array(98).fill(null)];

  for (const failovers of [same, mixed]) {
    const dots = dotsOf(failovers, { rulerMs: 1_200, width: 400 });
    assert.equal(new Set(dots.map(({ x, y }) => `${x} ${y}`)).size, 100);
    assert(dots.every(({ x, y }) => x < 400 + BEYOND_WIDTH && y > 0 && y < PLOT_HEIGHT));
  }
  const [first, ...beyond] = dotsOf(mixed, { rulerMs: 1_200, width: 400 });
  assert.deepEqual([first.x, first.kind, beyond[0].kind, beyond[1].kind], [
    100,
    "oneTerm",
    "moreTerms",
    "noLeader",
  ]);
  assert(beyond.every(({ x }) => x > 400));
});

Deno.test("the median counts the crashes that found no leader", () => {
  const [quick, slow] = [{ ms: 200, termCount: 1 }, { ms: 900, termCount: 3 }];

  assert.deepEqual(summaryOf([null, slow, quick]), { medianMs: 900, moreTermsCount: 1, noLeaderCount: 1 });
  assert.equal(summaryOf([null, null, quick]).medianMs, Infinity);
});

Deno.test("etcd's flags are given only for timers that it can have", () => {
  const of = (heartbeatMs: number, ...electionMs: number[]) => etcdTimersOf({ heartbeatMs, electionMs });

  assert.equal(of(100, 1_000, 1_900).flags, "--heartbeat-interval=100 --election-timeout=1000");
  assert.equal(of(60, 300, 570).flags, "--heartbeat-interval=60 --election-timeout=300");
  assert.equal(of(60, 270, 510).kind, "tooFewHeartbeats");
  assert.deepEqual([of(100, 1_000, 1_800).kind, of(100, 1_000, 2_100).kind], ["otherSpread", "otherSpread"]);
});

Deno.test("the trials get the present members, sites and timing, and none of the faults", () => {
  const run = newRun([2, 2, 1], { nonVoters: ["infra2"] });
  const [removed, crashed] = ["infra5", "infra3"].map((name) => run.sim.idOf(name));
  run.act({
    kind: "request",
    member: run.sim.idOf("infra1"),
    request: { kind: "memberRemove", member: removed },
  });
  run.advanceTo(2_000);
  run.act({ kind: "timing", settings: { heartbeatTicks: 1 } });
  run.act({ kind: "crash", member: crashed });

  const { plan, change } = trialClusterOf(frameOf(run));

  assert(isClusterPlan(plan));
  assert.deepEqual([plan.size, plan.nonVoters, change], [4, ["infra4"], { heartbeatTicks: 1 }]);
  assert.deepEqual(plan.layout.sites.map(({ members }) => members), [["infra1", "infra4"], [
    "infra2",
    "infra3",
  ]]);
  assert.notEqual(crashLeader({ settings: settingsOf(plan), change }, 1), null);
});
