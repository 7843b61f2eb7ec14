// A member splits work on large data into many small steps. These tests count the work per step instead of
// timing it.

import assert from "node:assert/strict";
import { runToEnd } from "#core/base/steps.ts";
import {
  deleteRangeRequest,
  FROM_KEY_END,
  KvStore,
  putRequest,
  rangeRequest,
  type RangeResponse,
  type RequestOp,
  type StoreRead,
  type TxnRequest,
  txnRequest,
  type TxnResponse,
} from "#core/member/kv/mod.ts";
import type { Output, WatchResult } from "#core/member/io.ts";
import { ManualMember } from "./manual_member.ts";
import { equalBytes, utf8 } from "#core/base/bytes.ts";

const VALUE_BYTES = 10_000;
const PUT_COUNT = 1_000;
/** A snapshot of ten times this size must not be written by one step. */
const STEP_BYTES_MAX = 1_000_000;

function put(key: number) {
  return putRequest({ key: utf8(`k${key}`), value: new Uint8Array(VALUE_BYTES).fill(key) });
}

/** The size of each write. */
function writeSizes(outputs: readonly Output[]): number[] {
  return outputs.flatMap((output) => {
    if (output.kind !== "write") return [];
    return output.write.ops.reduce((sum, op) => sum + ("bytes" in op ? op.bytes.length : 0), 0);
  });
}

/** A member that has just begun to save a snapshot of 10 MB. Its writes wait for `finishWrite`. */
function filledMember(): ManualMember {
  const member = ManualMember.alone({ snapshotCount: PUT_COUNT, catchUpEntries: 10 });
  member.sendTogether(Array.from({ length: PUT_COUNT - 10 }, (_, i) => put(i)));
  member.holdsWrites = true;
  for (let i = PUT_COUNT - 10; i < PUT_COUNT; i++) {
    member.send(put(i));
    member.finishWrite();
  }
  return member;
}

Deno.test("a large snapshot is saved in small steps, between other requests, and is read after a restart", () => {
  const member = filledMember();
  const from = member.outputs.length;
  for (let i = 0; member.instance.view().snapshotIndex === 0; i++) {
    assert(i < 1_000, "the snapshot is not saved");
    // With puts and without: the snapshot shares the writes of the log, or has its own.
    if (i % 2 === 0) member.send(put(i));
    else member.tick();
    if (member.isWriting) member.finishWrite();
  }
  const sizes = writeSizes(member.outputs.slice(from));
  member.holdsWrites = false;
  if (member.isWriting) member.finishWrite();

  const after = member.restarted();
  const { kvs } = after.result(rangeRequest({ key: utf8("k7"), serializable: true }), "range");

  assert(sizes.reduce((sum, size) => sum + size) > PUT_COUNT * VALUE_BYTES);
  assert(Math.max(...sizes) < STEP_BYTES_MAX, `a step wrote ${Math.max(...sizes)} bytes`);
  assert(after.instance.view().recovered.snapshotIndex > 0);
  assert.deepEqual(kvs[0]?.value.slice(0, 1), Uint8Array.of(7));
  assert.equal(after.instance.kvHash, member.instance.kvHash);
});

Deno.test("a copy of a member that is saving a large snapshot continues with the same writes", () => {
  const run = (swapsAt: number) => {
    const member = filledMember();
    const from = member.outputs.length;
    for (let i = 0; i < 60; i++) {
      if (i === swapsAt) member.swapForCopy();
      member.tick();
      if (member.isWriting) member.finishWrite();
    }
    return writeSizes(member.outputs.slice(from));
  };

  const undisturbed = run(-1);

  assert(undisturbed.length > 10);
  assert.deepEqual(run(5), undisturbed);
  assert.deepEqual(run(30), undisturbed);
});

const KEY_COUNT = 30_000;
const LEASE = "0000000000000007";
const ALL_KEYS = { key: utf8("\0"), rangeEnd: FROM_KEY_END, serializable: true };

Deno.test("a large range read takes many steps, and returns the data as of its arrival", () => {
  const member = ManualMember.alone();
  for (let from = 0; from < KEY_COUNT; from += 1_000) {
    member.sendTogether(
      Array.from(
        { length: 1_000 },
        (_, i) => putRequest({ key: utf8(`k${from + i}`), value: utf8(String((from + i) * 7919 % 1_000)) }),
      ),
    );
  }
  const reads: Record<string, StoreRead> = {
    "the key count": rangeRequest({ ...ALL_KEYS, countOnly: true }),
    "all pairs": rangeRequest(ALL_KEYS),
    "all keys": rangeRequest({ ...ALL_KEYS, keysOnly: true }),
    "sorted by value": rangeRequest({ ...ALL_KEYS, sortOrder: "descend", sortTarget: "value" }),
    "the first by version": rangeRequest({
      ...ALL_KEYS,
      sortOrder: "ascend",
      sortTarget: "version",
      limit: 3,
    }),
    "the newest": rangeRequest({ ...ALL_KEYS, minModRevision: KEY_COUNT }),
    "all pairs in a transaction": txnRequest({ success: [rangeRequest(ALL_KEYS)] }),
    "a hash of the whole state": { kind: "hash" },
    "a hash of the keys": { kind: "hashKv", revision: 0 },
  };
  for (const [what, read] of Object.entries(reads)) {
    const before = KvStore.restore(member.instance.machine.kv.capture());

    const requestId = member.send(read);
    let stepCount = 0;
    for (; member.responsesTo(requestId).length === 0; stepCount++) {
      assert(stepCount < 100, `${what} is not answered`);
      // Others are answered in between, and a copy of the member continues in the same place.
      member.result(putRequest({ key: utf8("k1"), value: utf8(`${what} ${stepCount}`) }), "put");
      if (stepCount === 1) member.swapForCopy();
      assert.equal(
        member.handle({ kind: "continue" }).some(({ kind }) => kind === "continue"),
        member.responsesTo(requestId).length === 0,
      );
    }

    const { response } = member.responsesTo(requestId)[0]!;
    assert(response.kind === "ok", what);
    const expected = runToEnd(before.readInSteps(read));
    assert(stepCount >= 3, `${what} took ${stepCount} steps`);
    const rangeIn = (answer: { readonly kind: string }) =>
      (answer.kind === "txn" ? (answer as TxnResponse).responses[0] : answer) as RangeResponse;
    if (read.kind === "range" || read.kind === "txn") {
      const [found, sought] = [rangeIn(response.result), rangeIn(expected)];
      assert.deepEqual([...found.kvs], [...sought.kvs], what);
      assert.equal(found.count, sought.count);
    } else {
      assert.equal(
        (response.result as { hash: number }).hash,
        (expected as { hash: number }).hash,
        what,
      );
    }
  }
});

/** A member with `KEY_COUNT` keys, all of them on one lease. */
function memberWithKeys(options = {}): ManualMember {
  const member = ManualMember.alone(options);
  member.result({ kind: "leaseGrant", id: LEASE, ttl: 6_000 }, "leaseGrant");
  for (let from = 0; from < KEY_COUNT; from += 1_000) {
    member.sendTogether(
      Array.from(
        { length: 1_000 },
        (_, i) => putRequest({ key: utf8(`k${from + i}`), value: utf8("x"), lease: LEASE }),
      ),
    );
  }
  return member;
}

const everything = deleteRangeRequest({ key: utf8("\0"), rangeEnd: FROM_KEY_END });
/** As many puts as there are keys. A nested transaction may have the operations that its parent has left. */
function nestedPuts(): TxnRequest {
  const list = (length: number, op: (i: number) => RequestOp) =>
    txnRequest({ success: Array.from({ length }, (_, i) => op(i)) });
  return list(
    50,
    (a) => list(50, (b) => list(KEY_COUNT / 2_500, (c) => putRequest({ key: utf8(`k${a}.${b}.${c}`) }))),
  );
}
for (
  const [what, request] of Object.entries({
    "a deletion of very many keys": everything,
    "a transaction with such a deletion": txnRequest({
      success: [everything, putRequest({ key: utf8("new") })],
    }),
    "a transaction with very many puts in nested ones": nestedPuts(),
    "revoking a lease with very many keys": { kind: "leaseRevoke", id: LEASE } as const,
  })
) {
  Deno.test(`${what} takes many steps, and appears atomic`, () => {
    const member = memberWithKeys();
    const expected = KvStore.restore(member.instance.machine.kv.capture());
    const later = putRequest({ key: utf8("later"), value: utf8("y") });
    for (const each of [request, later]) expected.apply(each);
    const keyCount = () =>
      member.result(
        rangeRequest({ ...ALL_KEYS, countOnly: true, limit: 1, key: utf8("k1"), rangeEnd: utf8("k11") }),
        "range",
      ).count;
    const countBefore = keyCount();

    const requestId = member.send(request), laterId = member.send(later);
    let stepCount = 0;
    for (; member.responsesTo(requestId).length === 0; stepCount++) {
      assert(stepCount < 200, "the request is not answered");
      assert.equal(keyCount(), countBefore, "readers see the keys as before");
      assert.equal(member.responsesTo(laterId).length, 0, "later changes wait");
      if (stepCount === 5) member.swapForCopy();
      member.handle({ kind: "continue" });
    }

    assert(stepCount > KEY_COUNT / 2_048, `${stepCount} steps`);
    assert.equal(member.responsesTo(laterId).length, 1);
    assert.deepEqual(member.instance.machine.kv.encode(), expected.encode());
    assert.ok(equalBytes(member.restarted().instance.machine.kv.encode(), expected.encode()));
  });
}

Deno.test("in behaviour 3, a compaction waits for up-to-date watches to read a large deletion", () => {
  const member = memberWithKeys({ behaviour: 3 });
  const { revision } = member.instance.machine.kv;
  const streams = [0, 2].map((startRevision) => {
    const stream = member.send({ kind: "watch", requireLeader: false });
    const create = { ...ALL_KEYS, startRevision, watchId: 0, prevKv: true, noPut: false, noDelete: false };
    member.handle({
      kind: "streamMessage",
      requestId: stream,
      message: { kind: "create", create: { ...create, progressNotify: false, fragment: false } },
    });
    return stream;
  });
  const later = putRequest({ key: utf8("later") });

  const [, compaction, put] = member.sendTogether([
    everything,
    { kind: "compact", revision: revision + 1, physical: false },
    later,
  ]);
  let waited = 0;
  for (let i = 0; member.responsesTo(put!).length === 0; i++) {
    assert(i < 1_000, "the put is not answered");
    if (i % 20 === 7) member.swapForCopy();
    member.handle({ kind: "continue" });
    const hasDeletion = member.instance.machine.kv.revision > revision;
    if (hasDeletion && member.responsesTo(compaction!).length === 0) waited += 1;
  }
  member.handle({ kind: "responsesAcked", requestId: streams[1]!, count: 16 });

  const updates = streams.map((stream) =>
    member.responsesTo(stream).flatMap(({ response }) =>
      response.kind === "ok" ? [response.result as WatchResult] : []
    )
  );
  const deletions = updates[0]!.flatMap(({ events }) => events.filter(({ kind }) => kind === "delete"));
  assert.equal(deletions.length, KEY_COUNT);
  assert(deletions.every(({ prevKv }) => prevKv?.value.length === 1));
  assert(waited > 3, `it waited for ${waited} steps`);
  assert(updates[1]!.at(-1)!.cancelled, "a watch that began in the past is cancelled by the compaction");
});
