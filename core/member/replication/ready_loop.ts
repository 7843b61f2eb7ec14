// The Ready loop: what a host of Raft must do with each Ready, and in which order. Read it after raft/.
// (raftNode.start in etcdserver/raft.go)
//
//   Raft ─Ready─┬─▶ send `messages` at once
//               └─▶ write entries and hard state ─▶ (disk) ─▶ onWritten ─┬─▶ send `messagesAfterWrite`
//                                                                        └─▶ apply `committed`
//
// One write is in flight at a time. Meanwhile Raft gathers entries for the next one, which is how concurrent
// requests come to share an fsync.

import type { LogIndex } from "../../base/ids.ts";
import type { Message } from "../raft/message.ts";
import type { Raft } from "../raft/raft.ts";
import type { Ready } from "../raft/ready.ts";
import type { Entry, HardState, Snapshot } from "../raft/types.ts";
import type { WalWriter } from "../wal/wal_writer.ts";
import type { DiskWrites } from "./disk_writes.ts";

/** The member around the loop. */
export interface ReadyHost {
  /** Sees each Ready first, for the trace. */
  onReady(ready: Ready): void;
  onReads(reads: Ready["reads"]): void;
  send(message: Message): void;
  /** Sends a vote or an acknowledgement, whose claim is on disk by now. */
  sendDurable(message: Message): void;
  /** Replaces the state machine by the leader's snapshot. */
  install(snapshot: Snapshot): void;
  apply(entries: readonly Entry[]): void;
}

/**
 * A new term or vote causes a write. A new commit index alone is only written together with other data, except
 * when it commits a membership change: a member that lost such an index in a crash would still count on a
 * removed member.
 */
export interface HardStateOnDisk {
  savedHardState: HardState;
  /** A newer one that waits for the next write. */
  hardStateToSave: HardState | null;
  /** Index of the newest membership change that is committed. */
  changeCommitted: LogIndex;
}

interface Parts {
  readonly raft: Raft;
  readonly wal: WalWriter;
  readonly writes: DiskWrites;
  readonly state: HardStateOnDisk;
  /** In the paper, the commit index is volatile. (Figure 2) */
  readonly savesCommit: boolean;
  /**
   * Whether the file of a leader's snapshot is on disk before Raft sees it (incoming_snapshot.ts). False only in
   * replays of runs that predate `survivesTightDisk`.
   */
  readonly isSnapshotStored: boolean;
}

export class ReadyLoop {
  readonly #parts: Parts;
  readonly #host: ReadyHost;

  constructor(parts: Parts, host: ReadyHost) {
    this.#parts = parts;
    this.#host = host;
  }

  /** Processes each Ready that Raft has now. */
  run(): void {
    const { raft, writes, state } = this.#parts;
    while (raft.hasReady(writes.isIdle)) {
      // While the disk is busy, a Ready holds nothing to write.
      const isWritable = writes.isIdle, ready = raft.takeReady(isWritable);
      for (const { kind, index } of ready.committed) if (kind !== "normal") state.changeCommitted = index;
      this.#host.onReady(ready);
      for (const message of ready.messages) this.#host.send(message);
      this.#host.onReads(ready.reads);
      if (!isWritable) this.#host.apply(ready.committed);
      else if (this.#mustWrite(ready)) this.#write(ready);
      else {
        state.hardStateToSave = ready.hardState ?? state.hardStateToSave;
        this.onWritten(ready);
      }
    }
  }

  /** Sends and applies what had to wait until the Ready's data is durable. */
  onWritten(ready: Ready): void {
    if (ready.receipt) this.#parts.raft.written(ready.receipt);
    if (ready.snapshot) this.#host.install(ready.snapshot);
    for (const message of ready.messagesAfterWrite) this.#host.sendDurable(message);
    this.#host.apply(ready.committed);
  }

  /** Writes the newest commit index, as before a clean stop. Has no effect while a write is in flight. */
  saveCommit(): void {
    const { wal, writes, state } = this.#parts;
    if (!writes.isIdle) return;
    const hardState = state.savedHardState = state.hardStateToSave ?? state.savedHardState;
    state.hardStateToSave = null;
    const ops = wal.append({ hardState, entries: [], snapshot: null });
    writes.issue(ops, wal.lastIndex, { ready: null, snapshot: null });
  }

  #mustWrite({ hardState, entries, snapshot }: Ready): boolean {
    const { savedHardState: saved, hardStateToSave, changeCommitted } = this.#parts.state;
    if (entries.length > 0 || snapshot !== null) return true;
    if (hardState !== null && (hardState.term !== saved.term || hardState.vote !== saved.vote)) return true;
    const current = hardState ?? hardStateToSave;
    return current !== null && saved.commit < changeCommitted && current.commit >= changeCommitted;
  }

  #write(ready: Ready): void {
    const { raft, wal, writes, state, savesCommit, isSnapshotStored } = this.#parts;
    const { entries, snapshot, committed } = ready, current = ready.hardState ?? state.hardStateToSave;
    const hardState = current && !savesCommit ? { ...current, commit: 0 } : current;
    const ops = wal.append({ hardState, entries, snapshot, isSnapshotStored });
    if (current) state.savedHardState = current;
    state.hardStateToSave = null;
    // Committed entries that are on disk already do not wait for this write.
    const firstWritten = snapshot ? 0 : entries[0]?.index ?? Infinity;
    let onDiskCount = 0;
    while (onDiskCount < committed.length && committed[onDiskCount]!.index < firstWritten) onDiskCount += 1;
    const waiting = onDiskCount === 0 ? ready : { ...ready, committed: committed.slice(onDiskCount) };
    writes.issue(ops, raft.lastIndex, { ready: waiting, snapshot: null });
    if (onDiskCount > 0) this.#host.apply(committed.slice(0, onDiskCount));
  }
}
