// One member at one moment, as plain data for the page, scenarios and checkers.

import type { ClusterId, LogIndex, MemberId, Revision, Term } from "../../base/ids.ts";
import type { ConfState, EntryKind, Role } from "../raft/types.ts";
import type { MemberInfo } from "../io.ts";
import type { EntryCaption } from "../facts/entry_labels.ts";

/** The role as it is shown: a learner is a follower without a vote. */
export type ShownRole = Role | "learner";

/** How safe an entry is, judged by this member's state alone. */
export type EntrySafety = "memory" | "disk" | "committed" | "applied";

export interface LogCell extends EntryCaption {
  readonly index: LogIndex;
  readonly term: Term;
  readonly kind: EntryKind;
  readonly safety: EntrySafety;
}

export interface PeerProgress {
  readonly peer: MemberId;
  readonly state: "probe" | "replicate" | "snapshot";
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly paused: boolean;
  readonly recentActive: boolean;
  /** Ticks since the last message of this peer; null when there was none. */
  readonly heardTicksAgo: number | null;
}

export interface MemberView {
  readonly id: MemberId;
  readonly name: string;
  readonly clusterId: ClusterId;
  readonly role: ShownRole;
  readonly term: Term;
  readonly votedFor: MemberId | null;
  readonly leader: MemberId | null;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /** Highest index on this member's disk. */
  readonly durableIndex: LogIndex;
  readonly snapshotIndex: LogIndex;
  /** The last entry that only sets up the cluster. Only a real member's trace has it. */
  readonly setupIndex?: LogIndex;
  readonly timer: {
    /** Ticks since the timer was last reset. */
    readonly elapsedTicks: number;
    /** The election timeout of this round: the member campaigns at this many ticks. */
    readonly deadlineTicks: number;
    readonly electionTicks: number;
    /** Set where a simulated cluster's timers were changed. */
    readonly electionTicksMax?: number;
    readonly heartbeatElapsedTicks: number;
    readonly heartbeatTicks: number;
  };
  /** Votes received in the running election, by voter. */
  readonly votes: readonly { readonly voter: MemberId; readonly granted: boolean }[];
  /** The leader's progress of each peer; empty on other members. */
  readonly progress: readonly PeerProgress[];
  readonly config: ConfState;
  readonly members: readonly MemberInfo[];
  /** Ids of removed members, sorted. */
  readonly removed: readonly MemberId[];
  /** The newest entries, oldest first, at most `LOG_CELLS_MAX`. */
  readonly log: readonly LogCell[];
  readonly revision: Revision;
  readonly compactRevision: Revision;
  readonly keyCount: number;
  /** The beginning of the applied value of `SHOWN_KEY`; null if there is no such key. */
  readonly shownValue?: string | null;
  /**
   * Hash of all keys at `revision`, 8 hex digits. Members with the same keys have the same hash. Empty when
   * it was not computed.
   */
  readonly kvHash: string;
  readonly recovered: {
    readonly entryCount: number;
    readonly snapshotIndex: LogIndex;
    readonly tornBytes: number;
  };
  readonly disk: {
    readonly writeCount: number;
    readonly writtenBytes: number;
    readonly writeInFlight: boolean;
  };
}

export const LOG_CELLS_MAX = 256;

/** The key that the page writes, and whose value it shows at each member. */
export const SHOWN_KEY = "x";
