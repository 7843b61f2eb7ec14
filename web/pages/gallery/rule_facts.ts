// Facts about each rule besides its texts: the right guess, the line of the core that enforces it, and the
// line that replaces it when the rule is off. A test compares these lines with core/member/raft/rules.ts and
// core/cluster/broken_rules.ts.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";

export interface RuleFacts {
  /** The index of the correct option. */
  readonly right: 0 | 1 | 2;
  /** The function that enforces the rule, its body, and what replaces the body. */
  readonly name: string;
  readonly kept: string;
  readonly out: string;
}

export const GUESSES = ["A", "B", "C"] as const;

export const RULE_FACTS: Readonly<Record<BrokenRuleKey, RuleFacts>> = {
  oneVotePerTerm: {
    right: 1,
    name: "canVoteFor",
    kept: "return votedFor === candidateId || (votedFor === null && leaderId === null);",
    out: "return true;",
  },
  voteOnDiskFirst: {
    right: 0,
    name: "mustPersistBefore",
    kept: 'return kind === "appendReply" || kind === "vote" || kind === "voteReply" ||\n' +
      '  kind === "preVote" || kind === "preVoteReply";',
    out: 'return kind === "appendReply";',
  },
  candidateNotBehind: {
    right: 2,
    name: "isUpToDate",
    kept: "if (candidateLast.term !== ownLast.term) return candidateLast.term > ownLast.term;\n" +
      "return candidateLast.index >= ownLast.index;",
    out: "return true;",
  },
  lastTermBeforeLength: {
    right: 0,
    name: "isUpToDate",
    kept: "if (candidateLast.term !== ownLast.term) return candidateLast.term > ownLast.term;\n" +
      "return candidateLast.index >= ownLast.index;",
    out: "return candidateLast.index >= ownLast.index;",
  },
  oneVotePerMember: {
    right: 1,
    name: "recordVote",
    kept: "if (!votes.has(voterId)) votes.set(voterId, voteGranted);",
    out: "const credited = votes.has(voterId) ? voters.find((id) => !votes.has(id)) : voterId;\n" +
      "recordVote(votes, credited ?? voterId, voteGranted);",
  },
  moreThanHalf: {
    right: 0,
    name: "majorityOf",
    kept: "return Math.floor(voterCount / 2) + 1;",
    out: "return Math.ceil(voterCount / 2);",
  },
  higherTermEndsLeadership: {
    right: 1,
    name: "stepDownOnHigherTerm",
    kept: "if (term > server.term) server.becomeFollower(term, leaderId);",
    out: 'server.role === "leader" ? keepRole(server, term) : stepDownOnHigherTerm(server, term, leaderId)',
  },
  stepDownKeepsVote: {
    right: 2,
    name: "clearsVotedFor",
    kept: "return newTerm > currentTerm;",
    out: "return true;",
  },
  appendNamesPrevious: {
    right: 1,
    name: "prevLogMatches",
    kept: "return log.termAt(prevLogIndex) === prevLogTerm;",
    out: "return log.termAt(prevLogIndex) !== null;",
  },
  cutOnlyWhereTermsDiffer: {
    right: 0,
    name: "entriesToAppend",
    kept: "const first = entries.findIndex((entry) => log.termAt(entry.index) !== entry.term);\n" +
      "return first === -1 ? [] : entries.slice(first);",
    out: "return entries;",
  },
  countOnlyOwnTerm: {
    right: 2,
    name: "canCommitByCounting",
    kept: "return entryTerm === currentTerm;",
    out: "return true;",
  },
  commitWhatWasCompared: {
    right: 1,
    name: "followerCommitIndex",
    kept: "return Math.min(leaderCommit, lastNewIndex);",
    out: "return Math.min(leaderCommit, lastLogIndex);",
  },
  onDiskBeforeAcknowledged: {
    right: 2,
    name: "mustPersistBefore",
    kept: 'return kind === "appendReply" || kind === "vote" || kind === "voteReply" ||\n' +
      '  kind === "preVote" || kind === "preVoteReply";',
    out: 'return kind !== "appendReply" && mustPersistBefore(kind);',
  },
  snapshotBeforeCut: {
    right: 0,
    name: "canDiscardLog",
    kept: 'return snapshot === "durable";',
    out: "return true;",
  },
  readAsksQuorum: {
    right: 1,
    name: "mustConfirmLeadership",
    kept: 'return readOnly === "safe";',
    out: "return false;",
  },
  oneChangeAtATime: {
    right: 2,
    name: "canChangeMembership",
    kept: "return lastChangeIndex <= lastApplied;",
    out: "return true;",
  },
  randomTimeouts: {
    right: 1,
    name: "randomizedElectionTimeout",
    kept: "return electionTicks + randomTicks;",
    out: "return electionTicks;",
  },
  askBeforeTerm: {
    right: 0,
    name: "firstCampaignPhase",
    kept: 'return preVote ? "preElection" : "election";',
    out: 'return "election";',
  },
  onlyPresentLeaderHoldsOff: {
    right: 1,
    name: "resetsElectionTimer",
    kept: "return leaderTerm >= currentTerm;",
    out: "return true;",
  },
};
