// The rules of etcd 3.4's key-value service, one by one.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { storedPairsOf } from "#core/member/kv/stored_pairs.ts";
import { Prng } from "#core/base/prng.ts";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { KeyValue } from "#core/member/kv/requests.ts";
import { deleteRangeRequest, KvStore, prefixEnd, putRequest, rangeRequest } from "#core/member/kv/mod.ts";
import {
  applyAll,
  applyOne,
  compact,
  eventTexts,
  pairs,
  put,
  range,
  type RangeFields,
  refusalText,
} from "./kv_helpers.ts";

const COMPACTED = "etcdserver: mvcc: required revision has been compacted";
const FUTURE = "etcdserver: mvcc: required revision is a future revision";

Deno.test("an empty store is at revision 1 and has not been compacted", () => {
  const store = new KvStore();

  assert.equal(store.revision, 1);
  assert.equal(store.compactRevision, -1);
  assert.deepEqual(range(store, "a"), { kind: "range", revision: 1, kvs: [], more: false, count: 0 });
});

Deno.test("a put raises the revision, keeps createRevision, and counts versions until a deletion", () => {
  const store = new KvStore();

  applyAll(store, put("a", "1"), put("a", "2"), put("b", "3"));
  const beforeDeletion = range(store, "a").kvs[0]!;
  applyAll(store, deleteRangeRequest({ key: utf8("a") }), put("a", "4"));
  const recreated = range(store, "a").kvs[0]!;

  assert.deepEqual(
    [beforeDeletion.createRevision, beforeDeletion.modRevision, beforeDeletion.version],
    [2, 3, 2],
  );
  assert.deepEqual([recreated.createRevision, recreated.modRevision, recreated.version], [6, 6, 1]);
  assert.equal(store.revision, 6);
  assert.equal(store.keyCount, 2);
});

Deno.test("a put returns the previous pair when asked, and keeps value or lease when requested", () => {
  const store = new KvStore();
  applyAll(store, { kind: "leaseGrant", id: "00000000000000aa", ttl: 60 }, put("a", "1", "00000000000000aa"));

  const kept = applyAll(
    store,
    putRequest({ key: utf8("a"), ignoreValue: true, ignoreLease: true, prevKv: true }),
  );
  const leaseDropped = applyAll(store, putRequest({ key: utf8("a"), ignoreValue: true }));
  const missing = store.apply(putRequest({ key: utf8("b"), ignoreValue: true }));

  assert.ok(kept.kind === "put" && kept.prevKv?.version === 1 && kept.revision === 3);
  assert.ok(leaseDropped.kind === "put" && leaseDropped.prevKv === null);
  assert.equal(store.keyValueAt(utf8("a"), 3)?.lease, "00000000000000aa");
  assert.equal(store.keyValueAt(utf8("a"), 4)?.lease, "");
  assert.deepEqual(pairs(range(store, "a").kvs), ["a=1"]);
  assert.equal(refusalText(missing.response), "etcdserver: key not found");
  assert.equal(store.revision, 4, "a refused put changes nothing");
});

Deno.test("a deletion of several keys makes one revision, and one of no key makes none", () => {
  const store = new KvStore();
  applyAll(store, put("a", "1"), put("b", "2"), put("c", "3"));

  const two = applyOne(store, deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("c"), prevKv: true }));
  const none = applyOne(store, deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("c"), prevKv: true }));

  assert.ok(two.response.kind === "deleteRange");
  assert.deepEqual([two.response.deleted, two.response.revision], [2, 5]);
  assert.deepEqual(pairs(two.response.prevKvs), ["a=1", "b=2"]);
  assert.deepEqual(eventTexts(two.events), ["delete a @5", "delete b @5"]);
  assert.deepEqual(none, {
    response: { kind: "deleteRange", revision: 5, deleted: 0, prevKvs: [] },
    events: [],
  });
  assert.equal(store.revision, 5);
  const silent = applyAll(store, deleteRangeRequest({ key: utf8("c") }));
  assert.deepEqual(silent, { kind: "deleteRange", revision: 6, deleted: 1, prevKvs: [] });
});

Deno.test("range answers as etcd does for every combination of limit, order, target, bounds and flags", () => {
  const store = new KvStore();
  // version, create and mod differ in their order: a 1/2/2, b 2/3/6, c 1/4/4, d 1/5/5.
  applyAll(store, put("a", "w"), put("b", "z"), put("c", "x"), put("d", "y"), put("b", "v"));
  const table: [RangeFields & { from?: string; end?: string }, string, boolean, number][] = [
    [{}, "a b c d", false, 4],
    [{ end: "c" }, "a b", false, 2],
    [{ from: "b", end: "" }, "b", false, 1],
    [{ from: "c", end: "b" }, "", false, 0],
    [{ from: "bb", end: "\0" }, "c d", false, 2],
    [{ limit: 4 }, "a b c d", false, 4],
    [{ limit: 3 }, "a b c", true, 4],
    [{ sortOrder: "descend" }, "d c b a", false, 4],
    [{ sortOrder: "descend", limit: 1 }, "d", true, 4],
    [{ sortOrder: "ascend", sortTarget: "value" }, "b a c d", false, 4],
    [{ sortOrder: "descend", sortTarget: "mod", limit: 2 }, "b d", true, 4],
    [{ sortOrder: "descend", sortTarget: "create" }, "d c b a", false, 4],
    [{ sortOrder: "ascend", sortTarget: "version" }, "a c d b", false, 4],
    [{ sortOrder: "descend", sortTarget: "version" }, "b a c d", false, 4],
    // A target without an order sorts in ascending order, and only the pairs within the limit, plus one.
    [{ sortTarget: "value" }, "b a c d", false, 4],
    [{ sortTarget: "value", limit: 1 }, "b", true, 4],
    [{ sortTarget: "mod", limit: 1 }, "a", true, 4],
    [{ sortTarget: "version", limit: 2 }, "a c", true, 4],
    // Bounds remove pairs from the answer, but not from the count.
    [{ minModRevision: 5 }, "b d", false, 4],
    [{ maxModRevision: 4 }, "a c", false, 4],
    [{ minCreateRevision: 3, maxCreateRevision: 4 }, "b c", false, 4],
    [{ minModRevision: 4, limit: 2 }, "b c", true, 4],
    [{ minModRevision: 4, limit: 3 }, "b c d", false, 4],
    [{ countOnly: true, limit: 1 }, "", false, 4],
    [{ countOnly: true, from: "b", end: "" }, "", false, 1],
    [{ revision: 3 }, "a b", false, 2],
    [{ revision: -1 }, "a b c d", false, 4],
  ];

  for (const [{ from = "a", end = "\0", ...fields }, keys, more, count] of table) {
    const response = range(store, from, end, fields);

    const name = JSON.stringify({ from, end, ...fields });
    assert.equal(response.kvs.map((kv) => fromUtf8(kv.key)).join(" "), keys, name);
    assert.deepEqual([response.more, response.count, response.revision], [more, count, 6], name);
  }
});

Deno.test("a keys-only request returns no values and leaves the store's values unchanged", () => {
  const store = new KvStore();
  applyAll(store, put("a", "1"));

  const keysOnly = range(store, "a", "", { keysOnly: true });

  assert.deepEqual(pairs(keysOnly.kvs), ["a="]);
  assert.deepEqual(pairs(range(store, "a").kvs), ["a=1"]);
});

Deno.test("keys are bytes: they order by unsigned byte, and a prefix of 0xff has no end", () => {
  const store = new KvStore();
  const keys = [[0], [0x61], [0x61, 0], [0x61, 0xff], [0x62], [0xff], [0xff, 0xff, 1]].map((k) =>
    new Uint8Array(k)
  );
  for (const key of keys.toReversed()) applyAll(store, putRequest({ key }));

  const ranged = (key: number[], rangeEnd: Uint8Array) =>
    store.range(rangeRequest({ key: new Uint8Array(key), rangeEnd }));

  const all = ranged([0], new Uint8Array([0]));
  assert.ok(all.kind === "range");
  assert.deepEqual(all.kvs.map((kv) => kv.key), keys);
  for (const [prefix, count] of [[[0x61], 3], [[0x61, 0xff], 1], [[0xff], 2], [[0xff, 0xff], 1]] as const) {
    const response = ranged([...prefix], prefixEnd(new Uint8Array(prefix)));
    assert.equal(response.kind === "range" && response.count, count, `prefix ${prefix}`);
  }
});

Deno.test("a past revision is read as it was, and future and compacted ones are refused", () => {
  const store = new KvStore();
  applyAll(
    store,
    put("a", "1"),
    put("a", "2"),
    deleteRangeRequest({ key: utf8("a") }),
    put("a", "3"),
    compact(3),
  );
  const at = (revision: number) => {
    const response = store.range(rangeRequest({ key: utf8("a"), revision }));
    return response.kind === "range" ? pairs(response.kvs).join() : response.message;
  };

  const answers = [1, 2, 3, 4, 5, 6].map(at);

  assert.deepEqual(answers, [COMPACTED, COMPACTED, "a=2", "", "a=3", FUTURE]);
});

Deno.test("compaction keeps the newest version of live keys, drops the rest, and is refused out of order", () => {
  const store = new KvStore();
  applyAll(
    store,
    put("a", "1"),
    put("b", "1"),
    put("a", "2"),
    deleteRangeRequest({ key: utf8("b") }),
    put("c", "1"),
  );
  const attempts: [number, string, number][] = [
    [7, FUTURE, 5],
    // At 4, a@4 is the newest of a; b@3 is still live there and is kept together with its deletion at 5.
    [4, "accepted", 4],
    [4, COMPACTED, 4],
    [3, COMPACTED, 4],
    [0, COMPACTED, 4],
    [5, "accepted", 2],
    [6, "accepted", 2],
  ];

  for (const [revision, expected, recordCount] of attempts) {
    const { response, events } = applyOne(store, compact(revision));

    assert.equal(refusalText(response), expected, `compact ${revision}`);
    assert.equal(store.recordCount, recordCount, `records after compact ${revision}`);
    assert.deepEqual(events, []);
  }
  assert.equal(store.revision, 6);
  assert.equal(store.compactRevision, 6);
  assert.deepEqual(pairs(range(store, "a", "\0").kvs), ["a=2", "c=1"]);
});

Deno.test("compaction frees space, down to the size of the live versions", () => {
  const store = new KvStore();
  const value = "x".repeat(4096);
  const empty = store.sizeBytes;
  for (let i = 0; i < 100; i++) applyAll(store, put("a", value));
  const full = store.sizeBytes;

  applyAll(store, compact(store.revision));

  assert.equal(empty, 20_480);
  assert.ok(full > 100 * 4096 && full < 170 * 4096, `${full} bytes`);
  assert.ok(store.sizeBytes < 53_248, `${store.sizeBytes} bytes`);
});

Deno.test("a lease must exist to be attached to a key, and deletes its keys in one revision, in key order", () => {
  const store = new KvStore();
  const [lease, other] = ["00000000000000aa", "fffffffffffffffe"];
  const grant = (id: string, ttl: number) =>
    refusalText(store.apply({ kind: "leaseGrant", id, ttl }).response);

  const refused = store.apply(put("a", "1", lease)).response;
  const grants = [
    grant(lease, 60),
    grant(lease, 60),
    grant(other, 9_000_000_001),
    grant(other, 9_000_000_000),
    grant("", 1),
  ];
  applyAll(store, put("b", "1", lease), put("a", "1", lease), put("c", "1", lease), put("d", "1", other));
  applyAll(store, put("c", "2"), deleteRangeRequest({ key: utf8("d") }));
  const keysBefore = store.leaseKeys(lease).map(fromUtf8);
  const revoked = applyOne(store, { kind: "leaseRevoke", id: lease });
  const revokedEmpty = applyOne(store, { kind: "leaseRevoke", id: other });
  const revokedAgain = applyOne(store, { kind: "leaseRevoke", id: lease });

  assert.equal(refusalText(refused), "etcdserver: requested lease not found");
  assert.deepEqual(grants, [
    "accepted",
    "etcdserver: lease already exists",
    "etcdserver: too large lease TTL",
    "accepted",
    "etcdserver: requested lease not found",
  ]);
  assert.deepEqual(keysBefore, ["a", "b"]);
  assert.deepEqual(eventTexts(revoked.events), ["delete a @8", "delete b @8"]);
  assert.deepEqual(revoked.response, { kind: "leaseRevoke", revision: 8 });
  assert.deepEqual(revokedEmpty, { response: { kind: "leaseRevoke", revision: 8 }, events: [] });
  assert.equal(refusalText(revokedAgain.response), "etcdserver: requested lease not found");
  assert.deepEqual(store.leases(), []);
  assert.deepEqual(pairs(range(store, "a", "\0").kvs), ["c=2"]);
});

Deno.test("changes are returned by revision from any point that is not compacted", () => {
  const store = new KvStore();
  applyAll(
    store,
    put("a", "1"),
    put("b", "1"),
    put("a", "2"),
    deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("c") }),
  );
  const since = (revision: number) =>
    [...store.changesSince(revision)].flatMap(({ events }) => eventTexts(events));

  assert.deepEqual(since(3), ["put b=1 @3", "put a=2 @4", "delete a @5", "delete b @5"]);
  assert.deepEqual(since(6), []);
  applyAll(store, compact(3));
  assert.deepEqual(since(3), ["put b=1 @3", "put a=2 @4", "delete a @5", "delete b @5"]);
  assert.throws(() => [...store.changesSince(2)], /compacted up to 3/);
});

Deno.test("a sorted range has the order of a plain stable sort, whatever the values share", () => {
  const prng = new Prng(1);
  const comparisons = {
    value: (a: KeyValue, b: KeyValue) => Buffer.compare(a.value, b.value),
    version: (a: KeyValue, b: KeyValue) => a.version - b.version,
    create: (a: KeyValue, b: KeyValue) => a.createRevision - b.createRevision,
    mod: (a: KeyValue, b: KeyValue) => a.modRevision - b.modRevision,
  };
  for (const [count, common] of [[1, ""], [12, ""], [40, ""], [40, "same"], [9_000, "{"]] as const) {
    const store = new KvStore();
    // The parts make values that are equal, that begin other values, and that share more than is skipped at once.
    const letter = () => String.fromCharCode(prng.below(128));
    const part = () => prng.pick(["", "\0", letter(), "é", "b".repeat(6), "c".repeat(300)]);
    for (let at = 0; at < count; at++) {
      store.apply(put(`k${prng.below(2 * count)}`, common + part() + part() + part()));
    }
    const byKey = range(store, "k", "l").kvs;

    for (const sortTarget of ["value", "version", "create", "mod"] as const) {
      for (const [sortOrder, sign] of [["ascend", 1], ["descend", -1]] as const) {
        const { kvs } = range(store, "k", "l", { sortTarget, sortOrder });

        const expected = byKey.toSorted((a, b) => sign * comparisons[sortTarget](a, b));
        const wrongAt = kvs.findIndex((kv, at) => kv.modRevision !== expected[at].modRevision);
        assert.deepEqual(
          [kvs.length, wrongAt],
          [byKey.length, -1],
          `${count}, ${sortOrder} by ${sortTarget}`,
        );
      }
    }
  }
});

Deno.test("sorting a few large values that differ only at their ends takes many steps", () => {
  const store = new KvStore();
  for (let at = 0; at < 200; at++) store.apply(put(`k${at}`, `${at % 20}${"x".repeat(100_000)}${200 - at}`));
  const request = rangeRequest({ key: utf8("k"), rangeEnd: utf8("l"), sortTarget: "value" });

  const stepCount = [...store.readInSteps(request)].length;

  assert(stepCount >= 10, `${stepCount} steps`);
});

Deno.test("a read of one key gives the same response at once as in steps", () => {
  const prng = new Prng(1), store = new KvStore();
  const key = () => utf8(prng.pick(["a", "b", "名字"]));
  for (let round = 0; round < 500; round++) {
    const value = new Uint8Array(prng.pick([0, 5, 5, 5, 300_000]));
    store.apply(prng.chance(300) ? deleteRangeRequest({ key: key() }) : putRequest({ key: key(), value }));
    const request = rangeRequest({
      key: key(),
      revision: prng.pick([0, 0, 0, -1, store.revision >> 1]),
      limit: prng.below(2),
      keysOnly: prng.chance(300),
      countOnly: prng.chance(200),
      minModRevision: prng.pick([0, 0, 0, store.revision]),
    });

    const [atOnce, inSteps] = [store.readAtOnce(request), store.range(request)];

    assert.deepEqual(atOnce, inSteps);
    assert.equal(storedPairsOf(atOnce) === null, storedPairsOf(inSteps) === null);
  }
});
