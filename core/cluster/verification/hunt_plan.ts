// Draws a plan from a seed: a cluster, its faults and clients, and how the faults end. Each seed has only
// some of the faults, with random strength, so that no fault is masked by the average of all others (swarm
// testing).

import { Prng } from "../../base/prng.ts";
import { ETCD_RULES, TEACHING_TIMING, TEXTBOOK_RULES } from "../../member/options.ts";
import { BEHAVIOUR } from "../behaviour.ts";
import type { SimSettings } from "../sim/sim_settings.ts";
import { FAULT_KINDS, type FaultPlan } from "../sim/fault_injector.ts";
import { PARTITION_SHAPES } from "../sim/partition_shapes.ts";
import type { SessionPlan } from "../sim/watch_lease_clients.ts";
import type { WorkloadPlan } from "../sim/workload.ts";

/**
 * What the other members do while one quorum must converge by itself. "freeze": they are silent. "flap":
 * silent, and afterwards one of them has a flapping link to the quorum. "shout": a leader of an older term
 * can send but not receive.
 */
export type RestKind = "freeze" | "flap" | "shout";

export interface HuntPlan {
  readonly cluster: SimSettings;
  readonly faults: FaultPlan;
  readonly workload: WorkloadPlan;
  readonly sessions: SessionPlan;
  readonly rest: { readonly kind: RestKind; readonly draw: number };
  /** Duration of the faults, and the time in which the cluster must converge afterwards. */
  readonly stormMs: number;
  readonly calmMsMax: number;
  /** Whether the clients' history is also checked against the sequential model. */
  readonly secondOpinion: boolean;
}

/** In one seed of this many, the members name a release, as a server does. That decides some membership changes. */
const RELEASE_EVERY = 5;

/** The linearizability checker runs for one seed in this many. */
const SECOND_OPINION_EVERY = 8;

/**
 * One seed in this many has links with a bandwidth, which report a snapshot's end as TCP does. Those seeds check
 * that members catch up while writes go on.
 */
const BANDWIDTH_EVERY = 8;

/** One seed in this many also changes the cluster's timing. It shares no factor with the others, so all pairs occur. */
const TIMING_EVERY = 7;

/** Timing, rules and limits are those that the page allows, so that every failing run can be opened there. */
export function drawHuntPlan(seed: number): HuntPlan {
  const prng = new Prng(seed).fork();
  const drawn = drawFaults(seed, prng);
  const kinds = seed % TIMING_EVERY === TIMING_EVERY - 1
    ? [...drawn.faults.kinds, "timing" as const]
    : drawn.faults.kinds;
  const plan = { ...drawn, faults: { ...drawn.faults, kinds } };
  if (seed % BANDWIDTH_EVERY !== BANDWIDTH_EVERY - 1) return plan;
  const link = { ...plan.cluster.link, bytesPerSecond: prng.pick([1_000_000, 10_000_000]) };
  // A leader takes several snapshots of its own while it sends one.
  const log = { snapshotCount: prng.pick([10, 20]), catchUpEntries: prng.pick([0, 5]) };
  // With one entry per append and frames that overtake each other, even a fast link cannot carry the writes.
  const { appendBytesMax: _, ...cluster } = plan.cluster;
  // Without a snapshot, one long append holds up the heartbeats on a slow link. Only PreVote survives that.
  const needsSnapshot = prng.chance(500) || !cluster.rules.preVote;
  return { ...plan, cluster: { ...cluster, ...(needsSnapshot && log), link } };
}

function drawFaults(seed: number, prng: Prng): HuntPlan {
  const size = prng.pick([1, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7, 8, 9]);
  const kinds = FAULT_KINDS.filter(() => prng.chance(400));
  const walls = PARTITION_SHAPES.filter(() => prng.chance(500));
  const delayMsMax = prng.pick([1, 5, 20, 60]);
  const rules = prng.chance(750) ? ETCD_RULES : TEXTBOOK_RULES;
  return {
    cluster: {
      seed,
      behaviour: BEHAVIOUR,
      size,
      timing: { ...TEACHING_TIMING, electionTicks: prng.pick([6, 8, 12]) },
      rules,
      link: {
        delayMsMin: 0,
        delayMsMax,
        lossPerMille: prng.pick([0, 0, 10, 50, 150]),
        duplicatePerMille: prng.pick([0, 0, 20, 100]),
      },
      diskDelayMsMin: 0,
      diskDelayMsMax: prng.pick([1, 5, 30]),
      clockDriftPerMille: prng.pick([0, 50, 200]),
      snapshotCount: prng.pick([10, 40, 1_000]),
      catchUpEntries: prng.pick([0, 5, 100]),
      segmentBytesMax: prng.pick([512, 4_096, 65_536]),
      ...(prng.chance(250) && { appendBytesMax: prng.pick([1, 200]) }),
      ...(prng.chance(400) && { catchUpBytes: prng.pick([1, 100, 2_000]) }),
      ...(prng.chance(250) && { startDefragBytesMin: 1 }),
      ...(seed % RELEASE_EVERY === RELEASE_EVERY - 1 && { releaseMinor: 4 }),
    },
    faults: {
      kinds: kinds.length > 0 ? kinds : FAULT_KINDS,
      everyMsMin: 20,
      everyMsMax: prng.pick([150, 400, 1_000]),
      mendPerMille: prng.between(350, 600),
      walls: walls.length > 0 ? walls : PARTITION_SHAPES,
      wallMsMin: prng.pick([0, 300, 1_200]),
    },
    workload: {
      clientCount: prng.between(1, 6),
      keyCount: prng.pick([1, 3, 10]),
      pauseMsMax: prng.pick([5, 40]),
      mix: { put: 4, get: 3, cas: prng.pick([0, 2]), del: 1 },
    },
    sessions: {
      watcherCount: prng.pick([0, 0, 1, 2, 3]),
      // Leases depend on clocks. They tolerate drift, but a clock jump voids their guarantees.
      lesseeCount: kinds.includes("clock") || kinds.includes("leap") ? 0 : prng.pick([0, 0, 1, 2]),
      readingMsMax: prng.pick([0, 50, 800]),
      compacts: prng.chance(300),
      defragments: prng.chance(400),
    },
    // Textbook Raft does not survive what etcd's extra rules protect against. A leader of the present term
    // that cannot receive stops it for ever.
    rest: {
      kind: rules === ETCD_RULES ? prng.pick(["freeze", "flap"]) : prng.pick(["freeze", "shout"]),
      draw: prng.nextUint32(),
    },
    stormMs: 8_000,
    calmMsMax: 20_000,
    secondOpinion: seed % SECOND_OPINION_EVERY === 0,
  };
}
