/// <reference lib="dom" />
// The real page over clusters that are always the same: each scene is scripted on the simulator, the page
// shows the end of it by a clock that advances equally with every frame, and then the clock stops. The
// cluster is not paused, because the page would show that. `data-scripted` on the document reports that the
// scene is complete.

import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimEvent } from "#core/cluster/sim/event_queue.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { start } from "#web/start/start.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";

interface Scene {
  /** Where the page starts to watch. */
  readonly run: SimRun;
  /** Where it stops, in virtual milliseconds. */
  readonly untilMs: number;
}

const SCENES: Readonly<Record<string, () => Scene>> = { fresh, wall };
/** Nothing is random, so that another order of random draws in the core changes no picture. */
const STEADY = {
  profile: "teaching",
  delayMsMin: 12,
  delayMsMax: 12,
  diskDelayMsMin: 2,
  diskDelayMsMax: 2,
} as const;
/**
 * How far the clock advances with every frame, in its own real milliseconds: less than a lease of the page's
 * clock.
 */
const STEP_MS = 100;

/** Three members on a first visit; the leader sends its first heartbeats. */
function fresh(): Scene {
  const builder = new RunBuilder({ ...STEADY, size: 3, rules: "etcd", seed: 3 });
  builder.settle(1);
  builder.release();
  builder.moment();
  builder.wait(30);
  const isHeartbeat = (event: SimEvent) => event.kind === "frame" && event.from === builder.id(1);
  const flying = () => builder.run.sim.planned().filter(({ event }) => isHeartbeat(event)).length;
  builder.until("heartbeats on their way", () => flying() === 2);
  builder.wait(5);
  return { run: builder.build(), untilMs: builder.run.nowMs };
}

/**
 * A partition between two members and three: a leader without a quorum on one side, a candidate on the other.
 */
function wall(): Scene {
  const builder = new RunBuilder({ ...STEADY, size: 5, rules: "textbook", seed: 5 });
  builder.settle(4);
  for (const [key, value] of [["x", "1"], ["y", "2"], ["z", "3"]] as const) builder.put(4, key, value);
  builder.waitForConvergence();
  builder.settle(1);
  for (const [key, value] of [["x", "4"], ["a", "5"], ["b", "6"]] as const) builder.put(1, key, value);
  builder.waitForConvergence();
  builder.moment();
  builder.partition([1, 2], [3, 4, 5]);
  builder.put(1, "x", "7");
  builder.wait(40);
  builder.put(1, "x", "8");
  builder.elect(3);
  builder.release();
  builder.wait(19);
  return { run: builder.build(), untilMs: builder.run.nowMs };
}

const stage = SCENES[new URLSearchParams(location.search).get("scene") ?? "fresh"];
if (stage === undefined) throw new Error(`the scenes are ${Object.keys(SCENES).join(", ")}`);
const { run, untilMs } = stage();

// The page's timers use this clock, too.
let nowMs = performance.now();
const timers: { readonly atMs: number; readonly act: () => void }[] = [];
performance.now = () => nowMs;
globalThis.setTimeout = ((act: () => void, ms = 0) => timers.push({ atMs: nowMs + ms, act })) as typeof setTimeout;
globalThis.clearTimeout = (id) => void (timers[Number(id) - 1] = { atMs: Infinity, act: () => {} });
globalThis.setInterval = (() => 0) as unknown as typeof setInterval;

const cluster = SimulatedCluster.of(run);
// At a speed of its own, the page would draw the last moments of a scene after its clock has stopped.
cluster.speed = () => {};
// Not awaited here: the texts of a language import this module's file, and would wait for its end.
void start(() => Promise.resolve({ cluster })).then(() => requestAnimationFrame(play));

function play(): void {
  if (cluster.now() >= untilMs) {
    document.documentElement.dataset["scripted"] = "yes";
    return;
  }
  nowMs += STEP_MS;
  for (const [at, { atMs, act }] of timers.entries()) {
    if (atMs > nowMs) continue;
    clearTimeout(at + 1);
    act();
  }
  requestAnimationFrame(play);
}
