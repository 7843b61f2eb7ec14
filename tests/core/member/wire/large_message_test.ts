// Large responses are encoded piece by piece. The client must get what it would get from the whole message,
// in protobuf and in JSON.

import assert from "node:assert/strict";
import { concatBytes, equalBytes, utf8 } from "#core/base/bytes.ts";
import { runToEnd } from "#core/base/steps.ts";
import { ETCD_METHODS } from "#core/etcd/api/services.ts";
import { WATCH } from "#core/etcd/api/watch_stream.ts";
import {
  deleteRangeRequest,
  FROM_KEY_END,
  KvStore,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/mod.ts";
import { leaseKeysAnswer } from "#core/member/kv/lease_reader.ts";
import { jsonTexts, messagePieces } from "#core/member/wire/large_message.ts";
import { ManualMember } from "../manual_member.ts";

const PIECE_BYTES_MAX = 1_000_000;
const LEASE = "fffffffffffffffe";
const ALL_KEYS = { key: utf8("a"), rangeEnd: FROM_KEY_END };
const HEADER = { clusterId: "00000000000000c1", memberId: "0000000000000001", revision: 1, raftTerm: 3 };

/** 2,500 keys of different sizes, some with a lease. */
function puts() {
  return Array.from({ length: 3_000 }, (_, i) => {
    const value = new Uint8Array(i % 700 === 0 ? 200_000 : i % 300).fill(i);
    return putRequest({ key: utf8(`a${i % 2_500}`), value, lease: i % 5 === 0 ? LEASE : "" });
  });
}

/** A transaction with small responses, but very many. */
function manyOps() {
  const ops = Array.from({ length: 2_000 }, (_, i) => {
    const key = utf8(`a${i}`);
    return [
      putRequest({ key }),
      putRequest({ key, prevKv: true }),
      deleteRangeRequest({ key, prevKv: i % 8 < 4 }),
      rangeRequest({ key: utf8(`a${i + 1}`) }),
    ][i % 4]!;
  });
  const nested = txnRequest({ success: [...ops.slice(0, 900), txnRequest({})] });
  return txnRequest({ success: [nested, ...ops.slice(900)] });
}

/** Compares the two ways to write a response. */
function compareWritten(large, whole, what) {
  const { sizeBytes, pieces } = messagePieces(large);
  const made = [...{ [Symbol.iterator]: () => pieces }];
  const texts = [...jsonTexts(large)];

  // Not by deepEqual, which would describe the differences of megabytes.
  assert(equalBytes(concatBytes(made), whole.bytes), what);
  assert.equal(sizeBytes, whole.bytes.length, what);
  assert(made.every(({ length }) => length < PIECE_BYTES_MAX), what);
  assert(texts.join("") === JSON.stringify(whole.json), what);
  assert(texts.length > 1 && texts.every(({ length }) => length < PIECE_BYTES_MAX), what);
}

Deno.test("a large response is encoded in small chunks that add up to the whole message, in protobuf and JSON", () => {
  const store = new KvStore();
  store.apply({ kind: "leaseGrant", id: LEASE, ttl: 60 });
  for (const put of puts()) store.apply(put);
  const ranges = [
    {},
    { limit: 2_000 },
    { keysOnly: true },
    { sortOrder: "descend", sortTarget: "value" },
    { minModRevision: 1_000 },
  ].map((fields) => rangeRequest({ ...ALL_KEYS, ...fields }));
  const small = [putRequest({ key: utf8("b"), prevKv: true }), rangeRequest({ key: utf8("b") })];
  const deletion = deleteRangeRequest({ ...ALL_KEYS, prevKv: true });
  const requests = [
    ...ranges,
    txnRequest({ success: [...small, ...ranges.slice(0, 2), txnRequest({ success: ranges.slice(2, 3) })] }),
    txnRequest({ success: [deletion, txnRequest({})] }),
    manyOps(),
    putRequest({ key: utf8("a700"), prevKv: true, lease: LEASE }),
    deletion,
  ];
  for (const request of requests) {
    const method = ETCD_METHODS.get(
      `/etcdserverpb.KV/${
        { range: "Range", txn: "Txn", deleteRange: "DeleteRange", put: "Put" }[request.kind]
      }`,
    )!;
    const copy = KvStore.restore(store.capture());
    const result = request.kind === "range" ? copy.range(request) : copy.apply(request).response;
    const answer = { header: HEADER, result };

    const whole = { bytes: method.writeResponse(answer), json: method.writeResponseJson(answer) };

    compareWritten(runToEnd(method.largeResponse(answer)!), whole, request.kind);
  }
  const few = store.range(rangeRequest({ ...ALL_KEYS, limit: 2 }));
  const range = ETCD_METHODS.get("/etcdserverpb.KV/Range")!;
  assert.equal(range.largeResponse({ header: HEADER, result: few }), null);
});

Deno.test("chunked encoding gives the same result for a long lease list and for a lease's keys", () => {
  const ids = Array.from(
    { length: 20_000 },
    (_, i) => (2n ** BigInt(i % 64) + BigInt(i)).toString(16).padStart(16, "0").slice(-16),
  );
  const keys = ids.map((id, i) => id.slice(i % 16));
  const results = {
    LeaseLeases: { kind: "leaseLeases", ids },
    LeaseTimeToLive: leaseKeysAnswer({ id: LEASE, ttl: 7, grantedTtl: 60 }, keys),
  };
  for (const [name, result] of Object.entries(results)) {
    const method = ETCD_METHODS.get(`/etcdserverpb.Lease/${name}`)!;
    const answer = { header: HEADER, result };
    const whole = { bytes: method.writeResponse(answer), json: method.writeResponseJson(answer) };

    compareWritten(runToEnd(method.largeResponse(answer)!), whole, name);
  }
});

Deno.test("chunked encoding gives the same result for a large revision's events and their previous values", () => {
  const leader = ManualMember.alone();
  leader.result({ kind: "leaseGrant", id: LEASE, ttl: 60 }, "leaseGrant");
  leader.sendTogether(puts());
  const sent = [];
  let respond;
  const member = {
    request: (request, onResponse) => {
      respond = onResponse;
      return leader.send(request);
    },
    streamMessage: (requestId, message) => leader.handle({ kind: "streamMessage", requestId, message }),
  };
  const call = WATCH.open({ member, requireLeader: false }, { send: (response) => sent.push(response) });
  const range = { key: ALL_KEYS.key.toBase64(), range_end: ALL_KEYS.rangeEnd.toBase64() };
  assert.equal(call.takeJson({ create_request: { ...range, prev_kv: true } }), null);
  leader.outputs.length = 0;

  leader.send(deleteRangeRequest(ALL_KEYS));
  for (let i = 0; i < 100; i++) leader.handle({ kind: "continue" });
  for (const output of leader.outputs) {
    if (output.kind === "respond" && !output.last) respond(output.response, false);
  }

  const largeResponses = sent.filter(({ large }) => large !== null);
  assert.equal(largeResponses.length, 1);
  compareWritten(largeResponses[0].large, {
    bytes: largeResponses[0].toBytes(),
    json: largeResponses[0].toJson(),
  }, "watch");
});
