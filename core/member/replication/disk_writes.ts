// The writes of a member to its disk, one at a time. Data that arrives during a write waits for the next one,
// so a slow disk makes the writes larger and not their queue longer (group commit).

import { describeState, type LiveOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import { violated } from "../../base/assert.ts";
import type { DiskOp } from "../../base/disk.ts";
import type { LogIndex } from "../../base/ids.ts";
import type { Ready } from "../raft/ready.ts";
import type { Snapshot } from "../raft/types.ts";
import type { Outbox } from "../outbox.ts";

/** What to do when the write is durable. */
interface AfterWrite {
  /**
   * The Ready with messages and entries that wait for this write; null for writes that Raft did not ask for.
   */
  readonly ready: Ready | null;
  /** The member's own snapshot that this write saves. */
  readonly snapshot: Snapshot | null;
}

export const NOTHING_WAITS: AfterWrite = { ready: null, snapshot: null };

export interface WriteInFlight extends AfterWrite {
  readonly writeId: number;
  readonly lastIndex: LogIndex;
}

const STATE = describeState({
  inFlight: plain<WriteInFlight | null>(null),
  nextWriteId: plain(1),
  /** Removals of old segments and snapshots, and a piece of a large snapshot. */
  later: savedAs("housekeeping", plain<readonly DiskOp[]>([])),
  /** Since this start. */
  written: plain<{ readonly count: number; readonly bytes: number }>({ count: 0, bytes: 0 }),
});
export type DiskWritesState = SavedOf<typeof STATE>;

export class DiskWrites {
  readonly #outbox: Outbox;
  readonly #draft: () => string | null;
  readonly #state: LiveOf<typeof STATE>;

  /** @param draft the file that the disk may discard now; see `DiskWrite.draft`. */
  constructor(outbox: Outbox, draft: () => string | null, from?: DiskWritesState) {
    this.#outbox = outbox;
    this.#draft = draft;
    this.#state = STATE.load(from);
  }

  capture(): DiskWritesState {
    return STATE.save(this.#state);
  }

  get isIdle(): boolean {
    return this.#state.inFlight === null;
  }

  /**
   * Whether the write in flight holds a snapshot of the member's own. Until it is durable, another one is no
   * use.
   */
  get savesSnapshot(): boolean {
    return this.#state.inFlight !== null && this.#state.inFlight.snapshot !== null;
  }

  /** Writes issued since this start. */
  get written(): { readonly count: number; readonly bytes: number } {
    return this.#state.written;
  }

  /** Whether operations wait for the next write. */
  get hasLater(): boolean {
    return this.#state.later.length > 0;
  }

  /** Adds operations to the next write, before its own; they never cause one. */
  addLater(ops: readonly DiskOp[]): void {
    if (ops.length > 0) this.#state.later = [...this.#state.later, ...ops];
  }

  /** Removes a file with the next write, instead of whatever was still to be written to it. */
  removeLater(file: string): void {
    this.#state.later = [...this.#state.later.filter((op) => op.file !== file), { kind: "remove", file }];
  }

  issue(ops: readonly DiskOp[], lastIndex: LogIndex, after: AfterWrite): void {
    const writeId = this.#state.nextWriteId++;
    const all = this.#state.later.length === 0 ? ops : [...this.#state.later, ...ops];
    this.#state.later = [];
    this.#state.inFlight = { writeId, lastIndex, ready: after.ready, snapshot: after.snapshot };
    let bytes = 0;
    for (const op of all) if (op.kind === "append" || op.kind === "replace") bytes += op.bytes.length;
    this.#state.written = { count: this.#state.written.count + 1, bytes: this.#state.written.bytes + bytes };
    this.#outbox.trace({ kind: "writeIssued", writeId, bytes, lastIndex });
    // With its mark in the log, a snapshot is no draft any more.
    const draft = after.snapshot === null ? this.#draft() : null;
    const write = draft === null ? { writeId, ops: all } : { writeId, ops: all, draft };
    this.#outbox.push({ kind: "write", write });
  }

  /** The disk reports the write in flight as durable. */
  complete(writeId: number): WriteInFlight {
    const done = this.#state.inFlight;
    if (!(done !== null && done.writeId === writeId)) {
      violated(`write ${writeId} completed, ${done?.writeId} in flight`);
    }
    this.#state.inFlight = null;
    this.#outbox.trace({ kind: "writeDurable", writeId, lastIndex: done.lastIndex });
    return done;
  }
}
