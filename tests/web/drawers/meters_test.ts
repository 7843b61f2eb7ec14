// The meters under a load that fills the drawers' records in less than their minute.

import assert from "node:assert/strict";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import { measure, type Series } from "#web/watch/model/meters.ts";
import type { ClientRequestRecord } from "#web/watch/model/moment.ts";
import { Recorder } from "#web/watch/state/clients/recorder.ts";
import { keepByTime } from "#workers/browser/event_log.ts";
import { Recorders } from "#web/watch/state/clients/recorders.svelte.ts";
import { PLAIN_STATE, stubGlobals } from "../../support/stub_globals.ts";

const NOW_MS = 60_000;
const LEADERS = [{ atMs: 0, id: "a" }];

/** One election, and then a message and a disk sync in every millisecond. */
function busyMinute() {
  const archive: ClusterEvent[] = [];
  const recorder = Object.assign(new Recorder(), { archive });
  for (let atMs = 1; atMs <= NOW_MS; atMs++) {
    const event = atMs === 1 ? { kind: "role", role: "leader", term: 2 } : { kind: "writeDurable" };
    const events = [{ number: atMs, atMs, member: "a", event } as ClusterEvent];
    const flights = [{ messageId: `a/${atMs}`, from: "a", sentAtMs: atMs, sizeBytes: 1000 } as Flight];
    keepByTime(archive, events[0]!);
    recorder.take({ events, flights, members: [] } as unknown as ClusterFrame, atMs);
  }
  return recorder;
}

function metersOf(recorder: ReturnType<typeof busyMinute>) {
  using _globals = stubGlobals({ $state: PLAIN_STATE });
  const recorders = new Recorders({ id: 0, cluster: { archive: recorder.archive } as never });
  Object.assign(recorders.recorder, recorder, { leaders: LEADERS });
  return recorders.measure(NOW_MS);
}

Deno.test("seconds whose records were dropped are gaps in the meters, and no second counts too little", () => {
  const { messages, bytes, syncs } = metersOf(busyMinute());

  for (const series of [messages, bytes, syncs] as Series[]) {
    assert.deepEqual([...new Set(series)], [null, 1000]);
    assert.ok(series.filter((value) => value !== null).length >= 17);
  }
});

Deno.test("write throughput has a gap up to the last dropped request, while the other meters go on", () => {
  const operations = Array.from({ length: 105 }, (_, at) => ({
    outcome: "ok",
    request: { kind: "put" },
    returnedAtMs: NOW_MS - 50 - at * 100,
  })) as ClientRequestRecord[];
  const droppedUntilMs = { requests: NOW_MS - 10_550 };

  const { writes, messages } = measure({
    ...new Recorder(),
    events: [],
    leaders: LEADERS,
    operations,
    droppedUntilMs,
    nowMs: NOW_MS,
  });

  assert.deepEqual(writes, [...Array(50).fill(null), ...Array(10).fill(10)]);
  assert.deepEqual([...new Set(messages)], [0]);
});

Deno.test("an election counts for a whole minute, however many events follow it", () => {
  assert.deepEqual(metersOf(busyMinute()).elections.map(({ term }) => term), [2]);
});

Deno.test("each term that begins is one election, as in Timing's quiet minute, whether or not it is won", () => {
  const roles = [
    ["a", "preCandidate", 1],
    ["a", "candidate", 2],
    ["b", "candidate", 2],
    ["b", "candidate", 3],
    ["b", "leader", 3],
  ];
  const events = roles.map(([member, role, term], at) => ({
    atMs: at,
    member,
    event: { kind: "role", role, term },
  }));

  const { elections } = measure({
    ...new Recorder(),
    events,
    leaders: LEADERS,
    operations: [],
    nowMs: 1_000,
  });

  assert.deepEqual(elections.map(({ term, winner }) => [term, winner]), [[2, null], [3, "b"]]);
});

Deno.test("a new cluster's meters have no gaps from the one before", () => {
  const recorder = busyMinute();

  recorder.reset();
  recorder.archive.length = 0;
  keepByTime(recorder.archive, { atMs: 0, event: { kind: "config" } } as ClusterEvent);

  const { messages, syncs } = metersOf(recorder);
  assert.deepEqual([...new Set([...messages, ...syncs])], [0]);
});
