// Whatever a release has saved replays as it did then. If one of these fails, change the code, never the sample.

import assert from "node:assert/strict";
import { hashesOf, releasedSamples } from "./sample.ts";

for (const { name, saved, ...hashes } of releasedSamples()) {
  Deno.test(`${name} replays and continues to its old hash, with its old responses`, async () => {
    assert.deepEqual(await hashesOf(saved), hashes);
  });
}
