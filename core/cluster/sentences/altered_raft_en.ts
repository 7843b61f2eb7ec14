// Says in English that a run's members are not correct Raft: a rule is off, or they run a student's code.

import type { BrokenRuleKey } from "../broken_rules.ts";

export const ALTERED_RAFT_EN = {
  ruleOff: (number: number) => `Raft with rule ${number} switched off:`,
  quoted: (title: string) => `“${title}”`,
  allRules: "All rules",
  studentCode: "Raft with a student’s code:",
  replacesRule: (functionName: string) => `their function ${functionName} replaces a built-in rule.`,
  replacesAll: "it replaces the whole algorithm.",
  /** Each rule, as a sentence without its full stop. */
  titles: {
    oneVotePerTerm: "A member votes once per term",
    voteOnDiskFirst: "A vote is on disk before it is sent",
    candidateNotBehind: "A candidate must not be behind",
    lastTermBeforeLength: "Compare last terms before log lengths",
    oneVotePerMember: "One vote per member, not per message",
    moreThanHalf: "More than half, never half",
    higherTermEndsLeadership: "A leader steps down at a higher term",
    stepDownKeepsVote: "A step-down in the same term keeps the vote",
    appendNamesPrevious: "An append must match the previous entry",
    cutOnlyWhereTermsDiffer: "Truncate only at a conflicting entry",
    countOnlyOwnTerm: "Count replicas only for the current term",
    commitWhatWasCompared: "Commit only entries that match the leader's",
    onDiskBeforeAcknowledged: "On disk before it is acknowledged",
    snapshotBeforeCut: "Save the snapshot before compacting the log",
    readAsksQuorum: "A read checks with a quorum first",
    oneChangeAtATime: "One membership change at a time",
    randomTimeouts: "Election timeouts are randomised",
    askBeforeTerm: "Win a pre-vote before starting a term",
    onlyPresentLeaderHoldsOff: "An old leader must not reset election timers",
  } satisfies Record<BrokenRuleKey, string>,
};

export type AlteredRaftPhrases = typeof ALTERED_RAFT_EN;
