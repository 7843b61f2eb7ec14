// The in-memory log saves space by reading large values from the store's history. Its entries must still have
// the same data.

import assert from "node:assert/strict";
import { toHex, utf8 } from "#core/base/bytes.ts";
import { putRequest, txnRequest } from "#core/member/kv/requests.ts";
import { LogDeduplicator } from "#core/member/shared_values/log_deduplicator.ts";
import { longBytesOf } from "#core/member/shared_values/long_bytes.ts";
import { ManualMember } from "./manual_member.ts";

const VALUE_BYTES = 5_000;

function put(i: number) {
  return putRequest({ key: utf8(`k${i % 50}`), value: new Uint8Array(VALUE_BYTES).fill(i) });
}

Deno.test("entries that were applied long ago hold no copy of their values, and have the same data", () => {
  const member = ManualMember.alone();
  const { instance } = member;
  const log = new LogDeduplicator(instance);
  const dataFrom = (index: number) =>
    Array.from({ length: instance.lastIndex + 1 - index }, (_, i) => toHex(instance.entryAt(index + i).data));
  const seen: string[] = [];

  for (let i = 0; i < 400; i++) {
    if (i % 10 === 0) {
      member.ask(txnRequest({ success: [put(i), put(i + 1), putRequest({ key: utf8("short") })] }));
    } else member.ask(put(i));
    seen.push(...dataFrom(seen.length + 1));
    log.lighten();
  }

  assert.deepEqual(dataFrom(1), seen);
  const pages = new Set(instance.machine.kv.capture().log.pages.map(({ bytes }) => bytes.buffer));
  const copied = Array.from({ length: instance.lastIndex }, (_, i) => instance.entryAt(i + 1))
    .filter((entry) => entry.data.length > VALUE_BYTES)
    .filter((entry) => !longBytesOf(entry)?.buffers.every((buffer) => pages.has(buffer)));
  assert.ok(copied.length * VALUE_BYTES < 1_000_000, `${copied.length} entries with copies of their values`);
});
