// The bytes of the store against independent references: etcd's own protobuf schema for records, a plain
// comparison of bytes for the order of keys, and for snapshots a forger that produces valid checksums.

import assert from "node:assert/strict";
import { create, toBinary } from "@bufbuild/protobuf";
import { compareBytes, concatBytes, utf8 } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import {
  deleteRangeRequest,
  KvStore,
  putRequest,
  rangeRequest,
  type RangeResponse,
} from "#core/member/kv/mod.ts";
import { AFTER_ALL_KEYS, keyBytesOf, keySpanOf, keyTextOf, spanHolds } from "#core/member/kv/key_text.ts";
import { KvRecord } from "#core/member/kv/record.ts";
import { deletionOf } from "#core/member/kv/record_codec.ts";
import { revisionBytes } from "#core/member/kv/revision.ts";
import { KeyValueSchema } from "#core/member/wire/gen/kv_pb.ts";
import { applyAll, keyValueBytes, put } from "./kv_helpers.ts";

const EDGES = [1, 127, 128, 16_383, 16_384, 2 ** 31, 2 ** 32, Number.MAX_SAFE_INTEGER];
const LEASES = ["", "0000000000000001", "0000000000000080", "00000000ffffffff", "fffffffffffffffe"];

Deno.test("a record has the bytes of etcd's schema, and is read back unchanged", () => {
  for (const number of EDGES) {
    for (const lease of LEASES) {
      for (const length of [0, 1, 127, 128]) {
        const kv = {
          key: utf8("k".repeat(length)),
          value: utf8("v".repeat(length)),
          createRevision: number === 1 ? 0 : 1,
          modRevision: number,
          version: number,
          lease,
        };
        const wire = toBinary(
          KeyValueSchema,
          create(KeyValueSchema, {
            key: kv.key,
            value: kv.value,
            createRevision: BigInt(kv.createRevision),
            modRevision: BigInt(number),
            version: BigInt(number),
            lease: lease === "" ? 0n : BigInt.asIntN(64, BigInt(`0x${lease}`)),
          }),
        );

        assert.deepEqual(keyValueBytes({ ...kv, key: keyTextOf(kv.key) }), wire);
        const read = KvRecord.read({ main: number, sub: 3, isDeletion: false }, wire);
        assert.deepEqual([read?.kv, read?.sub], [kv, 3]);
      }
    }
  }
  const deletion = deletionOf("gone", 7);
  const wire = keyValueBytes(deletion);
  assert.deepEqual(wire, toBinary(KeyValueSchema, create(KeyValueSchema, { key: utf8("gone") })));
  const read = KvRecord.read({ main: 7, sub: 1, isDeletion: true }, wire);
  const { isDeletion: _, ...kv } = { ...deletion, key: utf8("gone") };
  assert.deepEqual([read?.kv, read?.sub], [kv, 1]);
});

Deno.test("bytes that are not a record are refused without an exception", () => {
  const good = keyValueBytes({
    key: "key",
    value: utf8("value"),
    createRevision: 2,
    modRevision: 9,
    version: 3,
  });
  const place = { main: 9, sub: 0, isDeletion: false };
  const refused: Record<string, Uint8Array> = {
    "of another revision": good.with(8, 8),
    "without a version": good.slice(0, 9),
    "with a field that is not known": concatBytes([good, Uint8Array.of(0x38, 1)]),
    "with a value beyond the end": good.with(12, 99),
    "with half a number": concatBytes([good, Uint8Array.of(0x10, 0x80)]),
    "with a number that never ends": concatBytes([good, Uint8Array.of(0x10), new Uint8Array(12).fill(0x80)]),
    "with a number of eleven bytes": concatBytes([
      good,
      Uint8Array.of(0x30),
      new Uint8Array(10).fill(0x80),
      Uint8Array.of(0),
    ]),
    "with a number that is too large": concatBytes([
      good,
      Uint8Array.of(0x10),
      new Uint8Array(9).fill(0xff),
      Uint8Array.of(1),
    ]),
    "that ends after a tag": concatBytes([good, Uint8Array.of(0x10)]),
  };

  assert.notEqual(KvRecord.read(place, good), null);
  // Fields may come in any order.
  const lease = Uint8Array.of(0x30, 5);
  assert.equal(KvRecord.read(place, concatBytes([lease, good]))?.kv.lease, "0000000000000005");
  for (const [what, bytes] of Object.entries(refused)) assert.equal(KvRecord.read(place, bytes), null, what);
});

Deno.test("a revision's bytes sort like the revision, and hold every safe integer and nothing else", () => {
  const places = EDGES.flatMap((main) => [0, ...EDGES].map((sub) => ({ main, sub, isDeletion: false })));
  const bytes = places.map(revisionBytes);

  for (let i = 1; i < bytes.length; i++) assert(compareBytes(bytes[i - 1]!, bytes[i]!) < 0, `${i}`);
  assert.deepEqual(
    revisionBytes({ main: 2 ** 32 + 1, sub: 0, isDeletion: true }),
    Uint8Array.of(0, 0, 0, 1, 0, 0, 0, 1, 0x5f, 0, 0, 0, 0, 0, 0, 0, 0, 0x74),
  );
  assert.equal(revisionBytes({ main: 0, sub: 0, isDeletion: false }).length, 17);
  for (const wrong of [-1, 1.5, 2 ** 53, NaN]) {
    assert.throws(() => revisionBytes({ main: wrong, sub: 0, isDeletion: false }), /no safe integer/);
    assert.throws(() => revisionBytes({ main: 1, sub: wrong, isDeletion: false }), /no safe integer/);
  }
});

Deno.test("keys as text keep their bytes and their order, at any length", () => {
  const keys = [
    "",
    "\0",
    "\0a",
    "a",
    "a\0",
    "b",
    "x".repeat(4096),
    "x".repeat(4097),
    "x".repeat(9000) + "y",
  ].map(utf8);
  keys.push(Uint8Array.of(0xff), Uint8Array.of(0xff, 0xff));
  for (const a of keys) {
    assert.deepEqual(keyBytesOf(keyTextOf(a)), a);
    assert(keyTextOf(a) < AFTER_ALL_KEYS);
    for (const b of keys) {
      const [x, y] = [keyTextOf(a), keyTextOf(b)];
      assert.equal(x < y ? -1 : x > y ? 1 : 0, Math.sign(compareBytes(a, b)));
      // In etcd, an empty range end selects one key, and a single zero byte all keys from there on.
      const isIn = b.length === 0
        ? (key: Uint8Array) => compareBytes(key, a) === 0
        : b.length === 1 && b[0] === 0
        ? (key: Uint8Array) => compareBytes(key, a) >= 0
        : (key: Uint8Array) => compareBytes(key, a) >= 0 && compareBytes(key, b) < 0;
      for (const key of keys) assert.equal(spanHolds(keySpanOf(a, b), keyTextOf(key)), isIn(key));
    }
  }
});

// ── snapshots ──

/**
 * One lease, two records: `a` on the lease, and its deletion. The drawing in kv_snapshot.ts shows the
 * offsets.
 */
function snapshot(): Uint8Array {
  const store = new KvStore();
  applyAll(
    store,
    { kind: "leaseGrant", id: "0000000000000007", ttl: 60 },
    put("a", "1", "0000000000000007"),
    deleteRangeRequest({ key: utf8("a") }),
  );
  return store.encode();
}
const LEASES_AT = 21, RECORDS_AT = LEASES_AT + 8 + 16, FIRST_AT = RECORDS_AT + 8;

/** The bytes after `change`, with a matching checksum. */
function forged(change: (bytes: Uint8Array, view: DataView) => Uint8Array | void): string {
  const bytes = snapshot().slice(0, -4);
  const body = change(bytes, new DataView(bytes.buffer)) ?? bytes;
  const checksum = new Uint8Array(4);
  new DataView(checksum.buffer).setUint32(0, crc32c(body));
  const store = KvStore.decode(concatBytes([body, checksum]));
  return "reason" in store ? store.reason : "believed";
}

Deno.test("a forged snapshot is refused with the reason, although its checksum is right", () => {
  const firstBytes = new DataView(snapshot().buffer).getUint32(FIRST_AT + 17);
  const secondAt = FIRST_AT + 21 + firstBytes;
  const cases: [string, (bytes: Uint8Array, view: DataView) => Uint8Array | void][] = [
    ["believed", () => {}],
    ["it is cut short", (bytes) => bytes.slice(0, 36)],
    ["it is no key-value snapshot", (bytes) => void (bytes[0] = 0x47)],
    ["its format 2 is not known here", (bytes) => void (bytes[4] = 2)],
    ["its revisions, 0 and compacted -1, make no sense", (_, view) => view.setBigUint64(5, 0n)],
    ["its revisions, 3 and compacted 4, make no sense", (_, view) => view.setBigUint64(13, 5n)],
    [
      "its revisions, 9007199254740992 and compacted -1, make no sense",
      (_, view) => view.setBigUint64(5, 2n ** 53n),
    ],
    ["its leases are cut short", (_, view) => view.setBigUint64(LEASES_AT, 99n)],
    ["it has no records", (bytes) => bytes.slice(0, RECORDS_AT + 7)],
    ["its records are cut short", (_, view) => view.setBigUint64(RECORDS_AT, 3n)],
    ["its last record is cut short", (_, view) => view.setUint32(secondAt + 17, 99)],
    ["its record at revision 8.0 cannot be read", (_, view) => view.setBigUint64(FIRST_AT, 8n)],
    ["3 bytes follow its end", (bytes) => concatBytes([bytes, new Uint8Array(3)])],
    [
      "its lease 0000000000000007 has a time to live of 9007199254740992",
      (_, view) => view.setBigUint64(LEASES_AT + 16, 2n ** 53n),
    ],
    ["its records are out of order", (_, view) => view.setBigUint64(secondAt, 1n)],
    ["its record at revision 3 is after its newest, 2", (_, view) => view.setBigUint64(5, 2n)],
    [
      "its record at revision 3 is change 9007199254740992 of it",
      (_, view) => view.setBigUint64(secondAt + 8, 2n ** 53n),
    ],
    ["it deletes a key at revision 3 that did not live", (bytes) => void (bytes[secondAt + 23] = 0x62)],
  ];

  assert.deepEqual(cases.map(([, change]) => forged(change)), cases.map(([reason]) => reason));
});

Deno.test("an impossible history is refused, whatever its source", () => {
  const record = (main: number, sub: number, lease = "") => {
    const kv = { key: `A${sub}`, createRevision: main, modRevision: main, version: 1, lease };
    return KvRecord.read({ main, sub, isDeletion: false }, keyValueBytes(kv))!;
  };
  const summary = (
    records: readonly KvRecord[],
    leases: readonly { id: string; grantedTtl: number }[] = [],
  ) => {
    const store = KvStore.fromHistory({ records, leases, revision: 5, compactRevision: -1 });
    return "reason" in store
      ? store.reason
      : [...store.changesSince(0)].map(({ revision, events }) => `${revision}: ${events.length}`).join();
  };
  const lease = { id: "0000000000000007", grantedTtl: 60 };

  assert.equal(summary([record(2, 0), record(2, 1), record(3, 0)]), "2: 2,3: 1");
  assert.equal(summary([record(2, 0, lease.id)], [lease]), "2: 1");
  assert.equal(
    summary([record(2, 0, lease.id), record(3, 1)]),
    "a key names the lease 0000000000000007, which it lacks",
  );
  assert.equal(summary([], [lease, lease]), "its lease 0000000000000007 cannot be granted");
  assert.equal(
    summary([], [{ ...lease, grantedTtl: -1 }]),
    "its lease 0000000000000007 has a time to live of -1",
  );
  for (const second of [record(2, 0), record(1, 1)]) {
    assert.equal(summary([record(2, 0), second]), "its records are out of order");
  }
  assert.equal(summary([record(2, -1)]), "its record at revision 2 is change -1 of it");
});

Deno.test("keys and values do not keep the whole log entry that contained them in memory", () => {
  const entry = new Uint8Array(1_000_000);
  const store = new KvStore();
  const written = (key: string, value: Uint8Array) => {
    entry.set(utf8(key));
    return putRequest({ key: entry.subarray(0, key.length), value });
  };

  store.apply(written("a", entry.subarray(10)));
  store.apply(written("b", entry.subarray(10, 20)));

  const { kvs } = store.range(rangeRequest({ key: utf8("a"), rangeEnd: utf8("c") })) as RangeResponse;
  const kept = kvs.map(({ key, value }) => [key.buffer === entry.buffer, value.buffer === entry.buffer]);
  assert.deepEqual(kept, [[false, false], [false, false]]);
});

Deno.test("a store that sorts its keys at the end of recovery equals the one that was saved", () => {
  const keys = Array.from({ length: 500 }, (_, i) => `k${(i * 7919) % 500}`);
  const everything = rangeRequest({ key: utf8("\0"), rangeEnd: utf8("\0") });
  const rangeDeletion = deleteRangeRequest({ key: utf8("k2"), rangeEnd: utf8("k3") });
  // A deletion needs the order of the keys before recovery has ended.
  for (const replayed of [[put("k7", "new"), put("a")], [put("z"), rangeDeletion, put("k20")]]) {
    const saved = new KvStore();
    applyAll(saved, ...keys.map((key) => put(key)), deleteRangeRequest({ key: utf8("k7") }));
    const recovered = KvStore.decode(saved.encode(), true) as KvStore;

    for (const store of [saved, recovered]) applyAll(store, ...replayed);
    recovered.sortKeys();

    assert.equal(recovered.keyCount, saved.keyCount);
    assert.deepEqual(
      (recovered.range(everything) as RangeResponse).kvs,
      (saved.range(everything) as RangeResponse).kvs,
    );
  }
});
