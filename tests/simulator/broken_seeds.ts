// For each rule that can be taken out, the first seed whose run breaks an invariant, and the event at which
// it breaks. Found by `deno task hunt --broken <rule>`. These change when the core takes other steps.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import type { InvariantName } from "#core/cluster/violation.ts";
import { drawBrokenPlan, runPlan } from "#core/cluster/verification/gallery.ts";
import type { HuntResult } from "#core/cluster/verification/hunt.ts";

export interface BrokenSeed {
  readonly seed: number;
  readonly atEvent: number;
  readonly invariant: InvariantName;
}

export const BROKEN_SEEDS: Readonly<Record<BrokenRuleKey, BrokenSeed>> = {
  oneVotePerTerm: { seed: 13, atEvent: 552, invariant: "oneLeaderPerTerm" },
  voteOnDiskFirst: { seed: 28, atEvent: 1753, invariant: "oneLeaderPerTerm" },
  candidateNotBehind: { seed: 1, atEvent: 400, invariant: "leaderCompleteness" },
  lastTermBeforeLength: { seed: 71, atEvent: 518, invariant: "leaderCompleteness" },
  oneVotePerMember: { seed: 2, atEvent: 1835, invariant: "oneLeaderPerTerm" },
  moreThanHalf: { seed: 13, atEvent: 43, invariant: "oneLeaderPerTerm" },
  higherTermEndsLeadership: { seed: 2, atEvent: 514, invariant: "oneLeaderPerTerm" },
  stepDownKeepsVote: { seed: 29, atEvent: 1650, invariant: "oneLeaderPerTerm" },
  appendNamesPrevious: { seed: 29, atEvent: 388, invariant: "logMatching" },
  cutOnlyWhereTermsDiffer: { seed: 3, atEvent: 180, invariant: "committedNeverChanges" },
  countOnlyOwnTerm: { seed: 19, atEvent: 275, invariant: "leaderCompleteness" },
  commitWhatWasCompared: { seed: 2, atEvent: 604, invariant: "committedNeverChanges" },
  onDiskBeforeAcknowledged: { seed: 1, atEvent: 1902, invariant: "leaderCompleteness" },
  snapshotBeforeCut: { seed: 8, atEvent: 278, invariant: "comesBack" },
  readAsksQuorum: { seed: 2, atEvent: 707, invariant: "linearizable" },
  oneChangeAtATime: { seed: 21, atEvent: 1094, invariant: "leaderCompleteness" },
  randomTimeouts: { seed: 1, atEvent: 3164, invariant: "convergence" },
  askBeforeTerm: { seed: 1, atEvent: 801, invariant: "leadershipStays" },
  onlyPresentLeaderHoldsOff: { seed: 3, atEvent: 1665, invariant: "convergence" },
};

/**
 * The first of `count` seeds, starting with `from`, that breaks an invariant without the rule; null when
 * there is none.
 */
export function huntBroken(key: BrokenRuleKey, from = 1, count = 500): HuntResult | null {
  for (let seed = from; seed < from + count; seed++) {
    const result = runPlan(drawBrokenPlan(key, seed));
    if (result.failure !== null) return result;
  }
  return null;
}
