// Over slow, lossy and cut networks and under fast clocks, every time, cause and vote dot is confirmed by the wire.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import type { Line } from "#core/cluster/account/lines.ts";
import { stormAt } from "#core/cluster/account/storms.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { SimPicture } from "#workers/browser/simulated/sim_picture.ts";
import { IS_LONG_FORM } from "#tests/support/long_form.ts";
import { AccountedRun, put } from "./random_run.ts";
import { TimingOracle } from "./timing_oracle.ts";
import { Wire } from "./wire.ts";

const SEED_COUNT = Number(Deno.env.get("FLOTILLA_ACCOUNT_SEEDS") ?? 70);
const CLOCK = { virtualOriginMs: 0, realOriginMs: 0, scale: 1, paused: true, pausedBecause: null };
const CLAIMS = [
  ...["late", "lost", "together", "behind", "mixed"].map((kind) => `votes ${kind}`),
  ...["heartbeats late", "heartbeats lost", "wait", "wait under a fast clock", "dot yes", "dot coming"],
  ...["since a fault", "since a step-down", "no time"],
];

Deno.test("in random runs, each stated duration, cause and vote dot agrees with the messages and timers", () => {
  const checked = new Set<string>();

  for (let seed = 1; seed <= SEED_COUNT; seed++) checkRun(seed, checked, TROUBLES);

  assert.deepEqual(CLAIMS.filter((claim) => !checked.has(claim)), [], "claims that no run made");
});

Deno.test("so do they after a change of the whole cluster's timing", () => {
  const checked = new Set<string>();

  for (let seed = 1; seed <= SEED_COUNT / 2; seed++) checkRun(seed, checked, TIMING_CHANGES);

  const causes = ["votes late", "votes lost", "votes together", "heartbeats late"];
  assert.deepEqual(causes.filter((claim) => !checked.has(claim)), [], "claims that no run made");
});

Deno.test("each leader that equal timeouts elect has what broke the tie, and the wire confirms it", () => {
  const checked = new Set<string>();
  for (let seed = 1; seed <= (IS_LONG_FORM ? 60 : 20); seed++) {
    const wire = new Wire(), oracle = new TimingOracle(wire, checked);
    const plan = { seed, size: seed % 3 === 0 ? 5 : 3, rules: "etcd", behaviour: BEHAVIOUR } as const;
    const { run, builder } = new AccountedRun(plan, wire.listener);
    wire.run = run;
    for (const id of run.sim.ids) wire.read(id);
    const passTo = (ms: number) => {
      while (run.nowMs < ms) wire.step();
    };
    passTo(1_000);
    // Beside a short round trip, the messages' jitter can decide a pre-vote.
    run.act({
      kind: "timing",
      settings: { electionTicks: [6, 6], ...(seed % 2 === 0 && { roundTripMs: 4 }) },
    });
    passTo(1_200 + 7 * seed);
    run.act({ kind: "crash", member: run.sim.leader()! });

    passTo(3_000);

    for (const line of builder.account.sections.at(-1)!.lines) {
      if (line.outcome.kind !== "election" || line.outcome.result.kind !== "won") continue;
      assert(line.outcome.result.tieBreak, `seed ${seed}`);
      oracle.checkTieBreak(line);
    }
  }
  assert.deepEqual([...checked].sort(), ["tie headStart", "tie preVote"]);
});

Deno.test("with loss and a slow heartbeat together, leaders that do not last have a cause", () => {
  const lossAndSlowHeartbeat = ({ act }: Scene) =>
    act([{ kind: "timing", settings: { heartbeatTicks: 20, lossPerMille: 200 } }]);
  for (let seed = 1; seed <= (IS_LONG_FORM ? 6 : 2); seed++) {
    const { run, builder } = new AccountedRun({ seed, size: 5, rules: "textbook", behaviour: BEHAVIOUR });
    run.advanceTo(1_000);
    run.act({ kind: "crash", member: run.sim.leader()! });
    run.act({ kind: "timing", settings: { roundTripMs: 80, lossPerMille: 100, heartbeatTicks: 20 } });

    run.advanceTo(15_000);

    const storms = builder.account.storms.filter(({ atMs, storm }) =>
      atMs > 8_000 && storm?.kind === "replacedLeaders"
    );
    assert.deepEqual(storms.filter(({ storm }) => storm.cause === null), [], `seed ${seed}`);
    assert.equal(stormAt(builder.account.storms, Infinity).kind, "replacedLeaders");
    checkRun(seed, new Set(), [lossAndSlowHeartbeat]);
  }
});

function checkRun(seed: number, checked: Set<string>, troubles: readonly ((scene: Scene) => void)[]): void {
  const prng = new Prng(seed), wire = new Wire(), oracle = new TimingOracle(wire, checked);
  const trouble = troubles[seed % troubles.length]!;
  const plan = { seed, size: prng.pick([3, 3, 4, 5, 5, 7]), rules: prng.pick(["etcd", "textbook"] as const) };
  const broken = trouble === equalTimeouts ? { broken: "randomTimeouts", rules: "textbook" } as const : {};
  const { run, builder } = new AccountedRun({ ...plan, ...broken, behaviour: BEHAVIOUR }, wire.listener);
  wire.run = run;
  for (const id of run.sim.ids) wire.read(id);
  const known = new Map<number, Line["outcome"]>(), past = new Map<number, unknown>();
  const picture = new SimPicture();
  const pass = (ms: number) => {
    for (const endMs = run.nowMs + ms; run.nowMs < endMs;) {
      wire.step();
      for (const line of builder.account.sections.at(-1)!.lines) {
        if (line.outcome === known.get(line.id)) continue;
        known.set(line.id, line.outcome);
        explained(`seed ${seed} at ${run.nowMs} ms: ${JSON.stringify(line)}`, () => oracle.check(line));
      }
      if (run.nowMs % 37 !== 0) continue;
      builder.passTo(run.nowMs);
      past.set(run.nowMs, stormAt(builder.account.storms, Infinity));
      const frame = picture.of(run, { events: [], clock: CLOCK });
      explained(`seed ${seed} at ${run.nowMs} ms`, () => oracle.checkDots(frame));
    }
  };
  const act = (actions: readonly ClusterAction[]) => {
    for (const action of actions) run.act(action);
    for (const id of run.sim.ids) wire.read(id);
  };

  pass(1_000);
  const leader = run.sim.leader();
  if (leader === null) return;
  trouble({ run, prng, leader, act, pass });
  if (prng.chance(700) && run.sim.leader() === leader) {
    oracle.faults.set(run.sim.member(leader).member!.term, run.nowMs);
    const others = run.sim.ids.filter((id) => id !== leader);
    act([prng.pick<ClusterAction>([
      { kind: "crash", member: leader },
      { kind: "pause", member: leader },
      { kind: "partition", groups: [[leader], others] },
    ])]);
  }
  pass(trouble === slowLinks ? 7_000 : 4_000);

  for (const [ms, storm] of past) {
    assert.deepEqual(stormAt(builder.account.storms, ms), storm, `seed ${seed}: ${ms}`);
  }
}

interface Scene {
  readonly run: SimRun;
  readonly prng: Prng;
  readonly leader: MemberId;
  act(actions: readonly ClusterAction[]): void;
  pass(ms: number): void;
}

const TIMING_CHANGES = [
  (prng: Prng) => ({ roundTripMs: prng.pick([200, 400, 800]) }),
  (prng: Prng) => ({ lossPerMille: prng.pick([400, 600]) }),
  (prng: Prng) => ({ heartbeatTicks: prng.pick([8, 12, 30]) }),
  (prng: Prng) => ({ electionTicks: prng.pick([[6, 6], [9, 9]]) }),
  (prng: Prng) => ({ electionTicks: prng.pick([[1, 2], [2, 30]]), heartbeatTicks: prng.pick([2, 4]) }),
].map((draw) => ({ prng, act, pass }: Scene) => {
  act([{ kind: "timing", settings: draw(prng) }]);
  pass(prng.below(100));
});

function links(
  { run: { sim }, act }: Scene,
  quality: () => { delayMs?: number; lossPerMille?: number },
): void {
  const pairs = sim.ids.flatMap((from) => sim.ids.filter((to) => to !== from).map((to) => ({ from, to })));
  act(pairs.map((pair) => {
    const { delayMs = 0, lossPerMille = 0 } = quality();
    return {
      kind: "link",
      ...pair,
      settings: { delayMsMin: 9 + delayMs, delayMsMax: 15 + delayMs, lossPerMille },
    };
  }));
}

function slowLinks(scene: Scene, delayMs = scene.prng.pick([90, 100, 110, 130, 400])): void {
  links(scene, () => ({ delayMs }));
}

function lossyLinks(scene: Scene, lossPerMille = scene.prng.pick([400, 450, 600])): void {
  links(scene, () => ({ lossPerMille }));
}

function unevenLinks(scene: Scene): void {
  const { prng } = scene;
  links(scene, () => ({ delayMs: prng.pick([0, 60, 150, 400]), lossPerMille: prng.pick([0, 0, 100, 500]) }));
}

function slowFollower({ run, leader, act }: Scene): void {
  const slow = run.sim.ids.find((id) => id !== leader)!;
  const settings = { delayMsMin: 409, delayMsMax: 415 };
  for (const other of run.sim.ids.filter((id) => id !== slow)) {
    act([
      { kind: "link", from: slow, to: other, settings },
      { kind: "link", from: other, to: slow, settings },
    ]);
  }
}

function equalTimeouts(scene: Scene): void {
  slowLinks(scene, 40);
}

/** Followers that have missed a write keep timing out before the others. */
function fastLaggards({ run, leader, act, pass }: Scene): void {
  const followers = run.sim.ids.filter((id) => id !== leader);
  const laggards = followers.slice(0, Math.floor(followers.length / 2));
  act(laggards.map((member) => ({ kind: "crash", member })));
  act([{ kind: "request", member: leader, request: put("1") }]);
  pass(60);
  act(laggards.map((member) => ({ kind: "restart", member })));
  act(laggards.map((member) => ({ kind: "clock", member, tickEveryMs: 10 })));
  act(
    laggards.map((to) => ({
      kind: "link",
      from: leader,
      to,
      settings: { delayMsMin: 9_000, delayMsMax: 9_000 },
    })),
  );
}

/** The leader and one follower cannot hear each other, while both reach all the others. */
function partialPartition({ run, leader, act }: Scene): void {
  act([{ kind: "cutBoth", a: leader, b: run.sim.ids.find((id) => id !== leader)! }]);
}

function fastClock({ run, prng, act }: Scene): void {
  act([{ kind: "clock", member: prng.pick(run.sim.ids), tickEveryMs: 15 }]);
}

const TROUBLES: readonly ((scene: Scene) => void)[] = [
  slowLinks,
  lossyLinks,
  unevenLinks,
  equalTimeouts,
  fastLaggards,
  partialPartition,
  fastClock,
  slowLinks,
  lossyLinks,
  slowFollower,
];

function explained(where: string, check: () => void): void {
  try {
    check();
  } catch (cause) {
    throw new Error(`${(cause as Error).message}: ${where}`, { cause });
  }
}
