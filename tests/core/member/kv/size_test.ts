// The size of a store follows from its requests, however far its compactions have come.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { deleteRangeRequest, KvStore, type KvWriteRequest, txnRequest } from "#core/member/kv/mod.ts";
import { compact, decoded, put } from "./kv_helpers.ts";

function drawRequest(prng: Prng, store: KvStore): KvWriteRequest {
  const key = () => `k${prng.below(400)}`;
  const drawPut = () => put(key(), "x".repeat(prng.below(3_000)));
  if (prng.chance(3)) return compact(store.revision - prng.below(2) * prng.below(300), prng.chance(500));
  if (prng.chance(10)) return deleteRangeRequest({ key: utf8(key()), rangeEnd: utf8(key()) });
  if (prng.chance(150)) return deleteRangeRequest({ key: utf8(key()) });
  return prng.chance(100) ? txnRequest({ success: [drawPut(), drawPut(), drawPut()] } as never) : drawPut();
}

for (const seed of [1, 2, 3]) {
  Deno.test(`a store that compacts slowly has the size of one that has removed everything (seed ${seed})`, () => {
    const prng = new Prng(seed), finished = new KvStore();
    let slow = new KvStore(), unfinishedCount = 0;
    const apply = (request: KvWriteRequest) => {
      slow.limitCompactionSteps(1);
      slow.apply(request);
      finished.apply(request);
      while (finished.isCompacting) finished.continueCompaction();
      assert.equal(slow.sizeBytes, finished.heldBytes, `after ${request.kind} at ${slow.revision}`);
      if (slow.heldBytes > slow.sizeBytes) unfinishedCount += 1;
    };

    for (let i = 0; i < 8_000; i++) {
      const request = drawRequest(prng, slow);
      apply(request);
      if (request.kind === "deleteRange" && prng.chance(10)) apply(compact(slow.revision, prng.chance(500)));
      if (prng.chance(20)) slow.continueCompaction();
      if (prng.chance(5)) slow = KvStore.restore(slow.capture());
      if (prng.chance(1)) slow = decoded(slow.encode());
    }

    assert(unfinishedCount > 500, `only ${unfinishedCount} comparisons in the middle of a compaction`);
  });
}

Deno.test("a compaction of a long history counts in full at once, wherever it ends", () => {
  const filled = new KvStore();
  for (let i = 0; i < 3_100; i++) filled.apply(put(`k${i % 7}`, "x".repeat(4_000)));

  for (const revision of [2, 1_024, 1_025, 1_026, 2_049, 3_000, 3_101]) {
    const store = KvStore.restore(filled.capture());
    store.limitCompactionSteps(1);
    store.apply(compact(revision));
    const { sizeBytes } = store;
    while (store.isCompacting) store.continueCompaction();

    assert.equal(sizeBytes, store.heldBytes, `at ${revision}`);
  }
});
