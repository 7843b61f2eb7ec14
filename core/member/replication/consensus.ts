// The replicated half of a member: Raft, its log on disk, and the state machine. It proposes what the client
// half gives it and reports to its listener what was applied. (raftNode in etcdserver/raft.go)
//
//   enqueue ─┐                    ┌─▶ send
//   receive ─┼─▶ RaftNode ─Ready─▶┤
//   tick    ─┘      ▲             └─▶ write ──▶ (disk) ──▶ onWritten ─┬─▶ send messagesAfterWrite
//                   └─────────────────────────────────────────────────┴─▶ StateMachine ─▶ listener

import { describeState, mapOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import type { DiskOp } from "../../base/disk.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import { Prng, type PrngState } from "../../base/prng.ts";
import type { Pace } from "../../base/steps.ts";
import type { Message } from "../raft/message.ts";
import type { RaftOptions } from "../raft/options.ts";
import type { RaftHost } from "../raft/raft_core.ts";
import { type Raft, RAFT_NODE, type RaftAlgorithm } from "../raft/raft.ts";
import type { RaftNodeCapture } from "../raft/raft_node.ts";
import type { Ready } from "../raft/ready.ts";
import type { ConfChange, Entry, HardState, Snapshot, SnapshotMeta } from "../raft/types.ts";
import { WalWriter, type WalWriterState } from "../wal/wal_writer.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import { firstConfig, firstState } from "../membership/bootstrap.ts";
import {
  MemberRemoval,
  type MemberRemovalState,
  removalConfirmation,
  removalQuery,
} from "../membership/member_removal.ts";
import type { MemberOptions } from "../options.ts";
import type { Outbox } from "../outbox.ts";
import type { ApplyTarget } from "./applier.ts";
import { ApplyQueue, type ApplyQueueState } from "./apply_queue.ts";
import type { ConsensusListener } from "./consensus_listener.ts";
import { DiskWrites, type DiskWritesState } from "./disk_writes.ts";
import { BufferedProposals, type BufferedProposalsState } from "./buffered_proposals.ts";
import { LogRetention } from "./log_retention.ts";
import { LogTrimmer } from "./log_trimmer.ts";
import { Proposals, type ProposalsState, type WaitingProposal } from "./proposals.ts";
import { raftOptionsOf } from "./raft_settings.ts";
import { Snapshots, type SnapshotsState } from "./snapshots.ts";
import { StateMachine, type StateMachineState } from "./state_machine.ts";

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

const STATE = describeState({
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
  /**
   * The hard state on disk. A new term or vote causes a write. A new commit index alone is only written
   * together with other data, except when it commits a membership change: a member that lost such an index in
   * a crash would still count on a removed member.
   */
  savedHardState: plain<HardState>({ term: 0, vote: null, commit: 0 }),
  hardStateToSave: plain<HardState | null>(null),
  /** Index of the newest membership change that is committed. */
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
  /** Followers for which entries are kept. Left out while there is none. */
  readonly catchingUp?: readonly MemberId[];
  /** Left out unless the host reports the time. */
  readonly elapsedTicks?: number;
  /** Left out while it is false. */
  readonly isBlocked?: true;
  /** Null unless this member was removed. */
  readonly departure: MemberRemovalState | null;
}

export class Consensus {
  /** Only the host reads it, so it is not captured. */
  writtenCommit: LogIndex = 0;
  readonly #options: MemberOptions;
  readonly #outbox: Outbox;
  #listener: ConsensusListener | null = null;
  #prng: Prng;
  #raft: Raft;
  readonly #wal: WalWriter;
  #writes: DiskWrites;
  #snapshots: Snapshots;
  #retention = new LogRetention();
  readonly #trimmer: LogTrimmer;
  #machine: StateMachine;
  #state = STATE.first();
  /** The time since the start, if the host reports it. */
  hostTicks: number | undefined;
  /** Until the write in flight is durable, Raft neither ticks nor sends. */
  #isBlocked = false;
  #proposals = new Proposals();
  #buffered: BufferedProposals;
  #removal: MemberRemoval;
  readonly #applying = new ApplyQueue({
    target: (pace) => this.#applyTarget(pace),
    onApplied: (appliedBefore) => this.#onApplied(appliedBefore),
  });
  /** The waiting entries of a captured member, until there is a listener. */
  #toContinue: ConsensusState["longApply"];

  constructor(options: MemberOptions, outbox: Outbox, from: RecoveredDisk) {
    const { hardState, entries, snapshot } = from.log;
    this.#options = options;
    this.#outbox = outbox;
    this.#wal = from.wal;
    this.#state.savedHardState = hardState;
    this.#writes = new DiskWrites(outbox);
    this.#snapshots = new Snapshots(options, outbox, {
      latestSnapshot: snapshot,
      snapshotToSave: null,
      snapshotSentAtTick: [],
    });
    this.#removal = new MemberRemoval(options.timing);
    this.#trimmer = new LogTrimmer(options, this.#silentElections);
    this.#buffered = new BufferedProposals(2 * options.timing.electionTicks);
    this.#machine = from.machine ?? firstState(options.bootstrap);
    this.#prng = new Prng(options.seed);
    const base = from.base ?? snapshot?.meta ??
      { index: 0, term: 0, confState: firstConfig(options.bootstrap) };
    this.#raft = this.#algorithm().start(
      this.#raftOptions(),
      { hardState, snapshot: base, entries, applied: base.index },
      this.#raftHost(),
    );
  }

  /** @param options those of the captured member. */
  static restore(options: MemberOptions, outbox: Outbox, state: ConsensusState): Consensus {
    const emptyLog: RecoveredLog = {
      hardState: { term: 0, vote: null, commit: 0 },
      entries: [],
      snapshot: null,
    };
    const wal = WalWriter.restore(state.wal);
    const consensus = new Consensus(options, outbox, { wal, log: emptyLog, machine: null });
    consensus.#prng = new Prng(state.prng);
    consensus.#raft = consensus.#algorithm().restore(
      consensus.#raftOptions(),
      state.raft,
      consensus.#raftHost(),
    );
    consensus.#writes = new DiskWrites(outbox, state);
    consensus.#snapshots = new Snapshots(options, outbox, state);
    consensus.#retention = new LogRetention(state.catchingUp);
    consensus.#machine = StateMachine.restore(state.machine);
    consensus.#state = STATE.load(state);
    consensus.#proposals = new Proposals(state.proposals);
    consensus.#removal = new MemberRemoval(options.timing, state.departure ?? undefined);
    consensus.#buffered = new BufferedProposals(2 * options.timing.electionTicks, state.buffered);
    consensus.hostTicks = state.elapsedTicks;
    consensus.#isBlocked = state.isBlocked ?? false;
    consensus.#toContinue = state.longApply;
    return consensus;
  }

  capture(): ConsensusState {
    const longApply = this.#applying.capture();
    return {
      raft: this.#raft.capture(),
      prng: this.#prng.state(),
      wal: this.#wal.capture(),
      ...this.#writes.capture(),
      ...this.#snapshots.capture(),
      machine: this.#machine.capture(),
      ...STATE.save(this.#state),
      proposals: this.#proposals.capture(),
      ...(longApply && { longApply }),
      ...(this.#retention.followers.length > 0 && { catchingUp: this.#retention.followers }),
      ...(this.hostTicks !== undefined && { elapsedTicks: this.hostTicks }),
      ...(this.#isBlocked && { isBlocked: true }),
      departure: this.#removal.capture(),
      ...(!this.#buffered.isEmpty && { buffered: this.#buffered.capture() }),
    };
  }

  /** Must be called once, before anything else. */
  listen(listener: ConsensusListener): void {
    this.#listener = listener;
    if (this.#toContinue !== undefined) this.#applying.restore(this.#toContinue);
  }

  /** Starts the member after a recovery. `firstOps` must be durable before Raft sends anything. */
  begin(firstOps: readonly DiskOp[]): void {
    this.#emitPeers();
    if (firstOps.length === 0) return;
    this.#state.recovering = true;
    this.#writes.issue(firstOps, this.#raft.lastIndex, { ready: null, snapshot: null });
  }

  get raft(): Raft {
    return this.#raft;
  }

  /** The state as applied so far. A snapshot from the leader replaces the object, so do not keep it. */
  get machine(): StateMachine {
    return this.#machine;
  }

  /** True until the first write after a recovery is durable. */
  get recovering(): boolean {
    return this.#state.recovering;
  }

  /** Ticks since this start. */
  get ticks(): number {
    return this.#state.tick;
  }

  /** The clock of leases and tokens. Unlike `ticks`, it includes the ticks that a late host has dropped. */
  get elapsedTicks(): number {
    return this.hostTicks ?? this.#state.tick;
  }

  get leads(): boolean {
    return this.#raft.role === "leader";
  }

  get latestSnapshotIndex(): LogIndex {
    return this.#snapshots.latestIndex;
  }

  /** Writes issued since this start. */
  get written(): { readonly count: number; readonly bytes: number } {
    return this.#writes.written;
  }

  get writeInFlight(): boolean {
    return !this.#writes.isIdle;
  }

  /** Ticks since the last message of a member; null when none has arrived. */
  receivedTicksAgo(peer: MemberId): number | null {
    const at = this.#state.receivedAtTick.get(peer);
    return at === undefined ? null : this.#state.tick - at;
  }

  readonly #silentElections = (peer: MemberId): number =>
    (this.receivedTicksAgo(peer) ?? Infinity) / this.#options.timing.electionTicks;

  // --- Inputs

  tick(): void {
    this.#state.tick += 1;
    if (!this.#state.recovering && !this.#isBlocked) this.#raft.tick();
    this.#trimmer.trimByBytes(this.#raft, this.#machine.applied, this.#writes.written.bytes);
    for (const peer of this.#snapshots.takeLost(this.#state.tick)) this.#raft.reportSnapshot(peer, false);
    if (this.#removal.isDue(this.#state.tick)) this.#outbox.push({ kind: "removed" });
    // A leader needs no query, because its heartbeats ask already.
    if (!this.leads && this.#removal.shouldAsk(this.#state.tick)) {
      const { term, config } = this.#raft;
      for (const to of config.voters) this.#send(removalQuery(to, { id: this.#options.id, term }));
    }
  }

  receive(message: Message): void {
    // A removed member may not have applied its removal. Its messages must not disturb the cluster.
    if (this.#machine.members.isRemoved(message.from)) {
      const confirmation = removalConfirmation(message);
      if (confirmation !== null) this.#send(confirmation);
      return;
    }
    if (this.#removal.onMessage(message)) return;
    this.#state.receivedAtTick.set(message.from, this.#state.tick);
    if (message.kind === "propose" && this.#options.keepsForwarded && !this.#takesProposals) {
      return this.#buffered.add(message, this.#state.tick);
    }
    const once = message.kind === "propose" && this.leads ? this.#withoutRepeats(message) : message;
    if (once) this.#raft.step(once);
  }

  /**
   * A new leader may have a proposal in the tail of its log and then receive the same frame a second time.
   */
  #withoutRepeats(message: Message): Message | null {
    const { term, lastIndex } = this.#raft;
    if (this.#state.tailKnownInTerm !== term) {
      this.#state.tailKnownInTerm = term;
      if (this.#machine.applied < lastIndex) {
        this.#proposals.addSeenEntries(this.#raft.entries(this.#machine.applied + 1, lastIndex));
      }
    }
    return this.#proposals.withoutRepeats(message);
  }

  /**
   * etcd ticks, sends and syncs in one loop, so a leader's slow sync also delays its heartbeats and commits.
   * (raftNode.start in etcdserver/raft.go)
   */
  onSlowWrite(): void {
    this.#isBlocked = this.leads && this.writeInFlight;
  }

  /** Has no effect while a write is in flight. */
  saveCommit(): void {
    if (!this.#writes.isIdle) return;
    const hardState = this.#state.savedHardState = this.#state.hardStateToSave ?? this.#state.savedHardState;
    this.#state.hardStateToSave = null;
    const ops = this.#wal.append({ hardState, entries: [], snapshot: null });
    this.#writes.issue(ops, this.#wal.lastIndex, { ready: null, snapshot: null });
  }

  onWritten(writeId: number): void {
    this.writtenCommit = this.#state.savedHardState.commit;
    this.#isBlocked = false;
    const { ready, snapshot } = this.#writes.complete(writeId);
    this.#state.recovering = false;
    if (snapshot) this.#onSnapshotSaved(snapshot);
    if (ready) {
      if (ready.receipt) this.#raft.written(ready.receipt);
      this.#release(ready);
    }
  }

  onSnapshotSent(peer: MemberId, ok: boolean): void {
    this.#snapshots.onReported(peer);
    this.#raft.reportSnapshot(peer, ok);
    // The peer has answered the transfer, which may have left no bandwidth for heartbeats.
    if (ok && this.#options.toleratesSlowLinks) this.#state.receivedAtTick.set(peer, this.#state.tick);
    // etcd counts a snapshot as applied only with the next entry. Until then it answers "too many requests",
    // also to its own request to publish its name, so in a quiet cluster it would never start to serve.
    if (ok && this.#options.sendsPresentState && this.leads) this.#raft.propose([new Uint8Array(0)]);
  }

  /** Whether a proposal gets to a leader that is not about to hand over. */
  get #takesProposals(): boolean {
    return this.leads ? this.#raft.status().transferee === null : this.#raft.leader !== null;
  }

  /** Takes a payload to propose in the next step; false when too many wait already. */
  enqueue(proposal: WaitingProposal): boolean {
    return this.#proposals.add(proposal);
  }

  /**
   * Drops the proposal of a client that gave up. True if Raft had not taken it, which means that it is never
   * applied.
   */
  withdraw(entryId: string): boolean {
    return this.#proposals.withdraw(entryId);
  }

  /** Proposes a membership change at once; false when there is no leader. */
  proposeConfChange(change: ConfChange): boolean {
    return this.#raft.proposeConfChange(change, true).kind !== "dropped";
  }

  /** Gives Raft the proposals of this step, normally all at once, so that they share one append. */
  propose(): void {
    if (!this.#buffered.isEmpty && this.#takesProposals) {
      for (const message of this.#buffered.take(this.#state.tick)) this.receive(message);
    }
    if (this.#state.recovering || this.#proposals.waitingCount === 0) return;
    if (!this.leads) this.#proposals.dropLeaderOnly();
    while (this.#proposals.waitingCount > 0) {
      const batch = this.#proposals.batch();
      if (this.#raft.propose(batch).kind === "dropped") return;
      this.#proposals.removeBatch(batch);
    }
  }

  /** Processes each Ready that Raft has now. */
  advance(): void {
    if (this.#state.recovering || this.#isBlocked) return;
    const { compactionStepRecords } = this.#options;
    if (compactionStepRecords !== undefined) this.#machine.kv.limitCompactionSteps(compactionStepRecords);
    else if (this.#applying.isEmpty) this.#machine.kv.continueCompaction();
    this.#continueSaving();
    for (;;) {
      const writable = this.#writes.isIdle;
      if (!this.#raft.hasReady(writable)) break;
      const ready = this.#raft.takeReady(writable);
      for (const { kind, index } of ready.committed) {
        if (kind !== "normal") this.#state.changeCommitted = index;
      }
      this.#outbox.facts?.eventsIn(ready).forEach((event) => this.#outbox.trace(event));
      for (const message of ready.messages) this.#send(message);
      for (const read of ready.reads) this.#listener!.onReadConfirmed(read);
      if (!writable) this.#applying.add(ready.committed);
      else this.#save(ready);
    }
    if (this.#writes.isIdle) this.#saveSnapshot();
    // Without entries to write, a piece of a large snapshot is a write of its own.
    if (this.#writes.isIdle && this.#snapshots.saving && this.#writes.hasLater) {
      this.#writes.issue([], this.#raft.lastIndex, { ready: null, snapshot: null });
    }
    this.#applying.renewPace();
  }

  // --- Processing a Ready

  /**
   * Writes the Ready's data. Its messages and entries are released now if nothing must be written, or else
   * afterwards.
   */
  #save(ready: Ready): void {
    const { hardState, entries, snapshot } = ready;
    const current = hardState ?? this.#state.hardStateToSave;
    const commitsChange = current !== null &&
      this.#state.savedHardState.commit < this.#state.changeCommitted &&
      current.commit >= this.#state.changeCommitted;
    const mustWrite = entries.length > 0 || snapshot !== null || commitsChange ||
      (hardState !== null &&
        (hardState.term !== this.#state.savedHardState.term ||
          hardState.vote !== this.#state.savedHardState.vote));
    if (!mustWrite) {
      this.#state.hardStateToSave = current;
      if (ready.receipt) this.#raft.written(ready.receipt);
      return this.#release(ready);
    }
    // In the paper, the commit index is volatile. (Figure 2)
    const written = current && this.#options.rules.literal ? { ...current, commit: 0 } : current;
    const ops = this.#wal.append({ hardState: written, entries, snapshot });
    if (current) this.#state.savedHardState = current;
    this.#state.hardStateToSave = null;
    // Committed entries that are on disk already do not wait for this write.
    const { committed } = ready;
    const firstWritten = snapshot ? 0 : entries[0]?.index ?? Infinity;
    let onDiskCount = 0;
    while (onDiskCount < committed.length && committed[onDiskCount]!.index < firstWritten) onDiskCount += 1;
    const waiting = onDiskCount === 0 ? ready : { ...ready, committed: committed.slice(onDiskCount) };
    this.#writes.issue(ops, this.#raft.lastIndex, { ready: waiting, snapshot: null });
    if (onDiskCount > 0) this.#applying.add(committed.slice(0, onDiskCount));
  }

  /** Sends and applies what had to wait until the Ready's data is durable. */
  #release(ready: Ready): void {
    if (ready.snapshot) this.#install(ready.snapshot);
    for (const message of ready.messagesAfterWrite) {
      this.#send(message);
      if (this.#outbox.traces) this.#traceAcknowledgement(message);
    }
    this.#applying.add(ready.committed);
  }

  /** Traces the state that this message claims to be durable, for the checkers. */
  #traceAcknowledgement(message: Message): void {
    const { kind, term, reject, index } = message;
    if (kind === "vote") {
      this.#outbox.trace({ kind: "promised", term, vote: this.#options.id, acknowledged: null });
    } else if (kind === "voteReply") {
      this.#outbox.trace({ kind: "promised", term, vote: reject ? null : message.to, acknowledged: null });
    } else if (kind === "appendReply" && term === this.#raft.term) {
      // An acknowledgement of an older term does not count: its entries may have been replaced since.
      const entryTerm = reject ? null : this.#raft.termAt(index);
      const acknowledged = entryTerm === null ? null : { index, term: entryTerm };
      this.#outbox.trace({ kind: "promised", term, vote: null, acknowledged });
    }
  }

  /** Whether `continueApplying` has something to do. */
  get appliesLong(): boolean {
    return !this.#applying.isEmpty;
  }

  /** Takes a step with an entry that changes very many keys. */
  continueApplying(): void {
    this.#applying.step();
  }

  #applyTarget(pace: Pace): ApplyTarget {
    return {
      machine: this.#machine,
      raft: this.#raft,
      proposals: this.#proposals,
      listener: this.#listener!,
      pace,
      onMembersChanged: this.#onMembersChanged,
      learnerCountMax: this.#options.learnerCountMax,
      onSkipped: this.#onSkipped,
      changesOnlyVotes: this.#options.rules.literal ?? false,
      serves: this.#options.raft?.rules?.servesCommand,
    };
  }

  #onApplied(appliedBefore: LogIndex): void {
    const index = this.#machine.applied;
    this.#raft.applied(index);
    this.#outbox.trace({ kind: "applied", index, revision: this.#machine.kv.revision });
    this.#trimmer.trimByCount(this.#raft, appliedBefore, index);
    if (this.#options.snapshotsWaitForDisk && this.#writes.savesSnapshot) return;
    this.#snapshots.takeIfDue(this.#machine, this.#raft);
  }

  readonly #onSkipped = (index: LogIndex, why: string): void =>
    this.#outbox.push({ kind: "skipped", index, why });

  readonly #onMembersChanged = (): void => {
    this.#emitPeers();
    if (this.#machine.members.isRemoved(this.#options.id)) {
      this.#removal.onRemoved(this.#state.tick, this.#ledTerm());
    }
  };

  /**
   * Whether this member won the present term, even before a crash: it voted for itself and has an entry of
   * the term.
   */
  #ledTerm(): boolean {
    const { term, vote, lastIndex } = this.#raft;
    return vote === this.#options.id && this.#raft.termAt(lastIndex) === term;
  }

  #send(message: Message): void {
    if (message.kind === "snapshot") {
      const snapshot = this.#snapshots.toSend(message.snapshot!, this.#machine, this.#raft);
      // Raft tries again after the follower's next answer.
      if (snapshot === null) return this.#raft.reportSnapshot(message.to, false);
      message = { ...message, snapshot };
      this.#snapshots.onSending(message.to, snapshot.meta.index, this.#state.tick);
      if (this.#options.toleratesSlowLinks) this.#retention.onSendingSnapshot(message.to);
    }
    this.#outbox.push({ kind: "send", message });
  }

  // --- Snapshots

  /**
   * Takes a step towards replacing the log up to `index` by a snapshot, which has no compacted history.
   * @returns true once the old files are being removed, or if there are none.
   */
  shrinkDisk(index: LogIndex): boolean {
    const { segments, mark } = this.#wal.capture();
    // Replaying compacted history at the next start would bring the former size back.
    const hasHistory = this.#options.sizeFollowsLog && this.#machine.kv.compactRevision > 0;
    if (segments.length === 1 && mark === null && !hasHistory) return true;
    if (this.#snapshots.latestIndex < index) {
      const isInstalling = this.#raft.termAt(this.#machine.applied) === null;
      if (!isInstalling && !this.#writes.savesSnapshot) {
        this.#snapshots.take(this.#machine, this.#raft);
      }
      return false;
    }
    if (this.#writes.isIdle && this.#writes.hasLater) {
      this.#writes.issue([], this.#raft.lastIndex, { ready: null, snapshot: null });
    }
    return !this.#writes.hasLater;
  }

  #install(snapshot: Snapshot): void {
    this.#applying.clear();
    const abandoned = this.#snapshots.saving;
    if (abandoned) this.#writes.addLater([{ kind: "remove", file: abandoned.file }]);
    this.#machine = this.#snapshots.install(snapshot);
    this.#writes.addLater(this.#wal.release(snapshot.meta.index));
    this.#emitPeers();
    this.#listener!.onStateReplaced();
  }

  /** Writes the member's own snapshot while the disk has no other work. */
  #saveSnapshot(): void {
    const snapshot = this.#snapshots.takeUnsaved();
    if (!snapshot) return;
    const saving = this.#wal.saveSnapshot(snapshot);
    const discardsEarly = this.#options.raft?.rules?.canDiscardLog("writing");
    const cutting = discardsEarly ? this.#wal.release(snapshot.meta.index) : [];
    this.#writes.issue([...cutting, ...saving], this.#raft.lastIndex, { ready: null, snapshot });
  }

  /**
   * Advances the saving of a large snapshot, whose pieces are added to WAL writes. Its WAL mark goes ahead of
   * waiting entries, because under load it would otherwise starve.
   */
  #continueSaving(): void {
    const saving = this.#snapshots.saving;
    if (saving === null || this.#writes.hasLater) return;
    const { snapshot, fileCheck } = saving;
    if (fileCheck === null) {
      const op = saving.step();
      if (op !== null) this.#writes.addLater([op]);
    } else if (this.#writes.isIdle) {
      const ops = this.#wal.markSnapshot(snapshot.meta, fileCheck);
      this.#writes.issue(ops, this.#raft.lastIndex, { ready: null, snapshot });
    }
  }

  /** Compacts the log, which is safe only now that the snapshot is durable. */
  #onSnapshotSaved(snapshot: Snapshot): void {
    if (!this.#snapshots.onSaved(snapshot)) return;
    const { index } = snapshot.meta;
    const keepFrom = this.#retention.compactionIndex(index - this.#options.catchUpEntries, {
      raft: this.#raft,
      stateBytes: this.#machine.kv.heldBytes,
      silentElections: this.#silentElections,
    });
    if (keepFrom >= this.#raft.firstIndex) this.#raft.compact(keepFrom);
    this.#writes.addLater(this.#wal.release(index));
  }

  // --- Peers and settings

  #emitPeers(): void {
    const listed = this.#machine.members.list();
    // Until its log holds a member list, a member has its peers from its start options.
    const members = (listed.length > 0 ? listed : this.#options.bootstrap.members)
      .filter((member) => member.id !== this.#options.id)
      .map(({ id, peerUrls }) => ({ id, peerUrls }));
    const peers = JSON.stringify(members);
    if (peers === this.#state.lastPeers) return;
    this.#state.lastPeers = peers;
    this.#outbox.push({ kind: "peers", members });
  }

  #algorithm(): RaftAlgorithm {
    return this.#options.algorithm ?? RAFT_NODE;
  }

  #raftOptions(): RaftOptions {
    return raftOptionsOf(this.#options, this.#prng, (event) => this.#outbox.trace(event));
  }

  #raftHost(): RaftHost {
    return {
      codec: confChangeCodec,
      latestSnapshot: () => this.#snapshots.offered(this.#machine, this.#raft),
    };
  }
}
