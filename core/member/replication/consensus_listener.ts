// What consensus reports to the half of the member that serves clients.

import type { EtcdError } from "../../base/etcd_error.ts";
import type { LogIndex, Revision, Term } from "../../base/ids.ts";
import type { Changes } from "../kv/changes.ts";
import type { ReadState } from "../raft/ready.ts";
import type { LogRequest } from "../wire/request_codec.ts";
import type { ClientResult } from "../io.ts";

/** A request in an applied entry. It changed the state, or the state machine refused it. */
export interface AppliedCommand {
  readonly index: LogIndex;
  /** Identifies the proposal: 16 hex digits. */
  readonly entryId: string;
  readonly request: LogRequest;
  readonly answer: ClientResult | EtcdError;
  /** The changes of keys, all at the store's present revision; null when there are none. */
  readonly changes: Changes | null;
}

/** Called in the order of the log. */
export interface ConsensusListener {
  /** The next entry may remove the history up to `revision`: read or keep what is still needed. */
  beforeCompaction(revision: Revision): void;
  /** Whether reading it takes more steps, for which the compaction waits. Only in old runs. */
  readonly needsHistory: boolean;
  onApplied(applied: AppliedCommand): void;
  onMembershipApplied(entryId: string, answer: ClientResult | EtcdError): void;
  /**
   * The first entry of the leader of `term`, which is empty, was applied, and so were all entries of earlier
   * terms.
   */
  onTermBegun(term: Term): void;
  onReadConfirmed(read: ReadState): void;
  /** The state machine was replaced by a snapshot from the leader. */
  onStateReplaced(): void;
  /** A snapshot of this member's own state did not fit on the disk. */
  onSnapshotFailed(): void;
}

/** For entries that are applied without clients. */
export const SILENT_LISTENER: ConsensusListener = {
  beforeCompaction: () => {},
  needsHistory: false,
  onApplied: () => {},
  onMembershipApplied: () => {},
  onTermBegun: () => {},
  onReadConfirmed: () => {},
  onStateReplaced: () => {},
  onSnapshotFailed: () => {},
};
