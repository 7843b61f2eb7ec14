// A few raft nodes with disks and a set of messages in flight, for tests: the test calls every step, and
// nothing happens by itself. A disk completes its writes either at once or when the test does it; a crash
// loses incomplete writes.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { type MemberId, memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import {
  type ConfChange,
  confChangeOf,
  type ConfState,
  EMPTY_CONFIG,
  type Entry,
  type HardState,
  type Message,
  type RaftEvent,
  RaftNode,
  type RaftOptions,
  type Ready,
  type Snapshot,
} from "#core/member/raft/mod.ts";
import { parseChanges, textCodec } from "#tests/raft_testdata/changes.ts";

export const ELECTION_TICKS = 10;

/** The data that survives a crash. */
export interface Disk {
  hardState: HardState;
  snapshot: Snapshot;
  entries: Entry[];
}

export class TestNode {
  readonly id: MemberId;
  readonly disk: Disk;
  readonly events: RaftEvent[] = [];
  raft: RaftNode;
  /** The state machine: every applied payload, by index. Snapshots contain all of it. */
  applied = new Map<number, string>();
  appliedIndex = 0;
  reads: { context: string; index: number }[] = [];
  /** The Ready whose write is in flight. */
  writing: Ready | null = null;
  slowDisk = false;
  isUp = true;
  /** Called with every entry when it is applied. */
  onApply: (entry: Entry) => void = () => {};
  readonly #options: Omit<RaftOptions, "id" | "onEvent">;

  constructor(id: MemberId, disk: Disk, options: Omit<RaftOptions, "id" | "onEvent">) {
    this.id = id;
    this.disk = disk;
    this.#options = options;
    this.raft = this.#recover();
  }

  get options(): RaftOptions {
    return { ...this.#options, id: this.id, onEvent: (event) => this.events.push(event) };
  }

  /** The host of this raft node. */
  readonly host = {
    codec: textCodec,
    latestSnapshot: (): Snapshot | null => this.disk.snapshot.meta.index > 0 ? this.disk.snapshot : null,
  };

  #recover(): RaftNode {
    this.#install(this.disk.snapshot);
    return new RaftNode(this.options, {
      hardState: this.disk.hardState,
      snapshot: this.disk.snapshot.meta,
      entries: this.disk.entries,
      applied: this.disk.snapshot.meta.index,
    }, this.host);
  }

  /**
   * Ends the process and keeps only the disk. Of a write in flight, `keeps` is the number of entries that
   * reach the disk.
   */
  crash(keeps: "nothing" | number): void {
    if (this.writing !== null && keeps !== "nothing") {
      const { snapshot, entries, hardState } = this.writing;
      this.#store({ snapshot, hardState, entries: entries.slice(0, keeps) });
    }
    this.writing = null;
    this.isUp = false;
  }

  restart(): void {
    this.isUp = true;
    this.raft = this.#recover();
  }

  /** Carries out everything that is ready. Returns the messages that may be sent. */
  work(): readonly Message[] {
    const sent: Message[] = [];
    for (;;) {
      const writable = this.writing === null;
      if (!this.raft.hasReady(writable)) return sent;
      const ready = this.raft.takeReady(writable);
      sent.push(...ready.messages);
      for (const { context, index } of ready.reads) this.reads.push({ context: fromUtf8(context), index });
      if (ready.receipt === null) sent.push(...this.#release(ready));
      else {
        this.writing = ready;
        if (!this.slowDisk) sent.push(...this.completeWrite());
      }
    }
  }

  /** Completes the write in flight. Returns the messages that had to wait for it. */
  completeWrite(): readonly Message[] {
    const ready = this.writing!;
    this.writing = null;
    this.#store(ready);
    if (ready.snapshot !== null) this.#install(ready.snapshot);
    this.raft.written(ready.receipt!);
    return this.#release(ready);
  }

  #store({ hardState, snapshot, entries }: Pick<Ready, "hardState" | "snapshot" | "entries">): void {
    if (hardState !== null) {
      // Its commit index is limited to what the log on disk supports.
      this.disk.hardState = hardState;
    }
    if (snapshot !== null) {
      this.disk.snapshot = snapshot;
      this.disk.entries = [];
    }
    const first = entries[0];
    if (first !== undefined) {
      const at = first.index - this.disk.snapshot.meta.index - 1;
      assert(at >= 0 && at <= this.disk.entries.length, `a gap on disk before ${first.index}`);
      this.disk.entries.splice(at, Infinity, ...entries);
    }
    const last = this.disk.snapshot.meta.index + this.disk.entries.length;
    if (this.disk.hardState.commit > last) this.disk.hardState = { ...this.disk.hardState, commit: last };
  }

  #install({ meta, data }: Snapshot): void {
    this.applied = new Map(data.length === 0 ? [] : JSON.parse(fromUtf8(data)));
    this.appliedIndex = meta.index;
  }

  #release(ready: Ready): readonly Message[] {
    for (const entry of ready.committed) {
      assert.equal(entry.index, this.appliedIndex + 1, "entries are applied in order, each once");
      this.onApply(entry);
      const change = confChangeOf(textCodec, entry);
      if (change !== null) this.raft.applyConfChange(change);
      this.applied.set(entry.index, fromUtf8(entry.data));
      this.appliedIndex = entry.index;
    }
    if (ready.committed.length > 0) this.raft.applied(this.appliedIndex);
    return ready.messagesAfterWrite;
  }

  /** Writes a snapshot of the current state to disk and removes the log up to it. */
  compact(): void {
    const index = this.appliedIndex;
    if (index <= this.disk.snapshot.meta.index || this.writing !== null) return;
    const meta = { index, term: this.raft.termAt(index)!, confState: this.raft.config };
    this.disk.entries = this.disk.entries.slice(index - this.disk.snapshot.meta.index);
    this.disk.snapshot = { meta, data: utf8(JSON.stringify([...this.applied])) };
    this.raft.compact(index);
  }

  /** The terms of the log as digits, from its first entry on: "1123". */
  terms(): string {
    const { firstIndex, lastIndex } = this.raft;
    return this.raft.entries(firstIndex, lastIndex).map((entry) => entry.term).join("");
  }
}

export interface ClusterSetup {
  readonly size: number;
  /** Members of the configuration; all of them by default. */
  readonly voters?: readonly number[];
  readonly seed?: number;
  readonly options?: Partial<RaftOptions>;
  /** Terms of the entries that a member starts with, and its hard state. */
  readonly logs?: Readonly<
    Record<number, { readonly terms: string; readonly term?: number; readonly vote?: number }>
  >;
}

export class TestCluster {
  readonly nodes: readonly TestNode[];
  /** Messages in flight, oldest first. */
  bag: Message[] = [];

  constructor({ size, voters, seed = 1, options = {}, logs = {} }: ClusterSetup) {
    const ids = Array.from({ length: size }, (_, i) => memberIdOf(i + 1));
    const confState: ConfState = { ...EMPTY_CONFIG, voters: voters?.map(memberIdOf) ?? ids };
    this.nodes = ids.map((id, i) => {
      const { terms = "", term, vote } = logs[i + 1] ?? {};
      const entries = [...terms].map((digit, at) => entryOf(at + 1, Number(digit)));
      const hardState: HardState = {
        term: term ?? entries.at(-1)?.term ?? 0,
        vote: vote === undefined ? null : memberIdOf(vote),
        commit: 0,
      };
      const snapshot = { meta: { index: 0, term: 0, confState }, data: new Uint8Array(0) };
      return new TestNode(
        id,
        { hardState, snapshot, entries },
        {
          electionTicks: ELECTION_TICKS,
          heartbeatTicks: 1,
          preVote: false,
          checkQuorum: false,
          readOnly: "safe",
          messageBytesMax: Infinity,
          inflightMessagesMax: 256,
          uncommittedBytesMax: Infinity,
          committedBytesMax: Infinity,
          disableConfChangeValidation: false,
          stepDownOnRemoval: false,
          prng: new Prng(seed * 1000 + i),
          ...options,
        },
      );
    });
  }

  /** Member `n`, counted from 1. */
  node(n: number): TestNode {
    return this.nodes[n - 1]!;
  }

  raft(n: number): RaftNode {
    return this.node(n).raft;
  }

  /** Every running member does its work; the messages that it sends are in flight afterwards. */
  work(): void {
    for (const node of this.nodes) if (node.isUp) this.bag.push(...node.work());
  }

  /**
   * Delivers all messages in flight, again and again, until there are none. Messages for which `isLost` is
   * true are lost.
   */
  settle(isLost: (message: Message) => boolean = () => false): void {
    for (let rounds = 0;; rounds++) {
      assert(rounds < 1000, "the cluster never stops sending messages");
      this.work();
      if (this.bag.length === 0) return;
      const batch = this.bag;
      this.bag = [];
      for (const each of batch) if (!isLost(each)) this.deliver(each);
    }
  }

  /** Delivers a message if its receiver is running, and reports the result to the sender of a snapshot. */
  deliver(message: Message): void {
    const node = this.nodes.find(({ id }) => id === message.to);
    if (node?.isUp) node.raft.step(message);
    if (message.kind === "snapshot") this.reportSnapshot(message, node?.isUp === true);
  }

  reportSnapshot(message: Message, ok: boolean): void {
    const sender = this.nodes.find(({ id }) => id === message.from);
    if (sender?.isUp) sender.raft.reportSnapshot(message.to, ok);
  }

  /** Makes `n` the leader by a campaign. */
  elect(n: number): RaftNode {
    this.raft(n).campaign();
    this.settle();
    assert.equal(this.raft(n).role, "leader");
    return this.raft(n);
  }

  tick(n: number, count = 1): void {
    for (let i = 0; i < count; i++) this.raft(n).tick();
  }
}

export function entryOf(index: number, term: number, text = `${term}/${index}`): Entry {
  return { index, term, kind: "normal", data: utf8(text) };
}

/** True for messages to or from one of `members`. */
export function touching(...members: readonly number[]): (message: Message) => boolean {
  const ids = members.map(memberIdOf);
  return ({ from, to }) => ids.includes(from) || ids.includes(to);
}

/** Parses a configuration change such as "v4 r1" (add voter 4, remove member 1). */
export function changeOf(text: string, transition: ConfChange["transition"] = "auto"): ConfChange {
  return { transition, changes: parseChanges(text), context: new Uint8Array(0), requestId: 0n };
}
