// Reads etcd's log from segments built byte by byte: checksum chains over segments, overwritten entries, torn
// writes, damage.

import assert from "node:assert/strict";
import { type EtcdWal, isEtcdSegment, readEtcdWal } from "#core/etcd/snapshot/etcd_wal.ts";
import { readEtcdDir } from "#core/etcd/snapshot/etcd_dir.ts";
import { isInvalidFile } from "#core/etcd/snapshot/invalid_file.ts";
import { headRecord } from "#core/member/wal/segment.ts";
import { encodeWrite } from "#core/member/wal/record.ts";
import { clusterId, memberIdOf } from "#core/base/ids.ts";
import { EtcdLog, SEGMENT_BYTES } from "./etcd_log.ts";
import { message } from "./verdict.ts";

function read(log: EtcdLog): EtcdWal {
  const wal = readEtcdWal(log.segments);
  if (isInvalidFile(wal)) assert.fail(wal.reason);
  return wal;
}

Deno.test("a log continues from segment to segment", () => {
  const log = new EtcdLog().entry(1, 1, "a").state(1, 1).cut().entry(2, 1, "b").state(2, 2).cut();

  const wal = read(log);

  assert.deepEqual(wal.identity, { clusterId: "0000000000000003", memberId: "0000000000000002" });
  assert.deepEqual(wal.hardState, { term: 2, vote: "0000000000000002", commit: 2 });
  assert.deepEqual(wal.entries.map(({ index, term, data }) => [index, term, data.length]), [
    [1, 1, 1],
    [2, 1, 1],
  ]);
  // Without the oldest segments, as after a snapshot, the chain starts from the checksum in the first segment
  // that is left.
  const later = readEtcdWal(log.segments.slice(1));
  assert.ok(!isInvalidFile(later));
  assert.equal(later.entries.length, 1);
});

Deno.test("a log whose last write was torn ends before that write, and other damage is reported", () => {
  const log = new EtcdLog().entry(1, 1, "kept").state(1, 1);
  const start = log.at;
  log.entry(2, 1, "x".repeat(2000)).state(1, 2);
  const { file, bytes } = log.segments[0]!;
  for (const sector of [512, 1024, 1536]) {
    const torn = bytes.slice();
    // Whatever followed, this sector of the entry never reached the disk.
    torn.fill(0, sector, sector + 512);
    const wal = readEtcdWal([{ file, bytes: torn }]);
    assert.ok(!isInvalidFile(wal));
    assert.deepEqual(wal.entries.map(({ index }) => index), [1]);
    // In a segment that others follow, the same damage is no torn write.
    const inner = readEtcdWal([{ file, bytes: torn }, { file: "wal/next", bytes }]);
    assert.match(
      message(inner),
      new RegExp(`^${file}, byte ${start}: a record whose checksum does not match$`),
    );
  }

  const rotten = bytes.slice();
  rotten[start + 700]! ^= 4;
  assert.match(message(readEtcdWal([{ file, bytes: rotten }])), /a record whose checksum does not match$/);
  const alien = new EtcdLog().entry(1, 1, "other").cut();
  assert.match(
    message(readEtcdWal([log.segments[0]!, alien.segments[1]!])),
    /^wal\/0{15}1-0{16}\.wal, byte 0: its checksum does not continue the log before it$/,
  );
});

// etcd 3.4 writes such entries with a higher --max-request-bytes, and does not start on them again.
Deno.test("an entry of more than 10 MB is read, and not taken for a torn write", () => {
  const log = new EtcdLog(12 * 1024 * 1024).entry(1, 1, "x".repeat(11 * 1024 * 1024)).entry(2, 1, "after");

  assert.deepEqual(read(log).entries.map(({ index }) => index), [1, 2]);
});

Deno.test("an entry replaces earlier ones at its index and after it, and a gap is reported", () => {
  const imageOf = (log: EtcdLog) => new Map(log.segments.map(({ file, bytes }) => [file, bytes]));
  const log = new EtcdLog().entry(1, 1).entry(2, 1).entry(3, 1).state(1, 1).entry(2, 2).state(2, 2);

  const member = readEtcdDir(imageOf(log));

  if (isInvalidFile(member)) assert.fail(member.reason);
  assert.deepEqual(member.log.entries.map(({ index, term }) => [index, term]), [[1, 1], [2, 2]]);
  assert.equal(member.log.snapshot, null);
  assert.match(
    message(readEtcdDir(imageOf(new EtcdLog().entry(1, 1).entry(3, 1)))),
    /goes on at entry 3 after 1/,
  );
  assert.match(message(readEtcdDir(imageOf(new EtcdLog().entry(7, 1)))), /goes on at entry 7 after 0/);
  const holed = imageOf(log.cut().cut());
  holed.delete("wal/0000000000000001-0000000000000000.wal");
  assert.match(message(readEtcdDir(holed)), /^the log misses a file before wal\/0{15}2-/);
  assert.match(message(readEtcdDir(new Map())), /does not contain its member/);
});

Deno.test("etcd's segments are distinguished from Flotilla's", () => {
  const identity = { clusterId: clusterId("00000000000000aa"), memberId: memberIdOf(1) };
  const ours = encodeWrite([headRecord(identity, { sequence: 0, firstIndex: 1 })], {
    previousCheck: 0,
    writeNumber: 0,
  });

  assert.ok(isEtcdSegment(new EtcdLog().cut().segments[1]!.bytes));
  assert.ok(!isEtcdSegment(ours.bytes));
  assert.ok(!isEtcdSegment(new Uint8Array(SEGMENT_BYTES)));
  assert.ok(!isEtcdSegment(new Uint8Array(3)));
});

Deno.test("no single wrong byte of a log crashes the reader", () => {
  const log = new EtcdLog().entry(1, 1, "a").entry(2, 1, "bc").state(1, 2);
  const { file, bytes } = log.segments[0]!;
  // The checksum does not cover a record's type, so a wrong one may turn even the hard state into an entry.
  for (let at = 0; at < log.at; at++) {
    for (const flip of [1, 0x80, 0xff]) {
      const bad = bytes.slice();
      bad[at]! ^= flip;
      const result = readEtcdWal([{ file, bytes: bad }]);
      assert.ok(isInvalidFile(result) || result.entries.length <= 3);
    }
  }
});
