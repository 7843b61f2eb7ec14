// Plans the random runs for a student's function, with the faults that quickly expose similar mistakes.

import { drawBrokenPlan } from "#core/cluster/verification/gallery.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import type { HuntPlan } from "#core/cluster/verification/hunt.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import type { FaultPlan } from "#core/cluster/sim/fault_injector.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import type { DecisionKey, RuleCode } from "#core/cluster/student_code.ts";
import type { RuleCall } from "./host/student_rules.ts";

interface FaultProfile {
  /** The bug from the gallery whose fault plans are reused. */
  readonly like: BrokenRuleKey;
  readonly sizes?: readonly number[];
  readonly cluster?: Partial<SimSettings>;
  readonly faults?: Partial<FaultPlan>;
}

/** Minorities of several members, which a larger cluster needs before some mistakes show. */
const HALVES: FaultProfile["faults"] = { kinds: ["wall", "elect"], walls: ["halves"], wallMsMin: 400 };

/** The search cycles through a decision's profiles by seed. */
const FAULT_PROFILES: Readonly<Record<DecisionKey, readonly FaultProfile[]>> = {
  vote: [{ like: "oneVotePerTerm" }, { like: "oneVotePerTerm", sizes: [5] }],
  newerLog: [
    { like: "lastTermBeforeLength", sizes: [3] },
    { like: "candidateNotBehind" },
    { like: "lastTermBeforeLength", sizes: [5], faults: HALVES },
  ],
  quorum: [{ like: "moreThanHalf" }],
  ballot: [
    { like: "oneVotePerMember" },
    {
      like: "oneVotePerMember",
      sizes: [5, 7],
      cluster: { link: { delayMsMin: 0, delayMsMax: 60, lossPerMille: 0, duplicatePerMille: 400 } },
      faults: { everyMsMax: 60 },
    },
  ],
  stepDown: [{ like: "higherTermEndsLeadership" }],
  forgetVote: [{ like: "stepDownKeepsVote" }],
  append: [{ like: "appendNamesPrevious" }, { like: "cutOnlyWhereTermsDiffer" }],
  leaderCommit: [{ like: "countOnlyOwnTerm" }],
  followerCommit: [
    { like: "commitWhatWasCompared" },
    { like: "commitWhatWasCompared", sizes: [5], faults: HALVES },
  ],
  disk: [
    { like: "voteOnDiskFirst" },
    { like: "onDiskBeforeAcknowledged" },
    {
      like: "onDiskBeforeAcknowledged",
      cluster: { diskDelayMsMax: 60 },
      faults: { kinds: ["crash", "elect", "elect", "wall"], everyMsMax: 60, mendPerMille: 600 },
    },
  ],
  read: [{ like: "readAsksQuorum" }, { like: "readAsksQuorum", sizes: [5], faults: HALVES }],
  electionTimer: [{ like: "onlyPresentLeaderHoldsOff" }],
  lateAnswer: [{
    like: "oneVotePerMember",
    sizes: [3, 5],
    cluster: { link: { delayMsMin: 0, delayMsMax: 250, lossPerMille: 0, duplicatePerMille: 0 } },
    faults: { everyMsMax: 60 },
  }, {
    like: "onDiskBeforeAcknowledged",
    sizes: [5],
    cluster: { link: { delayMsMin: 0, delayMsMax: 250, lossPerMille: 0, duplicatePerMille: 0 } },
  }],
  // Clients that try again have runs of their own: `retries.ts`.
  retry: [],
};

/** @param wrong the sample calls that returned a wrong result. */
export function drawSearchPlan(learner: RuleCode, wrong: readonly RuleCall[], seed: number): HuntPlan {
  const profiles = FAULT_PROFILES[learner.decision];
  const { like, sizes: usual, cluster: settings, faults } = profiles[seed % profiles.length]!;
  const drawn = drawBrokenPlan(like, seed);
  const { broken: _, ...plan } = drawn.cluster;
  // A quorum that is too small loses writes. One that is too large only stalls the cluster.
  const lenient = wrong.filter(({ returned, expected }) =>
    returned === true || Number(returned) < Number(expected)
  );
  const sizes = wrongSizes(learner.decision, lenient);
  const choice = sizes.length > 0 ? sizes : usual ?? [plan.size];
  const size = choice[Math.floor(seed / profiles.length) % choice.length]!;
  return {
    ...drawn,
    cluster: { ...plan, ...settings, size, learner },
    faults: { ...drawn.faults, ...faults },
  };
}

/** The sizes of clusters for which the function answers wrongly, when its answer depends on the size. */
export function wrongSizes(decision: DecisionKey, wrong: readonly RuleCall[]): readonly number[] {
  const sizes = wrong.map(({ args }) => {
    const last = args[args.length - 1];
    // In a cluster of 2n + 1, n counted votes are one short of a majority.
    return decision === "ballot" ? 2 * (last as readonly string[]).length + 1 : last as number;
  });
  const isSized = decision === "ballot" || decision === "quorum" || decision === "read";
  return isSized ? [...new Set(sizes)].filter((size) => size >= 2 && size <= MEMBER_COUNT_MAX) : [];
}

/** Random runs cover smaller differences in log length. Larger ones take too long to play and to show. */
const [LONGER_BY_MIN, LONGER_BY_MAX] = [4, 1_024];

/**
 * The least number of further entries with which the function prefers a log of an older term, if it needs a
 * run of its own.
 */
export function wrongLengths(decision: DecisionKey, wrong: readonly RuleCall[]): readonly number[] {
  if (decision !== "newerLog") return [];
  const least = Math.min(...wrong.flatMap(({ args, returned }) => {
    const [theirs, mine] = args as unknown as readonly { term: number; index: number }[];
    return returned === true && theirs!.term < mine!.term ? theirs!.index - mine!.index : [];
  }));
  return least >= LONGER_BY_MIN && least <= LONGER_BY_MAX ? [least] : [];
}
