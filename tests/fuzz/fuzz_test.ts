// Runs every decoder on the saved corpus and on a fixed set of mutated inputs. `deno task fuzz` runs for
// longer, with new inputs.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { corpusFolders, corpusOf } from "./corpus.ts";
import { fuzz, tryInput } from "./fuzz.ts";
import { mutateBytes } from "./mutate_bytes.ts";
import type { Target } from "./target.ts";
import { allTargets } from "./targets/mod.ts";
import { endThread, fuzzWithWatchdog } from "./watch.ts";

const FRESH_COUNT = 150;
const SEED = 2353835758;
const TARGETS = await allTargets();

Deno.test.afterAll(endThread);

for (const target of TARGETS) {
  Deno.test(`${target.name}: valid inputs are accepted, and the saved corpus causes no failure`, async () => {
    for (const seed of target.seeds()) assert.equal(await tryInput(target, seed), true, "a seed is refused");
    for (const { name, bytes } of corpusOf(target.name)) {
      const outcome = await tryInput(target, bytes);
      assert.ok(typeof outcome === "boolean", `${name}: ${JSON.stringify(outcome)}`);
    }
  });

  // The thread outlives each test.
  const withoutSanitizers = { sanitizeOps: false, sanitizeResources: false };
  Deno.test(`${target.name}: ${FRESH_COUNT} mutated inputs cause no failure`, withoutSanitizers, async () => {
    // The same inputs each time, so that the result depends on the code alone. The task draws fresh ones.
    const seed = SEED;

    const tally = await fuzzWithWatchdog({
      target: target.name,
      seed,
      countMax: FRESH_COUNT,
      msMax: Infinity,
    });

    const message = tally.findings.map(({ why, input }) => `${why}\ninput: ${input.toHex()}`).join("\n\n");
    assert.equal(
      tally.findings.length,
      0,
      `./flotilla fuzz --seed ${seed} --target ${target.name}\n${message}`,
    );
    assert.equal(tally.inputCount, FRESH_COUNT);
  });
}

Deno.test("every folder of the corpus belongs to a target", () => {
  const names = new Set(TARGETS.map(({ name }) => name));
  assert.deepEqual(corpusFolders().filter((folder) => !names.has(folder)), []);
});

/** A decoder that trusts the length field of its input. */
const trusting = (run: Target["run"]): Target => ({
  name: "trusting",
  seeds: () => [Uint8Array.of(0, 0, 0, 2, 7, 7)],
  mutators: [mutateBytes],
  run,
});

Deno.test("a crash and excessive memory use are detected, and one seed finds the same inputs again", async () => {
  const crashing = trusting((bytes) => {
    const length = new DataView(bytes.buffer).getUint32(0);
    return bytes.subarray(4)[length - 1]! >= 0;
  });
  const greedy = trusting((bytes) => new Uint8Array(bytes.length < 4 ? 1 : 64 * 1024 * 1024).length > 0);
  const options = { seed: 5, corpus: [], goesOn: (count: number) => count < 200 };

  const [first, second] = [await fuzz(crashing, options), await fuzz(crashing, options)];
  const spent = await fuzz(greedy, options);

  assert.ok(first.findings.length > 0);
  assert.deepEqual(
    first.findings.map(({ input }) => input),
    second.findings.map(({ input }) => input),
  );
  assert.match(spent.findings[0]!.why, /bytes of input cost \d+ bytes of memory/);
});

Deno.test("a mutated input differs from its original, and the original stays unchanged", () => {
  const prng = new Prng(1);
  const original = Uint8Array.from({ length: 40 }, (_, i) => i);
  const copy = original.slice();

  const mutated = Array.from({ length: 200 }, () => mutateBytes(prng, original, [original]));

  assert.deepEqual(original, copy);
  assert.ok(mutated.filter((bytes) => String(bytes) !== String(copy)).length > 150);
});
