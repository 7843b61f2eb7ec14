// Adapts a student-written Raft. It takes the place of `RaftNode` and turns what happens to the member into
// events for the code, and what the code asks for into the work of the host:
//
//   step, tick, propose ─▶ queue ─▶ the code ─▶ save ───▶ disk ─┐
//                                       │                       ▼
//                                       └─▶ send, apply, install: once that is durable
//
// While a write is in flight, the code is not called: a process that writes its state to disk waits for the
// disk. What the code lacks is done here: requests reach the leader, reads go through the log, and a leader
// whose log ends with entries of earlier terms gets an empty command, because only an entry of its own term
// commits them. (Paper §5.4.2, §8)

import type { LogIndex, MemberId, Term } from "#core/base/ids.ts";
import { contextOfRead, loggedRead } from "#core/member/wire/logged_read.ts";
import { type Message, message } from "#core/member/raft/message.ts";
import type { RaftOptions } from "#core/member/raft/options.ts";
import type { Raft, RaftAlgorithm } from "#core/member/raft/raft.ts";
import type { RaftHost } from "#core/member/raft/raft_core.ts";
import type { ProposeOutcome, RaftNodeCapture, RaftOutcome, Recovered } from "#core/member/raft/raft_node.ts";
import type { Ready, WriteReceipt } from "#core/member/raft/ready.ts";
import type { RaftStatus } from "#core/member/raft/status.ts";
import type { ConfState, Entry, Role } from "#core/member/raft/types.ts";
import { AnswerReader } from "./answer_reader.ts";
import { commandTextOf } from "./command_text.ts";
import { stateAtStart, type WrittenEvent } from "./interface.ts";
import { fromRaftMessage, toWrittenEntry, toWrittenSnapshot } from "./message_codec.ts";
import type { MemberFacts } from "./member_facts.ts";
import {
  entriesAfterChange,
  entryIn,
  lastIndexOf,
  truncationMarker,
  withoutTruncationMarker,
} from "./written_log.ts";
import type { MemberMemory, WrittenCluster } from "./program.ts";
import { statusOf } from "./written_status.ts";
import { deadlineOf, noTimer } from "./timer.ts";

/** The host's state of the member, plus the serialized state of the student's code. */
type Capture = MemberFacts & { readonly memory: MemberMemory["packed"]; readonly isStarted: boolean };

export class WrittenRaft implements Raft {
  readonly #options: RaftOptions;
  readonly #host: RaftHost;
  readonly #cluster: WrittenCluster;
  readonly #reader: AnswerReader;
  #facts: MemberFacts;
  /** Null until the code has handled `start`. */
  #memory: MemberMemory | null = null;

  private constructor(options: RaftOptions, host: RaftHost, cluster: WrittenCluster, facts: MemberFacts) {
    this.#options = options;
    this.#host = host;
    this.#cluster = cluster;
    this.#reader = new AnswerReader(options, cluster);
    this.#facts = facts;
  }

  static start(
    options: RaftOptions,
    { hardState: { term, vote }, snapshot, entries }: Recovered,
    host: RaftHost,
    cluster: WrittenCluster,
  ): WrittenRaft {
    const log = withoutTruncationMarker(entries);
    const nameOf = (id: MemberId) => cluster.members.find((member) => member.id === id)?.name ?? id;
    const votedFor = vote === null ? null : nameOf(vote);
    const id = nameOf(options.id);
    const start: WrittenEvent = {
      name: "start",
      id,
      peers: cluster.members.map(({ name }) => name).filter((name) => name !== id),
      saved: {
        currentTerm: term,
        votedFor,
        log: log.map(toWrittenEntry),
        snapshot: toWrittenSnapshot(snapshot, host.latestSnapshot()?.data ?? new Uint8Array(0)),
      },
    };
    const disk = { term, vote, log };
    return new WrittenRaft(options, host, cluster, {
      config: snapshot.confState,
      state: stateAtStart(start.saved),
      log,
      snapshot: { index: snapshot.index, term: snapshot.term },
      saved: disk,
      disk,
      durable: lastIndexOf(log, snapshot.index),
      leader: null,
      votes: [],
      timer: noTimer(options),
      queue: [start],
      messages: [],
      committed: [],
      installs: null,
      saves: false,
      writing: null,
      applied: snapshot.index,
      shownCommit: snapshot.index,
      stuckTicks: 0,
    });
  }

  static restore(
    options: RaftOptions,
    capture: RaftNodeCapture,
    host: RaftHost,
    cluster: WrittenCluster,
  ): WrittenRaft {
    const { memory, isStarted, ...facts } = capture as unknown as Capture;
    const raft = new WrittenRaft(options, host, cluster, facts);
    if (isStarted) raft.#memory = { number: null, packed: memory };
    return raft;
  }

  capture(): RaftNodeCapture {
    const memory = this.#memory === null ? null : this.#cluster.program.pack(this.#memory);
    const capture: Capture = { ...this.#facts, memory, isStarted: this.#memory !== null };
    // Only `restore` reads it again.
    return capture as unknown as RaftNodeCapture;
  }

  // ── inputs ──

  tick(): void {
    const { timer, state, log, writing } = this.#facts;
    // The process waits for its disk.
    if (writing !== null) return;
    if (timer.name !== null) {
      const elapsed = timer.elapsed + 1;
      if (elapsed >= deadlineOf(this.#options, timer)) this.#fireTimer();
      else this.#set({ timer: { ...timer, elapsed } });
    }
    const last = log.at(-1);
    const isStuck = state.role === "leader" && last !== undefined && last.index > state.commitIndex &&
      last.term < state.currentTerm;
    const stuckTicks = isStuck ? this.#facts.stuckTicks + 1 : 0;
    if (stuckTicks >= this.#options.electionTicks) this.#enqueue({ name: "command", command: "" });
    this.#set({ stuckTicks: stuckTicks % this.#options.electionTicks });
  }

  #fireTimer(): void {
    const { timer } = this.#facts;
    this.#set({ timer: { ...timer, name: null, elapsed: 0 } });
    this.#enqueue({ name: "timeout", timer: timer.name ?? "election" });
  }

  campaign(): void {
    if (this.role !== "leader") this.#fireTimer();
  }

  get awaitsOwnVote(): boolean {
    return this.role === "candidate" && (this.#facts.writing !== null || this.#facts.queue.length > 0);
  }

  pinElectionDeadline(electionTicks: number): void {
    this.#set({ timer: { ...this.#facts.timer, electionTicks } });
    this.#options.onEvent({ kind: "electionTimer", deadlineTicks: electionTicks });
  }

  step(received: Message): void {
    if (received.kind === "propose") {
      if (this.role === "leader") this.propose(received.entries.map(({ data }) => data));
      return;
    }
    const written = fromRaftMessage(received);
    const from = this.#cluster.members.find(({ id }) => id === received.from);
    if (written !== null && from !== undefined) {
      this.#enqueue({ name: "receive", from: from.name, message: written });
    }
  }

  // ── client requests ──

  propose(payloads: readonly Uint8Array[]): ProposeOutcome {
    const { leader, messages } = this.#facts;
    if (this.role === "leader") {
      for (const data of payloads) this.#enqueue({ name: "command", command: commandTextOf(data) });
      return { kind: "accepted", first: this.lastIndex + 1, last: this.lastIndex + payloads.length };
    }
    if (leader === null) return { kind: "dropped", why: { kind: "noLeader" } };
    const entries = payloads.map((data): Entry => ({ index: 0, term: 0, kind: "normal", data }));
    const forwarded = message({ kind: "propose", from: this.#options.id, to: leader, term: 0, entries });
    this.#set({ messages: [...messages, forwarded] });
    return { kind: "forwarded", to: leader };
  }

  requestRead(context: Uint8Array): RaftOutcome {
    const outcome = this.propose([loggedRead(context)]);
    return outcome.kind === "accepted" ? { kind: "accepted" } : outcome;
  }

  proposeConfChange(): ProposeOutcome {
    return { kind: "dropped", why: { kind: "other", text: "this algorithm has no membership changes" } };
  }

  transferLeadership(): void {
    this.#options.onEvent({
      kind: "refused",
      what: "transferLeader",
      why: { kind: "other", text: "this algorithm has no transfer" },
    });
  }

  /** The code decides by itself what it sends again and whom it follows. */
  forgetLeader(): void {}
  reportUnreachable(): void {}
  reportSnapshot(): void {}

  // ── Ready handling ──

  hasReady(writable = true): boolean {
    if (!writable || this.#facts.writing !== null) return false;
    this.#handleQueue();
    const { messages, committed, saves, installs, state } = this.#facts;
    if (messages.length > 0 || committed.length > 0 || saves || installs !== null) return true;
    this.#set({ shownCommit: state.commitIndex });
    return false;
  }

  takeReady(writable = true): Ready {
    if (writable) this.#handleQueue();
    const { messages, committed, saves, installs, saved, disk, durable, state } = this.#facts;
    const receipt = saves || installs !== null ? this.#receipt() : null;
    const entries = receipt === null ? [] : this.#entriesToWrite();
    const term = Math.max(saved.term, entries.at(-1)?.term ?? 0);
    const isNew = term !== disk.term || saved.vote !== disk.vote;
    this.#set({
      messages: [],
      committed: [],
      installs: null,
      saves: false,
      writing: receipt,
      disk: receipt === null ? disk : { ...saved, term },
      durable: Math.min(durable, (entries[0]?.index ?? Infinity) - 1),
      ...(receipt === null && { shownCommit: state.commitIndex }),
    });
    return {
      hardState: receipt !== null && isNew ? { term, vote: saved.vote, commit: 0 } : null,
      entries,
      snapshot: installs,
      messages: [],
      messagesAfterWrite: messages,
      committed,
      reads: committed.flatMap(({ index, data }) => {
        const context = contextOfRead(data);
        return context === null ? [] : [{ context, index }];
      }),
      softState: null,
      receipt,
      mustSync: receipt !== null,
    };
  }

  #receipt(): WriteReceipt {
    const { saved, installs } = this.#facts;
    const last = saved.log.at(-1);
    return {
      lastIndex: last?.index ?? 0,
      lastTerm: last?.term ?? 0,
      snapshotIndex: installs?.meta.index ?? 0,
      term: saved.term,
    };
  }

  /** The difference between the saved log and the disk, after the host's newest snapshot. */
  #entriesToWrite(): readonly Entry[] {
    const { saved, disk, installs } = this.#facts;
    const floor = installs?.meta.index ?? this.#host.latestSnapshot()?.meta.index ?? 0;
    const before = installs === null ? disk.log : [];
    const entries = entriesAfterChange(before, saved.log, floor + 1);
    const last = lastIndexOf(saved.log, floor);
    if (entries.length > 0 || last >= lastIndexOf(before, floor)) return entries;
    return [truncationMarker(last + 1, saved.term)];
  }

  written(): void {
    const { state, disk, snapshot } = this.#facts;
    this.#set({
      writing: null,
      shownCommit: state.commitIndex,
      durable: lastIndexOf(disk.log, snapshot.index),
    });
  }

  applied(): void {}

  applyConfChange(): ConfState {
    return this.#facts.config;
  }

  /** Tells the code about the host's durable snapshot, so that it can compact its log. */
  compact(): void {
    const snapshot = this.#host.latestSnapshot();
    if (snapshot === null) return;
    this.#enqueue({ name: "snapshot", snapshot: toWrittenSnapshot(snapshot.meta, snapshot.data) });
  }

  #enqueue(event: WrittenEvent): void {
    this.#set({ queue: [...this.#facts.queue, event] });
  }

  #handleQueue(): void {
    while (this.#facts.queue.length > 0) {
      const [event, ...queue] = this.#facts.queue;
      this.#set({ queue });
      this.#handle(event!);
    }
  }

  #handle(event: WrittenEvent): void {
    const { program } = this.#cluster;
    // Drop a queued command if the member has lost leadership since.
    if (event.name === "command" && this.role !== "leader") return;
    // The member has installed a newer snapshot since, which the leader sent.
    if (event.name === "snapshot" && event.snapshot.lastIncludedIndex <= this.#facts.snapshot.index) return;
    if (event.name === "start") {
      const { memory, answer } = program.start(event);
      this.#memory = memory;
      this.#facts = this.#reader.read(this.#facts, event, answer);
      return;
    }
    const answer = program.call(this.#reader.name, this.#memory!, event);
    this.#facts = this.#reader.read(this.#facts, event, answer);
  }

  #set(changed: Partial<MemberFacts>): void {
    this.#facts = { ...this.#facts, ...changed };
  }

  // ── views ──

  get id(): MemberId {
    return this.#options.id;
  }

  get term(): Term {
    return this.#facts.state.currentTerm;
  }

  get vote(): MemberId | null {
    return this.#reader.idOf(this.#facts.state.votedFor);
  }

  get role(): Role {
    return this.#facts.state.role;
  }

  get leader(): MemberId | null {
    return this.#facts.leader;
  }

  get commit(): LogIndex {
    return Math.max(Math.min(this.#facts.shownCommit, this.lastIndex), this.#facts.snapshot.index);
  }

  get firstIndex(): LogIndex {
    const { log, snapshot } = this.#facts;
    // A log that ends before the snapshot was not cut when the snapshot was installed, and holds nothing of
    // use.
    const isBehind = (log.at(-1)?.index ?? 0) < snapshot.index;
    const first = isBehind ? snapshot.index : log[0]?.index ?? snapshot.index;
    // Many implementations keep a sentinel entry at the start of the log.
    return first === 0 || first === snapshot.index ? first + 1 : first;
  }

  get lastIndex(): LogIndex {
    return lastIndexOf(this.#facts.log, this.#facts.snapshot.index);
  }

  get config(): ConfState {
    return this.#facts.config;
  }

  status(): RaftStatus {
    return statusOf(this.#facts, this, this.#cluster.members);
  }

  entries(from: LogIndex, to: LogIndex): readonly Entry[] {
    return this.#facts.log.filter(({ index }) => index >= from && index <= to);
  }

  termAt(index: LogIndex): Term | null {
    const { log, snapshot } = this.#facts;
    return index === snapshot.index ? snapshot.term : entryIn(log, index)?.term ?? null;
  }
}

/** The student's algorithm for the members of a cluster. */
export function writtenAlgorithm(cluster: WrittenCluster): RaftAlgorithm {
  return {
    start: (options, recovered, host) => WrittenRaft.start(options, recovered, host, cluster),
    restore: (options, capture, host) => WrittenRaft.restore(options, capture, host, cluster),
    refusalOf: (kind) => {
      const lacking = UNSUPPORTED[kind];
      return lacking === undefined ? null : `the Raft that runs here is self-written and has no ${lacking}`;
    },
  };
}

/** The unsupported feature behind each kind of client request. */
const UNSUPPORTED: Readonly<Record<string, string>> = {
  memberAdd: "membership changes",
  memberRemove: "membership changes",
  memberPromote: "membership changes",
  memberUpdate: "membership changes",
  moveLeader: "transfer of leadership",
  leaseGrant: "leases",
};
