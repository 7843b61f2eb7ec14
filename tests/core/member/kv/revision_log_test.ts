// The history of a store that has run for weeks: its changes are numbered beyond 32 bits.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { RevisionLog } from "#core/member/kv/revision_log.ts";

for (const first of [1, 2 ** 31 - 20, 2 ** 32 - 20]) {
  Deno.test(`every version of a key is found when changes are numbered from ${first}`, () => {
    const log = new RevisionLog({ ...new RevisionLog().capture(), newestNumber: first - 1 });
    const numbers: number[] = [];
    for (let version = 1; version <= 3_000; version++) {
      const kv = { key: "k", value: utf8("v"), createRevision: 1, modRevision: version, version, lease: "" };
      numbers.push(log.add({ ...kv, isDeletion: false }, 0, numbers.at(-1) ?? 0));
    }

    assert.equal(numbers[0], first);
    for (const [at, number] of numbers.entries()) {
      assert.equal(log.versionBefore(numbers.at(-1)!, number + 1), number);
      assert.equal(log.record(number).version, at + 1);
    }
  });
}
