// Log compaction (§7): writes a member's own snapshots while the disk has no other work, and then discards the
// entries and files that they cover. snapshots.ts decides when one is taken.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import { predates } from "../behaviour.ts";
import type { MemberOptions } from "../options.ts";
import type { Raft } from "../raft/raft.ts";
import type { Snapshot } from "../raft/types.ts";
import type { WalWriter } from "../wal/wal_writer.ts";
import { type DiskWrites, NOTHING_WAITS } from "./disk_writes.ts";
import type { LogRetention } from "./log_retention.ts";
import type { Snapshots } from "./snapshots.ts";
import type { StateMachine } from "./state_machine.ts";

interface Parts {
  readonly raft: Raft;
  readonly wal: WalWriter;
  readonly writes: DiskWrites;
  readonly snapshots: Snapshots;
  readonly retention: LogRetention;
  /** Election timeouts since the last message of a peer. */
  readonly silentElections: (peer: MemberId) => number;
}

export class LogCompaction {
  readonly #options: MemberOptions;
  readonly #parts: Parts;

  constructor(options: MemberOptions, parts: Parts) {
    this.#options = options;
    this.#parts = parts;
  }

  /**
   * Advances the saving of a snapshot, whose pieces are added to WAL writes. Call this before the Ready
   * loop: its WAL mark goes ahead of waiting entries, because under load it would otherwise starve.
   */
  beforeEntries(): void {
    const { raft, wal, writes, snapshots: { saving } } = this.#parts;
    if (saving === null || writes.hasLater) return;
    const { snapshot, fileCheck } = saving;
    if (fileCheck === null) {
      const op = saving.step();
      if (op !== null) writes.addLater([op]);
    } else if (writes.isIdle) {
      writes.issue(wal.markSnapshot(snapshot.meta, fileCheck), raft.lastIndex, { ready: null, snapshot });
    }
  }

  /** Uses the disk if the Ready loop has left it idle. */
  afterEntries(): void {
    const { raft, wal, writes, snapshots } = this.#parts;
    if (!writes.isIdle) return;
    const snapshot = snapshots.takeUnsaved();
    if (snapshot) {
      const saving = wal.saveSnapshot(snapshot);
      const discardsEarly = this.#options.raft?.rules?.canDiscardLog("writing");
      const cutting = discardsEarly ? wal.release(snapshot.meta.index) : [];
      writes.issue([...cutting, ...saving], raft.lastIndex, { ready: null, snapshot });
    } else if (snapshots.saving && writes.hasLater) writes.issue([], raft.lastIndex, NOTHING_WAITS);
  }

  /** Compacts the log, which is safe only now that the snapshot is durable. */
  onSaved(snapshot: Snapshot, machine: StateMachine): void {
    const { raft, wal, writes, snapshots, retention, silentElections } = this.#parts;
    if (!snapshots.onSaved(snapshot)) return;
    const { index } = snapshot.meta;
    const keepFrom = retention.compactionIndex(index - this.#options.catchUpEntries, {
      raft,
      stateBytes: machine.kv.heldBytes,
      silentElections,
    });
    if (keepFrom >= raft.firstIndex) raft.compact(keepFrom);
    writes.addLater(wal.release(index));
  }

  /** Reads the leader's snapshot, which is on disk by now, and discards what it replaces. */
  install(snapshot: Snapshot): StateMachine {
    const { wal, writes, snapshots } = this.#parts;
    if (snapshots.saving) this.#removeUnfinished(snapshots.saving.file);
    const machine = snapshots.install(snapshot);
    writes.addLater(wal.release(snapshot.meta.index));
    return machine;
  }

  #removeUnfinished(file: string): void {
    const { writes } = this.#parts;
    if (predates(this.#options, "survivesTightDisk")) writes.addLater([{ kind: "remove", file }]);
    else writes.removeLater(file);
  }

  /**
   * The disk has discarded the snapshot that was being saved. Its file is removed once more, for the copies of
   * the disk that journals keep.
   */
  onDiscarded(): void {
    const { snapshots } = this.#parts;
    if (snapshots.saving) this.#removeUnfinished(snapshots.saving.file);
    snapshots.onDiscarded();
  }

  /**
   * Takes a step towards replacing the log up to `index` by a snapshot, which has no compacted history.
   * @returns true once the old files are being removed, or if there are none.
   */
  shrinkDisk(index: LogIndex, machine: StateMachine): boolean {
    const { raft, wal, writes, snapshots } = this.#parts, { segments, mark } = wal.capture();
    // Replaying compacted history at the next start would bring the former size back.
    const hasHistory = machine.kv.compactRevision > 0 && !predates(this.#options, "sizeFollowsLog");
    if (segments.length === 1 && mark === null && !hasHistory) return true;
    if (snapshots.latestIndex < index) {
      const isInstalling = raft.termAt(machine.applied) === null;
      if (!isInstalling && !writes.savesSnapshot) snapshots.take(machine, raft);
      return false;
    }
    if (writes.isIdle && writes.hasLater) writes.issue([], raft.lastIndex, NOTHING_WAITS);
    return !writes.hasLater;
  }
}
