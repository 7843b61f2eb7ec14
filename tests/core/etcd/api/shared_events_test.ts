// Watches of the same keys share one reading of the history and one encoding, and no client can tell.

import { create, fromBinary, toBinary, toJson } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { toHex, utf8 } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import { clusterId, memberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { Pace } from "#core/base/steps.ts";
import { headerOf } from "#core/etcd/api/answers.ts";
import { encodeEventsResponse } from "#core/etcd/api/kv_responses.ts";
import { WATCH } from "#core/etcd/api/watch_stream.ts";
import { eventsResult } from "#core/member/clients/watch_results.ts";
import { deleteRangeRequest, KvStore, WatchHub } from "#core/member/kv/mod.ts";
import { SharedReadings } from "#core/member/kv/shared_readings.ts";
import { WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { keyValueToWire } from "#core/member/wire/kv_messages.ts";
import { put } from "../../member/kv/kv_helpers.ts";

const KEYS = ["a", "b", "名字"];
const LEASE = "f0000000000000a1";
const HEADER = {
  clusterId: clusterId("cdf818194e3a8c32"),
  memberId: memberId("00a8f3458387986d"),
  raftTerm: 7,
};

/** Random writes and watches. Gives each response with what was left of its step. */
function play(seed: number, { shares }: { shares: boolean }) {
  const prng = new Prng(seed), store = new KvStore(), hub = new WatchHub(store.revision);
  store.apply({ kind: "leaseGrant", id: LEASE, ttl: 60 });
  hub.openStream(1);
  const taken = [];
  for (let round = 0; round < 30; round++) {
    for (let left = prng.below(4); left > 0; left--) {
      hub.create(store, 1, {
        watchId: 0,
        key: utf8(prng.pick(KEYS)),
        rangeEnd: utf8(prng.pick(["", "", "c", "\0"])),
        startRevision: prng.pick([0, 0, 1]),
        prevKv: prng.chance(300),
        noPut: prng.chance(100),
        noDelete: prng.chance(100),
      });
    }
    for (let left = prng.below(5); left > 0; left--) {
      const key = prng.pick(KEYS), value = "v".repeat(prng.pick([0, 1, 200, 20_000]));
      const request = prng.chance(300)
        ? deleteRangeRequest({ key: utf8(key) })
        : put(key, value, prng.pick(["", LEASE]));
      const { changes } = store.apply(request);
      if (changes !== null) hub.onChanges(store.revision, changes);
    }
    const pace = new Pace(prng.pick([7, 100, 4_096])), shared = shares ? new SharedReadings() : undefined;
    const step = { pace, seeksWatchedKeys: true, packsWatchResponses: true };
    for (
      let next = hub.take(store, 1, step, shared);
      next !== null;
      next = hub.take(store, 1, step, shared)
    ) {
      taken.push({
        result: eventsResult({ ...next, fragment: prng.chance(200) }, next.events),
        left: pace.left,
      });
    }
  }
  return taken;
}

function encodedByLibrary(result, watchId: bigint): Uint8Array {
  const events = result.events.map(({ kind, kv, prevKv }) => ({
    type: kind === "put" ? 0 : 1,
    kv: keyValueToWire(kv),
    prevKv: prevKv === null ? undefined : keyValueToWire(prevKv),
  }));
  const fields = { header: headerOf({ header: HEADER, result }), watchId, fragment: result.fragment, events };
  return toBinary(WatchResponseSchema, create(WatchResponseSchema, fields));
}

const summaryOf = ({ result, left }) =>
  `${crc32c(encodedByLibrary(result, BigInt(result.watchId)))}, ${left} left`;

Deno.test("shared readings give the responses and the steps of separate ones", () => {
  for (let seed = 1; seed <= 12; seed++) {
    const [shared, separate] = [true, false].map((shares) => play(seed, { shares }));

    assert.deepEqual(shared.map(summaryOf), separate.map(summaryOf), `seed ${seed}`);
    const lists = new Set(shared.map(({ result }) => result.events));
    assert(lists.size < shared.length, `seed ${seed} shares nothing`);
  }
});

Deno.test("a response with events has the bytes that the protobuf library writes", () => {
  const prng = new Prng(1);
  for (const { result } of play(1, { shares: true })) {
    const watchId = prng.pick([BigInt(result.watchId), 2n ** 63n - 1n, -(2n ** 63n)]);

    const bytes = encodeEventsResponse(result, HEADER, watchId);

    assert.equal(toHex(bytes), toHex(encodedByLibrary(result, watchId)));
  }
});

/** What a watch stream passes to its host for this result. */
function responseTo(result) {
  let response;
  const member = { request: (_, respond) => respond({ kind: "ok", header: HEADER, result }) };
  WATCH.open({ member, requireLeader: false }, { send: (sent) => response = sent, end: assert.fail });
  return response;
}

Deno.test("a response with events has the JSON that the protobuf library writes", () => {
  for (const { result } of play(1, { shares: true })) {
    const response = responseTo(result);

    const message = fromBinary(WatchResponseSchema, response.toBytes());
    const expected = toJson(WatchResponseSchema, message, { useProtoFieldName: true });
    assert.equal(JSON.stringify(response.toJson()), JSON.stringify(expected));
  }
});

Deno.test("an event is encoded once in each format, however many watches get it", () => {
  let readCount = 0;
  const kv = { key: utf8("a"), value: utf8("1"), createRevision: 2, modRevision: 2, version: 1, lease: "" };
  const event = Object.defineProperty({ kind: "put", prevKv: null }, "kv", { get: () => (readCount++, kv) });
  const events = [event];

  for (let watchId = 0; watchId < 1_000; watchId++) {
    const response = responseTo(eventsResult({ watchId, revision: 2, fragment: false }, events));
    response.toBytes();
    response.toJson();
  }

  assert.equal(readCount, 2);
});
