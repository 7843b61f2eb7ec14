// How `ctl` reads and prints key-value responses, compared with the protobuf library and with JSON.stringify.

import assert from "node:assert/strict";
import { create, toBinary } from "@bufbuild/protobuf";
import { Prng } from "#core/base/prng.ts";
import { goJson } from "#core/etcd/ctl/go_json.ts";
import { decodeResponse } from "#core/etcd/ctl/kv_results.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { MalformedBytes } from "#core/member/wire/malformed.ts";

const KINDS = ["range", "put", "deleteRange", "txn"];
const IDS = { clusterId: "cdf818194e3a8c32", memberId: "000000000000002a" };

const bytesOf = (prng) => Uint8Array.from({ length: prng.below(4) * prng.below(70) }, () => prng.below(256));
const numberOf = (prng) => [0, 1, 127, 128, 2 ** 32, Number.MAX_SAFE_INTEGER][prng.below(6)];
const listOf = (prng, make) => Array.from({ length: prng.below(4) }, make);

function resultOf(prng, kind, depth = 0) {
  const revision = numberOf(prng);
  const pair = () => ({
    key: bytesOf(prng),
    value: bytesOf(prng),
    createRevision: numberOf(prng),
    modRevision: numberOf(prng),
    version: numberOf(prng),
    lease: ["", "694d77aa9e38260f", "ffffffffffffffff"][prng.below(3)],
  });
  const isSo = prng.below(2) === 0;
  if (kind === "range") return { kind, revision, kvs: listOf(prng, pair), more: isSo, count: numberOf(prng) };
  if (kind === "put") return { kind, revision, prevKv: isSo ? pair() : null };
  if (kind === "deleteRange") return { kind, revision, deleted: numberOf(prng), prevKvs: listOf(prng, pair) };
  const inner = () => resultOf(prng, KINDS[prng.below(depth < 2 ? 4 : 3)], depth + 1);
  return { kind, revision, succeeded: isSo, responses: listOf(prng, inner) };
}

/** The result in the library's terms. */
function fieldsOf(value) {
  if (typeof value === "number") return BigInt(value);
  if (value === null) return undefined;
  if (typeof value !== "object" || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map(fieldsOf);
  const fields = Object.fromEntries(Object.entries(value).map(([name, field]) => [name, fieldsOf(field)]));
  if ("lease" in value) return { ...fields, lease: BigInt.asIntN(64, BigInt(`0x0${value.lease}`)) };
  const responses = fields.responses?.map((inner) => ({
    response: { case: `response${inner.kind[0].toUpperCase()}${inner.kind.slice(1)}`, value: inner },
  }));
  return { ...fields, responses, header: { revision: fields.revision } };
}

function encoded(result) {
  const fields = fieldsOf(result), { output } = KV.method[result.kind];
  const ids = { clusterId: BigInt(`0x${IDS.clusterId}`), memberId: 42n };
  return toBinary(output, create(output, { ...fields, header: { ...fields.header, ...ids, raftTerm: 3n } }));
}

Deno.test("a response that the protobuf library writes is read whole, also with a field of a later release", () => {
  const prng = new Prng(1);
  for (let count = 0; count < 400; count++) {
    const result = resultOf(prng, KINDS[count % 4]);
    const bytes = Uint8Array.of(...encoded(result), 0x7a, 1, 0);

    const header = { ...IDS, revision: result.revision, raftTerm: 3 };
    assert.deepEqual(decodeResponse(bytes, result.kind), { header, result });
  }
});

Deno.test("a damaged response is read or refused, and nothing else", () => {
  const prng = new Prng(2);
  let refusedCount = 0;
  for (let count = 0; count < 2_000; count++) {
    const kind = KINDS[count % 4], bytes = encoded(resultOf(prng, kind));
    bytes[prng.below(bytes.length)] = prng.below(256);
    try {
      decodeResponse(bytes.subarray(0, bytes.length - prng.below(2)), kind);
    } catch (error) {
      assert.ok(error instanceof MalformedBytes, error);
      refusedCount += 1;
    }
  }
  assert.throws(() => decodeResponse(Uint8Array.of(0x1a, 0), "txn"), MalformedBytes);
  assert.ok(refusedCount > 500, `${refusedCount} were refused`);
});

Deno.test("Go's JSON is JSON.stringify's, with base64, long integers and escaped HTML", () => {
  const prng = new Prng(3);
  const values = Array.from({ length: 300 }, () => bytesOf(prng));
  const tree = (show) => ({
    none: undefined,
    list: values.map(show),
    empty: [{}, []],
    is: [true, null, -1.5],
  });

  assert.equal(goJson(tree((bytes) => bytes)), JSON.stringify(tree((bytes) => bytes.toBase64())));
  assert.equal(
    goJson([2n ** 64n - 1n, '<名字&"\n\u2028>😀']),
    '[18446744073709551615,"\\u003c名字\\u0026\\"\\n\\u2028\\u003e😀"]',
  );
});
