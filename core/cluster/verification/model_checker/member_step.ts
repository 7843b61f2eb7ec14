// One member of a model between two actions: the captured `RaftNode`, its disk, and the write in flight. A
// step restores the node, gives it one input, does the host's part (see core/member/raft/ready.ts; the real
// host is core/member/replication/ready_loop.ts), and captures it again. Time does not pass by itself: a timer
// ends only by an action.

import { InvariantViolation } from "#core/base/assert.ts";
import { utf8 } from "#core/base/bytes.ts";
import type { LogIndex, MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import {
  type ConfState,
  type Entry,
  type HardState,
  type Message,
  message,
  NOTHING_RECOVERED,
  RaftNode,
  type RaftNodeCapture,
  type RaftOptions,
  type RaftRules,
  type Ready,
  type Snapshot,
  type SnapshotMeta,
} from "#core/member/raft/mod.ts";
import type { InvariantName } from "../../violation.ts";
import { canonicalText } from "./relabel.ts";
import type { RecoveredLog } from "#core/member/replication/consensus_state.ts";

/** A write in flight, and what follows when it is durable. */
interface ModelWrite {
  readonly ready: Ready;
  readonly hardState: HardState;
}

export interface ModelMember {
  readonly id: MemberId;
  readonly node: RaftNodeCapture;
  readonly disk: RecoveredLog;
  readonly writing: ModelWrite | null;
  /** A commit index that is written with the next write. */
  readonly hardStateToSave: HardState | null;
  /** The state machine: every applied entry as `entryText`, from index 1 on. */
  readonly machine: readonly string[];
}

export type ModelInput =
  | { readonly kind: "campaign" | "beat" | "written" | "crash" | "compact" }
  | { readonly kind: "propose"; readonly number: number }
  | { readonly kind: "receive"; readonly message: Message };

export type StepOutcome =
  | {
    readonly kind: "done";
    readonly state: ModelMember;
    readonly sent: readonly Message[];
    /** An invariant that the member's step broke. */
    readonly broke: { readonly invariant: InvariantName; readonly message: string } | null;
  }
  /** The member detected a violation itself and stopped. */
  | { readonly kind: "stopped"; readonly why: string };

export interface StepSettings {
  readonly ids: readonly MemberId[];
  readonly rules: RaftRules;
  readonly slowWrites: boolean;
}

/** An entry as a short text: "2.a" is the first proposal, in term 2; "2." is an empty entry. */
export function entryText({ term, data }: Pick<Entry, "term" | "data">): string {
  return `${term}.${[...data].map((byte) => String.fromCharCode(97 + byte)).join("")}`;
}

export function firstState(id: MemberId, settings: StepSettings): ModelMember {
  const disk: RecoveredLog = { hardState: NOTHING_RECOVERED.hardState, snapshot: null, entries: [] };
  return new ModelHost(id, settings, { disk, hardStateToSave: null, writing: null, machine: [] }).started();
}

export function stepMember(state: ModelMember, input: ModelInput, settings: StepSettings): StepOutcome {
  const host = new ModelHost(state.id, settings, state);
  try {
    return host.step(state, input);
  } catch (error) {
    if (error instanceof InvariantViolation) return { kind: "stopped", why: error.message };
    throw error;
  }
}

type HostState = Omit<ModelMember, "id" | "node">;

class ModelHost {
  readonly #id: MemberId;
  readonly #settings: StepSettings;
  readonly #confState: ConfState;
  #node!: RaftNode;
  #disk: RecoveredLog;
  #writing: ModelWrite | null;
  #hardStateToSave: HardState | null;
  #machine: readonly string[];
  #sent: Message[] = [];
  #broke: (StepOutcome & { kind: "done" })["broke"] = null;

  constructor(id: MemberId, settings: StepSettings, state: HostState) {
    this.#id = id;
    this.#settings = settings;
    this.#confState = { ...NOTHING_RECOVERED.snapshot.confState, voters: settings.ids };
    this.#disk = state.disk;
    this.#writing = state.writing;
    this.#hardStateToSave = state.hardStateToSave;
    this.#machine = state.machine;
  }

  started(): ModelMember {
    this.#restart();
    this.#advance();
    return this.#captured();
  }

  step(state: ModelMember, input: ModelInput): StepOutcome {
    if (input.kind === "crash") this.#restart();
    else {
      this.#node = RaftNode.restore(this.#options(), state.node, this.#raftHost());
      this.#handle(input);
    }
    this.#advance();
    return { kind: "done", state: this.#captured(), sent: this.#sent, broke: this.#broke };
  }

  #handle(input: Exclude<ModelInput, { kind: "crash" }>): void {
    const node = this.#node;
    switch (input.kind) {
      case "campaign":
        return node.campaign();
      case "beat":
        return node.tick();
      case "propose":
        node.propose([Uint8Array.of(input.number)]);
        return;
      case "receive":
        return node.step(input.message);
      case "written":
        return this.#written();
      case "compact":
        return this.#compact();
    }
  }

  // --- Handling Ready --

  #advance(): void {
    for (;;) {
      const writable = this.#writing === null;
      if (!this.#node.hasReady(writable)) return;
      const ready = this.#node.takeReady(writable);
      this.#send(ready.messages);
      if (writable) this.#save(ready);
      else this.#apply(ready.committed);
    }
  }

  #save(ready: Ready): void {
    const { hardState, entries, snapshot } = ready;
    const saved = this.#disk.hardState;
    const mustWrite = entries.length > 0 || snapshot !== null ||
      (hardState !== null && (hardState.term !== saved.term || hardState.vote !== saved.vote));
    if (!mustWrite) {
      this.#hardStateToSave = hardState ?? this.#hardStateToSave;
      if (ready.receipt) this.#node.written(ready.receipt);
      return this.#release(ready);
    }
    this.#writing = { ready, hardState: hardState ?? this.#hardStateToSave ?? saved };
    this.#hardStateToSave = null;
    if (!this.#settings.slowWrites) this.#written();
  }

  #written(): void {
    const { ready, hardState } = this.#writing!;
    const { entries, snapshot } = ready;
    this.#writing = null;
    const kept = snapshot !== null ? [] : this.#disk.entries;
    const first = entries[0]?.index ?? Infinity;
    this.#disk = {
      hardState,
      snapshot: snapshot ?? this.#disk.snapshot,
      entries: [...kept.filter(({ index }) => index < first), ...entries],
    };
    if (snapshot !== null) this.#machine = machineOf(snapshot);
    if (ready.receipt) this.#node.written(ready.receipt);
    this.#release(ready);
  }

  #release({ messagesAfterWrite, committed }: Ready): void {
    this.#send(messagesAfterWrite);
    this.#apply(committed);
  }

  #apply(committed: readonly Entry[]): void {
    const last = committed[committed.length - 1];
    if (last === undefined) return;
    this.#machine = [...this.#machine, ...committed.map(entryText)];
    this.#node.applied(last.index);
  }

  #send(messages: readonly Message[]): void {
    for (const one of messages) {
      this.#checkDurability(one);
      this.#sent.push(message({ ...one }));
    }
  }

  /** Checks that a vote or acknowledgement is sent only after it is durable. */
  #checkDurability({ kind, to, term, reject, index }: Message): void {
    const { hardState, snapshot, entries } = this.#disk;
    if (kind === "vote" || (kind === "voteReply" && !reject)) {
      const vote = kind === "vote" ? this.#id : to;
      const isKept = hardState.term > term || (hardState.term === term && hardState.vote === vote);
      if (!isKept) {
        this.#reportBroken(`votes for ${vote} in term ${term}, its disk has ${canonicalText(hardState)}`);
      }
    } else if (kind === "appendReply" && !reject && term === this.#node.term && index > 0) {
      const base = snapshot?.meta.index ?? 0;
      const onDisk = index <= base || entries[index - base - 1]?.term === this.#node.termAt(index);
      if (!onDisk) this.#reportBroken(`acknowledges entry ${index}, which is not on its disk`);
    }
  }

  #reportBroken(message: string): void {
    this.#broke ??= { invariant: "durableBeforeAnswer", message: `${this.#id} ${message}` };
  }

  // --- Snapshots, power

  #compact(): void {
    const index = this.#machine.length;
    const snapshot: Snapshot = { meta: this.#metaAt(index), data: utf8(this.#machine.join()) };
    this.#disk = {
      ...this.#disk,
      snapshot,
      entries: this.#disk.entries.filter((entry) => entry.index > index),
    };
    this.#node.compact(index);
  }

  #metaAt(index: LogIndex): SnapshotMeta {
    return { index, term: this.#node.termAt(index)!, confState: this.#confState };
  }

  /** A crash loses the write in flight as a whole, because recovery removes a torn one. */
  #restart(): void {
    const { hardState, snapshot, entries } = this.#disk;
    this.#writing = null;
    this.#hardStateToSave = null;
    this.#machine = snapshot === null ? [] : machineOf(snapshot);
    this.#node = new RaftNode(this.#options(), {
      hardState,
      snapshot: snapshot?.meta ?? { index: 0, term: 0, confState: this.#confState },
      entries,
      applied: snapshot?.meta.index ?? 0,
    }, this.#raftHost());
  }

  #captured(): ModelMember {
    return withSortedMessages({
      id: this.#id,
      node: withoutTimers(this.#node.capture()),
      disk: this.#disk,
      writing: this.#writing,
      hardStateToSave: this.#hardStateToSave,
      machine: this.#machine,
    });
  }

  #options(): RaftOptions {
    return {
      id: this.#id,
      electionTicks: ELECTION_TICKS,
      heartbeatTicks: 1,
      preVote: false,
      checkQuorum: false,
      readOnly: "safe",
      messageBytesMax: Infinity,
      inflightMessagesMax: 8,
      uncommittedBytesMax: Infinity,
      committedBytesMax: Infinity,
      disableConfChangeValidation: false,
      stepDownOnRemoval: false,
      prng: new Prng(0),
      onEvent: () => {},
      rules: this.#settings.rules,
    };
  }

  #raftHost() {
    return {
      codec: NO_CONF_CHANGES,
      latestSnapshot: () => this.#disk.snapshot,
    };
  }
}

/** More ticks than any model has heartbeats, so that no election timer ends by itself. */
const ELECTION_TICKS = 1_000;

const NO_CONF_CHANGES = {
  encode: () => new Uint8Array(0),
  decode: () => {
    throw new Error("the model checker does not support membership changes");
  },
};

function machineOf({ data }: Snapshot): readonly string[] {
  return data.length === 0 ? [] : String.fromCharCode(...data).split(",");
}

/** Timers are not part of a state: they can end at any time, by an action. */
function withoutTimers(node: RaftNodeCapture): RaftNodeCapture {
  const still = { electionElapsed: 0, heartbeatElapsed: 0, electionDeadline: ELECTION_TICKS };
  return { ...node, core: { ...node.core, ...still } };
}

/**
 * Messages that are sent together have no order in the network, so their order in the queue must not make
 * states different.
 */
export function withSortedMessages(state: ModelMember): ModelMember {
  const { node, writing } = state;
  const { voteRequests, replies } = node.core;
  return {
    ...state,
    node: { ...node, core: { ...node.core, voteRequests: sorted(voteRequests), replies: sorted(replies) } },
    writing: writing && {
      ...writing,
      ready: {
        ...writing.ready,
        messages: [],
        messagesAfterWrite: sorted(writing.ready.messagesAfterWrite),
      },
    },
  };
}

function sorted(messages: readonly Message[]): readonly Message[] {
  if (messages.length < 2) return messages;
  return messages.map((one) => ({ one, text: canonicalText(one) }))
    .sort((a, b) => a.text < b.text ? -1 : a.text > b.text ? 1 : 0)
    .map(({ one }) => one);
}
