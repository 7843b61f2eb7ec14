// The log in memory: everything after the last compaction, and how far each part has been processed.
//
//      compacted │ applied      handed       commit                last
//   ─────────────┼────┴────────────┴────────────┴─────────────────────┤
//             base            durable ─┘  └─ writing ─┘ └── unwritten ┘
//
//   base     the entry before the first one in memory; its term is kept, so that appends can be matched against it
//   applied  applied to the state machine                     applied <= handed <= commit <= last
//   handed   given to the host to be applied
//   durable  on this member's disk; may be ahead of or behind `commit`
//   writing  given to the host to be written, and not yet reported durable
//
// It is etcd's raftLog and unstable in one: entries stay in memory until compaction, so no read waits for a
// disk.

import { LostLog, violated } from "../../base/assert.ts";
import type { LogIndex, Term } from "../../base/ids.ts";
import type { LogPosition } from "./log_position.ts";
import type { Entry, Snapshot } from "./types.ts";

/** The result of `truncateAndAppend`: the entries that were added, and those that were removed. */
export interface AppendEffect {
  readonly first: LogIndex;
  readonly last: LogIndex;
  /** Last index before the append if entries were overwritten, else 0. */
  readonly overwrittenLast: LogIndex;
}

/** A batch that was given to the host to be applied. */
interface AppliedBatch {
  readonly last: LogIndex;
  readonly bytes: number;
  readonly payloadBytes: number;
}

/** The log as plain data, as `capture` gives it. Saved runs have these names. */
export type RaftLogCapture = Readonly<ReturnType<RaftLog["capture"]>>;

const NO_ENTRIES: readonly Entry[] = [];

export class RaftLog {
  #base: LogPosition;
  #entries: Entry[];
  /** Highest committed index. Never falls. */
  #commit: LogIndex;
  #applied: LogIndex;
  #handed: LogIndex;
  #durable: LogIndex;
  /** The first entry that is not part of any write yet. */
  #nextUnwritten: LogIndex;
  /** The highest entry in the write in flight that was not overwritten since the write began. */
  #writingLast: LogIndex = 0;
  #snapshot: Snapshot | null = null;
  #snapshotState: "none" | "waiting" | "writing" = "none";
  #batches: AppliedBatch[] = [];
  #batchesBytes = 0;
  #applyPaused = false;
  readonly #committedBytesMax: number;

  /** A log that was read from disk: `entries` follow `base`, and all of it is durable. */
  constructor(base: LogPosition, entries: readonly Entry[], committedBytesMax: number) {
    assertFollows(base, entries);
    this.#base = base;
    this.#entries = entries.slice();
    this.#commit = base.index;
    this.#applied = base.index;
    this.#handed = base.index;
    this.#durable = base.index + entries.length;
    this.#nextUnwritten = this.#durable + 1;
    this.#committedBytesMax = committedBytesMax;
  }

  get commit(): LogIndex {
    return this.#commit;
  }

  get applied(): LogIndex {
    return this.#applied;
  }

  /** Highest index on this member's disk. */
  get durable(): LogIndex {
    return this.#durable;
  }

  get firstIndex(): LogIndex {
    return this.#base.index + 1;
  }

  get lastIndex(): LogIndex {
    return this.#base.index + this.#entries.length;
  }

  last(): LogPosition {
    const { length } = this.#entries;
    if (length === 0) return this.#base;
    const { index, term } = this.#entries[length - 1]!;
    return { index, term };
  }

  /** The term of the entry at `index`; null when it is compacted or beyond the end. */
  termAt(index: LogIndex): Term | null {
    if (index === this.#base.index) return this.#base.term;
    // An explicit bounds check is much faster than an out-of-bounds read.
    const place = index - this.#base.index - 1;
    return place >= 0 && place < this.#entries.length ? this.#entries[place]!.term : null;
  }

  holds(position: LogPosition): boolean {
    return this.termAt(position.index) === position.term;
  }

  /**
   * Entries `from` to `to`, both included, but no more than fit in `bytesMax`. The first one is always
   * included.
   * @throws InvariantViolation when a part of the range is not in memory.
   */
  slice(from: LogIndex, to: LogIndex, bytesMax = Infinity): readonly Entry[] {
    if (from > to) return NO_ENTRIES;
    if (from <= this.#base.index) {
      violated(`entry ${from} is compacted away, the log begins at ${this.firstIndex}`);
    }
    if (to > this.lastIndex) violated(`entry ${to} is beyond the end ${this.lastIndex}`);
    const start = from - this.#base.index - 1;
    let end = to - this.#base.index;
    if (bytesMax !== Infinity) {
      let bytes = 0;
      for (let at = start; at < end; at++) {
        bytes += entryBytes(this.#entries[at]!);
        if (bytes > bytesMax && at > start) end = at;
      }
    }
    return this.#entries.slice(start, end);
  }

  /** Inserts `entries` at the index of the first one, and removes everything that was there and after it. */
  truncateAndAppend(entries: readonly Entry[]): AppendEffect {
    const first = entries[0]!.index;
    if (first <= this.#commit) {
      violated(`entry ${first} would replace a committed one, commit is ${this.#commit}`);
    }
    if (first > this.lastIndex + 1) {
      violated(`entry ${first} leaves a gap, the log ends at ${this.lastIndex}`);
    }
    const lastBefore = this.lastIndex;
    const truncates = first <= lastBefore;
    if (truncates) this.#truncateFrom(first);
    for (const entry of entries) this.#entries.push(entry);
    return { first, last: this.lastIndex, overwrittenLast: truncates ? lastBefore : 0 };
  }

  /** Removes the entries of a deposed leader. (Paper §5.3, figure 7) */
  #truncateFrom(first: LogIndex): void {
    this.#entries.length = first - this.#base.index - 1;
    this.#durable = Math.min(this.#durable, first - 1);
    this.#nextUnwritten = Math.min(this.#nextUnwritten, first);
    // The write in flight holds entries that were just overwritten. If its completion counted for the entries
    // that are at their indexes by then, this could happen:
    //
    //   1. A (term 2) sends this member entry 5, and its write begins.
    //   2. B (term 3) overwrites entry 5; the new entry waits for the first write.
    //   3. A leads again (term 4) and sends entry 5 of term 2 once more.
    //   4. The first write completes. With several writes in flight, B's entry 5 could still be written over
    //      it, although this member acknowledges A's.
    //
    // So an overwrite also lowers the index up to which the write in flight counts.
    this.#writingLast = Math.min(this.#writingLast, first - 1);
  }

  /**
   * The next position to probe after a log with `term` at `index` did not match: the highest position at or
   * below `index` that has a term of at most `term` in this log. Terms never fall along a log, so every
   * skipped position is certain to differ. A search costs one round per term instead of one per entry. (Paper
   * §5.3, end)
   */
  findConflictByTerm(index: LogIndex, term: Term): LogPosition {
    for (let at = index; at > 0; at--) {
      const ours = this.termAt(at);
      if (ours === null) return { index: at, term: 0 };
      if (ours <= term) return { index: at, term: ours };
    }
    return { index: 0, term: 0 };
  }

  /** Raises the commit index to `index`; false when it is there already. */
  commitTo(index: LogIndex): boolean {
    if (index <= this.#commit) return false;
    if (index > this.lastIndex) {
      throw new LostLog(
        `told to commit ${index}, but the log ends at ${this.lastIndex}: entries once acknowledged are lost`,
      );
    }
    this.#commit = index;
    return true;
  }

  /** True when a committed entry that is not applied yet may change the configuration. */
  hasUnappliedConfChange(): boolean {
    for (let index = this.#applied + 1; index <= this.#commit; index++) {
      if (this.#entries[index - this.#base.index - 1]?.kind !== "normal") return true;
    }
    return false;
  }

  /** Replaces the whole log by a snapshot that must still be written. */
  restoreSnapshot(snapshot: Snapshot): void {
    const { index, term } = snapshot.meta;
    if (index <= this.#commit) violated(`snapshot ${index} is not ahead of commit ${this.#commit}`);
    // The committed entries are part of the snapshot. They stay on disk until the snapshot is written.
    this.#durable = Math.min(this.#durable, this.#commit);
    this.#base = { index, term };
    this.#entries = [];
    this.#commit = index;
    this.#nextUnwritten = index + 1;
    this.#writingLast = 0;
    this.#snapshot = snapshot;
    this.#snapshotState = "waiting";
  }

  /** True from the arrival of a snapshot until its write is durable. */
  hasPendingSnapshot(): boolean {
    return this.#snapshotState !== "none";
  }

  /** True when there is data to write. */
  hasUnwritten(): boolean {
    return this.#snapshotState === "waiting" || this.#nextUnwritten <= this.lastIndex;
  }

  /**
   * Returns everything that is not part of a write yet. Only one write is in flight at a time, until
   * `written` is called.
   */
  takeUnwritten(): { readonly snapshot: Snapshot | null; readonly entries: readonly Entry[] } {
    const entries = this.slice(this.#nextUnwritten, this.lastIndex);
    const snapshot = this.#snapshotState === "waiting" ? this.#snapshot : null;
    this.#nextUnwritten = this.lastIndex + 1;
    this.#writingLast = this.lastIndex;
    if (snapshot !== null) this.#snapshotState = "writing";
    return { snapshot, entries };
  }

  /**
   * The write in flight is durable. It counts for its entries that were not overwritten since.
   * @param snapshotIndex the snapshot that it wrote, 0 for none.
   */
  written(snapshotIndex: LogIndex): void {
    this.#durable = Math.max(this.#durable, this.#writingLast);
    this.#writingLast = 0;
    if (this.#snapshotState !== "writing") return;
    if (this.#snapshot?.meta.index !== snapshotIndex) {
      violated(`snapshot ${snapshotIndex} was written, not ${this.#snapshot?.meta.index}`);
    }
    this.#snapshot = null;
    this.#snapshotState = "none";
  }

  /** True when there are committed entries to apply. */
  hasCommitted(includeUnwritten: boolean): boolean {
    if (this.#applyPaused || this.hasPendingSnapshot()) return false;
    // Entries must be applied in order, so this batch must not overtake one that waits for the write in
    // flight.
    if (!includeUnwritten && this.#handed > this.#applied) return false;
    return this.#handed < this.#appliableLast(includeUnwritten);
  }

  /**
   * Returns committed entries to apply, up to the limit on bytes that are being applied.
   * @param includeUnwritten also entries that are not on disk yet, because the same Ready writes them first.
   */
  takeCommitted(includeUnwritten: boolean): readonly Entry[] {
    if (!this.hasCommitted(includeUnwritten)) return NO_ENTRIES;
    const last = this.#appliableLast(includeUnwritten);
    const room = this.#committedBytesMax - this.#batchesBytes;
    const entries = this.slice(this.#handed + 1, last, room);
    let bytes = 0;
    let payloadBytes = 0;
    for (const entry of entries) {
      bytes += entryBytes(entry);
      payloadBytes += entry.data.length;
    }
    this.#handed += entries.length;
    this.#batches.push({ last: this.#handed, bytes, payloadBytes });
    this.#batchesBytes += bytes;
    // A batch that was cut at the limit must wait as well, or the limit would have no effect.
    this.#applyPaused = this.#batchesBytes >= this.#committedBytesMax || this.#handed < last;
    return entries;
  }

  #appliableLast(includeUnwritten: boolean): LogIndex {
    return includeUnwritten ? this.#commit : Math.min(this.#commit, this.#durable);
  }

  /**
   * The state machine has applied everything up to `index`.
   * @returns the payload bytes of these entries.
   */
  appliedTo(index: LogIndex): number {
    if (index < this.#applied) violated(`applied ${index} after ${this.#applied}`);
    if (index > this.#commit) violated(`applied ${index} beyond commit ${this.#commit}`);
    this.#applied = index;
    this.#handed = Math.max(this.#handed, index);
    let payloadBytes = 0;
    while (this.#batches.length > 0 && this.#batches[0]!.last <= index) {
      const batch = this.#batches.shift()!;
      this.#batchesBytes -= batch.bytes;
      payloadBytes += batch.payloadBytes;
    }
    this.#applyPaused = this.#batchesBytes >= this.#committedBytesMax;
    return payloadBytes;
  }

  /**
   * Removes entries up to `index`, which the host's snapshot covers. An index that is compacted already has
   * no effect.
   */
  compact(index: LogIndex): void {
    if (index <= this.#base.index) return;
    if (index > this.#applied) violated(`compacting ${index} beyond applied ${this.#applied}`);
    const term = this.termAt(index)!;
    this.#entries = this.#entries.slice(index - this.#base.index);
    this.#base = { index, term };
  }

  capture() {
    return {
      base: this.#base,
      entries: this.#entries.slice() as readonly Entry[],
      commit: this.#commit,
      applied: this.#applied,
      handed: this.#handed,
      durable: this.#durable,
      nextUnwritten: this.#nextUnwritten,
      writingLast: this.#writingLast,
      snapshot: this.#snapshot,
      snapshotState: this.#snapshotState,
      batches: this.#batches.slice(),
      applyPaused: this.#applyPaused,
    };
  }

  static restore(capture: RaftLogCapture, committedBytesMax: number): RaftLog {
    const log = new RaftLog(capture.base, capture.entries, committedBytesMax);
    log.#commit = capture.commit;
    log.#applied = capture.applied;
    log.#handed = capture.handed;
    log.#durable = capture.durable;
    log.#nextUnwritten = capture.nextUnwritten;
    log.#writingLast = capture.writingLast;
    log.#snapshot = capture.snapshot;
    log.#snapshotState = capture.snapshotState;
    log.#batches = capture.batches.slice();
    log.#batchesBytes = capture.batches.reduce((sum, batch) => sum + batch.bytes, 0);
    log.#applyPaused = capture.applyPaused;
    return log;
  }
}

/** Size of an entry in raftpb's encoding, which the limits on messages and batches count. */
export function entryBytes(entry: Entry): number {
  const dataBytes = entry.data.length;
  const head = 2 + 1 + varintBytes(entry.term) + 1 + varintBytes(entry.index);
  return dataBytes === 0 ? head : head + 1 + varintBytes(dataBytes) + dataBytes;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest >= 128; rest = Math.floor(rest / 128)) bytes += 1;
  return bytes;
}

/** True when `entries` continue `previous` without a gap, and no term falls or exceeds `termMax`. */
export function isContiguous(previous: LogPosition, entries: readonly Entry[], termMax: Term): boolean {
  let { index, term } = previous;
  for (const entry of entries) {
    if (entry.index !== index + 1 || entry.term < term) return false;
    index = entry.index;
    term = entry.term;
  }
  return term <= termMax;
}

function assertFollows(base: LogPosition, entries: readonly Entry[]): void {
  if (!isContiguous(base, entries, Infinity)) {
    violated(`recovered entries do not continue index ${base.index} of term ${base.term}`);
  }
}
