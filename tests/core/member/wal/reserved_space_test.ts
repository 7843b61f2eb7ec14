// Tests how a WAL segment's preallocated space is distinguished from its data.

import assert from "node:assert/strict";
import { concatBytes } from "#core/base/bytes.ts";
import { encodeWrite } from "#core/member/wal/record.ts";
import { filesOf } from "#core/base/disk.ts";
import { usedBytes } from "#core/member/wal/reserved_space.ts";

const record = (...body) => ({ kind: "entryNormal", index: 1, term: 1, body: Uint8Array.from(body) });
const log = (...records) => encodeWrite(records, { previousCheck: 0, writeNumber: 0 }).bytes;
const zeros = (count) => new Uint8Array(count);

Deno.test("only the zeros behind the last record are reserved space", () => {
  const endsInZeros = log(record(1, 2, 3), record(...zeros(100)));
  for (const count of [0, 32, 8, 5000]) {
    assert.equal(usedBytesOf(concatBytes([endsInZeros, zeros(count)])), endsInZeros.length, `${count} zeros`);
  }
  assert.equal(usedBytesOf(zeros(64)), 0);
  assert.equal(usedBytesOf(zeros(0)), 0);
});

Deno.test("damaged bytes are left in place for recovery to check", () => {
  const damaged = concatBytes([log(record(1), record(2)), zeros(64)]);
  damaged[0] ^= 1;

  assert.equal(usedBytesOf(damaged), damaged.length);
});

Deno.test("one stray byte anywhere behind the last record is not reserved space", () => {
  for (let at = 0; at < 100; at++) {
    const segment = concatBytes([log(record(1)), zeros(100).with(at, 1)]);

    assert.equal(usedBytesOf(segment), segment.length, `byte ${at}`);
  }
});

Deno.test("a torn record keeps the length that its header declares", () => {
  const cut = concatBytes([log(record(...zeros(100).fill(7))).subarray(0, 60), zeros(500)]);

  assert.equal(usedBytesOf(cut), log(record(...zeros(100))).length);
});

function usedBytesOf(segment: Uint8Array): number {
  return usedBytes({ ...filesOf(new Map([["segment", segment]])), pieceBytes: 1 }, "segment");
}
