// Posting a message to another thread copies whole buffers, so a short value must first be copied out of the
// large page that holds it.

import assert from "node:assert/strict";
import { withOwnBytes } from "#core/base/own_bytes.ts";

Deno.test("plain data is copied out of large, mostly unused buffers without changing its content", () => {
  const page = new Uint8Array(256 * 1024).map((_, i) => i);
  const whole = new Uint8Array([1, 2, 3]);
  const answer = {
    kind: "ok",
    kvs: [
      { key: page.subarray(5, 8), value: page.subarray(1_000, 3_000), lease: "" },
      { key: whole, value: null },
    ],
    header: { revision: 7, missing: undefined },
  };

  const own = withOwnBytes(answer);

  assert.deepEqual(own, answer);
  assert.ok(own.kvs[0]!.key.buffer.byteLength <= 1024);
  assert.equal(own.kvs[0]!.value!.buffer.byteLength, 2_000);
  assert.equal(own.kvs[1]!.key, whole);
});
