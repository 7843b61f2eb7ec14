// Many watches cost little more than their own events, and respond as they do in release 0.7.0.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { Pace } from "#core/base/steps.ts";
import { type KeySpan, spanHolds } from "#core/member/kv/key_text.ts";
import { KvStore, WatchHub } from "#core/member/kv/mod.ts";
import { SpanIndex } from "#core/member/kv/span_index.ts";
import { put } from "./kv_helpers.ts";
import { hashOfWatches, type Take } from "./overlapping_watches.ts";

/** Written by release 0.7.0, for the seeds from 1 on. Never regenerate them. */
const RELEASED = {
  atOnce: ["c9fde81a30ceafc9", "1e7d007b907f113f", "1a02c2d3843f2d20", "62c25063d758582f"],
  inSteps: ["52d7bc3dad85fd53", "a99f4035ede3fb89"],
};

Deno.test("watches that seek their keys get the released responses, in the released order", () => {
  const take: Take = (hub, store, stream) => {
    let response = null;
    while (response === null && hub.hasResponse(stream)) {
      response = hub.take(store, stream, { pace: new Pace(300), seeksWatchedKeys: true });
    }
    return response;
  };

  assert.deepEqual(RELEASED.atOnce.map((_, at) => hashOfWatches(at + 1, take)), RELEASED.atOnce);
});

Deno.test("in older behaviours, watches also take the released steps", () => {
  const take: Take = (hub, store, stream) =>
    hub.take(store, stream, { pace: new Pace(300), seeksWatchedKeys: false });

  assert.deepEqual(RELEASED.inSteps.map((_, at) => hashOfWatches(at + 1, take)), RELEASED.inSteps);
});

Deno.test("a watch that resumes skips the changes of other keys, also if its prefix has many quiet ones", () => {
  const store = new KvStore();
  for (let at = 0; at < 3_000; at++) store.apply(put(`own/${at}`, ""));
  const startRevision = store.revision + 1;
  for (let at = 0; at < 20_000; at++) store.apply(put(at % 2_000 === 0 ? "own/1" : `other/${at}`, ""));
  const hub = new WatchHub(store.revision);
  hub.openStream(1);
  hub.create(store, 1, { watchId: 0, key: utf8("own/"), rangeEnd: utf8("own0"), startRevision });

  const pace = new Pace(400);
  const response = hub.take(store, 1, { pace, seeksWatchedKeys: true });

  assert.equal(response?.events.length, 10);
  assert(pace.left > 0);
});

Deno.test("the index of spans finds what a search of all finds, in the order of addition", () => {
  const prng = new Prng(1);
  const index = new SpanIndex<{ span: KeySpan }>();
  const items: { span: KeySpan }[] = [];
  const anyKey = () => String(prng.below(200));
  for (let round = 0; round < 1_000; round++) {
    const from = anyKey();
    items.push({ span: { from, end: prng.pick([`${from}z`, anyKey()]) } });
    index.add(items.at(-1)!);
    if (prng.below(2) === 0) index.delete(items.splice(prng.below(items.length), 1)[0]!);

    const key = anyKey();
    const expected = items.filter(({ span }) => spanHolds(span, key));
    assert.deepEqual(index.holding(key), expected);
    assert.deepEqual(index.holdingAny((span) => spanHolds(span, key)), expected);
  }
});

Deno.test("a search among 10,000 spans that were added in order looks at few of them", () => {
  const index = new SpanIndex();
  for (let at = 10_000; at < 20_000; at++) index.add({ span: { from: `${at}/`, end: `${at}0` } });
  let checkCount = 0;

  const found = index.holdingAny((span) => ++checkCount > 0 && spanHolds(span, "15000/a"));

  assert.equal(found.length, 1);
  assert(checkCount < 150, `${checkCount} checks`);
});
