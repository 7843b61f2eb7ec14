// Whatever a release has saved replays as it did then. If one of these fails, change the code, never the sample.

import assert from "node:assert/strict";
import { laterHashOf, releasedSamples } from "./sample.ts";

for (const { name, laterHash, saved } of releasedSamples()) {
  Deno.test(`${name} replays and continues to its old hash`, async () => {
    assert.equal(await laterHashOf(saved), laterHash);
  });
}
