// The Timing panel's trials, against results that others have published or that real etcd gave.

import assert from "node:assert/strict";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import {
  crashLeader,
  failoverLimitMs,
  longestStallMs,
  watchQuietMinute,
} from "#core/teaching/timing/failover_trials.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

const SEEDS = Array.from({ length: 100 }, (_, at) => at + 1);
const clusterOf = (plan: object) =>
  settingsOf({ size: 3, rules: "etcd", profile: "teaching", seed: 1, behaviour: BEHAVIOUR, ...plan });
const crashes = (setup: object, length: number) =>
  Array.from({ length }, (_, at) => crashLeader(setup, at + 1));

// Diego Ongaro, "Consensus: Bridging Theory and Practice" (2014), chapter 9, with timeouts of 100 to 200 ms. The rate
// depends on the running members and the votes needed, so three of four stand for its three of five.
const THESIS = [
  { size: 5, oneWayMs: 10, splitPercent: 5.2 },
  { size: 5, oneWayMs: 20, splitPercent: 18.1 },
  { size: 4, oneWayMs: 20, splitPercent: 48.8 },
];

for (const { size, oneWayMs, splitPercent } of THESIS) {
  Deno.test(`as in the thesis, ${size - 1} members ${oneWayMs} ms apart split ${splitPercent}% of votes`, () => {
    const limits = { delayMsMin: oneWayMs, delayMsMax: oneWayMs, diskDelayMsMin: 0, diskDelayMsMax: 0 };
    const timing = { tickMs: 1, heartbeatTicks: 50, electionTicks: 100, requestTimeoutTicks: 7_000 };
    const settings = { ...clusterOf({ size, rules: "textbook", limits }), timing };

    const failovers = crashes({ settings }, 500);

    const percent = failovers.filter((one) => one.termCount > 1).length / 5;
    assert(Math.abs(percent - splitPercent) <= 5, `${percent}%`);
  });
}

/** Of 76 kills in three members of etcd 3.5.30, by `./flotilla bench failover --with-etcd` on a two-core AMD EPYC. */
const ETCD_MEAN_MS = 1252;

Deno.test("with etcd's timing, the mean failover is within 15% of real etcd's", () => {
  const failovers = crashes({ settings: clusterOf({ profile: "etcd" }) }, 500);

  const meanMs = failovers.reduce((sum, { ms }) => sum + ms, 0) / failovers.length;
  assert(Math.abs(meanMs / ETCD_MEAN_MS - 1) <= 0.15, `${meanMs} ms`);
});

Deno.test("where no leader comes, each trial ends at its limit, and counts", () => {
  const hopeless = [
    { settings: clusterOf({}), change: { roundTripMs: 800 } },
    { settings: clusterOf({ rules: "textbook" }), change: { electionTicks: [6, 6] } },
    { settings: clusterOf({ size: 2 }) },
    { settings: clusterOf({ size: 1 }) },
  ];

  for (const setup of hopeless) assert.deepEqual(crashes(setup, 10), Array(10).fill(null));
  assert.equal(failoverLimitMs(hopeless[0]), 10_000);
});

Deno.test("a slow heartbeat shortens the failover, and the quiet minute shows its price", () => {
  const settings = clusterOf({}), change = { heartbeatTicks: 20 };
  const totalMs = (setup: object) => crashes(setup, 50).reduce((sum, { ms }) => sum + ms, 0);

  assert(totalMs({ settings, change }) < totalMs({ settings }));
  assert.deepEqual(watchQuietMinute({ settings }, 1), { electionCount: 0, leaderlessMs: 0 });
  // No leader outlasts its first heartbeat, and none is deposed before the shortest timeout.
  const { electionCount, leaderlessMs } = watchQuietMinute({ settings, change }, 1);
  assert(electionCount > 60_000 / 600 && electionCount < 60_000 / 150, `${electionCount} elections`);
  assert(leaderlessMs > 0);
});

function stallMsOf(setup: object, seeds = SEEDS): number | null {
  const search = longestStallMs(setup, seeds);
  for (let step = search.next();; step = search.next()) if (step.done) return step.value;
}

/** Apart from the trials' code: it pauses the leader of a cluster that has elected it by itself. */
function stallCausesElection({ settings, change }, seed: number, stallMs: number): boolean {
  let highestTerm = 0;
  const onTrace = ({ event }) =>
    void (event.kind === "role" && (highestTerm = Math.max(highestTerm, event.term)));
  const sim = new Simulator({ ...settings, seed }, [{ onTrace }]);
  sim.act({ kind: "timing", settings: change });
  sim.runUntil(() => sim.leader() !== null, 60_000);
  sim.runFor(3_000 + seed);
  const leader = sim.leader()!, term = highestTerm;
  sim.act({ kind: "pause", member: leader });
  sim.runFor(stallMs);
  sim.act({ kind: "resume", member: leader });
  sim.runFor(1_000);
  return highestTerm > term;
}

const STALLED = [
  { settings: clusterOf({}), change: { roundTripMs: 120, electionTicks: [5, 10] } },
  { settings: clusterOf({}), change: { roundTripMs: 120, electionTicks: [15, 30] } },
  { settings: clusterOf({ profile: "etcd" }), change: { roundTripMs: 10 } },
  { settings: clusterOf({ size: 5, rules: "textbook" }), change: { roundTripMs: 8 } },
];

Deno.test("a stall a little below the stated one causes no election in 100 seeds, and a longer one does", () => {
  const statedMs = (IS_LONG_FORM ? STALLED : STALLED.slice(0, 3)).map((setup) => {
    const ms = stallMsOf(setup)!, { tickMs } = setup.settings.timing;

    assert.deepEqual(SEEDS.filter((seed) => stallCausesElection(setup, seed, ms - tickMs)), [], `${ms} ms`);
    assert(SEEDS.some((seed) => stallCausesElection(setup, seed, ms + tickMs)), `${ms} ms`);
    return ms;
  });

  assert(statedMs[1]! > 2 * statedMs[0]!, `the longer timeouts survive more: ${statedMs}`);
});

Deno.test("a leader that never lasts survives no stall, and one that nobody can replace survives any", () => {
  assert.equal(stallMsOf({ settings: clusterOf({}), change: { heartbeatTicks: 20 } }), null);
  assert.equal(stallMsOf({ settings: clusterOf({ size: 2 }) }, [1, 2, 3]), Infinity);
});
