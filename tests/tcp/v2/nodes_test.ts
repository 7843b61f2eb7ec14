import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { decodeEvent, decodeNode, EVENT_KEY, nodeKey } from "#workers/deno/v2/nodes.ts";

// A v3 client can write there through an etcd member, or a member of an earlier release.
Deno.test("a value among the v2 keys that no v2 request has written is treated as absent", () => {
  for (const text of ["garbage", "5", "null", "[]", "{}", "[1,2]", '{"node":null}', '{"node":{"key":5}}']) {
    const pair = { value: utf8(text), createRevision: 2, modRevision: 2, version: 1, lease: "" };

    assert.equal(decodeNode({ ...pair, key: nodeKey("/odd") }), null, text);
    assert.equal(decodeEvent({ ...pair, key: EVENT_KEY }), null, text);
  }
});
