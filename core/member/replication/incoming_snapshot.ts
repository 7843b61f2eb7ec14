// Writes a leader's snapshot to the disk before Raft sees its message, as etcd does. Raft cannot give back a
// snapshot that it has accepted. In this order, a snapshot that does not fit on the disk is only a lost message.
//
//   intercept ─▶ write ─▶ (disk) ─▶ onWritten ─▶ Raft ─▶ the log records that the snapshot is installed
//                            └────▶ onDiscarded: the leader sends another

import type { Message } from "../raft/message.ts";
import type { Raft } from "../raft/raft.ts";
import type { Snapshot } from "../raft/types.ts";
import { snapshotFile, writeSnapshot } from "../wal/snapshot_file.ts";
import type { WalWriter } from "../wal/wal_writer.ts";
import { type DiskWrites, NOTHING_WAITS } from "./disk_writes.ts";

type SnapshotMessage = Message & { readonly snapshot: Snapshot };

export interface IncomingSnapshotState {
  readonly message: SnapshotMessage;
  /** Whether the disk is writing its file now. */
  readonly isWriting: boolean;
}

interface Parts {
  readonly raft: Raft;
  readonly wal: WalWriter;
  readonly writes: DiskWrites;
}

export class IncomingSnapshot {
  readonly #parts: Parts;
  #state: IncomingSnapshotState | null;

  /** @param saved the result of `capture`, to continue a saved run. */
  constructor(parts: Parts, saved: IncomingSnapshotState | null) {
    this.#parts = parts;
    this.#state = saved;
  }

  capture(): IncomingSnapshotState | null {
    return this.#state;
  }

  get isActive(): boolean {
    return this.#state !== null;
  }

  /** The name of the snapshot's file while the disk is writing it, and null at other times. */
  get draft(): string | null {
    return this.#state?.isWriting ? snapshotFile(this.#state.message.snapshot.meta) : null;
  }

  /**
   * Keeps a snapshot that Raft would install. Until that is on disk, appends and further snapshots are dropped:
   * Raft would reject the entries that follow it, and the leader would then send it again.
   * @returns false for a message that goes to Raft now.
   */
  intercept(message: Message): boolean {
    if (this.#state !== null) return message.kind === "append" || message.kind === "snapshot";
    if (!hasSnapshot(message) || !this.#replacesLog(message)) return false;
    this.#state = { message, isWriting: false };
    return true;
  }

  /** Begins to write the file, if the disk is idle. */
  write(): void {
    const { raft, wal, writes } = this.#parts;
    if (this.#state === null || !writes.isIdle) return;
    const { message } = this.#state;
    this.#state = { message, isWriting: true };
    const { identity } = wal.capture();
    const { ops } = writeSnapshot(identity, message.snapshot);
    writes.issue(ops, raft.lastIndex, NOTHING_WAITS);
  }

  /** Call this when any write is durable. */
  onWritten(): void {
    const message = this.#takeWritten();
    if (message === null) return;
    const { raft, writes } = this.#parts;
    const { meta } = message.snapshot;
    raft.step(message);
    // Raft ignores the message if a newer term has begun meanwhile.
    const isInstalled = raft.termAt(meta.index) === meta.term;
    if (!isInstalled) writes.removeLater(snapshotFile(meta));
  }

  /**
   * Call this when the disk has discarded a snapshot's file for lack of room.
   * @returns the message that is lost; null if the file was not this snapshot's.
   */
  onDiscarded(): SnapshotMessage | null {
    const message = this.#takeWritten();
    if (message !== null) this.#parts.writes.removeLater(snapshotFile(message.snapshot.meta));
    return message;
  }

  #takeWritten(): SnapshotMessage | null {
    if (!this.#state?.isWriting) return null;
    const { message } = this.#state;
    this.#state = null;
    return message;
  }

  /**
   * Whether Raft would install this snapshot. Only then is it written, because another could overwrite a file of
   * the same name that this member needs.
   */
  #replacesLog({ term, snapshot: { meta } }: SnapshotMessage): boolean {
    const { raft } = this.#parts;
    if (term < raft.term || meta.index <= raft.commit) return false;
    const logHasLastEntry = raft.termAt(meta.index) === meta.term;
    return !logHasLastEntry;
  }
}

function hasSnapshot(message: Message): message is SnapshotMessage {
  return message.kind === "snapshot" && message.snapshot !== null;
}
