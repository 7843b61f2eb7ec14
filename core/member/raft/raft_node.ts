// One member's Raft: messages, ticks and requests go in, a `Ready` comes out. It works like etcd-io/raft's
// RawNode (Step, Ready, Advance), but votes and acknowledgements, also the member's own, wait for the write
// that they depend on. Synchronous and deterministic: the same calls give the same Readies.

import { assert, violated } from "../../base/assert.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import { Prng } from "../../base/prng.ts";
import type { RaftRefusal } from "./reasons.ts";
import { stepMessage } from "./step.ts";
import { countVote } from "./candidate.ts";
import { type ConfChangeEntryKind, type Proposal, unplaced } from "./conf_change_codec.ts";
import { startCampaign } from "./election.ts";
import {
  handleAcknowledgement,
  maybeLeaveJoint,
  proposeAsLeader,
  readAsLeader,
  reconfigured,
  snapshotReported,
  tickLeader,
  transferLeadership,
  unreachableReported,
} from "./leader.ts";
import { changeConfig, EMPTY_CONFIG, normalizeConfig } from "./membership.ts";
import type { Message } from "./message.ts";
import type { RaftOptions } from "./options.ts";
import { type OwnVote, RaftCore, type RaftCoreCapture, type RaftHost } from "./raft_core.ts";
import { RaftLog } from "./raft_log.ts";
import type { Ready, WriteReceipt } from "./ready.ts";
import { type RaftStatus, statusOf } from "./status.ts";
import type {
  ConfChange,
  ConfState,
  Entry,
  HardState,
  Role,
  Snapshot,
  SnapshotMeta,
  SoftState,
} from "./types.ts";

/** The state that was read from this member's disk. */
export interface Recovered {
  readonly hardState: HardState;
  /** Index 0 when there is no snapshot; it may still have a configuration. */
  readonly snapshot: SnapshotMeta;
  /** The log after the snapshot. */
  readonly entries: readonly Entry[];
  /** Index up to which the state machine has applied the log; at least the snapshot's index. */
  readonly applied: LogIndex;
  /** The configuration at `applied`. Default: the snapshot's. */
  readonly confState?: ConfState;
}

export type RaftOutcome =
  /** Appended to this leader's log. It is committed only when it appears in a Ready's `committed`. */
  | { readonly kind: "accepted" }
  /** Sent to the leader. The message may be lost. */
  | { readonly kind: "forwarded"; readonly to: MemberId }
  | { readonly kind: "dropped"; readonly why: RaftRefusal };

/** Like RaftOutcome; `first` and `last` are the indexes of the proposals in this leader's log. */
export type ProposeOutcome =
  | { readonly kind: "accepted"; readonly first: LogIndex; readonly last: LogIndex }
  | Exclude<RaftOutcome, { kind: "accepted" }>;

export interface RaftNodeCapture {
  readonly core: RaftCoreCapture;
  readonly handedHardState: HardState;
  readonly handedSoftState: SoftState;
  readonly appliedConfig: ConfState;
  readonly writing: WriteInProgress | null;
}

/** A write in flight, and what counts when it is durable. */
interface WriteInProgress {
  readonly receipt: WriteReceipt;
  readonly ownVote: OwnVote | null;
  readonly snapshot: SnapshotMeta | null;
  /** Ticks since the write began. */
  readonly ticks: number;
}

const NO_LEADER = { kind: "dropped", why: { kind: "noLeader" } } as const;

/** A write is slow from this tick on. The first one may come at any moment after the write began. */
const SLOW_WRITE_TICKS = 2;

export class RaftNode {
  #core: RaftCore;
  /** As in the last Ready. */
  #handedHardState: HardState;
  #handedSoftState: SoftState;
  /**
   * The configuration at the applied index. From the arrival of a snapshot to its installation, Raft's own
   * configuration is ahead of it: the host may still apply earlier entries then, and they must not change the
   * snapshot's configuration.
   */
  #appliedConfig: ConfState;
  #writing: WriteInProgress | null = null;

  /** @throws InvariantViolation when the options or the recovered state contradict themselves. */
  constructor(options: RaftOptions, recovered: Recovered, host: RaftHost) {
    const { hardState, snapshot } = recovered;
    const log = new RaftLog(snapshot, recovered.entries, options.committedBytesMax);
    if (hardState.commit > log.lastIndex) {
      violated(`recovered commit ${hardState.commit} is beyond the log's end ${log.lastIndex}`);
    }
    if (recovered.applied < snapshot.index) {
      violated(`recovered applied ${recovered.applied} is before the snapshot at ${snapshot.index}`);
    }
    if (!(recovered.applied === snapshot.index || recovered.applied <= hardState.commit)) {
      violated(`recovered applied ${recovered.applied} is beyond commit ${hardState.commit}`);
    }
    const core = new RaftCore(options, host, log);
    const config = normalizeConfig(recovered.confState ?? snapshot.confState);
    core.tracker.switchTo(config, new Set(), log.lastIndex);
    core.emit({ kind: "config", config });
    core.term = hardState.term;
    log.commitTo(hardState.commit);
    log.appliedTo(recovered.applied);
    core.becomeFollower(hardState.term, null);
    core.vote = hardState.vote;
    core.onStep = options.onStep ?? null;
    core.traceStep("InitState");
    this.#core = core;
    this.#handedHardState = core.hardState();
    this.#handedSoftState = core.softState();
    this.#appliedConfig = config;
  }

  // ── ticks and messages ──

  /** One tick of the clock. A follower or candidate whose election timeout elapses campaigns. (§5.2) */
  tick(): void {
    const core = this.#core;
    if (core.role === "leader") {
      tickLeader(core);
      return;
    }
    core.electionElapsed += 1;
    if (this.#isHeldUpByDisk()) return;
    if (core.electionElapsed < core.electionDeadline || !core.isPromotable()) return;
    core.electionElapsed = 0;
    this.campaign();
  }

  /**
   * Stops the election timer during a slow write. Votes and requests for votes wait for the disk, so a disk
   * slower than the timer would let every campaign end before it is answered. (etcd's member takes no ticks
   * while it syncs.)
   */
  #isHeldUpByDisk(): boolean {
    const core = this.#core, writing = this.#writing;
    if (writing === null) return false;
    const ticks = writing.ticks + 1;
    this.#writing = { ...writing, ticks };
    if (ticks < SLOW_WRITE_TICKS) return false;
    core.electionElapsed = Math.max(0, core.electionElapsed - (ticks === SLOW_WRITE_TICKS ? ticks : 1));
    return true;
  }

  /** True while the present campaign waits until this member's vote for itself is durable. */
  get awaitsOwnVote(): boolean {
    return this.#isOfThisCampaign(this.#core.ownVote ?? this.#writing?.ownVote ?? null);
  }

  /**
   * Campaigns now, with a pre-vote first if that is on. No effect on a leader or on a member that may not
   * lead.
   */
  campaign(): void {
    const { rules, options } = this.#core;
    startCampaign(this.#core, rules.firstCampaignPhase(options.preVote));
  }

  /**
   * Handles a message from another member. Messages may arrive late, twice and out of order. Refusals are
   * reported as events.
   */
  step(message: Message): void {
    stepMessage(this.#core, message);
  }

  // ── requests ──

  /** Proposes entries in this order. Either all or none of them are accepted. */
  propose(payloads: readonly Uint8Array[]): ProposeOutcome {
    return this.#propose(payloads.map((data) => ({ kind: "normal", data })));
  }

  /**
   * Proposes a configuration change. A leader accepts one at a time. A change that is not allowed now goes
   * into the log as an empty entry, and an event gives the reason.
   * @param v1 encode it as raftpb.ConfChange, which holds one change and no transition.
   */
  proposeConfChange(change: ConfChange, v1: boolean): ProposeOutcome {
    assert(
      !v1 || (change.changes.length === 1 && change.transition === "auto"),
      "a version 1 change has one operation and no transition",
    );
    const kind: ConfChangeEntryKind = v1 ? "confChangeV1" : "confChangeV2";
    return this.#propose([{ kind, data: this.#core.host.codec.encode(change, kind) }]);
  }

  #propose(proposals: readonly Proposal[]): ProposeOutcome {
    const core = this.#core;
    if (core.role === "leader") {
      const first = core.log.lastIndex + 1;
      const why = proposeAsLeader(core, proposals);
      return why === null ? { kind: "accepted", first, last: core.log.lastIndex } : { kind: "dropped", why };
    }
    if (core.role !== "follower" || core.leader === null) return NO_LEADER;
    core.send({ kind: "propose", to: core.leader, entries: proposals.map(unplaced) });
    return { kind: "forwarded", to: core.leader };
  }

  /**
   * Requests the index from which on a read is linearizable. The answer is in a later Ready's `reads` with
   * the same context. It never comes when the leadership or a message is lost, so callers repeat the request
   * after a while.
   */
  requestRead(context: Uint8Array): RaftOutcome {
    const core = this.#core;
    if (core.role === "leader") {
      const why = readAsLeader(core, { from: core.id, context });
      return why === null ? { kind: "accepted" } : { kind: "dropped", why };
    }
    if (core.role !== "follower" || core.leader === null) return NO_LEADER;
    core.send({ kind: "readIndex", to: core.leader, entries: [unplaced({ kind: "normal", data: context })] });
    return { kind: "forwarded", to: core.leader };
  }

  /** Requests that `to` becomes the leader. A follower forwards the request. */
  transferLeadership(to: MemberId): void {
    const core = this.#core;
    if (core.role === "leader") transferLeadership(core, to);
    else if (core.role === "follower" && core.leader !== null) {
      core.send({ kind: "transferLeader", to: core.leader, from: to });
    } else core.emit({ kind: "refused", what: "transferLeader", why: { kind: "noLeader" } });
  }

  /**
   * Call this on a follower whose leader is certain to be gone: it may then vote for another member at once.
   * Not allowed with lease-based reads.
   */
  forgetLeader(): void {
    const core = this.#core;
    if (core.role !== "follower") return;
    if (core.options.readOnly === "leaseBased") {
      core.emit({ kind: "refused", what: "forgetLeader", why: { kind: "readsByLease" } });
    } else core.leader = null;
  }

  /** A message to `peer` could not be delivered. (etcd's ReportUnreachable) */
  reportUnreachable(peer: MemberId): void {
    unreachableReported(this.#core, peer);
  }

  /** How sending a snapshot to `peer` ended. (etcd's ReportSnapshot) */
  reportSnapshot(peer: MemberId, ok: boolean): void {
    snapshotReported(this.#core, peer, ok);
  }

  /** Sets the election timeout until the next change of role or term draws a new one. For scenarios. */
  pinElectionDeadline(ticks: number, restarts = false): void {
    assert(ticks >= 1, `an election deadline of ${ticks} ticks`);
    if (restarts) this.#core.electionElapsed = 0;
    this.#core.setElectionDeadline(ticks);
  }

  // ── Ready ──

  /** True when `takeReady(writable)` would return something to do. */
  hasReady(writable = true): boolean {
    const core = this.#core;
    return !core.messages.isEmpty || !core.readStates.isEmpty || core.log.hasCommitted(writable) ||
      !this.#softStateIsHanded() ||
      (writable && (!core.voteRequests.isEmpty || !core.replies.isEmpty || core.ownVote !== null ||
        core.log.hasUnwritten() || !this.#hardStateIsHanded()));
  }

  /**
   * Returns the work for the host; ready.ts describes the host's part.
   * @param writable false while a write is in flight: the Ready then holds nothing that needs the disk.
   */
  takeReady(writable = true): Ready {
    assert(!writable || this.#writing === null, "a write is in flight already");
    const core = this.#core;
    const softState = this.#softStateIsHanded() ? null : core.softState();
    if (softState !== null) this.#handedSoftState = softState;
    const messages = core.messages.take();
    const reads = core.readStates.take();
    const committed = core.log.takeCommitted(writable);
    if (!writable) return readyWithoutWrite({ messages, committed, reads, softState });

    const before = this.#handedHardState;
    const hardState = this.#hardStateIsHanded() ? null : core.hardState();
    if (hardState !== null) this.#handedHardState = hardState;
    const writes = hardState !== null || core.log.hasUnwritten();
    const mustSync = core.log.hasUnwritten() ||
      (hardState !== null && (hardState.term !== before.term || hardState.vote !== before.vote));
    const { snapshot, entries } = core.log.takeUnwritten();
    const voteRequests = core.voteRequests.take();
    const replies = core.replies.take();
    const messagesAfterWrite = voteRequests.length === 0 ? replies : voteRequests.concat(replies);
    const ownVote = core.ownVote;
    core.ownVote = null;
    const receipt = writes ? this.#receiptOf(snapshot) : null;
    core.traceStep("Ready");
    if (receipt !== null) {
      this.#writing = { receipt, ownVote, snapshot: snapshot?.meta ?? null, ticks: 0 };
    } else {
      core.traceStep("Written");
      this.#countOwnVote(ownVote);
    }
    return {
      hardState,
      entries,
      snapshot,
      messages,
      messagesAfterWrite,
      committed,
      reads,
      softState,
      receipt,
      mustSync,
    };
  }

  #receiptOf(snapshot: Snapshot | null): WriteReceipt {
    const { index: lastIndex, term: lastTerm } = this.#core.log.last();
    return { lastIndex, lastTerm, snapshotIndex: snapshot?.meta.index ?? 0, term: this.#core.term };
  }

  /**
   * The write of the Ready with this `receipt` is durable. The member's own vote counts now if its campaign
   * still runs, and its own log up to the first entry that was overwritten since.
   */
  written(receipt: WriteReceipt): void {
    const writing = this.#writing;
    if (writing === null) violated(`a write up to ${receipt.lastIndex} was reported, but none is in flight`);
    if (
      !(receipt.lastIndex === writing.receipt.lastIndex && receipt.lastTerm === writing.receipt.lastTerm &&
        receipt.snapshotIndex === writing.receipt.snapshotIndex && receipt.term === writing.receipt.term)
    ) {
      violated(
        `the write up to ${writing.receipt.lastIndex} is in flight, not the one up to ${receipt.lastIndex}`,
      );
    }
    this.#writing = null;
    const core = this.#core;
    core.slowWriteTicks = writing.ticks < SLOW_WRITE_TICKS ? 0 : writing.ticks;
    core.traceStep("Written");
    core.log.written(receipt.snapshotIndex);
    if (writing.snapshot !== null) {
      this.#appliedConfig = normalizeConfig(writing.snapshot.confState);
      this.applied(writing.snapshot.index);
    }
    this.#countOwnVote(writing.ownVote);
    if (core.role !== "leader") return;
    const own = core.tracker.progress.get(core.id);
    // A leader that was removed leads on for a while, but is not part of the quorum any more.
    if (own !== undefined) handleAcknowledgement(core, core.id, core.log.durable, own);
  }

  #countOwnVote(vote: OwnVote | null): void {
    if (!this.#isOfThisCampaign(vote)) return;
    countVote(this.#core, { from: this.#core.id, granted: true, pre: vote.pre });
  }

  #isOfThisCampaign(vote: OwnVote | null): vote is OwnVote {
    const { role, term } = this.#core;
    return vote !== null && role === (vote.pre ? "preCandidate" : "candidate") &&
      vote.term === (vote.pre ? term + 1 : term);
  }

  /** The state machine has applied everything up to `index`. */
  applied(index: LogIndex): void {
    const core = this.#core;
    const payloadBytes = core.log.appliedTo(Math.max(index, core.log.applied));
    maybeLeaveJoint(core);
    core.uncommittedBytes = Math.max(0, core.uncommittedBytes - payloadBytes);
  }

  /**
   * Puts a committed change into force. The host calls it when it applies the entry.
   * @returns the new configuration, for the next snapshot.
   * @throws InvariantViolation when the present configuration does not allow the change.
   */
  applyConfChange(change: ConfChange): ConfState {
    const core = this.#core;
    const result = changeConfig(this.#appliedConfig, change);
    if (result.kind === "impossible") assert(false, `a committed change cannot be applied: ${result.why}`);
    this.#appliedConfig = result.config;
    if (!core.log.hasPendingSnapshot()) this.onChangeApplied(change, result.dropped);
    return result.config;
  }

  /** As in etcd, a change takes effect when it is applied. */
  protected onChangeApplied(change: ConfChange, dropped: ReadonlySet<MemberId>): void {
    this.#core.traceStep("ApplyConfChange", { change, next: this.#appliedConfig });
    this.switchTo(this.#appliedConfig, dropped);
  }

  protected switchTo(config: ConfState, dropped: ReadonlySet<MemberId>): void {
    const core = this.#core;
    core.tracker.switchTo(config, dropped, core.log.lastIndex);
    core.emit({ kind: "config", config });
    if (core.role === "leader") reconfigured(core);
  }

  /** Removes the entries up to `index`, which the host's snapshot covers. Requires index <= applied. */
  compact(index: LogIndex): void {
    this.#core.log.compact(index);
  }

  // ── views ──

  protected get core(): RaftCore {
    return this.#core;
  }

  get term(): Term {
    return this.#core.term;
  }

  get vote(): MemberId | null {
    return this.#core.vote;
  }

  get role(): Role {
    return this.#core.role;
  }

  get leader(): MemberId | null {
    return this.#core.leader;
  }

  get commit(): LogIndex {
    return this.#core.log.commit;
  }

  get firstIndex(): LogIndex {
    return this.#core.log.firstIndex;
  }

  get lastIndex(): LogIndex {
    return this.#core.log.lastIndex;
  }

  /** The configuration at the applied index, which a snapshot taken now must hold. */
  get config(): ConfState {
    return this.#appliedConfig;
  }

  /** A copy of the whole status. For frequent use, the getters above are cheaper. */
  status(): RaftStatus {
    return statusOf(this.#core);
  }

  /** Entries `from` to `to`, both included; all of them must be in memory. */
  entries(from: LogIndex, to: LogIndex): readonly Entry[] {
    return this.#core.log.slice(from, to);
  }

  /** The term of the entry at `index`; null when it is compacted or beyond the end. */
  termAt(index: LogIndex): Term | null {
    return this.#core.log.termAt(index);
  }

  /** The whole state except the random generator in the options, which the host captures. */
  capture(): RaftNodeCapture {
    return {
      core: this.#core.capture(),
      handedHardState: this.#handedHardState,
      handedSoftState: this.#handedSoftState,
      appliedConfig: this.#appliedConfig,
      writing: this.#writing,
    };
  }

  static restore(options: RaftOptions, capture: RaftNodeCapture, host: RaftHost): RaftNode {
    // Constructed with empty state and without a draw from the host's generator; then the captured state is
    // set.
    const node = new this(
      { ...options, prng: new Prng(0), onEvent: () => {}, onStep: undefined },
      NOTHING_RECOVERED,
      host,
    );
    node.#core = RaftCore.restore(options, host, capture.core);
    node.#handedHardState = capture.handedHardState;
    node.#handedSoftState = capture.handedSoftState;
    node.#appliedConfig = capture.appliedConfig;
    node.#writing = capture.writing;
    return node;
  }

  #hardStateIsHanded(): boolean {
    const { term, vote, commit } = this.#handedHardState;
    const core = this.#core;
    return term === core.term && vote === core.vote && commit === core.log.commit;
  }

  #softStateIsHanded(): boolean {
    return this.#handedSoftState.leader === this.#core.leader &&
      this.#handedSoftState.role === this.#core.role;
  }
}

/** For a member with an empty disk. */
export const NOTHING_RECOVERED: Recovered = {
  hardState: { term: 0, vote: null, commit: 0 },
  snapshot: { index: 0, term: 0, confState: EMPTY_CONFIG },
  entries: [],
  applied: 0,
};

const NONE: readonly never[] = [];

/** Has its fields in the same order as other Readies, which JavaScript engines optimize. */
function readyWithoutWrite(
  { messages, committed, reads, softState }: Pick<Ready, "messages" | "committed" | "reads" | "softState">,
): Ready {
  return {
    hardState: null,
    entries: NONE,
    snapshot: null,
    messages,
    messagesAfterWrite: NONE,
    committed,
    reads,
    softState,
    receipt: null,
    mustSync: false,
  };
}
