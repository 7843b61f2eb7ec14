// Watches for the clients of one member: etcd's semantics, and the treatment of clients that do not read.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { deleteRangeRequest, FROM_KEY_END, txnRequest } from "#core/member/kv/requests.ts";
import { message } from "#core/member/raft/message.ts";
import { UNACKED_COUNT_MAX, UNACKED_EVENTS_MAX } from "#core/member/clients/watch_server.ts";
import { B, ManualMember, memberOptions } from "./manual_member.ts";
import { put, Watcher } from "./watcher.ts";

Deno.test("the watches of one stream receive the events of their own keys only, from the next revision on", () => {
  const watcher = new Watcher();
  watcher.member.ask(put("a"));
  watcher.create("a");
  watcher.create("b", { rangeEnd: utf8("c"), noDelete: true, prevKv: true });
  watcher.create("", { rangeEnd: FROM_KEY_END, noPut: true, watchId: 9 });
  assert.deepEqual(watcher.texts(), ["0 created", "1 created", "9 created"]);

  watcher.member.ask(put("a"));
  watcher.member.ask(put("b1", "old"));
  watcher.member.ask(put("b1", "new"));
  watcher.member.ask(deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("c") }));
  watcher.member.ask(put("c"));

  assert.deepEqual(watcher.texts(), [
    "0: 3 put a",
    "1: 4 put b1",
    "1: 5 put b1 was old",
    "0: 6 delete a",
    "9: 6 delete a, 6 delete b1",
  ]);
});

Deno.test("a transaction's events are sent together, and watches of past and future revisions begin exactly there", () => {
  const watcher = new Watcher();
  for (const value of ["1", "2", "3"]) watcher.member.ask(put("a", value));
  watcher.member.ask(txnRequest({ success: [put("a"), put("b")] }));

  watcher.create("a", { rangeEnd: utf8("z"), startRevision: 3 });
  watcher.create("a", { startRevision: 7 });
  assert.deepEqual(watcher.texts(), [
    "0 created",
    "0: 3 put a, 4 put a, 5 put a, 5 put b",
    "1 created",
  ]);
  for (let i = 0; i < 3; i++) watcher.member.ask(put("a"));

  assert.deepEqual(watcher.texts(), ["0: 6 put a", "1: 7 put a", "0: 7 put a", "1: 8 put a", "0: 8 put a"]);
});

Deno.test("an invalid watch is created and cancelled in one response, with etcd's reason", () => {
  const watcher = new Watcher();
  watcher.create("b", { rangeEnd: utf8("a") });
  watcher.create("a", { watchId: 5 });
  watcher.create("a", { watchId: 5 });
  watcher.cancel(5);
  watcher.cancel(5);
  watcher.create("a", { watchId: 5 });

  assert.deepEqual(watcher.texts(), [
    "-1 created cancelled mvcc: watcher range is empty",
    "5 created",
    "-1 created cancelled mvcc: duplicate watch ID provided on the WatchStream",
    "5 cancelled",
    "5 created",
  ]);
});

Deno.test("a watch from a compacted revision is cancelled with the first available one, and other watches continue", () => {
  const watcher = new Watcher();
  for (let i = 0; i < 5; i++) watcher.member.ask(put("a"));
  watcher.member.ask({ kind: "compact", revision: 4, physical: false });

  watcher.create("a", { startRevision: 3 });
  watcher.create("a", { startRevision: 4 });
  const results = watcher.results();

  assert.deepEqual(
    results.map(({ watchId, cancelled, compactRevision, revision }) => [
      watchId,
      cancelled,
      compactRevision,
      revision,
    ]),
    [[0, false, 0, 6], [0, true, 4, 0], [1, false, 0, 6], [1, false, 0, 6]],
  );
  assert.deepEqual(results[3]!.events.map(({ kv }) => kv.modRevision), [4, 5, 6]);
});

Deno.test("a client that does not read receives a limited number of events, and the rest later", () => {
  const watcher = new Watcher();
  watcher.reads = false;
  watcher.create("a");
  for (let i = 0; i < 200; i++) watcher.member.ask(put("a", `${i}`));
  const first = watcher.results();
  assert.equal(first.length, UNACKED_EVENTS_MAX);

  watcher.take(UNACKED_EVENTS_MAX);
  const rest = watcher.results();

  const revisions = [...first, ...rest].flatMap(({ events }) => events.map(({ kv }) => kv.modRevision));
  assert.deepEqual(revisions, Array.from({ length: 200 }, (_, i) => i + 2));
  assert.equal(rest.length, 1, "the backlog arrives in one response");
});

Deno.test("in behaviour 3, a compaction cancels a slow client's watch, and its other watches continue", () => {
  const watcher = new Watcher({ behaviour: 3 });
  watcher.reads = false;
  watcher.create("a");
  watcher.create("b");
  for (let i = 0; i < 100; i++) watcher.member.ask(put("a"));
  watcher.results();
  watcher.member.ask({ kind: "compact", revision: 90, physical: false });
  watcher.reads = true;

  watcher.take(UNACKED_EVENTS_MAX);
  assert.deepEqual(watcher.texts(), ["0 cancelled compacted 90"]);
  watcher.member.ask(put("a"));
  watcher.member.ask(put("b"));

  assert.deepEqual(watcher.texts(), ["1: 103 put b"]);
});

// A client that waits for a lock needs the deletion event to see that the lock is free.
Deno.test("a client that keeps up receives all events that a compaction in the same step removes", () => {
  const compact = (revision: number) => ({ kind: "compact", revision, physical: false } as const);
  const watcher = new Watcher();
  watcher.member.ask(put("a"));
  watcher.create("a");
  watcher.texts();

  watcher.member.sendTogether([deleteRangeRequest({ key: utf8("a") }), compact(3)]);
  assert.deepEqual(watcher.texts(), ["0: 3 delete a"]);
  watcher.member.sendTogether([put("a"), put("a"), compact(5)]);

  assert.deepEqual(watcher.texts(), ["0: 4 put a, 5 put a"]);
});

Deno.test("in behaviour 3, it does so even if it has removed just one deletion that the watch lacks", () => {
  const watcher = new Watcher({ behaviour: 3 });
  watcher.reads = false;
  watcher.create("a");
  // Together with the response to its creation, these fill the limit of unread events.
  for (let i = 1; i < UNACKED_EVENTS_MAX; i++) watcher.member.ask(put("a"));
  watcher.results();
  watcher.member.ask(deleteRangeRequest({ key: utf8("a") }));
  const { revision } = watcher.member.instance.machine.kv;
  watcher.member.ask({ kind: "compact", revision, physical: false });

  watcher.take(UNACKED_EVENTS_MAX);

  assert.deepEqual(watcher.texts(), [`0 cancelled compacted ${revision}`]);
});

Deno.test("a stream that keeps sending requests and never reads is ended", () => {
  const watcher = new Watcher();
  watcher.reads = false;
  for (let i = 0; i <= UNACKED_COUNT_MAX; i++) watcher.create("a");

  const responses = watcher.member.responsesTo(watcher.stream);

  assert.equal(responses.length, UNACKED_COUNT_MAX + 1);
  assert.deepEqual(responses.at(-1), { response: ETCD_ERRORS.tooManyRequests, last: true });
  watcher.member.ask(put("a"));
  assert.equal(watcher.member.responsesTo(watcher.stream).length, UNACKED_COUNT_MAX + 1);
});

Deno.test("progress is reported when requested, but never before pending events", () => {
  const watcher = new Watcher(), count = 12_000;
  const success = Array.from({ length: 100 }, (_, at) => put(`a${at}`));
  for (let done = 0; done < count; done += success.length) watcher.member.send(txnRequest({ success }));
  watcher.member.tick(5);
  // Catching up takes several steps, during which the stream has room for a progress response.
  watcher.create("a", { rangeEnd: FROM_KEY_END, startRevision: 1 });

  watcher.askProgress();
  const results = Array.from({ length: 30 }, () => (watcher.member.tick(), watcher.results())).flat();

  const before = results.slice(0, results.findIndex(({ watchId }) => watchId === -1));
  assert.equal(before.flatMap(({ events }) => events).length, count);
});

Deno.test("progress that is requested on a full stream follows once the client reads", () => {
  const watcher = new Watcher();
  watcher.reads = false;
  watcher.create("a");
  for (let i = 0; i < UNACKED_EVENTS_MAX + 4; i++) watcher.member.ask(put("a"));
  watcher.askProgress();
  assert.equal(watcher.results().length, UNACKED_EVENTS_MAX);

  watcher.take(UNACKED_EVENTS_MAX);
  const [events, progress] = watcher.results();

  assert.equal(events!.events.length, 5);
  assert.deepEqual([progress!.watchId, progress!.events.length, progress!.revision], [-1, 0, 21]);
});

Deno.test("a watch with progress notifications gets one only after an interval without events", () => {
  const watcher = new Watcher({ watchProgressMs: 1_000 });
  watcher.create("a", { progressNotify: true });
  watcher.create("b");
  watcher.results();
  watcher.member.tick(7);
  watcher.member.ask(put("a"));
  assert.deepEqual(watcher.texts(), ["0: 2 put a"]);

  watcher.member.tick(10);
  assert.deepEqual(watcher.texts(), [], "an event was sent in this interval");
  watcher.member.tick(10);

  assert.deepEqual(watcher.texts(), ["0"]);
});

Deno.test("a large revision is split for watches that allow it, and sent whole to the others", () => {
  const watcher = new Watcher({ maxRequestBytes: 1_000_000 });
  watcher.create("a", { rangeEnd: utf8("b"), fragment: true });
  watcher.create("a", { rangeEnd: utf8("b") });
  watcher.results();
  const value = "x".repeat(100_000);
  for (let i = 0; i < 20; i++) watcher.member.ask(put(`a${i}`, value));
  watcher.results();
  watcher.create("a", { rangeEnd: utf8("b"), startRevision: 2, prevKv: true, fragment: true });
  watcher.results();

  watcher.member.ask(deleteRangeRequest({ key: utf8("a"), rangeEnd: utf8("b") }));
  const results = watcher.results();

  const parts = results.map(({ watchId, events, fragment }) => [watchId, events.length, fragment]);
  assert.deepEqual(parts, [[0, 20, false], [1, 20, false], [2, 15, true], [2, 5, false]]);
});

Deno.test("a long period without a leader ends only the streams that require one", () => {
  const member = new ManualMember(memberOptions(3));
  assert.deepEqual(member.ask({ kind: "watch", requireLeader: true }), ETCD_ERRORS.noLeader);
  member.receive(message({ kind: "heartbeat", from: B, to: member.instance.id, term: 3 }));
  const required = member.send({ kind: "watch", requireLeader: true });
  const patient = member.send({ kind: "watch", requireLeader: false });

  member.tick(19 + 30);

  assert.deepEqual(member.responsesTo(required), [{ response: ETCD_ERRORS.noLeader, last: true }]);
  assert.deepEqual(member.responsesTo(patient), []);
});

Deno.test("a stream restored from a keyframe behaves like the original", () => {
  const watcher = new Watcher();
  watcher.reads = false;
  watcher.create("a", { progressNotify: true });
  for (let i = 0; i < 30; i++) watcher.member.ask(put("a"));
  watcher.askProgress();

  watcher.member.swapForCopy();
  watcher.take(UNACKED_EVENTS_MAX);

  assert.deepEqual(
    watcher.results().flatMap(({ events }) => events.map(({ kv }) => kv.modRevision)).length,
    30,
  );
});

Deno.test("a cancelled watch gets no progress notifications", () => {
  const watcher = new Watcher({ watchProgressMs: 1_000 });
  watcher.create("a", { progressNotify: true, watchId: 7 });
  watcher.cancel(7);
  watcher.create("b", { watchId: 7 });
  watcher.results();

  watcher.member.tick(30);

  assert.deepEqual(watcher.texts(), []);
});

Deno.test("a watch gets no progress report, periodic or requested, until the store has reached its start", () => {
  const watcher = new Watcher({ watchProgressMs: 200 }), { member } = watcher;
  const reports = () => {
    watcher.askProgress();
    member.tick(2);
    return watcher.results().map(({ watchId, revision }) => [watchId, revision]);
  };
  watcher.create("k", { startRevision: 3, progressNotify: true });
  watcher.results();

  assert.deepEqual(reports(), []);
  member.ask(put("other"));
  member.swapForCopy();
  assert.deepEqual(reports(), []);
  member.ask(put("other"));
  assert.deepEqual(reports(), [[-1, 3], [0, 3]]);
});
