// Maps each rule in the Raft bug gallery to the cluster-wide invariants that it protects. Only these are
// checked when the rule is removed: reporting a changed vote would merely restate "one vote per term",
// whereas two leaders in one term show why the rule exists.

import type { BrokenRuleKey } from "../broken_rules.ts";
import { type DecisionKey, isAlgorithm, type StudentCode } from "../student_code.ts";
import type { InvariantName } from "../violation.ts";

const LOG_INVARIANTS: readonly InvariantName[] = [
  "leaderCompleteness",
  "committedNeverChanges",
  "logMatching",
];

export const BROKEN_INVARIANTS: Readonly<Record<BrokenRuleKey, readonly InvariantName[]>> = {
  oneVotePerTerm: ["oneLeaderPerTerm"],
  voteOnDiskFirst: ["oneLeaderPerTerm"],
  candidateNotBehind: LOG_INVARIANTS,
  lastTermBeforeLength: LOG_INVARIANTS,
  oneVotePerMember: ["oneLeaderPerTerm"],
  moreThanHalf: ["oneLeaderPerTerm"],
  higherTermEndsLeadership: ["oneLeaderPerTerm"],
  stepDownKeepsVote: ["oneLeaderPerTerm"],
  appendNamesPrevious: LOG_INVARIANTS,
  cutOnlyWhereTermsDiffer: LOG_INVARIANTS,
  countOnlyOwnTerm: LOG_INVARIANTS,
  commitWhatWasCompared: LOG_INVARIANTS,
  onDiskBeforeAcknowledged: LOG_INVARIANTS,
  snapshotBeforeCut: ["comesBack"],
  readAsksQuorum: ["linearizable"],
  oneChangeAtATime: ["oneLeaderPerTerm", ...LOG_INVARIANTS],
  randomTimeouts: ["convergence"],
  askBeforeTerm: ["leadershipStays"],
  onlyPresentLeaderHoldsOff: ["convergence"],
};

/**
 * The invariants that a student's function can violate, by decision. An overly strict one violates
 * "convergence".
 */
export const DECISION_INVARIANTS: Readonly<Record<DecisionKey, readonly InvariantName[]>> = {
  vote: ["oneLeaderPerTerm", "convergence"],
  newerLog: [...LOG_INVARIANTS, "convergence"],
  quorum: ["oneLeaderPerTerm", ...LOG_INVARIANTS, "convergence"],
  ballot: ["oneLeaderPerTerm", "convergence"],
  stepDown: ["oneLeaderPerTerm", "convergence"],
  forgetVote: ["oneLeaderPerTerm", "convergence"],
  append: [...LOG_INVARIANTS, "convergence"],
  leaderCommit: [...LOG_INVARIANTS, "convergence"],
  followerCommit: [...LOG_INVARIANTS, "convergence"],
  disk: ["oneLeaderPerTerm", ...LOG_INVARIANTS, "convergence"],
  read: ["linearizable", "convergence"],
  electionTimer: ["leadershipStays", "convergence"],
  lateAnswer: ["oneLeaderPerTerm", ...LOG_INVARIANTS, "convergence"],
  retry: ["servedOnce", "acknowledgedStays"],
};

/**
 * The invariants checked for a student's complete Raft. Monotonic votes and commit indexes are left out as
 * implementation choices: only their consequences are graded.
 */
const ALGORITHM_INVARIANTS: ReadonlySet<InvariantName> = new Set([
  "oneLeaderPerTerm",
  ...LOG_INVARIANTS,
  "durableBeforeAnswer",
  "statesAgree",
  "acknowledgedStays",
  "comesBack",
  "linearizable",
  "convergence",
]);

/** The invariants to check for this plan; null means all of them, for the unmodified core. */
export function invariantsFor(
  { broken, learner }: { readonly broken?: BrokenRuleKey; readonly learner?: StudentCode },
): ReadonlySet<InvariantName> | null {
  if (learner?.kind === "rule") return new Set(DECISION_INVARIANTS[learner.decision]);
  if (isAlgorithm(learner)) return ALGORITHM_INVARIANTS;
  return broken === undefined ? null : new Set(BROKEN_INVARIANTS[broken]);
}
