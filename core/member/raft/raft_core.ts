// The state of one Raft member: term, vote, role, log and configuration, its timers, the legal transitions
// between roles, and the messages to send. follower.ts, candidate.ts and leader.ts handle the messages that
// arrive. Hosts use `RaftNode`. (Paper figure 2 and figure 4)
//
//                   timeout, pre-votes        majority would vote
//   follower ───────────────▶ preCandidate ────────────▶ candidate ───────▶ leader
//      ▲  │      (without pre-vote: straight to candidate)   │    majority     │
//      │  └──────────────────────────────────────────────────┘                │
//      └──────────────── newer term, or a leader of the term ─────────────────┘

import { assert, violated } from "../../base/assert.ts";
import { Batch } from "../../base/batch.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { ConfChangeCodec, Proposal } from "./conf_change_codec.ts";
import { drawElectionTimeout } from "./election_timeout.ts";
import { type Message, type MessageKind, messageOf } from "./message.ts";
import type { RaftOptions } from "./options.ts";
import { RaftLog } from "./raft_log.ts";
import { ReadIndexQueue } from "./read_index.ts";
import type { RaftEvent, ReadState } from "./ready.ts";
import { CORRECT_RULES, type RaftRules } from "./rules.ts";
import type { Step, StepDetail, StepName } from "./step_trace.ts";
import { ProgressTracker } from "./progress_tracker.ts";
import type { ConfState, Entry, HardState, Role, Snapshot, SoftState } from "./types.ts";

/** What a Raft node needs from its host while it runs. */
export interface RaftHost {
  readonly codec: ConfChangeCodec;
  /**
   * The newest durable snapshot of the state machine, for a member whose next entries are compacted; null
   * when there is none now. It must be at least as new as the last compaction. A current one is better,
   * because etcd's members refuse a snapshot from before they were added.
   */
  latestSnapshot(): Snapshot | null;
}

/** A candidate's vote for itself, which counts once it is durable. `term` is the term of the campaign. */
export interface OwnVote {
  readonly term: Term;
  readonly pre: boolean;
}

/** The whole state as plain data, as `capture` gives it. Saved runs have these names. */
export type RaftCoreCapture = Readonly<ReturnType<RaftCore["capture"]>>;

export class RaftCore {
  readonly id: MemberId;
  readonly options: RaftOptions;
  readonly host: RaftHost;
  readonly rules: RaftRules;
  log: RaftLog;
  tracker: ProgressTracker;
  reads = new ReadIndexQueue();
  /** Null until the constructor is done, and when no `onStep` is set. */
  onStep: ((step: Step) => void) | null = null;

  term: Term = 0;
  /** The member that got this member's vote in `term`. Changes only from null, or when the term grows. */
  vote: MemberId | null = null;
  role: Role = "follower";
  leader: MemberId | null = null;

  /** The target of a leadership transfer. While it is set, this leader takes no proposals. (Thesis §3.10) */
  transferee: MemberId | null = null;
  /**
   * At or above every conf change in the log that may not be applied. The next one waits until this index is
   * applied.
   */
  pendingConfIndex: LogIndex = 0;
  /** Payload bytes that this leader has appended and not yet applied. An estimate that is never too high. */
  uncommittedBytes = 0;

  /**
   * Ticks since the last message of the leader or the last granted vote; for a leader, since the last quorum
   * check.
   */
  electionElapsed = 0;
  heartbeatElapsed = 0;
  /**
   * The value of `electionElapsed` at which this member campaigns. Drawn again at each change of role, except
   * to pre-candidate.
   */
  electionDeadline = 0;
  /** Ticks that the last write took, or 0 for a fast one. */
  slowWriteTicks = 0;

  /** These may be sent at once. */
  messages = new Batch<Message>();
  /**
   * Sent after the write: a candidate that loses its term or the end of its log in a crash could otherwise be
   * elected by answers to its earlier requests.
   */
  voteRequests = new Batch<Message>();
  /** Sent after the write, because they promise something about this member's disk. */
  replies = new Batch<Message>();
  readStates = new Batch<ReadState>();
  ownVote: OwnVote | null = null;

  constructor(options: RaftOptions, host: RaftHost, log: RaftLog) {
    assert(options.heartbeatTicks >= 1, `heartbeatTicks ${options.heartbeatTicks} is below 1`);
    assert(
      options.electionTicks > options.heartbeatTicks || options.electionTicksMax !== undefined,
      `electionTicks ${options.electionTicks} must exceed heartbeatTicks ${options.heartbeatTicks}`,
    );
    assert(options.inflightMessagesMax >= 1, `inflightMessagesMax ${options.inflightMessagesMax} is below 1`);
    assert(options.committedBytesMax > 0, `committedBytesMax ${options.committedBytesMax} is not positive`);
    assert(
      options.readOnly === "safe" || options.checkQuorum,
      "reads by lease need checkQuorum: without it a leader never learns that its lease is over",
    );
    this.id = options.id;
    this.options = options;
    this.host = host;
    this.rules = options.rules ?? CORRECT_RULES;
    this.log = log;
    this.tracker = new ProgressTracker(options.inflightMessagesMax, this.rules);
  }

  // ── roles ──

  /** Follows `leader`, or waits for one, in this term or a later one. (§5.1) */
  becomeFollower(term: Term, leader: MemberId | null): void {
    if (term < this.term) violated(`term falls from ${this.term} to ${term}`);
    this.#reset(term);
    this.#setRole("follower", leader);
  }

  /** Neither term nor vote change, so a lost pre-election has no effect. (Thesis §9.6) */
  becomePreCandidate(): void {
    assert(this.role !== "leader", "a leader does not campaign");
    this.tracker.votes = new Map();
    this.#setRole("preCandidate", null);
  }

  /** Starts a new term, votes for itself and resets the election timer. (§5.2) */
  becomeCandidate(): void {
    assert(this.role !== "leader", "a leader does not campaign");
    this.#reset(this.term + 1);
    this.vote = this.id;
    this.#setRole("candidate", null);
  }

  /**
   * Starts with an empty entry, because a leader can commit only by an entry of its own term. (Paper §5.4.2,
   * §8)
   */
  becomeLeader(): void {
    if (!(this.role === "candidate" || this.role === "preCandidate")) {
      violated(`a ${this.role} cannot win an election`);
    }
    this.#reset(this.term);
    this.#setRole("leader", this.id);
    const own = this.tracker.progress.get(this.id);
    assert(own !== undefined, "a leader is a member");
    own.becomeReplicate();
    own.recentActive = true;
    // The end of the log may hold a conf change. Instead of searching for it, wait until the whole log is
    // applied.
    this.pendingConfIndex = this.log.lastIndex;
    if (this.options.emptyFirstEntry === false) return;
    const accepted = this.appendOwn([{ kind: "normal", data: new Uint8Array(0) }]);
    assert(accepted, "an empty entry is never refused");
  }

  #setRole(role: Role, leader: MemberId | null): void {
    this.role = role;
    this.leader = leader;
    this.emit({ kind: "role", role, term: this.term, leader });
    this.traceStep(BECOMES[role]);
  }

  #reset(term: Term): void {
    // The vote belongs to the term: a member that forgot it within the term could vote twice. (Thesis §3.8)
    if (this.rules.clearsVotedFor(this.term, term)) this.vote = null;
    this.term = term;
    this.leader = null;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    this.setElectionDeadline(drawElectionTimeout(this.options, this.rules, this.slowWriteTicks));
    this.transferee = null;
    this.tracker.votes = new Map();
    this.tracker.resetProgress(this.log.lastIndex);
    const own = this.tracker.progress.get(this.id);
    if (own !== undefined) own.match = this.log.durable;
    this.pendingConfIndex = 0;
    this.uncommittedBytes = 0;
    this.reads = new ReadIndexQueue();
  }

  setElectionDeadline(ticks: number): void {
    this.electionDeadline = ticks;
    this.emit({ kind: "electionTimer", deadlineTicks: ticks });
  }

  /** True when this member may campaign: it is a voter and does not wait for a snapshot to be written. */
  isPromotable(): boolean {
    return this.tracker.isVoter(this.id) && !this.log.hasPendingSnapshot();
  }

  /**
   * True while the last message of the leader is so recent that no other leader can have been elected.
   * (Thesis §6.2, §4.2.3)
   */
  isInLease(): boolean {
    return this.options.checkQuorum && this.leader !== null &&
      this.electionElapsed < this.options.electionTicks;
  }

  /**
   * True once the leader has committed an entry of its own term. From then on its commit index is the newest
   * in the cluster. (Paper §8)
   */
  hasCommittedInTerm(): boolean {
    return this.log.termAt(this.log.commit) === this.term;
  }

  // ── log ──

  /**
   * Appends to the leader's own log, which counts towards the quorum once it is durable. False when the
   * unapplied entries are too large already. Payloads without bytes are always accepted, and so is any
   * payload when everything is applied.
   */
  appendOwn(proposals: readonly Proposal[]): boolean {
    const payloadBytes = proposals.reduce((sum, proposal) => sum + proposal.data.length, 0);
    if (
      this.uncommittedBytes > 0 && payloadBytes > 0 &&
      this.uncommittedBytes + payloadBytes > this.options.uncommittedBytesMax
    ) return false;
    this.uncommittedBytes += payloadBytes;
    const last = this.log.lastIndex;
    const entries = proposals.map(({ kind, data }, i): Entry => ({
      index: last + 1 + i,
      term: this.term,
      kind,
      data,
    }));
    for (const entry of entries) this.traceStep("Replicate", { entry });
    this.log.truncateAndAppend(entries);
    this.emit({ kind: "appended", first: last + 1, last: this.log.lastIndex, term: this.term });
    return true;
  }

  /** Writes a leader's entries, deleting whatever the log holds from the first one's index on. (§5.3) */
  truncateAndAppend(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    const effect = this.log.truncateAndAppend(entries);
    if (effect.overwrittenLast > 0) {
      this.emit({ kind: "overwritten", first: effect.first, last: effect.overwrittenLast });
    }
    this.emit({ kind: "appended", first: effect.first, last: effect.last, term: this.term });
  }

  /** Raises commitIndex, which never falls. False when it is at `index` or beyond already. */
  commitTo(index: LogIndex): boolean {
    const moved = this.log.commitTo(index);
    if (moved) this.emit({ kind: "committed", index });
    return moved;
  }

  /**
   * Commits what a quorum holds, if that entry is of this leader's term. An entry of an older term may be on
   * a majority of disks and still be replaced by a later leader. It is committed by an entry of the present
   * term after it. (Paper §5.4.2, figure 8)
   */
  maybeCommit(): boolean {
    const index = this.tracker.quorumMatch();
    const term = this.log.termAt(index);
    const moved = term !== null && this.rules.canCommitByCounting(term, this.term) && this.commitTo(index);
    if (moved) this.traceStep("Commit");
    return moved;
  }

  // ── outbox ──

  /** Queues a message of this term; votes carry `term`, and forwarded proposals and reads none. */
  send(fields: Partial<Message> & Pick<Message, "kind" | "to">): void {
    const term = fields.kind === "propose" || fields.kind === "readIndex" ? 0 : fields.term ?? this.term;
    const message = messageOf(fields, { from: fields.from ?? this.id, term });
    if (message.to === this.id) violated(`${message.kind} to oneself`);
    this.#outboxFor(message.kind).add(message);
    if (this.onStep !== null) this.traceStep("Send", { message });
  }

  #outboxFor(kind: MessageKind): Batch<Message> {
    if (!this.rules.mustPersistBefore(kind)) return this.messages;
    return kind === "vote" || kind === "preVote" ? this.voteRequests : this.replies;
  }

  /** Reports an event, for views and checkers. */
  emit(event: RaftEvent): void {
    this.options.onEvent(event);
  }

  /** Reports a step, for a comparison with a specification. */
  traceStep(name: StepName, detail?: StepDetail): void {
    if (this.onStep === null) return;
    const { id, term, vote, role, log, config } = this;
    const { index: lastIndex, term: lastTerm } = log.last();
    this.onStep({
      name,
      id,
      term,
      vote,
      role,
      commit: log.commit,
      applied: log.applied,
      lastIndex,
      lastTerm,
      config,
      ...detail,
    });
  }

  // ── views ──

  hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.commit };
  }

  softState(): SoftState {
    return { leader: this.leader, role: this.role };
  }

  get config(): ConfState {
    return this.tracker.config;
  }

  capture() {
    return {
      log: this.log.capture(),
      tracker: this.tracker.capture(),
      reads: this.reads.capture(),
      term: this.term,
      vote: this.vote,
      role: this.role,
      leader: this.leader,
      transferee: this.transferee,
      pendingConfIndex: this.pendingConfIndex,
      uncommittedBytes: this.uncommittedBytes,
      electionElapsed: this.electionElapsed,
      heartbeatElapsed: this.heartbeatElapsed,
      electionDeadline: this.electionDeadline,
      slowWriteTicks: this.slowWriteTicks,
      messages: this.messages.capture(),
      voteRequests: this.voteRequests.capture(),
      replies: this.replies.capture(),
      readStates: this.readStates.capture(),
      ownVote: this.ownVote,
    };
  }

  static restore(options: RaftOptions, host: RaftHost, capture: RaftCoreCapture): RaftCore {
    const { log, tracker, reads, messages, voteRequests, replies, readStates, ...plain } = capture;
    const { committedBytesMax, inflightMessagesMax, rules } = options;
    const core = new RaftCore(options, host, RaftLog.restore(log, committedBytesMax));
    core.tracker = ProgressTracker.restore(inflightMessagesMax, tracker, rules);
    core.reads = ReadIndexQueue.restore(reads);
    core.onStep = options.onStep ?? null;
    core.messages = new Batch(messages);
    core.voteRequests = new Batch(voteRequests);
    core.replies = new Batch(replies);
    core.readStates = new Batch(readStates);
    Object.assign(core, plain satisfies Partial<RaftCore>);
    return core;
  }
}

const BECOMES = {
  follower: "BecomeFollower",
  preCandidate: "BecomePreCandidate",
  candidate: "BecomeCandidate",
  leader: "BecomeLeader",
} as const satisfies Record<Role, StepName>;
