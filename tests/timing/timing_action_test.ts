// The action `timing` on a running simulated cluster.

import assert from "node:assert/strict";
import { type ClusterTiming, plannedTiming } from "#core/cluster/timing.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { playScenario } from "#core/teaching/lessons/mod.ts";
import { parseCommand } from "#core/teaching/lessons/parse.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { readRunQuery, runQuery, stateQuery } from "#workers/share/run_link.ts";
import { whySimulatorOnly } from "#workers/tools/run/simulator_only.ts";
import { put } from "../core/cluster/account/random_run.ts";
import { frameOf, newRun } from "../web/stage/staged_runs.ts";
import { timingChangeOf } from "#core/cluster/frame/reading.ts";

const set = (run: SimRun, settings: Partial<ClusterTiming>) => run.act({ kind: "timing", settings });
const pass = (run: SimRun, ms: number) => run.advanceTo(run.nowMs + ms);
const followersOf = (run: SimRun) => run.sim.ids.filter((id) => id !== run.sim.leader());

/** What the links do to the messages of the next seconds, on a copy of the run. */
function traffic(run: SimRun, isCounted: (from: string) => boolean = () => true) {
  const sentAtMs = new Map<Uint8Array, number>(), delaysMs: number[] = [];
  let lostCount = 0;
  const copy = run.branch({
    onSend: (from, _to, frame, atMs, isLost) => {
      if (!isCounted(from)) return;
      sentAtMs.set(frame, atMs);
      lostCount += Number(isLost);
    },
    onArrive: ({ event, atMs }) => {
      if (sentAtMs.has(event.frame.bytes)) delaysMs.push(atMs - sentAtMs.get(event.frame.bytes)!);
    },
  });
  pass(copy, 30_000);
  const delays = [Math.min(...delaysMs), Math.max(...delaysMs)];
  return { delays, lostPercent: Math.round(10 * lostCount / sentAtMs.size) * 10 };
}

Deno.test("the round trip and the loss apply to every link, and a member's fault comes on top", () => {
  const run = newRun([3]);
  const slow = followersOf(run)[0];
  run.act({ kind: "slowNetwork", member: slow, delayMs: 50 });

  set(run, { roundTripMs: 100, lossPerMille: 200 });

  assert.deepEqual(traffic(run, (from) => from !== slow), { delays: [47, 53], lostPercent: 20 });
  assert.deepEqual(traffic(run, (from) => from === slow), { delays: [97, 103], lostPercent: 20 });
  assert.deepEqual(frameOf(run).troubles.map(({ delayMs, lossPerMille }) => [delayMs, lossPerMille]), [
    [50, 0],
    [50, 0],
  ]);
});

Deno.test("healing clears the faults and keeps the timing", () => {
  const run = newRun([3]);
  set(run, { roundTripMs: 2 });
  run.act({ kind: "slowNetwork", member: followersOf(run)[0], delayMs: 50 });

  run.act({ kind: "heal" });

  assert.deepEqual(traffic(run).delays, [0, 2]);
});

Deno.test("new timeouts reach running, paused and restarted members, and cover their whole range", () => {
  const drawn = new Set<number>();
  for (let seed = 1; seed <= 6; seed++) {
    const run = newRun([5], { seed });
    const [paused, stopped] = followersOf(run);
    run.act({ kind: "pause", member: paused });
    run.act({ kind: "crash", member: stopped });

    set(run, { electionTicks: [20, 23], heartbeatTicks: 5 });
    run.act({ kind: "resume", member: paused });
    run.act({ kind: "restart", member: stopped });
    pass(run, 1);

    for (const { timer } of run.sim.views()) {
      assert.deepEqual([timer.electionTicks, timer.heartbeatTicks], [20, 5]);
      drawn.add(timer.deadlineTicks);
    }
  }
  assert.deepEqual([...drawn].sort(), [20, 21, 22, 23]);
});

Deno.test("a change of timers disturbs neither the leader nor a write on its way", () => {
  for (let afterMs = 0; afterMs < 50; afterMs += 3) {
    const answers: string[] = [];
    const run = newRun([3]).branch({
      onResponse: (_id, { kind, result }) => answers.push(result?.kind ?? kind),
    });
    const leader = run.sim.leader();
    run.act({ kind: "request", member: followersOf(run)[0], request: put("1") });
    pass(run, afterMs);

    set(run, { heartbeatTicks: 1 });
    pass(run, 1_000);

    assert.deepEqual([answers, run.sim.leader(), run.violation], [["put"], leader, null]);
  }
});

Deno.test("without a spread, timers run out together, also after a pause and a restart", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const run = newRun([5], { seed });
    const [paused, stopped] = followersOf(run);
    set(run, { electionTicks: [6, 6] });
    run.act({ kind: "pause", member: paused });
    run.act({ kind: "crash", member: stopped });
    pass(run, 40 + seed);
    run.act({ kind: "resume", member: paused });
    run.act({ kind: "restart", member: stopped });
    pass(run, 300 + seed);

    const crashedAtMs = run.nowMs;
    run.act({ kind: "crash", member: run.sim.leader() });
    pass(run, 200);

    const timeoutsMs = run.events
      .filter(({ atMs, event }) => atMs > crashedAtMs && event.facts?.cause?.kind === "timer")
      .map(({ atMs }) => atMs);
    assert.deepEqual(timeoutsMs.slice(0, 4), Array(4).fill(timeoutsMs[0]), `seed ${seed}`);
  }
});

Deno.test("with long timeouts, a write over a slow network is answered before it times out", () => {
  const answers: string[] = [];
  const run = newRun([3]).branch({
    onResponse: (_id, { kind, result }) => answers.push(result?.kind ?? kind),
  });
  set(run, { roundTripMs: 800, electionTicks: [40, 80] });
  pass(run, 3_000);

  run.act({ kind: "request", member: followersOf(run)[0], request: put("1") });
  pass(run, 3_000);

  assert.equal(answers.at(-1), "put");
});

Deno.test("each setting is taken up to its limit, and refused beyond it without a trace", () => {
  const run = newRun([3], { behaviour: 4 });
  const refused = [
    [{ roundTripMs: 4_001 }, "badRoundTrip"],
    [{ roundTripMs: NaN }, "badRoundTrip"],
    [{ heartbeatTicks: 0 }, "badTimer"],
    [{ heartbeatTicks: 1.5 }, "badTimer"],
    [{ electionTicks: [1, 201] }, "badTimer"],
    [{ electionTicks: [7, 6] }, "reversedTimeouts"],
    [{ lossPerMille: 901 }, "badLoss"],
  ];
  for (const [settings, kind] of refused) assert.equal(set(run, settings)?.kind, kind);
  assert.deepEqual(run.actions, []);

  const highest = { roundTripMs: 4_000, heartbeatTicks: 200, electionTicks: [200, 200], lossPerMille: 900 };
  assert.equal(set(run, highest), null);
  assert.equal(set(run, { roundTripMs: 0, heartbeatTicks: 1, electionTicks: [1, 1], lossPerMille: 0 }), null);
  assert.equal(readRunText(runFileToText(fileOf(run))).kind, "run");
});

Deno.test("sites keep their round trips, and a cluster without random timeouts gets no spread", () => {
  const sited = newRun([2, 1]), equal = newRun([3], { broken: "randomTimeouts" });

  assert.equal(set(sited, { roundTripMs: 100 })?.kind, "sitesHaveRoundTrips");
  assert.equal(set(equal, { electionTicks: [6, 9] })?.kind, "noRandomTimeouts");

  assert.equal(set(sited, { ...plannedTiming(sited.plan), lossPerMille: 100 }), null);
  assert.deepEqual(traffic(sited), { delays: [0, 5], lostPercent: 10 });
  assert.equal(set(equal, { electionTicks: [9, 9] }), null);
});

Deno.test("a cluster that is set back has no changed timing", () => {
  const run = newRun([3], { limits: { lossPerMille: 100, electionTicks: 8 } });
  set(run, { roundTripMs: 100, electionTicks: [6, 6], lossPerMille: 0 });
  assert.equal(traffic(run).lostPercent, 0);

  set(run, plannedTiming(run.plan));

  assert.equal(timingChangeOf(frameOf(run)), undefined);
  assert.deepEqual(traffic(run), { delays: [9, 15], lostPercent: 10 });
});

Deno.test("a changed timing replays alike from a file, a link and a keyframe", async () => {
  const run = newRun([3], { behaviour: 4 });
  set(run, { roundTripMs: 300, electionTicks: [9, 9], heartbeatTicks: 3, lossPerMille: 50 });
  pass(run, 500);
  const resumed = new SimRun({ plan: run.plan, from: run.sim.capture(), eventsBefore: run.eventNumber });
  pass(run, 5_000);
  pass(resumed, 5_000);

  assert.equal(resumed.hash, run.hash);
  for (const one of [run, resumed]) {
    assert.equal(openRun(readRunText(runFileToText(fileOf(one))).file).agrees, true);
    assert.equal(openRun((await readRunQuery(await runQuery(fileOf(one)))).file).agrees, true);
    assert.equal(stateQuery(one), null, "a link to a moment would lose the timing");
  }
});

Deno.test("a rewound frame knows when its slow messages left", () => {
  const run = newRun([3]);
  set(run, { roundTripMs: 800 });
  for (let count = 0; count < 200; count++) pass(run, 100);

  // Some of these moments are just after a keyframe, which knows no message's past.
  const flights = Array.from({ length: 120 }, (_, at) => 150 * at).flatMap((agoMs) => {
    const clock = { ...frameOf(run).clock, virtualOriginMs: run.nowMs - agoMs };
    return new SimPicture().pastOf(run, { events: [], clock }).flights;
  });

  assert(flights.length > 0);
  assert.deepEqual(flights.filter((one) => Math.abs(one.deliverAtMs - one.sentAtMs - 400) > 3), []);
});

Deno.test("a scenario names the cause of a bad timing, and real members refuse the word", () => {
  const errors = {
    "timing": /at least one setting/,
    "timing heartbeat=100ms": /a multiple of 30 ms, up to 6000 ms/,
    "timing timeout=180ms": /"timeout=180ms" is not understood.*timeouts=/,
    "timing loss=95%": /0 to 90%/,
  };
  for (const [line, error] of Object.entries(errors)) {
    assert.throws(() => playScenario(`cluster members=3\n----\n\n${line}\n----\n`, "test"), error);
  }
  assert.match(whySimulatorOnly(parseCommand("timing loss=5%", 1))!, /only when it starts/);
});
