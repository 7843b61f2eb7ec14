// The core's model of a disk: a few named files, changed by operations that are grouped into writes. The host
// decides what a file is (an IndexedDB key range, a real file, a byte array in the simulator). The core
// decides every byte and the order of the operations.

import { concatBytes } from "./bytes.ts";

/** The files at the moment when the host opened the disk. Names use "/" and need no directories to exist. */
export type DiskImage = ReadonlyMap<string, Uint8Array>;

/** The same files, read in pieces when they are needed. They must not change meanwhile. */
export interface DiskFiles {
  readonly sizes: ReadonlyMap<string, number>;
  /** The preferred size of a read. */
  readonly pieceBytes: number;
  /** The bytes of a range within the file. The caller may keep them. */
  read(file: string, from: number, to: number): Uint8Array;
}

export function filesOf(disk: DiskImage | DiskFiles): DiskFiles {
  if ("sizes" in disk) return disk;
  return {
    sizes: new Map(Array.from(disk, ([file, bytes]) => [file, bytes.length])),
    pieceBytes: Infinity,
    read: (file, from, to) => disk.get(file)!.subarray(from, to),
  };
}

/** Reads all files. */
export function imageOf(files: DiskFiles): DiskImage {
  return new Map(Array.from(files.sizes, ([file, sizeBytes]) => [file, files.read(file, 0, sizeBytes)]));
}

export type DiskOp =
  /** Appends bytes; `offsetBytes` is the file's size before. A file that does not exist has size 0. */
  | {
    readonly kind: "append";
    readonly file: string;
    readonly offsetBytes: number;
    readonly bytes: Uint8Array;
  }
  | { readonly kind: "truncate"; readonly file: string; readonly sizeBytes: number }
  /** Replaces the whole file: after a crash it holds the old bytes or the new ones, never a mixture. */
  | { readonly kind: "replace"; readonly file: string; readonly bytes: Uint8Array }
  | { readonly kind: "remove"; readonly file: string };

/** Appended bytes whose buffer nothing else uses, so a disk may free it once they are written. */
export const disposableBytes = new WeakSet<Uint8Array>();

/**
 * Operations that become durable together, in this order. A crash keeps the first ones, and may cut the last
 * of these at any byte. `writeId` grows by one with each write of a member.
 */
export interface DiskWrite {
  readonly writeId: number;
  readonly ops: readonly DiskOp[];
  /**
   * The file of an unfinished snapshot, on which nothing depends yet. A disk that runs out of space removes
   * it, and performs only the operations on other files.
   */
  readonly draft?: string;
}

/** What remains to do of a write whose draft does not fit. */
export function withoutDraft({ writeId, ops, draft }: DiskWrite): DiskWrite {
  if (draft === undefined) return { writeId, ops };
  return { writeId, ops: [{ kind: "remove", file: draft }, ...ops.filter(({ file }) => file !== draft)] };
}

export function addsToDraft({ ops, draft }: DiskWrite): boolean {
  return ops.some((op) => "bytes" in op && op.file === draft);
}

/** Whether a disk without any free space can finish this write by discarding its draft. */
export function addsOnlyToDraft(write: DiskWrite): boolean {
  return addsToDraft(write) && write.ops.every((op) => !("bytes" in op) || op.file === write.draft);
}

/** The files after these operations. */
export function withOps(image: DiskImage, ops: readonly DiskOp[]): DiskImage {
  const chunks = new Map([...image].map(([file, bytes]) => [file, [bytes]]));
  for (const op of ops) {
    switch (op.kind) {
      case "append":
        if (!chunks.has(op.file)) chunks.set(op.file, []);
        chunks.get(op.file)!.push(op.bytes);
        break;
      case "truncate":
        chunks.set(op.file, [concatBytes(chunks.get(op.file) ?? []).subarray(0, op.sizeBytes)]);
        break;
      case "replace":
        chunks.set(op.file, [op.bytes]);
        break;
      case "remove":
        chunks.delete(op.file);
        break;
    }
  }
  return new Map(
    [...chunks].map(([file, parts]) => [file, parts.length === 1 ? parts[0]! : concatBytes(parts)]),
  );
}
