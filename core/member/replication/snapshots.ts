// The snapshots of a member: taken of its own state, installed from the leader, and sent to followers that
// are too far behind for the log.
//
//   takeIfDue ─▶ saving ─▶ (disk) ─▶ onSaved: only now may the log be compacted
//                             └────▶ onDiscarded: the log keeps growing until the next one is due

import { describeState, type LiveOf, mapOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import { assert } from "../../base/assert.ts";
import { EMPTY_BYTES } from "../../base/bytes.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import type { Raft } from "../raft/raft.ts";
import type { Snapshot, SnapshotMeta } from "../raft/types.ts";
import { predates } from "../behaviour.ts";
import type { MemberOptions } from "../options.ts";
import type { WalIdentity } from "../wal/segment.ts";
import type { Outbox } from "../outbox.ts";
import { SnapshotSaving } from "./snapshot_saving.ts";
import type { StateMachine } from "./state_machine.ts";
import { heldSnapshot, machineOf, piecesOf, snapshotOf, withoutBytes } from "./state_snapshot.ts";

/** Election timeouts without a report after which a sent snapshot counts as lost. */
const REPORT_TIMEOUT_ELECTIONS = 10;

const STATE = describeState({
  /** The newest snapshot on this member's disk. */
  latest: savedAs("latestSnapshot", plain<Snapshot | null>(null)),
  /** A snapshot that waits to be written together with its mark; see `#writesAtOnce`. */
  unsaved: savedAs("snapshotToSave", plain<Snapshot | null>(null)),
  sentAtTick: savedAs("snapshotSentAtTick", mapOf<MemberId, number>()),
});

export interface SnapshotsState extends SavedOf<typeof STATE> {
  /** Steps taken to save `snapshotToSave`. Left out unless it is saved in steps. */
  readonly snapshotSavingSteps?: number;
  /** The last snapshot that did not fit on the disk. Left out if there was none. */
  readonly discardedIndex?: LogIndex;
}

const NONE: readonly MemberId[] = [];

export class Snapshots {
  readonly #options: MemberOptions;
  readonly #outbox: Outbox;
  readonly #state: LiveOf<typeof STATE>;
  /** A snapshot on its way to the disk. */
  #saving: SnapshotSaving | null = null;
  #discardedIndex: LogIndex;

  constructor(options: MemberOptions, outbox: Outbox, from: SnapshotsState) {
    this.#options = options;
    this.#outbox = outbox;
    this.#state = STATE.load(from);
    this.#discardedIndex = from.discardedIndex ?? 0;
    if (this.#state.latest !== null) this.#keep(this.#state.latest);
    if (from.snapshotSavingSteps !== undefined) {
      const snapshot = heldSnapshot(from.snapshotToSave!);
      this.#state.unsaved = null;
      this.#saving = new SnapshotSaving(snapshot, walIdentityOf(options), from.snapshotSavingSteps);
    }
  }

  capture(): SnapshotsState {
    return {
      ...STATE.save(this.#state),
      ...(this.#saving && {
        snapshotToSave: this.#saving.snapshot,
        snapshotSavingSteps: this.#saving.stepCount,
      }),
      ...(this.#discardedIndex > 0 && { discardedIndex: this.#discardedIndex }),
    };
  }

  /** The newest snapshot on this member's disk. */
  get latest(): Snapshot | null {
    return this.#state.latest;
  }

  /** 0 when there is none. */
  get latestIndex(): LogIndex {
    return this.#state.latest?.meta.index ?? 0;
  }

  /** Takes a snapshot when `snapshotCount` entries were applied since the last one, saved or not. */
  takeIfDue(machine: StateMachine, raft: Raft): void {
    const lastIndex = Math.max(this.latestIndex, this.#discardedIndex);
    if (machine.applied - lastIndex >= this.#options.snapshotCount) this.take(machine, raft);
  }

  /** Does nothing while another snapshot waits for the disk, during a compaction, or until passwords are hashed. */
  take(machine: StateMachine, raft: Raft): void {
    const { applied } = machine;
    if (this.#state.unsaved || this.#saving || this.#mustWait(machine)) return;
    const snapshot = snapshotOf(machine, presentMeta(machine, raft));
    if (this.#writesAtOnce && piecesOf(snapshot) === null) this.#state.unsaved = snapshot;
    else this.#saving = new SnapshotSaving(snapshot, walIdentityOf(this.#options));
    this.#outbox.trace({ kind: "snapshot", index: applied, what: "taken", peer: null });
  }

  #mustWait({ kv, auth }: StateMachine): boolean {
    const hashesPasswords = this.#options.hashesPlainPasswords ?? false;
    return kv.isCompacting || (hashesPasswords && auth.usersWithPlainPassword().length > 0);
  }

  /**
   * Whether a small snapshot and its mark share one write, which then must not fail. Old runs do so, and the
   * broken rule that discards the log in that same write.
   */
  get #writesAtOnce(): boolean {
    const discardsEarly = this.#options.raft?.rules?.canDiscardLog("writing") ?? false;
    return discardsEarly || predates(this.#options, "survivesTightDisk");
  }

  /** Takes out the snapshot that waits to be written. */
  takeUnsaved(): Snapshot | null {
    const snapshot = this.#state.unsaved;
    this.#state.unsaved = null;
    return snapshot;
  }

  /** The snapshot that is being saved in steps. */
  get saving(): SnapshotSaving | null {
    return this.#saving;
  }

  /** The snapshot is durable. False when a newer one was installed meanwhile. */
  onSaved(snapshot: Snapshot): boolean {
    // In a restored member, the two are separate objects.
    if (this.#saving?.snapshot.meta.index === snapshot.meta.index) this.#saving = null;
    if (snapshot.meta.index <= this.latestIndex) return false;
    this.#keep(snapshot);
    return true;
  }

  /** Gives up the snapshot that is being saved, because it does not fit on the disk. */
  onDiscarded(): void {
    assert(this.#saving !== null, "the disk has discarded a snapshot, but none is being saved");
    const { index } = this.#saving.snapshot.meta;
    this.#discardedIndex = index;
    this.#saving = null;
    this.#outbox.push({ kind: "snapshotFailed", index, from: null });
  }

  /** Reads the state from a leader's snapshot, which is on disk by now. */
  install(snapshot: Snapshot): StateMachine {
    const { index } = snapshot.meta;
    const machine = machineOf(snapshot);
    assert(machine !== null, `the leader's snapshot at index ${index} cannot be read`);
    this.#keep(withoutBytes(snapshot, machine));
    // An own snapshot that still waits for the disk is older than this one.
    this.#state.unsaved = null;
    this.#saving = null;
    this.#outbox.trace({ kind: "snapshot", index, what: "installed", peer: null });
    return machine;
  }

  /** Drops the data, which would pin a key index and compacted history in memory. */
  #keep(snapshot: Snapshot): void {
    this.#state.latest = this.#sendsSavedState ? snapshot : { meta: snapshot.meta, data: EMPTY_BYTES };
  }

  get #sendsSavedState(): boolean {
    return predates(this.#options, "sendsPresentState");
  }

  /** The snapshot that Raft may send. It has only metadata, and `toSend` adds the data. */
  offered(machine: StateMachine, raft: Raft): Snapshot | null {
    if (this.#sendsSavedState) return this.latest;
    return { meta: presentMeta(machine, raft), data: EMPTY_BYTES };
  }

  /** What a follower gets for the offered snapshot; null when the present state cannot be sent now. */
  toSend(offered: Snapshot, machine: StateMachine, raft: Raft): Snapshot | null {
    if (this.#sendsSavedState) return offered;
    return this.#mustWait(machine) || raft.role !== "leader"
      ? null
      : snapshotOf(machine, presentMeta(machine, raft));
  }

  onSending(peer: MemberId, index: LogIndex, tick: number): void {
    this.#state.sentAtTick.set(peer, tick);
    this.#outbox.trace({ kind: "snapshot", index, what: "sent", peer });
  }

  /** The host has reported how sending ended. */
  onReported(peer: MemberId): void {
    this.#state.sentAtTick.delete(peer);
  }

  /**
   * Takes out the peers with a snapshot that counts as lost. A network may lose a snapshot, or its
   * acknowledgement, without a report, and then the leader would wait for ever.
   */
  takeLost(tick: number): readonly MemberId[] {
    if (this.#options.reportsSnapshots || this.#state.sentAtTick.size === 0) return NONE;
    const ticksMax = REPORT_TIMEOUT_ELECTIONS * this.#options.timing.electionTicks;
    const lost: MemberId[] = [];
    for (const [peer, atTick] of this.#state.sentAtTick) if (tick - atTick >= ticksMax) lost.push(peer);
    for (const peer of lost) this.#state.sentAtTick.delete(peer);
    return lost;
  }
}

function presentMeta({ applied }: StateMachine, raft: Raft): SnapshotMeta {
  return { index: applied, term: raft.termAt(applied)!, confState: raft.config };
}

function walIdentityOf({ clusterId, id }: MemberOptions): WalIdentity {
  return { clusterId, memberId: id };
}
