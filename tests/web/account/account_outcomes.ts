// One example of each kind of outcome in "What happened", among the members A, B and C.

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { verbatim } from "#core/base/reason.ts";
import { counts, type Outcome, type Part, type Progress, type Tally } from "#core/cluster/account/lines.ts";

const [A, B, C] = ["A", "B", "C"] as [MemberId, MemberId, MemberId];

/** The parts of A, B and C. */
function tally(...given: (Part | Part["kind"])[]): Tally {
  const parts = given.map((part, at) => ({
    ...typeof part === "string" ? { kind: part } as Part : part,
    member: [A, B, C][at]!,
  }));
  return { parts, count: parts.filter(counts).length, needed: 2 };
}

const entry = { index: 9, term: 2 }, later = { index: 10, term: 3 };
const ALONE = tally("itself", "cut", "down"), QUORUM = tally("itself", "reachable", "paused");
const COMMIT = {
  leader: A,
  entry,
  laterTerm: null,
  decider: null,
  tally: tally("stored", "stored", "writing"),
};
const LOSS = { entry, leader: B, decider: later, member: A, how: "discarded" } as const;
const ELECTION = {
  member: A,
  term: 3,
  firstTerm: 3,
  count: 1,
  isPreVote: false,
  last: entry,
  preVoters: [],
  cause: { kind: "timer", waitedMs: 210 },
  tally: tally("ownVote", "unanswered", "replyLost"),
} as const;
const WON = { ...ELECTION, tally: tally("ownVote", { kind: "granted", last: entry }, "cut") };
const MINORITY = { members: [A], member: A, tally: ALONE, count: 3, firstTerm: 3, isLeaderless: false };
const STORM = { count: 12, firstTerm: 3, lastTerm: 8, covers: { sinceMs: 120, lineIds: [] } };
const FAILED = {
  ...STORM,
  isPreVote: false,
  latest: { kind: "election", ...ELECTION, result: { kind: "lost" } },
} as const;
const CATCH_UP = { member: C, leader: A, last: 12, leaderFirst: null };
const READ = { member: A, key: "x", found: { count: 1, value: "1" }, applied: 8 };

const PROGRESS: readonly Progress[] = [
  { kind: "noLeader", member: A, tally: ALONE },
  { kind: "forwarded", member: A, leader: B, obstacle: "cut" },
  { kind: "unconfirmed", leader: A, tally: ALONE },
  { kind: "undecided", leader: A, tally: ALONE },
  { kind: "replicating", ...COMMIT, tally: tally("stored", "notReceived", "lossy") },
  { kind: "unapplied", ...COMMIT },
  { kind: "discarded", ...LOSS },
  { kind: "unreceived", member: A },
  { kind: "passedOn", member: A },
  { kind: "unknown" },
  { kind: "handover", leader: A, target: B, holdUp: { kind: "unreachable", obstacle: "cut" } },
  { kind: "handover", leader: A, target: B, holdUp: { kind: "behind", match: 8, last: 9 } },
  { kind: "handover", leader: A, target: B, holdUp: { kind: "untold" } },
  { kind: "handover", leader: A, target: B, holdUp: { kind: "told" } },
];

export const OUTCOMES: { readonly [One in Outcome as One["kind"]]: readonly Omit<One, "kind">[] } = {
  election: [
    { ...ELECTION, result: { kind: "running" } },
    {
      ...WON,
      preVoters: [B],
      result: {
        kind: "won",
        former: { member: C, term: 2 },
        leaderless: { kind: "noQuorum", member: C, ms: 1_262 },
      },
    },
    { ...WON, cause: { kind: "transfer", from: B }, result: { kind: "won", former: null, leaderless: null } },
    ...([{ kind: "headStart", voter: B, ms: 4 }, { kind: "preVote", voter: B }] as const).map((tieBreak) => ({
      ...WON,
      result: { kind: "won", former: null, leaderless: null, tieBreak } as const,
    })),
    ...(["down", "paused", "stepDown"] as const).map((kind) => ({
      ...WON,
      cause: { kind: "timer", waitedMs: 210, isEstimate: true } as const,
      result: { kind: "won", former: null, leaderless: { kind, member: C, ms: 412 } } as const,
    })),
    {
      ...ELECTION,
      tally: tally("ownVote", { kind: "votedFor", other: B }, "down"),
      result: { kind: "split", rivals: [B] },
    },
    {
      ...ELECTION,
      isPreVote: true,
      tally: tally(
        "ownVote",
        { kind: "newerLog", last: { index: 10, term: 2 } },
        { kind: "hasLeader", other: B },
      ),
      result: { kind: "lost" },
    },
    { ...ELECTION, cause: { kind: "operator" }, result: { kind: "interrupted" } },
    ...[true, false].map((isLeader) => ({
      ...ELECTION,
      result: { kind: "yielded", to: B, term: 4, isLeader } as const,
    })),
  ],
  minority: [{ ...MINORITY, isPreVote: true, lastTerm: 3 }, { ...MINORITY, isPreVote: false, lastTerm: 5 }],
  noCampaign: (["leads", "ownVoteUnsaved", "noVoter", "snapshot", "changeNotApplied"] as const)
    .map((why) => ({ member: A, why })),
  failedElections: [
    { ...FAILED, cause: { kind: "late", roundTripMs: 824, timeoutMs: 330 }, failures: { late: 12 } },
    { ...FAILED, cause: { kind: "lost", lostCount: 15, askedCount: 24 }, failures: { together: 1, lost: 9 } },
    { ...FAILED, cause: { kind: "together", apartMs: 4, delayMs: 12 }, failures: { together: 11 } },
    {
      ...FAILED,
      isPreVote: true,
      lastTerm: 3,
      cause: { kind: "behind", candidate: entry, voter: later },
      failures: { behind: 12 },
    },
    { ...FAILED, cause: null, failures: { late: 5, together: 4 } },
    { ...FAILED, cause: null, failures: {}, latest: null },
  ],
  replacedLeaders: [
    { ...STORM, cause: { kind: "late", isReply: false, waitedMs: 216, tookMs: 230 } },
    { ...STORM, cause: { kind: "late", isReply: true, waitedMs: 180, tookMs: null } },
    { ...STORM, cause: { kind: "lost", isReply: false, waitedMs: 301, tookMs: null } },
    { ...STORM, cause: { kind: "late", isReply: false, waitedMs: 216, tookMs: 600, isMixed: true } },
    { ...STORM, cause: null },
  ],
  leads: [
    { member: A, term: 3, parts: [], leaderless: null },
    { member: A, term: 3, parts: [], leaderless: { kind: "observed", ms: 1_262 } },
  ],
  stepDown: [
    { member: A, term: 2, why: { kind: "higherTerm", term: 3, from: B } },
    { member: A, term: 2, why: { kind: "noQuorum", withinMs: 180, tally: ALONE } },
    { member: A, term: 2, why: { kind: "removed" } },
    { member: A, term: 2, why: { kind: "unknown" } },
  ],
  stillLeads: [{ member: A, tally: QUORUM }],
  heldOff: [{ member: A, tally: ALONE }],
  noQuorum: [{ member: A, tally: ALONE }],
  recovered: [{ member: A, term: 2, lastIndex: 9 }, { member: A, term: 2, lastIndex: 9, tornBytes: 40 }],
  stopped: [
    { member: A, why: { kind: "removed" } },
    { member: A, why: { kind: "diskFailed", error: "ENOSPC" } },
  ],
  notStarted: [{ member: A, why: verbatim("REASON") }],
  discard: [true, false].map((isSafe) => ({
    member: A,
    first: 9,
    last: 10,
    writes: ["x=2"],
    isSafe,
    conflict: { leader: B, oldTerm: 2, newTerm: 3 },
  })),
  catchUp: [
    { ...CATCH_UP, first: 9, absence: "down" },
    { ...CATCH_UP, first: null, absence: "new", leaderFirst: 11 },
  ],
  membership: [false, true].map((isJoint) => ({ before: [A], after: [A, B], isJoint })),
  waiting: PROGRESS.map((progress) => ({ progress })),
  committed: [
    { commit: COMMIT, isLate: false },
    { commit: { ...COMMIT, laterTerm: 3, decider: later }, isLate: true },
    { commit: null, isLate: false },
  ],
  read: [
    { ...READ, basis: { kind: "confirmed", leader: A, tally: tally("itself", "replied", "down") } },
    { ...READ, basis: { kind: "local", newer: { index: 9, value: "2" } } },
    { ...READ, found: { count: 0, value: null }, basis: { kind: "local", newer: null } },
  ],
  failed: [
    { how: "timeout", isUncertain: true, progress: PROGRESS[0]! },
    { how: "timeout", isUncertain: false, progress: PROGRESS[2]! },
    ...(["timeout", "disconnected", "cancelled"] as const).map((how) => ({
      how,
      isUncertain: true,
      progress: PROGRESS[4]!,
    })),
    { how: "unreachable", isUncertain: false, progress: { kind: "unreceived", member: A } },
  ],
  lost: (["discarded", "crashed", "wiped"] as const).map((how) => ({ ...LOSS, how })),
  uncommitted: [{ ...COMMIT, laterTerm: 4 }],
  refused:
    (["noSpace", "unhealthy", "memberNotEnoughStarted", "noLeader", "notLeader", "learnerNotReady"] as const)
      .map((name) => ({ member: A, error: ETCD_ERRORS[name].message, tally: ALONE })),
  transferred: [{ member: B, wasLeader: false }, { member: A, wasLeader: true }],
};
