// A watch receives every change that it asked for once, in order, in whole revisions; and a slow client
// delays only its own watches.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { Pace } from "#core/base/steps.ts";
import {
  deleteRangeRequest,
  KvStore,
  type KvWriteRequest,
  putRequest,
  RESPONSE_BYTES_MAX,
  RESPONSE_REVISIONS_MAX,
  txnRequest,
  type WatchEvent,
  WatchHub,
  type WatchRequest,
  type WatchResponse,
} from "#core/member/kv/mod.ts";
import { accepted, applyAll, compact, decoded, eventTexts, put, refusalText } from "./kv_helpers.ts";

const STREAM = 1;
const remove = (key: string, end = "") => deleteRangeRequest({ key: utf8(key), rangeEnd: utf8(end) });

function watch(key: string, end = "", fields: Partial<WatchRequest> = {}): WatchRequest {
  return {
    watchId: 0,
    key: utf8(key),
    rangeEnd: utf8(end),
    startRevision: 0,
    prevKv: false,
    noPut: false,
    noDelete: false,
    ...fields,
  };
}

/** A store with a hub that receives all its events, and one open stream. */
function watchedStore() {
  const store = new KvStore();
  const hub = new WatchHub(store.revision);
  hub.openStream(STREAM);
  const apply = (...requests: KvWriteRequest[]) => {
    for (const request of requests) {
      const { response, changes } = store.apply(request);
      accepted(response);
      if (changes !== null) hub.onChanges(store.revision, changes);
    }
  };
  const create = (request: WatchRequest) => hub.create(store, STREAM, request);
  return { store, hub, apply, create, takeAll: () => takeAll(hub, store) };
}

function takeAll(hub: WatchHub, store: KvStore): WatchResponse[] {
  const responses: WatchResponse[] = [];
  for (let next = hub.take(store, STREAM); next !== null; next = hub.take(store, STREAM)) {
    responses.push({ ...next, events: eventsIn(next) });
  }
  assert.equal(hub.hasResponse(STREAM), false);
  return responses;
}

/** Returns a response's events, including those that a large response leaves in the history. */
function eventsIn({ events }: WatchResponse): readonly WatchEvent[] {
  return "events" in events ? events.events : events;
}

const texts = (responses: WatchResponse[]) =>
  responses.map(({ watchId, events }) => `${watchId}: ${eventTexts(events).join(", ")}`);

Deno.test("watches of a key, a range and all keys receive the matching events, from now on", () => {
  const { apply, create, takeAll } = watchedStore();
  apply(put("a", "old"));
  for (const request of [watch("a"), watch("a", "c"), watch("", "\0"), watch("z")]) accepted(create(request));

  apply(put("a", "1"), txnRequest({ success: [putRequest({ key: utf8("b") }), remove("a")] }), put("c"));

  assert.deepEqual(texts(takeAll()), [
    "0: put a=1 @3, delete a @4",
    "1: put a=1 @3, put b= @4, delete a @4",
    "2: put a=1 @3, put b= @4, delete a @4, put c= @5",
  ]);
});

Deno.test("a watch from the past catches up, one from a future revision waits, and filters omit kinds of events", () => {
  const { store, apply, create, takeAll } = watchedStore();
  apply(put("a", "1"), put("b", "x"), put("a", "2"), remove("a"));
  accepted(create(watch("a", "", { startRevision: 2 })));
  accepted(create(watch("a", "", { startRevision: 7 })));
  accepted(create(watch("a", "", { startRevision: 2, noPut: true })));
  accepted(create(watch("a", "", { startRevision: 2, noDelete: true })));

  const past = takeAll();
  apply(put("a", "3"), put("a", "4"));
  const later = takeAll();

  assert.deepEqual(texts(past), [
    "0: put a=1 @2, put a=2 @4, delete a @5",
    "2: delete a @5",
    "3: put a=1 @2, put a=2 @4",
  ]);
  assert.equal(past[0]!.revision, 5);
  assert.deepEqual(texts(later), ["0: put a=3 @6, put a=4 @7", "3: put a=3 @6, put a=4 @7", "1: put a=4 @7"]);
  assert.equal(store.revision, 7);
});

Deno.test("the previous pair is included when requested, except where there was none or it was compacted", () => {
  const { apply, create, takeAll } = watchedStore();
  // The last transaction deletes the key and puts it again: that put has no previous pair, though revision 6
  // had one.
  const renewal = txnRequest({ success: [remove("a", "\0"), putRequest({ key: utf8("a") })] });
  apply(put("a", "1"), put("a", "2"), put("a", "3"), remove("a"), put("a", "4"), renewal, compact(3));
  accepted(create(watch("a", "", { startRevision: 3, prevKv: true })));

  const [response] = takeAll();

  const before = response!.events.map(({ prevKv }) => prevKv === null ? null : fromUtf8(prevKv.value));
  assert.deepEqual(before, [null, "2", "3", null, "4", null]);
});

Deno.test("compaction cancels the watches whose next revision it removes, and no others", () => {
  const { hub, store, apply, create, takeAll } = watchedStore();
  apply(put("a", "1"), put("a", "2"), put("a", "3"));
  for (const startRevision of [2, 3, 0]) accepted(create(watch("a", "", { startRevision })));
  apply(compact(3));

  const responses = takeAll();

  assert.deepEqual(responses.map(({ watchId, compactRevision }) => [watchId, compactRevision]), [
    [0, 3],
    [1, null],
  ]);
  assert.deepEqual(texts(responses), ["0: ", "1: put a=2 @3, put a=3 @4"]);
  assert.equal(hub.progress(store, STREAM, 0), null);
  apply(put("b"), put("b"), put("a", "4"), compact(7));
  assert.deepEqual(texts(takeAll()), ["1: put a=4 @7", "2: put a=4 @7"], "idle watches survive compaction");
});

Deno.test("compaction at an unread deletion cancels the watch, which would otherwise miss it", () => {
  const { hub, apply, create, takeAll } = watchedStore();
  apply(put("a", "1"), remove("a"));
  accepted(create(watch("a", "", { startRevision: 3 })));

  apply(compact(3));
  hub.onCompacted(3);

  assert.deepEqual(takeAll().map(({ compactRevision }) => compactRevision), [3]);
});

Deno.test("ids are separate for each stream, and impossible watches are refused", () => {
  const { hub, store, apply, create, takeAll } = watchedStore();
  const idOf = (request: WatchRequest) => {
    const answer = create(request);
    return answer.kind === "watchCreated" ? answer.watchId : refusalText(answer);
  };

  const ids = [watch("a"), watch("a", "", { watchId: 1 }), watch("a"), watch("a", "", { watchId: 1 })].map(
    idOf,
  );
  const empty = idOf(watch("b", "a"));
  const ended = [hub.cancel(STREAM, 1), hub.cancel(STREAM, 1)];
  // A watch of a single key cannot begin where this one does.
  assert.equal(hub.cancel(STREAM, idOf(watch("x", "z")) as number), true);
  apply(put("a"));
  hub.openStream(2);
  accepted(hub.create(store, 2, watch("a")));
  hub.closeStream(2);

  assert.deepEqual(ids, [0, 1, 2, "mvcc: duplicate watch ID provided on the WatchStream"]);
  assert.equal(empty, "mvcc: watcher range is empty");
  assert.deepEqual(ended, [true, false]);
  assert.deepEqual(takeAll().map(({ watchId }) => watchId), [0, 2]);
  apply(put("a"));
});

Deno.test("progress is reported only by a watch that has received all events", () => {
  const { hub, store, apply, create, takeAll } = watchedStore();
  accepted(create(watch("a")));
  apply(put("b"));

  const idle = hub.progress(store, STREAM, 0);
  apply(put("a"));
  const behind = hub.progress(store, STREAM, 0);
  takeAll();

  assert.deepEqual(idle, { kind: "watch", watchId: 0, revision: 2, events: [], compactRevision: null });
  assert.equal(behind, null);
  assert.equal(hub.progress(store, STREAM, 0)?.revision, 3);
});

Deno.test("a long history is sent in responses of limited size, and the watches of a stream take turns", () => {
  const { hub, store, apply, create } = watchedStore();
  for (let i = 0; i < 2.5 * RESPONSE_REVISIONS_MAX; i++) apply(put("a"));
  for (let i = 0; i < 4; i++) apply(put("big", "x".repeat(600_000)));
  for (const key of ["a", "a", "big"]) accepted(create(watch(key, "", { startRevision: 1 })));

  const sizes: [number, number][] = [];
  for (let next = hub.take(store, STREAM); next !== null; next = hub.take(store, STREAM)) {
    sizes.push([next.watchId, eventsIn(next).length]);
  }

  assert.deepEqual(sizes, [
    [0, 1000],
    [1, 1000],
    [2, 1],
    [0, 1000],
    [1, 1000],
    [2, 1],
    [0, 500],
    [1, 500],
    [2, 1],
    [2, 1],
  ]);
});

Deno.test("a response that has reached its size limit takes no further revision", () => {
  const { hub, store, apply, create } = watchedStore();
  apply(put("a", "x".repeat(RESPONSE_BYTES_MAX - 1)), put("a", "y"));
  // A watch from the newest revision also has to read the past.
  for (const startRevision of [1, store.revision]) accepted(create(watch("a", "", { startRevision })));

  assert.deepEqual(takeAll(hub, store).map(({ watchId, events }) => [watchId, events.length]), [
    [0, 1],
    [1, 1],
    [0, 1],
  ]);
});

Deno.test("after a snapshot replaces the store, watches receive the events they missed, and none twice", () => {
  const { hub, store, apply, create } = watchedStore();
  accepted(create(watch("a")));
  accepted(create(watch("a", "", { startRevision: 5 })));
  apply(put("a", "1"));
  assert.deepEqual(texts(takeAll(hub, store)), ["0: put a=1 @2"]);
  const ahead = decoded(store.encode());
  applyAll(ahead, put("a", "2"), put("b"), put("a", "3"));

  hub.onStoreReplaced(ahead);

  assert.deepEqual(texts(takeAll(hub, ahead)), ["0: put a=2 @3, put a=3 @5", "1: put a=3 @5"]);
});

Deno.test("a watch of a future revision still waits after a snapshot that does not reach this revision", () => {
  const { store, hub, create } = watchedStore();
  accepted(create(watch("", "\0", { startRevision: 6 })));
  const ahead = KvStore.restore(store.capture());
  applyAll(ahead, put("a", "2"), put("a", "3"));

  hub.onStoreReplaced(ahead);
  assert.deepEqual(takeAll(hub, ahead), []);
  for (const value of ["4", "5", "6", "7"]) {
    const { changes } = ahead.apply(put("a", value));
    hub.onChanges(ahead.revision, changes!);
  }

  assert.deepEqual(texts(takeAll(hub, ahead)), ["0: put a=6 @6, put a=7 @7"]);
});

Deno.test("over random histories every watch receives exactly its changes, also through a keyframe", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const prng = new Prng(seed);
    const { store, hub: firstHub } = watchedStore();
    let hub = firstHub;
    const watches: { watchId: number; wants: (change: Change) => boolean }[] = [];
    const changes: Change[] = [];
    const received = new Map<number, string[]>();

    for (let i = 0; i < 200; i++) {
      if (prng.chance(100)) {
        const [key, end] = [prng.pick(["a", "b", "c"]), prng.pick(["", "c", "\0"])];
        const startRevision = prng.chance(500) ? 0 : prng.between(1, store.revision + 3);
        const from = startRevision === 0 ? store.revision + 1 : startRevision;
        const created = hub.create(store, STREAM, watch(key, end, { startRevision }));
        const wants = (change: Change) =>
          change.revision >= from &&
          (end === "" ? change.key === key : change.key >= key && (end === "\0" || change.key < end));
        if (created.kind === "watchCreated") watches.push({ watchId: created.watchId, wants });
      }
      const key = prng.pick(["a", "b", "c", "d"]);
      const { changes: made } = store.apply(
        prng.chance(700) ? put(key, `${i}`) : remove(key, prng.pick(["", "\0"])),
      );
      if (made !== null) hub.onChanges(store.revision, made);
      for (const event of made?.events() ?? []) {
        changes.push({
          revision: store.revision,
          key: fromUtf8(event.kv.key),
          text: eventTexts([event])[0]!,
        });
      }
      if (prng.chance(50)) hub = WatchHub.restore(structuredClone(hub.capture()));
      if (prng.chance(400) || i === 199) {
        for (const { watchId, events } of takeAll(hub, store)) {
          received.set(watchId, [...received.get(watchId) ?? [], ...eventTexts(events)]);
        }
      }
    }

    for (const { watchId, wants } of watches) {
      const expected = changes.filter(wants).map(({ text }) => text);
      assert.deepEqual(received.get(watchId) ?? [], expected, `seed ${seed}, watch ${watchId}`);
    }
  }
});

interface Change {
  readonly revision: number;
  readonly key: string;
  readonly text: string;
}

Deno.test("streams with pending events are listed in order, also after a keyframe, until they are read or closed", () => {
  const { store, hub, apply } = watchedStore();
  for (const stream of [12, 3, 7]) {
    hub.openStream(stream);
    accepted(hub.create(store, stream, watch("a")));
  }
  accepted(hub.create(store, STREAM, watch("b")));
  assert.deepEqual(hub.streamsBehind(), []);

  apply(put("a", "1"));
  const keyframe = hub.capture();
  assert.deepEqual(hub.streamsBehind(), [3, 7, 12]);
  hub.closeStream(7);
  while (hub.take(store, 3) !== null);
  assert.deepEqual(hub.streamsBehind(), [12]);
  apply(put("a", "2"));
  assert.deepEqual(hub.streamsBehind(), [3, 12], "a closed stream is not listed");

  const restored = WatchHub.restore(keyframe);
  assert.deepEqual(restored.streamsBehind(), [3, 7, 12]);
  assert.deepEqual([STREAM, 3, 7, 12].map((stream) => restored.hasResponse(stream)), [
    false,
    true,
    true,
    true,
  ]);
  const changes = KvStore.restore(store.capture()).apply(put("z")).changes!;
  restored.onChanges(store.revision, changes);
  assert.throws(() => restored.onChanges(store.revision, changes), /heard of 3 after 3/);
});

Deno.test("watches can be restored twice from a keyframe, regardless of later events", () => {
  const { store, hub, apply, create } = watchedStore();
  for (const request of [watch("a"), watch("a", "c"), watch("", "\0", { startRevision: 4 })]) {
    accepted(create(request));
  }
  apply(put("a", "1"));
  const keyframe = hub.capture();
  const restored = [WatchHub.restore(keyframe), WatchHub.restore(keyframe)];

  // Each hub receives further events by itself, one after the other.
  const summary = [hub, ...restored].map((each) => {
    const own = KvStore.restore(store.capture());
    for (const value of ["2", "3"]) {
      const { changes } = own.apply(put("b", value));
      each.onChanges(own.revision, changes!);
    }
    return texts(takeAll(each, own));
  });

  const each = ["0: put a=1 @2", "1: put a=1 @2, put b=2 @3, put b=3 @4", "2: put b=3 @4"];
  assert.deepEqual(summary, [each, each, each]);
});

Deno.test("events that do not fit into one response are sent in the next, even a single revision", () => {
  const { apply, create, takeAll, store } = watchedStore();
  const first = create(watch("a", "", { watchId: 5 }));
  assert.deepEqual(first, { kind: "watchCreated", watchId: 5, revision: 1 });
  assert.notEqual(refusalText(create(watch("b", "b"))), "accepted", "the range [b, b) is empty");

  for (let i = 0; i <= RESPONSE_REVISIONS_MAX; i++) apply(put("a", `${i}`));

  assert.deepEqual(takeAll().map(({ events }) => events.length), [RESPONSE_REVISIONS_MAX, 1]);
  assert.equal(store.revision, RESPONSE_REVISIONS_MAX + 2);
});

const stepOf = (work: number) => ({
  pace: new Pace(work),
  seeksWatchedKeys: true,
  packsWatchResponses: true,
});

Deno.test("a watch that has read past a compaction's revision, but sent nothing, gets each event once", () => {
  const { store, hub, apply, create, takeAll } = watchedStore();
  create(watch("a"));
  apply(...["1", "2", "3", "4"].map((value) => put("a", value)));
  assert.equal(hub.take(store, STREAM, stepOf(3)), null);

  hub.keepHistory(store, 3);
  apply(compact(3));
  hub.onCompacted(3);

  assert.deepEqual(takeAll().flatMap(({ events }) => events.map(({ kv }) => kv.modRevision)), [2, 3, 4, 5]);
});

Deno.test("many watches find their keys in kept history without each reading all of it", () => {
  const { store, hub, apply, create } = watchedStore();
  const keys = Array.from({ length: 500 }, (_, at) => `k${at}`);
  for (const key of keys) create(watch(key));
  apply(...[...keys, ...keys].map((key) => put(key, "v")));
  hub.keepHistory(store, store.revision);
  apply(compact(store.revision));
  hub.onCompacted(store.revision);

  let eventCount = 0, stepCount = 0;
  for (let copy = hub; copy.hasResponse(STREAM); stepCount++) {
    copy = WatchHub.restore(copy.capture());
    const step = stepOf(100);
    for (let next; (next = copy.take(store, STREAM, step));) eventCount += eventsIn(next).length;
  }

  assert.equal(eventCount, 2 * keys.length);
  assert(stepCount < 100, `${stepCount} steps`);
});
