// What the replicated half of a member starts from: a recovered disk, or a captured state. Saved runs hold the
// captured one, so its field names are part of their format.

import { describeState, mapOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { PrngState } from "../../base/prng.ts";
import type { MemberRemovalState } from "../membership/member_removal.ts";
import type { RaftNodeCapture } from "../raft/raft_node.ts";
import type { Entry, HardState, Snapshot, SnapshotMeta } from "../raft/types.ts";
import type { WalWriter, WalWriterState } from "../wal/wal_writer.ts";
import type { ApplyQueueState } from "./apply_queue.ts";
import type { BufferedProposalsState } from "./buffered_proposals.ts";
import type { DiskWritesState } from "./disk_writes.ts";
import type { IncomingSnapshotState } from "./incoming_snapshot.ts";
import type { ProposalsState } from "./proposals.ts";
import type { SnapshotsState } from "./snapshots.ts";
import type { StateMachine, StateMachineState } from "./state_machine.ts";

/** The log as it was read from disk, or the first entries for an empty disk. */
export interface RecoveredLog {
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
  readonly snapshot: Snapshot | null;
}

export interface RecoveredDisk {
  readonly wal: WalWriter;
  readonly log: RecoveredLog;
  /** The state in the log's snapshot; null without a snapshot. */
  readonly machine: StateMachine | null;
  /**
   * Set where `machine` has entries after the snapshot applied: the last of them. The log's entries begin
   * after it.
   */
  readonly base?: SnapshotMeta;
}

export const STATE = describeState({
  /** The tick at which the last message of each member arrived. */
  receivedAtTick: savedAs("heardAtTick", mapOf<MemberId, number>()),
  tick: plain(0),
  /** The term for which this leader has recorded the proposals that its log holds and has not applied. */
  tailKnownInTerm: plain<Term>(0),
  /**
   * True until the first write after a recovery is durable. Raft sends nothing before that. Local responses
   * and confirmations to removed members may leave, because they do not depend on this disk.
   */
  recovering: plain(false),
  // The next three are a `HardStateOnDisk`.
  savedHardState: plain<HardState>({ term: 0, vote: null, commit: 0 }),
  hardStateToSave: plain<HardState | null>(null),
  changeCommitted: plain<LogIndex>(0),
  /** The last `peers` output as JSON. */
  lastPeers: savedAs("lastRoster", plain("")),
});

export interface ConsensusState extends SavedOf<typeof STATE>, DiskWritesState, SnapshotsState {
  readonly raft: RaftNodeCapture;
  readonly prng: PrngState;
  readonly wal: WalWriterState;
  readonly machine: StateMachineState;
  readonly proposals: ProposalsState;
  /** Left out while no entry waits to be applied. */
  readonly longApply?: ApplyQueueState;
  /** Left out while no forwarded proposal waits. */
  readonly buffered?: BufferedProposalsState;
  /** Left out unless a leader's snapshot is on its way to the disk. */
  readonly incoming?: IncomingSnapshotState;
  /** Followers for which entries are kept. Left out while there is none. */
  readonly catchingUp?: readonly MemberId[];
  /** The newest term in which each peer was heard. Left out while there is none. */
  readonly heardInTerm?: readonly (readonly [MemberId, Term])[];
  /** Left out unless the host reports the time. */
  readonly elapsedTicks?: number;
  /** Left out while it is false. */
  readonly isBlocked?: true;
  /** Null unless this member was removed. */
  readonly departure: MemberRemovalState | null;
}
