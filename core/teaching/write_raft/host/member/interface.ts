// What the host and the learner's code exchange: events go in, and each call answers with what it asked for. The names are
// those of the Raft paper (figures 2 and 13). docs/write-raft.md describes the same for learners.

import type { LogIndex, Term } from "#core/base/ids.ts";

/** "infra1". The learner's code names members as the page does. */
export type MemberName = string;

export type WrittenRole = "follower" | "candidate" | "leader";
export type TimerName = "election" | "heartbeat";

/** Opaque to the code. "" is a command that changes nothing. */
export type CommandText = string;

export interface WrittenEntry {
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: CommandText;
}

/** `data` is the state machine at `lastIncludedIndex`, opaque to the code. Index 0 before the first snapshot. */
export interface WrittenSnapshot {
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  readonly data: string;
}

/** What a member finds on its disk when it starts: what it saved last. */
export interface Saved {
  readonly currentTerm: Term;
  readonly votedFor: MemberName | null;
  readonly log: readonly WrittenEntry[];
  readonly snapshot: WrittenSnapshot;
}

/** A message as the code sends it. Fields beyond those of its type reach the receiver too. */
export interface WrittenMessage {
  readonly type: MessageType;
  readonly term: Term;
  readonly [field: string]: unknown;
}

export const MESSAGE_TYPES = [
  "RequestVote",
  "RequestVoteReply",
  "AppendEntries",
  "AppendEntriesReply",
  "InstallSnapshot",
  "InstallSnapshotReply",
] as const;
export type MessageType = typeof MESSAGE_TYPES[number];

/** The functions that the code defines, with their arguments after the state. `start` returns the state. */
export type WrittenEvent =
  | {
    readonly name: "start";
    readonly id: MemberName;
    readonly peers: readonly MemberName[];
    readonly saved: Saved;
  }
  | { readonly name: "timeout"; readonly timer: TimerName }
  | { readonly name: "receive"; readonly from: MemberName; readonly message: WrittenMessage }
  | { readonly name: "command"; readonly command: CommandText }
  | { readonly name: "snapshot"; readonly snapshot: WrittenSnapshot };

/**
 * How a log changed: `kept` entries from position `dropped` on stay, and `added` follow them.
 */
export interface LogChange {
  readonly dropped: number;
  readonly kept: number;
  readonly added: readonly WrittenEntry[];
}

/** What the code asked for in a call, in order. `at` numbers the place in the source, if it was loaded with places. */
export type Request =
  & { readonly at?: number }
  & (
    | { readonly do: "send"; readonly to: MemberName; readonly message: WrittenMessage }
    /** `log` is the change since the last report of this member's log. */
    | {
      readonly do: "save";
      readonly currentTerm: Term;
      readonly votedFor: MemberName | null;
      readonly log: LogChange | null;
    }
    | { readonly do: "apply"; readonly entry: WrittenEntry }
    | { readonly do: "install"; readonly snapshot: WrittenSnapshot }
    | { readonly do: "setTimer"; readonly timer: TimerName }
  );

/** The part of a member's state that the host shows and checks. */
export interface WrittenState {
  readonly role: WrittenRole;
  readonly currentTerm: Term;
  readonly votedFor: MemberName | null;
  readonly commitIndex: LogIndex;
  /** By peer; only of a leader, and only if the code keeps them under these names. */
  readonly matchIndex: Readonly<Record<MemberName, LogIndex>>;
  readonly nextIndex: Readonly<Record<MemberName, LogIndex>>;
}

/** The state of a member that has just started from its disk. */
export function stateAtStart({ currentTerm, votedFor, snapshot }: Saved): WrittenState {
  const commitIndex = snapshot.lastIncludedIndex;
  return { role: "follower", currentTerm, votedFor, commitIndex, matchIndex: {}, nextIndex: {} };
}

export interface Answer {
  readonly requests: readonly Request[];
  readonly state: WrittenState;
  readonly log: LogChange | null;
  /** Numbers of places in the source: where each field of the state changed last, and the last statement of the call. */
  readonly places?: Readonly<Partial<Record<ChangedField | "last", number>>>;
}

export type ChangedField = "role" | "currentTerm" | "votedFor" | "commitIndex" | "log";
