// A snapshot's bytes restore the whole store, are the same on every member, and are refused when damaged.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { deleteRangeRequest, KvStore, txnRequest } from "#core/member/kv/mod.ts";
import { applyAll, applyOne, compact, decoded, put, range } from "./kv_helpers.ts";

const LEASE = "fffffffffffffffe";

function storeWithEverything(): KvStore {
  const store = new KvStore();
  applyAll(
    store,
    { kind: "leaseGrant", id: LEASE, ttl: 9_000_000_000 },
    { kind: "leaseGrant", id: "0000000000000001", ttl: 5 },
    put("a", "1", LEASE),
    put("\0\u00ff", ""),
    put("b", "x".repeat(300), "0000000000000001"),
    deleteRangeRequest({ key: utf8("b") }),
    compact(4),
    put("a", "2", LEASE),
    txnRequest({ success: [deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("\0") })] }),
    put("c", "3", LEASE),
  );
  return store;
}

Deno.test("a snapshot holds all of very many leases, in the order of their ids", () => {
  const store = new KvStore();
  const ids = Array.from(
    { length: 20_000 },
    (_, i) => ((i * 7_919) % 20_000 + 1).toString(16).padStart(16, "0"),
  );
  for (const id of ids) applyOne(store, { kind: "leaseGrant", id, ttl: 60 });

  const copy = decoded(store.encode());

  assert.deepEqual(copy.leases().map(({ id }) => id), ids.toSorted());
});

Deno.test("a decoded store equals the encoded one and continues like it", () => {
  const original = storeWithEverything();
  const copy = decoded(original.encode());
  const laterRequests = [put("a", "4", LEASE), compact(7), { kind: "leaseRevoke", id: LEASE } as const];

  for (const step of [[], ...laterRequests.map((request) => [request])]) {
    for (const request of step) assert.deepEqual(applyOne(copy, request), applyOne(original, request));

    assert.deepEqual(copy.encode(), original.encode());
    assert.deepEqual(copy.hashKv(), original.hashKv());
    assert.deepEqual(
      [copy.sizeBytes, copy.recordCount, copy.keyCount],
      [original.sizeBytes, original.recordCount, original.keyCount],
    );
    assert.deepEqual(copy.leaseKeys(LEASE), original.leaseKeys(LEASE));
    assert.deepEqual(copy.leases(), original.leases());
  }
});

Deno.test("every missing byte and every flipped bit of a snapshot is detected", () => {
  const bytes = storeWithEverything().encode();

  for (let sizeBytes = 0; sizeBytes < bytes.length; sizeBytes++) {
    assert.ok("reason" in KvStore.decode(bytes.slice(0, sizeBytes)), `cut to ${sizeBytes}`);
  }
  for (let bit = 0; bit < bytes.length * 8; bit++) {
    const damaged = bytes.slice();
    damaged[bit >> 3]! ^= 1 << (bit & 7);
    assert.ok("reason" in KvStore.decode(damaged), `bit ${bit}`);
  }
  const halfWay = bytes.length >> 1;
  assert.deepEqual(KvStore.decode(bytes.with(halfWay, bytes[halfWay]! ^ 1)), {
    kind: "refusal",
    reason: "its checksum does not match",
  });
});

Deno.test("a keyframe stays unchanged while the store continues, and can be restored twice", () => {
  const store = storeWithEverything();
  const bytes = store.encode();
  const readHistory = (frozen: KvStore) => ({
    leaseKeys: frozen.leaseKeys(LEASE),
    ranges: [5, 6, 7, 8].map((revision) => range(frozen, "\0", "\0", { revision })),
  });
  const past = readHistory(store);
  const keyframe = store.capture();
  const changes = [
    put("a", "5"),
    compact(9),
    put("d", "6", LEASE),
    { kind: "leaseRevoke", id: LEASE } as const,
  ];

  applyAll(store, ...changes);
  const first = KvStore.restore(keyframe);
  applyAll(first, ...changes);
  const second = KvStore.restore(keyframe);

  assert.deepEqual(first.encode(), store.encode());
  assert.deepEqual(second.encode(), bytes);
  assert.deepEqual(readHistory(second), past);
  assert.notDeepEqual(store.encode(), bytes);
});

Deno.test("a record in the middle of a long history is found after compaction has rebuilt its chain", () => {
  const store = new KvStore();
  for (let i = 2; i <= 1000; i++) applyAll(store, put("a", `${i}`));
  applyAll(store, compact(500));

  for (let revision = 500; revision <= 1000; revision++) {
    assert.equal(range(store, "a", "", { revision }).kvs[0]!.modRevision, revision);
  }
  assert.equal(store.keyValueAt(utf8("a"), 499), null);
  assert.equal(store.recordCount, 501);
});
