// Saves a snapshot in small steps between the member's other work. Its file begins with the length and the
// checksum of the data, so a large state is encoded twice: to measure it, and to write it. A small one is
// encoded already, and is the only piece.
//
//   measure, measure, … ─▶ head of the file ─▶ piece, piece, … ─▶ mark in the log
//
// A crash in between leaves a file without a mark, which recovery removes.

import { assert } from "../../base/assert.ts";
import { joinedCrc32c, rememberedCrc32c } from "../../base/crc32c.ts";
import { type DiskOp, disposableBytes } from "../../base/disk.ts";
import type { Snapshot } from "../raft/types.ts";
import type { WalIdentity } from "../wal/segment.ts";
import { encodeSnapshot, encodeSnapshotHead, snapshotFile } from "../wal/snapshot_file.ts";
import { partsOf, piecesOf, stateOf } from "./state_snapshot.ts";

/** The bytes measured per step, which takes about a millisecond. */
const MEASURE_STEP_BYTES = 1024 * 1024;

export class SnapshotSaving {
  readonly snapshot: Snapshot;
  readonly #identity: WalIdentity;
  readonly #measuring: Generator<undefined>;
  #pieces: Generator<Uint8Array> | null = null;
  readonly #measured = { sizeBytes: 0, check: 0 };
  #writtenBytes = 0;
  /** Set when everything is measured. */
  #fileCheck: number | null = null;
  #isWritten = false;
  #stepCount = 0;

  /** @param stepCount the number of steps to replay when restoring a captured save. */
  constructor(snapshot: Snapshot, identity: WalIdentity, stepCount = 0) {
    this.snapshot = snapshot;
    this.#identity = identity;
    this.#measuring = this.#measure();
    while (this.#stepCount < stepCount) this.step();
  }

  get stepCount(): number {
    return this.#stepCount;
  }

  get file(): string {
    return snapshotFile(this.snapshot.meta);
  }

  /** The checksum for the WAL mark; null until all operations have been returned. */
  get fileCheck(): number | null {
    return this.#isWritten ? this.#fileCheck : null;
  }

  /** @returns the next operation, or null when this step had none. */
  step(): DiskOp | null {
    assert(!this.#isWritten, "the snapshot is written");
    this.#stepCount += 1;
    if (stateOf(this.snapshot) === null) return this.#writeWhole();
    if (this.#pieces === null) return this.#measuring.next().done ? this.#begin() : null;
    const { done, value: piece } = this.#pieces.next();
    this.#isWritten = done === true;
    return done ? null : this.#append(piece);
  }

  /**
   * Pauses after equal numbers of bytes, however the state is divided, so that a copy takes the same steps.
   */
  *#measure(): Generator<undefined> {
    const parts = partsOf(this.snapshot);
    assert(parts !== null, "a small snapshot is written at once");
    let leftBytes = MEASURE_STEP_BYTES;
    for (const part of parts) {
      const { sizeBytes, check } = this.#measured;
      this.#measured.sizeBytes = sizeBytes + part.length;
      this.#measured.check = joinedCrc32c(check, rememberedCrc32c(part), part.length);
      for (leftBytes -= part.length; leftBytes <= 0; leftBytes += MEASURE_STEP_BYTES) yield;
    }
  }

  #writeWhole(): DiskOp {
    const { bytes, fileCheck } = encodeSnapshot(this.#identity, this.snapshot);
    this.#fileCheck = fileCheck;
    this.#isWritten = true;
    return { kind: "replace", file: this.file, bytes };
  }

  #begin(): DiskOp {
    const { bytes, fileCheck } = encodeSnapshotHead(this.#identity, this.snapshot.meta, this.#measured);
    this.#fileCheck = fileCheck;
    this.#pieces = piecesOf(this.snapshot);
    this.#writtenBytes = bytes.length;
    return { kind: "replace", file: this.file, bytes };
  }

  #append(bytes: Uint8Array): DiskOp {
    const offsetBytes = this.#writtenBytes;
    this.#writtenBytes += bytes.length;
    if (bytes.length === bytes.buffer.byteLength) disposableBytes.add(bytes);

    return { kind: "append", file: this.file, offsetBytes, bytes };
  }
}
