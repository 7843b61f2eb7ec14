// The types of what-if questions about a cluster, and of their answers.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";

export type Question =
  /** Can this entry still be lost? */
  | {
    readonly kind: "lost";
    readonly index: LogIndex;
    readonly term: Term;
    /** Another log has an entry of another term at this index, so the question names the term. */
    readonly hasRival?: boolean;
  }
  /**
   * Can this member win the next election, with the log that it has, while members that are down stay down?
   */
  | { readonly kind: "lead"; readonly member: MemberId }
  /** May this member be stopped now? */
  | { readonly kind: "stop"; readonly member: MemberId }
  /** Can this member answer a read with an old value? */
  | { readonly kind: "read"; readonly member: MemberId; readonly serializable: boolean };

/** One thing that happens in a future. */
export type Step =
  | { readonly kind: "stops" | "starts" | "resumes"; readonly member: MemberId }
  | { readonly kind: "linksHeal" }
  | { readonly kind: "cutOff"; readonly member: MemberId }
  /** Appends on their way are lost. */
  | { readonly kind: "appendsLost"; readonly to: readonly MemberId[] }
  /** Other members time out first, and the messages of their campaigns are lost. */
  | { readonly kind: "campaignsInVain"; readonly members: readonly MemberId[] }
  | { readonly kind: "campaigns"; readonly member: MemberId; readonly term: Term }
  | { readonly kind: "votes"; readonly candidate: MemberId; readonly voters: readonly MemberId[] }
  | { readonly kind: "leads"; readonly member: MemberId; readonly term: Term }
  /** A new leader overwrites the entry in question. */
  | { readonly kind: "replaces"; readonly member: MemberId; readonly index: LogIndex }
  /** Members that were down with the entry run again, and the leader replaces their copies too. */
  | { readonly kind: "giveUp"; readonly members: readonly MemberId[]; readonly index: LogIndex }
  | { readonly kind: "writes"; readonly member: MemberId; readonly index: LogIndex }
  | { readonly kind: "waits"; readonly leader: MemberId | null }
  | { readonly kind: "readsOld"; readonly member: MemberId };

/** A simulated continuation of the run that demonstrates an answer. */
export interface Future {
  /** The run, rewound to the time of the question. */
  readonly run: SimRun;
  /** When each step is done, in virtual milliseconds. */
  readonly steps: readonly { readonly step: Step; readonly atMs: number }[];
}

/** A group of voters that could elect a leader, and those of them that would refuse. */
export interface Majority {
  readonly members: readonly MemberId[];
  readonly holders: readonly MemberId[];
}

/** One voter in an election of a candidate. */
export interface Ballot {
  readonly member: MemberId;
  readonly lastTerm: Term;
  readonly lastIndex: LogIndex;
  /** Based only on the log comparison. */
  readonly vote: "own" | "yes" | "no";
  /** Stopped or paused. */
  readonly isDown: boolean;
}

/** An election as the logs are now. */
export interface Election {
  readonly candidate: MemberId;
  /** One ballot per voter. */
  readonly ballots: readonly Ballot[];
  readonly needed: number;
}

/** The voters that cannot contribute to a quorum, by cause. */
export interface Missing {
  readonly down: readonly MemberId[];
  readonly cutOff: readonly MemberId[];
  readonly fullDisks: readonly MemberId[];
}

export type Because =
  // ── lost ──
  /** Another entry has its place already, or no member has it. */
  | { readonly kind: "gone"; readonly replacedBy: { readonly member: MemberId; readonly term: Term } | null }
  /** This member can win an election without the entry. */
  | {
    readonly kind: "otherCanLead";
    readonly election: Election;
    readonly holders: readonly MemberId[];
    /**
     * The leader's term, if the entry is from an earlier one and so cannot be committed by counting replicas.
     */
    readonly leaderTerm: Term | null;
  }
  /** Every majority has a member that has the entry, and refuses a candidate without it. */
  | {
    readonly kind: "everyMajorityHasIt";
    readonly committed: boolean;
    /** The entry that the holders have: the one that was asked for, or a later one that protects it. */
    readonly anchor: { readonly index: LogIndex; readonly term: Term };
    readonly holders: readonly MemberId[];
    /** The highest last term of the other logs; null without other logs, or where the logs prove nothing. */
    readonly othersLastTerm: Term | null;
    /** Those with the fewest holders first. */
    readonly majorities: readonly Majority[];
  }
  // ── lead ──
  | { readonly kind: "leadsAlready" }
  | { readonly kind: "noVote" }
  /** Enough members that run would vote for it. */
  | {
    readonly kind: "hasVotes";
    readonly election: Election;
    /** The candidate is currently partitioned from too many of them. */
    readonly needsLinks: boolean;
    /** The term in which it still leads, without a majority. */
    readonly leadsAloneIn: Term | null;
    /** Another member could win too, so the timeouts decide. */
    readonly hasRivals: boolean;
  }
  /** No quorum is near enough to respond within the longest election timeout. This also answers "stop". */
  | { readonly kind: "votesTooLate"; readonly timeoutMs: number }
  /** Its log is good enough, but it is down itself, or needs votes of members that are. */
  | { readonly kind: "staysDown"; readonly election: Election }
  /** Too many logs are newer, even if all members run. */
  | {
    readonly kind: "refused";
    readonly election: Election;
    /** A leader, or entries on their way, can still bring its log up to date. */
    readonly mayCatchUp: boolean;
  }
  // ── stop ──
  | { readonly kind: "runsNot" }
  | { readonly kind: "noVoteToMiss" }
  | {
    readonly kind: "majorityStays";
    /** The voters that remain connected. */
    readonly left: readonly MemberId[];
    readonly needed: number;
    readonly voterCount: number;
    readonly needsElection: boolean;
  }
  | {
    readonly kind: "majorityEnds";
    /** The largest connected group of remaining voters. */
    readonly left: readonly MemberId[];
    readonly missing: Missing;
    readonly needed: number;
    readonly voterCount: number;
    readonly wasThere: boolean;
  }
  /** Enough voters reach each other, but none of them comes to lead. */
  | { readonly kind: "noneElected"; readonly left: readonly MemberId[] }
  // ── read ──
  | { readonly kind: "asksMajority" }
  | { readonly kind: "answersAlone" }
  | { readonly kind: "alone" }
  // ── undecided ──
  /** No member without the entry can win the next election, but a later one was not ruled out. */
  | { readonly kind: "laterElections" }
  /** The committed entry at this index is only in snapshots, which do not have its term. */
  | { readonly kind: "inSnapshot" }
  | { readonly kind: "membersChange" }
  /** The members lack a rule, or follow other code, so nothing can be proven about them. */
  | { readonly kind: "otherRules" }
  /** It has the votes, but did not win with the timeouts that were tried. */
  | { readonly kind: "notElected" }
  /** A quorum remains, but writes resumed only in some trials, or in none. */
  | {
    readonly kind: "trials";
    readonly left: readonly MemberId[];
    readonly resumedCount: number;
    readonly trialCount: number;
    readonly withinMs: number;
  }
  | { readonly kind: "notPlayed" };

export type WhatIfAnswer =
  | { readonly answer: "yes"; readonly because: Because; readonly future: Future | null }
  | { readonly answer: "no"; readonly because: Because; readonly future: Future | null }
  | { readonly answer: "undecided"; readonly because: Because; readonly future: null };
