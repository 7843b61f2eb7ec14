// A copy of a node's whole Raft state at one moment, for views, descriptions and membership decisions.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { ProgressState } from "./progress.ts";
import type { RaftCore } from "./raft_core.ts";
import type { ConfState, Role } from "./types.ts";

export interface ProgressStatus {
  readonly match: LogIndex;
  readonly next: LogIndex;
  readonly state: ProgressState;
  readonly paused: boolean;
  /** 0 unless the state is "snapshot". */
  readonly pendingSnapshot: LogIndex;
  readonly recentActive: boolean;
  readonly inflightCount: number;
  readonly inflightFull: boolean;
  readonly learner: boolean;
}

export interface RaftStatus {
  readonly id: MemberId;
  readonly term: Term;
  readonly vote: MemberId | null;
  readonly role: Role;
  readonly leader: MemberId | null;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  /** Highest index on this member's disk. */
  readonly durable: LogIndex;
  readonly firstIndex: LogIndex;
  readonly lastIndex: LogIndex;
  /**
   * The configuration in force in Raft. While a snapshot is being installed, it is ahead of the applied one.
   */
  readonly config: ConfState;
  /** In id order; empty unless this member leads. */
  readonly progress: ReadonlyMap<MemberId, ProgressStatus>;
  /** The votes of the present campaign. */
  readonly votes: ReadonlyMap<MemberId, boolean>;
  /** On a leader: the members that acknowledged its latest confirmed read. */
  readonly readConfirmers?: readonly MemberId[];
  readonly transferee: MemberId | null;
  readonly electionElapsed: number;
  readonly heartbeatElapsed: number;
  /** Ticks without a leader's message after which this member campaigns. */
  readonly randomizedElectionTimeout: number;
}

export function statusOf(core: RaftCore): RaftStatus {
  const progress = new Map<MemberId, ProgressStatus>();
  if (core.role === "leader") {
    for (const [id, peer] of core.tracker.progress) {
      progress.set(id, {
        match: peer.match,
        next: peer.next,
        state: peer.state,
        paused: peer.isPaused(),
        pendingSnapshot: peer.pendingSnapshot,
        recentActive: peer.recentActive,
        inflightCount: peer.inflights.count,
        inflightFull: peer.inflights.isFull(),
        learner: core.tracker.isLearner(id),
      });
    }
  }
  return {
    id: core.id,
    term: core.term,
    vote: core.vote,
    role: core.role,
    leader: core.leader,
    commit: core.log.commit,
    applied: core.log.applied,
    durable: core.log.durable,
    firstIndex: core.log.firstIndex,
    lastIndex: core.log.lastIndex,
    config: core.config,
    progress,
    votes: new Map(core.tracker.votes),
    readConfirmers: core.reads.confirmers(),
    transferee: core.transferee,
    electionElapsed: core.electionElapsed,
    heartbeatElapsed: core.heartbeatElapsed,
    randomizedElectionTimeout: core.electionDeadline,
  };
}
