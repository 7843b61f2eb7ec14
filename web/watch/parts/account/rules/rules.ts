// The rules behind the outcomes: where each is published, the functions that implement it, and the gallery's
// run without it.

import type { ElectionFailure, Outcome, Progress, StepDownCause } from "#core/cluster/account/lines.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { refusalOf } from "#web/watch/text/account/words.ts";

export interface Rule {
  /** A section of the Raft paper or of Ongaro's thesis; null for a rule of etcd. */
  readonly source: readonly ["paper" | "thesis", string] | null;
  /** Each as "file function", under core/member. */
  readonly code: readonly string[];
  readonly without?: BrokenRuleKey;
}

export const RULES = {
  oneVote: { source: ["paper", "5.2"], code: ["raft/rules.ts canVoteFor"], without: "oneVotePerTerm" },
  upToDate: { source: ["paper", "5.4.1"], code: ["raft/rules.ts isUpToDate"], without: "candidateNotBehind" },
  majority: { source: ["paper", "5.2"], code: ["raft/quorum.ts majorityOf"], without: "moreThanHalf" },
  randomTimeout: {
    source: ["paper", "5.2"],
    code: ["raft/rules.ts randomizedElectionTimeout"],
    without: "randomTimeouts",
  },
  preVote: {
    source: ["thesis", "9.6"],
    code: ["raft/rules.ts firstCampaignPhase"],
    without: "askBeforeTerm",
  },
  liveLeader: { source: ["thesis", "4.2.3"], code: ["raft/raft_core.ts isInLease"] },
  heartbeats: {
    source: ["paper", "5.2"],
    code: ["raft/follower.ts maybeResetElectionTimer", "raft/rules.ts resetsElectionTimer"],
    without: "onlyPresentLeaderHoldsOff",
  },
  higherTerm: {
    source: ["paper", "5.1"],
    code: ["raft/rules.ts stepDownOnHigherTerm"],
    without: "higherTermEndsLeadership",
  },
  checkQuorum: { source: ["thesis", "6.2"], code: ["raft/leader.ts checkQuorum"] },
  commit: {
    source: ["paper", "5.3"],
    code: ["raft/raft_core.ts maybeCommit", "raft/rules.ts canCommitByCounting"],
    without: "countOnlyOwnTerm",
  },
  persist: {
    source: ["thesis", "3.8"],
    code: ["raft/rules.ts mustPersistBefore"],
    without: "onDiskBeforeAcknowledged",
  },
  forward: { source: ["thesis", "6.2"], code: ["raft/raft_node.ts #propose"] },
  conflict: {
    source: ["paper", "5.3"],
    code: ["raft/rules.ts entriesToAppend"],
    without: "cutOnlyWhereTermsDiffer",
  },
  consistency: {
    source: ["paper", "5.3"],
    code: ["raft/rules.ts prevLogMatches"],
    without: "appendNamesPrevious",
  },
  snapshot: { source: ["paper", "7"], code: ["raft/replication.ts maybeSendAppend"] },
  read: { source: ["paper", "8"], code: ["raft/leader.ts beginRead"], without: "readAsksQuorum" },
  membership: {
    source: ["thesis", "4.1"],
    code: ["raft/rules.ts canChangeMembership"],
    without: "oneChangeAtATime",
  },
  safeChange: { source: null, code: ["membership/membership_rules.ts refusalByConnections"] },
  transfer: { source: ["thesis", "3.10"], code: ["raft/leader.ts transferLeadership"] },
  quota: { source: null, code: ["replication/backend_quota.ts hasRoomFor"] },
} as const satisfies Record<string, Rule>;

export type RuleName = keyof typeof RULES;

const OF_PROGRESS: Readonly<Record<Progress["kind"], readonly RuleName[]>> = {
  noLeader: ["forward", "majority"],
  forwarded: ["forward"],
  unconfirmed: ["read"],
  undecided: ["majority"],
  handover: ["transfer"],
  replicating: ["commit"],
  unapplied: ["commit"],
  discarded: ["conflict"],
  passedOn: ["forward"],
  unreceived: [],
  unknown: [],
};

const OF_REFUSAL: Readonly<Record<ReturnType<typeof refusalOf>, readonly RuleName[]>> = {
  noSpace: ["quota"],
  unhealthy: ["safeChange"],
  memberNotEnoughStarted: ["safeChange"],
  learnerNotReady: ["safeChange"],
  noLeader: ["forward"],
  notLeader: [],
  other: [],
};

const OF_STEP_DOWN: Readonly<Record<StepDownCause["kind"], readonly RuleName[]>> = {
  higherTerm: ["higherTerm"],
  noQuorum: ["checkQuorum"],
  removed: ["membership", "checkQuorum"],
  unknown: [],
};

const OF_FAILURE: Readonly<Record<ElectionFailure["kind"], readonly RuleName[]>> = {
  late: ["majority", "higherTerm"],
  lost: ["majority"],
  together: ["oneVote", "randomTimeout"],
  behind: ["upToDate"],
};

/** The rules that decided an outcome, the most important first. */
export function rulesOf(outcome: Outcome): readonly RuleName[] {
  switch (outcome.kind) {
    case "election": {
      const has = (kind: string) => outcome.tally.parts.some((part) => part.kind === kind);
      if (outcome.result.kind === "split") return ["oneVote", "randomTimeout"];
      if (outcome.result.kind !== "won" && has("newerLog")) return ["upToDate"];
      if (outcome.result.kind !== "won" && has("hasLeader")) return ["liveLeader"];
      return outcome.isPreVote ? ["preVote", "majority"] : ["oneVote", "upToDate", "majority"];
    }
    case "failedElections":
      return outcome.cause === null ? ["majority", "randomTimeout"] : OF_FAILURE[outcome.cause.kind];
    case "minority":
      return outcome.isPreVote ? ["majority", "preVote"] : ["majority", "higherTerm"];
    case "stepDown":
      return OF_STEP_DOWN[outcome.why.kind];
    case "noCampaign":
      return outcome.why === "noVoter" || outcome.why === "changeNotApplied" ? ["membership"] : [];
    case "catchUp":
      return [outcome.first === null ? "snapshot" : "consistency"];
    case "waiting":
    case "failed":
      return OF_PROGRESS[outcome.progress.kind];
    case "refused":
      return OF_REFUSAL[refusalOf(outcome.error)];
    default:
      return ({
        leads: ["oneVote", "upToDate", "majority"],
        stillLeads: ["heartbeats"],
        replacedLeaders: ["heartbeats", "higherTerm", "checkQuorum"],
        heldOff: ["heartbeats", "checkQuorum"],
        noQuorum: ["majority"],
        recovered: ["persist"],
        stopped: [],
        clients: [],
        notStarted: ["persist"],
        uncommitted: ["commit"],
        lost: ["conflict", "upToDate"],
        destroyed: ["persist", "upToDate"],
        discard: ["conflict"],
        membership: ["membership", "majority"],
        committed: ["commit", "persist"],
        read: ["read"],
        transferred: ["transfer"],
      } as const)[outcome.kind];
  }
}
