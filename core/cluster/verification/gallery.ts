// Fuzzing plans for the Raft bug gallery: for each removed rule, a cluster and faults that quickly lead to a
// violation.

import { Prng } from "../../base/prng.ts";
import { ETCD_RULES, TEACHING_TIMING, TEXTBOOK_RULES } from "../../member/options.ts";
import type { BrokenRuleKey } from "../broken_rules.ts";
import type { SimSettings } from "../sim/sim_settings.ts";
import type { FaultPlan } from "../sim/fault_injector.ts";
import type { WorkloadPlan } from "../sim/workload.ts";
import { invariantsFor } from "./broken_rule_invariants.ts";
import { type HuntPlan, type HuntResult, runHunt } from "./hunt.ts";
import type { InvariantName } from "../violation.ts";

interface SearchSettings {
  readonly sizes: readonly number[];
  readonly cluster?: Partial<SimSettings>;
  readonly faults?: Partial<FaultPlan>;
  readonly workload?: Partial<WorkloadPlan>;
  readonly rest?: HuntPlan["rest"]["kind"];
  readonly stormMs?: number;
}

const LIVENESS_INVARIANTS: ReadonlySet<InvariantName> = new Set(["convergence", "leadershipStays"]);

/** A network that reorders messages strongly. */
const REORDERING_LINK = { delayMsMin: 0, delayMsMax: 60, lossPerMille: 0, duplicatePerMille: 0 } as const;
const FAST_LINK = { delayMsMin: 1, delayMsMax: 10, lossPerMille: 0, duplicatePerMille: 0 } as const;

const SEARCH_SETTINGS: Readonly<Record<BrokenRuleKey, SearchSettings>> = {
  oneVotePerTerm: {
    sizes: [3],
    faults: { kinds: ["elect"], everyMsMax: 60 },
  },
  voteOnDiskFirst: {
    sizes: [3],
    cluster: { diskDelayMsMax: 30 },
    faults: { kinds: ["crash", "elect", "elect"], everyMsMax: 40, mendPerMille: 500 },
  },
  candidateNotBehind: {
    sizes: [3],
    faults: { kinds: ["wall", "elect"], walls: ["isolate"], mendPerMille: 500 },
  },
  lastTermBeforeLength: {
    sizes: [3, 5],
    faults: { kinds: ["wall", "crash"], walls: ["isolateLeader"], wallMsMin: 500, mendPerMille: 400 },
  },
  oneVotePerMember: {
    sizes: [3, 5],
    cluster: { link: { ...FAST_LINK, duplicatePerMille: 60 } },
    faults: { kinds: ["elect", "wall"], walls: ["halves"], everyMsMax: 100 },
  },
  moreThanHalf: {
    sizes: [4],
    faults: { kinds: ["wall"], walls: ["halves"], wallMsMin: 600 },
  },
  higherTermEndsLeadership: {
    sizes: [3],
    faults: { kinds: ["wall"], walls: ["isolateLeader"], wallMsMin: 500 },
  },
  stepDownKeepsVote: {
    sizes: [3],
    // A member that loses a pre-election steps down in its term, while vote requests of that same term are
    // still in flight to it.
    cluster: {
      rules: ETCD_RULES,
      link: { ...REORDERING_LINK, delayMsMax: 100 },
    },
    faults: {
      kinds: ["elect", "elect", "elect", "elect", "crash"],
      everyMsMin: 1,
      everyMsMax: 60,
      mendPerMille: 300,
    },
    workload: { pauseMsMax: 10 },
    stormMs: 15_000,
  },
  appendNamesPrevious: {
    sizes: [3],
    faults: { kinds: ["wall"], walls: ["isolateLeader"], wallMsMin: 400 },
  },
  cutOnlyWhereTermsDiffer: {
    sizes: [3],
    cluster: { link: { ...REORDERING_LINK, duplicatePerMille: 200 } },
    faults: { kinds: ["crash"] },
    workload: { clientCount: 4, pauseMsMax: 5, mix: { put: 1, get: 0, cas: 0, del: 0 } },
  },
  countOnlyOwnTerm: {
    sizes: [3],
    cluster: { appendBytesMax: 1, link: { ...REORDERING_LINK, delayMsMin: 10 }, clockDriftPerMille: 200 },
    faults: { kinds: ["elect", "elect", "crash"], everyMsMax: 80, mendPerMille: 400 },
    workload: { clientCount: 0 },
  },
  commitWhatWasCompared: {
    sizes: [3],
    cluster: { appendBytesMax: 1 },
    faults: { kinds: ["wall"], walls: ["isolateLeader"], wallMsMin: 500 },
    workload: { clientCount: 4, mix: { put: 1, get: 0, cas: 0, del: 0 } },
  },
  onDiskBeforeAcknowledged: {
    sizes: [3],
    cluster: { diskDelayMsMax: 60 },
    faults: { kinds: ["crash", "powerCut"], everyMsMax: 200, mendPerMille: 600 },
    workload: { clientCount: 4, pauseMsMax: 5, mix: { put: 1, get: 0, cas: 0, del: 0 } },
  },
  snapshotBeforeCut: {
    sizes: [3],
    cluster: { snapshotCount: 5, catchUpEntries: 0, segmentBytesMax: 512, diskDelayMsMax: 40 },
    faults: { kinds: ["crash"], everyMsMax: 200, mendPerMille: 500 },
  },
  readAsksQuorum: {
    sizes: [3],
    faults: { kinds: ["wall"], walls: ["isolateLeader"], wallMsMin: 600 },
    workload: { clientCount: 4, mix: { put: 1, get: 3, cas: 0, del: 0 } },
  },
  oneChangeAtATime: {
    sizes: [5],
    cluster: { link: REORDERING_LINK },
    faults: {
      kinds: ["members", "members", "wall", "elect"],
      walls: ["halves"],
      everyMsMax: 80,
      mendPerMille: 200,
      wallMsMin: 300,
    },
  },
  randomTimeouts: {
    sizes: [3, 5],
    cluster: { link: { ...FAST_LINK, delayMsMin: 45, delayMsMax: 45 }, clockDriftPerMille: 0 },
    faults: { kinds: [] },
    stormMs: 1_000,
  },
  askBeforeTerm: {
    sizes: [3],
    cluster: { rules: ETCD_RULES },
    faults: { kinds: [] },
    rest: "flap",
    stormMs: 1_000,
  },
  onlyPresentLeaderHoldsOff: {
    sizes: [3],
    faults: {
      kinds: ["deafLeader", "crash", "elect"],
      wallMsMin: 2_000,
      everyMsMax: 200,
      mendPerMille: 400,
    },
    rest: "shout",
    stormMs: 2_000,
  },
};

/** A plan for one rule, drawn from a seed: a small cluster, few clients, and only the faults that matter. */
export function drawBrokenPlan(key: BrokenRuleKey, seed: number): HuntPlan {
  const { sizes, cluster, faults, workload, rest = "freeze", stormMs = 5_000 } = SEARCH_SETTINGS[key];
  const prng = new Prng(seed).fork();
  return {
    cluster: {
      seed,
      size: prng.pick(sizes),
      timing: TEACHING_TIMING,
      rules: TEXTBOOK_RULES,
      link: FAST_LINK,
      diskDelayMsMin: 1,
      diskDelayMsMax: 5,
      clockDriftPerMille: 20,
      snapshotCount: 1_000,
      catchUpEntries: 100,
      segmentBytesMax: 65_536,
      broken: key,
      ...cluster,
    },
    faults: {
      kinds: ["crash", "wall", "elect"],
      everyMsMin: 10,
      everyMsMax: 300,
      mendPerMille: 400,
      walls: ["isolate"],
      wallMsMin: 200,
      ...faults,
    },
    workload: {
      clientCount: 2,
      keyCount: 1,
      pauseMsMax: 60,
      mix: { put: 2, get: 1, cas: 0, del: 0 },
      ...workload,
    },
    sessions: { watcherCount: 0, lesseeCount: 0, readingMsMax: 0, compacts: false },
    rest: { kind: rest, draw: prng.nextUint32() },
    stormMs,
    calmMsMax: 10_000,
    secondOpinion: false,
  };
}

/** Runs a plan. It checks all invariants or, if a rule is removed, only those that the rule protects. */
export function runPlan(plan: HuntPlan, script?: HuntResult["actions"]): HuntResult {
  const watched = invariantsFor(plan.cluster);
  const result = runHunt(plan.cluster.seed, plan, {
    ...(watched !== null &&
      { watched, stormOnly: ![...watched].some((name) => LIVENESS_INVARIANTS.has(name)) }),
    ...(script !== undefined && { script }),
  });
  const { failure } = result;
  // A broken member often fails an internal assertion first. The gallery wants only cluster-wide violations.
  const counts = failure === null || watched === null || watched.has(failure.invariant as InvariantName);
  return counts ? result : { ...result, failure: null };
}
