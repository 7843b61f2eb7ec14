// Names and bodies of the log's files and records: each is read back as it was written, and anything else is
// refused.

import assert from "node:assert/strict";
import { concatBytes } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import { EMPTY_CONFIG } from "#core/member/raft/mod.ts";
import { logIdentity } from "#core/member/wal/log_identity.ts";
import {
  BODY_BYTES_MAX,
  decodeHeader,
  encodeWrite,
  listRecords,
  type RecordContent,
  type RecordHeader,
} from "#core/member/wal/record.ts";
import {
  decodeEntry,
  decodeHardState,
  decodeHead,
  decodeMark,
  entryRecord,
  hardStateRecord,
  headRecord,
  markRecord,
  parseSegmentFile,
  segmentFile,
} from "#core/member/wal/segment.ts";
import {
  decodeSnapshot,
  encodeSnapshot,
  parseSnapshotFile,
  snapshotFile,
} from "#core/member/wal/snapshot_file.ts";
import { entry, hardState, IDENTITY, snapshotAt } from "./wal_model.ts";

Deno.test("a file is a segment or a snapshot only if its whole name matches, with safe numbers only", () => {
  const [sequence, firstIndex, index, term] = [3, Number.MAX_SAFE_INTEGER, 9, 2];
  const segment = segmentFile({ sequence, firstIndex });
  const snapshot = snapshotFile({ index, term });

  assert.deepEqual(parseSegmentFile(segment), { sequence, firstIndex });
  assert.deepEqual(parseSnapshotFile(snapshot), { index, term });
  for (const [name, parse] of [[segment, parseSegmentFile], [snapshot, parseSnapshotFile]] as const) {
    const [first, second] = name.match(/[0-9a-f]{16}/g)!;
    const others = [
      `old/${name}`,
      `${name}.tmp`,
      name.toUpperCase(),
      name.replace(first!, "f".repeat(16)),
      name.replace(second!, "f".repeat(16)),
    ];
    for (const other of others) assert.equal(parse(other), null, other);
  }
});

Deno.test("a segment header of any length yields its version, but its other fields only if it is complete", () => {
  const { body } = headRecord(IDENTITY, { sequence: 3, firstIndex: 9 });
  const later = body.slice();
  new DataView(later.buffer).setUint32(4, 2, true);

  assert.deepEqual(decodeHead(body), { kind: "head", identity: IDENTITY, sequence: 3 });
  for (let size = 0; size <= 40; size++) {
    const sized = (bytes: Uint8Array) => concatBytes([bytes, new Uint8Array(8)]).slice(0, size);
    if (size !== body.length) assert.deepEqual(decodeHead(sized(body)), { kind: "malformed" }, `${size}`);
    const expected = size < 8 ? { kind: "malformed" } : { kind: "unknownVersion", version: 2 };
    assert.deepEqual(decodeHead(sized(later)), expected, `${size}`);
  }
  assert.deepEqual(decodeHead(body.slice().fill(0, 16, 24)), { kind: "malformed" }, "member id 0 is invalid");
});

Deno.test("votes (even empty ones), snapshot marks and entries round-trip, and wrong lengths are rejected", () => {
  const headerOf = (content: RecordContent): RecordHeader =>
    decodeHeader(encodeWrite([content], { previousCheck: 0, writeNumber: 0 }).bytes, 0)!;
  const mark = { index: 4, term: 2, fileCheck: 0x11223344 };

  for (const state of [hardState(3, 7), hardState(3, 7, null)]) {
    const record = hardStateRecord(state);
    assert.deepEqual(decodeHardState(headerOf(record), record.body), state);
    assert.equal(decodeHardState(headerOf(record), record.body.slice(1)), null);
    assert.equal(decodeEntry(headerOf(record), record.body), null);
  }
  for (const replacesLog of [true, false]) {
    const record = markRecord(mark, replacesLog);
    assert.deepEqual(decodeMark(headerOf(record), record.body), { mark, replacesLog });
    assert.equal(decodeMark(headerOf(record), concatBytes([record.body, new Uint8Array(1)])), null);
  }
  for (const each of [entry(1, 1), entry(3, 1), entry(5, 1, 0)]) {
    assert.deepEqual(decodeEntry(headerOf(entryRecord(each)), each.data), each);
  }
  assert.throws(() => entryRecord(entry(0, 1)), /an entry at 0/);
});

Deno.test("a snapshot may have no data and no members, but not an incomplete configuration", () => {
  const { index, term } = snapshotAt(1, 1).meta;
  const bare = { meta: { index, term, confState: EMPTY_CONFIG }, data: new Uint8Array(0) };
  const { bytes, fileCheck } = encodeSnapshot(IDENTITY, bare);

  assert.deepEqual(decodeSnapshot(bytes, { index, term, identity: IDENTITY, fileCheck }), bare);
  assert.throws(() => encodeSnapshot(IDENTITY, snapshotAt(0, 0)), /a snapshot at 0/);
  for (let confBytes = 0; confBytes < 24; confBytes++) {
    // The missing part of the configuration is counted as data, and all checksums are corrected.
    const forged = bytes.slice();
    const view = new DataView(forged.buffer);
    view.setUint32(40, confBytes, true);
    view.setUint32(44, crc32c(forged.subarray(64, 64 + confBytes)), true);
    view.setBigUint64(48, BigInt(24 - confBytes), true);
    view.setUint32(56, crc32c(forged.subarray(64 + confBytes)), true);
    const forgedCheck = crc32c(forged.subarray(0, 60));
    view.setUint32(60, forgedCheck, true);
    const found = decodeSnapshot(forged, { index, term, identity: IDENTITY, fileCheck: forgedCheck });
    assert.equal(found, null, `${confBytes} bytes`);
  }
});

Deno.test("a body may be as long as the limit, and no longer", () => {
  const { bytes } = encodeWrite([entryRecord(entry(1, 1))], { previousCheck: 0, writeNumber: 0 });
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const isAccepted = (bodyBytes: number) => {
    view.setUint32(0, bodyBytes, true);
    view.setUint32(28, crc32c(bytes.subarray(0, 28)), true);
    return decodeHeader(bytes, 0) !== null;
  };
  const tooLong = { ...entryRecord(entry(1, 1)), body: new Uint8Array(BODY_BYTES_MAX + 1) };

  assert.deepEqual([BODY_BYTES_MAX, BODY_BYTES_MAX + 1].map(isAccepted), [true, false]);
  assert.throws(() => encodeWrite([tooLong], { previousCheck: 0, writeNumber: 0 }), /a record body of/);
});

Deno.test("the page gets all readable bodies, and one range for everything unreadable", () => {
  const records = [entryRecord(entry(1, 1)), entryRecord(entry(2, 1))];
  const { bytes } = encodeWrite(records, { previousCheck: 0, writeNumber: 0 });
  const views = listRecords(concatBytes([bytes, new Uint8Array(50)]));

  assert.deepEqual(views.slice(0, 2).map(({ body }) => body), records.map(({ body }) => body));
  assert.deepEqual(views.slice(2), [{
    offsetBytes: bytes.length,
    sizeBytes: 50,
    missingBytes: 0,
    state: "unreadable",
    header: null,
    body: new Uint8Array(0),
  }]);
});

Deno.test("a disk's identity comes from the first segment whose head can be read", () => {
  const name = { sequence: 1, firstIndex: 9 };
  const { bytes } = encodeWrite([headRecord(IDENTITY, name)], { previousCheck: 0, writeNumber: 1 });
  const zeroed = [segmentFile({ sequence: 0, firstIndex: 1 }), new Uint8Array(bytes.length)] as const;

  assert.deepEqual(logIdentity(new Map([zeroed, [segmentFile(name), bytes]])), IDENTITY);
  assert.equal(logIdentity(new Map([zeroed])), null);
});
