// Compares the unsorted key table with a Map and a plain sort.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { UnsortedKeys } from "#core/member/kv/unsorted_keys.ts";

Deno.test("unsorted keys behave as a Map does, and end in the order of a plain sort", () => {
  const prng = new Prng(1);
  const text = (alphabet: string, length: number) =>
    Array.from({ length }, () => prng.pick([...alphabet])).join("");
  const kinds: readonly (() => string)[] = [
    () => text("\0\x01\xfe\xff", prng.below(9)),
    () => `/registry/${text("ab", 2)}/a long common part/${text("0123456789", prng.below(5))}`,
    // Each is the beginning of the longer ones, far beyond the depth of the radix sort.
    () => "x".repeat(prng.below(400)),
  ];
  for (const [seed, keyOf] of kinds.entries()) {
    const [keys, model] = [new UnsortedKeys(seed), new Map<string, number>()];
    for (let number = 1; number <= 5_000; number++) {
      const key = keyOf();
      assert.equal(keys.get(key), model.get(key));
      for (const map of [keys, model]) map.set(key, number % 7 === 0 ? -number : number);
      const deleted = prng.pick([key, keyOf(), prng.pick(keys.keys)]);
      if (prng.chance(400)) { for (const map of [keys, model]) map.delete(deleted); }
    }

    assert.deepEqual(
      Array.from(keys.order(), (place) => [keys.keys[place], keys.numbers[place]]),
      [...model.keys()].sort().map((key) => [key, model.get(key)]),
    );
  }
});
