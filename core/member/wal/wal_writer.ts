// Writes the log: it converts Raft's data into disk operations and never reads. One call is one write. Its
// records become durable together or not at all, and the caller has at most one write in flight. Recovery
// depends on both.
//
// The order around a snapshot, where each step needs the one before to be on disk:
//
//   saveSnapshot:  snapshot file (replace) ──▶ its mark in the log          (one write)
//   release:       remove old segments, oldest first ──▶ remove old snapshots   (a later write)

import { assert, violated } from "../../base/assert.ts";
import type { LogIndex } from "../../base/ids.ts";
import type { DiskOp } from "../../base/disk.ts";
import type { Entry, HardState, Snapshot } from "../raft/types.ts";
import { encodeWrite, recordBytes, type RecordContent, WRITE_NUMBER_COUNT } from "./record.ts";
import {
  entryRecord,
  hardStateRecord,
  HEAD_RECORD_BYTES,
  headRecord,
  markRecord,
  segmentFile,
} from "./segment.ts";
import type { SegmentName, SnapshotMark, WalIdentity } from "./segment.ts";
import { snapshotFile, writeSnapshot } from "./snapshot_file.ts";
import type { LogPosition } from "../raft/log_position.ts";

export interface WalOptions {
  /**
   * A write that would make a segment larger than this opens a new one. A write is never split, so a larger
   * one makes a larger segment. At least 256.
   */
  readonly segmentBytesMax: number;
}

/** The data of one write: the storage part of a Ready, with the same names. */
export interface WalBatch {
  readonly hardState: HardState | null;
  /** Ascending without gaps. The first one replaces everything in the log at its index and beyond. */
  readonly entries: readonly Entry[];
  /** A snapshot from the leader. It replaces the whole log before `entries`. */
  readonly snapshot: Snapshot | null;
  /**
   * Whether an earlier write holds that snapshot's file, so that only its mark is missing. True in every new
   * member. Replays of runs that predate `survivesTightDisk` (behaviour.ts) write both at once.
   */
  readonly isSnapshotStored?: boolean;
}

/** The writer's whole state, as plain data. */
export interface WalWriterState {
  readonly identity: WalIdentity;
  readonly segmentBytesMax: number;
  /** On disk, oldest first. Writes go to the last one. */
  readonly segments: readonly SegmentName[];
  /** Size of the last segment. */
  readonly tailBytes: number;
  /** Header check of the last record. */
  readonly lastCheck: number;
  /** Number of the last write, modulo `WRITE_NUMBER_COUNT`. */
  readonly writeNumber: number;
  readonly lastIndex: LogIndex;
  readonly hardState: HardState | null;
  readonly mark: SnapshotMark | null;
  /** Snapshot files on disk, by ascending index. */
  readonly snapshots: readonly LogPosition[];
}

/** What a write changes in the state, beside its place on disk. */
type Written = Pick<WalWriterState, "lastIndex" | "hardState" | "mark" | "snapshots">;

export class WalWriter {
  #state: WalWriterState;
  /** The last segment and its file name, which is created once for many writes. */
  #tail: { readonly name: SegmentName; readonly file: string } | null = null;

  private constructor(state: WalWriterState) {
    this.#state = state;
  }

  /** A log on an empty disk, after the repairs that recovery returned. */
  static create(identity: WalIdentity, options: WalOptions): { writer: WalWriter; ops: DiskOp[] } {
    assert(options.segmentBytesMax >= 256, `segmentBytesMax ${options.segmentBytesMax} is below 256`);
    const writer = new WalWriter({
      identity,
      segmentBytesMax: options.segmentBytesMax,
      segments: [],
      tailBytes: 0,
      lastCheck: 0,
      writeNumber: WRITE_NUMBER_COUNT - 1,
      lastIndex: 0,
      hardState: null,
      mark: null,
      snapshots: [],
    });
    return { writer, ops: [writer.#write([], writer.#state)] };
  }

  static restore(state: WalWriterState): WalWriter {
    return new WalWriter(state);
  }

  /** The state is replaced and never changed in place, so it can be shared. */
  capture(): WalWriterState {
    return this.#state;
  }

  /** Highest index in the log, or the snapshot's when there is no entry after it. */
  get lastIndex(): LogIndex {
    return this.#state.lastIndex;
  }

  /**
   * The operations that make a Ready durable; none when there is nothing to write.
   * @throws InvariantViolation when the batch would lead to an impossible log: a gap, an overwritten
   * committed entry, a commit index beyond the log, or an entry of a later term than the hard state's.
   */
  append(batch: WalBatch): DiskOp[] {
    const { hardState, entries, snapshot } = batch;
    if (hardState === null && entries.length === 0 && snapshot === null) return [];
    const before = this.#state;
    const ops: DiskOp[] = [];
    const records: RecordContent[] = [];
    let { mark, snapshots, lastIndex } = before;

    if (snapshot !== null) {
      const { index } = snapshot.meta;
      const commit = before.hardState?.commit ?? 0;
      assert(index > commit, `installing a snapshot at ${index}, committed is ${commit}`);
      const { ops: writing, fileCheck } = writeSnapshot(before.identity, snapshot);
      if (!batch.isSnapshotStored) ops.push(...writing);
      ({ mark, snapshots } = this.#withSnapshot({ index, term: snapshot.meta.term, fileCheck }));
      lastIndex = index;
      records.push(markRecord(mark, true));
    }

    if (hardState !== null) records.push(hardStateRecord(hardState));

    const keptState = hardState ?? before.hardState;
    if (entries.length > 0) {
      const firstIndex = entries[0]!.index;
      const floor = Math.max(before.hardState?.commit ?? 0, mark?.index ?? 0);
      if (firstIndex <= floor) {
        violated(`overwriting from ${firstIndex}, committed or snapshotted is ${floor}`);
      }
      if (firstIndex > lastIndex + 1) {
        violated(`appending at ${firstIndex} to a log that ends at ${lastIndex}`);
      }
      lastIndex = firstIndex - 1;
      for (const entry of entries) {
        if (entry.index !== lastIndex + 1) violated(`entry ${entry.index} follows ${lastIndex}`);
        lastIndex = entry.index;
        records.push(entryRecord(entry));
      }
      const { term } = entries.at(-1)!;
      if (term > (keptState?.term ?? 0)) {
        violated(`an entry of term ${term}, the hard state is of ${keptState?.term ?? 0}`);
      }
    }
    const commit = keptState?.commit ?? 0;
    if (commit > lastIndex) violated(`saving commit ${commit}, the log ends at ${lastIndex}`);

    ops.push(this.#write(records, { hardState: keptState, mark, snapshots, lastIndex }));
    return ops;
  }

  /**
   * Writes a snapshot of this member's own state machine: its file, then its mark. Nothing is removed; see
   * `release`.
   * @throws InvariantViolation unless the snapshot is newer than the one before and within the committed log.
   */
  saveSnapshot(snapshot: Snapshot): DiskOp[] {
    const { ops, fileCheck } = writeSnapshot(this.#state.identity, snapshot);
    return [...ops, ...this.markSnapshot(snapshot.meta, fileCheck)];
  }

  /**
   * The second half of `saveSnapshot`: the mark of a file that is on disk, or is written by an earlier
   * operation.
   */
  markSnapshot({ index, term }: LogPosition, fileCheck: number): DiskOp[] {
    assert(
      index <= this.#state.lastIndex,
      `a snapshot at ${index} of a log that ends at ${this.#state.lastIndex}`,
    );
    const { mark, snapshots } = this.#withSnapshot({ index, term, fileCheck });
    return [this.#write([markRecord(mark, false)], { ...this.#state, mark, snapshots })];
  }

  /**
   * Removes what is not needed once entries up to `upToIndex` may be dropped: segments with all valid entries
   * at or below it, and snapshots below it. A restart begins at the newest snapshot, and members release up
   * to it. With the index of an older snapshot, that one is kept as well, in case the newest is damaged. Call
   * this only when the newest snapshot is durable, and at most up to its index.
   */
  release(upToIndex: LogIndex): DiskOp[] {
    const { mark, segments, snapshots } = this.#state;
    assert(
      upToIndex <= (mark?.index ?? 0),
      `releasing up to ${upToIndex}, the snapshot is at ${mark?.index ?? 0}`,
    );
    // When segment k was opened, the log ended at firstIndex - 1, so no valid entry before k has a higher
    // index.
    const oldest = Math.max(0, segments.findLastIndex(({ firstIndex }) => firstIndex <= upToIndex + 1));
    const keptSnapshots = snapshots.filter(({ index }) => index >= upToIndex);
    const ops: DiskOp[] = [
      // Oldest first, so that a crash in between leaves no gap between segments.
      ...segments.slice(0, oldest).map(segmentFile),
      ...snapshots.filter((name) => !keptSnapshots.includes(name)).map(snapshotFile),
    ].map((file) => ({ kind: "remove", file }));
    this.#state = { ...this.#state, segments: segments.slice(oldest), snapshots: keptSnapshots };
    return ops;
  }

  #withSnapshot(added: SnapshotMark): { mark: SnapshotMark; snapshots: LogPosition[] } {
    const { mark, snapshots } = this.#state;
    const { index, term } = added;
    assert(index > (mark?.index ?? 0), `a snapshot at ${index}, the one before is at ${mark?.index ?? 0}`);
    // A snapshot with this index may exist already: it was damaged, and the log continued from an older one.
    const others = snapshots.filter((name) => name.index !== index);
    return { mark: added, snapshots: [...others, { index, term }].sort((a, b) => a.index - b.index) };
  }

  /**
   * One append for the records of one write, in a new segment if they do not fit into the last one. `after`
   * becomes the state.
   */
  #write(records: readonly RecordContent[], after: Written): DiskOp {
    const before = this.#state;
    let { segments, tailBytes } = before;
    let content = records;

    let moreBytes = 0;
    for (const { body } of records) moreBytes += recordBytes(body.length);
    const full = tailBytes + moreBytes > before.segmentBytesMax && tailBytes > HEAD_RECORD_BYTES;
    if (segments.length === 0 || full) {
      const name = { sequence: (segments.at(-1)?.sequence ?? -1) + 1, firstIndex: before.lastIndex + 1 };
      segments = [...segments, name];
      tailBytes = 0;
      // A segment begins with the newest mark and hard state, unless this write has newer ones.
      content = [
        headRecord(before.identity, name),
        ...(before.mark === null || brings(records, "snapshotMark") ? [] : [markRecord(before.mark, false)]),
        ...(before.hardState === null || brings(records, "hardState")
          ? []
          : [hardStateRecord(before.hardState)]),
        ...records,
      ];
    }

    const writeNumber = (before.writeNumber + 1) % WRITE_NUMBER_COUNT;
    const { bytes, lastCheck } = encodeWrite(content, { previousCheck: before.lastCheck, writeNumber });
    const { identity, segmentBytesMax } = before;
    const { lastIndex, hardState, mark, snapshots } = after;
    this.#state = {
      identity,
      segmentBytesMax,
      segments,
      tailBytes: tailBytes + bytes.length,
      lastCheck,
      writeNumber,
      lastIndex,
      hardState,
      mark,
      snapshots,
    };
    const name = segments.at(-1)!;
    if (this.#tail?.name !== name) this.#tail = { name, file: segmentFile(name) };
    return { kind: "append", file: this.#tail.file, offsetBytes: tailBytes, bytes };
  }
}

function brings(records: readonly RecordContent[], kind: RecordContent["kind"]): boolean {
  return records.some((record) => record.kind === kind);
}
