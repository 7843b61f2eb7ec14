// Contract tests that every Disk implementation must pass. Each host runs them with a fixture that can reopen
// the same disk repeatedly. They wait only for callbacks, never for timers.

import assert from "node:assert/strict";
import type { DiskImage, DiskOp } from "#core/base/disk.ts";
import type { Disk } from "#core/member/ports.ts";

export interface DiskBench {
  /** Reopens the same storage after the previous disk was closed, as happens when a member restarts. */
  open(): Promise<{ disk: Disk; image: DiskImage }>;
  /** Deletes the storage. */
  dispose(): Promise<void>;
}

export interface ContractCase {
  /** The rest of a sentence that begins with the adapter's name. */
  readonly name: string;
  run(bench: DiskBench): Promise<void>;
}

export const DISK_CONTRACT: readonly ContractCase[] = [
  {
    name: "is empty at first",
    async run(bench) {
      const { image } = await bench.open();

      assert.deepEqual([...image.keys()], []);
    },
  },
  {
    name: "persists every kind of operation across a reopen",
    async run(bench) {
      const first = await bench.open();
      await written(first.disk, 1, [
        { kind: "append", file: "wal/a", offsetBytes: 0, bytes: bytes(1, 2, 3) },
        { kind: "append", file: "wal/a", offsetBytes: 3, bytes: bytes(4, 5) },
        { kind: "append", file: "wal/b", offsetBytes: 0, bytes: bytes(9) },
        { kind: "replace", file: "snap/s", bytes: bytes(7, 7) },
      ]);
      await written(first.disk, 2, [
        { kind: "truncate", file: "wal/a", sizeBytes: 4 },
        { kind: "append", file: "wal/a", offsetBytes: 4, bytes: bytes(6) },
        { kind: "replace", file: "snap/s", bytes: bytes(8) },
        { kind: "remove", file: "wal/b" },
      ]);
      first.disk.close();

      const { image } = await bench.open();

      assert.deepEqual(toPlainObject(image), { "snap/s": [8], "wal/a": [1, 2, 3, 4, 6] });
    },
  },
  {
    name: "appends to an existing file after a reopen",
    async run(bench) {
      const first = await bench.open();
      await written(first.disk, 1, [{ kind: "append", file: "wal/a", offsetBytes: 0, bytes: bytes(1) }]);
      first.disk.close();
      const second = await bench.open();
      await written(second.disk, 1, [{ kind: "append", file: "wal/a", offsetBytes: 1, bytes: bytes(2) }]);
      second.disk.close();

      const { image } = await bench.open();

      assert.deepEqual(toPlainObject(image), { "wal/a": [1, 2] });
    },
  },
  {
    name: "lets a file grow again after it was emptied, removed or replaced",
    async run(bench) {
      const first = await bench.open();
      await written(first.disk, 1, [
        { kind: "append", file: "wal/a", offsetBytes: 0, bytes: bytes(1, 2) },
        { kind: "truncate", file: "wal/a", sizeBytes: 0 },
        { kind: "append", file: "wal/a", offsetBytes: 0, bytes: bytes(3) },
        { kind: "append", file: "wal/b", offsetBytes: 0, bytes: bytes(4) },
        { kind: "remove", file: "wal/b" },
        { kind: "append", file: "wal/b", offsetBytes: 0, bytes: bytes(5) },
        { kind: "replace", file: "wal/c", bytes: bytes(6) },
        { kind: "append", file: "wal/c", offsetBytes: 1, bytes: bytes(7) },
      ]);
      first.disk.close();

      const { image } = await bench.open();

      assert.deepEqual(toPlainObject(image), { "wal/a": [3], "wal/b": [5], "wal/c": [6, 7] });
    },
  },
  {
    name: "treats removing a missing file as a success",
    async run(bench) {
      const { disk } = await bench.open();

      await written(disk, 1, [{ kind: "remove", file: "wal/never" }]);
    },
  },
  {
    name: "completes writes in order, and never synchronously",
    async run(bench) {
      const { disk } = await bench.open();
      const order: string[] = [];
      const append = (at: number): DiskOp[] => [
        { kind: "append", file: "wal/a", offsetBytes: at, bytes: bytes(at) },
      ];

      await new Promise<void>((done, failed) => {
        disk.write({ writeId: 1, ops: append(0) }, () => {
          order.push("first");
          disk.write({ writeId: 2, ops: append(1) }, () => {
            order.push("second");
            done();
          }, failed);
          order.push("second asked");
        }, failed);
        order.push("first asked");
      });

      assert.deepEqual(order, ["first asked", "first", "second asked", "second"]);
    },
  },
  {
    name: "completes a write without operations",
    async run(bench) {
      const { disk } = await bench.open();

      await written(disk, 1, []);
    },
  },
  {
    name: "keeps large writes whole",
    async run(bench) {
      const large = new Uint8Array(3 * 1024 * 1024 + 17).map((_, i) => (i * 31) & 0xff);
      const first = await bench.open();
      await written(first.disk, 1, [
        { kind: "append", file: "wal/a", offsetBytes: 0, bytes: large },
        { kind: "replace", file: "snap/s", bytes: large },
      ]);
      first.disk.close();

      const { image } = await bench.open();

      assert.deepEqual(image.get("wal/a"), large);
      assert.deepEqual(image.get("snap/s"), large);
    },
  },
];

/** Resolves when the write is durable, rejects with the disk's message when it failed. */
export function written(disk: Disk, writeId: number, ops: readonly DiskOp[]): Promise<void> {
  return new Promise((resolve, reject) => {
    disk.write({ writeId, ops }, () => resolve(), (why) => reject(new Error(why.text)));
  });
}

function bytes(...values: number[]): Uint8Array {
  return Uint8Array.from(values);
}

function toPlainObject(image: DiskImage): Record<string, number[]> {
  const names = [...image.keys()].sort();
  return Object.fromEntries(names.map((name) => [name, [...image.get(name)!]]));
}
