// The sentences that describe events: one key for each kind of sentence, with its values. The event list,
// the time bar and scenario output all take their sentences from here; each language is one table of
// these keys.

import type { RaftRefusal, VoteReason } from "../../member/raft/reasons.ts";
import type { StopCause } from "../../member/trace.ts";
import type { ActionVerb } from "../actions/action_rows.ts";

/** The reason for a member's campaign. */
export type CampaignCause = "timer" | "operator" | "transfer";

interface MemberValues {
  readonly member: string;
}

interface Tally extends MemberValues {
  readonly have: number;
  readonly needed: number;
  /** The answers are to PreVote requests, not votes. */
  readonly pre: boolean;
}

interface Probe extends MemberValues {
  readonly peer: string;
  readonly index: number;
  readonly term: number | null;
}

/** Members are given by name, in reasons too. */
export interface SentenceValues {
  "role.leads": MemberValues & {
    readonly term: number;
    /** It has no no-op entry to append: that is committed, or the rules are those of the paper's figures. */
    readonly waitsForClients?: boolean;
  };
  "role.asksFirst": MemberValues & { readonly term: number; readonly cause: CampaignCause };
  "role.asks": MemberValues & {
    readonly term: number;
    readonly cause: CampaignCause | "preVote";
    readonly again: boolean;
  };
  "role.starts": MemberValues & { readonly term: number };
  "role.stepsDown": MemberValues & { readonly term: number };
  "role.seesTerm": MemberValues & { readonly term: number; readonly led: boolean };
  "role.gaveUp": MemberValues & { readonly term: number };
  "role.follows": MemberValues & { readonly term: number; readonly leader: string; readonly led: boolean };
  "role.leaderless": MemberValues & { readonly term: number };
  "quorum.lost": MemberValues;
  /** A vote request that is ignored because the member has received a message from a leader recently. */
  "vote.ignored": MemberValues & { readonly leader: string; readonly ticks: number };
  "timer.set": MemberValues & { readonly ticks: number };
  "vote.yes": MemberValues & { readonly candidate: string; readonly term: number };
  "vote.no": MemberValues & {
    readonly candidate: string;
    readonly term: number;
    readonly reason: VoteReason;
  };
  "preVote.yes": MemberValues & { readonly candidate: string; readonly term: number };
  "preVote.no": MemberValues & {
    readonly candidate: string;
    readonly term: number;
    readonly reason: VoteReason;
  };
  "tally.own": Tally;
  "tally.yes": Tally & { readonly voter: string };
  "tally.no": Tally & { readonly voter: string };
  "log.appended": MemberValues & { readonly first: number; readonly last: number; readonly term: number };
  "log.overwritten": MemberValues & { readonly first: number; readonly last: number };
  /** The same where a rule of Raft is missing: the entries may have been committed. */
  "log.replaced": MemberValues & { readonly first: number; readonly last: number };
  /** An overwrite together with its append. `first` and `last` are the new entries. */
  "log.repaired": MemberValues & {
    readonly writes: readonly string[];
    readonly first: number;
    readonly last: number;
  };
  "probe.offer": Probe;
  "probe.rejection": Probe;
  "probe.backUp": Probe;
  "log.committed": MemberValues & { readonly index: number };
  /** The leader's commit of a client's write, where the disks that hold it are known. */
  "write.committed": {
    readonly index: number;
    readonly label: string;
    readonly disks: number;
    readonly size: number;
  };
  "log.applied": MemberValues & { readonly index: number; readonly revision: number };
  "peer.probed": MemberValues & { readonly peer: string; readonly match: number; readonly next: number };
  "peer.replicated": MemberValues & { readonly peer: string; readonly match: number; readonly next: number };
  "peer.snapshot": MemberValues & { readonly peer: string; readonly match: number; readonly next: number };
  "config": MemberValues & { readonly voters: readonly string[]; readonly learners: readonly string[] };
  "config.joint": MemberValues & { readonly voters: readonly string[]; readonly outgoing: readonly string[] };
  "config.empty": MemberValues;
  "refused": MemberValues & { readonly what: string; readonly why: RaftRefusal };
  "disk.empty": MemberValues;
  "disk.recovered": MemberValues & {
    readonly term: number;
    readonly entryCount: number;
    readonly snapshotIndex: number;
    readonly tornBytes: number;
  };
  "disk.writing": MemberValues & { readonly bytes: number };
  "disk.durable": MemberValues & { readonly index: number };
  "promise.vote": MemberValues & { readonly candidate: string; readonly term: number };
  "promise.entries": MemberValues & { readonly index: number };
  "promise.term": MemberValues & { readonly term: number };
  "snapshot.taken": MemberValues & { readonly index: number };
  "snapshot.sent": MemberValues & { readonly index: number; readonly peer: string };
  "snapshot.installed": MemberValues & { readonly index: number };
  "read.confirmed": MemberValues & { readonly reader: string };
  "client.asked": MemberValues & { readonly what: string };
  "client.answered": MemberValues & { readonly outcome: string };
  "stopped": MemberValues & { readonly why: StopCause };
  "action": { readonly verb: ActionVerb; readonly names: readonly string[] };
}

export type SentenceKey = keyof SentenceValues;

/** A sentence as values, before a language phrases it. */
export type Description = {
  readonly [K in SentenceKey]: { readonly key: K; readonly values: SentenceValues[K] };
}[SentenceKey];

/**
 * A sentence, or what happened and what follows from it. The time bar has room only for the first part.
 * The second part begins with its own space.
 */
export type Wording = string | readonly [headline: string, rest: string];

/** One language. */
export type Sentences = { readonly [K in SentenceKey]: (values: SentenceValues[K]) => Wording };

/** A place where a Chinese display line may break. Plain text has none. */
export const PHRASE_BREAK = "\u200b";

/** Phrases a description in a language. */
export function wordingOf(description: Description, language: Sentences): readonly [string, string] {
  // The key selects the function that takes exactly these values; the compiler cannot follow this through the
  // union.
  const wording = (language[description.key] as (values: Description["values"]) => Wording)(
    description.values,
  );
  return typeof wording === "string" ? [wording, ""] : wording;
}

export function sentenceOf(description: Description, language: Sentences): string {
  return wordingOf(description, language).join("").replaceAll(PHRASE_BREAK, "");
}
