// Links to the hundred crashes keep their dots, and each dot plays the failover that it stands for.

import assert from "node:assert/strict";
import { AccountBuilder } from "#core/cluster/account/account.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { crashRun } from "#core/teaching/timing/crash_run.ts";
import { readAddress } from "#core/teaching/timing/experiment_address.ts";
import { figuresOf } from "#core/teaching/timing/failover_figures.ts";
import { eventsOf } from "#workers/browser/simulated/sim_events.ts";

/**
 * For each result: the median, the slowest tenth, the crashes with more terms, those without a leader, and the sum of
 * all times. Published links depend on these, so they never change.
 */
const PINNED = {
  "n=5&timeouts=150-180,150-300&seed=101&v=6": [[182, 358, 31, 0, 22922], [189, 260, 6, 0, 20467]],
  "n=4&rules=paper&loss=20": [[597, 1528, 70, 0, 75098]],
  "n=2+2+1&preset=etcd": [[1029, 1348, 0, 0, 109362]],
  "n=3&rules=textbook&heartbeat=600&rtt=80&v=5": [[291, 925, 39, 0, 40186]],
};

const experimentsIn = (query: string) => readAddress(new URLSearchParams(query)).experiments;

/** Reads the failover from the run's events alone. */
function failoverIn({ events }: SimRun) {
  const crash = events.find(({ event }) => event.action?.kind === "crash");
  const wins = events.filter(({ event }) => event.kind === "role" && event.role === "leader");
  const term = Math.max(
    0,
    ...wins.filter(({ number }) => number < crash?.number).map(({ event }) => event.term),
  );
  const next = wins.find(({ event }) => event.term > term);
  return next ? { ms: next.atMs - crash.atMs, termCount: next.event.term - term } : null;
}

function playedFailover(experiment, crashIndex: number) {
  const { run, failover, endMs } = crashRun(experiment, crashIndex);
  run.advanceTo(endMs);
  assert.deepEqual(failoverIn(run), failover, `crash ${crashIndex + 1}`);
  return failover;
}

for (const [query, pinned] of Object.entries(PINNED)) {
  Deno.test(`${query} keeps its figures, and every dot plays with its own time and terms`, () => {
    const results = experimentsIn(query).map((experiment) =>
      Array.from({ length: 100 }, (_, at) => playedFailover(experiment, at))
    );

    const figures = results.map((failovers) => [
      ...Object.values(figuresOf(failovers)),
      failovers.reduce((sum, one) => sum + (one?.ms ?? 0), 0),
    ]);
    assert.deepEqual(figures, pinned);
  });
}

for (const query of ["n=5&rules=textbook&rtt=200", "n=2+2+1&heartbeat=300&rules=literal&loss=30"]) {
  Deno.test(`${query}: the account's time is the dot's, plus that since an earlier step-down`, () => {
    const [experiment] = experimentsIn(query);
    let steppedDownCount = 0;

    for (let at = 0; at < 30; at++) {
      const { run, failover, steppedDownMs, endMs } = crashRun(experiment, at);
      run.advanceTo(endMs);
      const builder = new AccountBuilder(run.plan, null);
      for (const event of eventsOf(run)) builder.take(event);
      const { lines } = builder.account.sections.at(-1);
      const { result } = lines.findLast(({ outcome }) => outcome.result?.leaderless).outcome;
      assert.equal(result.leaderless.ms, failover.ms + steppedDownMs, `crash ${at + 1}`);
      if (steppedDownMs > 0) steppedDownCount += 1;
    }

    assert(steppedDownCount > 0);
  });
}

Deno.test("a cross plays for as long as its trial waited, without a new leader or without any", () => {
  const [alone, pair, tooFar] = experimentsIn("n=1,2,3&rtt=24,24,800");

  for (const experiment of [alone, pair, tooFar]) {
    const { run, endMs } = crashRun(experiment, 0);
    assert.equal(playedFailover(experiment, 0), null);
    // A run that ended at once would have no leader either. The limit is 30 timeouts of 330 ms.
    assert.equal(endMs - run.actions.at(-1).atMs, 10_000);
  }
  assert.deepEqual([pair, tooFar].map((one) => crashRun(one, 0).hasCrash), [true, false]);
});
